// Defines a schedule (an interleaving of transaction steps, such as `r1(x) w2(x) c1 c2`) and its limits.
// (schedules.md#notation)

import type { Bytes } from '../../base/bytes.ts';
import { meaningsOfEdition } from '../../lab/dialects/meanings.ts';
import type { ReadPair } from '../../projections/state/txn-log.ts';
import { CLIENTS_MAX } from '../../sim/cluster-config.ts';

/** The maximum number of transactions in a run. Each needs its own client. */
export const TRANSACTIONS_MAX = CLIENTS_MAX;
export const KEYS_MAX = 6;
/** The maximum number of steps in a run, not counting commits. */
export const STEPS_MAX = 40;
/** The limits of a schedule that is too large to run, and gets only the answers on paper. */
export const PAPER_TRANSACTIONS_MAX = 20;
export const PAPER_STEPS_MAX = 200;
export const TEXT_MAX = 20_000;
/** The maximum length of a key, value or expression. */
export const PIECE_MAX = 200;

/**
 * One step of a schedule. `txn` is the transaction's number, such as 2 for T2. `value` and `condition` are expressions.
 * A write without a value is given a unique one.
 */
export type ScheduleStep = Readonly<
  { txn: number } & (
    | { does: 'begin' | 'commit' | 'rollback' }
    | { does: 'read' | 'lock'; key: Bytes }
    | { does: 'write' | 'insert' | 'delete'; key: Bytes; value?: string; condition?: string }
    | { does: 'scan'; from: Bytes; to: Bytes }
  )
>;

export type ChangeStep = Extract<ScheduleStep, { does: 'write' | 'insert' | 'delete' }>;

export interface Schedule {
  /** The keys' initial values, as given in the text. */
  readonly start: readonly (readonly [key: Bytes, value: Bytes])[];
  /** All steps in execution order. Every transaction ends with a commit or a rollback. */
  readonly steps: readonly ScheduleStep[];
}

export const readsAsTextbook = (edition: number): boolean =>
  meaningsOfEdition(edition).textbookSchedules;

export const nameOfTxn = (txn: number): string => `T${txn}`;

export const isEnding = ({ does }: ScheduleStep): boolean =>
  does === 'commit' || does === 'rollback';

export const isChange = (step: ScheduleStep): step is ChangeStep =>
  step.does === 'write' || step.does === 'insert' || step.does === 'delete';

/** The transactions' numbers, in ascending order. */
export const txnsOf = ({ steps }: Pick<Schedule, 'steps'>): number[] =>
  [...new Set(steps.map(({ txn }) => txn))].toSorted((a, b) => a - b);

/** Each transaction's steps, in the order of `txnsOf`. */
export const programsOf = (schedule: Schedule): ScheduleStep[][] =>
  txnsOf(schedule).map((txn) => schedule.steps.filter((step) => step.txn === txn));

export function keysOf({ start, steps }: Schedule): Bytes[] {
  const used = steps.flatMap((step) => ('key' in step ? [step.key] : []));
  return [...new Set([...start.map(([key]) => key), ...used])].toSorted();
}

/** Returns each key's initial value. The default is 0, except that a key that a step inserts starts out missing. */
export function startValues(schedule: Schedule): ReadPair[] {
  const given = new Map(schedule.start);
  const isInserted = (key: Bytes): boolean =>
    schedule.steps.some((step) => step.does === 'insert' && step.key === key);
  return keysOf(schedule).map((key) => [key, given.get(key) ?? (isInserted(key) ? null : '0')]);
}

/** Returns the transaction that writes the most keys, since crashing it is the most instructive. */
export function busiestWriter(schedule: Schedule): number {
  const keysWritten = (txn: number): number =>
    new Set(schedule.steps.flatMap((step) => (step.txn === txn && isChange(step) ? step.key : [])))
      .size;
  return txnsOf(schedule).toSorted((a, b) => keysWritten(b) - keysWritten(a))[0] ?? 1;
}
