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
const by = (path: string) => ({ status: 'ok', result: { type: 'commit', path } });
const read = (value: string | null) => ({ status: 'ok', result: { type: 'get', value } });
const scan = (limit = 10_000): ClientRequest => ({ type: 'txn-scan', from: '', to: '', limit });
const at = (time: number, ...keys: string[]): ClientRequest => ({ type: 'read', keys, at: time });

function times(outcome: ClientOutcome): { readonly startTs: number; readonly commitTs: number } {
  if (outcome.status !== 'ok' || outcome.result.type !== 'commit') throw new Error(outcome.status);
  return { startTs: outcome.result.startTs, commitTs: outcome.result.commitTs ?? 0 };
}

describe('an async commit', () => {
  test.each([
    [256, 16, 'async'],
    [257, 1, '2pc'],
    [256, 17, '2pc'],
  ])('client:A1 of %i keys with %i bytes each', (count, bytes, path) => {
    const bench = new ClientHarness();
    const name = (i: number) => `${i}`.padStart(bytes === 1 ? 3 : bytes, 'k');
    const puts = Array.from({ length: count }, (_, i) => put(name(i)));
    expect(bench.do(1, ASYNC, ...puts, commit)).toMatchObject(by(path));
  });

  test('client:A2 lists every other key that gets a lock, at the primary only', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, ASYNC, insert('a'), del('a'), put('b'), put('c'), put('x'), commit);
    const listed = bench.callsOf('prewrite').map(({ secondaries }) => secondaries);
    expect(listed).toEqual([['c', 'x'], []]);
  });

  test('client:A3 A4 A5 is over when all keys are locked, behind every read that there was', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, ASYNC, put('a'), put('x'));
    bench.do(2, begin(), get('x'));
    bench.meddle = intercept('commit', null, 'hold');
    const { startTs, commitTs } = times(bench.do(1, commit));
    const [prewrite] = bench.callsOf('prewrite');
    expect(prewrite?.minCommitTs).toBeGreaterThan(startTs + 1);
    expect(bench.do(2, get('a'))).toEqual(read(null));
    const readTs = bench.callsOf('get')[0]?.version ?? 0;
    expect(commitTs).toBeGreaterThan(Number(readTs));
    expect(bench.locks()).toEqual({ a: 'a', x: 'a' });
    bench.letGo();
    bench.run(50);
    expect(bench.do(3, at(commitTs, 'a', 'x'))).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['x', '1'],
        ],
      },
    });
    expect(bench.do(3, at(commitTs - 1, 'a', 'x'))).toMatchObject({ result: { pairs: [] } });
  });

  test('client:A6 who commits first has the smaller timestamp', () => {
    const bench = new ClientHarness(['m']);
    for (const [client, key] of [
      [1, 'a'],
      [2, 'x'],
    ] as const)
      bench.do(client, ASYNC, put(key));
    const second = times(bench.do(2, commit));
    expect(times(bench.do(1, commit)).commitTs).toBeGreaterThan(second.commitTs);
  });

  test('client:A7 A8 needs its second phase where a store cannot say when, as when the bound has passed', () => {
    const bench = new ClientHarness(['m']);
    bench.meddle = intercept('prewrite', 'x', 'hold');
    bench.do(1, ASYNC, put('a'), put('x'));
    const op = bench.begin(1, commit);
    bench.run(1900);
    // Another client reads at a timestamp beyond max_commit_ts.
    bench.run(90);
    bench.do(2, begin(), get('x'));
    bench.run(1000);
    bench.do(2, rollback, begin(), get('x'));
    bench.letGo();
    expect(bench.end(op)).toMatchObject(by('2pc'));
    const told = bench.events.map(({ event }) => event);
    expect(told).toContainEqual(
      expect.objectContaining({ from: 'async', to: '2pc', why: 'store' }),
    );
  });

  test.each([
    ['one key is committed already', 'commit', { a: '1', x: '1', y: '1' }],
    ['one key was never locked', 'prewrite', { a: null, x: null, y: null }],
  ] as const)('client:A10 A11 left alone, %s: the same for all', (_what, type, values) => {
    const bench = new ClientHarness(['m', 'xx']);
    bench.do(1, ASYNC, put('a'), put('x'), put('y'));
    let seen = 0;
    bench.meddle = ({ request }) => {
      if (request.type === 'prewrite')
        return type === 'prewrite' && request.mutations[0]?.key === 'y' ? 'hold' : null;
      return request.type === 'commit' && seen++ !== 1 ? 'lose' : null;
    };
    bench.begin(1, commit);
    bench.run(100);
    bench.meddle = ({ client }) => (client === 1 ? 'lose' : null);
    bench.run(4000);
    for (const [key, value] of Object.entries(values))
      expect(bench.do(2, begin(), get(key), rollback, begin(), get(key))).toEqual(read(value));
    bench.letGo();
    bench.run(100);
    expect(bench.locks()).toEqual({});
    expect(bench.value('y')).toBe(values.y);
  });

  test('client:A12 A11 falls back once somebody has looked at its first lock', () => {
    const bench = new ClientHarness(['m'], { 'client.rpc-timeout': 30_000 });
    bench.do(1, ASYNC, put('a'), put('x'));
    bench.meddle = intercept('prewrite', 'x', 'hold');
    const op = bench.begin(1, commit);
    bench.run(3500);
    expect(bench.do(2, begin(), get('a'))).toEqual(read(null));
    bench.letGo();
    expect(bench.end(op)).toMatchObject({ why: { error: { kind: 'WriteConflict' } } });
    bench.run(50);
    expect(bench.locks()).toEqual({});
    expect(bench.value('a')).toBe(null);
  });
});

