// Tests playing a scene (a lesson or challenge) alongside the user's cluster. The scene runs in its own cluster, goes
// back by replaying, detects interference, responds to a presentation clicker, loads from a file, and leaves the user's
// cluster unchanged.

import { devices, expect, test, type Page } from './support/test.ts';
import { termsOf } from '../src/projections/topics/wording/terms.ts';
import { showView } from './support/bench.ts';
import { frames, openLoom, openStopped, run } from './support/live-page.ts';
import { axeFindings, scrolls, smallTexts } from './support/screen-page.ts';
import { backToCluster, openCourse, openAudiencePage } from './support/road.ts';

/** Waits until this many steps have played and time is stopped. */
const waitForStep = (page: Page, steps: number) =>
  expect(page.locator('.lesson[data-phase="standing"]')).toHaveAttribute('data-step', `${steps}`, {
    timeout: 60_000,
  });

/** Locates the button that advances the lesson: Next, or the one that reveals a question's answer. */
const next = (page: Page) => page.locator('.scene-next, .lesson-show').first();

/** Returns to the workbench by way of the course map, whether or not a lesson is open. */
async function closeLesson(page: Page): Promise<void> {
  await backToCluster(page, 'bench');
  await expect(page.locator('.lesson')).toHaveCount(0);
}

const useMaxSpeed = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await window.lab.play('max');
    await window.lab.stop();
  });

const hash = (page: Page): Promise<string> => page.evaluate(() => window.lab.hash());

async function openLesson(page: Page, id: string, step = 1): Promise<void> {
  await page.goto(`/?scene=${id}&step=${step}`);
  await expect(page.locator('.lesson')).toBeVisible();
}

test('closing a scene leaves the user’s cluster unchanged', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  await run(page, 'put ann 43');
  const before = await page.evaluate(async () => [
    await window.lab.hash(),
    await window.lab.export(),
  ]);
  await openCourse(page);
  await page
    .getByRole('button', { name: /^How do three stores agree/ })
    .first()
    .click();
  await waitForStep(page, 1);
  expect(await hash(page)).not.toBe(before[0]);
  await useMaxSpeed(page);
  await next(page).click();
  await waitForStep(page, 2);
  await closeLesson(page);
  expect(
    await page.evaluate(async () => [await window.lab.hash(), await window.lab.export()]),
  ).toEqual(before);
  // The user's cluster still runs, and it is still the only one in storage.
  const clusters = await page.evaluate(() => window.lab.clusters.list());
  expect(clusters.clusters).toHaveLength(1);
  expect(await page.evaluate(() => window.lab.until('op(1).ended'))).toMatchObject({ met: true });
  await expect(page.locator('.top-bar').getByText('Cluster 1')).toBeVisible();
});

test('Back restores the earlier moment exactly, and a clicker moves between steps', async ({
  page,
}) => {
  await openLesson(page, 'elect', 3);
  await waitForStep(page, 3);
  await useMaxSpeed(page);
  const third = await hash(page);
  await page.keyboard.press('PageDown');
  await waitForStep(page, 4);
  const fourth = await hash(page);
  await page.keyboard.press('ArrowRight');
  await waitForStep(page, 5);
  await page.keyboard.press('ArrowLeft');
  await waitForStep(page, 4);
  expect(await hash(page)).toBe(fourth);
  await page.keyboard.press('PageUp');
  await waitForStep(page, 3);
  expect(await hash(page)).toBe(third);
});

test('one button switches between the figure and the cluster, and keeps an open question’s answer', async ({
  page,
}) => {
  const toggle = (name: string) => page.locator('.learn-parts').getByRole('button', { name });
  const candidate = page.locator('.replica-card[data-mark$=candidate]');
  await openLesson(page, 'elect', 3);
  await waitForStep(page, 3);
  await useMaxSpeed(page);
  const third = await hash(page);
  await toggle('Cluster').click();
  await expect(page.locator('.figure')).toBeHidden();
  await expect(candidate).toContainText('needs 1 more vote');
  expect(await hash(page)).toBe(third);

  await next(page).click();
  await expect(page.locator('.lesson')).toContainText('How many more votes does S1 need?');
  await expect(candidate).toBeVisible();
  await expect(candidate).not.toContainText('needs');

  await toggle('Figure').click();
  await expect(page.locator('.figure')).toBeVisible();
});

