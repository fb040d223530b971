// Tests pessimistic transactions: what a statement waits for, what it releases when it fails, and how long locks live.
// (tikv/README.md#ids-in-test-names)
import { describe, expect, test } from 'vitest';
import {
  begin,
  ClientHarness,
  commit,
  get,
  insert,
  lock,
  intercept,
  put,
  rollback,
} from '../../testing/harness/drivers/client-harness.ts';
import type { ClientRequest } from './request.ts';

const OK = { status: 'ok' };
const PESSIMISTIC = begin({ pessimistic: true });
const limited = (wait: number, ...keys: string[]): ClientRequest => ({ type: 'lock', keys, wait });
const ifExists = (...keys: string[]): ClientRequest => ({
  type: 'lock',
  keys,
  wait: null,
  onlyIfExists: true,
});
const values = (...pairs: (readonly [string, string | null])[]) => ({
  status: 'ok',
  result: { type: 'lock', values: pairs },
});
const refusedWith = (kind: string) => ({ status: 'failed', why: { error: { kind } } });

describe('a statement that locks', () => {
  test('client:P3 X1 X2 sorts its keys, takes each once, and the Region of its primary first', () => {
    const bench = new ClientHarness(['g', 'p']);
    bench.do(1, PESSIMISTIC, lock('h'));
    bench.do(2, PESSIMISTIC, lock('q', 'h1', 'b', 'a', 'b'));
    const asked = bench.callsOf('acquire-pessimistic-lock').slice(1);
    expect(asked.map(({ keys }) => keys.map(({ key }) => key))).toEqual([
      ['a', 'b'],
      ['h1'],
      ['q'],
    ]);
    expect(bench.locks()).toEqual({ h: 'h', a: 'a', b: 'a', h1: 'a', q: 'a' });
    bench.do(2, lock('a', 'c'));
    expect(bench.callsOf('acquire-pessimistic-lock').at(-1)?.keys).toEqual([
      { key: 'c', shouldNotExist: false },
    ]);
    bench.do(2, put('z'), commit);
    expect(bench.callsOf('prewrite')[0]?.primary).toBe('a');
  });

  test('client:X2 blocked at the primary, it holds nothing elsewhere', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, PESSIMISTIC, lock('a'));
    bench.do(2, PESSIMISTIC);
    bench.begin(2, lock('a', 'x'));
    bench.run(100);
    expect(bench.locks()).toEqual({ a: 'a' });
  });

  test('client:X3 X4 takes a new for_update_ts where somebody was quicker, and reads the newest values', () => {
    const bench = new ClientHarness(['m']);
    bench.write({ a: '0', x: '0' });
    bench.do(1, PESSIMISTIC, get('a'));
    bench.meddle = intercept('acquire-pessimistic-lock', null, 'hold');
    const op = bench.begin(1, lock('a', 'x'));
    bench.run(10);
    bench.meddle = () => null;
    bench.write({ a: '1' });
    bench.letGo();
    expect(bench.end(op)).toEqual(values(['a', '1'], ['x', '0']));
    const [first = 0, second = 0] = bench
      .callsOf('acquire-pessimistic-lock')
      .map(({ forUpdateTs }) => forUpdateTs);
    expect(second).toBeGreaterThan(first);
    expect(bench.do(1, get('a'))).toMatchObject({ result: { value: '0' } });
  });

  test('client:X5 waits not at all, for a while, or in turns for ever', () => {
    const bench = new ClientHarness();
    bench.do(1, PESSIMISTIC, lock('a'));
    const ended = (request: ClientRequest) => {
      const from = bench.now;
      return [bench.do(2, request), Math.round((bench.now - from) / 100_000) / 10] as const;
    };
    bench.do(2, PESSIMISTIC);
    expect(ended(limited(0, 'a'))).toMatchObject([{ why: { type: 'lock-not-free', key: 'a' } }, 0]);
    expect(ended(limited(200, 'a'))).toMatchObject([{ why: { type: 'lock-wait-timeout' } }, 0.2]);
    const op = bench.begin(2, lock('a'));
    bench.run(5000);
    expect(bench.outcome(op)).toBe(null);
    expect(bench.callsOf('acquire-pessimistic-lock').length).toBeGreaterThan(6);
    bench.do(1, rollback);
    expect(bench.end(op)).toMatchObject(OK);
  });

  test('client:X7 the oldest waiter goes on at once, the others soon after', () => {
    const bench = new ClientHarness();
    bench.do(1, PESSIMISTIC, lock('a'));
    for (const client of [2, 3]) bench.do(client, PESSIMISTIC);
    const third = bench.begin(3, lock('a'));
    const second = bench.begin(2, lock('a'));
    bench.run(50);
    bench.do(1, put('a', '1'), commit);
    expect(bench.end(second)).toEqual(values(['a', '1']));
    expect(bench.outcome(third)).toBe(null);
    bench.do(2, rollback);
    expect(bench.end(third)).toMatchObject(OK);
  });

  test('client:X8 X9 who closes a circle is told all of it; the others wait on', () => {
    const bench = new ClientHarness();
    for (const [client, key] of [
      [1, 'a'],
      [2, 'b'],
      [3, 'c'],
    ] as const)
      bench.do(client, PESSIMISTIC, lock(key));
    const waiting = [bench.begin(1, lock('b')), bench.begin(2, lock('c'))];
    bench.run(10);
    const from = bench.now;
    expect(bench.do(3, lock('a'))).toMatchObject({
      why: {
        error: { kind: 'Deadlock', waitChain: [{ key: 'b' }, { key: 'c' }, { key: 'a' }] },
      },
    });
    expect(bench.now - from).toBeLessThan(10_000);
    expect(waiting.map(bench.outcome)).toEqual([null, null]);
    bench.do(3, rollback);
    expect(bench.end(waiting[1] ?? 0)).toMatchObject(OK);
  });

  test('client:X10 a circle that the statement closed by itself is opened, and the statement runs again', () => {
    const bench = new ClientHarness(['m']);
    for (const client of [1, 2]) bench.do(client, PESSIMISTIC, lock(`own${client}`));
    // Client 1 locks x and waits for a, while client 2 holds a and requests x.
    bench.do(2, lock('a'));
    const first = bench.begin(1, lock('a', 'x'));
    bench.run(20);
    expect(Object.keys(bench.locks())).toContain('x');
    const second = bench.begin(2, lock('x'));
    bench.run(20);
    const ends = [first, second].map((op) => bench.outcome(op)?.status ?? 'waits');
    expect(ends).toEqual(['waits', 'failed']);
    bench.do(2, rollback);
    expect(bench.end(first)).toMatchObject(OK);
  });

  test('client:X12 X13 gives its own locks back when it fails, and keeps the earlier ones', () => {
    const bench = new ClientHarness(['g', 'p']);
    bench.do(1, PESSIMISTIC, lock('h'));
    expect(bench.do(2, PESSIMISTIC, lock('q'))).toEqual(values(['q', null]));
    expect(bench.do(2, limited(0, 'a', 'h'))).toMatchObject({ status: 'failed' });
    bench.run(20);
    expect(bench.locks()).toEqual({ h: 'h', q: 'q' });
  });

  test('client:X14 X15 locks only what exists, and then only one key as the first', () => {
    const bench = new ClientHarness();
    bench.write({ b: '0' });
    expect(bench.do(1, PESSIMISTIC, ifExists('a', 'b'))).toMatchObject({
      why: { type: 'no-primary' },
    });
    expect(bench.do(1, ifExists('a'))).toEqual(values(['a', null]));
    expect(bench.do(1, ifExists('b'))).toEqual(values(['b', '0']));
    expect(bench.locks()).toEqual({ b: 'b' });
  });

  test('client:W5 an insert is refused at the lock, an optimistic one at its commit', () => {
    const bench = new ClientHarness();
    bench.write({ a: '0' });
    expect(bench.do(1, PESSIMISTIC, insert('a'))).toMatchObject(refusedWith('AlreadyExist'));
    expect(bench.do(1, insert('b'), commit)).toMatchObject(OK);
    expect(bench.do(2, begin(), insert('a'))).toMatchObject(OK);
    expect(bench.do(2, commit)).toMatchObject(refusedWith('AlreadyExist'));
    expect(bench.value('b')).toBe('1');
  });
});

