// Tests the text that describes a follower's replication progress.

import { describe, expect, test } from 'vitest';
import type { PeerProgress } from '../../projections/state/raft.ts';
import { newWorld } from '../../projections/state/world.ts';
import { progressCells } from './progress-words.ts';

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
    [{}, ['Replicate', '11', '13']],
    [{ paused: true, inflight: 4 }, ['Replicate, paused', '11', '13']],
    [{ state: 'probe', paused: true }, ['Probe, paused', '11', '13']],
    [{ state: 'snapshot', paused: true, pendingSnapshot: 40 }, ['Snapshot, to 40', '11', '13']],
  ] as const)('%j: its state, and its match and next indexes', (change, cells) => {
    expect(progressCells(newWorld(), { ...line, ...change }).slice(0, 3)).toEqual(cells);
  });
});
