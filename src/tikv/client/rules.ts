// The rules by which a client retries requests, chooses replicas and cleans up after itself.

import type { Bytes } from '../../base/bytes.ts';
import type { Procedure, Rule } from '../rules/rule.ts';

/**
 * A client uses a cached Region for every key in that Region's range, and asks PD if no cached Region covers the key.
 * Otherwise every request would have to wait for PD. An outdated range is harmless, because the store checks it.
 */
export const cacheCoversKey: Rule<{
  /** The key that the client is looking up. */
  key: Bytes;
  /** The first key of the cached Region, or the empty string if it has no lower bound. */
  startKey: Bytes;
  /** The first key after the cached Region, or the empty string if it has no upper bound. */
  endKey: Bytes;
}> = {
  id: 'client/cache-covers-key',
  source: 'client-go internal/locate/sorted_btree.go SearchByKey',
  holds: ({ key, startKey, endKey }) => key >= startKey && (endKey === '' || key < endKey),
};

/**
 * A transaction's outcome is unknown if a request that could have committed it got no answer. A lost request and a lost
 * answer look the same to the client. If it reported a failure, the application might repeat a committed transaction.
 */
export const outcomeUnknown: Rule<{
  /** True if the commit of the primary key got no answer, and no later answer has settled it. */
  isCommitUnanswered: boolean;
  /** True if an async or one-phase prewrite that could have completed the commit got no answer. */
  isPrewriteUnanswered: boolean;
  /** True if a key is known to have a two-phase lock, so that prewrites alone cannot commit. */
  hasOrdinaryLock: boolean;
}> = {
  id: 'client/outcome-unknown',
  source: 'client-go txnkv/transaction/2pc.go commitTxn',
  holds: ({ isCommitUnanswered, isPrewriteUnanswered, hasOrdinaryLock }) =>
    isCommitUnanswered || (isPrewriteUnanswered && !hasOrdinaryLock),
};

/**
 * An operation backs off if it keeps hitting an obstacle, such as a lock, that it believes it has already removed. Only
 * backoffs count toward its time limit, so without this rule it could retry forever.
 */
export const boundRetries: Rule<{
  /** How many times the operation has run into this obstacle. */
  retries: number;
  /** How many retries are allowed without a backoff. */
  maxImmediate: number;
}> = {
  id: 'client/bound-retries',
  source: null,
  edition: 5,
  holds: ({ retries, maxImmediate }) => retries > maxImmediate,
  off: () => false,
};

/**
 * A client stops treating a store as a leader after three raw writes in a row have timed out there. A raw write is not
 * retried after a timeout, so a client that only writes would otherwise never discover the new leader.
 */
export const leaveSilentLeader: Rule<{
  /** The number of raw writes that have timed out at the store since its last message. */
  timeouts: number;
}> = {
  id: 'client/leave-silent-leader',
  source: null,
  edition: 5,
  holds: ({ timeouts }) => timeouts >= 3,
  off: () => false,
};

/**
 * A stale read or follower read tries every replica that the client itself can reach. Otherwise the read could fail
 * during a partition, even though a replica on the client's side could have served it.
 */
export const tryEveryReplica: Procedure = {
  id: 'client/try-every-replica',
  source: 'client-go internal/locate/replica_selector.go isCandidate',
  edition: 5,
};

/**
 * When a transaction ends, it also releases the keys whose lock requests went unanswered. Those requests may have
 * succeeded, and their locks would block other writers until they expired.
 */
export const releaseUnansweredLocks: Procedure = {
  id: 'client/release-unanswered-locks',
  source: null,
  edition: 2,
};

/**
 * Inside a transaction, a client either honors or rejects each option of a request, such as the replica to read from.
 * Without this rule, it silently ignores some of them.
 */
export const optionsInTransactions: Procedure = {
  id: 'client/options-in-transactions',
  source: null,
  edition: 2,
};

/**
 * A lock request's timeout is longer than the time that it may spend queued behind another lock. Otherwise the client
 * would mistake an ordinary lock wait for a store failure.
 */
export const outwaitLockWait: Procedure = {
  id: 'client/outwait-lock-wait',
  source: null,
  edition: 2,
};

/**
 * An async commit counts as committed if one of its keys has a commit record, even if another key has lost its lock.
 * Only an unsafe recovery can cause this, and treating it as an error would leave the remaining keys locked forever.
 */
export const commitRecordDecides: Procedure = {
  id: 'client/commit-record-decides',
  source: null,
  edition: 3,
};

/**
 * A client asks the primary again if a lock contradicts a commit that the client has cached. An unsafe recovery may have
 * lost that commit, in which case the cached outcome could never resolve the lock.
 */
export const recheckOutcome: Procedure = { id: 'client/recheck-outcome', source: null, edition: 5 };

/**
 * A reader reports its timestamp to PD for as long as it reads, no matter how many reports fail. If it gave up during
 * an outage, garbage collection could later delete versions that it still needs.
 */
export const keepReporting: Procedure = { id: 'client/keep-reporting', source: null, edition: 4 };

/**
 * Each read timestamp that a client reports to PD identifies its reader. Otherwise a late message from a finished
 * transaction could replace or withdraw the report for the client's next transaction.
 */
export const withdrawOwnReport: Procedure = {
  id: 'client/withdraw-own-report',
  source: null,
  edition: 4,
};

/**
 * A transaction sends heartbeats at a fixed rate. If the interval were measured from the previous response, a slow link
 * or a long queue could delay them until a live client's lock expired.
 */
export const steadyHeartbeats: Procedure = {
  id: 'client/steady-heartbeats',
  source: 'client-go txnkv/transaction/2pc.go keepAlive',
  edition: 6,
};

/**
 * Backoffs after ServerIsBusy do not count toward `client.max-backoff`, and have a far longer limit of their own. A busy
 * store is still working, so waiting for it is more useful than failing.
 */
export const outwaitBusyStore: Procedure = {
  id: 'client/outwait-busy-store',
  source: 'client-go config/retry/config.go isSleepExcluded',
  edition: 6,
};
