// Tests async and one-phase commits, and snapshot reads. (tikv/README.md#ids-in-test-names)
import { describe, expect, test } from 'vitest';
import {
  begin,
  ClientHarness,
  commit,
  get,
  insert,
  del,
  intercept,
  put,
  rollback,
} from '../../testing/harness/drivers/client-harness.ts';
import type { ClientOutcome, ClientRequest } from './request.ts';

const OK = { status: 'ok' };
const ASYNC = begin({ asyncCommit: true });
const ONE_PC = begin({ onePc: true });
const committedVia = (path: string) => ({ status: 'ok', result: { type: 'commit', path } });
const read = (value: string | null) => ({ status: 'ok', result: { type: 'get', value } });
const scan = (limit = 10_000): ClientRequest => ({ type: 'txn-scan', from: '', to: '', limit });
const readAt = (time: number, ...keys: string[]): ClientRequest => ({
  type: 'read',
  keys,
  at: time,
});

function timestampsOf(outcome: ClientOutcome): {
  readonly startTs: number;
  readonly commitTs: number;
} {
  if (outcome.status !== 'ok' || outcome.result.type !== 'commit') throw new Error(outcome.status);
  return { startTs: outcome.result.startTs, commitTs: outcome.result.commitTs ?? 0 };
}

describe('an async commit', () => {
  test.each([
    [256, 16, 'async'],
    [257, 1, '2pc'],
    [256, 17, '2pc'],
  ])('client:A1 of %i keys with %i bytes each', (count, bytes, path) => {
    const harness = new ClientHarness();
    const name = (i: number) => `${i}`.padStart(bytes === 1 ? 3 : bytes, 'k');
    const puts = Array.from({ length: count }, (_, i) => put(name(i)));
    expect(harness.do(1, ASYNC, ...puts, commit)).toMatchObject(committedVia(path));
  });

  test('client:A2 lists the secondary keys only in the primary’s prewrite', () => {
    const harness = new ClientHarness(['m']);
    harness.do(1, ASYNC, insert('a'), del('a'), put('b'), put('c'), put('x'), commit);
    const listed = harness.callsOf('prewrite').map(({ secondaries }) => secondaries);
    expect(listed).toEqual([['c', 'x'], []]);
  });

  test('client:A3 A4 A5 succeeds once all keys are prewritten, with a commit timestamp above every earlier read', () => {
    const harness = new ClientHarness(['m']);
    harness.do(1, ASYNC, put('a'), put('x'));
    harness.do(2, begin(), get('x'));
    harness.meddle = intercept('commit', null, 'hold');
    const { startTs, commitTs } = timestampsOf(harness.do(1, commit));
    const [prewrite] = harness.callsOf('prewrite');
    expect(prewrite?.minCommitTs).toBeGreaterThan(startTs + 1);
    expect(harness.do(2, get('a'))).toEqual(read(null));
    const readTs = harness.callsOf('get')[0]?.version ?? 0;
    expect(commitTs).toBeGreaterThan(Number(readTs));
    expect(harness.locks()).toEqual({ a: 'a', x: 'a' });
    harness.letGo();
    harness.run(50);
    expect(harness.do(3, readAt(commitTs, 'a', 'x'))).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['x', '1'],
        ],
      },
    });
    expect(harness.do(3, readAt(commitTs - 1, 'a', 'x'))).toMatchObject({ result: { pairs: [] } });
  });

  test('client:A6 gives the earlier commit the smaller timestamp', () => {
    const harness = new ClientHarness(['m']);
    for (const [client, key] of [
      [1, 'a'],
      [2, 'x'],
    ] as const)
      harness.do(client, ASYNC, put(key));
    const second = timestampsOf(harness.do(2, commit));
    expect(timestampsOf(harness.do(1, commit)).commitTs).toBeGreaterThan(second.commitTs);
  });

  test('client:A7 A8 falls back to two-phase commit if a store returns no min_commit_ts, as when max_commit_ts is exceeded', () => {
    const harness = new ClientHarness(['m']);
    harness.meddle = intercept('prewrite', 'x', 'hold');
    harness.do(1, ASYNC, put('a'), put('x'));
    const op = harness.begin(1, commit);
    harness.run(1900);
    // Another client reads at a timestamp beyond max_commit_ts.
    harness.run(90);
    harness.do(2, begin(), get('x'));
    harness.run(1000);
    harness.do(2, rollback, begin(), get('x'));
    harness.letGo();
    expect(harness.end(op)).toMatchObject(committedVia('2pc'));
    const told = harness.events.map(({ event }) => event);
    expect(told).toContainEqual(
      expect.objectContaining({ from: 'async', to: '2pc', why: 'store' }),
    );
  });

  test.each([
    ['one key is committed already', 'commit', { a: '1', x: '1', y: '1' }],
    ['one key was never locked', 'prewrite', { a: null, x: null, y: null }],
  ] as const)(
    'client:A10 A11 is resolved the same way on every key if it is abandoned: %s',
    (_what, type, values) => {
      const harness = new ClientHarness(['m', 'xx']);
      harness.do(1, ASYNC, put('a'), put('x'), put('y'));
      let seen = 0;
      harness.meddle = ({ request }) => {
        if (request.type === 'prewrite')
          return type === 'prewrite' && request.mutations[0]?.key === 'y' ? 'hold' : null;
        return request.type === 'commit' && seen++ !== 1 ? 'lose' : null;
      };
      harness.begin(1, commit);
      harness.run(100);
      harness.meddle = ({ client }) => (client === 1 ? 'lose' : null);
      harness.run(4000);
      for (const [key, value] of Object.entries(values))
        expect(harness.do(2, begin(), get(key), rollback, begin(), get(key))).toEqual(read(value));
      harness.letGo();
      harness.run(100);
      expect(harness.locks()).toEqual({});
      expect(harness.value('y')).toBe(values.y);
    },
  );

  test('client:A12 A11 falls back to two-phase commit after another client checks its primary lock', () => {
    const harness = new ClientHarness(['m'], { 'client.rpc-timeout': 30_000 });
    harness.do(1, ASYNC, put('a'), put('x'));
    harness.meddle = intercept('prewrite', 'x', 'hold');
    const op = harness.begin(1, commit);
    harness.run(3500);
    expect(harness.do(2, begin(), get('a'))).toEqual(read(null));
    harness.letGo();
    expect(harness.end(op)).toMatchObject({ why: { error: { kind: 'WriteConflict' } } });
    harness.run(50);
    expect(harness.locks()).toEqual({});
    expect(harness.value('a')).toBe(null);
  });
});

