// Tests the limit on the number of Regions that split commands may create.

import { expect, test } from 'vitest';
import { labOf } from '../testing/harness/drivers/lab-of.ts';
import { limitProblem } from '../lab/recording/gate.ts';
import { SPLIT_REGIONS_MAX } from '../lab/recording/limits.ts';

test('a split beyond the Region limit is rejected', async () => {
  const lab = await labOf(1, {});
  await lab.run('wait 5s');
  const split = await lab.run('split m');
  if (!split.ok || split.kind !== 'command') throw new Error('The split was refused.');
  expect(limitProblem(split.command, SPLIT_REGIONS_MAX)?.reason).toContain('10,000 Regions');
});
