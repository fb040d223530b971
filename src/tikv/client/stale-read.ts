// A stale read chooses a timestamp in the past without asking PD, so that a nearby replica can serve it on its own.
// (client-go: oracle/oracles/pd.go GetStaleTimestamp; TiDB: expression/builtin_time.go, tidb_bounded_staleness)
//
// A timestamp that may be in the future is checked only before a leader is involved, since no safe-ts can be above PD's
// time. client-go checks it before every read.

import type { Bytes } from '../../base/bytes.ts';
import type { StoreId } from '../ids.ts';
import { encodeKey } from '../mvcc/key.ts';
import { composeTs, physicalOf } from '../mvcc/timestamp.ts';
import { peerOn } from '../raftstore/region.ts';
import { nearbySafeTs } from './nearby-safe-ts.ts';
import type { Calls } from './region-request.ts';
import type { ClientResult, StalePath } from './request.ts';
import { Reader } from './snapshot.ts';
import { newSnapshot } from './transaction.ts';
import { clock, Ended, failed, recall, type Part } from './wait.ts';

export function* staleRead(
  calls: Calls,
  { keys, at }: { readonly keys: readonly Bytes[]; readonly at: number | null },
  path: StalePath,
): Part<ClientResult> {
  const { agoMs, isBound, store } = path;
  if ((yield* recall()).heard.refreshedSince === null) throw failed({ type: 'stale-reads-off' });
  if (store !== null) yield* reloadRegionsMissingReplica(calls, keys, store);
  if (at !== null) return yield* readAt(calls, keys, at);
  const oldest = timestampAt((yield* estimateNow(calls)) - agoMs);
  // Never read below the GC safe point, because a stuck safe-ts may have fallen behind it.
  const freshest = isBound
    ? Math.max(yield* nearbySafeTs(calls, keys, path), (yield* recall()).heard.safePoint)
    : 0;
  try {
    return yield* readAt(calls, keys, Math.max(oldest, freshest));
  } catch (end) {
    const why = end instanceof Ended && end.outcome.status === 'failed' ? end.outcome.why : null;
    if (why?.type !== 'future-timestamp') throw end;
    // The estimated timestamp was in the future because this client's clock runs ahead of PD's. Retry using PD's time.
    return yield* readAt(calls, keys, timestampAt(physicalOf(why.now) - agoMs));
  }
}

/**
 * Reloads each cached Region that has no replica on the requested store. The store may have gained one since, and no
 * Region error would tell the client.
 */
function* reloadRegionsMissingReplica(
  calls: Calls,
  keys: readonly Bytes[],
  store: StoreId,
): Part<void> {
  const seen = new Set<number>();
  for (const key of keys.map(encodeKey)) {
    const { region, cached } = yield* calls.locate(key);
    if (cached && !seen.has(region.id) && peerOn(region, store) === undefined)
      yield { type: 'locate', key, reloads: true };
    seen.add(region.id);
  }
}

/** Clamp to timestamp 1. Nothing was committed before the cluster started, so any earlier time gives the same result. */
const timestampAt = (physicalMs: number): number => Math.max(1, composeTs(physicalMs, 0));

/** Estimates PD's clock in milliseconds, from the last timestamp received and the local time elapsed since. */
function* estimateNow(calls: Calls): Part<number> {
  const { timestamp, timestampAt: arrivedAt } = (yield* recall()).heard;
  if (timestamp === 0) return physicalOf(yield* calls.timestamp());
  return physicalOf(timestamp) + Math.max(0, Math.floor(((yield* clock()) - arrivedAt) / 1000));
}

function* readAt(calls: Calls, keys: readonly Bytes[], readTs: number): Part<ClientResult> {
  yield { type: 'tell', event: { type: 'client/stale-ts-chosen', readTs } };
  const pairs = yield* new Reader(calls, newSnapshot(readTs), null).getAll(keys);
  return { type: 'read', pairs, readTs };
}
