// Defines one entry of the client operation history that the linearizability checker reads.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

/**
 * `ok` means that the operation succeeded, and `fail` that it certainly had no effect. `unknown` means that it may take
 * effect at any time after its call, even after the client gave up, or never.
 */
export type OperationEntryStatus = 'ok' | 'fail' | 'unknown';

export interface OpTiming {
  /** The operation's number in the recording. */
  readonly op: number;
  readonly client: NodeId;
  /** Positions in the journal. An operation that ended before another was called precedes it. */
  readonly call: number;
  /** Null if the operation has not ended. */
  readonly return: number | null;
  readonly calledAt: Micros;
  readonly returnedAt: Micros | null;
  readonly status: OperationEntryStatus;
}

/** Keys and values are byte strings; null is no value. Answers are null unless the status is `ok`. */
export type OperationEntry = OpTiming &
  (
    | { readonly operation: 'put'; readonly key: Bytes; readonly value: Bytes }
    | { readonly operation: 'delete'; readonly key: Bytes; readonly value: null }
    /** `value` is the answer: null for no such key, and if there was no answer. */
    | { readonly operation: 'get'; readonly key: Bytes; readonly value: Bytes | null }
    /** Writes `value` where the key holds `expected`; `found` is what it held. */
    | {
        readonly operation: 'cas';
        readonly key: Bytes;
        readonly value: Bytes;
        readonly expected: Bytes | null;
        readonly succeeded: boolean | null;
        readonly found: Bytes | null;
      }
    /** From `key` up to `to` (empty: no end). */
    | {
        readonly operation: 'delete-range';
        readonly key: Bytes;
        readonly to: Bytes;
        readonly value: null;
      }
    /** From `key` up to `to` (empty: no end), at most `limit` pairs. */
    | {
        readonly operation: 'scan';
        readonly key: Bytes;
        readonly to: Bytes;
        readonly limit: number;
        readonly value: readonly (readonly [Bytes, Bytes])[] | null;
      }
  );
