// The transaction layer's events. The event of a request, such as a prewrite, lists the rule checks (verdicts) behind its
// result. Changes to individual versions are reported separately by `eventsOfBatch`, when the batch is applied.

import type { Bytes } from '../../base/bytes.ts';
import type { Verdict } from '../rules/rule.ts';
import type { PlainTs } from '../mvcc/timestamp.ts';
import type { PlainTxnError, WaitForEntry } from './error.ts';

export interface Decided {
  readonly startTs: PlainTs;
  readonly verdicts: readonly Verdict[];
}

interface Rejected extends Decided {
  readonly errors: readonly PlainTxnError[];
}

export type TxnEvent =
  /** A store accepted a prewrite. */
  | ({
      readonly type: 'txn/prewritten';
      readonly primary: Bytes;
      readonly keys: readonly Bytes[];
      readonly minCommitTs: PlainTs;
      readonly onePcCommitTs: PlainTs;
    } & Decided)
  /** A store rejected a prewrite. */
  | ({ readonly type: 'txn/prewrite-rejected'; readonly keys: readonly Bytes[] } & Rejected)
  /** A store accepted the commit of these keys. */
  | ({
      readonly type: 'txn/committed';
      readonly keys: readonly Bytes[];
      readonly commitTs: PlainTs;
    } & Decided)
  /** A store rejected a commit. */
  | ({ readonly type: 'txn/commit-rejected'; readonly keys: readonly Bytes[] } & Rejected)
  /** A store accepted the rollback of these keys. */
  | ({ readonly type: 'txn/rolled-back'; readonly keys: readonly Bytes[] } & Decided)
  /** A store rejected a rollback. */
  | ({ readonly type: 'txn/rollback-rejected'; readonly keys: readonly Bytes[] } & Rejected)
  /** A store checked a transaction’s status at its primary key. */
  | ({
      readonly type: 'txn/status-checked';
      readonly primary: Bytes;
      readonly status: string;
      readonly action: string;
      readonly callerStartTs: PlainTs;
      readonly commitTs: PlainTs;
      readonly minCommitTs: PlainTs;
    } & Decided)
  /** A store rejected a status check. */
  | ({ readonly type: 'txn/status-check-rejected'; readonly keys: readonly Bytes[] } & Rejected)
  /** A store checked the secondary locks of an async commit. */
  | ({
      readonly type: 'txn/secondaries-checked';
      readonly keys: readonly Bytes[];
      readonly status: string;
      readonly commitTs: PlainTs;
    } & Decided)
  /** A store resolved a transaction’s locks by committing them or rolling them back. */
  | ({
      readonly type: 'txn/locks-resolved';
      readonly keys: readonly Bytes[];
      readonly commitTs: PlainTs;
    } & Decided)
  /** A store could not resolve locks. */
  | ({ readonly type: 'txn/resolve-rejected'; readonly keys: readonly Bytes[] } & Rejected)
  /** A store granted pessimistic locks. */
  | ({
      readonly type: 'txn/keys-locked';
      readonly keys: readonly Bytes[];
      readonly primary: Bytes;
      readonly forUpdateTs: PlainTs;
      /** The keys that were locked despite a newer version, each with that version's commit_ts. */
      readonly conflicts: readonly { readonly key: Bytes; readonly commitTs: PlainTs }[];
    } & Decided)
  /** A store rejected a request for pessimistic locks. */
  | ({ readonly type: 'txn/lock-rejected'; readonly keys: readonly Bytes[] } & Rejected)
  /** A store released pessimistic locks. */
  | ({ readonly type: 'txn/keys-unlocked'; readonly keys: readonly Bytes[] } & Decided)
  /** A transaction’s heartbeat renewed its primary lock. */
  | ({
      readonly type: 'txn/ttl-extended';
      readonly primary: Bytes;
      readonly ttl: PlainTs;
    } & Decided)
  /** A store rejected a transaction’s heartbeat. */
  | ({ readonly type: 'txn/heart-beat-rejected'; readonly keys: readonly Bytes[] } & Rejected)
  /** A store rejected a transactional read. */
  | ({ readonly type: 'txn/read-rejected'; readonly keys: readonly Bytes[] } & Rejected)
  /** Garbage collection looked for old versions below the safe point. `deleted` is the number that it removed. */
  | {
      readonly type: 'txn/versions-collected';
      readonly safePoint: PlainTs;
      readonly found: number;
      readonly deleted: number;
    }
  /** The store raised its max_ts, the highest timestamp at which it may have served a read. */
  | { readonly type: 'txn/max-ts-raised'; readonly from: PlainTs; readonly to: PlainTs }
  /** A command waits for a latch that another command holds. */
  | { readonly type: 'txn/latch-awaited'; readonly command: number; readonly behind: number }
  /** A transaction began to wait for another one’s lock. */
  | {
      readonly type: 'txn/lock-wait-started';
      readonly startTs: PlainTs;
      readonly key: Bytes;
      readonly lockTs: PlainTs;
      readonly token: number;
    }
  /** A transaction stopped waiting for a lock. */
  | {
      readonly type: 'txn/lock-wait-ended';
      readonly startTs: PlainTs;
      readonly key: Bytes;
      readonly token: number;
      readonly reason: 'released' | 'resumed' | 'timeout' | 'deadlock' | 'cancelled';
    }
  /** Waiting for this lock would have closed a cycle of waiting transactions. */
  | {
      readonly type: 'txn/deadlock-found';
      readonly startTs: PlainTs;
      readonly lockTs: PlainTs;
      readonly key: Bytes;
      readonly waitChain: readonly WaitForEntry[];
    };
