// Tests how a client handles other transactions' locks. Readers bypass them, writers wait for them, and dead clients'
// locks are cleaned up. (tikv/README.md#ids-in-test-names)
import { describe, expect, test } from 'vitest';
import {
  begin,
  ClientHarness,
  commit,
  get,
  lock,
  intercept,
  put,
  rollback,
} from '../../testing/harness/drivers/client-harness.ts';
import type { ClientRequest, TxnMode } from './request.ts';

const OK = { status: 'ok' };
const readResult = (value: string | null) => ({ status: 'ok', result: { type: 'get', value } });
const scan: ClientRequest = { type: 'txn-scan', from: '', to: '', limit: 100 };
const batchGet = (...keys: string[]): ClientRequest => ({ type: 'read', keys, at: null });
const newest = (key: string): ClientRequest => ({ type: 'read', keys: [key], at: null });

/** Has client 1 write `a` and `x` in two Regions, and holds back its prewrite or commit request for `key`. */
function stuckBefore(
  type: 'prewrite' | 'commit',
  key: string | null,
  mode: TxnMode = {},
): { bench: ClientHarness; op: number } {
  const bench = new ClientHarness(['m']);
  bench.write({ a: '0', x: '0' });
  bench.do(1, begin(mode), put('a'), put('x'));
  bench.meddle = intercept(type, key, 'hold');
  const op = bench.begin(1, commit);
  bench.run(20);
  return { bench, op };
}

