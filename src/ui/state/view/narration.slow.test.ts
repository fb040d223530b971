// Tests that the narrator does not give away a challenge's solution.
// @ci
import { expect, test } from 'vitest';
import { nextStep } from '../../../projections/explanations/actions/next-step.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { trafficDriver } from '../../../testing/harness/drivers/traffic-driver.ts';
import { setScene, type SceneState } from '../lesson/scene-store.ts';
import { loadTraffic, narration } from './narration.ts';

test('in a challenge, the narrator names no bottleneck and offers no remedy', async () => {
  const { lab } = await trafficDriver(1);
  await runAll(lab, ['load traffic 100/s', 'wait 4s']);
  await loadTraffic();
  const { world } = lab;
  expect(narration(world, world.at).what).toBe('One leader cannot keep up.');
  setScene({ scene: { challenge: {} } as SceneState['scene'] });
  const inChallenge = narration(world, world.at);
  expect(inChallenge.kind).toBe('load');
  expect(nextStep(world, inChallenge)).toBeNull();
});
