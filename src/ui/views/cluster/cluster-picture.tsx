// Draws the cluster or one of its Regions. It reads the model, decides what fits, and lays it out.

import { memo, useMemo, useRef, useState, type ReactNode, type SyntheticEvent } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { openRowsOf } from '../../../projections/pictures/cluster/cards.ts';
import { favoringLeaders, withEmphasis } from '../../../projections/pictures/cluster/emphasis.ts';
import { rowAt } from '../../../projections/pictures/cluster/rows.ts';
import { storesOverview } from '../../../projections/pictures/cluster/stores-overview.ts';
import { overviewOn, rowsOn } from '../../../projections/pictures/cluster/topics/topic.ts';
import type { World } from '../../../projections/state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { Size } from '../../components/use-size.ts';
import { px } from '../../drawing/place.ts';
import { useLive, useModel, usePacedModel } from '../../state/cluster/live.ts';
import { ClusterDrawing } from './cluster-drawing.tsx';
import { layoutCards, sharedSpace } from './layout/cards-layout.ts';
import { isAboutRequests, planColumns, rowsThatFit } from './layout/columns-layout.ts';
import { isNarrow } from './layout/layout.ts';
import { planRing } from './layout/ring-layout.ts';
import type { PictureOptions } from './picture-options.ts';
import { useAttention, useOpenRows } from './use-attention.ts';
import { useExtras } from './use-extras.ts';
import { useTools } from './use-tools.ts';
import { useIsBusy, useTraffic } from './use-traffic.ts';
import { useTableKeys } from './use-table-keys.ts';

/** With more Regions than this, the cards update at the side panels' slower rate instead of on every frame. */
const isLarge = ({ regions }: World): boolean => Object.keys(regions).length > 16;

/** With more rows than this, collapse all but those that the lesson discusses, so that they are easy to find. */
const LESSON_ROWS_MAX = 3;

// Untranslated: this is a selector.
const IN_ROWS = '.replica-card, .row-name';

