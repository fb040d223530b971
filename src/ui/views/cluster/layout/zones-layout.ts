// Divides the cluster picture's width among zones. Each has its stores' columns, below its clients and PD members.

import { max, sum } from 'd3';
import type { StoreGroup } from '../../../../projections/pictures/cluster/columns.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Size } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { actorHeight } from './actors-layout.ts';
import { actorsAbove, WIDEST_COLUMN, widthsOf } from './columns-layout.ts';
import {
  clamp,
  idOf,
  isNarrow,
  LABEL_HEIGHT,
  marginOf,
  type ActorsPlan,
  type ColumnWidths,
} from './layout.ts';

/** The minimum column width, chosen so that five stores in three zones fit on a phone. */
const NARROWEST_COLUMN = 60;
const CARD_GAP = 5;
/** A wide gap has room for a horizontal label. In a narrow one, the label is vertical. */
export const GAP = { narrow: 32, wide: 80 };
/** The link between non-adjacent zones runs above the frames and needs this height. */
export const BRIDGE = 30;
const ACTOR = { narrowest: 104, widest: 348, columns: 0.7 };

interface PlacedZone extends StoreGroup {
  readonly x: number;
  readonly width: number;
}

/** Returns the widths of the gaps between adjacent zones. A longer network delay gets a wider gap. */
function gapsOf({ zoneLinks = [], heads, hasDelaysOnArcs }: Overview, width: number): number[] {
  const delays = zoneLinks.filter(({ from, to }) => to === from + 1).map(({ delay }) => delay);
  const isRoomy = width > 200 + 90 * heads.length + GAP.wide * delays.length;
  const least = hasDelaysOnArcs ? 0 : isRoomy ? GAP.wide : GAP.narrow;
  const shared = clamp(0, (width - 360) * 0.4, width * (hasDelaysOnArcs ? 0.18 : 0.1));
  const all = Math.max(100_000, sum(delays));
  return delays.map((delay) =>
    Math.max(least, (isNarrow(width) ? 18 : 28) + (shared * delay) / all),
  );
}

export function spreadZones(overview: Overview, size: Size): ColumnWidths {
  const { groups, zoneLinks = [] } = overview;
  const narrow = isNarrow(size.width);
  const margin = marginOf(size.width);
  const gutter = narrow ? 0 : 116;
  const gaps = gapsOf(overview, size.width);
  // A zone gets a column for each store, and more if its clients need it.
  const shareOf = ({ stores, actors = [] }: StoreGroup): number =>
    Math.max(1, stores.length, narrow ? 0 : Math.min(actors.length, 3) * ACTOR.columns);
  const cardGaps = CARD_GAP * sum(groups, ({ stores }) => stores.slice(1).length);
  const free = size.width - (2 * margin + gutter + sum(gaps) + cardGaps);
  const column = clamp(NARROWEST_COLUMN, free / sum(groups, shareOf), WIDEST_COLUMN);
  const widths = widthsOf(overview, column);
  const columns: Pick<Box, 'x' | 'width'>[] = [];
  let x = margin + gutter;
  const zones = groups.map((group, i): PlacedZone => {
    const left = x;
    const count = group.stores.length;
    const spare = (shareOf(group) - count) * column;
    for (const usual of widths.splice(0, count)) {
      const width = usual + spare / count;
      columns.push({ x, width });
      x += width + CARD_GAP;
    }
    const width = count === 0 ? spare : x - CARD_GAP - left;
    x = left + width + (gaps[i] ?? 0);
    return { ...group, x: left, width };
  });
  const bridge = zoneLinks.some(({ from, to }) => to > from + 1) ? BRIDGE : 0;
  const hasActors = groups.some(({ actors = [] }) => actors.length > 0);
  const contentTop = bridge + LABEL_HEIGHT + 6;
  return {
    gutter,
    column,
    columns,
    width: Math.max(size.width, Math.floor(x + margin)),
    actors: hasActors
      ? actorsInside(zones, contentTop, actorHeight(size))
      : actorsAbove(overview, size, margin + gutter),
    caption: hasActors ? 0 : bridge + LABEL_HEIGHT,
    captions: (top) =>
      zones.map((zone, i) => {
        const y = (hasActors ? contentTop : top) - LABEL_HEIGHT;
        return [idOf.zone(i), { x: zone.x, y, width: zone.width, height: LABEL_HEIGHT }];
      }),
  };
}

/** Places each zone's clients and PD members, bottom row first, so that the first clients' requests cross no cards. */
function actorsInside(zones: readonly PlacedZone[], top: number, height: number): ActorsPlan {
  const perLine = ({ actors = [], width }: PlacedZone): number =>
    clamp(1, Math.floor(width / ACTOR.narrowest), actors.length);
  const lines = max(zones, (zone) => Math.ceil((zone.actors?.length ?? 0) / perLine(zone))) ?? 0;
  const bottom = top + lines * (height + CARD_GAP) - CARD_GAP;
  const boxes = zones.flatMap((zone) => {
    const count = perLine(zone);
    const pitch = Math.min(ACTOR.widest, (zone.width + CARD_GAP) / count);
    return (zone.actors ?? []).map((node, i): [string, Box] => {
      const y = bottom - height - Math.floor(i / count) * (height + CARD_GAP);
      return [node, { x: zone.x + (i % count) * pitch, y, width: pitch - CARD_GAP, height }];
    });
  });
  return { boxes, bottom };
}
