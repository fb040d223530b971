// Tests each rule of committing a transaction, and what the client knows when a response is missing.
// (tikv/README.md#ids-in-test-names)
import { describe, expect, test } from 'vitest';
import {
  begin,
  ClientHarness,
  commit,
  del,
  get,
  insert,
  lock,
  intercept,
  put,
  rollback,
  type ClientCall,
} from '../../testing/harness/drivers/client-harness.ts';
import type { RegionError } from '../raftstore/message.ts';

const OK = { status: 'ok' };
const refusedWith = (kind: string) => ({
  status: 'failed',
  why: { type: 'txn-refused', error: { kind } },
});
const BUSY: RegionError = { type: 'ServerIsBusy', reason: '', backoffMs: 0 };
const UNDETERMINED: RegionError = { type: 'UndeterminedResult', why: 'peer-removed' };

describe('two-phase commit', () => {
  test('client:P1 keys are batched by Region, in requests of about 16 KiB', () => {
    const bench = new ClientHarness(['m']);
    const large = 'x'.repeat(9000);
    const puts = ['a', 'b', 'c', 'z'].map((key) => put(key, large));
    expect(bench.do(1, begin(), ...puts, commit)).toMatchObject(OK);
    expect(bench.log.filter((call) => call.startsWith('prewrite'))).toEqual([
      'prewrite a b',
      'prewrite c',
      'prewrite z',
    ]);
  });

  test('client:P2 P4 a key that was inserted and deleted again is only checked, and the next one is the primary', () => {
    const bench = new ClientHarness(['g']);
    bench.meddle = intercept('commit', null, 'hold');
    bench.do(1, begin(), insert('a'), del('a'), put('b'), put('h'));
    bench.begin(1, commit);
    bench.run(50);
    expect(bench.locks()).toEqual({ b: 'b', h: 'b' });
    bench.letGo();
    bench.run(50);
    expect(bench.locks()).toEqual({});
    expect(bench.callsOf('commit').flatMap(({ keys }) => keys)).toEqual(['b', 'h']);
  });

  test('client:P4 that check still rejects a key that already had a value', () => {
    const bench = new ClientHarness();
    bench.write({ a: '0' });
    expect(bench.do(1, begin(), insert('a'), del('a'), put('b'), commit)).toMatchObject(
      refusedWith('AlreadyExist'),
    );
  });

  test('client:P5 P6 inserts that were all deleted commit nothing, but locked keys are still prewritten', () => {
    const bench = new ClientHarness();
    const nothing = { status: 'ok', result: { commitTs: null } };
    expect(bench.do(1, begin(), insert('a'), del('a'), commit)).toMatchObject(nothing);
    bench.meddle = intercept('commit', null, 'hold');
    bench.do(1, begin(), insert('a'), del('a'), lock('b', 'c'));
    bench.begin(1, commit);
    bench.run(50);
    expect(bench.locks()).toEqual({ b: 'b', c: 'b' });
  });

  test('client:P7 prewrites are sent in parallel, so a secondary can be locked before the primary', () => {
    const bench = new ClientHarness(['m']);
    bench.meddle = intercept('prewrite', 'a', 'hold');
    bench.do(1, begin(), put('a'), put('x'));
    bench.begin(1, commit);
    bench.run(50);
    expect(bench.locks()).toEqual({ x: 'a' });
  });

  test('client:P8 P9 the primary’s whole batch commits first, and the other keys commit after the client has its result', () => {
    const bench = new ClientHarness(['m']);
    bench.meddle = intercept('commit', 'x', 'hold');
    expect(bench.do(1, begin(), put('a'), put('b'), put('x'), commit)).toMatchObject(OK);
    expect(bench.callsOf('commit').map(({ keys }) => keys)).toEqual([['a', 'b'], ['x']]);
    expect(bench.locks()).toEqual({ x: 'a' });
    bench.letGo();
    bench.run(50);
    expect(bench.locks()).toEqual({});
  });

  test('client:P10 R2 txnSize is the number of keys in the Region, or the maximum after a split regroups them', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, begin(), put('a'), put('b'), put('x'), put('y'), put('z'), commit);
    expect(bench.callsOf('prewrite').map(({ txnSize }) => txnSize)).toEqual([2, 3]);
    bench.run(50);
    bench.split('y');
    bench.do(1, begin(), put('x'), put('y'), commit);
    const again = bench.callsOf('prewrite').slice(-2);
    expect(again.map(({ mutations, txnSize }) => [mutations.length, txnSize])).toEqual([
      [1, Number.MAX_SAFE_INTEGER],
      [1, Number.MAX_SAFE_INTEGER],
    ]);
  });

  test('client:P11 the client fetches a new commit timestamp if a reader has pushed past the first', () => {
    const bench = new ClientHarness();
    bench.do(1, begin(), put('a'));
    bench.meddle = intercept('commit', null, 'hold');
    const op = bench.begin(1, commit);
    bench.run(50);
    expect(bench.do(2, begin(), get('a'))).toMatchObject({ result: { value: null } });
    bench.letGo();
    expect(bench.end(op)).toMatchObject(OK);
    const [first = 0, second = 0] = bench.callsOf('commit').map(({ commitTs }) => commitTs);
    expect(second).toBeGreaterThan(first);
    expect(bench.do(2, get('a'))).toMatchObject({ result: { value: null } });
  });

  test.each([
    ['another key', 'b', 1000],
    ['an hour and more', 'a', 3_700_000],
  ])('client:P12 a CommitTsExpired error for %s is not retried', (_what, key, laterMs) => {
    const bench = new ClientHarness();
    bench.meddle = ({ request }: ClientCall) => {
      if (request.type !== 'commit') return null;
      const { startTs, commitTs } = request;
      const minCommitTs = commitTs + laterMs * 262_144;
      const error = { kind: 'CommitTsExpired', startTs, commitTs, key, minCommitTs } as const;
      return { answer: { type: 'refused', request: 'commit', errors: [error] } };
    };
    expect(bench.do(1, begin(), put('a'), put('b'), commit)).toMatchObject(
      refusedWith('CommitTsExpired'),
    );
    expect(bench.callsOf('commit').length).toBe(1);
  });

  test('client:P13 P14 P15 a conflict cancels the other prewrites, and those still in flight leave no lock', () => {
    const bench = new ClientHarness(['g', 'p']);
    bench.do(1, begin(), put('a'), put('h'), put('q'));
    bench.write({ h: '2' });
    bench.meddle = intercept('prewrite', 'q', 'hold');
    expect(bench.do(1, commit)).toMatchObject(refusedWith('WriteConflict'));
    bench.run(50);
    expect(bench.locks()).toEqual({});
    bench.letGo();
    bench.run(50);
    expect(bench.locks()).toEqual({});
    expect(bench.value('q')).toBe(null);
  });

  test('client:P17 P18 an empty transaction sends no request, and a finished one cannot commit or roll back', () => {
    const bench = new ClientHarness();
    expect(bench.do(1, begin(), commit)).toMatchObject({ result: { commitTs: null } });
    expect(bench.calls).toEqual([]);
    const over = { status: 'failed', why: { type: 'no-transaction' } };
    expect(bench.do(1, commit)).toMatchObject(over);
    expect(bench.do(1, rollback)).toMatchObject(over);
  });

  test('client:P19 a prewrite that may have been executed is marked as a retry, even after a split', () => {
    const bench = new ClientHarness();
    bench.do(1, begin(), put('a'), put('x'));
    let lost = 0;
    bench.meddle = () => {
      if (lost++ > 0) return null;
      bench.split('m');
      return 'mute';
    };
    expect(bench.do(1, commit)).toMatchObject(OK);
    expect(bench.callsOf('prewrite').map(({ isRetryRequest }) => isRetryRequest)).toEqual([
      false,
      true,
      true,
      true,
    ]);
  });

  test('client:P20 of two transactions that lock the same keys in opposite order, exactly one fails', () => {
    const bench = new ClientHarness(['m']);
    const isFirst = ({ client, request }: ClientCall) =>
      request.type === 'prewrite' && request.mutations[0]?.key === (client === 1 ? 'x' : 'a');
    bench.do(1, begin(), put('a'), put('x'));
    bench.do(2, begin(), put('a'), put('x'));
    bench.meddle = (call) => (isFirst(call) ? 'hold' : null);
    const ops = [bench.begin(1, commit), bench.begin(2, commit)];
    bench.run(20);
    expect(Object.keys(bench.locks())).toEqual(['a', 'x']);
    bench.letGo();
    const ends = ops.map((op) => bench.end(op).status);
    expect(ends.toSorted()).toEqual(['failed', 'ok']);
  });
});

