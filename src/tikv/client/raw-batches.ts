// Runs raw commands that may span Regions: batches and delete-range. Only each Region's part is atomic, so a failure can
// leave the command partly done. (client-go: rawkv/rawkv.go sendBatchReq, sendBatchPut, DeleteRange)

import type { Bytes } from '../../base/bytes.ts';
import { boundOf, keyOfBound, upperBoundOf } from '../raftstore/key-space.ts';
import type { RawPair, RawRequest } from '../raftstore/message.ts';
import { batchesOf, sendBatch } from './batches.ts';
import type { Answered, Calls } from './region-request.ts';
import type { ClientOutcome, PlainRequest } from './request.ts';
import { Ended, together, type Part, type StoreResponse } from './wait.ts';
import { keysOf } from './transaction.ts';

interface Item {
  readonly key: Bytes;
  readonly value: Bytes;
}

/** The combined progress of a batch's parts. */
interface Progress {
  readonly answers: StoreResponse[];
  done: number;
  readonly ends: ClientOutcome[];
}

type Make = (items: readonly Item[]) => RawRequest;

/** Sends the parts in parallel, and regroups a part if its Region has split. */
function* sendAll(calls: Calls, items: readonly Item[], make: Make, total: Progress): Part<void> {
  const sizeOf = ({ key, value }: Item) => key.length + value.length;
  const batches = yield* batchesOf(calls, items, { primary: null, sizeOf }, 'raw');
  yield* together(
    batches.map(function* (batch): Part<void> {
      const forked = calls.fork();
      try {
        const answer = yield* sendBatch(forked, batch, () => make(batch.items), 'raw');
        if (answer === null) return yield* sendAll(forked, batch.items, make, total);
        total.answers.push(answer);
        total.done += batch.items.length;
      } catch (end) {
        if (!(end instanceof Ended)) throw end;
        total.ends.push(end.outcome);
      }
    }),
  );
}

/** Sorts the pairs by key and sends them. If a key appears twice, the last value wins. */
function* send(calls: Calls, pairs: readonly RawPair[], make: Make): Part<Progress> {
  const values = new Map(pairs);
  const items = [...values.keys()].toSorted().map((key) => ({ key, value: values.get(key) ?? '' }));
  const progress: Progress = { answers: [], done: 0, ends: [] };
  yield* sendAll(calls, items, make, progress);
  return progress;
}

/** Makes a failure undetermined if part of the command was written, because `failed` promises that nothing happened. */
const endAfter = (done: number, outcome: ClientOutcome): Ended =>
  new Ended(
    outcome.status === 'failed' && done > 0
      ? { status: 'undetermined', why: { type: 'partly-done', done, rest: outcome.why } }
      : outcome,
  );

const withoutValues = (keys: readonly Bytes[]): RawPair[] => keys.map((key) => [key, '']);

export function* batchGet(calls: Calls, keys: readonly Bytes[]): Part<RawPair[]> {
  const make: Make = (items) => ({ type: 'raw-batch-get', keys: keysOf(items) });
  const { answers, ends } = yield* send(calls, withoutValues(keys), make);
  if (ends[0] !== undefined) throw new Ended(ends[0]);
  const found = new Map(answers.flatMap((one) => (one.type === 'raw-batch-get' ? one.pairs : [])));
  return keys.flatMap((key): RawPair[] => (found.has(key) ? [[key, found.get(key) ?? '']] : []));
}

export function* batchWrite(
  calls: Calls,
  request: Extract<PlainRequest, { type: 'batch-put' | 'batch-delete' }>,
): Part<void> {
  const { done, ends } = yield* request.type === 'batch-put'
    ? send(calls, request.pairs, (items) => ({
        type: 'raw-batch-put',
        pairs: items.map(({ key, value }) => [key, value]),
      }))
    : send(calls, withoutValues(request.keys), (items) => ({
        type: 'raw-batch-delete',
        keys: keysOf(items),
      }));
  const end = ends.find(({ status }) => status === 'undetermined') ?? ends[0];
  if (end !== undefined) throw endAfter(done, end);
}

export function* deleteRange(
  calls: Calls,
  { from, to, space }: Extract<PlainRequest, { type: 'delete-range' }>,
): Part<void> {
  const keySpace = space ?? 'raw';
  const upper = upperBoundOf(keySpace, to);
  /** Returns the key at which a Region ends inside the range, or null if the Region reaches the end of the range. */
  const endIn = (bound: Bytes): Bytes | null =>
    bound === '' || bound >= upper ? null : (keyOfBound(bound)?.key ?? null);
  let startKey: Bytes | null = from;
  for (let done = 0; startKey !== null && boundOf(keySpace, startKey) < upper; done++) {
    const first: Bytes = startKey;
    try {
      const answered: Answered = yield* calls.send(boundOf(keySpace, startKey), ({ region }) => ({
        type: 'raw-delete-range',
        startKey: first,
        endKey: endIn(region.endKey) ?? to,
        ...(space && { space }),
      }));
      startKey = endIn(answered.region.endKey);
    } catch (end) {
      throw end instanceof Ended ? endAfter(done, end.outcome) : end;
    }
  }
}
