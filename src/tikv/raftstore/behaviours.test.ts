// Tests the behaviors taken from TiKV's own tests that do not need a cluster.
import { expect, test } from 'vitest';
import { KvEngine } from '../kv/engine.ts';
import { SortedMap } from '../../base/sorted-map.ts';
import { CmdEpochChecker, epochNeeds, WRITE_EPOCH_NEEDS } from './cmd-epoch-checker.ts';
import { boundOf } from './key-space.ts';
import { newMessage } from '../raft/message.ts';
import type { Region } from './region.ts';
import { routeWithoutPeer } from './route-raft-message.ts';
import { checkSplit } from './split-check.ts';
import { regionsAfterSplit, type SplitRequest } from './split.ts';

const REGION: Region = {
  id: 1,
  startKey: '',
  endKey: boundOf('raw', 'x'),
  epoch: { confVer: 3, version: 4 },
  peers: [
    { id: 1, storeId: 1, role: 'Voter' },
    { id: 2, storeId: 2, role: 'Voter' },
    { id: 3, storeId: 3, role: 'Learner' },
  ],
};

const splitAt = (key: string, newPeerIds = [11, 12, 13]): SplitRequest => ({
  splitKey: key === '' ? '' : boundOf('raw', key),
  newRegionId: 10,
  newPeerIds,
});

test.each([false, true])(
  'store:S2 a learner stays a learner in every Region after a split, right-derive %s',
  (right) => {
    const parts = regionsAfterSplit(
      REGION,
      [splitAt('g'), { ...splitAt('p'), newRegionId: 20 }],
      right,
    );
    if (typeof parts === 'string') return expect.fail(parts);
    expect(parts.map(({ id }) => id)).toEqual(right ? [10, 20, 1] : [1, 10, 20]);
    for (const part of parts) {
      expect(part.epoch).toEqual({ confVer: 3, version: 6 });
      expect(part.peers.map(({ role }) => role)).toEqual(['Voter', 'Voter', 'Learner']);
    }
  },
);

test.each([
  ['an id for the voters alone', [splitAt('g', [11, 12])]],
  ['no request', []],
  ['an empty key', [splitAt('')]],
  ['keys that do not ascend', [splitAt('p'), splitAt('g')]],
  ['a key outside', [splitAt('y')]],
  ['a good key before a bad one', [splitAt('g'), splitAt('')]],
])('store:S3 a split with %s is refused when it is applied', (_, requests) => {
  expect(regionsAfterSplit(REGION, requests, true)).toBeTypeOf('string');
});

test('store:S4 a Region is not split at its own start', () => {
  const [, right] = regionsAfterSplit(REGION, [splitAt('g')], true) as readonly Region[];
  expect(regionsAfterSplit(right as Region, [splitAt('g')], true)).toBeTypeOf('string');
});

test('store:S9 only commands that depend on a pending epoch change wait for it', () => {
  const checker = new CmdEpochChecker();
  const split = epochNeeds('batch-split');
  const change = epochNeeds('change-peer');
  checker.proposed('batch-split', 5, 7);
  expect(checker.conflict(WRITE_EPOCH_NEEDS, 7)).toBe(5);
  expect(checker.conflict(change, 7)).toBeNull();
  expect(checker.conflict(split, 7)).toBe(5);
  checker.proposed('change-peer', 6, 7);
  expect(checker.conflict(change, 7)).toBe(6);
  checker.wait(5, 70);
  expect(checker.applied(5)).toEqual([70]);
  expect(checker.conflict(WRITE_EPOCH_NEEDS, 7)).toBeNull();
  expect(checker.conflict(split, 7)).toBe(6);
  checker.wait(6, 71);
  expect(checker.leave(8)).toEqual([71]);
  expect(checker.conflict(change, 8)).toBeNull();
});

test.each([
  [7, []],
  [11, [6]],
  [19, [6, 12]],
  [41, [6, 12, 18, 24, 30]],
])('store:S21 %i rows are split before the rows %j', (rows, before) => {
  const pairs = Array.from({ length: rows }, (_, i): [string, string] => [
    `r${String(i).padStart(4, '0')}`,
    '12345',
  ]);
  const kv = new KvEngine({
    default: SortedMap.of(pairs),
    lock: SortedMap.of<string>([]),
    write: SortedMap.of<string>([]),
  });
  const limits = { splitSize: 60, maxSize: 100, splitKeys: 1000, maxKeys: 1000, batch: 5 };
  const region = { ...REGION, endKey: '' };
  const found = checkSplit(kv, region, { limits, size: rows * 10, count: rows });
  expect(found?.keys ?? []).toEqual(before.map((row) => pairs[row]?.[0]));
});

test('store:T5 the tombstone of a later peer keeps an earlier one from being created', () => {
  const peers = [...REGION.peers, { id: 5, storeId: 4, role: 'Voter' } as const];
  const kept = { state: 'Tombstone', region: { ...REGION, peers } } as const;
  const [fromPeer] = REGION.peers;
  if (fromPeer === undefined) return expect.fail('no peers');
  const toPeer = { id: 3, storeId: 4, role: 'Voter' } as const;
  const message = { ...newMessage('MsgRequestVote', 3), term: 9 };
  const envelope = {
    type: 'raft',
    regionId: 1,
    regionEpoch: REGION.epoch,
    fromPeer,
    toPeer,
  } as const;
  const here = { storeId: 4, regions: [] };
  expect(routeWithoutPeer({ ...envelope, message }, kept, here)).toEqual({ type: 'drop' });
  const later = { ...envelope, message, toPeer: { ...toPeer, id: 6 } };
  expect(routeWithoutPeer(later, kept, here)).toMatchObject({ type: 'create' });
});
