// Tests how an entry's details explain the commit index, from the voters' match indexes.

import { describe, expect, test } from 'vitest';
import { HandJournal } from '../../../testing/fixtures/hand-journal.ts';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { quorumModel } from './quorum-model.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

describe('the commit rule', () => {
  test('is not shown without a leader', () => {
    expect(quorumModel(worldOf(ringFixture()), 1)).toBeNull();
  });

  test('the second highest of three decides', () => {
    const fixture = new HandJournal();
    fixture.go(1).raft('s1', { type: 'raft/became-candidate', term: 6 });
    fixture.raft('s1', { type: 'raft/became-leader', term: 6, lastIndex: 5 });
    fixture.append('s1', [6, 6, 'no-op']);
    fixture.raft('s1', { type: 'raft/persisted', index: 6, term: 6 });
    const model = quorumModel(worldOf(fixture), 1);
    expect(model?.sets[0]?.boxes.map((box) => [box.name, box.index, box.decides])).toEqual([
      ['S1', 6, false],
      ['S2', expect.any(Number), true],
      ['S3', expect.any(Number), false],
    ]);
    expect(model?.sets[0]?.rule).toBe('The leader has not heard from a majority (2 of 3) yet.');
  });

  test('entries of an older term are not counted', () => {
    const fixture = new HandJournal();
    fixture.go(1).raft('s1', { type: 'raft/became-candidate', term: 6 });
    fixture.store('s1', [6, 5, 'a=1']);
    fixture.store('s2', [6, 5, 'a=1']);
    fixture.store('s3', [6, 4, 'a=2']);
    fixture.raft('s1', { type: 'raft/became-leader', term: 6, lastIndex: 6 });
    const progress = { type: 'raft/progress-changed', nextIdx: 7, state: 'Replicate' } as const;
    const quiet = { paused: false, inflight: 0, pendingSnapshot: 0, recentActive: true };
    fixture.raft('s1', { ...progress, ...quiet, peer: 102, matched: 6 });
    const model = quorumModel(worldOf(fixture), 1);
    expect(model?.sets[0]?.rule).toBe(
      'A majority (2 of 3) has entry 6. That entry is from term 5, so the commit index stays at 5.',
    );
  });

  test('while the configuration is joint there are two rows, and both have to allow it', () => {
    const fixture = new HandJournal();
    fixture.go(1).raft('s1', { type: 'raft/became-candidate', term: 6 });
    fixture.raft('s1', { type: 'raft/became-leader', term: 6, lastIndex: 5 });
    fixture.append('s1', [6, 6, 'no-op']);
    fixture.raft('s1', { type: 'raft/persisted', index: 6, term: 6 });
    fixture.raft('s1', {
      type: 'raft/conf-changed',
      confState: {
        voters: [101, 102],
        votersOutgoing: [101, 103],
        learners: [],
        learnersNext: [],
        autoLeave: false,
      },
    });
    const progress = { type: 'raft/progress-changed', nextIdx: 7, state: 'Replicate' } as const;
    const quiet = { paused: false, inflight: 0, pendingSnapshot: 0, recentActive: true };
    fixture.raft('s1', { ...progress, ...quiet, peer: 102, matched: 6 });
    fixture.raft('s1', { ...progress, ...quiet, peer: 103, matched: 5 });
    const model = quorumModel(worldOf(fixture), 1);
    expect(model?.sets.map(({ side, rule }) => [side, rule])).toEqual([
      ['old', 'A majority (2 of 2) has entry 5.'],
      ['new', 'A majority (2 of 2) has entry 6.'],
    ]);
    expect(model?.both).toBe('Both majorities have entry 5. The log is committed up to there.');
  });
});
