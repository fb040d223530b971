// Tests that a run with Requests and Tune becomes a lesson, and that a lesson can start both.

import { expect, test } from 'vitest';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import { failuresOf } from '../check-scene.ts';
import { readSceneText } from '../scene-yaml.ts';
import { sceneFromRun } from './scene-from-run.ts';

test('a run with Requests and Tune becomes a lesson that plays', async () => {
  const lab = await firstVisit(5);
  await runAll(lab, ['requests transfers 2/s', 'wait 1s', 'tune delay 50ms', 'wait 1s']);
  await runAll(lab, ['requests off', 'wait 1s']);
  const result = await sceneFromRun(lab.conductor.recording(), { id: 'mine' });
  if (!result.ok) throw new Error(result.reason);
  const lines = result.scene.script.flatMap((step) => step.do);
  expect(lines.join()).toMatch(/load transfers.*tune delay/);
  expect(await failuresOf(result.scene)).toEqual([]);
});

test('a lesson’s step starts Requests and waits for their split', async () => {
  const read = readSceneText(`
format: loom/2
id: busy
title: A busy cluster
seed: 1
cluster: { stores: 3 }
script:
  - id: fill
    say: Transfers fill the Region.
    do: [requests transfers 5/s]
    until: regions().length > 1
`);
  if (!read.ok) throw new Error(JSON.stringify(read));
  expect(await failuresOf(read.scene)).toEqual([]);
});
