// Draws the cluster, or one Region, with a row per key range and a column per store. It reads an overview of all rows,
// picks the rows to open (the others collapse into stripes), plans their positions, and then lays out the open rows'
// replicas (cards) and keys (tiles).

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
  // Under load, `traffic` is a module that draws rates instead of keys. `extras` and `tools` are null until they load.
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
  // `attention` holds the keys and Regions that are selected or highlighted. `isTaught` means a lesson names a Region.
  const attention = useAttention(props.keys, topic);
  const keyboard = useTableKeys(element, rows);
  const [zoom, setZoom] = useState({ top: 0, share: 1 });
  const from = Math.round(zoom.top * rows.length);
  const to = Math.min(rows.length, Math.round((zoom.top + zoom.share) * rows.length));
  const [isHovered, setHovered] = useState(false);
  const zoomedRows = rows.slice(from, to);
  const startKeysOf = (regions: readonly RegionId[], among = rows): Bytes[] =>
    regions.flatMap((id) => among.filter((row) => row.region === id).map((row) => row.startKey));
  // The start keys of the rows to open first: the one with keyboard focus, then those in the props or in `attention`.
  const wantedRows = [
    ...[keyboard.row ?? [], startKeysOf(props.regions ?? []), attention.keys]
      .flat()
      .flatMap((encodedKey) => rows[rowAt(rows, encodedKey)]?.startKey ?? []),
    ...startKeysOf(attention.regions),
  ];
  const opensOnlyWanted =
    wantedRows.length > 0 &&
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
    traffic?.rowsThatFit(overview, size, new Set(wantedRows).size) ??
    Math.min(
      rowsThatFit(overview, size),
      opensOnlyWanted || prefersStripes ? new Set(wantedRows).size : Infinity,
    );
  // Any room that is left goes first to the `eventful` Regions, in which something is happening.
  const openStartKeys = useOpenRows({
    rows: zoomedRows.map(({ startKey }) => startKey),
    maxOpen,
    chosen: wantedRows,
    eventful: startKeysOf(overview.eventful.slice(0, maxOpen), zoomedRows),
    isFrozen: isHovered || keyboard.row !== null,
  });
  const plan = useMemo(() => {
    const drawnRows = overview.rows.filter(
      (row, i) => (i >= from && i < to) || openStartKeys.includes(row.startKey),
    );
    if (traffic) return traffic.planTraffic(overview, size, drawnRows, openStartKeys);
    const ring = isAboutRequests(overview) ? null : planRing(overview, size);
    return ring ?? planColumns(overview, size, drawnRows, openStartKeys);
  }, [overview, size, traffic, openStartKeys, from, to]);
  const cardCapacity = sharedSpace(plan);
  const maxTiles = Math.max(cardCapacity.tiles, props.leastTiles ?? 0);
  const tiles = Math.min(maxTiles, (props.isExcerpt && props.keys?.length) || Infinity);
  // By default, the `plain` picture does not highlight new values, as beginners never saw the initial writes.
  const { marksNews = detail !== 'plain', hidesDoom = false, isBare = false } = props;
  const cardOptions = {
    ...cardCapacity,
    tiles,
    ...(traffic && { tiles: 0, cells: 0 }),
    marksNews,
    hidesDoom,
    isBare,
    open: openStartKeys,
    detail,
    inUse,
    chosen: attention.keys,
  };
  const openRows = usePacedModel(
    isThrottled,
    (world, now) => rowsOn(topic, world, now, openRowsOf(world, now, cardOptions)),
    [topic, ...Object.values(cardOptions)],
  );
  const layout = useMemo(
    () => layoutCards(plan, favorsLeaders ? withEmphasis(openRows) : openRows),
    [plan, openRows, favorsLeaders],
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
        onKeyDown={keyboard.onKeyDown}
        onBlur={({ currentTarget, relatedTarget }) =>
          currentTarget.contains(relatedTarget) || keyboard.leave()
        }
        onPointerDown={keyboard.leave}
        onPointerOver={onPointerOver}
        onPointerLeave={() => setHovered(false)}
      >
        <ClusterDrawing
          overview={overview}
          rows={openRows.rows}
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
