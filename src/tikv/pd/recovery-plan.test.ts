// Tests PD's unsafe recovery plans, using handwritten store reports. Test ids name upstream behaviors.
import { expect, test } from 'vitest';
import { firstRegion } from '../raftstore/bootstrap.ts';
import type { Region } from '../raftstore/region.ts';
import { nextStage } from './recovery-plan.ts';
import { bestSurvivor, type Survivor, type Tombstone } from './recovery-reports.ts';

const WHOLE = firstRegion(3);

const part = (id: number, startKey: string, endKey: string, version: number): Region => ({
  ...WHOLE,
  id,
  startKey,
  endKey,
  epoch: { confVer: 1, version },
});

const survivor = (store: number, more: Partial<Survivor> = {}): Survivor => ({
  store,
  region: WHOLE,
  term: 6,
  lastTerm: 6,
  lastIndex: 9,
  applied: 9,
  isForced: false,
  hasCommitMerge: false,
  ...more,
});

function plan(survivors: Survivor[], failed = [2, 3], tombstones: Tombstone[] = [], stores = [1]) {
  let id = 100;
  return nextStage({ survivors, tombstones, stores, failed, newId: () => ++id });
}

test('store:U10 the leader is chosen by newest last term, then by furthest log, and then by being a voter', () => {
  const best = (...logs: [lastTerm: number, lastIndex: number, applied: number][]) =>
    bestSurvivor(
      WHOLE,
      logs.map(([lastTerm, lastIndex, applied], i) =>
        survivor(i + 1, { lastTerm, lastIndex, applied }),
      ),
    )?.store;
  expect(best([1, 10, 4], [2, 9, 8])).toBe(2);
  expect(best([1, 9, 11], [1, 10, 7], [1, 11, 6])).toBe(3);
  const region = { ...WHOLE, peers: WHOLE.peers.with(0, { id: 101, storeId: 1, role: 'Learner' }) };
  expect(bestSurvivor(region, [survivor(1, { region }), survivor(2, { region })])?.store).toBe(2);
});

test('store:U11 a Region that a newer one overlaps is destroyed, and one with a CommitMerge is forced first', () => {
  const old = part(1, '', '', 8);
  const left = part(2, '', 'x', 10);
  const right = part(3, 'x', '', 6);
  const reports = (more: Partial<Survivor>) =>
    [old, left, right].map((region) => survivor(1, { region, ...(region !== old && more) }));
  expect(plan(reports({}))).toEqual({ stage: 'ForceLeader', plans: [{ store: 1, force: [2, 3] }] });
  expect(plan(reports({ isForced: true }))).toEqual({
    stage: 'DemoteFailedVoter',
    plans: [{ store: 1, demote: [2, 3], bury: [1] }],
  });
  expect(
    plan([survivor(1, { region: left }), survivor(1, { region: right, hasCommitMerge: true })]),
  ).toEqual({
    stage: 'ForceLeaderForCommitMerge',
    plans: [{ store: 1, force: [3] }],
  });
});

test('a voter whose replica was removed does not count as a survivor', () => {
  const removed = { store: 2, id: 1 };
  expect(plan([survivor(1)], [3])).toMatchObject({ stage: 'Finished' });
  expect(plan([survivor(1)], [3], [removed], [1, 2])).toMatchObject({
    plans: [{ force: [1], removed: [[1, [2]]] }, { force: [] }],
  });
});

test('a forced leader does not wait for a store that holds another peer than the listed one', () => {
  const peers = WHOLE.peers.with(1, { id: 200, storeId: 2, role: 'Voter' });
  const region = {
    ...WHOLE,
    epoch: { confVer: 4, version: 1 },
    peers: [...peers, { id: 201, storeId: 4, role: 'Voter' } as const],
  };
  expect(
    plan([survivor(1, { region, lastIndex: 12 }), survivor(2)], [3, 4], [], [1, 2]),
  ).toMatchObject({
    plans: [{ force: [1], removed: [[1, [2]]] }, { force: [] }],
  });
});

test('each hole gets an empty Region, unless an old replica holds its keys', () => {
  const middle = survivor(1, { region: part(2, 'f', 'p', 3) });
  expect(plan([middle], [3])).toMatchObject({
    stage: 'CreateEmptyRegion',
    plans: [
      {
        create: [
          { startKey: '', endKey: 'f', epoch: { confVer: 1, version: 1 } },
          { startKey: 'p', endKey: '' },
        ],
      },
    ],
  });
  const regions = [
    { startKey: '', endKey: 'f', epoch: { version: 4 }, peers: [{ storeId: 2 }] },
    { startKey: 'p', endKey: '' },
  ];
  expect(plan([middle, survivor(2)], [3], [], [1, 2])).toMatchObject({
    stage: 'SalvageKeys',
    plans: [{ salvage: [] }, { salvage: [{ from: WHOLE, regions }] }],
  });
  // With a majority, the old Region will apply the split by itself.
  expect(plan([middle, survivor(2), survivor(3)], [], [], [1, 2, 3])).toMatchObject({
    stage: 'SalvageKeys',
    plans: [{ salvage: [] }, { salvage: [] }, { salvage: [] }],
  });
});
