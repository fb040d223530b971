// Tests that PD places no replica on a store whose disk is full.
// @ci
import { expect, test } from 'vitest';
import { labAfter, membersOf } from '../../testing/harness/drivers/lab-after.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';

test.each(['full', 'almost-full'])('PD waits until a disk is no longer %s', async (fault) => {
  const steps = ['join s4', 1, `disk s4 ${fault}`, 2, 'store delete 3', 4];
  const lab = await labAfter(steps, []);
  expect(membersOf(lab)).toBe('1V 2V 3V');
  const why = JSON.stringify(await lab.run('why pd'));
  expect(why).toMatch(/S4 is short of disk space/);
  expect(why).toMatch(/You .*disk of S4/);
  expect(JSON.stringify(await lab.run('store s4'))).toMatch(/short of disk space/);
  await runAll(lab, ['disk s4 ok', 'wait 8s']);
  expect(membersOf(lab)).toBe('1V 2V 4V');
  expect(membersOf(await labAfter(steps, ['raftstore/report-full-disk']))).toMatch(/4/);
});