describe('a one-phase commit', () => {
  test('client:O1 O5 T7 is one request: no lock, one timestamp, and reads stay as they were', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, ONE_PC, put('a'), put('b'));
    bench.do(2, begin(), get('a'));
    const outcome = bench.do(1, commit);
    expect(outcome).toMatchObject(by('1pc'));
    const { startTs, commitTs } = times(outcome);
    expect(commitTs).toBeGreaterThan(startTs);
    expect(bench.log.filter((call) => !call.startsWith('get'))).toEqual(['prewrite a b']);
    expect(bench.do(2, get('b'))).toEqual(read(null));
    expect(bench.do(3, at(commitTs, 'a', 'b'))).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['b', '1'],
        ],
      },
    });
  });

  test('client:O2 O3 over two Regions it is an async commit, or has two phases', () => {
    const bench = new ClientHarness();
    bench.do(3, begin(), get('a'));
    bench.do(1, ONE_PC, put('a'), put('x'), get('b'));
    bench.split('m');
    expect(bench.do(1, commit)).toMatchObject(by('2pc'));
    const both = begin({ onePc: true, asyncCommit: true });
    expect(bench.do(2, both, put('b'), put('y'), commit)).toMatchObject(by('async'));
    expect(bench.do(2, both, put('b'), put('c'), commit)).toMatchObject(by('1pc'));
  });

  test('client:O4 has two phases where the store gives no timestamp', () => {
    const bench = new ClientHarness();
    bench.do(1, begin({ onePc: true, asyncCommit: true }), put('a'));
    const op = bench.begin(2, begin());
    bench.end(op);
    bench.meddle = intercept('prewrite', null, 'hold');
    const ending = bench.begin(1, commit);
    // By the time the prewrite arrives, a read has pushed max_ts beyond max_commit_ts.
    bench.run(2500);
    bench.do(2, rollback, begin(), get('a'));
    bench.letGo();
    expect(bench.end(ending)).toMatchObject(by('2pc'));
    expect(bench.value('a')).toBe('1');
  });

  test('client:O6 that fails has only pessimistic locks to give back', () => {
    const bench = new ClientHarness();
    bench.do(1, ONE_PC, put('a'));
    bench.write({ a: '2' });
    expect(bench.do(1, commit).status).toBe('failed');
    bench.run(50);
    expect(bench.log.filter((call) => call.includes('rollback'))).toEqual([]);
  });
});

describe('reads', () => {
  test('client:N2 a batch asks every Region at the same time, and leaves out what is missing', () => {
    const bench = new ClientHarness(['g', 'p']);
    bench.write({ a: '1', h: '2', q: '3' });
    const from = bench.calls.length;
    const keys = ['q', 'h', 'a', 'b'];
    expect(bench.do(1, begin(), { type: 'read', keys, at: null })).toMatchObject({
      result: {
        pairs: [
          ['a', '1'],
          ['h', '2'],
          ['q', '3'],
        ],
      },
    });
    const asked = bench.calls.slice(from);
    expect(asked.length).toBe(3);
    expect(new Set(asked.map((call) => call.at)).size).toBe(1);
  });

  test('client:N3 a scan takes 256 pairs a call, Region by Region', () => {
    const bench = new ClientHarness(['k300']);
    const keys = Array.from({ length: 400 }, (_, i) => `k${i}`.padEnd(4, '0'));
    bench.write(Object.fromEntries(keys.map((key) => [key, '1'])));
    const outcome = bench.do(1, begin(), scan());
    const pairs =
      outcome.status === 'ok' && outcome.result.type === 'scan' ? outcome.result.pairs : [];
    expect(pairs.map(([key]) => key)).toEqual([...new Set(keys)].toSorted());
    expect(bench.callsOf('scan').every(({ limit }) => limit <= 256)).toBe(true);
    expect(bench.do(1, scan(7))).toMatchObject({ result: { pairs: { length: 7 } } });
  });

  test('client:N4 N5 below the safe point nothing is read, at it everything', () => {
    const bench = new ClientHarness();
    bench.write({ a: '0' });
    bench.do(1, begin());
    bench.run(10);
    bench.write({ a: '1' });
    bench.do(2, begin());
    const safePoint = bench.events.findLast(
      ({ event }) => event.type === 'client/txn-begun',
    )?.event;
    if (safePoint?.type !== 'client/txn-begun') return expect.fail('no transaction');
    bench.do(3, { type: 'gc', safePoint: safePoint.startTs });
    const aborted = { status: 'failed', why: { type: 'aborted-by-gc' } };
    expect(bench.do(1, get('a'))).toMatchObject(aborted);
    expect(bench.do(1, { type: 'read', keys: ['a'], at: null })).toMatchObject(aborted);
    expect(bench.do(1, scan())).toMatchObject(aborted);
    expect(bench.do(2, get('a'))).toEqual(read('1'));
    expect(bench.pdCalls.some(({ type }) => type === 'get-gc-state')).toBe(true);
  });

  test('garbage without a named safe point stays behind the oldest open transaction', () => {
    const bench = new ClientHarness();
    bench.write({ a: '0' });
    bench.do(1, begin());
    bench.run(10);
    bench.write({ a: '1' });
    bench.run(60_000);
    expect(bench.do(2, { type: 'gc', safePoint: null })).toMatchObject(OK);
    expect(bench.do(1, get('a'))).toEqual(read('0'));
    bench.do(1, commit);
    bench.run(6000);
    expect(bench.do(2, { type: 'gc', safePoint: null })).toMatchObject({ result: { deleted: 1 } });
  });
});
