// Tests which next action the story panel suggests in each situation.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { tryNext } from './try-next.ts';

test.each([
  [[], undefined],
  [['wait 3s', 'put ann 1', 'wait 1s', 'kill c1'], undefined],
  [['wait 3s', 'kill s3'], 'Bring S3 back'],
  [['wait 3s', 'disk s2 stuck'], 'Repair S2’s disk'],
  [['kill pd1', 'wait 3s'], 'Bring PD back'],
  [['wait 3s', 'cut s1 s2', 'pause s3'], 'Bring S3 back'],
  [['wait 3s', 'cut s1 s2'], 'Heal the network'],
  [['wait 3s', 'load append 1/s for 1s', 'wait 100ms'], 'Stop the load'],
  [['wait 3s', 'destroy s2', 'kill s3', 'wait 3s'], 'Bring S3 back'],
  [['wait 3s', 'destroy s2', 'destroy s3', 'wait 3s'], expect.stringMatching(/^Recover/)],
])('after %j the suggestion is %s', async (lines, label) => {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, lines);
  const action = tryNext(lab.world, 1);
  expect(action?.label).toEqual(label);
  for (const command of action?.commands ?? []) expect((await lab.give(command)).ok).toBe(true);
});
