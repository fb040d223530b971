// The one model of what a transaction did. Race draws its stages along a time axis, and the table has a row for each of
// its steps. Every `n` is the number of a journal record, so it orders things that happened at the same instant.

import type { Bytes } from '../../../base/bytes.ts';
import type { StepKind, StepMark } from '../../../sim/mark.ts';
import type { ClientOutcome, TxnMode } from '../../../tikv/client/request.ts';
import type { Range } from '../../../tikv/client/snapshot.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { WaitForEntry } from '../../../tikv/txn/error.ts';
import type { LoggedEvent, Pair } from '../../state/txn-log.ts';
import type { StageKind } from '../transactions/stages.ts';

export type Of<Type extends LoggedEvent['type']> = Extract<LoggedEvent, { type: Type }>;

export interface Stage {
  /**
   * `meet` is a read that ran into a lock, and `ask` is its question to that lock's primary. `request` is the part of a
   * lock request before its `wait`. No client waits for the stage `finish`.
   */
  does: Exclude<StageKind, 'finish'> | 'begin' | 'meet' | 'ask' | 'request' | 'wait';
  readonly from: Micros;
  to: Micros | null;
  readonly keys: readonly Bytes[];
  /** What it read, or what it commits. */
  values: readonly Pair[];
  /** The transaction whose lock is in its way. */
  readonly lockTs: number | null;
  readonly commitTs?: number;
  /** What the primary said to an `ask`. */
  answer: Of<'client/lock-settled'>['status'] | null;
  /** `late` is a commit that needs a later timestamp, and `silence` is a request that has had no answer. */
  trouble: 'refused' | 'deadlock' | 'late' | 'silence' | null;
}

/** Something that happened to one key during a step. `lockTs` names the transaction whose lock it concerns. */
export type StepPart = Readonly<
  { n: number; at: Micros; key: Bytes; lockTs: number } & (
    | { type: 'locked' | 'prewritten' | 'unlocked' }
    | { type: 'committed'; commitTs: number }
    | { type: 'met'; primary?: Bytes }
    | { type: 'asked'; status: Of<'client/lock-settled'>['status']; commitTs: number | null }
    | { type: 'deadlock'; circle: readonly WaitForEntry[] }
  )
>;

/** One statement, or all the requests of one press of a button. */
export interface Step {
  readonly does: StepKind;
  readonly n: number;
  readonly at: Micros;
  readonly ops: number[];
  /** The first operation that was given for it. */
  readonly press?: number;
  /** The operation that Why is asked about. */
  op: number;
  keys: readonly Bytes[];
  range?: Range;
  /** The value that it writes. */
  value?: Bytes | null;
  /** As in `StepMark`. */
  expression?: string | undefined;
  /** The write has reached the client's buffer. */
  isBuffered: boolean;
  /** What it read, once it has the answer. */
  values: readonly Pair[] | null;
  /** It reads at this timestamp, and not at its transaction's start. */
  readTs?: number;
  /** The keys that it asked to lock, and the timestamp as of which it gets their values. */
  forUpdate?: Pick<Of<'client/txn-locking'>, 'keys' | 'forUpdateTs'>;
  /** It takes its keys' values from its transaction's locks. */
  isLocking?: true;
  readonly parts: StepPart[];
  /** Null until its client has the last answer. */
  endN: number | null;
  failure: Exclude<ClientOutcome, { status: 'ok' }> | null;
}

/** One transaction, or one read outside any. A transfer that starts over is a new attempt. */
export interface Attempt {
  readonly client: NodeId;
  name: string;
  startTs: number | null;
  commitTs: number | null;
  mode: TxnMode;
  /** The mark of its newest step that has one. */
  mark: StepMark | null;
  readonly origin: 'client' | 'setup' | 'program';
  /** It is its client's first since a restart. */
  readonly isAfterRestart: boolean;
  readonly from: Micros;
  to: Micros | null;
  readonly n: number;
  endN: number | null;
  end: Of<'client/txn-ended'>['status'] | 'read' | 'died' | null;
  readonly stages: Stage[];
  readonly steps: Step[];
  writes: readonly Pair[];
  /** The keys whose commit or rollback its client has sent. */
  finishing: readonly Bytes[];
}

export const newAttempt = (
  known: Pick<Attempt, 'client' | 'from' | 'n'> & Partial<Attempt>,
): Attempt => ({
  name: '',
  startTs: null,
  commitTs: null,
  mode: {},
  mark: null,
  origin: 'client',
  isAfterRestart: false,
  to: null,
  endN: null,
  end: null,
  stages: [],
  steps: [],
  writes: [],
  finishing: [],
  ...known,
});

/** A scene's transactions have such a name if they only prepare the keys. */
export const hasSetupName = ({ name }: { readonly name: string }): boolean =>
  name.startsWith('setup') || name.startsWith('reset');
