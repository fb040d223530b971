// Tests the invariant checkers for Regions' key ranges and splits, on handwritten journals.

import { expect, test } from 'vitest';
import {
  firstViolation,
  failedJudges,
  judgedJournal,
  type HandJournal,
} from '../../testing/fixtures/hand-journal.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import {
  epochRange,
  keyInRegion,
  leadersDisjoint,
  noOverlap,
  splitConservation,
} from './ranges.ts';

const M = boundOf('raw', 'm');

/** Region 1, and the two Regions that a split at `m` produces. */
function parts(journal: HandJournal): [Region, Region, Region] {
  const from = journal.region;
  const epoch = { ...from.epoch, version: from.epoch.version + 1 };
  const peers = from.peers.map((peer) => ({ ...peer, id: peer.id + 100 }));
  return [from, { ...from, id: 2, endKey: M, epoch, peers }, { ...from, startKey: M, epoch }];
}

function split(journal: HandJournal, node: string, regions?: readonly Region[]): void {
  const [from, left, right] = parts(journal);
  journal.tell(node, {
    type: 'raftstore/region-split',
    region: 1,
    index: 7,
    from,
    regions: regions ?? [left, right],
    skipped: [],
  });
}

const startPeer = (journal: HandJournal, node: string, region: Region) =>
  journal.start(node, { region, peer: region.peers[0]?.id ?? 0 });

test('allows a split that is the same on every store', () => {
  const journal = judgedJournal();
  const [, left] = parts(journal);
  for (const node of journal.stores) split(journal, node);
  startPeer(journal, 's1', left);
  expect(failedJudges(journal)).toEqual([]);
});

test('detects a new Region that overlaps its unsplit parent', () => {
  const journal = judgedJournal();
  const [, left] = parts(journal);
  startPeer(journal, 's1', left);
  expect(firstViolation(noOverlap(), journal)?.facts).toMatchObject({
    node: 's1',
    regions: [2, 1],
  });
});

test('detects two leaders for one key in Regions of the same version', () => {
  const journal = judgedJournal();
  const [, , right] = parts(journal);
  const whole = { ...right, id: 2, startKey: '' };
  split(journal, 's1');
  startPeer(journal, 's2', whole);
  const became = { type: 'raft/became-leader', term: 6, lastIndex: 5 } as const;
  journal.tell('s1', { ...became, region: 1 });
  journal.tell('s2', { ...became, region: 2 });
  expect(firstViolation(leadersDisjoint(), journal)?.facts).toMatchObject({ regions: [2, 1] });
});

test('detects two different ranges for one version of a Region', () => {
  const journal = judgedJournal();
  const [, left, right] = parts(journal);
  split(journal, 's1');
  const other = { ...right, startKey: boundOf('raw', 'k') };
  split(journal, 's2', [{ ...left, endKey: other.startKey }, other]);
  expect(firstViolation(epochRange(), journal)?.facts).toMatchObject({ region: 2, version: 2 });
  expect(firstViolation(splitConservation(), journal)?.text).toContain('different parts');
});

test('detects a split that leaves a gap', () => {
  const journal = judgedJournal();
  const [, left, right] = parts(journal);
  split(journal, 's1', [left, { ...right, startKey: boundOf('raw', 'n') }]);
  expect(firstViolation(splitConservation(), journal)?.text).toContain('does not start');
});

test('detects a write outside the Region’s range', () => {
  const journal = judgedJournal();
  split(journal, 's1');
  journal.append('s1', [6, 6, 'a=1']);
  journal.apply('s1', [6, 6, 'a=1']);
  expect(firstViolation(keyInRegion(), journal)?.facts).toMatchObject({ key: 'a', region: 1 });
});
