// Works out how far a slide can enlarge the type of a schedule's table. The table as a whole cannot grow, because it
// already fills the slide's width, but short steps leave much of their rows empty.

import { textWidth } from '../../../language/text-width.ts';
import type { StepsRow } from '../../../projections/pictures/steps/row.ts';
import { shown } from '../../../projections/state/format.ts';
import type { ScheduleTable } from '../../../schedules/pictures/schedule-table.ts';

/** Any larger type would not fit a row's height. */
const ENLARGEMENT_MAX = 1.35;
/** The room for text in the narrowest row, beside its padding and an anomaly's mark. */
const ROW_ROOM = 196;
/** The room that a grip takes in a row that can be moved. */
const GRIP_WIDTH = 16;
/** The number of characters that fit above the narrowest key column. */
const KEY_ROOM = 10;

const textWidthOf = ({ label, note = '', value = '' }: StepsRow): number =>
  textWidth(label, 14) + textWidth(note, 12) + textWidth(value, 16, true);

/** Returns the factor by which the type can grow without cutting any row or key of these tables short. */
export function slideEnlargement(tables: readonly ScheduleTable[], hasGrips: boolean): number {
  const rows = tables.flatMap((table) => table.rows);
  // A reason takes a second line, and a crash needs compact rows, so neither has height to spare.
  if (rows.some(({ why, type }) => why !== undefined || type === 'incident')) return 1;
  const room = ROW_ROOM - (hasGrips ? GRIP_WIDTH : 0);
  const limits = [
    ...rows.map((row) => room / textWidthOf(row)),
    ...tables.flatMap(({ stacks }) => stacks.map(({ key }) => KEY_ROOM / shown(key).length)),
  ];
  return Math.max(1, Math.min(ENLARGEMENT_MAX, ...limits));
}