describe('a reader', () => {
  test('client:L1 bypasses a live lock without waiting, and the writer then commits after the read', () => {
    const { bench, op } = stuckBefore('commit', null);
    const from = bench.now;
    expect(bench.do(2, begin(), get('x'))).toEqual(readResult('0'));
    expect(bench.now - from).toBeLessThan(15_000);
    bench.letGo();
    expect(bench.end(op)).toMatchObject(OK);
    expect(bench.do(2, get('a'))).toEqual(readResult('0'));
    expect(bench.do(2, rollback, begin(), get('a'))).toEqual(readResult('1'));
  });

  test('client:L2 also bypasses it while the primary still has its pessimistic lock', () => {
    const bench = new ClientHarness(['m']);
    bench.write({ a: '0', x: '0' });
    bench.do(1, begin({ pessimistic: true }), lock('a'), put('a'), put('x'));
    bench.meddle = intercept('prewrite', 'a', 'hold');
    const op = bench.begin(1, commit);
    bench.run(20);
    expect(bench.do(2, begin(), get('x'))).toEqual(readResult('0'));
    bench.letGo();
    expect(bench.end(op)).toMatchObject(OK);
    expect(bench.do(2, scan)).toMatchObject({
      result: {
        pairs: [
          ['a', '0'],
          ['x', '0'],
        ],
      },
    });
  });

  test('client:L3 L13 reads through the lock of a committed transaction, whether it can be cleaned up or not', () => {
    const { bench, op } = stuckBefore('commit', 'x');
    expect(bench.end(op)).toMatchObject(OK);
    bench.meddle = intercept('resolve-lock-lite', null, 'lose');
    expect(bench.do(2, begin(), get('x'))).toEqual(readResult('1'));
    expect(bench.locks()).toEqual({ x: 'a' });
  });

  test('client:L4 S3 bypasses the lock of a transaction that committed later, or that is rolled back', () => {
    const { bench, op } = stuckBefore('commit', 'x');
    bench.end(op);
    const old: ClientRequest = { type: 'read', keys: ['x'], at: startOf(bench, 1) };
    expect(bench.do(2, old)).toMatchObject({ result: { pairs: [['x', '0']] } });

    const dead = stuckBefore('commit', null).bench;
    dead.run(4000);
    expect(dead.do(2, begin(), get('x'))).toEqual(readResult('0'));
    dead.run(20);
    expect(dead.locks()).toEqual({});
  });

  test('client:L5 A9 waits for an async commit, and finishes it when its client is gone', () => {
    const { bench } = stuckBefore('commit', null, { asyncCommit: true });
    const op = bench.begin(2, begin());
    const readOp = bench.begin(2, get('x'));
    bench.run(500);
    expect(bench.outcome(op)).toMatchObject(OK);
    expect(bench.outcome(readOp)).toBe(null);
    expect(bench.end(readOp)).toEqual(readResult('1'));
    bench.run(20);
    expect(bench.locks()).toEqual({});
    expect(bench.callsOf('check-secondary-locks').map(({ keys }) => keys)).toEqual([['x']]);
  });

  test('client:L6 is never blocked by a pessimistic lock', () => {
    const bench = new ClientHarness();
    bench.write({ a: '0' });
    bench.do(1, begin({ pessimistic: true }), lock('a'));
    expect(bench.do(2, begin(), get('a'))).toEqual(readResult('0'));
    expect(bench.callsOf('check-txn-status')).toEqual([]);
  });

  test('client:L7 of the newest value does not push the writer’s commit timestamp', () => {
    const { bench, op } = stuckBefore('commit', null);
    expect(bench.do(2, newest('x'))).toMatchObject({ result: { pairs: [['x', '0']] } });
    bench.letGo();
    expect(bench.end(op)).toMatchObject(OK);
    const sent = bench.calls.filter((call) => call.client === 1 && call.request.type === 'commit');
    expect(sent.length).toBe(2);

    const late = stuckBefore('commit', 'x');
    late.bench.end(late.op);
    expect(late.bench.do(2, newest('x'))).toMatchObject({ result: { pairs: [['x', '1']] } });
  });

  test('client:L8 of the newest value waits only for the first async commit that it meets', () => {
    const bench = new ClientHarness();
    bench.write({ a: '0' });
    bench.meddle = intercept('commit', null, 'lose');
    bench.do(1, begin({ asyncCommit: true }), put('a'), commit);
    const op = bench.begin(2, newest('a'));
    bench.run(20);
    expect(bench.outcome(op)).toBe(null);
    // The first transaction ends, and another locks the key before the reader retries.
    bench.meddle = () => null;
    const [first] = bench.callsOf('commit');
    if (first !== undefined) bench.store.ask(first);
    bench.meddle = intercept('commit', null, 'lose');
    bench.do(3, begin({ asyncCommit: true }), put('a', '3'), commit);
    const from = bench.now;
    expect(bench.end(op)).toMatchObject({ result: { pairs: [['a', '1']] } });
    expect(bench.now - from).toBeLessThan(700_000);
  });

  test('client:L9 L10 retries only the locked keys', () => {
    const { bench, op } = stuckBefore('commit', 'x');
    bench.end(op);
    bench.write({ b: '0', y: '0' });
    const from = bench.calls.length;
    expect(bench.do(2, begin(), batchGet('a', 'b', 'x', 'y'))).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['b', '0'],
          ['x', '1'],
          ['y', '0'],
        ],
      },
    });
    const requestedKeys = bench.calls
      .slice(from)
      .flatMap(({ request }) => (request.type === 'batch-get' ? [request.keys] : []));
    expect(requestedKeys).toEqual([['a', 'b'], ['x', 'y'], ['x']]);

    const other = stuckBefore('commit', 'x');
    other.bench.end(other.op);
    expect(other.bench.do(2, begin(), scan)).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['x', '1'],
        ],
      },
    });
    expect(other.bench.callsOf('scan').length).toBe(2);
    expect(other.bench.callsOf('get').map(({ key }) => key)).toEqual(['x', 'x']);
  });

  test('client:L11 N1 caches the transactions that it has bypassed and the values that it has read', () => {
    const { bench } = stuckBefore('commit', null);
    bench.do(2, begin(), get('x'), get('a'));
    expect(bench.callsOf('check-txn-status').length).toBe(1);
    const calls = bench.calls.length;
    expect(bench.do(2, get('x'))).toEqual(readResult('0'));
    bench.do(2, get('none'));
    expect(bench.do(2, get('none'))).toEqual(readResult(null));
    expect(bench.calls.length).toBe(calls + 1);
    bench.do(2, rollback, begin(), get('x'));
    expect(bench.callsOf('check-txn-status').length).toBe(2);
  });

  test('client:L11 leaves a bypassed lock for the next reader to clean up', () => {
    const { bench } = stuckBefore('commit', null);
    bench.run(4000);
    expect(bench.do(2, begin(), get('a'), get('x'))).toEqual(readResult('0'));
    bench.run(5000);
    expect(bench.locks()).toEqual({ x: 'a' });
    expect(bench.do(2, rollback, begin(), get('x'))).toEqual(readResult('0'));
    bench.run(20);
    expect(bench.locks()).toEqual({});
  });

  test('client:L12 waits if the lock’s min_commit_ts cannot be pushed', () => {
    const bench = new ClientHarness();
    bench.store.ask({
      type: 'prewrite',
      mutations: [
        {
          op: 'Put',
          key: 'a',
          value: '1',
          assertion: 'None',
          pessimisticAction: 'SkipPessimisticCheck',
          expectedForUpdateTs: null,
        },
      ],
      primary: 'a',
      startTs: 1000 * 262_144,
      lockTtl: 3000,
      forUpdateTs: 0,
      minCommitTs: 0,
      maxCommitTs: 0,
      txnSize: 1,
      useAsyncCommit: false,
      secondaries: [],
      tryOnePc: false,
      isRetryRequest: false,
      assertionLevel: 'Off',
    });
    const from = bench.now;
    expect(bench.do(2, begin(), get('a'))).toEqual(readResult(null));
    expect(bench.now - from).toBeGreaterThan(2_500_000);
  });
});

