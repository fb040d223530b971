// Finds the slow or failed writes, for which the timeline offers a “Why?” explanation.

import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { commandMark } from '../../../projections/topics/commands/command-words.ts';
import type { WriteMark } from '../../../projections/state/timeline.ts';
import type { World } from '../../../projections/state/world.ts';

/** A write must take longer than this to count as slow. */
export const SLOW_FROM: Micros = 500_000;
/** To count as slow, a write must also take more than this many times the median duration of a call. */
const MEDIAN_FACTOR = 3;
/** The median is taken over this many recent writes. */
const RECENT = 20;
/** The number of sequential RPCs that a transaction makes when nothing goes wrong. A raw write makes one. */
const CALLS = { plain: 2, commit: 3, move: 5 };
/** The assumed duration of a call until a real write has been measured. */
const USUAL_CALL: Micros = 150_000;

export type EndedWrite = WriteMark & { readonly endedAt: Micros };

const hasEnded = (write: WriteMark): write is EndedWrite => write.endedAt !== null;
const durationOf = ({ startedAt, endedAt }: EndedWrite): Micros => endedAt - startedAt;
const callsOf = ({ txn }: WriteMark): number => (txn === undefined ? 1 : CALLS[txn]);

/** The median time of one call. */
function medianOf(writes: readonly EndedWrite[]): Micros {
  const durations = writes
    .map((write) => durationOf(write) / callsOf(write))
    .toSorted((a, b) => a - b);
  return durations[Math.floor((durations.length - 1) / 2)] ?? 0;
}

/**
 * Returns the op ids of the slow writes. Each is compared with the writes that had finished when it was sent, so that
 * writes delayed by one outage do not make each other look normal. A transaction makes extra calls, so their usual
 * duration is subtracted first.
 */
export function slowWrites(writes: readonly WriteMark[]): ReadonlySet<number> {
  const done = writes.filter(hasEnded).filter(({ outcome }) => outcome === 'ok');
  const long = done.filter((write) => durationOf(write) > SLOW_FROM);
  const slow = new Set<number>();
  if (long.length === 0) return slow;
  done.sort((a, b) => a.endedAt - b.endedAt);
  let count = 0;
  let median = 0;
  for (const write of long) {
    const previous = count;
    while ((done[count]?.endedAt ?? Infinity) <= write.startedAt) count++;
    if (count > previous) median = medianOf(done.slice(Math.max(0, count - RECENT), count));
    const excess = durationOf(write) - (callsOf(write) - 1) * (median || USUAL_CALL);
    if (excess > Math.max(SLOW_FROM, MEDIAN_FACTOR * median)) slow.add(write.op);
  }
  return slow;
}

/** The most recently ended write that was slow or did not succeed. */
export function latestProblemWrite(
  writes: readonly WriteMark[],
  slow: ReadonlySet<number>,
): EndedWrite | null {
  let newest: EndedWrite | null = null;
  for (const write of writes) {
    if (!hasEnded(write) || (write.outcome === 'ok' && !slow.has(write.op))) continue;
    if (newest === null || write.endedAt >= newest.endedAt) newest = write;
  }
  return newest;
}

/** Whether any command was issued since this write ended. A load's operations are not commands. */
export function hasCommandSince({ timeline, clients }: World, write: EndedWrite): boolean {
  const { endedAt, op } = write;
  // Exclude the kill command that ended this write, which has the same timestamp.
  const isLater = (at: Micros): boolean =>
    write.outcome === 'abandoned' ? at > endedAt : at >= endedAt;
  if (isLater(timeline.faults.at(-1)?.at ?? -1)) return true;
  return Object.values(clients).some(({ open, ended }) =>
    [...open, ...ended].some(
      (each) => each.op !== op && !isLoadOp(each.op) && isLater(each.startedAt),
    ),
  );
}

/** A fault is shown with a write only if it came at most this long before the write. */
const FAULT_BEFORE: Micros = 3_000_000;

/** The start of the period to show for a write: the time of a fault shortly before it, or else the time it was sent. */
export function storyStart(world: World, { startedAt }: WriteMark): Micros {
  const fault = world.timeline.faults.findLast(({ at }) => at <= startedAt);
  if (fault === undefined || startedAt - fault.at > FAULT_BEFORE) return startedAt;
  return commandMark(fault.command, { ...fault, settings: world.settings }).kind === 'fault'
    ? fault.at
    : startedAt;
}