describe('a one-phase commit', () => {
  test('client:O1 O5 T7 takes one request, writes no lock, and does not change earlier reads', () => {
    const harness = new ClientHarness(['m']);
    harness.do(1, ONE_PC, put('a'), put('b'));
    harness.do(2, begin(), get('a'));
    const outcome = harness.do(1, commit);
    expect(outcome).toMatchObject(committedVia('1pc'));
    const { startTs, commitTs } = timestampsOf(outcome);
    expect(commitTs).toBeGreaterThan(startTs);
    expect(harness.log.filter((call) => !call.startsWith('get'))).toEqual(['prewrite a b']);
    expect(harness.do(2, get('b'))).toEqual(read(null));
    expect(harness.do(3, readAt(commitTs, 'a', 'b'))).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['b', '1'],
        ],
      },
    });
  });

  test('client:O2 O3 falls back to async or two-phase commit when it spans two Regions', () => {
    const harness = new ClientHarness();
    harness.do(3, begin(), get('a'));
    harness.do(1, ONE_PC, put('a'), put('x'), get('b'));
    harness.split('m');
    expect(harness.do(1, commit)).toMatchObject(committedVia('2pc'));
    const both = begin({ onePc: true, asyncCommit: true });
    expect(harness.do(2, both, put('b'), put('y'), commit)).toMatchObject(committedVia('async'));
    expect(harness.do(2, both, put('b'), put('c'), commit)).toMatchObject(committedVia('1pc'));
  });

  test('client:O4 falls back to two-phase commit if the store returns no commit timestamp', () => {
    const harness = new ClientHarness();
    harness.do(1, begin({ onePc: true, asyncCommit: true }), put('a'));
    const op = harness.begin(2, begin());
    harness.end(op);
    harness.meddle = intercept('prewrite', null, 'hold');
    const ending = harness.begin(1, commit);
    // By the time the prewrite arrives, a read has pushed max_ts beyond max_commit_ts.
    harness.run(2500);
    harness.do(2, rollback, begin(), get('a'));
    harness.letGo();
    expect(harness.end(ending)).toMatchObject(committedVia('2pc'));
    expect(harness.value('a')).toBe('1');
  });

  test('client:O6 releases only its pessimistic locks when it fails', () => {
    const harness = new ClientHarness();
    harness.do(1, ONE_PC, put('a'));
    harness.write({ a: '2' });
    expect(harness.do(1, commit).status).toBe('failed');
    harness.run(50);
    expect(harness.log.filter((call) => call.includes('rollback'))).toEqual([]);
  });
});