test('speeding up a step does not change its result', async ({ page }) => {
  await openLesson(page, 'split-vote');
  await waitForStep(page, 1);
  await next(page).click();
  const hurry = page.getByRole('button', { name: 'Speed up' });
  const place = await page.getByRole('button', { name: 'Next', exact: true }).boundingBox();
  const { y, height } = (await hurry.boundingBox())!;
  await hurry.click();
  await waitForStep(page, 2);
  // The Next button has not moved and does not overlap “Speed up”, so a late click cannot hit it by accident.
  expect(await next(page).boundingBox()).toEqual(place);
  expect(y + height).toBeLessThanOrEqual(place!.y);
  const hurried = await hash(page);
  await openLesson(page, 'split-vote', 2);
  await waitForStep(page, 2);
  expect(await hash(page)).toBe(hurried);
});

test('a user who changes the cluster sees a notice, and can return to the step', async ({
  page,
}) => {
  await openLesson(page, 'lose-the-leader', 2);
  await waitForStep(page, 2);
  const before = await hash(page);
  await page.getByRole('button', { name: /^S2, follower/ }).click();
  await page.getByRole('toolbar', { name: 'Actions for S2' }).waitFor();
  await page.keyboard.press('k');
  await expect(page.getByRole('button', { name: /^S2, down/ })).toBeVisible();
  await expect(page.locator('.lesson')).toContainText('You are exploring');
  expect(await page.evaluate(() => window.lab.status().playing)).toBe(true);
  await expect(page.getByRole('button', { name: 'Back to the lesson' })).toBeVisible();
  await page.getByRole('button', { name: /^S2, down/ }).press('PageDown');
  await expect(page.locator('.lesson')).not.toContainText('You are exploring');
  await waitForStep(page, 2);
  expect(await hash(page)).toBe(before);

  // If a command bypasses the UI, the lesson detects the interference at its next step.
  await run(page, 'kill s3');
  await next(page).click();
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await waitForStep(page, 2);
});

test('in a scene, the console opens, time can advance, and no click on Next is lost', async ({
  page,
}) => {
  await openLesson(page, 'split-vote');
  await waitForStep(page, 1);
  await page.getByRole('button', { name: 'Workbench' }).click();
  await expect(page.locator('.bench')).toBeVisible();
  await showView(page, 'Cluster');
  // A hovered link must not turn red, because red marks a cut link.
  const lane = page.locator('.wire[data-names~="link:s2-s3"]');
  const red = await page.evaluate(() => {
    const probe = document.createElement('i');
    probe.style.color = 'var(--fault)';
    document.body.append(probe);
    return getComputedStyle(probe).color;
  });
  await lane.hover({ force: true });
  await expect(lane).not.toHaveCSS('stroke', red);
  await expect(lane).toHaveCSS('stroke-width', '3px');
  // With the Cut tool the link does turn red, because a click would cut it.
  await page.keyboard.press('x');
  await lane.hover({ force: true });
  await expect(lane).toHaveCSS('stroke', red);
  await page.keyboard.press('Escape');
  // Read-only commands and advancing time do not count as interfering with the lesson.
  await page.keyboard.press('/');
  await page.keyboard.type('locks');
  await expect(page.getByRole('combobox', { name: 'Command' })).toHaveValue('locks');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('log', { name: 'Answers' })).toContainText('locks');
  await page.keyboard.press('Escape');
  const before = await page.evaluate(() => window.lab.now());
  await page.keyboard.press('.');
  await expect.poll(() => page.evaluate(() => window.lab.now())).toBeGreaterThan(before);
  await expect(page.locator('.lesson')).not.toContainText('You are exploring');
  await page.keyboard.press('PageDown');
  await waitForStep(page, 2);
  const second = await hash(page);
  await page.keyboard.press('PageUp');
  await waitForStep(page, 1);
  await page.keyboard.press('PageDown');
  await waitForStep(page, 2);
  expect(await hash(page)).toBe(second);
  // Press Next the moment it appears, after a slow step.
  await page.evaluate(() => window.lab.run('speed 20ms'));
  await next(page).click();
  await expect(page.getByRole('button', { name: 'Speed up' })).toBeVisible();
  await page.evaluate(() => {
    const next = () => document.querySelector<HTMLElement>('.scene-next');
    const look = new MutationObserver(() => {
      if (next()?.textContent?.startsWith('Next') !== true) return;
      look.disconnect();
      next()?.click();
    });
    const options = { subtree: true, childList: true, characterData: true };
    look.observe(document.querySelector('.lesson') ?? document.body, options);
  });
  // The third step begins with a question.
  await expect(page.locator('.lesson-show')).toBeVisible({ timeout: 60_000 });
});

