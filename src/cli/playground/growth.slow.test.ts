// Tests that work grows linearly: four times as many keys must cost about four times as much in the engine, the
// projections and the invariant checkers.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { countCalls } from '../../testing/count-calls.ts';
import type { OutsideMessage } from '../../tikv/client/outside.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { storeNode } from '../../tikv/ids.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import type { RawRequest } from '../../tikv/raftstore/message.ts';
import type { TxnRequest } from '../../tikv/txn/request.ts';
import { RunChecker } from '../run-checker.ts';
import { runSummaryOf } from '../run-summary.ts';
import { MIB, PLAYGROUND_SETTINGS } from './limits.ts';
import { getReady, nextSegment, startSegment } from './segment.ts';
import { everyNth } from '../../testing/harness/whole-matrix.ts';

type Request = RawRequest | TxnRequest;

const ONE_REGION = {
  'coprocessor.region-max-size': 64 * MIB,
  'coprocessor.region-max-keys': 1_000_000,
  'schedule.hot-region-schedule-limit': 0,
};

const keysOf = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => `key${100_000 + i}`);

const inBatches = (keys: string[], size: number): string[][] =>
  Array.from({ length: keys.length / size }, (_, i) => keys.slice(i * size, (i + 1) * size));

/** Sends the requests one after another, checks the segment, and starts the next one. */
async function run(requests: readonly Request[]): Promise<void> {
  const checker = new RunChecker();
  const settings = { ...PLAYGROUND_SETTINGS, ...ONE_REGION };
  const cluster = { stores: 3, clients: 2, settings, program: { client: 'c2', origin: 0 } };
  const plan = { edition: NEWEST_EDITION, seed: 1, cluster };
  const segment = await startSegment(plan, (records) => checker.take(records));
  await getReady(segment);
  const { conductor, world } = segment.lab;
  await segment.lab.pass(100_000);
  const { epoch, peers } = must(world.regions[1], 'a Region').region;
  const to = must(leaderOf(world, 1), 'a leader').store;
  const peer = peers.find(({ storeId }) => storeNode(storeId) === to);
  const context = { regionId: 1, regionEpoch: epoch, peer, term: 0, read: 'lease' };
  for (const request of requests) {
    const type = request.type.startsWith('raw') ? 'kv-request' : 'txn-request';
    const message = { type, context, request } as OutsideMessage;
    await conductor.give({ type: 'outside', client: 'c2', to, rpc: 'Test', message });
    await conductor.advance(conductor.now + 5_000_000, () => world.program?.open.length === 0);
    expect(world.program?.newest.answer).toHaveProperty('result.response.type', request.type);
  }
  await segment.lab.pass(1_000_000);
  expect(runSummaryOf(segment.lab, checker).isFine).toBe(true);
  await nextSegment(segment, () => undefined);
}

const put = (keys: string[]): Request => ({
  type: 'raw-batch-put',
  pairs: keys.map((key) => [key, 'v']),
});

const rangeOf = (keys: string[]): { startKey: string; endKey: string } => ({
  startKey: keys[0]!,
  endKey: `${keys.at(-1)}\0`,
});

const prewrite = (keys: string[]): Request => ({
  type: 'prewrite',
  mutations: keys.map((key) => ({
    op: 'Put',
    key,
    value: 'v',
    assertion: 'None',
    pessimisticAction: 'SkipPessimisticCheck',
    expectedForUpdateTs: null,
  })),
  primary: 'key100000',
  startTs: 10,
  lockTtl: 60_000,
  forUpdateTs: 0,
  minCommitTs: 0,
  maxCommitTs: 0,
  txnSize: 0,
  useAsyncCommit: false,
  secondaries: [],
  tryOnePc: false,
  isRetryRequest: false,
  assertionLevel: 'Off',
});

const lock = (keys: string[]): Request => ({
  type: 'acquire-pessimistic-lock',
  keys: keys.map((key) => ({ key, shouldNotExist: false })),
  primary: 'key100000',
  startTs: 10,
  forUpdateTs: 10,
  lockTtl: 60_000,
  minCommitTs: 0,
  returnValues: true,
  checkExistence: false,
  lockOnlyIfExists: false,
  wakeUpMode: 'Normal',
  waitTimeoutMs: null,
});

