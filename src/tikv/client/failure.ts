// Describes why a client waits, and why an operation ended without a result. `projections/topics/clients` turns these
// into sentences.

import type { Bytes } from '../../base/bytes.ts';
import type { FixedText, NodeId } from '../ids.ts';
import type { RegionError, WriteDoubt } from '../raftstore/message.ts';
import type { PlainTxnError } from '../txn/error.ts';

/** The error of a single call. */
export type CallError =
  /** The call never reached the node. */
  | { readonly type: 'unreachable'; readonly node: NodeId }
  /** No answer came in time. The node may have executed the call. */
  | { readonly type: 'timed-out'; readonly node: NodeId }
  /** A store refused, under TiKV's name. */
  | { readonly type: 'refused'; readonly error: RegionError['type'] | PlainTxnError['kind'] }
  | { readonly type: 'pd-refused'; readonly reason: FixedText };

/** The reason why an operation definitely did not take effect. */
export type Failure =
  /** The client's total backoff reached `client.max-backoff`. */
  | { readonly type: 'gave-up'; readonly waitedMs: number; readonly last: CallError }
  | { readonly type: 'entry-too-large'; readonly size: number; readonly limit: number }
  | { readonly type: 'too-many-operations'; readonly limit: number }
  | { readonly type: 'txn-refused'; readonly error: PlainTxnError }
  /** Another transaction holds the key, and the statement does not wait. */
  | { readonly type: 'lock-not-free'; readonly key: Bytes; readonly lockTs: number }
  | {
      readonly type: 'lock-wait-timeout';
      readonly key: Bytes;
      readonly lockTs: number;
      readonly waitMs: number;
    }
  /** Several keys cannot be locked "only if they exist" before there is a primary. */
  | { readonly type: 'no-primary' }
  /** An optimistic transaction does not look at a key that it locks, so it cannot lock it "only if it exists". */
  | { readonly type: 'not-pessimistic' }
  /** Versions that the transaction may need have been collected. */
  | {
      readonly type: 'aborted-by-gc';
      readonly startTs: number;
      readonly safePoint: number;
      readonly isStaleRead?: true;
    }
  /** PD has not given out this timestamp yet. */
  | { readonly type: 'future-timestamp'; readonly at: number; readonly now: number }
  /** The open transaction began at an earlier timestamp, only to read. */
  | { readonly type: 'read-only'; readonly name: string }
  /** `resolved-ts.enable` is false, so no replica could answer a stale read. */
  | { readonly type: 'stale-reads-off' }
  | { readonly type: 'no-transaction' }
  /** `begin`, `move` and what exists only for raw keys are refused while a transaction is open. */
  | { readonly type: 'transaction-open'; readonly name: string }
  | { readonly type: 'other-transaction'; readonly open: string }
  | { readonly type: 'no-account'; readonly key: Bytes }
  /** Money is counted in whole numbers. */
  | { readonly type: 'no-balance'; readonly key: Bytes; readonly value: Bytes }
  | { readonly type: 'not-enough-money'; readonly key: Bytes; readonly balance: number };

/** The reason why a write's outcome is unknown. */
export type Doubt =
  | { readonly type: 'timed-out'; readonly node: NodeId }
  | { readonly type: 'undetermined'; readonly node: NodeId; readonly why: WriteDoubt }
  /** `done` keys of a batch, or Regions of a range, were written. The rest certainly was not. */
  | { readonly type: 'partly-done'; readonly done: number; readonly rest: Failure }
  /** The commit of the primary was sent and not answered. */
  | { readonly type: 'primary-unanswered'; readonly primary: Bytes };