const CUSTOM_SCENE = `format: loom/1
id: own
title: A scene of one’s own
seed: 9
cluster: { stores: 3 }
script:
  - id: leads
    until: leader('r1') != null
    bind: { $leader: leader('r1') }
    highlight: ['store:{{$leader}}']
    say: "{{$leader}} leads."
  - id: never
    until: leader('r1') == null
    within: 1s
    say: Nobody leads.
`;

async function chooseFile(page: Page, text: string): Promise<void> {
  await openAudiencePage(page, 'teachers');
  const chosen = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Open a lesson from a file' }).click();
  await (
    await chosen
  ).setFiles({
    name: 'own.yaml',
    mimeType: 'text/yaml',
    buffer: Buffer.from(text),
  });
}

test('a damaged scene file changes nothing and reports where the error is', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  const before = await hash(page);
  await chooseFile(page, CUSTOM_SCENE.replace("leader('r1') != null", "leeder('r1') != null"));
  const notice = page.getByRole('status').filter({ hasText: 'could not open own.yaml' });
  await expect(notice).toContainText('Line 8, column 12');
  await expect(notice).toContainText('Did you mean leader?');
  expect(await hash(page)).toBe(before);
  await backToCluster(page, 'bench');

  await chooseFile(page, CUSTOM_SCENE);
  await waitForStep(page, 1);
  await expect(notice).toHaveCount(0);
  await expect(page.locator('.lesson-say')).toHaveText(/^S\d leads\.$/);
  await useMaxSpeed(page);
  await next(page).click();
  await expect(page.locator('[data-phase="failed"]')).toContainText(
    "Step never failed: until is leader('r1') == null. This did not happen within 1.0",
  );
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await waitForStep(page, 1);
});

/** An untrusted scene with one step. */
const untrustedScene = (step: object): string =>
  JSON.stringify({
    format: 'loom/1',
    id: 'evil',
    title: 'A scene of a stranger',
    seed: 1,
    cluster: { stores: 3 },
    script: [{ id: 'one', say: 'Nothing.', ...step }],
  });

