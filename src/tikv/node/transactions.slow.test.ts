// Tests saving and restoring the cluster in the middle of a two-phase commit, and how stores handle commands that no real
// client would send.
import { describe, expect, test } from 'vitest';
import { below, newRng } from '../../base/rng.ts';
import { TxnCluster } from '../../testing/conformance/conformance-client.ts';
import { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { ClientRequest } from '../client/request.ts';
import { firstRegion } from '../raftstore/bootstrap.ts';
import type { TxnKvResponse } from '../txn/message.ts';
import type { TxnRequest } from '../txn/request.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

const begin: ClientRequest = { type: 'begin', name: null };
const commit: ClientRequest = { type: 'commit', name: null };
const put = (key: string, value: string): ClientRequest => ({ type: 'put', key, value });
const get = (key: string): ClientRequest => ({ type: 'get', key });

/** Runs three conflicting clients while stores fail. */
async function contend(seed: number): Promise<TestCluster> {
  const world = await TestCluster.start({ seed, clients: 3 });
  const rng = newRng(seed, 'quarrel');
  const ops: number[] = [];
  const startTxn = async (client: string) => {
    const a = `k${below(rng, 4)}`;
    const b = `k${below(rng, 4)}`;
    for (const request of [begin, get(a), put(a, `${client} ${ops.length}`), put(b, '1'), commit])
      ops.push(await world.request(request, client));
  };
  await world.untilLeader();
  for (let turn = 0; turn < 6; turn++) {
    const store = `s${1 + below(rng, 3)}`;
    const fails = below(rng, 2) === 0;
    if (fails) await world.kill(store);
    for (const client of ['c1', 'c2', 'c3']) await startTxn(client);
    await world.run(below(rng, 1500));
    if (fails) await world.restart(store);
  }
  await world.until(() => ops.every((op) => world.outcome(op) !== null), 240_000);
  return world;
}

test.each(sampled([1], [1, 2, 3]))(
  'contention with seed %i behaves the same after a save and restore at any moment',
  async (seed) => {
    const plain = await contend(seed);
    expect(await plain.isSameWhenSaved()).toBe(true);
    const ended = plain.eventsOf(null, 'client/txn-ended').map(({ status }) => status);
    expect(ended).toContain('committed');
    // Every store that applies an entry reports the same events for it.
    const states = new Map<string, number>();
    for (const { region, index, state } of plain.eventsOf(null, 'raftstore/applied')) {
      const place = `r${region} ${index}`;
      expect(states.set(place, states.get(place) ?? state).get(place), place).toBe(state);
    }
  },
);

test('client:X11 a deadlock is detected even while Regions split and their leaders move', async () => {
  const cluster = new TxnCluster({ stores: 3, splitAt: ['m'], clients: 2 });
  const lockKeys = (...names: string[]) => ({ type: 'lock', keys: names });
  const runToEnd = async (client: number, request: object) =>
    cluster.finish(await cluster.start(client, request));
  for (const [client, key] of [
    [1, 'a'],
    [2, 'x'],
  ] as const) {
    await runToEnd(client, { type: 'begin', pessimistic: true });
    expect(await runToEnd(client, lockKeys(key))).toMatchObject({ status: 'ok' });
  }
  const waiting = await cluster.start(1, lockKeys('x'));
  await cluster.pass('moment');
  await cluster.moveLeader('');
  await cluster.split('c');
  const closing = await cluster.start(2, lockKeys('a'));
  // Exactly one transaction gets the deadlock error. Which one depends on which retries first after the leader moves.
  const errors = () => [waiting, closing].map((op) => cluster.outcome(op)?.error);
  for (let n = 0; n < 40 && errors().every((error) => error === undefined); n++)
    await cluster.pass('moment');
  expect(errors().filter((error) => error !== undefined)).toEqual(['Deadlock']);
});

describe('a store', async () => {
  const world = await TestCluster.start();
  const leader = await world.untilLeader();
  const region = firstRegion(3);
  const peer = region.peers.find(({ storeId }) => `s${storeId}` === leader);
  const answers = new Map<number, TxnKvResponse>();
  world.watch = (_from, _to, message) => {
    if (message.type === 'txn-response') answers.set(message.id, message);
  };
  let calls = 0;
  /** Hands a command to the leader and waits for its answer. */
  const ask = async (request: TxnRequest, at = peer) => {
    const id = ++calls;
    if (at === undefined) throw new Error('no leader');
    const context = { regionId: 1, regionEpoch: region.epoch, peer: at, term: 0 };
    const message = { type: 'txn-request', id, context, request } as const;
    await world.inject(`s${at.storeId}`, { type: 'message', now: world.now, from: 'c1', message });
    await world.until(() => answers.has(id), 5000);
    return answers.get(id)?.result;
  };
  const prewrite = (key: string, startTs: number, more: object = {}): TxnRequest => ({
    type: 'prewrite',
    mutations: [
      {
        op: 'Put',
        key,
        value: 'v',
        assertion: 'None',
        pessimisticAction: 'SkipPessimisticCheck',
        expectedForUpdateTs: null,
      },
    ],
    primary: key,
    startTs,
    lockTtl: 3000,
    forUpdateTs: 0,
    minCommitTs: startTs + 1,
    maxCommitTs: 0,
    txnSize: 1,
    useAsyncCommit: false,
    secondaries: [],
    tryOnePc: false,
    isRetryRequest: false,
    assertionLevel: 'Off',
    ...more,
  });
  const now = () => Math.floor(world.now / 1000) * 2 ** 18;

  test('that is not the leader returns NotLeader with a hint', async () => {
    const other = region.peers.find(({ storeId }) => `s${storeId}` !== leader);
    expect(await ask(prewrite('x', now()), other)).toMatchObject({
      ok: false,
      error: { type: 'NotLeader', leader: { id: peer?.id } },
    });
  });

  test('commits a one-phase transaction at a timestamp above every read that it has served', async () => {
    const readTs = now() + 500_000_000;
    const read = {
      version: readTs,
      isolation: 'SI',
      resolvedLocks: [],
      committedLocks: [],
    } as const;
    expect(await ask({ type: 'get', key: 'one', ...read, isReplicaRead: false })).toMatchObject({
      response: { type: 'get', value: null },
    });
    expect(await ask(prewrite('one', now(), { tryOnePc: true }))).toMatchObject({
      response: { type: 'prewrite', onePcCommitTs: readTs + 1 },
    });
  });

  test('that is newly elected computes no commit timestamp before PD has given it one', async () => {
    const fresh = await TestCluster.start();
    fresh.lose = (_from, _to, message) =>
      message.type === 'pd-response' && message.answer.type === 'tso';
    const first = await fresh.untilLeader();
    const at = region.peers.find(
      ({ storeId }) => `s${storeId}` === first,
    ) as (typeof region.peers)[0];
    const responses: TxnKvResponse[] = [];
    fresh.watch = (_from, _to, message) => {
      if (message.type === 'txn-response') responses.push(message);
    };
    const send = async (id: number) => {
      const context = { regionId: 1, regionEpoch: region.epoch, peer: at, term: 0 };
      const request = prewrite('k', 300_000_000, { tryOnePc: true });
      const message = { type: 'txn-request', id, context, request } as const;
      await fresh.inject(first, { type: 'message', now: fresh.now, from: 'c1', message });
      await fresh.until(() => responses.some((one) => one.id === id), 3000);
      return responses.find((one) => one.id === id)?.result;
    };
    expect(await send(1)).toMatchObject({
      response: { type: 'refused', errors: [{ kind: 'MaxTimestampNotSynced' }] },
    });
    fresh.lose = () => false;
    await fresh.until(() => fresh.eventsOf(first, 'txn/max-ts-raised').length > 0, 2000);
    expect(await send(2)).toMatchObject({ response: { type: 'prewrite' } });
  });

  test('rejects a waiter for a pessimistic lock when its wait times out', async () => {
    const lock = (startTs: number): TxnRequest => ({
      type: 'acquire-pessimistic-lock',
      keys: [{ key: 'p', shouldNotExist: false }],
      primary: 'p',
      startTs,
      forUpdateTs: startTs,
      lockTtl: 60_000,
      minCommitTs: startTs + 1,
      returnValues: false,
      checkExistence: false,
      lockOnlyIfExists: false,
      wakeUpMode: 'Normal',
      waitTimeoutMs: 0,
    });
    const startTs = now() + 900_000_000;
    expect(await ask(lock(startTs))).toMatchObject({
      response: { type: 'acquire-pessimistic-lock' },
    });
    const from = world.now;
    expect(await ask(lock(startTs + 1))).toMatchObject({
      response: { type: 'refused', errors: [{ kind: 'KeyIsLocked', lockVersion: startTs }] },
    });
    expect(world.now - from).toBeGreaterThanOrEqual(800_000);
  });
});
