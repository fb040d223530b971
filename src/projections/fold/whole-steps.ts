// Finds the places in the journal where the simulator can stop. It runs a command or an input as one step, which may write
// several records, so a moment between those can be neither replayed nor acted on.

import type { RetainedRecords } from './world-history.ts';

/** Whether a step is known to end after this many records. Timers of one instant look alike, so they count as one step. */
function isBetweenSteps(records: RetainedRecords, count: number): boolean {
  const index = count - (records[0]?.n ?? 0);
  const last = records[index - 1];
  const next = records[index];
  if (last === undefined || next === undefined || last.at !== next.at) return true;
  return next.event.type === 'command/given' || next.event.type === 'network/delivered';
}

/** The number of records before the step that wrote record `n`. */
export function recordsBeforeStep(records: RetainedRecords, n: number): number {
  let count = n;
  while (!isBetweenSteps(records, count)) count -= 1;
  return count;
}

/** The number of records at the end of the step that wrote record `n`. */
export function recordsAfterStep(records: RetainedRecords, n: number): number {
  let count = n + 1;
  while (!isBetweenSteps(records, count)) count += 1;
  return count;
}
