// Passes files to the page as a user would: through a file chooser, or by dropping them.

import { fromClusterMenu } from './bench.ts';
import { expect, type Locator, type Page } from './test.ts';

type Files = Parameters<Locator['setInputFiles']>[0];

export async function chooseWith(page: Page, control: Locator, files: Files): Promise<void> {
  const chosen = page.waitForEvent('filechooser');
  await control.click();
  await (await chosen).setFiles(files);
}

/** Performs a real drop, so that a folder arrives as it does from a file manager. */
export async function dropOn(page: Page, target: Locator, paths: readonly string[]): Promise<void> {
  await expect(target).toBeVisible();
  const { x = 0, y = 0 } = (await target.boundingBox()) ?? {};
  const devtools = await page.context().newCDPSession(page);
  const data = { items: [], files: [...paths], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devtools.send('Input.dispatchDragEvent', { type, x: x + 20, y: y + 20, data });
  await devtools.detach();
}

/** The gradebook's table as saved to CSV, once all runs have been replayed. */
export async function savedTable(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a table (CSV)' }).click();
  return Buffer.concat(await (await (await download).createReadStream()).toArray()).toString();
}

export async function openRecordingFile(page: Page, files: Files): Promise<void> {
  await fromClusterMenu(page, 'All clusters');
  await chooseWith(page, page.getByRole('button', { name: 'Open a recording' }), files);
}