/** The timestamp at which a client's transaction began. */
function startOf(bench: ClientHarness, client: number): number {
  const begun = bench.events.findLast(
    ({ client: by, event }) => by === client && event.type === 'client/txn-begun',
  )?.event;
  return begun?.type === 'client/txn-begun' ? begun.startTs : 0;
}

describe('other transactions’ locks', () => {
  test('client:S1 a reader waits if the primary is not locked yet', () => {
    const { bench, op } = stuckBefore('prewrite', 'a');
    const ops = [bench.begin(2, begin()), bench.begin(2, get('x'))];
    bench.run(200);
    expect(bench.outcome(ops[1] ?? 0)).toBe(null);
    bench.letGo();
    expect(bench.end(ops[1] ?? 0)).toEqual(readResult('0'));
    expect(bench.end(op)).toMatchObject(OK);
  });

  test('client:S2 P14 once a lock has expired, a late prewrite of its primary is rejected', () => {
    const { bench, op } = stuckBefore('prewrite', 'a');
    bench.run(4000);
    expect(bench.do(2, begin(), get('x'))).toEqual(readResult('0'));
    expect(bench.callsOf('check-txn-status').map((each) => each.rollbackIfNotExist)).toEqual([
      false,
      true,
    ]);
    bench.letGo();
    expect(bench.end(op)).toMatchObject({
      status: 'failed',
      why: { error: { kind: 'WriteConflict' } },
    });
  });

  test('client:S4 S9 locks are resolved with the primary’s commit timestamp, which is fetched only once', () => {
    const { bench, op } = stuckBefore('commit', 'x');
    const { result } = bench.end(op) as unknown as { result: { commitTs: number } };
    bench.meddle = intercept('resolve-lock-lite', null, 'lose');
    bench.do(2, begin(), get('x'), commit, begin(), get('x'));
    expect(bench.callsOf('check-txn-status').length).toBe(1);
    const commitTs = bench.callsOf('resolve-lock-lite').map((each) => each.commitTs);
    expect(new Set(commitTs)).toEqual(new Set([result.commitTs]));
  });

  test('client:S5 S7 a writer waits while the primary is alive, regardless of the blocking lock’s TTL', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, begin({ pessimistic: true }), lock('a', 'x'));
    bench.run(10_000);
    bench.do(2, begin(), put('x', '2'));
    const op = bench.begin(2, commit);
    bench.run(3000);
    expect(bench.outcome(op)).toBe(null);
    expect(bench.locks()).toEqual({ a: 'a', x: 'a' });
    bench.do(1, rollback);
    expect(bench.end(op)).toMatchObject(OK);
  });

  test('client:S6 X16 a lock reported with a TTL of 0 is resolved immediately, however new it is', () => {
    const { bench } = stuckBefore('commit', null);
    bench.do(2, begin({ pessimistic: true }), lock('b'), put('b'), put('x', '2'));
    const from = bench.now;
    bench.meddle = intercept('commit', 'a', 'lose');
    expect(bench.do(2, commit)).toMatchObject(OK);
    expect(bench.now - from).toBeLessThan(30_000);
    bench.run(50);
    expect(bench.value('x')).toBe('2');
    expect(bench.value('a')).toBe('0');
  });

  test('client:S8 the locks of one transaction are resolved with one request per Region', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, begin(), put('a'), put('b'), put('c'), put('x'));
    bench.meddle = intercept('commit', null, 'lose');
    bench.begin(1, commit);
    bench.run(4000);
    bench.meddle = () => null;
    bench.do(2, begin(), batchGet('b', 'c', 'x'));
    bench.run(20);
    expect(bench.callsOf('resolve-lock-lite').map(({ keys }) => keys)).toEqual([['b', 'c'], ['x']]);

    const large = new ClientHarness();
    const keys = Array.from({ length: 600 }, (_, i) => put(`k${i}`));
    large.do(1, begin(), ...keys);
    large.meddle = intercept('commit', null, 'lose');
    large.begin(1, commit);
    large.run(4000);
    large.do(2, begin(), get('k5'));
    large.run(50);
    expect(large.callsOf('resolve-lock').length).toBe(1);
    expect(large.locks()).toEqual({});
  });

  test('client:S10 S11 S12 an expired pessimistic lock is removed without a rollback record, and its owner may lock again', () => {
    const bench = new ClientHarness(['m']);
    bench.meddle = intercept('txn-heart-beat', null, 'lose');
    bench.do(1, begin({ pessimistic: true }), lock('a'));
    bench.run(5000);
    expect(bench.do(2, begin({ pessimistic: true }), lock('a'))).toMatchObject(OK);
    bench.do(2, rollback);
    expect(bench.do(1, lock('x'), put('x'), commit)).toMatchObject(OK);
    bench.run(50);
    expect(bench.value('x')).toBe('1');
  });

  test('client:S13 N6 GC first resolves every older lock, by rolling it back or committing it', () => {
    const bench = new ClientHarness(['m']);
    bench.write({ a: '0', x: '0', b: '0', y: '0' });
    bench.meddle = intercept('commit', null, 'lose');
    bench.do(1, begin(), put('a'), put('x'));
    bench.begin(1, commit);
    bench.do(2, begin({ asyncCommit: true }), put('b'), put('y'), commit);
    bench.do(3, begin({ pessimistic: true }), lock('c'));
    bench.meddle = () => null;
    expect(bench.do(4, { type: 'gc', safePoint: (bench.now / 1000) * 262_144 })).toMatchObject(OK);
    expect(bench.locks()).toEqual({});
    expect(['a', 'x', 'b', 'y'].map((key) => bench.value(key))).toEqual(['0', '0', '1', '1']);
    const order = bench.log.map((call) => call.split(' ')[0]);
    expect(order.lastIndexOf('resolve-lock-lite')).toBeLessThan(order.indexOf('gc'));
  });
});