export const ClusterPicture = memo(function ClusterPicture(
  props: PictureOptions & Size,
): ReactNode {
  const { width, height, region, cast, favorsLeaders, hasCorner, canSteer } = props;
  const traffic = useTraffic(props);
  const { topic } = traffic ?? props;
  const detail = (traffic ? undefined : props.detail) ?? 'usual';
  const isBusy = useIsBusy();
  const element = useRef<HTMLDivElement>(null);
  const { source } = useLive();
  const isThrottled = useModel(isLarge) || isBusy;
  const extras = useExtras();
  const tools = useTools();
  const baseOverview = usePacedModel(
    isThrottled,
    (world, now) =>
      overviewOn(
        topic,
        world,
        extras?.overviewOf(world, now, region, cast) ?? storesOverview(world, now, region),
      ),
    [extras, region, cast, topic],
  );
  const { clients } = props;
  const overview = useMemo(
    () => ({
      ...(favorsLeaders ? favoringLeaders(baseOverview) : baseOverview),
      ...(clients && { clients }),
    }),
    [baseOverview, clients, favorsLeaders],
  );
  const { rows, inUse } = overview;
  const attention = useAttention(props.keys, topic);
  const keys = useTableKeys(element, rows);
  const [zoom, setZoom] = useState({ top: 0, share: 1 });
  const from = Math.round(zoom.top * rows.length);
  const to = Math.min(rows.length, Math.round((zoom.top + zoom.share) * rows.length));
  const [isHovered, setHovered] = useState(false);
  const visible = rows.slice(from, to);
  const rowsOf = (regions: readonly RegionId[], among = rows): Bytes[] =>
    regions.flatMap((id) => among.filter((row) => row.region === id).map((row) => row.startKey));
  const chosen = [
    ...[keys.row ?? [], rowsOf(props.regions ?? []), attention.keys]
      .flat()
      .flatMap((bound) => rows[rowAt(rows, bound)]?.startKey ?? []),
    ...rowsOf(attention.regions),
  ];
  const isFocused =
    chosen.length > 0 &&
    (props.isExcerpt ? rows.length > 2 : attention.isTaught && rows.length > LESSON_ROWS_MAX);
  // Prefer collapsed rows (stripes) if they have room for labels, because they are then as informative as full cards.
  const hasRoomForLabels =
    topic?.name === 'stores' && !isNarrow(width) && height >= 180 + 20 * rows.length;
  const prefersStripes = hasRoomForLabels && rows.length > 2 * LESSON_ROWS_MAX;
  const spreadZones = extras?.spreadZones;
  const size = useMemo(
    () => ({ width, height, detail, spreadZones, hasCorner, canSteer }),
    [width, height, detail, spreadZones, hasCorner, canSteer],
  );
  const maxOpen =
    traffic?.rowsThatFit(overview, size, new Set(chosen).size) ??
    Math.min(
      rowsThatFit(overview, size),
      isFocused || prefersStripes ? new Set(chosen).size : Infinity,
    );
  const open = useOpenRows({
    rows: visible.map(({ startKey }) => startKey),
    maxOpen,
    chosen,
    eventful: rowsOf(overview.eventful.slice(0, maxOpen), visible),
    isFrozen: isHovered || keys.row !== null,
  });
  const plan = useMemo(() => {
    const shown = overview.rows.filter(
      (row, i) => (i >= from && i < to) || open.includes(row.startKey),
    );
    if (traffic) return traffic.planTraffic(overview, size, shown, open);
    const ring = isAboutRequests(overview) ? null : planRing(overview, size);
    return ring ?? planColumns(overview, size, shown, open);
  }, [overview, size, traffic, open, from, to]);
  const shared = sharedSpace(plan);
  const fitting = Math.max(shared.tiles, props.leastTiles ?? 0);
  const tiles = Math.min(fitting, (props.isExcerpt && props.keys?.length) || Infinity);
  // By default, the `plain` picture does not highlight new values, as beginners never saw the initial writes.
  const { marksNews = detail !== 'plain', hidesDoom = false, isBare = false } = props;
  const options = {
    ...shared,
    tiles,
    ...(traffic && { tiles: 0, cells: 0 }),
    marksNews,
    hidesDoom,
    isBare,
    open,
    detail,
    inUse,
    chosen: attention.keys,
  };
  const opened = usePacedModel(
    isThrottled,
    (world, now) => rowsOn(topic, world, now, openRowsOf(world, now, options)),
    [topic, ...Object.values(options)],
  );
  const layout = useMemo(
    () => layoutCards(plan, favorsLeaders ? withEmphasis(opened) : opened),
    [plan, opened, favorsLeaders],
  );
  const onPointerOver = ({ target }: SyntheticEvent): void =>
    setHovered(target instanceof Element && target.closest(IN_ROWS) !== null);
  return (
    <>
      {tools && (
        <tools.KeyZoom picture={element} count={rows.length} range={[from, to]} onZoom={setZoom} />
      )}
      <div
        ref={element}
        className="cluster-scroll"
        style={{ height: px(height) }}
        data-x={plan.width > width || undefined}
        data-y={plan.height > height || undefined}
        onKeyDown={keys.onKeyDown}
        onBlur={({ currentTarget, relatedTarget }) =>
          currentTarget.contains(relatedTarget) || keys.leave()
        }
        onPointerDown={keys.leave}
        onPointerOver={onPointerOver}
        onPointerLeave={() => setHovered(false)}
      >
        <ClusterDrawing
          overview={overview}
          rows={opened.rows}
          layout={layout}
          setting={`${width} ${height} ${source.history} ${to - from < rows.length && from}`}
          pointedAt={attention.regions}
          options={props}
          traffic={traffic}
          isBusy={isBusy}
        />
      </div>
    </>
  );
});
