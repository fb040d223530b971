// The public option and result types of the library's schedule functions. They are spelled out so that the compiler
// catches any internal change that would break the API.

import type { Refused } from '../lab/verbs/refusals.ts';

export type ScheduleMode = 'none' | 'read-committed' | 'optimistic' | 'pessimistic' | 'lock-reads';

/** The first that applies: no serial order explains the run, a transaction failed, a step waited, or none of these. */
export type ScheduleOutcome = 'wrong' | 'failed' | 'waited' | 'right';

export interface ScheduleOptions {
  /** The default is `optimistic`, for the examples too. */
  readonly mode?: ScheduleMode | undefined;
  /** The edition of the engine, from 1 on. The default is the newest. */
  readonly edition?: number | undefined;
  /** A rule to switch off, named as for the console's `mutate`: `txn/write-conflict` or `M19`. */
  readonly without?: string | undefined;
}

export interface CrashOptions extends ScheduleOptions {
  /** The number of the transaction whose commit is interrupted. The default is the one that writes the most keys. */
  readonly transaction?: number | undefined;
}

/** `from` and `to` mark the offending characters. They are null if the problem is not in the schedule's text. */
export interface ScheduleRefused extends Refused {
  readonly from: number | null;
  readonly to: number | null;
}

/** A read gets a value, or null if the key is missing. A scan gets the keys that it found, with their values. */
export type ScheduleRead = string | null | readonly (readonly [key: string, value: string])[];

interface Played {
  readonly ok: true;
  /** The schedule in Loom's canonical notation, with its implied commits. */
  readonly schedule: string;
  readonly mode: ScheduleMode;
  /** The ids of the safety checks that failed. An anomaly that the mode allows fails none. */
  readonly broken: readonly string[];
}

export interface ScheduleResults extends Played {
  readonly outcome: ScheduleOutcome;
  /** Names such as `T1`, in ascending order of their numbers. */
  readonly transactions: readonly string[];
  /** For each of `transactions`, what its reading steps got, or null if it did not commit. */
  readonly reads: readonly (readonly ScheduleRead[] | null)[];
  /** Every key's value at the end, or null if it is missing. */
  readonly end: Readonly<Record<string, string | null>>;
  /** These sentences and the table are for people, and may be reworded. */
  readonly verdict: { readonly headline: string; readonly reason: string };
  readonly table: string;
  /** Run one at a time in this order, the committed transactions would read and leave the same values. */
  readonly serialOrder: readonly string[] | null;
  /** Why there is no such order, if the outcome is `wrong`. A `kind` is a name such as `lost-update`. */
  readonly anomaly: {
    readonly kind: string;
    readonly transactions: readonly string[];
    readonly keys: readonly string[];
  } | null;
  /** The textbook's test of the schedule as written. In a cycle, each transaction has to come before the next. */
  readonly conflicts:
    | { readonly isSerializable: true; readonly order: readonly string[] }
    | { readonly isSerializable: false; readonly cycle: readonly string[] };
  /** The recording as JSON text, for `loom run` or the page. It replays to `hash`. */
  readonly recording: string;
  readonly hash: string;
}

export interface OrderResults extends Played {
  /** How many of `orders` have each outcome. They are not probabilities. */
  readonly counts: Readonly<Record<ScheduleOutcome, number>>;
  /** How many orders there are. Beyond 2^53, this is rounded. */
  readonly total: number;
  /** Whether only some of them ran. A sample cannot show that no order is wrong. */
  readonly isSample: boolean;
  /** Pass a `schedule` to `runSchedule` to see its run. */
  readonly orders: readonly { readonly schedule: string; readonly outcome: ScheduleOutcome }[];
}

export interface CrashResults extends Played {
  /** The name of the transaction whose commit was interrupted. */
  readonly transaction: string;
  readonly counts: Readonly<Record<'all' | 'nothing' | 'half', number>>;
  /** Empty if the transaction commits no write. */
  readonly crashes: readonly {
    readonly victim: 'client' | 'leader' | 'pd';
    /** The key whose leader died, or null for another victim. */
    readonly key: string | null;
    /** A step of the commit, such as `before-answer`. In the mode `none`, it is the number of writes that were done. */
    readonly point: string | number;
    /** How much of the transaction's writes survived. */
    readonly left: 'all' | 'nothing' | 'half';
    /** The result that the client saw. */
    readonly answer: 'committed' | 'failed' | 'unknown';
    /** What a reader got for each key after the restart. */
    readonly end: Readonly<Record<string, string | null>>;
  }[];
  /** The crashes as a text table for people. Its wording may change. */
  readonly table: string;
}
