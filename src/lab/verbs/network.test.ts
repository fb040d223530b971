// Tests exactly which links each network command changes.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

const LINKS = ['12', '13', '21', '23', '31', '32'];

test.each([
  ['partition s2|s1,s3', 'cut', '12 21 23 32'],
  ['partition s2|s1|s3 --oneway', 'cut', '21 23'],
  ['partition s1|s2|s3; heal s2', 'cut', '13 31'],
  ['isolate s2; mend s2 s1', 'cut', '12 23 32'],
  ['cut s3 s1', 'cut', '31'],
  ['lag s2 60s', 'latency == 60000', '12 21 23 32'],
  ['latency s1 s3 5ms jitter 4ms', 'jitter == 4', '13 31'],
  ['loss s2 s3 100%', 'lossPerMillion == 1000000', '23 32'],
  ['loss s2 s3 10%; link s2 s3 40ms', 'lossPerMillion > 0', '32'],
])('after `%s`, `%s` holds on the links %s', async (lines, field, expected) => {
  const lab = await labOf();
  await runAll(lab, lines.split('; '));

  const conditions = LINKS.map(([from, to]) => `!!(link('s${from}', 's${to}').${field})`);
  const value = LINKS.map((link) => expected.includes(link));
  expect(lab.evaluate(`[${conditions.join()}]`)).toMatchObject({ value });
});