describe('conflicts', () => {
  test('client:W1 W2 a newer commit or a younger transaction’s lock fails the commit at once, and nothing is written', () => {
    const bench = new ClientHarness(['m']);
    bench.write({ a: '0', x: '0' });
    bench.do(1, begin(), put('a'), put('x'));
    bench.write({ x: '2' });
    const conflict = { status: 'failed', why: { error: { kind: 'WriteConflict' } } };
    expect(bench.do(1, commit)).toMatchObject(conflict);
    expect(bench.value('a')).toBe('0');

    bench.do(1, begin(), put('a'));
    bench.do(2, begin(), put('a', '2'));
    bench.meddle = intercept('commit', null, 'hold');
    bench.begin(2, commit);
    bench.run(20);
    const from = bench.now;
    expect(bench.do(1, commit)).toMatchObject(conflict);
    expect(bench.now - from).toBeLessThan(5000);
  });

  test('client:W3 a writer waits for the lock of an older transaction', () => {
    const { bench, op } = stuckBefore('commit', null);
    bench.do(2, begin(), put('x', '2'));
    const waiting = bench.begin(2, commit);
    bench.run(300);
    expect(bench.outcome(waiting)).toBe(null);
    bench.letGo();
    expect(bench.end(op)).toMatchObject(OK);
    expect(bench.end(waiting)).toMatchObject({ why: { error: { kind: 'WriteConflict' } } });
  });

  test('client:W4 with ten writers of one key, the committed transactions never overlap', () => {
    const bench = new ClientHarness([], {}, 10);
    const spans: [number, number][] = [];
    for (let round = 0; round < 6; round++) {
      const ops = Array.from({ length: 10 }, (_, i) => {
        for (const request of [begin(), get('k'), put('k', `${round} ${i}`)])
          bench.begin(i + 1, request);
        return bench.begin(i + 1, commit);
      });
      for (const op of ops) {
        const outcome = bench.end(op);
        if (outcome.status !== 'ok' || outcome.result.type !== 'commit') continue;
        spans.push([outcome.result.startTs, outcome.result.commitTs ?? 0]);
      }
    }
    const sorted = spans.toSorted(([a], [b]) => a - b);
    expect(sorted.length).toBeGreaterThanOrEqual(6);
    expect(sorted.every(([start], i) => i === 0 || (sorted[i - 1]?.[1] ?? 0) < start)).toBe(true);
  });

  test('client:W6 write skew is possible', () => {
    const bench = new ClientHarness(['m']);
    bench.write({ a: '1', x: '1' });
    for (const client of [1, 2]) bench.do(client, begin(), get('a'), get('x'));
    expect(bench.do(1, put('a', '0'), commit)).toMatchObject(OK);
    expect(bench.do(2, put('x', '0'), commit)).toMatchObject(OK);
  });
});
