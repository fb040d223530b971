// Computes how long a client waits before a retry. Each kind of error has its own base delay, which doubles up to a cap
// each time the operation hits that kind again. (client-go: config/retry/config.go, backoff.go)

import { between, type Rng } from '../../base/rng.ts';

export type BackoffKind =
  | 'tikvRPC'
  | 'regionMiss'
  | 'regionScheduling'
  | 'staleCommand'
  | 'pdRPC'
  | 'serverBusy'
  | 'tikvDiskFull'
  | 'regionNotInitialized'
  | 'txnLock'
  | 'txnLockFast'
  | 'txnNotFound'
  | 'txnRestart'
  | 'maxTsNotSynced';

interface Kind {
  readonly baseMs: number;
  readonly capMs: number;
  /** If true, half of the delay is random, so that clients that fail together do not all retry together. */
  readonly equalJitter: boolean;
}

export const BACKOFF: Readonly<Record<BackoffKind, Kind>> = {
  tikvRPC: { baseMs: 40, capMs: 400, equalJitter: true },
  regionMiss: { baseMs: 10, capMs: 100, equalJitter: false },
  regionScheduling: { baseMs: 20, capMs: 200, equalJitter: false },
  staleCommand: { baseMs: 10, capMs: 200, equalJitter: false },
  pdRPC: { baseMs: 100, capMs: 800, equalJitter: true },
  serverBusy: { baseMs: 400, capMs: 2000, equalJitter: true },
  tikvDiskFull: { baseMs: 100, capMs: 1000, equalJitter: false },
  regionNotInitialized: { baseMs: 20, capMs: 200, equalJitter: false },
  /** Writers use `txnLock` to wait for another transaction's lock, and readers use the shorter `txnLockFast`. */
  txnLock: { baseMs: 50, capMs: 600, equalJitter: true },
  txnLockFast: { baseMs: 20, capMs: 600, equalJitter: true },
  txnNotFound: { baseMs: 20, capMs: 200, equalJitter: false },
  /** The delay before a transaction or a statement starts over. (TiDB: pkg/kv/txn.go BackOff) */
  txnRestart: { baseMs: 20, capMs: 400, equalJitter: true },
  maxTsNotSynced: { baseMs: 20, capMs: 200, equalJitter: false },
};

/** Returns the delay in milliseconds for a zero-based attempt. It always consumes one random number, even without jitter. */
export function waitMs(kind: BackoffKind, attempt: number, rng: Rng): number {
  const { baseMs, capMs, equalJitter } = BACKOFF[kind];
  let wait = baseMs;
  for (let n = 0; n < attempt && wait < capMs; n++) wait *= 2;
  wait = Math.min(wait, capMs);
  const half = Math.floor(wait / 2);
  const jitter = between(rng, 0, half);
  return equalJitter ? wait - half + jitter : wait;
}
