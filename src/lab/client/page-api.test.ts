// Tests that the example in the comment of page-api.ts runs.

import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { labOf } from '../../testing/harness/drivers/lab-of.ts';

test('the example works in a cluster that has already run operations', async () => {
  const lab = await labOf(1, {});
  for (const line of ['put ann 100', 'wait 5s']) await lab.run(line);
  const source = readFileSync(new URL('page-api.ts', import.meta.url), 'utf8');
  const example = [...source.matchAll(/^\/\/ {3}(.*)/gm)].map(([, line]) => line).join('\n');
  await runInNewContext(`(async () => {\n${example}\n})()`, { lab });
  expect(lab.evaluate("key('ann').value")).toMatchObject({ value: '43' });
  expect(lab.idle()).toEqual({ idle: true });
});