describe('without an answer', () => {
  const twoRegionWrites = [begin(), put('a'), put('x')];

  test('client:U1 U12 an unanswered commit of the primary is undetermined, and still takes effect if it arrives late', () => {
    const bench = new ClientHarness(['m']);
    bench.meddle = intercept('commit', 'a', 'hold');
    expect(bench.do(1, ...twoRegionWrites, commit)).toMatchObject({
      status: 'undetermined',
      why: { type: 'primary-unanswered', primary: 'a' },
    });
    expect(bench.callsOf('rollback')).toEqual([]);
    expect(bench.locks()).toEqual({ a: 'a', x: 'a' });
    bench.letGo();
    bench.run(50);
    expect(bench.value('a')).toBe('1');
  });

  test('client:U2 U3 the response to a retried commit decides between success and failure', () => {
    for (const isRolledBack of [false, true]) {
      const bench = new ClientHarness(['m']);
      bench.meddle = intercept('commit', 'a', 'lose');
      const op = bench.begin(1, begin());
      for (const request of [put('a'), put('x')]) bench.do(1, request);
      const committed = bench.begin(1, commit);
      bench.run(isRolledBack ? 4000 : 100);
      if (isRolledBack) bench.do(2, begin(), get('a'));
      bench.meddle = () => null;
      expect(bench.end(committed)).toMatchObject(
        isRolledBack ? refusedWith('TxnLockNotFound') : OK,
      );
      expect(bench.outcome(op)).toMatchObject(OK);
    }
  });

  test('client:U4 U5 Region errors are definite failures, unless an earlier call was lost', () => {
    for (const isLost of [true, false]) {
      const bench = new ClientHarness(['m']);
      let first = isLost;
      bench.meddle = (call) => {
        if (call.request.type !== 'commit') return null;
        const how = first ? 'lose' : { refuse: BUSY };
        first = false;
        return how;
      };
      expect(bench.do(1, ...twoRegionWrites, commit).status).toBe(
        isLost ? 'undetermined' : 'failed',
      );
      bench.run(100);
      expect(bench.locks()).toEqual(isLost ? { a: 'a', x: 'a' } : {});
    }
  });

  test('client:U6 UndeterminedResult makes the outcome undetermined only if the call could have committed', () => {
    const statusOf = (type: 'commit' | 'prewrite', mode: object) => {
      const bench = new ClientHarness();
      let refusals = 0;
      bench.meddle = ({ request }) =>
        request.type === type && refusals++ === 0 ? { refuse: UNDETERMINED } : null;
      return bench.do(1, begin(mode), put('a'), commit).status;
    };
    expect(statusOf('commit', {})).toBe('undetermined');
    expect(statusOf('prewrite', { asyncCommit: true })).toBe('undetermined');
    expect(statusOf('prewrite', { onePc: true })).toBe('undetermined');
    expect(statusOf('prewrite', {})).toBe('ok');
  });

  test('client:U8 an unanswered commit of a secondary still counts as success', () => {
    const bench = new ClientHarness(['m']);
    bench.meddle = intercept('commit', 'x', 'lose');
    expect(bench.do(1, ...twoRegionWrites, commit)).toMatchObject(OK);
  });

  test('client:U9 U10 an unanswered prewrite fails and is cleaned up, but is undetermined in an async commit', () => {
    for (const mode of [{}, { asyncCommit: true } as const]) {
      const bench = new ClientHarness(['m']);
      bench.meddle = intercept('prewrite', 'x', 'mute');
      const outcome = bench.do(1, begin(mode), put('a'), put('x'), commit);
      bench.run(100);
      const isAsync = 'asyncCommit' in mode;
      expect(outcome.status).toBe(isAsync ? 'undetermined' : 'failed');
      expect(bench.locks()).toEqual(isAsync ? { a: 'a', x: 'a' } : {});
    }
  });

  test('client:U11 an async commit with a conflict fails definitely, even if another prewrite is unanswered', () => {
    const bench = new ClientHarness(['m']);
    bench.do(1, begin({ asyncCommit: true }), put('a'), put('x'));
    bench.write({ x: '2' });
    bench.meddle = intercept('prewrite', 'a', 'lose');
    expect(bench.do(1, commit)).toMatchObject(refusedWith('WriteConflict'));
  });
});
