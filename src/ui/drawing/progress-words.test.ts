// Tests the text that describes a follower's replication progress.

import { describe, expect, test } from 'vitest';
import type { PeerProgress } from '../../projections/state/raft.ts';
import { newWorld } from '../../projections/state/world.ts';
import { progressCells, progressWords } from './progress-words.ts';

const line: PeerProgress = {
  peer: 102,
  store: 's2',
  matched: 11,
  next: 13,
  state: 'replicate',
  inflight: 1,
  paused: false,
  pendingSnapshot: 0,
  recentActive: true,
};

describe('what a leader knows of a follower', () => {
  test.each([
    [{}, /^Replicate.* 1 /],
    [{ paused: true, inflight: 4 }, /^Replicate.* full/],
    [{ state: 'probe', paused: true }, /^Probe, ./],
    [{ state: 'snapshot', paused: true, pendingSnapshot: 40 }, /^Snapshot.* 40$/],
  ] as const)('%j: its state, and the number that matters there', (change, full) => {
    const known = { ...line, ...change };
    const world = newWorld();
    expect(progressWords(known)).toMatch(full);
    expect(progressCells(world, known)[0]?.toLowerCase()).toContain(known.state);
  });
});
