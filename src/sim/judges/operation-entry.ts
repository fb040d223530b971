// Defines one entry of the client operation history that the linearizability checker reads.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

/**
 * `ok` means that the operation succeeded, and `fail` that it definitely had no effect. `unknown` means that it may never
 * take effect, or may do so at any time after it started, even after the client gave up.
 */
export type OperationEntryStatus = 'ok' | 'fail' | 'unknown';

export interface OpTiming {
  /** The operation's number in the recording. */
  readonly op: number;
  readonly client: NodeId;
  /** The journal position at which the operation started. `return` is the position at which it ended. */
  readonly call: number;
  /** Null if the operation has not ended. */
  readonly return: number | null;
  readonly calledAt: Micros;
  readonly returnedAt: Micros | null;
  readonly status: OperationEntryStatus;
  /** Set if the key is transactional. A raw key with the same name is another key. */
  readonly space?: 'txn';
}

/** One client operation. A null value means that the key does not exist. Results are null unless the status is `ok`. */
export type OperationEntry = OpTiming &
  (
    | { readonly operation: 'put'; readonly key: Bytes; readonly value: Bytes }
    | { readonly operation: 'delete'; readonly key: Bytes; readonly value: null }
    /** `value` is the value read, or null if the key does not exist or there was no response. */
    | { readonly operation: 'get'; readonly key: Bytes; readonly value: Bytes | null }
    /** Writes `value` if the key holds `expected`. `found` is the value that it actually held. */
    | {
        readonly operation: 'cas';
        readonly key: Bytes;
        readonly value: Bytes;
        readonly expected: Bytes | null;
        readonly succeeded: boolean | null;
        readonly found: Bytes | null;
      }
    /** Deletes the keys from `key` up to `to`. An empty `to` means that the range is unbounded. */
    | {
        readonly operation: 'delete-range';
        readonly key: Bytes;
        readonly to: Bytes;
        readonly value: null;
      }
    /** Reads at most `limit` pairs from `key` up to `to`. An empty `to` means that the range is unbounded. */
    | {
        readonly operation: 'scan';
        readonly key: Bytes;
        readonly to: Bytes;
        readonly limit: number;
        readonly value: readonly (readonly [Bytes, Bytes])[] | null;
      }
  );
