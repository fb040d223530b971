// Tests which recorded command a What if changes, how that command is moved in time, and where the two runs diverge.

import { expect, test } from 'vitest';
import { playableWhatIf } from '../../../lab/what-if/frames.ts';
import { RECORDING_FORMAT, type Recording } from '../../../sim/recording.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { indexOf } from '../../actions/what-if-command.ts';
import { nudged } from './choose-change.ts';
import { worldAt } from './what-if-model.ts';

const recording: Recording = {
  format: RECORDING_FORMAT,
  edition: NEWEST_EDITION,
  seed: 2,
  cluster: { stores: 3, clients: 1, settings: {} },
  commands: [
    { at: 1_000_000, after: null, command: { type: 'kill-at', node: 'c1', step: 'between-locks' } },
    { at: 2_000_000, after: null, command: { type: 'kill', node: 's1' } },
    { at: 3_000_000, after: null, command: { type: 'restart', node: 's1' } },
  ],
  end: { at: 3_000_000, after: null },
};

test('a time selects the last fault before it, and a client’s death selects the command that planned it', () => {
  expect(indexOf(recording, { at: 3_000_000 })).toBe(1);
  expect(indexOf(recording, { at: 3_000_000, command: { type: 'restart', node: 's1' } })).toBe(2);
  expect(indexOf(recording, { at: 2_500_000, command: { type: 'kill', node: 'c1' } })).toBe(0);
});

test('a link that gets its usual latency back is not the last fault', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 1s', 'latency s1 s2 200ms', 'wait 1s', 'latency s1 s2 30ms']);
  const { conductor, world } = lab;
  const run = conductor.recording();
  const chosen = run.commands[indexOf(run, { at: conductor.now, world })];
  expect(chosen?.command).toMatchObject({ type: 'latency', latency: 200_000 });
});

test('a named command is selected even if a later fault exists', () => {
  const command = { type: 'kill-at', node: 'c1', step: 'between-locks' } as const;
  expect(indexOf(recording, { at: 3_000_000, command })).toBe(0);
});

test('a nudge moves by 50 ms or one commit step, and never leaves the run or the commit', () => {
  expect(nudged(recording, { type: 'remove', index: 1 }, -1)).toMatchObject({ at: 1_950_000 });
  expect(nudged(recording, { type: 'remove', index: 2 }, 1)).toBeNull();
  const first = { type: 'step', index: 0, step: 'before-locks' } as const;
  expect(nudged(recording, { type: 'remove', index: 0 }, -1)).toEqual(first);
  expect(nudged(recording, first, -1)).toBeNull();
  expect(nudged(recording, first, 1)).toMatchObject({ step: 'before-primary-commit' });
});

test('the pictures of both histories diverge exactly at the first difference', async () => {
  const { yours, other } = await playableWhatIf(recording, { type: 'remove', index: 1 });
  const statuses = (at: number) =>
    [yours, other].map((side) => worldAt(side, at).nodes['s1']?.status);
  expect(statuses(1_999_999)).toEqual(['up', 'up']);
  expect(statuses(2_000_000)).toEqual(['down', 'up']);
});