describe('the end of a pessimistic transaction', () => {
  test.each([
    [true, refusedWith('PessimisticLockNotFound')],
    [false, OK],
  ])('client:X17 its lock was lost; somebody has written: %s', (isWritten, end) => {
    const bench = new ClientHarness();
    bench.meddle = intercept('txn-heart-beat', null, 'lose');
    bench.do(1, PESSIMISTIC, lock('a'), put('a'));
    bench.run(5000);
    bench.do(2, PESSIMISTIC, lock('a'), put('a', '2'), isWritten ? commit : rollback);
    expect(bench.do(1, commit)).toMatchObject(end);
  });

  test('client:X18 a key that was only locked makes older writers fail, and has no new version', () => {
    const bench = new ClientHarness();
    bench.write({ a: '0' });
    bench.do(2, begin(), put('a', '2'));
    bench.do(1, PESSIMISTIC, lock('a'), commit);
    expect(
      bench
        .callsOf('prewrite')
        .at(-1)
        ?.mutations.map(({ op }) => op),
    ).toEqual(['Lock']);
    expect(bench.do(2, commit)).toMatchObject(refusedWith('WriteConflict'));
    expect(bench.value('a')).toBe('0');
  });

  test('client:X19 X20 a rollback has given the locks back when it ends; an optimistic one sends nothing', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, PESSIMISTIC, lock('a', 'x'));
    bench.do(2, begin(), put('a', '2'));
    const op = bench.begin(2, commit);
    bench.run(200);
    expect(bench.outcome(op)).toBe(null);
    bench.do(1, rollback);
    expect(bench.callsOf('pessimistic-rollback').length).toBe(2);
    expect(bench.end(op)).toMatchObject(OK);
    const calls = bench.calls.length;
    bench.do(3, begin(), put('z'), rollback);
    expect(bench.calls.length).toBe(calls);
  });
});

