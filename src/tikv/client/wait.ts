// Defines the requests that a client operation yields and the results that it is resumed with. An operation consists of
// generators that have no effects other than yielding, so it can be saved as its arguments plus the results so far.

import { assert, must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { Micros, RegionId, StoreId } from '../ids.ts';
import type { PdCall, PdAnswer, StoreLabel } from '../pd/message.ts';
import {
  isRawRead,
  type RawRequest,
  type RawResponse,
  type RegionError,
  type RequestContext,
} from '../raftstore/message.ts';
import type { Peer, Region } from '../raftstore/region.ts';
import type { TxnAnswer } from '../txn/message.ts';
import type { BackoffKind } from './backoff.ts';
import type { CommitStep } from './commit-step.ts';
import type { ClientTxnEvent } from './event.ts';
import type { CallError, Failure } from './failure.ts';
import type { HeardFromPd } from './pd-cache.ts';
import type { ClientOutcome, ClientRequest } from './request.ts';
import type { OpenTxn } from './transaction.ts';
import type { TxnRequest } from '../txn/request.ts';

export type StoreRequest = RawRequest | TxnRequest;
export type StoreResponse = RawResponse | TxnAnswer;

/** Checks whether a request is a read, and so follows the chosen read path. Lock resolution always goes to leaders. */
export const isRead = (request: StoreRequest): boolean =>
  'version' in request || isRawRead(request);

export type ReadContext = Pick<RequestContext, 'read' | 'isUnchecked'>;

/** A transaction's final outcome. A null `commitTs` means that it was rolled back. */
export interface TxnOutcome {
  readonly startTs: number;
  readonly commitTs: number | null;
}

/** A request that an operation yields and waits on. The variants from `invalidate` onward are answered immediately. */
export type Wait =
  /** `key` is encoded. With `reloads`, the client asks PD even if the Region is cached. */
  | { readonly type: 'locate'; readonly key: Bytes; readonly reloads?: true }
  | {
      readonly type: 'call';
      readonly region: Region;
      readonly peer: Peer;
      readonly request: StoreRequest;
      /** The read options. Set only for a read that uses a specific read path. */
      readonly how?: ReadContext | undefined;
      /** The attempt number, starting at 1. */
      readonly attempt: number;
      readonly cached: boolean;
    }
  /** Asks PD for a timestamp. */
  | { readonly type: 'timestamp' }
  | { readonly type: 'load-stores' }
  | { readonly type: 'ask-pd'; readonly atMostMs?: number; readonly call: GcCall }
  | {
      readonly type: 'back-off';
      readonly kind: BackoffKind;
      /** The zero-based attempt number for this kind of backoff. */
      readonly attempt: number;
      readonly error: CallError;
      /** Caps the backoff at this many milliseconds, regardless of its kind. */
      readonly atMostMs?: number;
    }
  /** A plain sleep, as opposed to a backoff after an error. */
  | { readonly type: 'rest'; readonly ms: number }
  | { readonly type: 'invalidate'; readonly regionId: RegionId; readonly reason: string }
  | { readonly type: 'set-leader'; readonly regionId: RegionId; readonly leader: Peer }
  | { readonly type: 'insert'; readonly regions: readonly Region[]; readonly leaderStore: number }
  | { readonly type: 'tell'; readonly event: ClientTxnEvent }
  | { readonly type: 'clock' }
  /** Asks whether the transaction is still open and kept alive by this heartbeat. Null matches any heartbeat. */
  | { readonly type: 'is-kept'; readonly startTs: number; readonly heartbeat: number | null }
  /** Changes the open transaction. It has no effect if the transaction has ended. */
  | { readonly type: 'note'; readonly startTs: number; readonly change: TxnChange }
  /**
   * Reports that a commit has reached a step at which it can be paused or its client killed. With `follows`, another
   * fiber is meant to reach the step first, so this one just waits if the commit will stop there.
   */
  | {
      readonly type: 'reach';
      readonly step: CommitStep;
      readonly startTs: number;
      readonly follows?: true;
      /**
       * Set if this fiber only checks that keys do not exist. The primary's prewrite may be waiting for it, so it is
       * never paused.
       */
      readonly isCheck?: boolean;
    }
  /**
   * Reports that one statement of a compound operation, such as `move`, has finished. The session treats it as a separate
   * request.
   */
  | { readonly type: 'did'; readonly request: ClientRequest; readonly outcome: ClientOutcome }
  /** Asks whether the client has cached a transaction's outcome. */
  | { readonly type: 'recall-outcome'; readonly startTs: number }
  | { readonly type: 'learn-outcome'; readonly outcome: TxnOutcome }
  | { readonly type: 'forget-outcome'; readonly startTs: number }
  | { readonly type: 'avoid-store'; readonly store: StoreId }
  /** Asks for the client's cached data from PD, its location labels, and the stores that it considers unreachable. */
  | { readonly type: 'recall' }
  | { readonly type: 'learn-safe-point'; readonly safePoint: number; readonly heardAt: Micros };

export type Reach = Extract<Wait, { type: 'reach' }>;

export type TxnChange = Partial<Omit<OpenTxn, 'name' | 'startTs' | 'begunAt'>>;

type GcCall = Extract<
  PdCall,
  {
    type:
      | 'get-gc-state'
      | 'advance-txn-safe-point'
      | 'advance-gc-safe-point'
      | 'report-min-start-ts';
  }
>;

export type WaitResult =
  | {
      readonly type: 'located';
      readonly region: Region;
      readonly leader: Peer | null;
      readonly cached: boolean;
    }
  | { readonly type: 'response'; readonly response: StoreResponse }
  | { readonly type: 'timestamp'; readonly timestamp: number }
  | { readonly type: 'pd-answer'; readonly answer: Extract<PdAnswer, { type: 'gc-state' }> }
  | { readonly type: 'region-error'; readonly error: RegionError }
  /** The call never reached its receiver. */
  | { readonly type: 'unreachable' }
  /** The call timed out, so it is unknown whether it was executed. */
  | { readonly type: 'timed-out' }
  | { readonly type: 'refused'; readonly reason: string }
  | { readonly type: 'waited'; readonly ms: number }
  | { readonly type: 'clock'; readonly now: Micros }
  | { readonly type: 'kept'; readonly isKept: boolean }
  /** The session's open transaction, or null if there is none. */
  | { readonly type: 'open-txn'; readonly txn: OpenTxn | null }
  /** `outcome` is null if the client does not know how the transaction ended. */
  | { readonly type: 'txn-outcome'; readonly outcome: TxnOutcome | null }
  | {
      readonly type: 'recalled';
      readonly heard: HeardFromPd;
      readonly labels: readonly StoreLabel[];
      readonly unreachable: readonly StoreId[];
    }
  | { readonly type: 'done' };

/** A request to run several parts concurrently. */
export interface Fork {
  readonly type: 'fork';
  readonly parts: readonly Part<unknown>[];
  /**
   * `all`: the parent continues when every part has ended, and gets the first failure. `first-failure`: the first failure
   * also cancels the other parts. `first-end`: the first part to end, in any way, cancels the others. `none`: the parent
   * does not wait, and failures are ignored.
   */
  readonly until: 'all' | 'first-failure' | 'first-end' | 'none';
}

/** A piece of an operation: a generator that yields requests, is resumed with their results, and returns a `T`. */
export type Part<T> = Generator<Wait | Fork, T, WaitResult>;
export type OperationBody = Part<ClientOutcome>;

export function* clock(): Part<Micros> {
  const answer = yield { type: 'clock' };
  assert(answer.type === 'clock', 'a client knows the time');
  return answer.now;
}

export function* recall(): Part<Extract<WaitResult, { type: 'recalled' }>> {
  const answer = yield { type: 'recall' };
  assert(answer.type === 'recalled', 'a client knows its own state');
  return answer;
}

/** Checks that the transaction is still open and, if `heartbeat` is given, still kept alive by that heartbeat. */
export function* isKept(startTs: number, heartbeat: number | null): Part<boolean> {
  const answer = yield { type: 'is-kept', startTs, heartbeat };
  return answer.type === 'kept' && answer.isKept;
}

/** Runs parts concurrently and continues when all have ended. */
export function* together(
  parts: readonly Part<unknown>[],
  until: 'all' | 'first-failure' = 'all',
): Part<void> {
  const [only] = parts;
  if (parts.length === 1 && only !== undefined) yield* only;
  else if (parts.length > 1) yield { type: 'fork', parts, until };
}

/** Runs `helper` for as long as `main` runs. */
export function* alongside<T>(main: Part<T>, helper: Part<void>): Part<T> {
  const results: T[] = [];
  function* leading(): Part<void> {
    results.push(yield* main);
  }
  yield { type: 'fork', parts: [leading(), helper], until: 'first-end' };
  return must(results[0], 'the result of a part that has ended');
}

/** Starts a part without waiting for it. */
export function* inBackground(part: Part<unknown>): Part<void> {
  yield { type: 'fork', parts: [part], until: 'none' };
}

/** Runs a part whose failure does not matter. */
export function* quietly(part: Part<void>): Part<void> {
  try {
    yield* part;
  } catch (end) {
    if (!(end instanceof Ended)) throw end;
  }
}

/** Thrown to end an operation from a nested generator. */
export class Ended {
  readonly outcome: ClientOutcome;

  constructor(outcome: ClientOutcome) {
    this.outcome = outcome;
  }
}

export const failed = (why: Failure): Ended => new Ended({ status: 'failed', why });
