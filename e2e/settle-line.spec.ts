// Tests the console's `settle` command in the page: with workers, in the past, and when connected to a playground.

import { expect, freshTest, test } from './support/test.ts';
import { labOfRecording, runAll } from '../src/testing/harness/drivers/lab-of.ts';
import { pageDialect } from '../src/lab/dialects/meanings.ts';
import { servePage } from '../src/cli/playground/page-server.ts';
import { testPlayground } from '../src/testing/playground/test-playground.ts';
import { noticeBar } from './support/bench.ts';
import { openStopped, run } from './support/live-page.ts';

// Define the build id, because the playground runs from source here and only a real build sets it.
Object.assign(globalThis, { __BUILD_ID__: 'test' });

const STEPS = ['begin pessimistic', 'get a', 'lock a', 'put a 1', 'commit'];

test('settle stops at the same time on workers as in Node', async ({ page }) => {
  await openStopped(page, '?seed=7&host=workers');
  await run(page, 'wait 4s');
  const inNode = await labOfRecording(await page.evaluate(() => window.lab.export()));
  inNode.dialect = pageDialect();
  for (const step of STEPS) {
    await runAll(inNode, [step, 'settle']);
    await run(page, step);
    await run(page, 'settle');
    expect(await page.evaluate(() => window.lab.now())).toBe(inNode.now());
  }
  expect(await page.evaluate(() => window.lab.hash())).toBe(inNode.hash());
});

test('settle in the past forks a new history, as wait does', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  for (const line of ['wait 3s', 'put a 1', 'wait 1050ms']) await run(page, line);
  await page.keyboard.press('Shift+ArrowLeft');
  await expect(noticeBar(page)).toContainText('Acting here starts a new history');
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByRole('combobox').fill('settle');
  await page.keyboard.press('Enter');
  await expect(noticeBar(page)).toContainText('History 2 begins');
  await expect.poll(() => page.evaluate(() => window.lab.idle())).toEqual({ idle: true });
});

freshTest('settle follows a playground’s clock', async ({ page }) => {
  const { playground, close } = await testPlayground();
  const server = await servePage({ host: '127.0.0.1', port: 0, playground });
  try {
    await page.goto(server.address);
    await expect(page.getByText('Waiting for a program…')).toBeVisible();
    for (const line of ['kill leader', 'get a', 'settle']) await run(page, line);
    expect(playground.lab.evaluate("client('c1').last.ok")).toMatchObject({ value: true });
  } finally {
    await server.close();
    await close();
  }
});
