// Edits a transaction schedule in response to clicks and drags: adds, moves and removes steps.

import { isEnding, type Schedule, type ScheduleStep } from './schedule.ts';

/** Returns ids that stay stable when steps move. For example, `2.0` is T2's first step. */
export function stepIds({ steps }: Schedule): string[] {
  const counts = new Map<number, number>();
  return steps.map(({ txn }) => {
    const index = counts.get(txn) ?? 0;
    counts.set(txn, index + 1);
    return `${txn}.${index}`;
  });
}

/** Moves a step, and with it any steps of the same transaction that it would pass, so that their order is preserved. */
export function moveStep(schedule: Schedule, from: number, to: number): Schedule {
  const { steps } = schedule;
  const first = Math.min(from, to);
  const last = Math.max(from, to) + 1;
  const passed = steps.slice(first, last);
  const sameTxn = passed.filter(({ txn }) => txn === steps[from]?.txn);
  const others = passed.filter((step) => !sameTxn.includes(step));
  const moved = to < from ? [...sameTxn, ...others] : [...others, ...sameTxn];
  return { ...schedule, steps: steps.toSpliced(first, passed.length, ...moved) };
}

/** The index of the nearest step of another transaction, above (−1) or below (1). Null if there is none. */
export function nextOtherStep({ steps }: Schedule, from: number, direction: -1 | 1): number | null {
  for (let to = from + direction; to >= 0 && to < steps.length; to += direction)
    if (steps[to]?.txn !== steps[from]?.txn) return to;
  return null;
}

/** Inserts the step just before its transaction's commit or rollback. A new transaction also gets a commit. */
export function addStep(schedule: Schedule, step: ScheduleStep): Schedule {
  const { steps } = schedule;
  const ending = steps.findIndex((each) => each.txn === step.txn && isEnding(each));
  // Append the step after all other reads and writes, but before its own transaction's commit or rollback.
  const last = steps.findLastIndex((each) => !isEnding(each)) + 1;
  const commit: ScheduleStep[] = ending < 0 ? [{ txn: step.txn, does: 'commit' }] : [];
  const at = ending < 0 ? last : Math.min(ending, last);
  return { ...schedule, steps: [...steps.toSpliced(at, 0, step), ...commit] };
}

/** Removing a transaction's last read or write removes the whole transaction. */
export function removeStep(schedule: Schedule, index: number): Schedule {
  const rest = schedule.steps.toSpliced(index, 1);
  const hasWork = (txn: number): boolean =>
    rest.some((step) => step.txn === txn && !isEnding(step) && step.does !== 'begin');
  const txn = schedule.steps[index]?.txn;
  return { ...schedule, steps: rest.filter((step) => step.txn !== txn || hasWork(txn)) };
}
