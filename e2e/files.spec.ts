// The page's doors read files as people save them. What the reader makes of each kind is tested under Node.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { chooseWith, dropOn, openRecordingFile, savedTable } from './support/files.ts';
import { openStopped } from './support/live-page.ts';
import { expect, test } from './support/test.ts';
import { openDoor } from './support/road.ts';

test('an old script opens, a dropped folder and a zip get their rows, and the editor warns', async ({
  page,
}, info) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  const buffer = Buffer.from('# Old\rwait 3 s\rput caf\xE9 1\rwait 1s', 'latin1');
  await openRecordingFile(page, { name: 'old.txt', mimeType: 'text/plain', buffer });
  await expect(page.getByText(/old\.txt: .* read as Windows-1252/)).toBeVisible();
  // The warning stays in front of the news that the file is open.
  await expect.poll(() => page.evaluate(() => window.lab.export())).toContain('caf');
  await expect(page.getByText(/read as Windows-1252/)).toBeVisible();
  expect(await page.evaluate(() => window.lab.export())).toContain('"caf\u00C3\u00A9"');

  await openDoor(page, 'teachers');
  await page.getByRole('button', { name: /^Gradebook/ }).click();
  const folder = info.outputPath('class');
  mkdirSync(join(folder, 'Mia Park_1_assignsubmission_file'), { recursive: true });
  writeFileSync(join(folder, 'form.csv'), 'Name;Link\n<b>Bo</b>;Sorry');
  await dropOn(page, page.getByLabel('Links'), [folder]);
  await expect(page.getByRole('row', { name: /^Mia Park .* This folder is empty/ })).toBeVisible();
  await expect(page.getByRole('row', { name: /^<b>Bo<\/b> class\/form.csv, row 2/ })).toBeVisible();
  const zip = Buffer.from(zipSync({ 'Zoë 李_2_assignsubmission_file/a.pdf': strToU8('%PDF-1.4') }));
  const choose = page.getByRole('button', { name: 'Choose files' });
  await chooseWith(page, choose, { name: 'all.zip', mimeType: 'application/zip', buffer: zip });
  await expect(page.getByText('0 of 3 runs solved')).toBeVisible();
  expect(await savedTable(page)).toMatch(/^\uFEFFname,.*,challenge\r\n[^]*Zoë 李,.*a PDF file/);

  await page.getByRole('button', { name: 'For teachers' }).click();
  await page.getByRole('button', { name: 'Write a lesson' }).click();
  await page
    .getByRole('textbox', { name: 'Lesson' })
    .fill(
      'format: loom/1\nid: a\ntitle: Rule #1\nseed: 1\ncluster: { stores: 1 }\nscript: [{ id: a, until: "!store(1).down", say: Up. }]',
    );
  await expect(page.locator('.editor-message')).toHaveText([/^Warning: `#`/, /no field `down`/]);
  await expect(page.getByText('2 warnings, from line 3 on.')).toBeVisible();
});
