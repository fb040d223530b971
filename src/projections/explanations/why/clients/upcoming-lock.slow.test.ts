// Tests what Why adds about the holder of a lock that a request is waiting for.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { whyOf } from '../../../../testing/harness/drivers/why-of.ts';

test('a holder whose rollback waits in a queue is said to have asked for it', async () => {
  const lab = await labOf(1, { clients: 3 }, () => undefined);
  await runAll(lab, ['wait 3s', 'c1: begin pessimistic', 'c1: lock ann', 'wait 1s']);
  await runAll(lab, ['config set cpu.request-time 200', 'c3: load traffic 18/s --reads 100']);
  await runAll(lab, ['wait 300ms', 'c2: begin pessimistic', 'c2: lock ann --wait 20s', 'wait 4s']);
  expect((await whyOf(lab, 'why c2')).text).not.toContain('already asked');
  await runAll(lab, ['c1: rollback', 'wait 500ms']);
  expect((await whyOf(lab, 'why c2')).text).toContain('c1 has already asked to end transaction A');
});