/** A commit timestamp so far in the future that no safe-ts reaches it before the commit. */
const COMMIT_TS = composeTs(60_000, 0);

const commit = (keys: string[]): Request => ({
  type: 'commit',
  keys,
  startTs: 10,
  commitTs: COMMIT_TS,
});

const READ = {
  version: COMMIT_TS + 10,
  isolation: 'SI',
  resolvedLocks: [],
  committedLocks: [],
  isReplicaRead: false,
} as const;

const WORKLOADS: Record<string, (keys: string[]) => Request[]> = {
  'a raw batch that is written, read and deleted': (keys) => [
    put(keys),
    { type: 'raw-batch-get', keys },
    { type: 'raw-scan', ...rangeOf(keys), limit: keys.length },
    { type: 'raw-batch-delete', keys },
  ],
  'raw keys that are deleted range by range': (keys) => [
    put(keys),
    ...inBatches(keys, 20).map((some): Request => ({ type: 'raw-delete-range', ...rangeOf(some) })),
  ],
  'a test suite that deletes everything between its tests': (keys) =>
    inBatches(keys, 20).flatMap((some): Request[] => [
      put(some),
      { type: 'raw-batch-get', keys: some },
      { type: 'raw-delete-range', ...rangeOf(keys) },
    ]),
  'a transaction in one request, which is read and collected': (keys) => [
    prewrite(keys),
    commit(keys),
    { type: 'batch-get', ...READ, keys },
    { type: 'scan', ...READ, ...rangeOf(keys), limit: keys.length, reverse: false, keyOnly: false },
    { type: 'gc', safePoint: COMMIT_TS + 10, keys: null, scanKey: null },
  ],
  'a transaction in many requests, whose keys are deleted range by range': (keys) => [
    ...inBatches(keys, 20).map(prewrite),
    ...inBatches(keys, 20).map(commit),
    ...inBatches(keys, 20).map((some): Request => ({
      type: 'raw-delete-range',
      space: 'txn',
      ...rangeOf(some),
    })),
  ],
  'locks that are released, checked and resolved': (keys) => [
    lock(keys),
    { type: 'pessimistic-rollback', keys, startTs: 10, forUpdateTs: 10 },
    prewrite(keys),
    { type: 'batch-get', ...READ, keys },
    { type: 'check-secondary-locks', keys, startTs: 10 },
    { type: 'scan-lock', ...rangeOf(keys), limit: keys.length, maxTs: 30 },
    { type: 'resolve-lock', txns: [{ startTs: 10, commitTs: 0 }], scanKey: null, keys: null },
  ],
};

/**
 * Functions that are allowed to look quadratic. A range delete checks every key that an invariant checker tracks. That
 * set is capped, but the cap is above the sizes tested here.
 */
const BOUNDED = /^base\/bytes.ts (?:isInRange|get)?@/;

test.each(everyNth(3, Object.entries(WORKLOADS)))(
  'work grows linearly with the number of keys: %s',
  async (_, workload) => {
    const few = await countCalls(() => run(workload(keysOf(1200))));
    const many = await countCalls(() => run(workload(keysOf(4800))));
    // Find functions whose calls grew more than eightfold (quadratic would be 16), ignoring those called only a few times
    // per key.
    const faster = [...many].filter(
      ([name, calls]) =>
        calls > 10 * 4800 && calls > 8 * (few.get(name) ?? 0) && !BOUNDED.test(name),
    );
    expect(many.size).toBeGreaterThan(500);
    expect(faster.map(([name, calls]) => `${name}: ${few.get(name)}, ${calls}`)).toEqual([]);
  },
  120_000,
);

test('a request may have more keys than a function can have arguments', async () => {
  const keys = keysOf(140_000);
  await run([
    { type: 'raw-batch-get', keys },
    { type: 'batch-get', ...READ, keys },
  ]);
}, 120_000);
