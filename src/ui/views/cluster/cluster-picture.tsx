// Draws the cluster. It reads an overview, plans the positions of the stores and key ranges, and then reads as much of each
// replica as its card has room for. The shape is a grid, or a ring for beginners while there is one Region.

import { memo, useMemo, useRef, useState, type ReactNode } from 'react';
import { cardsOf } from '../../../projections/pictures/cluster/cards.ts';
import { withEmphasis } from '../../../projections/pictures/cluster/emphasis.ts';
import type { PictureRange } from '../../../projections/pictures/cluster/ranges.ts';
import {
  storesOverview,
  type Overview,
} from '../../../projections/pictures/cluster/stores-overview.ts';
import { cardsOn, overviewOn } from '../../../projections/pictures/cluster/topics/topic.ts';
import type { World } from '../../../projections/state/world.ts';
import { isLarge } from '../../../projections/topics/cluster/selectors.ts';
import { requestsOf } from '../../../projections/topics/requests/requests.ts';
import type { Size } from '../../components/use-size.ts';
import { px } from '../../drawing/place.ts';
import { useLive, useModel, usePacedModel } from '../../state/cluster/live.ts';
import { ClusterDrawing } from './cluster-drawing.tsx';
import { cardHolder, HOLD_TIMES } from './held-cards.ts';
import type { LayoutSpace, PicturePlan } from './layout/layout.ts';
import type { PictureOptions } from './parts/picture-options.ts';
import type { OpenColumns, PictureShape } from './parts/picture-shape.ts';
import { planRing } from './ring/ring-layout.ts';
import { MoreBelow } from './more-below.tsx';
import { RING } from './ring/ring-stores.tsx';
import { useAttention, type Attention } from './use-attention.ts';
import { useControl } from './use-control.ts';
import { useExtras } from './use-extras.ts';
import { useGlide } from './use-glide.ts';
import { useTableKeys } from './use-table-keys.ts';
import { useTools } from './use-tools.ts';
import { useWantedColumns } from './use-wanted-columns.ts';
import { useIsBusy, useTraffic, type TrafficParts } from './use-traffic.ts';

/** With many Regions or under Requests, the cards update at the side panels' slower rate instead of on every frame. */
const changesOften = (world: World): boolean => isLarge(world) || requestsOf(world) !== null;

export const ClusterPicture = memo(function ClusterPicture(
  props: PictureOptions & Size,
): ReactNode {
  const { width, height, cast, clients, favorsLeaders, hasCorner, prefersRing } = props;
  const control = useControl(props);
  // Under load, `traffic` is a module that draws rates instead of keys. `extras` and `tools` are null until they load.
  const traffic = useTraffic(props);
  const { topic } = traffic ?? props;
  const detail = (traffic ? undefined : props.detail) ?? 'usual';
  const isBusy = useIsBusy();
  const element = useRef<HTMLDivElement>(null);
  const { source } = useLive();
  const isThrottled = useModel(changesOften) || isBusy;
  const extras = useExtras();
  const tools = useTools();
  const overview = usePacedModel(
    isThrottled,
    (world, now) => {
      const usual = extras?.overviewOf(world, now, cast) ?? storesOverview(world, now);
      return { ...overviewOn(topic, world, usual), ...(clients && { clients }) };
    },
    [extras, cast, topic, clients],
  );
  const attention = useAttention(props.keys, topic);
  const keyboard = useTableKeys(element, overview.ranges);
  const { wanted, openColumn } = useWantedColumns(overview, props, attention, keyboard.range);
  const [zoom, setZoom] = useState({ start: 0, share: 1 });
  const count = overview.ranges.length;
  const from = Math.round(zoom.start * count);
  const to = Math.min(count, Math.round((zoom.start + zoom.share) * count));
  const planned = useMemo(() => {
    const size = { width, height, detail, hasCorner, control };
    const ring = prefersRing && !traffic && !control ? planRing(overview, size) : null;
    if (ring !== null) return { plan: ring, shape: RING, open: [] };
    if (extras === null) return null;
    const ranges = overview.ranges.filter(
      ({ startKey }, i) => (i >= from && i < to) || startKey === wanted.opened,
    );
    const options = { ranges, wanted, favorsKeys: favorsLeaders, planActors: traffic?.planActors };
    const plan = extras.planGrid(overview, size, options);
    return { plan, shape: extras.GRID, open: plan.open };
  }, [
    overview,
    width,
    height,
    detail,
    hasCorner,
    control,
    prefersRing,
    favorsLeaders,
    traffic,
    extras,
    wanted,
    from,
    to,
  ]);
  const full = planned?.plan.height ?? 0;
  return (
    <>
      {tools && (
        <tools.KeyZoom picture={element} count={count} range={[from, to]} onZoom={setZoom} />
      )}
      <div
        ref={element}
        className="cluster-scroll"
        style={{ height: px(height) }}
        data-y={full > height || undefined}
        onKeyDown={keyboard.onKeyDown}
        onBlur={({ currentTarget, relatedTarget }) =>
          currentTarget.contains(relatedTarget) || keyboard.leave()
        }
        onPointerDown={keyboard.leave}
      >
        {planned && (
          <PlannedPicture
            {...planned}
            overview={overview}
            setting={`${width} ${height} ${control} ${source.history} ${to - from < count && from}`}
            attention={attention}
            openColumn={openColumn}
            options={props}
            control={control}
            traffic={traffic}
            isBusy={isBusy}
            isThrottled={isThrottled}
          />
        )}
      </div>
      {full > height && <MoreBelow scroller={element} height={height} full={full} />}
    </>
  );
});

