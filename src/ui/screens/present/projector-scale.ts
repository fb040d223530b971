// Computes the position and scale of the cluster picture in presentation mode. All sizes are in slide units.

import { favoringLeaders } from '../../../projections/pictures/cluster/emphasis.ts';
import type { Overview } from '../../../projections/pictures/cluster/overview.ts';
import { rowAt } from '../../../projections/pictures/cluster/rows.ts';
import { MIN_FONT_SIZE, unitOf } from '../../actions/lesson/present-layout.ts';
import type { Size } from '../../components/use-size.ts';
import type { Box } from '../../drawing/geometry.ts';
import { planColumns, rowsThatFit } from '../../views/cluster/layout/columns-layout.ts';
import { planRing } from '../../views/cluster/layout/ring-layout.ts';
import type { PictureOptions } from '../../views/cluster/picture-options.ts';
import type { TrafficParts } from '../../views/cluster/use-traffic.ts';

const BASE_FONT_SIZE = 14;
/** The font sizes to try, largest first. There are only a few, so that the picture rarely rescales. */
const SIZES = [
  { fontSize: MIN_FONT_SIZE, minWidth: 150 },
  { fontSize: 23, minWidth: 150 },
  { fontSize: 20, minWidth: 0 },
  { fontSize: 17, minWidth: 0 },
];

const BESIDE_TEXT = { x: 428, width: 844 };
const FULL_WIDTH = { x: 8, width: 1264 };

export interface ProjectorPlacement {
  readonly box: Box;
  readonly scale: number;
  /** Whether the picture spans the slide, with the text in its empty corner. */
  readonly isAcross: boolean;
}

export function placeOnProjector(
  base: Overview,
  options: PictureOptions,
  area: Size & { readonly foot?: number },
  { isBrief, traffic }: { readonly isBrief: boolean; readonly traffic: TrafficParts | null },
): ProjectorPlacement {
  const overview = options.favorsLeaders ? favoringLeaders(base) : base;
  const unit = unitOf(area);
  const height = area.height / unit - 44 - (area.foot ?? 0);
  const ring = options.cast === 'stores' ? planRing(overview, { ...FULL_WIDTH, height }) : null;
  const isAcross = isBrief && options.detail === 'plain' && ring?.stores.length === 3 && !ring.tear;
  const { x, width } = isAcross ? FULL_WIDTH : BESIDE_TEXT;
  const box = { x: x + (area.width / unit - 1280) / 2, y: 12, width, height };
  return { box, scale: scaleIn(box, overview, options, traffic), isAcross };
}

/** The Traffic view never gets the largest font size, because its charts take up some of the height. */
const TRAFFIC_FONT_SIZES = [23, 20, 17];

/** The largest scale at which the picture fits in a box on the slide. */
export const scaleIn = (
  box: Size,
  overview: Overview,
  options: PictureOptions,
  traffic: TrafficParts | null,
): number =>
  traffic ? trafficScale(traffic, overview, options, box) : clusterScale(overview, options, box);

/** Returns the largest scale for the Traffic view that leaves room for each row's rates and each card's role. */
function trafficScale(
  traffic: TrafficParts,
  overview: Overview,
  { canSteer }: PictureOptions,
  area: Size,
): number {
  const fits = (scale: number): boolean => {
    const space = { width: area.width / scale, height: area.height / scale, canSteer };
    const { gutter, card } = traffic.planTraffic(overview, space, [], []);
    // A single Region without controls can use the narrow layout, which has no gutter.
    const isWideEnough = gutter > 0 || (overview.rows.length === 1 && !canSteer);
    return isWideEnough && card.width >= 100 && traffic.rowsThatFit(overview, space, 0) > 0;
  };
  return TRAFFIC_FONT_SIZES.map((fontSize) => fontSize / BASE_FONT_SIZE).find(fits) ?? 1;
}

/** Returns the largest scale at which the cluster fits, because a projected slide cannot be scrolled. */
function clusterScale(
  overview: Overview,
  { detail = 'usual', keys = [], favorsLeaders }: PictureOptions,
  area: Size,
): number {
  const { rows } = overview;
  // The number of Region rows that must be expanded: two to show a split, and enough to show every account.
  const neededRows = Math.max(
    Math.min(2, rows.length),
    new Set(keys.map((key) => rowAt(rows, key))).size,
  );
  for (const { fontSize, minWidth } of SIZES) {
    const scale = fontSize / BASE_FONT_SIZE;
    const space = { width: area.width / scale, height: area.height / scale, detail };
    const open = rows.slice(0, rowsThatFit(overview, space)).map(({ startKey }) => startKey);
    const plan = planRing(overview, space) ?? planColumns(overview, space, rows, open);
    const fits = plan.width <= space.width && plan.height <= space.height;
    // In a lesson about Region sizes, the cards must be tall enough to show a Region filling up with keys.
    const isTall = overview.topic !== 'sizes' || plan.card.height * rows.length >= 220;
    // The leader's card must be tall enough for three lines per key, to show its value and a transaction's changes.
    const isCramped = favorsLeaders === true && minWidth > 0 && plan.card.height < 124;
    // A lesson about locks needs cards tall enough to show the lock details.
    if (overview.topic === 'locks' && plan.card.height < 96) continue;
    if (fits && isTall && !isCramped && open.length >= neededRows && plan.card.width >= minWidth)
      return scale;
  }
  return 1;
}
