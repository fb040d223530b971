// A client's constants, under client-go's names, in milliseconds of virtual time. If Loom's value differs, client-go's
// follows in parentheses.

/** Lifetime of the locks of a small transaction. */
export const DEFAULT_LOCK_TTL = 3000;
/** Lifetime of the locks of the largest transactions. */
const LOCK_TTL_MAX = 20_000;
/** Lifetime of locks that heartbeats renew. (20,000) */
export const MANAGED_LOCK_TTL = 4000;
/** Heartbeats of a transaction end at this age. (3,600,000) */
export const MAX_TXN_TTL = 600_000;
/** Failures in a row after which heartbeats end. */
export const HEARTBEAT_FAILURES_MAX = 10;
/** From so many bytes on, an optimistic transaction has heartbeats too. */
export const TTL_REFRESHED_TXN_SIZE = 32 * 1024 * 1024;
/** An async commit has at most so many keys, and so many bytes of them. */
export const ASYNC_COMMIT_KEYS = 256;
export const ASYNC_COMMIT_KEY_BYTES = 4096;
/** A store may compute a commit timestamp up to this long after the commit began. */
export const ASYNC_COMMIT_SAFE_WINDOW = 2000;
/** Locks of transactions with fewer keys in a Region are resolved key by key. */
export const RESOLVE_LOCK_LITE_BELOW = 512;
/** A read is good for so long after the client has heard of the safe point. (100,000) */
export const SAFE_POINT_GOOD_FOR = 1000;
/** While resolved-ts is on, a client asks PD this often for a timestamp, the safe point and the stores. (2,000 and up) */
export const REFRESH_EVERY = 1000;
/** A client tells PD this often at which timestamp it still reads. Shorter transactions need not be known: garbage is kept
 * for longer. (TiDB: 30,000) */
export const REPORT_READER_EVERY = 5000;
/** A report that PD has not answered is repeated after this long. */
export const REPORT_AGAIN_AFTER = 500;
/** Garbage is kept for so long. (TiDB: 600,000) */
export const GC_LIFE_TIME = 20_000;
/** A transaction that meets conflicts begins again so many times. (TiDB: tidb_retry_limit) */
export const RESTARTS_MAX = 10;
/** An operation retries this often without a backoff for the same obstacle. (No limit) */
export const RETRIES_AT_ONCE = 10;
/** A lock statement runs again this often without a backoff. (TiDB gives up then: max-retry-count) */
export const STATEMENT_RETRIES_AT_ONCE = 256;
/** An operation backs off from busy stores for this long in all. (isSleepExcluded) */
export const BUSY_BACKOFF_MAX = 600_000;
/** A client asks a store that it cannot reach this often whether it is back. */
export const HEALTH_CHECK_EVERY = 1000;

const MIB = 1024 * 1024;

/** The lifetime that a prewrite gives its locks, beside the age of the transaction: 6 s · √MiB. (txnLockTTL) */
export function lockTtlOf(bytes: number): number {
  const wanted = rootOf(Math.floor((36_000_000 * bytes) / MIB));
  return Math.min(LOCK_TTL_MAX, Math.max(DEFAULT_LOCK_TTL, wanted));
}

/** The square root, rounded down: whole numbers only, so that every host finds the same. */
function rootOf(square: number): number {
  let root = square;
  for (let next = Math.floor((root + 1) / 2); next < root;) {
    root = next;
    next = Math.floor((root + Math.floor(square / root)) / 2);
  }
  return root;
}
