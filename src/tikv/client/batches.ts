// Groups keys into requests, by Region and by size. A request is regrouped if its Region has split.
// (client-go: txnkv/transaction/2pc.go groupMutations, appendBatchMutationsBySize, relocate)

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId } from '../ids.ts';
import { boundOf, type KeySpace } from '../raftstore/key-space.ts';
import { regionHolds } from '../raftstore/region.ts';
import type { Calls, Target } from './region-request.ts';
import { together, type Part, type StoreRequest, type StoreResponse } from './wait.ts';

/** A batch is full once its items reach this many bytes. (client-go: TxnCommitBatchSize) */
export const BATCH_SIZE = 16 * 1024;

interface Keyed {
  readonly key: Bytes;
}

export interface Batch<T extends Keyed = Keyed> {
  readonly regionId: RegionId;
  /** A batch always has at least one item. */
  readonly items: readonly T[];
  /** Whether the batch contains the transaction's primary key. */
  readonly isPrimary: boolean;
}

/**
 * Groups `items`, which must be sorted by key, into one batch per Region, or several if one would be too large. The
 * batch with the primary key comes first.
 */
export function* batchesOf<T extends Keyed>(
  calls: Calls,
  items: readonly T[],
  options: { readonly primary: Bytes | null; readonly sizeOf?: (item: T) => number },
  space: KeySpace = 'txn',
): Part<Batch<T>[]> {
  const { primary, sizeOf = ({ key }) => key.length } = options;
  const batches: { regionId: RegionId; items: T[]; isPrimary: boolean }[] = [];
  let region = null;
  let size = 0;
  for (const item of items) {
    const key = boundOf(space, item.key);
    const isNewRegion = region === null || !regionHolds(region, key);
    if (isNewRegion) ({ region } = yield* calls.locate(key));
    if (region === null) continue;
    let batch = batches.at(-1);
    if (batch === undefined || isNewRegion || size >= BATCH_SIZE) {
      batch = { regionId: region.id, items: [], isPrimary: false };
      batches.push(batch);
      size = 0;
    }
    batch.items.push(item);
    batch.isPrimary ||= item.key === primary;
    size += sizeOf(item);
  }
  return [
    ...batches.filter(({ isPrimary }) => isPrimary),
    ...batches.filter(({ isPrimary }) => !isPrimary),
  ];
}

/** Sends the batch to its Region. Returns null if its keys now span several Regions and must be regrouped. */
export function* sendBatch<T extends Keyed>(
  calls: Calls,
  { items }: Batch<T>,
  make: (target: Target) => StoreRequest,
  space: KeySpace = 'txn',
): Part<StoreResponse | null> {
  const first = boundOf(space, (items[0] as T).key);
  const last = boundOf(space, (items.at(-1) as T).key);
  for (;;) {
    const located = yield* calls.locate(first);
    if (!regionHolds(located.region, last)) return null;
    const answered = yield* calls.ask(located, make);
    if (answered !== null) return answered.response;
  }
}

/** A request to send for a list of keys, whose responses are ignored. */
interface Job {
  /** The batch containing this key must complete before the others are sent. If null, all batches are sent at once. */
  readonly primary: Bytes | null;
  readonly make: (keys: readonly Bytes[]) => StoreRequest;
}

/** Sends the request for all keys, in batches, and waits until every Region has answered. */
export function* forAllKeys(calls: Calls, keys: readonly Bytes[], job: Job): Part<void> {
  const items = keys.map((key) => ({ key }));
  const batches = yield* batchesOf(calls, items, { primary: job.primary });
  const first = batches[0]?.isPrimary === true ? batches.shift() : undefined;
  if (first !== undefined) yield* forBatch(calls, first, job);
  yield* together(batches.map((batch) => forBatch(calls.fork(), batch, job)));
}

function* forBatch(calls: Calls, batch: Batch, job: Job): Part<void> {
  const keys = batch.items.map(({ key }) => key);
  const response = yield* sendBatch(calls, batch, () => job.make(keys));
  if (response === null) yield* forAllKeys(calls, keys, job);
}
