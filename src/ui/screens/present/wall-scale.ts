// How much the picture of the cluster is enlarged on the wall.

import type { Overview } from '../../../projections/picture/overview.ts';
import { rowAt } from '../../../projections/picture/rows.ts';
import { SMALLEST_TYPE } from '../../actions/lesson/present-layout.ts';
import type { Size } from '../../components/use-size.ts';
import { planColumns, rowsThatFit } from '../../views/cluster/layout/columns-layout.ts';
import { planRing } from '../../views/cluster/layout/ring-layout.ts';
import type { PictureOptions } from '../../views/cluster/picture-options.ts';

const PICTURE_TYPE = 14;
/** There are few sizes, because the picture jumps from one to the next. The large ones need cards of some width. */
const SIZES = [
  { type: SMALLEST_TYPE, card: 150 },
  { type: 23, card: 150 },
  { type: 20, card: 0 },
  { type: 17, card: 0 },
];

/** Nobody scrolls a wall, so a crowded picture gets smaller type instead. */
export function wallScale(
  overview: Overview,
  { detail = 'usual', keys = [] }: PictureOptions,
  wall: Size,
  unit: number,
): number {
  const { rows } = overview;
  // A split needs two open rows, and every account needs its own.
  const needed = Math.max(
    Math.min(2, rows.length),
    new Set(keys.map((key) => rowAt(rows, key))).size,
  );
  for (const { type, card } of SIZES) {
    const scale = (unit * type) / PICTURE_TYPE;
    const room = { width: wall.width / scale, height: wall.height / scale, detail };
    const open = rows.slice(0, rowsThatFit(overview, room)).map(({ startKey }) => startKey);
    const plan = planRing(overview, room) ?? planColumns(overview, room, rows, open);
    const fits = plan.width <= room.width && plan.height <= room.height;
    // A Region is seen to fill only on a card with room for its keys.
    const isHigh = overview.topic !== 'sizes' || plan.card.height * rows.length >= 220;
    if (fits && isHigh && open.length >= needed && plan.card.width >= card) return scale;
  }
  return unit;
}
