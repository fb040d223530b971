// Reads at one timestamp. Locks that it meets are resolved, or skipped if they are known not to matter. A key that was
// read once is not requested again. (client-go: txnkv/txnsnapshot/{snapshot,scan}.go)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../ids.ts';
import { decodeKey, encodeKey, TXN_RANGE } from '../mvcc/key.ts';
import { tsOf } from '../mvcc/timestamp.ts';
import { batchesOf, sendBatch, type Batch } from './batches.ts';
import { LOCKED, settleLocks, type MetLock } from './lock-resolver.ts';
import { safePointGoodFor } from './pd-cache.ts';
import type { Answered, Calls } from './region-request.ts';
import { withRows, type HeldLock, type OpenTxn, type Snapshot } from './transaction.ts';
import { clock, failed, recall, together, type Part, type StoreResponse } from './wait.ts';

/** Pairs that one call of a scan asks for. (client-go: defaultScanBatchSize) */
const SCAN_BATCH = 256;
/** Values that a transaction remembers. */
const VALUES_KEPT = 1024;

export interface Range {
  readonly from: Bytes;
  /** Empty: no end. */
  readonly to: Bytes;
  readonly limit: number;
}

export class Reader {
  readonly #calls: Calls;
  readonly #version: Snapshot['version'];
  readonly #passed: Set<number>;
  readonly #committed: Set<number>;
  #values: readonly HeldLock[];
  /** When PD was last known to keep everything that this reader may see; null: never. */
  readonly #visibleAt: Micros | null;

  constructor(calls: Calls, snapshot: Snapshot, visibleAt: Micros | null) {
    this.#calls = calls;
    this.#version = snapshot.version;
    this.#passed = new Set(snapshot.passed);
    this.#committed = new Set(snapshot.committed);
    this.#values = snapshot.values;
    this.#visibleAt = visibleAt;
  }

