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
const lockWithTimeout = (wait: number, ...keys: string[]): ClientRequest => ({
  type: 'lock',
  keys,
  wait,
});
const lockIfExists = (...keys: string[]): ClientRequest => ({
  type: 'lock',
  keys,
  wait: null,
  onlyIfExists: true,
});
const lockedValues = (...pairs: (readonly [string, string | null])[]) => ({
  status: 'ok',
  result: { type: 'lock', values: pairs },
});
const refusedWith = (kind: string) => ({ status: 'failed', why: { error: { kind } } });

describe('a statement that locks', () => {
  test('client:P3 X1 X2 sorts its keys, locks each once, and starts with the primary’s Region', () => {
    const bench = new ClientHarness(['g', 'p']);
    bench.do(1, PESSIMISTIC, lock('h'));
    bench.do(2, PESSIMISTIC, lock('q', 'h1', 'b', 'a', 'b'));
    const requests = bench.callsOf('acquire-pessimistic-lock').slice(1);
    expect(requests.map(({ keys }) => keys.map(({ key }) => key))).toEqual([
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

  test('client:X2 takes no other lock while it is blocked on the primary', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, PESSIMISTIC, lock('a'));
    bench.do(2, PESSIMISTIC);
    bench.begin(2, lock('a', 'x'));
    bench.run(100);
    expect(bench.locks()).toEqual({ a: 'a' });
  });

  test('client:X3 X4 retries with a new for_update_ts after a write conflict, and reads the newest values', () => {
    const bench = new ClientHarness(['m']);
    bench.write({ a: '0', x: '0' });
    bench.do(1, PESSIMISTIC, get('a'));
    bench.meddle = intercept('acquire-pessimistic-lock', null, 'hold');
    const op = bench.begin(1, lock('a', 'x'));
    bench.run(10);
    bench.meddle = () => null;
    bench.write({ a: '1' });
    bench.letGo();
    expect(bench.end(op)).toEqual(lockedValues(['a', '1'], ['x', '0']));
    const [first = 0, second = 0] = bench
      .callsOf('acquire-pessimistic-lock')
      .map(({ forUpdateTs }) => forUpdateTs);
    expect(second).toBeGreaterThan(first);
    expect(bench.do(1, get('a'))).toMatchObject({ result: { value: '0' } });
  });

  test('client:X5 can fail at once, wait until a timeout, or keep retrying indefinitely', () => {
    const bench = new ClientHarness();
    bench.do(1, PESSIMISTIC, lock('a'));
    const outcomeAndSeconds = (request: ClientRequest) => {
      const from = bench.now;
      return [bench.do(2, request), Math.round((bench.now - from) / 100_000) / 10] as const;
    };
    bench.do(2, PESSIMISTIC);
    expect(outcomeAndSeconds(lockWithTimeout(0, 'a'))).toMatchObject([
      { why: { type: 'lock-not-free', key: 'a' } },
      0,
    ]);
    expect(outcomeAndSeconds(lockWithTimeout(200, 'a'))).toMatchObject([
      { why: { type: 'lock-wait-timeout' } },
      0.2,
    ]);
    const op = bench.begin(2, lock('a'));
    bench.run(5000);
    expect(bench.outcome(op)).toBe(null);
    expect(bench.callsOf('acquire-pessimistic-lock').length).toBeGreaterThan(6);
    bench.do(1, rollback);
    expect(bench.end(op)).toMatchObject(OK);
  });

  test('client:X7 gets the lock first if it is the oldest waiter, and the others follow', () => {
    const bench = new ClientHarness();
    bench.do(1, PESSIMISTIC, lock('a'));
    for (const client of [2, 3]) bench.do(client, PESSIMISTIC);
    const third = bench.begin(3, lock('a'));
    const second = bench.begin(2, lock('a'));
    bench.run(50);
    bench.do(1, put('a', '1'), commit);
    expect(bench.end(second)).toEqual(lockedValues(['a', '1']));
    expect(bench.outcome(third)).toBe(null);
    bench.do(2, rollback);
    expect(bench.end(third)).toMatchObject(OK);
  });

  test('client:X8 X9 gets the whole wait chain if it causes a deadlock, while the others keep waiting', () => {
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

  test('client:X10 fails if it causes a deadlock, and the other statement continues after the rollback', () => {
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

  test('client:X12 X13 releases its own locks when it fails, and keeps the earlier ones', () => {
    const bench = new ClientHarness(['g', 'p']);
    bench.do(1, PESSIMISTIC, lock('h'));
    expect(bench.do(2, PESSIMISTIC, lock('q'))).toEqual(lockedValues(['q', null]));
    expect(bench.do(2, lockWithTimeout(0, 'a', 'h'))).toMatchObject({ status: 'failed' });
    bench.run(20);
    expect(bench.locks()).toEqual({ h: 'h', q: 'q' });
  });

  test('client:X14 X15 with onlyIfExists locks only existing keys, and accepts only one key while there is no primary', () => {
    const bench = new ClientHarness();
    bench.write({ b: '0' });
    expect(bench.do(1, PESSIMISTIC, lockIfExists('a', 'b'))).toMatchObject({
      why: { type: 'no-primary' },
    });
    expect(bench.do(1, lockIfExists('a'))).toEqual(lockedValues(['a', null]));
    expect(bench.do(1, lockIfExists('b'))).toEqual(lockedValues(['b', '0']));
    expect(bench.locks()).toEqual({ b: 'b' });
  });

  test('client:W5 rejects a duplicate insert immediately, whereas an optimistic insert fails at commit', () => {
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
  ])(
    'client:X17 a commit after its lock was lost fails only if another transaction wrote the key: %s',
    (isWritten, end) => {
      const bench = new ClientHarness();
      bench.meddle = intercept('txn-heart-beat', null, 'lose');
      bench.do(1, PESSIMISTIC, lock('a'), put('a'));
      bench.run(5000);
      bench.do(2, PESSIMISTIC, lock('a'), put('a', '2'), isWritten ? commit : rollback);
      expect(bench.do(1, commit)).toMatchObject(end);
    },
  );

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

  test('client:X19 X20 a rollback releases its locks before it returns, and an optimistic rollback sends nothing', () => {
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

describe('lock lifetimes', () => {
  test('client:T1 T2 a lock’s TTL is the transaction’s age plus three seconds, or more for a large transaction', () => {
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

  test('client:T3 T4 T5 heartbeats renew a pessimistic lock as soon as the primary is locked', () => {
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

  test('client:T8 a heartbeat never shortens the TTL', () => {
    const bench = new ClientHarness();
    bench.do(1, PESSIMISTIC, lock('a'));
    const [lockRequest] = bench.callsOf('acquire-pessimistic-lock');
    const { startTs = 0, lockTtl = 0 } = lockRequest ?? {};
    const beat = { type: 'txn-heart-beat', primary: 'a', startTs, adviseTtl: 1 } as const;
    expect(bench.store.ask(beat)).toEqual({ type: 'txn-heart-beat', lockTtl });
  });

  test('client:T6 a first statement that fails leaves no primary and no heartbeat', () => {
    const bench = new ClientHarness(['m']);
    bench.do(2, PESSIMISTIC, lock('x'));
    bench.do(1, PESSIMISTIC, lockWithTimeout(0, 'a', 'x'));
    bench.run(5000);
    expect(bench.callsOf('txn-heart-beat').every(({ primary }) => primary === 'x')).toBe(true);
    bench.do(1, lock('b'));
    expect(bench.locks()).toEqual({ x: 'x', b: 'b' });
  });

  test('client:T7 an optimistic transaction sends heartbeats only above 32 MiB', () => {
    for (const mib of [1, 33]) {
      const bench = new ClientHarness(['m']);
      bench.meddle = intercept('commit', 'a', 'hold');
      bench.do(1, begin(), put('a', 'x'.repeat(mib * 1024 * 1024)));
      bench.begin(1, commit);
      bench.run(3000);
      expect(bench.callsOf('txn-heart-beat').length).toBe(mib === 1 ? 0 : 1);
    }
  });

  test('client:T9 heartbeats stop when the lock is gone, after repeated failures, or at the maximum age', () => {
    // Counts the heartbeats in the first `ms` milliseconds, and in the ten seconds after that.
    const countHeartbeats = (disturb: (bench: ClientHarness) => void, ms: number) => {
      const bench = new ClientHarness([], { 'client.max-backoff': 100, 'client.rpc-timeout': 100 });
      bench.do(1, PESSIMISTIC, lock('a'));
      disturb(bench);
      bench.run(ms);
      const { length } = bench.callsOf('txn-heart-beat');
      bench.run(10_000);
      return [length, bench.callsOf('txn-heart-beat').length - length];
    };
    const removeLock = (bench: ClientHarness) => {
      const [{ startTs } = { startTs: 0 }] = bench.callsOf('acquire-pessimistic-lock');
      bench.store.ask({ type: 'rollback', keys: ['a'], startTs });
    };
    expect(countHeartbeats(removeLock, 3000)).toEqual([1, 0]);
    const [, after] = countHeartbeats(
      (bench) => (bench.meddle = intercept('txn-heart-beat', null, 'lose')),
      60_000,
    );
    expect(after).toBe(0);
    expect(countHeartbeats(() => undefined, 602_000)).toEqual([299, 0]);
  });
});
