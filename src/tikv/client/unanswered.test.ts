// Tests what a client reports after a request goes unanswered, with and without each fix.
import { expect, test } from 'vitest';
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
} from '../../testing/harness/drivers/client-harness.ts';
import type { TxnMode } from './request.ts';

const CERTAIN = 'client/certain-outcome';

/** Drops the single prewrite of `a` and `x`, or its response, and splits their Region before the retry. */
function splitAfter(how: 'mute' | 'lose', mode: TxnMode, broken: readonly string[] = []) {
  const bench = new ClientHarness();
  bench.broken.rules = broken;
  bench.do(1, begin(mode), put('a'), put('x'));
  bench.meddle = intercept('prewrite', null, how);
  const op = bench.begin(1, commit);
  bench.run(50);
  bench.split('m');
  bench.meddle = () => null;
  return { bench, op };
}

test.each([{ asyncCommit: true }, { onePc: true }, { asyncCommit: true, onePc: true }] as const)(
  'giving up after a split leaves %j undetermined, and rolls nothing back',
  (mode) => {
    for (const broken of [[], [CERTAIN]]) {
      const { bench, op } = splitAfter('mute', mode, broken);
      bench.meddle = ({ region }) => (region.epoch.version > 1 ? 'unreachable' : null);
      expect(bench.end(op).status).toBe(broken.length === 0 ? 'undetermined' : 'failed');
      bench.run(50);
      expect(bench.callsOf('rollback').length > 0).toBe(broken.length > 0);
    }
  },
);

test('a one-phase commit that was lost falls back to two phases after a split', () => {
  const { bench, op } = splitAfter('lose', { onePc: true });
  expect(bench.end(op)).toMatchObject({ status: 'ok', result: { path: '2pc' } });
  expect(bench.value('a')).toBe('1');
});

test('a rejected commit is undetermined if GC has removed the primary’s commit record', () => {
  const bench = new ClientHarness();
  bench.do(1, begin(), put('a'));
  bench.meddle = intercept('commit', 'a', 'mute');
  const op = bench.begin(1, commit);
  bench.run(50);
  bench.meddle = ({ client }) => (client === 1 ? 'lose' : null);
  bench.write({ a: '2' });
  const now = bench.do(2, begin());
  const safePoint = now.status === 'ok' && now.result.type === 'begin' ? now.result.startTs : 0;
  expect(bench.do(3, { type: 'gc', safePoint })).toMatchObject({ result: { deleted: 1 } });
  bench.meddle = () => null;
  expect(bench.end(op).status).toBe('undetermined');
});

test('an async commit whose check fails in another Region cannot be committed by a reader', () => {
  for (const broken of [[], [CERTAIN]]) {
    const bench = new ClientHarness(['m']);
    bench.broken.rules = broken;
    bench.write({ x: '0' });
    bench.meddle = intercept('rollback', null, 'lose');
    const requests = [begin({ asyncCommit: true }), put('a'), insert('x'), del('x'), commit];
    expect(bench.do(1, ...requests).status).toBe('failed');
    bench.run(4000);
    const value = broken.length === 0 ? null : '1';
    expect(bench.do(2, begin(), get('a'))).toMatchObject({ result: { value } });
  }
});

test.each([commit, rollback])('$type releases a lock whose answer was lost', (end) => {
  for (const broken of [[], ['client/release-unanswered-locks']]) {
    const bench = new ClientHarness(['m']);
    bench.broken.rules = broken;
    bench.do(1, begin({ pessimistic: true }), lock('a'));
    bench.meddle = (call) =>
      intercept('acquire-pessimistic-lock', 'x', 'mute')(call) ??
      intercept('pessimistic-rollback', 'x', 'unreachable')(call);
    expect(bench.do(1, lock('x')).status).toBe('failed');
    bench.run(60_000);
    bench.meddle = () => null;
    expect(bench.do(1, end).status).toBe('ok');
    bench.run(50);
    bench.do(2, begin({ pessimistic: true }), { type: 'lock', keys: ['x'], wait: 0 });
    const hasMetLock = bench.events.some(({ event }) => event.type === 'client/lock-met');
    expect(hasMetLock).toBe(broken.length > 0);
  }
});
