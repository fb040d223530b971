// Tests the single-file build: how a student uses it offline, and how a teacher gets it.

import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { unzipSync } from 'fflate';
import { classContent } from '../src/grading/class-file.ts';
import { assignmentWith } from '../src/testing/fixtures/class.ts';
import { examplesOf } from '../src/testing/manual.ts';
import { chooseWith } from './support/files.ts';
import { expectPictureInHelp } from './support/help.ts';
import { playUntil } from './support/lesson.ts';
import { openAudiencePage } from './support/road.ts';
import { axeFindings } from './support/screen-page.ts';
import { shootThemes } from './support/shots.ts';
import { tourOfSingleFile, writeClassFile } from './support/single-file.ts';
import { expect, freshTest as test, type Page } from './support/test.ts';

test.use({ fewerFrames: true, storageState: { cookies: [], origins: [] } });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

/** Collects the page's errors, CSP violations, and requests for anything outside the HTML file. */
function problemsOf(page: Page): string[] {
  const problems: string[] = [];
  page.on('pageerror', ({ message }) => problems.push(message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('request', (request) => {
    if (!/^(blob:|data:|file:.*\.html)/.test(request.url())) problems.push(request.url());
  });
  return problems;
}

async function download(page: Page, name: string): Promise<string> {
  const saving = page.waitForEvent('download');
  await button(page, name).click();
  const file = await saving;
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

test('the student tour works offline on real workers', async ({ page, context }, info) => {
  await context.setOffline(true);
  const problems = problemsOf(page);
  let workers = 0;
  page.on('worker', () => (workers += 1));
  await tourOfSingleFile(page, info.outputDir, '?seed=7');
  await expectPictureInHelp(page);
  expect(problems).toEqual([]);
  expect(workers).toBeGreaterThan(5);
});

test('only an unreadable file is reported as damaged', async ({ page }, { outputDir }) => {
  const address = await writeClassFile(outputDir, 'loom.html', classContent(null, []));
  const html = readFileSync(new URL(address), 'utf8');
  const advice = page.locator('.late');
  writeFileSync(new URL(address), html.slice(0, html.length / 2));
  await page.goto(`${address}?bench`);
  await expect(advice).toContainText('this file is damaged or incomplete');
  await expect(advice).toBeVisible();

  writeFileSync(new URL(address), html);
  // Suppress `DOMContentLoaded` to delay the loader, as on a slow computer.
  await page.addInitScript(() =>
    addEventListener('DOMContentLoaded', (event) => event.stopImmediatePropagation(), {
      once: true,
    }),
  );
  await page.reload();
  await expect(advice).toContainText('Loom is still starting');
  await page.evaluate(() => dispatchEvent(new Event('DOMContentLoaded')));
  await expect(page.locator('.transport')).toBeVisible();
});

test('a teacher saves a file with a lesson, and that file can export all the other kinds', async ({
  page,
}) => {
  const lesson = examplesOf('writing-lessons.md').find(({ language }) => language === 'yaml');
  const title = '</script><!-- "$& <b>';
  const yaml = lesson?.code.replace(/^title: .*/m, () => `title: '${title}'`) ?? '';
  await page.goto('/?host=one&storage=memory');
  await openAudiencePage(page, 'teachers');
  await chooseWith(page, button(page, 'Open a lesson from a file'), {
    name: 'mine.yaml',
    mimeType: 'text/plain',
    buffer: Buffer.from(yaml),
  });
  await expect(page).toHaveTitle(`${title} · Loom`);
  await page.goBack();
  await shootThemes(page, 'teachers-door');
  await button(page, 'Save for my class').click();
  await expect(page.getByRole('checkbox', { name: title })).toBeChecked();
  expect(await axeFindings(page)).toEqual([]);
  await shootThemes(page, 'choose-lessons');
  const file = pathToFileURL(await download(page, 'Save the file')).href;

  await page.goto('about:blank');
  const problems = problemsOf(page);
  await page.goto(file);
  await expect(page).toHaveTitle(`${title} · Loom`);
  const stored = await page.evaluate(() => JSON.stringify(localStorage));
  expect(stored).toContain('Make another store the leader');
  expect(stored).not.toContain('isolate s1');
  await expect.soft(page.locator('.learn-back')).toHaveText('Course');

  await test.step('a link is saved as a file that opens at the same place', async () => {
    await page.goto(`${file}?teachers=links`);
    await page.getByLabel('Your sentence').fill('"><b>Talk $& think');
    await expect(button(page, 'Copy the link')).toHaveCount(0);
    await shootThemes(page, 'links-in-a-file');
    await page.goto(pathToFileURL(await download(page, 'Save a file instead')).href);
    await expect(page.getByText('"><b>Talk $& think')).toBeVisible();
    await page.goto(`${file}?rule=vote`);
    await button(page, 'Share').click();
    await expect(page.getByRole('dialog', { name: 'Share it as a file' })).toBeVisible();
    await shootThemes(page, 'share-in-a-file');
    await page.getByLabel('Address that others use').pressSequentially('https://example.org/loom');
    await expect(page.getByLabel('The link')).toHaveValue(
      /^https:\/\/example\.org\/loom\/\?rule=vote/,
    );
    await page.getByLabel('Address that others use').fill('');
  });

  await test.step('the course lists the lesson', async () => {
    await page.goto(`${file}?course`);
    await expect(page.getByRole('region', { name: 'From your teacher' })).toContainText(title);
    await shootThemes(page, 'course-in-a-file');
  });

  await test.step('an assignment is exported as a file or a SCORM package', async () => {
    await page.goto(`${file}?teachers=assignments`);
    await page.getByLabel('Title').fill('Week 2');
    await page.getByRole('checkbox', { name: 'Who gets a vote?' }).check();
    const scorm = unzipSync(readFileSync(await download(page, 'Save a SCORM package')));
    expect(Object.keys(scorm)).toEqual(expect.arrayContaining(['imsmanifest.xml', 'index.html']));
    const week = await download(page, 'Save for my class');
    await shootThemes(page, 'assignments-in-a-file');
    await button(page, 'Open the gradebook').click();
    await page.locator('input[type=file]').setInputFiles(week);
    await expect(
      page.getByRole('button', { name: /\.html cannot be graded .* work is not in it/ }),
    ).toBeVisible();
    await page.goto(pathToFileURL(week).href);
    await expect(page.getByRole('heading', { name: 'Week 2' })).toBeVisible();

    // A fresh browser can grade with the class's HTML file, either by uploading it or by opening it as the page.
    const asksForRoster = page.getByText('who is missing from “Week 2”');
    await page.evaluate(() => localStorage.clear());
    await page.goto(`${file}?teachers=gradebook`);
    await page.locator('input[type=file]').setInputFiles(week);
    await expect.soft(asksForRoster).toBeVisible();
    await page.evaluate(() => localStorage.clear());
    await page.goto(`${pathToFileURL(week).href}?teachers=gradebook`);
    await expect(asksForRoster).toBeVisible();
  });
  expect(problems).toEqual([]);
});

test('a class file leads through a block of tasks, and does not link to the teacher pages', async ({
  page,
}, info) => {
  const workshop = assignmentWith(
    [{ lesson: 'split-vote' }, { challenge: 'two-leaders' }, { challenge: 'keep-up', block: 2 }],
    { revision: 2, predictions: 'made' },
  );
  const file = await writeClassFile(info.outputDir, 'class.html', classContent(workshop, []));
  const title = page.locator('.learn-title');
  await page.goto(`${file}?host=one&storage=memory`);
  await page.getByLabel('Your name').fill('Ann');
  await button(page, /^Start$/).click();
  await button(page, /A wrong prediction costs nothing/).click();
  await expect(title).toHaveText(/^Task 1 · /);
  await playUntil(page, button(page, 'Show me the answer'));
  await expect(page.getByText('A wrong prediction costs nothing.')).toBeVisible();
  await playUntil(page, button(page, 'Next task'));
  await button(page, 'Next task').click();
  await expect(title).toHaveText('Task 2 · Two leaders at once');
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  await page.evaluate(async () => {
    await window.lab.run('pause s1');
    await window.lab.run('campaign s2');
    await window.lab.play('max');
  });
  await button(page, 'Finish block 1').click();
  await expect(page.getByText('Block 1 is done.')).toBeInViewport();
  await expect(title).toHaveText(/^Assignment · /);
  await expect(page.locator('.mark')).toHaveText(['Done', 'Solved', 'Not started']);
  await expect(button(page, /^Keep up/)).toBeEnabled();
  expect(await axeFindings(page)).toEqual([]);
  const work = readFileSync(await download(page, 'Save a file to hand in'), 'utf8');
  expect(JSON.parse(work)).toMatchObject({ revision: 2 });

  await button(page, /^Course$/).click();
  await expect(button(page, 'For operators')).toBeVisible();
  await expect(button(page, 'For teachers')).toHaveCount(0);
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('For ');
  await expect(page.getByRole('option', { name: /^For operators/ }).first()).toBeVisible();
  await expect(page.getByRole('option', { name: /^For teachers/ })).toHaveCount(0);
  await page.goto(`${file}?teachers`);
  await expect(page.getByRole('heading', { name: 'For teachers' })).toBeVisible();
});
