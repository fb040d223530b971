// Tests which operation or transaction a lesson's trace shows.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { newestSubject } from './newest-subject.ts';

test('a lesson traces the newest operation, unless it highlights a client or a transaction', async () => {
  const lab = await labOf(1, {});
  expect(newestSubject(lab.world, [])).toBeNull();
  await runAll(lab, ['wait 3s', 'c2: put a 1', 'wait 1s', 'move 30 ann zoe as A', 'wait 3s']);
  const { writes } = lab.world.timeline;
  const put = writes[0]?.op;
  const move = writes.at(-1)?.op;
  expect(newestSubject(lab.world, ['store:s1'])).toEqual({ type: 'operation', op: move });
  expect(newestSubject(lab.world, ['client:c2'])).toEqual({ type: 'operation', op: put });
  expect(newestSubject(lab.world, ['txn:A'])).toEqual({ type: 'transaction', name: 'A' });
});
