// Tests that a change of leader is credited to PD or the user only if their transfer made that leader.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../lab/lab.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { storyOf } from '../explanations/story/story.ts';

/** Runs the lines under traffic, on a cluster in which S1 leads, and waits until S2 leads and PD knows it. */
async function afterS2TakesOver(lines: readonly string[]): Promise<ClusterLab> {
  const lab = await labOf(7);
  await runAll(lab, ['wait 300ms', 'set-timer s1 1s s2 2s s3 2s', 'wait 2s']);
  await runAll(lab, ['load traffic 2/s', 'wait 1s', 'set-timer s2 1100ms s3 1900ms', ...lines]);
  await runAll(lab, ["wait until {leader('r1') == 's2'}", 'wait 500ms']);
  return lab;
}

const rowsOf = ({ world }: ClusterLab): string[] => storyOf(world).map(({ text }) => text);

test('a transfer that happens is credited in the story and on the timeline', async () => {
  const lab = await afterS2TakesOver(['operator add transfer-leader 1 2']);
  expect(rowsOf(lab)).toContain('PD gave Region 1 a new leader.');
  expect(lab.world.timeline.moves).toMatchObject([{ part: 'leader', from: 's1', to: 's2' }]);
});

test.each([
  ['PD’s order goes to a dead leader', ['kill s1', 'operator add transfer-leader 1 2']],
  [
    'the leader dies after it accepts PD’s order',
    [
      'operator add transfer-leader 1 2',
      "wait until {seen('raftstore/order-received')}",
      'kill s1',
    ],
  ],
  ['the leader dies after the user’s order', ['transfer-leader r1 s2', 'kill s1']],
])('the target’s win is told as an election if %s', async (_, lines) => {
  const lab = await afterS2TakesOver(lines);
  expect(rowsOf(lab)).not.toContain('PD gave Region 1 a new leader.');
  expect(rowsOf(lab)).toContainEqual(expect.stringMatching(/^S2 took over after /));
  expect(lab.world.timeline.moves).toEqual([]);
});