describe('lifetimes', () => {
  test('client:T1 T2 a lock lives three seconds, longer in a large transaction, beside its age', () => {
    const mib = 1024 * 1024;
    const ttl = (bytes: number) => {
      const bench = new ClientHarness();
      bench.do(1, begin());
      bench.run(500);
      bench.do(1, put('a', 'x'.repeat(bytes)), commit);
      return (bench.callsOf('prewrite')[0]?.lockTtl ?? 0) - 500;
    };
    expect([1, mib, 4 * mib, 10 * mib].map(ttl).map((ms) => Math.round(ms / 1000))).toEqual([
      3, 6, 12, 19,
    ]);
  });

  test('client:T3 T4 T5 a pessimistic lock is renewed from the moment the primary has it', () => {
    const bench = new ClientHarness(['m']);
    bench.do(2, PESSIMISTIC, lock('x'));
    bench.do(1, PESSIMISTIC);
    bench.run(1000);
    bench.begin(1, lock('a', 'x'));
    bench.run(6500);
    const [first] = bench
      .callsOf('acquire-pessimistic-lock')
      .filter(({ primary }) => primary === 'a');
    expect(Math.round((first?.lockTtl ?? 0) / 100)).toBe(50);
    const later = bench.callsOf('acquire-pessimistic-lock').at(-1);
    expect(later?.lockTtl).toBeGreaterThan(10_000);
    const beats = bench.callsOf('txn-heart-beat').filter(({ primary }) => primary === 'a');
    expect(beats.map(({ adviseTtl }) => Math.round(adviseTtl / 1000))).toEqual([7, 9, 11]);
  });

  test('client:T8 a heartbeat takes nothing away', () => {
    const bench = new ClientHarness();
    bench.do(1, PESSIMISTIC, lock('a'));
    const [asked] = bench.callsOf('acquire-pessimistic-lock');
    const { startTs = 0, lockTtl = 0 } = asked ?? {};
    const beat = { type: 'txn-heart-beat', primary: 'a', startTs, adviseTtl: 1 } as const;
    expect(bench.store.ask(beat)).toEqual({ type: 'txn-heart-beat', lockTtl });
  });

  test('client:T6 a first statement that fails leaves no primary and no heartbeat', () => {
    const bench = new ClientHarness(['m']);
    bench.do(2, PESSIMISTIC, lock('x'));
    bench.do(1, PESSIMISTIC, limited(0, 'a', 'x'));
    bench.run(5000);
    expect(bench.callsOf('txn-heart-beat').every(({ primary }) => primary === 'x')).toBe(true);
    bench.do(1, lock('b'));
    expect(bench.locks()).toEqual({ x: 'x', b: 'b' });
  });

  test('client:T7 an optimistic transaction has heartbeats from 32 MiB on', () => {
    for (const mib of [1, 33]) {
      const bench = new ClientHarness(['m']);
      bench.meddle = intercept('commit', 'a', 'hold');
      bench.do(1, begin(), put('a', 'x'.repeat(mib * 1024 * 1024)));
      bench.begin(1, commit);
      bench.run(3000);
      expect(bench.callsOf('txn-heart-beat').length).toBe(mib === 1 ? 0 : 1);
    }
  });

  test('client:T9 heartbeats end with the lock, with their patience, and with age', () => {
    const beats = (how: (bench: ClientHarness) => void, ms: number) => {
      const bench = new ClientHarness([], { 'client.max-backoff': 100, 'client.rpc-timeout': 100 });
      bench.do(1, PESSIMISTIC, lock('a'));
      how(bench);
      bench.run(ms);
      const { length } = bench.callsOf('txn-heart-beat');
      bench.run(10_000);
      return [length, bench.callsOf('txn-heart-beat').length - length];
    };
    const isGone = (bench: ClientHarness) => {
      const [{ startTs } = { startTs: 0 }] = bench.callsOf('acquire-pessimistic-lock');
      bench.store.ask({ type: 'rollback', keys: ['a'], startTs });
    };
    expect(beats(isGone, 3000)).toEqual([1, 0]);
    const [, after] = beats(
      (bench) => (bench.meddle = intercept('txn-heart-beat', null, 'lose')),
      60_000,
    );
    expect(after).toBe(0);
    expect(beats(() => undefined, 602_000)).toEqual([299, 0]);
  });
});