test('a scene designed to freeze the page ends with an error, or can be closed while it is busy', async ({
  page,
}) => {
  await openLoom(page, '?seed=7&host=one');
  await run(page, 'put ann 43');
  const endless = `[1]${'.map(a => [a, a])'.repeat(40)}`;
  await chooseFile(page, untrustedScene({ bind: { $x: endless }, say: 'It is {{$x}}.' }));
  await expect(page.locator('[data-phase="failed"]')).toContainText('This value has more than');
  await chooseFile(page, untrustedScene({ expect: [`!${endless}`] }));
  await expect(page.locator('[data-phase="failed"]')).toContainText('is a list of 1.');

  // This condition takes thousands of evaluation steps after every event for a virtual hour, so the scene's worker hangs.
  const many = `[${'1,'.repeat(90)}1]`;
  const busy = `${many}.map(a => ${many}).length == 0`;
  await chooseFile(page, untrustedScene({ until: busy, within: '60m' }));
  await expect(page.locator('.lesson-words')).toHaveText('The lesson’s cluster is starting.');
  await frames(page, 30);
  await closeLesson(page);
  expect(await page.evaluate(() => window.lab.until('op(1).ended'))).toMatchObject({ met: true });
  await expect(page.locator('.top-bar').getByText('Cluster 1')).toBeVisible();

  // Another scene can still be opened while the first one hangs.
  await chooseFile(page, untrustedScene({ until: busy, within: '60m' }));
  await expect(page.locator('.lesson-words')).toHaveText('The lesson’s cluster is starting.');
  await frames(page, 30);
  await chooseFile(page, CUSTOM_SCENE);
  await waitForStep(page, 1);
});

test('a link to an unknown scene lists the available scenes', async ({ page }) => {
  await openStopped(page, '?scene=no-such-scene&host=one');
  await expect(page.getByRole('region', { name: 'Notices' })).toContainText(
    'elect, lose-the-leader',
  );
});

test('a lesson works with a screen reader, and nothing is too small or too wide', async ({
  page,
}) => {
  await openLesson(page, 'elect', 5);
  await waitForStep(page, 5);
  await expect(page.getByRole('region', { name: /^Lesson: / }).getByRole('status')).toContainText(
    'more than half: a majority',
  );
  expect(await axeFindings(page)).toEqual([]);
  expect(await smallTexts(page)).toEqual([]);
  expect(await scrolls(page)).toBe(false);
  expect(await unexplained(page)).toEqual([]);
  await page.goto('/?scene=first-split&step=5');
  await waitForStep(page, 5);
  await expect(page.locator('.column-fill')).toContainText(['16 of 24 keys', '14 of 24 keys']);
  await expect(page.getByText(/outdated map|in its map/)).toHaveCount(0);
  expect(await smallTexts(page)).toEqual([]);
});

/** Everyday words that need no definition. Any other word in a picture must have a glossary entry. */
const PLAIN = new Set(
  `all an and answer answers are arrives as ask asks at be because behind both by can cannot copies copy cut disk disks does down
  election ends every flight for from get go gone granted has have held hold id idle in is it its keeps key keys knew last leads led
  lines link links lost memory ms needs new no not nothing now of ok old on once only others own part point put quiet read reads
  refused replace request retry reading rejected requests routes second since still stores takes that the their there this time to too took up
  voted wait waiting waits was what why will with write writes writing yet you zero alone each right runs timer way win wins`
    .split(/\s+/)
    .filter((word) => word !== ''),
);

async function unexplained(page: Page): Promise<string[]> {
  const texts = await page.locator('.stage svg text').allTextContents();
  const words = texts.flatMap((text) => text.toLowerCase().match(/[a-z][a-z-]*[a-z]/g) ?? []);
  return [...new Set(words)].filter((word) => !PLAIN.has(word) && termsOf(word).length === 0);
}

test.describe('on a phone', () => {
  const { defaultBrowserType: _, ...pixel } = devices['Pixel 7'];
  test.use(pixel);

  test('a lesson works by touch without scrolling', async ({ page }) => {
    await openLesson(page, 'elect');
    await waitForStep(page, 1);
    await useMaxSpeed(page);
    for (const answer of await page.locator('.answer, .big-button').all())
      expect((await answer.boundingBox())?.height).toBeGreaterThanOrEqual(43.5);
    await next(page).tap();
    await waitForStep(page, 2);
    expect(await scrolls(page)).toBe(false);
    expect(await smallTexts(page)).toEqual([]);
    await closeLesson(page);
  });
});
