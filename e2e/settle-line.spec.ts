// `settle` stops at the same instant on the page's workers as in Node.

import { expect, test } from './support/test.ts';
import { labOfRecording, runAll } from '../src/testing/harness/drivers/lab-of.ts';
import { openStopped, run } from './support/live-page.ts';

const STEPS = ['begin pessimistic', 'get a', 'lock a', 'put a 1', 'commit'];

test('settle stops on workers where it does in Node', async ({ page }) => {
  await openStopped(page, '?seed=7&host=workers');
  await run(page, 'wait 4s');
  const inNode = await labOfRecording(await page.evaluate(() => window.lab.export()));
  for (const step of STEPS) {
    await runAll(inNode, [step, 'settle']);
    await run(page, step);
    await run(page, 'settle');
    expect(await page.evaluate(() => window.lab.now())).toBe(inNode.now());
  }
  expect(await page.evaluate(() => window.lab.hash())).toBe(inNode.hash());
});
