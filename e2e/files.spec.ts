// Tests that the page's file inputs accept files the way people actually save them. The parsers are tested in Node.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { chooseWith, dropOn, openRecordingFile, savedTable } from './support/files.ts';
import { openStopped } from './support/live-page.ts';
import { expect, test } from './support/test.ts';
import { openAudiencePage } from './support/road.ts';
import { noticeBar } from './support/bench.ts';

test('a dropped file opens on any screen, or the page explains why it cannot', async ({
  page,
}, info) => {
  const drop = async (name: string, text: string, copies = 1): Promise<void> => {
    const path = info.outputPath(name);
    writeFileSync(path, text);
    await dropOn(page, page.locator('main'), Array<string>(copies).fill(path));
  };
  const lesson = (title: string): string =>
    `format: loom/1\nid: ${title}\ntitle: ${title}\nseed: 1\ncluster: { stores: 1 }\nscript: [{ id: a, say: Hello. }]`;
  await openStopped(page, '?teachers&host=one&storage=memory');
  await drop('notes.txt', 'no command');
  await expect(noticeBar(page)).toContainText('could not open notes.txt');
  await drop('rule.yaml', 'format: loom-rule/1\nname: A');
  await expect(noticeBar(page)).toContainText(/rule.yaml.*lowercase/);
  await drop('twice.yaml', lesson('twice'), 2);
  await expect(noticeBar(page)).toContainText('Drop a single file');
  for (const title of ['first', 'second']) {
    await drop('lesson.yaml', lesson(title));
    await expect(page.locator('.learn-title')).toContainText(title);
  }
  await drop('script.loom', 'wait 3s\nput dropped 1');
  await expect(page.locator('.bench')).toBeVisible();
  expect(await page.evaluate(() => window.lab.export())).toContain('dropped');
  await openAudiencePage(page, 'teachers');
  await page.getByRole('button', { name: /^Assignments/ }).click();
  await expect(page.getByRole('button', { name: 'Open a file' })).toBeVisible();
  await drop(
    'week.yaml',
    'format: loom-assignment/1\nid: week\ntitle: Dropped week\ntasks: [{ lesson: elect }]',
  );
  await expect(page.locator('main')).toContainText('Dropped week');
});

test('a Windows-1252 script opens, a dropped folder and a zip get gradebook rows, and the editor shows a warning', async ({
  page,
}, info) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  const buffer = Buffer.from('# Old\rwait 3 s\rput caf\xE9 1\rwait 1s', 'latin1');
  await openRecordingFile(page, { name: 'old.txt', mimeType: 'text/plain', buffer });
  await page.getByRole('button', { name: 'Western European put café 1' }).click();
  await expect.poll(() => page.evaluate(() => window.lab.export())).toContain('caf');
  expect(await page.evaluate(() => window.lab.export())).toContain('"caf\u00C3\u00A9"');

  await openAudiencePage(page, 'teachers');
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
