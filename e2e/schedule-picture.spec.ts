// Tests saving a schedule as a picture: on a desktop, on a phone, and from the single-file build.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { classContent } from '../src/grading/class-file.ts';
import { settled } from './support/settled.ts';
import { writeClassFile } from './support/single-file.ts';
import { expect, freshTest as test, type Page } from './support/test.ts';

const field = (page: Page) => page.getByLabel('As a textbook writes it');

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.locator('.squares').waitFor();
  await settled(page);
}

async function savePicture(page: Page, name: string): Promise<Buffer> {
  // Disable the download timeout, because the download waits for the whole grid of results. The test's timeout still
  // applies.
  const saving = page.waitForEvent('download', { timeout: 0 });
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('menuitem', { name: 'Save as a picture' }).click();
  const path = join(process.env['LOOM_SHOTS'] ?? test.info().outputDir, `${name}.png`);
  await (await saving).saveAs(path);
  await expect(page.locator('.schedule-picture')).toHaveCount(0);
  return readFileSync(path);
}

const sizeOf = (png: Buffer) => ({ width: png.readUInt32BE(16), height: png.readUInt32BE(20) });

test('a phone saves the same picture as a desktop, and a crash makes the picture taller', async ({
  page,
}) => {
  // Request the first picture while the grid of results is still being computed.
  await page.goto('/?storage=memory&host=one&schedule=read-skew');
  const desk = await savePicture(page, 'picture-desk');
  expect(sizeOf(desk)).toEqual({ width: 2560, height: 1440 });
  await page.setViewportSize({ width: 390, height: 700 });
  expect((await savePicture(page, 'picture-phone')).equals(desk)).toBe(true);

  await page.setViewportSize({ width: 1366, height: 660 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, '/?storage=memory&host=one&schedule=read-skew&crashes');
  await page.locator('.crash-square').nth(2).click();
  await settled(page);
  expect(sizeOf(await savePicture(page, 'picture-crash')).height).toBeGreaterThan(1440);
});

test('the single-file build runs a typed schedule, keeps it across a reload, and saves its picture', async ({
  page,
  context,
}, info) => {
  await context.setOffline(true);
  const troubles: string[] = [];
  page.on('pageerror', ({ message }) => troubles.push(message));
  page.on('console', (message) => message.type() === 'error' && troubles.push(message.text()));
  const file = await writeClassFile(info.outputDir, 'loom.html', classContent(null, []));
  await open(page, `${file}?storage=memory&host=one&schedule=lost-update`);
  // Expect more than one worker, because one of them runs the user's own cluster.
  expect(page.workers().length).toBeGreaterThan(1);
  for (const text of ['r1(x) r2(x) w1(x) w2(x) c1 c2', 'r1(x) c1 w1(x)']) {
    await field(page).fill(text);
    await settled(page);
    await page.reload();
    await expect(field(page)).toHaveValue(text);
  }
  await expect(page.locator('.order-counts').last()).toContainText('None wrong');
  expect(sizeOf(await savePicture(page, 'picture-single')).width).toBe(2560);
  expect(troubles).toEqual([]);
});
