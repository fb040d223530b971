// Tests that installing a snapshot gives a store the versions that the leader had at the time. The journal does not list
// them.

import { beforeEach, expect, test } from 'vitest';
import {
  regionFromSpec,
  HandJournal,
  type RegionSpec,
} from '../../testing/fixtures/hand-journal.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { worldOf } from '../../testing/fixtures/world-of.ts';

const STORES = [1, 2, 3, 4];
const SPEC: RegionSpec = {
  id: 1,
  from: null,
  to: null,
  stores: [1, 2, 3],
  leader: 1,
  term: 6,
  last: 9,
};
const WHOLE = regionFromSpec(SPEC);
const LEFT = regionFromSpec({ ...SPEC, id: 2, to: 'm', version: 5 });
const RIGHT = regionFromSpec({ ...SPEC, from: 'm', version: 5 });

let journal: HandJournal;
beforeEach(() => {
  journal = new HandJournal({ stores: STORES.length, regions: [SPEC] });
  for (const store of ['s1', 's2', 's3']) write(store, 1, 'ann', 'old');
});

function write(node: NodeId, region: number, key: string, shortValue: string): void {
  const commitTs = journal.records.length;
  const row = { commitTs, startTs: commitTs, writeType: 'Put', gcFence: null, shortValue } as const;
  const flags = { protected: false, overlappedRollback: false };
  journal.tell(node, { type: 'mvcc/write-written', region, key, ...row, ...flags });
}

function split(node: NodeId): void {
  const parts = { from: WHOLE, regions: [LEFT, RIGHT], skipped: [] };
  journal.tell(node, { type: 'raftstore/region-split', region: 1, index: 10, ...parts });
  journal.begin({ ...SPEC, id: 2, to: 'm', version: 5, last: 5 }, [Number(node.slice(1))]);
}

function generateSnapshot({ id: region }: Region): void {
  const size = { keys: 0, bytes: 0 };
  journal.tell('s1', {
    type: 'raftstore/snapshot-generated',
    region,
    to: 0,
    index: 9,
    term: 6,
    ...size,
  });
}

function installSnapshot(node: NodeId, to: Region): void {
  const peer = to.peers[0]?.id ?? 0;
  const raftState = { peer, term: 6, vote: 0, commit: 9, applied: 9, firstIndex: 10, lastIndex: 9 };
  journal.tell(node, { type: 'raftstore/peer-started', region: to, ...raftState, log: [] });
  const snapshot = { to, index: 9, term: 6, state: 0 };
  journal.tell(node, { type: 'raftstore/snapshot-installed', region: to.id, ...snapshot });
}

/** Lists a store's keys, each with its Region and newest value. */
function cardsOn(store: NodeId): [string, number, string | null | undefined][] {
  const world = worldOf(journal);
  const rows = world.transactions.versions[store] ?? [];
  return rows.map(({ key, region, writes }) => [key, region, writes[0]?.shortValue]);
}

test('a store that left a Region, and comes back after its split, has what the snapshot holds', () => {
  journal.tell('s3', { type: 'raftstore/peer-destroyed', region: 1, peer: 13, reason: 'removed' });
  expect(cardsOn('s3')).toEqual([]);
  for (const store of ['s1', 's2']) split(store);
  for (const store of ['s1', 's2']) write(store, 2, 'ann', 'new');
  generateSnapshot(LEFT);
  write('s1', 2, 'ann', 'too new');
  installSnapshot('s3', LEFT);
  expect(cardsOn('s3')).toEqual([['ann', 2, 'new']]);
});

test('a snapshot from before a split brings the keys of both halves', () => {
  for (const store of ['s1', 's2']) write(store, 1, 'zoe', 'old');
  generateSnapshot(WHOLE);
  for (const store of ['s1', 's2']) split(store);
  installSnapshot('s4', WHOLE);
  expect(cardsOn('s4')).toEqual([
    ['ann', 1, 'old'],
    ['zoe', 1, 'old'],
  ]);
  split('s4');
  expect(cardsOn('s4').map(([key, region]) => [key, region])).toEqual([
    ['ann', 2],
    ['zoe', 1],
  ]);
});
