// Tests that a “What if” comparison runs the past before its change only once, with the same results as two whole runs.
import { expect, test } from 'vitest';
import { rebase } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Recording } from '../../sim/recording.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { WhatIfChange } from '../verbs/verb.ts';
import { runChanged } from './change.ts';
import { whatIf } from './what-if.ts';

async function recordingOf(...lines: string[]): Promise<Recording> {
  const lab = await labOf(2);
  await runAll(lab, lines);
  return lab.conductor.recording();
}

/** The write is still pending when the fourth command, the change, comes. */
const LINES = ['wait 3s', 'kill s1', 'wait 2s', 'restart s1', 'put ann 1', 'wait 10ms'];
const TAIL = ['kill s2', 'wait 1s', 'restart s2', 'wait 2s'];

test('both histories get the same records before the change, from one run', async () => {
  const recording = await recordingOf(...LINES, ...TAIL);
  const seen = { yours: [] as JournalRecord[], other: [] as JournalRecord[] };
  const shares: number[] = [];
  const { fork } = await whatIf(
    recording,
    { type: 'remove', index: 3 },
    {
      onRecord: (side, record) => void seen[side].push(record),
      onProgress: (share) => void shares.push(share),
    },
  );
  const before = seen.yours.filter(({ at }) => at < fork);
  expect(before.length).toBeGreaterThan(100);
  expect(before.filter((record, i) => record !== seen.other[i])).toHaveLength(0);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect(shares.at(-1)).toBeLessThanOrEqual(1);
});

test.for<WhatIfChange>([
  { type: 'remove', index: 3 },
  { type: 'move', index: 3, at: 4_000_000 },
  { type: 'move', index: 3, at: 7_000_000 },
  { type: 'rule-off', rule: 'raft/vote-log', at: 5_005_000 },
])('a command that is refused before the change does not shift the rest: %o', async (change) => {
  const played = await recordingOf(...LINES, ...TAIL);
  const commands = played.commands.map((timed, i) =>
    i === 0 ? { ...timed, command: played.commands[1]!.command } : timed,
  );
  for (const recording of [played, { ...played, commands }]) {
    const { yours, other } = await whatIf(recording, change);
    const { conductor: _, ...original } = await rebase(recording);
    const { conductor: __, ...changed } = await runChanged(recording, change, new Map(), {});
    expect(yours.rebased).toMatchObject(original);
    expect(other.rebased).toMatchObject(changed);
  }
});