  /** What it has learned, for the next reads at this timestamp. */
  get snapshot(): Snapshot {
    return {
      version: this.#version,
      values: this.#values.slice(-VALUES_KEPT),
      passed: [...this.#passed],
      committed: [...this.#committed],
    };
  }

  /** What every read says of itself. */
  #at() {
    return {
      version: this.#version,
      isolation: 'SI' as const,
      resolvedLocks: [...this.#passed],
      committedLocks: [...this.#committed],
      isReplicaRead: this.#version === 'max' && this.#calls.path?.type === 'replica',
    };
  }

  #known(key: Bytes): HeldLock | undefined {
    return this.#values.find((known) => known.key === key);
  }

  /** Null: the key does not exist at this timestamp. */
  *get(key: Bytes): Part<Bytes | null> {
    const known = this.#known(key);
    if (known !== undefined) return known.value;
    const value = yield* this.#ask(key);
    yield* this.#checkVisibility();
    this.#values = withRows(this.#values, [{ key, value }]);
    return value;
  }

  *#ask(key: Bytes): Part<Bytes | null> {
    let first: number | null = null;
    for (;;) {
      const request = { type: 'get', key, ...this.#at() } as const;
      const { response } = yield* this.#calls.send(encodeKey(key), request);
      if (response.type === 'get') return response.value;
      const [lock, ...others] = locksIn(response);
      if (lock === undefined) continue;
      const lockTs = lock.lockVersion as number;
      first ??= lockTs;
      // A read of the newest value only has to be as new as the first lock that it met, so later locks are skipped.
      if (this.#version === 'max' && first !== lockTs) this.#passed.add(lockTs);
      else yield* this.#settle(this.#calls, [lock, ...others]);
    }
  }

  /** The pairs that exist, by key. */
  *getAll(keys: readonly Bytes[]): Part<(readonly [Bytes, Bytes])[]> {
    const wanted = [...new Set(keys)].toSorted();
    const asked = wanted.filter((key) => this.#known(key) === undefined);
    const found = new Map<Bytes, Bytes>();
    yield* this.#askAll(this.#calls, asked, found);
    if (asked.length > 0) yield* this.#checkVisibility();
    const read = asked.map((key) => ({ key, value: found.get(key) ?? null }));
    this.#values = withRows(this.#values, read);
    return wanted.flatMap((key) => {
      const value = found.get(key) ?? this.#known(key)?.value ?? null;
      return value === null ? [] : [[key, value] as const];
    });
  }

  *#askAll(calls: Calls, keys: readonly Bytes[], found: Map<Bytes, Bytes>): Part<void> {
    const items = keys.map((key) => ({ key }));
    const batches = yield* batchesOf(calls, items, { primary: null });
    yield* together(batches.map((batch) => this.#askRegion(calls.fork(), batch, found)));
  }

  *#askRegion(
    calls: Calls,
    batch: Batch<{ readonly key: Bytes }>,
    found: Map<Bytes, Bytes>,
  ): Part<void> {
    for (let { items } = batch; items.length > 0;) {
      const keys = items.map(({ key }) => key);
      const response = yield* sendBatch(calls, { ...batch, items }, () => ({
        type: 'batch-get',
        keys,
        ...this.#at(),
      }));
      if (response === null) return yield* this.#askAll(calls, keys, found);
      if (response.type === 'batch-get') {
        for (const { key, value } of response.pairs) if (value !== null) found.set(key, value);
        const locked = response.pairs.filter(({ error }) => error !== null);
        items = locked.map(({ key }) => ({ key }));
      }
      const locks = locksIn(response);
      if (locks.length > 0) yield* this.#settle(calls, locks);
    }
  }

  /** Region by Region. Locked keys are read one by one; the rest of an answer is kept. */
  *scan({ from, to, limit }: Range): Part<Map<Bytes, Bytes>> {
    const found = new Map<Bytes, Bytes>();
    for (let startKey: Bytes | null = from; startKey !== null && found.size < limit;) {
      const most = Math.min(SCAN_BATCH, limit - found.size);
      const { response, region }: Answered = yield* this.#calls.send(encodeKey(startKey), {
        type: 'scan',
        startKey,
        endKey: to === '' ? null : to,
        limit: most,
        reverse: false,
        keyOnly: false,
        ...this.#at(),
      });
      yield* this.#checkVisibility();
      if (response.type !== 'scan') {
        yield* this.#settle(this.#calls, locksIn(response));
        continue;
      }
      for (const { key, value } of response.pairs) {
        const read = value ?? (yield* this.get(key));
        if (read !== null) found.set(key, read);
      }
      const last = response.pairs.at(-1);
      startKey =
        response.pairs.length === most && last !== undefined
          ? `${last.key}\0`
          : behind(region.endKey, to);
      if (startKey !== null && to !== '' && startKey >= to) startKey = null;
    }
    return found;
  }

  *#settle(calls: Calls, locks: readonly MetLock[]): Part<void> {
    const version = this.#version;
    const by = { startTs: version === 'max' ? 0 : version, callerStartTs: version, forRead: true };
    const settled = yield* settleLocks(calls, locks, by);
    for (const startTs of settled.passed) this.#passed.add(startTs);
    for (const startTs of settled.committed) this.#committed.add(startTs);
    if (settled.waitMs !== null) yield* calls.backOff('txnLockFast', LOCKED, settled.waitMs);
  }

  /** Was everything that this reader may see still there when it read? (client-go: tikv/kv.go CheckVisibility) */
  *#checkVisibility(): Part<void> {
    const version = tsOf(this.#version);
    const { heard } = yield* recall();
    const now = yield* clock();
    let { safePoint } = heard;
    const goodUntil =
      Math.max(heard.safePointAt, this.#visibleAt ?? 0) + safePointGoodFor(heard) * 1000;
    if (this.#version !== 'max' && now > goodUntil) {
      ({ txnSafePoint: safePoint } = yield* this.#calls.gcState({ type: 'get-gc-state' }));
      yield { type: 'learn-safe-point', safePoint, heardAt: now };
    }
    if (version >= safePoint) return;
    const kind = this.#calls.path?.type === 'stale' && ({ isStaleRead: true } as const);
    throw failed({ type: 'aborted-by-gc', startTs: version, safePoint, ...kind });
  }
}

/** Null: the key does not exist for this transaction. */
export function* txnGet(calls: Calls, txn: OpenTxn, key: Bytes): Part<Bytes | null> {
  const own = txn.writes.find((write) => write.key === key);
  if (own !== undefined) return own.value;
  const reader = readerOf(calls, txn);
  const value = yield* reader.get(key);
  yield* remember(txn, reader);
  return value;
}

export function* txnGetAll(
  calls: Calls,
  txn: OpenTxn,
  keys: readonly Bytes[],
): Part<(readonly [Bytes, Bytes])[]> {
  const own = txn.writes.filter(({ key }) => keys.includes(key));
  const reader = readerOf(calls, txn);
  const others = keys.filter((key) => !own.some((write) => write.key === key));
  const found = new Map(yield* reader.getAll(others));
  yield* remember(txn, reader);
  return overlaid(found, own);
}

/** The transaction's own writes are laid over what the stores hold. */
export function* txnScan(
  calls: Calls,
  txn: OpenTxn,
  range: Range,
): Part<(readonly [Bytes, Bytes])[]> {
  const { from, to, limit } = range;
  const own = txn.writes.filter(({ key }) => key >= from && (to === '' || key < to));
  const reader = readerOf(calls, txn);
  // Own deletes may take away as many pairs as there are own writes.
  const found = yield* reader.scan({ from, to, limit: limit + own.length });
  yield* remember(txn, reader);
  return overlaid(found, own).slice(0, limit);
}

const readerOf = (calls: Calls, txn: OpenTxn): Reader =>
  new Reader(calls, txn.snapshot, txn.visibleAt);

function* remember({ startTs }: OpenTxn, { snapshot }: Reader): Part<void> {
  yield { type: 'note', startTs, change: { snapshot } };
}

function overlaid(found: Map<Bytes, Bytes>, own: OpenTxn['writes']): (readonly [Bytes, Bytes])[] {
  for (const { key, value } of own)
    if (value === null) found.delete(key);
    else found.set(key, value);
  return [...found].toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** The key at which a scan continues after a Region, or null if it is finished. */
function behind(endKey: Bytes, to: Bytes): Bytes | null {
  // A Region that ends behind all transactional keys is the last one.
  if (endKey === '' || endKey >= TXN_RANGE.to) return null;
  const next = decodeKey(endKey, 'write');
  return to !== '' && next >= to ? null : next;
}

/** The locks that block this answer. */
function locksIn(response: StoreResponse): MetLock[] {
  const errors =
    response.type === 'refused'
      ? response.errors
      : response.type === 'scan' || response.type === 'batch-get'
        ? response.pairs.flatMap(({ error }) => (error === null ? [] : [error]))
        : [];
  return errors.map((error) => {
    if (error.kind !== 'KeyIsLocked') throw failed({ type: 'txn-refused', error });
    return error;
  });
}