interface PlannedProps extends Pick<OpenColumns, 'open' | 'openColumn'> {
  readonly plan: PicturePlan;
  readonly shape: PictureShape;
  readonly overview: Overview;
  /** Identifies the size, history and zoom. When it changes, the picture jumps instead of gliding. */
  readonly setting: string;
  readonly attention: Attention;
  readonly options: PictureOptions;
  readonly control: LayoutSpace['control'];
  readonly traffic: TrafficParts | null;
  readonly isBusy: boolean;
  readonly isThrottled: boolean;
}

/** Fills the plan's current frame with cards. */
function PlannedPicture(props: PlannedProps): ReactNode {
  const { shape, overview, attention, options, traffic, open, openColumn } = props;
  const { leastTiles = 0, favorsLeaders, hidesDoom = false, isBare = false } = options;
  const { topic } = traffic ?? options;
  const plan = useGlide(props.plan, props.setting);
  const { detail } = plan;
  // By default, the `plain` picture does not highlight new values, as beginners never saw the initial writes.
  const { marksNews = detail !== 'plain' } = options;
  const mostTiles = (options.isExcerpt && options.keys?.length) || Infinity;
  const capacities = useMemo(
    () => new Map(plan.ranges.map((range) => [range.startKey, shape.capacityOf(plan, range)])),
    [plan, shape],
  );
  const cardOptions = {
    marksNews,
    hidesDoom,
    isBare,
    foldsSamples: options.foldsSamples ?? false,
    detail,
    inUse: overview.inUse,
    chosen: attention.keys,
  };
  const holdTime = props.isBusy ? HOLD_TIMES[traffic === null ? 'tiles' : 'rates'] : null;
  const holdCards = useMemo(() => (holdTime === null ? null : cardHolder(holdTime)), [holdTime]);
  const model = usePacedModel(
    props.isThrottled,
    (world, now) => {
      const capacityOf = ({ startKey }: PictureRange) => {
        const usual = capacities.get(startKey) ?? null;
        if (usual === null || usual.tiles === 0) return usual;
        return {
          ...usual,
          tiles: Math.min(mostTiles, Math.max(usual.tiles, plan.shape === 'ring' ? leastTiles : 0)),
        };
      };
      const read = () =>
        cardsOn(topic, world, now, cardsOf(world, now, { ...cardOptions, capacityOf }));
      const cards = holdCards?.(now, overview, [...capacities], read) ?? read();
      return favorsLeaders ? withEmphasis(cards) : cards;
    },
    [
      topic,
      capacities,
      mostTiles,
      leastTiles,
      favorsLeaders,
      holdCards,
      ...Object.values(cardOptions),
    ],
  );
  const layout = useMemo(() => shape.layOut(plan, model), [shape, plan, model]);
  const opening = useMemo(
    () => ({ open, openColumn, pointedAt: attention.regions }),
    [open, openColumn, attention.regions],
  );
  return (
    <ClusterDrawing
      overview={overview}
      layout={layout}
      shape={shape}
      opening={opening}
      options={options}
      control={props.control}
      traffic={traffic}
      isBusy={props.isBusy}
      isGliding={plan !== props.plan}
    />
  );
}
