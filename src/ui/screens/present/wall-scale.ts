// How much the picture of the cluster is enlarged on the wall.

import type { Overview } from '../../../projections/picture/overview.ts';
import { SMALLEST_TYPE } from '../../actions/lesson/present-layout.ts';
import type { Size } from '../../components/use-size.ts';
import { planColumns, rowsThatFit } from '../../views/cluster/layout/columns-layout.ts';
import { planRing } from '../../views/cluster/layout/ring-layout.ts';

const PICTURE_TYPE = 14;
/** There are few sizes, because the picture jumps from one to the next. */
const TYPES = [SMALLEST_TYPE, 23, 20, 17];
/** A split or a transfer needs two open rows, and a narrower card has no room for a lock's two values. */
const USUAL_NEEDS = { rows: 2, width: 120, height: 0 };
const TOPIC_NEEDS = {
  sizes: { rows: 2, width: 120, height: 110 },
  locks: { rows: 3, width: 190, height: 0 },
  zones: { rows: 1, width: 76, height: 0 },
};

/** Nobody scrolls a wall, so a crowded picture gets smaller type instead. */
export function wallScale(overview: Overview, room: Size, unit: number): number {
  const scales = TYPES.map((type) => (unit * type) / PICTURE_TYPE);
  const fitsAt = (scale: number): boolean =>
    fits(overview, { width: room.width / scale, height: room.height / scale });
  return scales.find(fitsAt) ?? unit;
}

function fits(overview: Overview, size: Size): boolean {
  const { rows } = overview;
  const open = rows.slice(0, rowsThatFit(overview, size)).map(({ startKey }) => startKey);
  const plan = planRing(overview, size) ?? planColumns(overview, size, rows, open);
  const needs = overview.topic ? TOPIC_NEEDS[overview.topic] : USUAL_NEEDS;
  const { width, height } = plan.card;
  const showsEnough =
    open.length >= Math.min(needs.rows, rows.length) &&
    width >= needs.width &&
    height >= needs.height;
  return showsEnough && plan.width <= size.width && plan.height <= size.height;
}
