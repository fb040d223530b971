// Tests the class review on the projector, from dropping in submissions to the last replay. No student's name or score
// may appear.

import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { must } from '../src/base/assert.ts';
import { meetingNamed } from '../src/lessons/plans.ts';
import { assignmentOf } from '../src/lessons/schedule.ts';
import {
  handInFile,
  PARTICIPANTS,
  workshopHandIns,
} from '../src/testing/fixtures/workshop-class.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, freshTest as test, type Page } from './support/test.ts';

// With reduced motion, a replay opens at its end, so the test need not watch each one.
test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

const NAMES = new RegExp(`${PARTICIPANTS.join(' ').replaceAll(' ', '|')}|\\.loom\\.json`, 'i');

async function expectAnonymous(page: Page): Promise<void> {
  const { hidden, shown } = await page.evaluate(() => {
    const body = document.body.cloneNode(true) as HTMLElement;
    // Remove the scripts first, because the single-file build has Loom's code in its body.
    for (const script of body.querySelectorAll('script')) script.remove();
    const kept = JSON.stringify(sessionStorage);
    const markup = [body.innerHTML, document.title, location.search, location.hash, kept].join();
    // Exclude the picture and the challenge's goals, whose percentages are not scores.
    for (const part of body.querySelectorAll('.review-picture, .goals, style')) part.remove();
    return { hidden: markup, shown: `${document.title} ${body.textContent}` };
  });
  expect(NAMES.exec(hidden)?.[0]).toBeUndefined();
  expect(shown).not.toMatch(/\d ?%|Score|\d points?|\{\{/);
}

async function drop(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  const dataTransfer = await page.evaluateHandle((texts) => {
    const data = new DataTransfer();
    for (const [name, text] of Object.entries(texts)) data.items.add(new File([text], name));
    return data;
  }, files);
  await page.locator('.slide').dispatchEvent('drop', { dataTransfer });
}

async function turnSlide(page: Page, key = 'PageDown'): Promise<void> {
  await page.keyboard.press(key);
  await settled(page);
  await expectAnonymous(page);
}

test('a review replays the built-in solution, and counts a dropped submission', async ({
  page,
}) => {
  const plan = assignmentOf(must(meetingNamed('raft-90'), 'a plan'));
  const counts = page.locator('.review-inbox').getByRole('status');
  await page.goto('/?review=raft-90&present');
  await expect(counts).toHaveText('No hand-ins yet');
  await turnSlide(page);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Loom’s own solution');
  await expect(page.locator('.review-picture .cluster-picture')).toBeVisible();
  await turnSlide(page, 'PageUp');
  await drop(page, await workshopHandIns(plan, PARTICIPANTS.slice(0, 1)));
  await expect(counts).toContainText(/1 .* handed in/, { timeout: 120_000 });
  await expectAnonymous(page);
});

for (const [id, from] of [
  ['raft-90', 'the single file'],
  ['tikv-90', 'a server'],
] as const)
  test(`the review of ${id} shows no student names, from ${from}`, async ({ page }, info) => {
    test.slow();
    const plan = assignmentOf(must(meetingNamed(id), 'a plan'));
    const pile = await workshopHandIns(plan, PARTICIPANTS.slice(0, 6));
    const single = info.outputPath('loom.html');
    const site = ['src/scripts/run-entry.mjs', 'src/cli/loom.ts', 'site', '--single', single];
    if (from !== 'a server') execFileSync(process.execPath, site);
    await page.goto(
      `${from === 'a server' ? '/' : pathToFileURL(single).href}?review=${id}&present`,
    );
    const title = page.getByRole('heading', { level: 1 });
    const button = (name: string | RegExp) => page.getByRole('button', { name });
    const counts = page.locator('.review-inbox').getByRole('status');

    await expect(counts).toHaveText('No hand-ins yet');
    await turnSlide(page);
    await expect(title).toHaveText('Loom’s own solution');
    await expect(button('Play again')).toBeVisible();
    await turnSlide(page, 'PageUp');

    await drop(page, {
      ...pile,
      'Amara again.loom.json': pile['Amara Okonkwo.loom.json'] ?? '',
      'Kavya.loom.json': handInFile({ ...plan, id: 'week-9' }, 'Kavya Raghavan', {}),
      // An invalid file named after a student. The gradebook's error notice includes the file name, which must not leak.
      'Lucjan.yaml': 'format: loom-assignment/1\ntasks: none',
    });
    await expect(counts).toContainText('6 people have handed in', { timeout: 120_000 });
    await expect(counts).toContainText('1 hand-in is for another assignment.');
    const chosen = { name: 'Imogen.txt', mimeType: 'text/plain', buffer: Buffer.from('Imogen') };
    await page.locator('input[type=file]').setInputFiles(chosen);
    await expect(counts).toContainText(/\d files? ha(s|ve) no work/);
    await expectAnonymous(page);
    expect(await axeFindings(page)).toEqual([]);

    await page.keyboard.press('Escape');
    await button(/Gradebook/).click();
    await expect(page.getByRole('row', { name: /^Amara Okonkwo .*%/ })).toBeVisible();
    await button('Present the review').click();
    await expect(counts).toContainText('6 people have handed in');

    const misses: number[] = [];
    for (let question = 0; question < 3; question++) {
      await turnSlide(page);
      await expect(page.locator('.tally caption')).toContainText('?');
      await expect(page.locator('[data-right]')).toHaveCount(0);
      await turnSlide(page);
      const right = Number(await page.locator('[data-right] td').last().textContent());
      await expect(title).toHaveText(`${6 - right} of 6 people missed this`);
      misses.push(6 - right);
    }
    expect(misses).toEqual(misses.toSorted((a, b) => b - a));
    expect(await axeFindings(page)).toEqual([]);

    const before = await page.locator('.slide').textContent();
    await page.reload();
    await expect(page.locator('.slide')).toHaveText(before ?? '');

    for (let replay = 0; replay < 6; replay++) {
      await turnSlide(page);
      await expect(title).toHaveText(/solved it this way|people got this far/);
      await expect(page.locator('.review-picture .cluster-picture')).toBeVisible();
      await expect(page.locator('.review-actions li').first()).toContainText('They');
    }
    expect(await axeFindings(page)).toEqual([]);
    await button('Play again').click();
    await expect(page.getByRole('list', { name: 'Goals' })).toContainText('not yet');
    await expect(button('Play again')).toBeVisible({ timeout: 60_000 });
    await expect(page.locator('.review-actions li').last()).toHaveAttribute('aria-current', 'step');
    // A review has at most eight replays.
    for (let replay = 6; replay <= 8; replay++) await page.keyboard.press('PageDown');
    await expect(page.locator('.review-replay')).toHaveCount(0);
  });
