// Tests how a Region's status is reported in a real cluster whose leader is impaired.

import { expect, test } from 'vitest';
import { narrate } from '../../explanations/narrator/narrate.ts';
import { labAfter, type ScriptStep } from '../../../testing/harness/drivers/lab-after.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { regionStatus } from './region-status.ts';
import { statusLabel, statusPhrase } from './status-words.ts';

test.each<[ScriptStep[], string, RegExp, number?]>([
  [[], 'S1 leads', /^S1 has led term 6 for /],
  [['pause s1', 0.2], 'leader paused', /^S1, leader of term 6, is paused$/],
  [['isolate s1', 0.2], 'leader cut off', /^S1, leader of term 6, is cut off$/],
  [['kill s1', 0.2], 'no leader', /^no leader.*, waiting$/],
  [['pause s2', 'pause s3'], 'no majority', /^no majority$/],
  [['kill s1', 'kill s3'], 'no majority', /^no leader.*, no majority$/],
  [['pause s1', 3, "pause {leader('r1')}", 3], '3 leaders', /^S[2-5] has led/, 5],
])('after %j, the status is “%s”', async (steps, label, phrase, stores = 3) => {
  const { world } = await labAfter(steps, [], { stores, 'replication.max-replicas': stores });
  expect(statusLabel(regionStatus(world, 1))).toBe(label);
  expect(statusPhrase(world, 1, world.at)).toMatch(phrase);
});

test('the narrator blames the pause for a paused leader’s silence, not a lost majority', async () => {
  const { world } = await labAfter(['pause s1', 0.2], []);
  expect(narrate(world, world.at).what).toBe('S1 is paused.');
});

test('the narrator promises no new replica when PD has only removed one', async () => {
  const { world } = await labAfter(['operator add remove-peer r1 s3', 1], [], {
    'schedule.replica-schedule-limit': 0,
  });
  expect(narrate(world, world.at)).toMatchObject({
    what: expect.stringContaining('S3'),
    then: null,
  });
});

test('a Region that has just split off has been without a leader only since its split', async () => {
  const lab = await labOf(3);
  await runAll(lab, ['wait 20s', 'split m']);
  while (lab.world.timeline.splits.length === 0) await lab.conductor.step();
  const [split] = lab.world.timeline.splits;
  const phrase = statusPhrase(lab.world, split!.made, split!.at + 300_000);
  expect(phrase).toMatch(/^no leader for (300.ms|0\.3.s),/);
});
