// Computes the position and scale of the cluster picture in presentation mode. All sizes are in slide units.

import type { Overview } from '../../../projections/pictures/cluster/overview.ts';
import { rangeAt } from '../../../projections/pictures/cluster/ranges.ts';
import { MIN_FONT_SIZE, unitOf } from '../../actions/lesson/present-layout.ts';
import type { Size } from '../../components/use-size.ts';
import type { Box } from '../../drawing/geometry.ts';
import { cardSpace } from '../../views/cluster/grid/card-space.ts';
import { planGrid } from '../../views/cluster/grid/grid-layout.ts';
import { planRing } from '../../views/cluster/ring/ring-layout.ts';
import { boxIn, type LayoutSpace } from '../../views/cluster/layout/layout.ts';
import type { PictureOptions } from '../../views/cluster/parts/picture-options.ts';
import type { TrafficParts } from '../../views/cluster/use-traffic.ts';

const BASE_FONT_SIZE = 14;
/** The font sizes to try, largest first. There are only a few, so that the picture rarely rescales. */
const FONT_SIZES = [MIN_FONT_SIZE, 23, 20, 17];
/** A frame without text is lower than a slide, so its units are smaller and its type can be larger. */
const ALONE_FONT_SIZES = [29, ...FONT_SIZES];
const LEAST_TILES = 3;
/** The least width and row height at which the grid's cards still show their logs and keys. */
const LEAST_GRID = { width: 600, row: 62, rowWithKeys: 78 };
/** The same for the narrow layout, whose cards name their log entries only in tall rows. */
const NARROW_GRID = { width: 500, row: 92 };

const BESIDE_TEXT = { x: 428, width: 844 };
const FULL_WIDTH = { x: 8, width: 1264 };

type SlideOptions = PictureOptions & Pick<LayoutSpace, 'control'>;

export interface ProjectorPlacement {
  readonly box: Box;
  readonly scale: number;
  /** Whether the picture spans the slide, with the text in its empty corner. */
  readonly isAcross: boolean;
}

export function placeOnProjector(
  overview: Overview,
  options: SlideOptions,
  area: Size & { readonly foot?: number },
  { isBrief, traffic }: { readonly isBrief: boolean; readonly traffic: TrafficParts | null },
): ProjectorPlacement {
  const unit = unitOf(area);
  const height = area.height / unit - 44 - (area.foot ?? 0);
  const ring =
    options.prefersRing && !options.control && options.cast === 'stores'
      ? planRing(overview, { ...FULL_WIDTH, height })
      : null;
  const isAcross = isBrief && ring?.stores.length === 3 && !ring.tear;
  const { x, width } = isAcross ? FULL_WIDTH : BESIDE_TEXT;
  const box = { x: x + (area.width / unit - 1280) / 2, y: 12, width, height };
  return { box, scale: scaleIn(box, overview, options, traffic), isAcross };
}

/** Gives the picture the whole frame, for a demo that shows the text elsewhere. */
export function placeAlone(
  overview: Overview,
  options: SlideOptions,
  area: Size & { readonly foot: number },
  traffic: TrafficParts | null,
): ProjectorPlacement {
  const unit = unitOf(area);
  const box = {
    x: 24,
    y: 12,
    width: area.width / unit - 48,
    height: area.height / unit - 16 - area.foot,
  };
  const spaceAt = (fontSize: number): LayoutSpace => ({
    width: (box.width * BASE_FONT_SIZE) / fontSize,
    height: (box.height * BASE_FONT_SIZE) / fontSize,
    detail: options.detail ?? 'usual',
  });
  const hasRing = (fontSize: number): boolean =>
    options.prefersRing === true && planRing(overview, spaceAt(fontSize)) !== null;
  const hasTiles = (fontSize: number): boolean => {
    if (overview.ranges.length > 2 || overview.topic !== undefined) return false;
    const wanted = { opened: null, relevant: [] };
    const plan = planGrid(overview, spaceAt(fontSize), {
      wanted,
      favorsKeys: options.favorsLeaders,
    });
    const { perLine, lines } = cardSpace(plan, overview.ranges[0]?.startKey ?? '');
    return perLine * lines * overview.ranges.length >= LEAST_TILES;
  };
  // In a low frame, the largest type would cost the ring or most of the keys, so prefer the sizes that keep them.
  const fontSizes = [hasRing, hasTiles]
    .map((keeps) => ALONE_FONT_SIZES.filter(keeps))
    .find((sizes) => sizes.length > 0);
  return {
    box,
    scale: scaleIn(
      { ...box, fontSizes: fontSizes ?? ALONE_FONT_SIZES },
      overview,
      options,
      traffic,
    ),
    isAcross: false,
  };
}

/** The largest scale at which the picture fits in a box on the slide, because a projected slide cannot be scrolled. */
export function scaleIn(
  box: Size & { readonly fontSizes?: readonly number[] },
  overview: Overview,
  options: SlideOptions,
  traffic: TrafficParts | null,
): number {
  const { fontSizes = FONT_SIZES } = box;
  const fits = (scale: number): boolean => {
    const { detail = 'usual', control } = options;
    const space = { width: box.width / scale, height: box.height / scale, detail, control };
    const ring = options.prefersRing && !traffic && !control ? planRing(overview, space) : null;
    if (ring === null) return fitsAsGrid(overview, space, options, traffic);
    return ring.height <= space.height && boxIn(ring.boxes, ring.stores[0] ?? '').width >= 150;
  };
  return fontSizes.map((fontSize) => fontSize / BASE_FONT_SIZE).find(fits) ?? 1;
}

function fitsAsGrid(
  overview: Overview,
  space: LayoutSpace,
  { keys = [], favorsLeaders }: PictureOptions,
  traffic: TrafficParts | null,
): boolean {
  const { ranges, heads, topic, faults } = overview;
  const relevant = keys.flatMap((key) => ranges[rangeAt(ranges, key)]?.startKey ?? []);
  const plan = planGrid(overview, space, {
    wanted: { opened: null, relevant },
    favorsKeys: favorsLeaders,
    planActors: traffic?.planActors,
  });
  const isAboutKeys = favorsLeaders || topic === 'locks' || topic === 'sizes';
  const leastRow =
    traffic || heads.length > 3 ? 0 : LEAST_GRID[isAboutKeys ? 'rowWithKeys' : 'row'];
  // Two Regions must both have tiles, to show a split, and so must the Region of every account.
  const needTiles = ranges.length <= 2 ? ranges.map(({ startKey }) => startKey) : relevant;
  const hasNoTiles = traffic !== null || topic === 'stores';
  const row = boxIn(plan.boxes, plan.stores[0] ?? '').height;
  // A lesson's notes and a fault's label need the width, but a bare Region can trade it for larger type.
  const isBare = ranges.length === 1 && !topic && space.detail === 'usual' && faults.length === 0;
  const leastWidth = isBare && row >= NARROW_GRID.row ? NARROW_GRID.width : LEAST_GRID.width;
  return (
    space.width >= leastWidth &&
    plan.height <= space.height &&
    row >= leastRow &&
    (hasNoTiles || needTiles.every((startKey) => cardSpace(plan, startKey).perLine > 0))
  );
}
