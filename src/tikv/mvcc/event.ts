// The events of the MVCC layer, which describe what an applied batch changed or what a read found. The highest
// timestamp is written as "max". The store adds the Region when it emits an event.

import type { Bytes } from '../../base/bytes.ts';
import type { Verdict } from '../rules/rule.ts';
import type { PlainTs } from './timestamp.ts';

export type MvccEvent =
  /** A replica wrote a lock on a key. */
  | {
      readonly type: 'mvcc/lock-written';
      readonly key: Bytes;
      readonly lockType: string;
      readonly primary: Bytes;
      readonly startTs: PlainTs;
      readonly ttl: PlainTs;
      readonly forUpdateTs: PlainTs;
      readonly minCommitTs: PlainTs;
      readonly txnSize: PlainTs;
      readonly useAsyncCommit: boolean;
      readonly secondaries: readonly Bytes[];
      readonly rollbackTs: readonly PlainTs[];
      readonly shortValue: Bytes | null;
    }
  /** A replica removed the lock on a key. */
  | { readonly type: 'mvcc/lock-removed'; readonly key: Bytes }
  /** A replica wrote a commit or rollback record. */
  | {
      readonly type: 'mvcc/write-written';
      readonly key: Bytes;
      readonly commitTs: PlainTs;
      readonly startTs: PlainTs;
      readonly writeType: string;
      readonly protected: boolean;
      readonly overlappedRollback: boolean;
      readonly gcFence: PlainTs | null;
      readonly shortValue: Bytes | null;
      /** Set if a put or delete outside a transaction wrote the record. */
      readonly isAutocommit?: true;
    }
  /** A replica removed a commit or rollback record. */
  | { readonly type: 'mvcc/write-removed'; readonly key: Bytes; readonly commitTs: PlainTs }
  /** A replica wrote a value that is too long to be kept in its lock. */
  | {
      readonly type: 'mvcc/value-written';
      readonly key: Bytes;
      readonly startTs: PlainTs;
      readonly value: Bytes;
    }
  /** A replica removed a long value from the default column family. */
  | { readonly type: 'mvcc/value-removed'; readonly key: Bytes; readonly startTs: PlainTs }
  /** A read returned the version at `commitTs`, which is null if it took the value from a lock or found no version. */
  | {
      readonly type: 'mvcc/key-read';
      readonly key: Bytes;
      readonly readTs: PlainTs;
      readonly found: boolean;
      readonly commitTs: PlainTs | null;
      readonly startTs: PlainTs | null;
      readonly verdicts: readonly Verdict[];
    }
  /** A read was blocked by another transaction's lock. */
  | {
      readonly type: 'mvcc/read-blocked';
      readonly key: Bytes;
      readonly readTs: PlainTs;
      readonly lockTs: PlainTs;
      readonly primary: Bytes;
      readonly verdicts: readonly Verdict[];
    };

export type RangeEvent =
  /** A replica removed all versions and locks of the keys from `from` up to `to`. An empty `to` means no upper bound. */
  { readonly type: 'mvcc/range-deleted'; readonly from: Bytes; readonly to: Bytes };
