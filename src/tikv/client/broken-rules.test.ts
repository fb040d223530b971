// Tests how clients behave when one of their safety rules is disabled. Randomized fault tests check that each case is
// detected.
import { expect, test } from 'vitest';
import {
  begin,
  ClientHarness,
  commit,
  get,
  intercept,
  put,
} from '../../testing/harness/drivers/client-harness.ts';

/** Disables the rule, and has client 1 write `a` (the primary) and `x`, in two Regions. */
function benchWith(rule: string): ClientHarness {
  const bench = new ClientHarness(['m']);
  bench.write({ a: '0', x: '0' });
  bench.broken.rules = [rule];
  bench.do(1, begin(), put('a'), put('x'));
  return bench;
}

test('M21 commits the other keys before the primary', () => {
  const bench = benchWith('mut:M21');
  bench.meddle = intercept('commit', 'a', 'hold');
  bench.begin(1, commit);
  bench.run(50);
  expect(bench.locks()).toEqual({ a: 'a' });
});

test('M22 commits at a timestamp below a read that preceded the prewrite', () => {
  const bench = benchWith('txn/commit-ts-after-prewrite');
  bench.meddle = intercept('prewrite', null, 'hold');
  const op = bench.begin(1, commit);
  bench.run(20);
  const begun = bench.do(2, begin());
  expect(bench.do(2, get('a'))).toMatchObject({ result: { value: '0' } });
  bench.letGo();
  const startTs = begun.status === 'ok' && begun.result.type === 'begin' && begun.result.startTs;
  const ended = bench.end(op);
  const commitTs = ended.status === 'ok' && ended.result.type === 'commit' && ended.result.commitTs;
  expect(commitTs).toBeLessThan(startTs as number);
});

test('M23 rolls back a key whose primary is committed', () => {
  const bench = benchWith('mut:M23');
  bench.meddle = intercept('commit', 'x', 'lose');
  expect(bench.do(1, commit)).toMatchObject({ status: 'ok' });
  bench.run(4000);
  expect(bench.do(2, begin(), get('x'))).toMatchObject({ result: { value: '0' } });
  expect(bench.callsOf('check-txn-status')).toEqual([]);
});

test('M24 runs GC without resolving locks, and M28 runs it without waiting for readers', () => {
  for (const [rule, scans, behindReaders] of [
    ['mut:M24', false, true],
    ['mut:M28', true, false],
  ] as const) {
    const bench = benchWith(rule);
    expect(bench.do(2, { type: 'gc', safePoint: null })).toMatchObject({ status: 'ok' });
    expect(bench.callsOf('scan-lock').length > 0).toBe(scans);
    const pdCall = bench.pdCalls.find(({ type }) => type === 'advance-txn-safe-point');
    expect(pdCall).toMatchObject({ behindReaders });
  }
});