describe('reads', () => {
  test('client:N2 a batch get queries all Regions in parallel and omits missing keys', () => {
    const harness = new ClientHarness(['g', 'p']);
    harness.write({ a: '1', h: '2', q: '3' });
    const from = harness.calls.length;
    const keys = ['q', 'h', 'a', 'b'];
    expect(harness.do(1, begin(), { type: 'read', keys, at: null })).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['h', '2'],
          ['q', '3'],
        ],
      },
    });
    const asked = harness.calls.slice(from);
    expect(asked.length).toBe(3);
    expect(new Set(asked.map((call) => call.at)).size).toBe(1);
  });

  test('client:N3 a scan fetches 256 pairs per call, one Region at a time', () => {
    const harness = new ClientHarness(['k300']);
    const keys = Array.from({ length: 400 }, (_, i) => `k${i}`.padEnd(4, '0'));
    harness.write(Object.fromEntries(keys.map((key) => [key, '1'])));
    const outcome = harness.do(1, begin(), scan());
    const pairs =
      outcome.status === 'ok' && outcome.result.type === 'scan' ? outcome.result.pairs : [];
    expect(pairs.map(([key]) => key)).toEqual([...new Set(keys)].toSorted());
    expect(harness.callsOf('scan').every(({ limit }) => limit <= 256)).toBe(true);
    expect(harness.do(1, scan(7))).toMatchObject({ result: { pairs: { length: 7 } } });
  });

  test('client:N4 N5 a read fails below the GC safe point and succeeds at it', () => {
    const harness = new ClientHarness();
    harness.write({ a: '0' });
    harness.do(1, begin());
    harness.run(10);
    harness.write({ a: '1' });
    harness.do(2, begin());
    const safePoint = harness.events.findLast(
      ({ event }) => event.type === 'client/txn-begun',
    )?.event;
    if (safePoint?.type !== 'client/txn-begun') return expect.fail('no transaction');
    harness.do(3, { type: 'gc', safePoint: safePoint.startTs });
    const aborted = { status: 'failed', why: { type: 'aborted-by-gc' } };
    expect(harness.do(1, get('a'))).toMatchObject(aborted);
    expect(harness.do(1, { type: 'read', keys: ['a'], at: null })).toMatchObject(aborted);
    expect(harness.do(1, scan())).toMatchObject(aborted);
    expect(harness.do(2, get('a'))).toEqual(read('1'));
    expect(harness.pdCalls.some(({ type }) => type === 'get-gc-state')).toBe(true);
  });

  test('GC without an explicit safe point stays behind the oldest open transaction', () => {
    const harness = new ClientHarness();
    harness.write({ a: '0' });
    harness.do(1, begin());
    harness.run(10);
    harness.write({ a: '1' });
    harness.run(60_000);
    expect(harness.do(2, { type: 'gc', safePoint: null })).toMatchObject(OK);
    expect(harness.do(1, get('a'))).toEqual(read('0'));
    harness.do(1, commit);
    harness.run(6000);
    expect(harness.do(2, { type: 'gc', safePoint: null })).toMatchObject({
      result: { deleted: 1 },
    });
  });
});
