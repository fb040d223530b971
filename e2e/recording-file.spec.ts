// Tests that a recording saved as a file reopens as a new cluster, and that a damaged file changes nothing.

import { expect, test, type Page } from './support/test.ts';
import { openStopped } from './support/live-page.ts';
import { fromClusterMenu } from './support/bench.ts';

async function choose(page: Page, text: string): Promise<void> {
  await fromClusterMenu(page, 'All clusters');
  const chosen = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Open a recording' }).click();
  const file = {
    name: 'session.loom.json',
    mimeType: 'application/json',
    buffer: Buffer.from(text),
  };
  await (await chosen).setFiles(file);
}

test('a saved recording opens with the same journal, and a damaged one reports where the error is @ci', async ({
  page,
}) => {
  await openStopped(page);
  for (const line of ['wait 3s', 'put a 1', 'wait 1s', 'kill s1', 'wait 2s'])
    expect(await page.evaluate((l) => window.lab.run(l), line)).toMatchObject({ ok: true });
  const recording = await page.evaluate(() => window.lab.export());
  const hash = await page.evaluate(() => window.lab.hash());

  await choose(page, recording.replace('"kill"', '"kil"'));
  await expect(page.getByText(/commands\[1\]|command 2/i).first()).toBeVisible();
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);

  await choose(page, recording);
  await expect(page.getByText('The recording runs in its own cluster.').first()).toBeVisible();
  await page.evaluate(() => window.lab.stop());
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);
});
