// The client's constants, named as in client-go. Times are in virtual milliseconds. Where Loom's value differs,
// client-go's follows in parentheses.

/** The TTL of a small transaction's locks. */
export const DEFAULT_LOCK_TTL = 3000;
/** The TTL of the largest transactions' locks. */
const LOCK_TTL_MAX = 20_000;
/** The TTL of locks that are renewed by heartbeats. (client-go: 20,000) */
export const MANAGED_LOCK_TTL = 4000;
/** A transaction stops sending heartbeats at this age. (client-go: 3,600,000) */
export const MAX_TXN_TTL = 600_000;
/** Heartbeats stop after this many consecutive failures. */
export const HEARTBEAT_FAILURES_MAX = 10;
/** An optimistic transaction of more than this many bytes also sends heartbeats. */
export const TTL_REFRESHED_TXN_SIZE = 32 * 1024 * 1024;
/** The maximum number of keys in an async commit, and their maximum total size in bytes. */
export const ASYNC_COMMIT_KEYS = 256;
export const ASYNC_COMMIT_KEY_BYTES = 4096;
/** How long after the commit began a store may still compute a commit timestamp for it. */
export const ASYNC_COMMIT_SAFE_WINDOW = 2000;
/** If a transaction has fewer keys than this in a Region, its locks are resolved one by one. */
export const RESOLVE_LOCK_LITE_BELOW = 512;
/** How long a client may rely on its cached safe point for reads. (client-go: 100,000) */
export const SAFE_POINT_GOOD_FOR = 1000;
/**
 * How often a client refreshes its timestamp, safe point and store list from PD while resolved-ts is on. (client-go:
 * 2,000 and up)
 */
export const REFRESH_EVERY = 1000;
/**
 * How often a client reports its active read timestamp to PD. Shorter transactions need no report, because old versions
 * are kept longer than this. (TiDB: 30,000)
 */
export const REPORT_READER_EVERY = 5000;
/** How long to wait before reporting the active read timestamp again, if PD has not acknowledged the last report. */
export const REPORT_AGAIN_AFTER = 500;
/** How long old versions are kept. (TiDB: 600,000) */
export const GC_LIFE_TIME = 20_000;
/** The maximum number of times that a transaction restarts after a conflict. (TiDB: tidb_retry_limit) */
export const RESTARTS_MAX = 10;
/** How many times an operation retries after the same error without backing off. (client-go has no limit) */
export const RETRIES_AT_ONCE = 10;
/** How many times a lock statement retries without a backoff. (TiDB then gives up: max-retry-count) */
export const STATEMENT_RETRIES_AT_ONCE = 256;
/** The total time that an operation may spend backing off from busy stores, unless its own limit is higher. (isSleepExcluded) */
export const BUSY_BACKOFF_MAX = 600_000;
/** How often a client probes an unreachable store. */
export const HEALTH_CHECK_EVERY = 1000;

const MIB = 1024 * 1024;

/** The TTL that a prewrite gives its locks, on top of the transaction's age: 6 s · √MiB. (txnLockTTL) */
export function lockTtlOf(bytes: number): number {
  const wanted = rootOf(Math.floor((36_000_000 * bytes) / MIB));
  return Math.min(LOCK_TTL_MAX, Math.max(DEFAULT_LOCK_TTL, wanted));
}

/** The integer square root. It uses only whole numbers, so that every host gets the same result. */
function rootOf(square: number): number {
  let root = square;
  for (let next = Math.floor((root + 1) / 2); next < root;) {
    root = next;
    next = Math.floor((root + Math.floor(square / root)) / 2);
  }
  return root;
}
