// Tests how a client handles Regions that are not where it expects them. (tikv/README.md#ids-in-test-names)
import { expect, test } from 'vitest';
import {
  begin,
  ClientHarness,
  commit,
  get,
  intercept,
  put,
} from '../../testing/harness/drivers/client-harness.ts';
import type { RegionError } from '../raftstore/message.ts';

const OK = { status: 'ok' };
const lookUps = (bench: ClientHarness) =>
  bench.pdCalls.filter(({ type }) => type === 'get-region').length;

test('client:R1 if a store’s error lists the new Regions, the client retries at once without asking PD', () => {
  const bench = new ClientHarness();
  bench.do(1, begin(), get('a'));
  bench.split('m');
  const lookUpsBefore = lookUps(bench);
  const from = bench.now;
  expect(bench.do(1, get('x'))).toMatchObject(OK);
  expect(lookUps(bench)).toBe(lookUpsBefore);
  expect(bench.now - from).toBeLessThanOrEqual(4000);
});

test('client:R2 keys that are still in one Region are resent as the same batch', () => {
  const bench = new ClientHarness();
  bench.do(1, begin(), put('a'), put('b'));
  bench.do(2, begin(), get('a'));
  bench.do(1, get('a1'));
  bench.split('m');
  expect(bench.do(1, commit)).toMatchObject(OK);
  expect(bench.log.filter((call) => call.startsWith('prewrite'))).toEqual([
    'prewrite a b',
    'prewrite a b',
  ]);
  expect(bench.callsOf('prewrite').map(({ txnSize }) => txnSize)).toEqual([2, 2]);
});

test('client:R3 after a split, the primary’s batch commits first, and the rest commit before the client returns', () => {
  const bench = new ClientHarness();
  bench.do(1, begin(), put('a'), put('h'), put('x'));
  bench.meddle = intercept('commit', null, 'hold');
  const op = bench.begin(1, commit);
  bench.run(50);
  bench.split('g');
  bench.split('m');
  bench.letGo();
  expect(bench.end(op)).toMatchObject(OK);
  expect(bench.callsOf('commit').map(({ keys }) => keys)).toEqual([
    ['a', 'h', 'x'],
    ['a'],
    ['h'],
    ['x'],
  ]);
  expect(bench.locks()).toEqual({});
});

test('client:R4 the client follows a leader hint at once, and tries each replica if there is no hint', () => {
  const bench = new ClientHarness();
  const [, second, third] = bench.regions[0]?.peers ?? [];
  const answers: RegionError[] = [
    { type: 'NotLeader', regionId: 1, leader: third ?? null },
    { type: 'NotLeader', regionId: 1, leader: null },
  ];
  bench.meddle = () => {
    const refuse = answers.shift();
    return refuse === undefined ? null : { refuse };
  };
  expect(bench.do(1, begin(), get('a'))).toMatchObject(OK);
  expect(bench.calls.map(({ to }) => to)).toEqual(['s1', 's3', `s${second?.storeId}`]);
  expect((bench.calls[1]?.at ?? 0) - (bench.calls[0]?.at ?? 0)).toBe(2000);
});

test('client:R5 if a store is unreachable, the client succeeds through the next one', () => {
  const bench = new ClientHarness();
  bench.meddle = ({ to }) => (to === 's1' ? 'unreachable' : null);
  expect(bench.do(1, begin(), put('a'), commit)).toMatchObject(OK);
  expect(bench.value('a')).toBe('1');
});

test('client:R6 if a store’s epoch is older than the cached one, the client retries without asking PD', () => {
  const bench = new ClientHarness();
  const [region] = bench.regions;
  if (region === undefined) return expect.fail('no Region');
  const old = { ...region, epoch: { confVer: 1, version: 0 } };
  let refused = 0;
  bench.meddle = () =>
    refused++ === 0 ? { refuse: { type: 'EpochNotMatch', currentRegions: [old] } } : null;
  expect(bench.do(1, begin(), get('a'))).toMatchObject(OK);
  expect(lookUps(bench)).toBe(1);
});

test('client:R8 the client retries after ServerIsBusy and MaxTimestampNotSynced', () => {
  const bench = new ClientHarness();
  let n = 0;
  bench.meddle = ({ request }) => {
    if (request.type !== 'prewrite') return null;
    n += 1;
    if (n === 1) return { refuse: { type: 'ServerIsBusy', reason: '', backoffMs: 0 } };
    const error = { kind: 'MaxTimestampNotSynced', startTs: request.startTs } as const;
    return n === 2 ? { answer: { type: 'refused', request: 'prewrite', errors: [error] } } : null;
  };
  expect(bench.do(1, begin({ asyncCommit: true }), put('a'), commit)).toMatchObject({
    result: { path: 'async' },
  });
});
