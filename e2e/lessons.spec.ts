// Tests what a new user sees, and playing a lesson and a challenge without using the console.

import { problemWords } from '../src/lab/syntax/field-path.ts';
import { devices, expect, test, type Page } from './support/test.ts';
import { playScene } from '../src/scenes/play-scene.ts';
import { SCENE_FILE } from '../src/scenes/scene-reader.ts';
import { readData } from '../src/scenes/file-format.ts';
import { CHALLENGES } from '../src/lessons/catalogue.ts';
import { axeFindings, scrolls, smallTexts } from './support/screen-page.ts';
import { serveCardsLesson } from './support/cards-lesson.ts';
import { openLoom, openStopped } from './support/live-page.ts';
import { itemRow } from './support/road.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const fast = '?host=one&storage=memory';

test('on a first visit, killing the leader loses nothing, and the workbench is one click away @ci', async ({
  page,
}) => {
  await openLoom(page, fast);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    'Three computers keep the same data.',
  );
  for (const name of ['ann, 100', 'bob, 70', 'joe, 30'])
    await expect(page.getByRole('button', { name, exact: true })).toHaveCount(3);
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await expect(page.getByRole('heading', { name: /is down\.$|^The stores vote/ })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Nothing is lost.' })).toBeVisible();

  // A past explanation can be reopened and links to its moment in time, and a store can explain its current state.
  await page.getByRole('button', { name: 'Events' }).click();
  await page
    .getByRole('region', { name: 'What happened' })
    .getByRole('button', { name: /You killed S\d, the leader/ })
    .click();
  await expect(page.getByRole('heading', { name: /^S\d, the leader, is down\.$/ })).toBeVisible();
  await page.getByRole('button', { name: 'Back to now' }).click();
  await page.getByRole('button', { name: /^S\d, leader/ }).click();
  await page.getByRole('button', { name: 'Why is it the leader?' }).click();
  await expect(page.getByRole('region', { name: 'Why' })).toContainText(
    /You killed S\d, the leader.*it got 2 votes/,
  );
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Close Why' }).click();

  await page.getByRole('button', { name: 'Workbench' }).click();
  await expect(page.locator('.bench')).toBeVisible();
  await page.reload();
  await expect(page.locator('.bench')).toBeVisible();
  await page.getByRole('button', { name: 'Loom' }).click();
  await expect(page.getByRole('button', { name: 'Workbench' })).toBeVisible();
});

test('a lesson accepts a wrong answer, and plays the scenario in which it would be right @ci', async ({
  page,
}) => {
  await page.goto(`/${fast}&scene=who-can-win&step=4`);
  await expect(page.getByRole('heading', { name: 'Who will be the next leader?' })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  // With the keyboard, the number key 3 chooses the answer S3.
  await page.keyboard.press('3');
  await page.evaluate(() => window.lab.play('max'));
  await expect(page.getByRole('heading', { name: 'S2 is the next leader.' })).toBeVisible();
  await expect(page.locator('.lesson-words')).toContainText('S3 did ask first.');
  await expect(page.locator('[data-view=election] .figure-sheet')).toContainText('you lack joe');
  await page.getByRole('button', { name: /^See what happens if S3 wins/ }).click();
  await expect(page.getByRole('heading', { name: 'S3 wins, and joe is gone.' })).toBeVisible();
  await expect(page.locator('.picture-verdict')).toHaveText(/joe = 30 was committed, it is lost/);
  await page.getByRole('button', { name: 'Next question' }).click();
  await expect(page.getByRole('heading', { name: /^What happens to S3/ })).toBeVisible();
  // Answer the next question with the mouse.
  await page.getByRole('button', { name: 'It never gets joe' }).click();
  await page.getByRole('button', { name: 'Pick the next lesson' }).click();
  // The link skipped the first question, so the lesson is marked as “Seen” rather than completed.
  await expect(page).toHaveURL(/course=lesson/);
  await expect(itemRow(page, 'Who can be elected?')).toHaveText(/ Seen$/);
});

test('cards show a question’s answers and the rejected vote', async ({ page }) => {
  await page.goto(`/${fast}&${await serveCardsLesson(page)}&step=4`);
  await expect(page.getByRole('heading', { name: 'Who will be the next leader?' })).toBeVisible();
  await page.locator('[data-cell="s3 1"]').click();
  await page.evaluate(() => window.lab.play('max'));
  await expect(page.locator('.picture-tag[data-of=s2]')).toHaveText('next leader');
  await expect(page.locator('.picture-tag[data-of=s3]')).toHaveText('your answer');
  await expect(page.locator('.pill')).toHaveText(['S2 says no', 'S3 asks first']);
  await page.getByRole('button', { name: /^See what happens if S3 wins/ }).click();
  await expect(page.locator('[data-cell="s3 1"]')).toHaveAttribute('data-mark', 'leader');
});

test('a challenge checks its goals, limits actions, and gives a result to submit', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`/${fast}&scene=two-leaders`);
  await expect(page.getByText('Referee: no promise is broken')).toBeVisible();
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  // With the Cut tool, a click reaches the link even if a heartbeat is drawn on top of it.
  await page.evaluate(async () => {
    await window.lab.stop();
    await window.lab.until('messages().length == 0');
    await window.lab.until("messages().some(m => m.from == 's1' && m.to == 's3')");
    await window.lab.run('wait 12ms');
  });
  await page.getByRole('button', { name: 'Cut' }).click();
  await page.locator('.cluster-picture [data-message]').first().click({ force: true });
  await expect(page.getByText('1 of 4 actions')).toBeVisible();
  // Only actions in the current history count toward the limit, and the script cannot be changed.
  await page.keyboard.press('Control+z');
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  await page.getByRole('button', { name: 'Redo' }).click();
  await expect(page.getByText('1 of 4 actions')).toBeVisible();
  expect(await page.evaluate(() => window.lab.run('back to 0s'))).toMatchObject({ ok: false });
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  await page.getByRole('button', { name: 'Pause node' }).click();
  await page.getByRole('button', { name: /^S1, leader/ }).click();
  await page.getByRole('button', { name: 'Start an election' }).click();
  await page.getByRole('button', { name: /^S2, follower/ }).click();
  await page.evaluate(() => window.lab.play('max'));
  await expect(page.getByRole('heading', { name: 'Two stores led at once.' })).toBeVisible();
  await page.getByRole('button', { name: 'Hand in this attempt' }).click();
  await page.getByLabel('Your name').fill('Mia Park');
  await page.getByRole('button', { name: 'Copy the link to hand in' }).click();
  await expect(page.locator('.result-said')).toContainText('Copied.');
  await expect(page.getByRole('button', { name: 'Present' })).toBeHidden();
  await page.reload();
  await expect(page.getByText('You solved this before')).toBeVisible();
  await page.getByRole('button', { name: 'Workbench' }).click();
  await expect(page.locator('.bench .challenge')).toContainText('0 of 4 actions');
});

test('the bank challenge gives guidance from the first click, and explains the win', async ({
  page,
}) => {
  await openLoom(page, `${fast}&scene=wrong-total`);
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const tools = page.getByRole('toolbar', { name: 'What you may do' });
  // While the lesson's script is advancing time, its buttons are unavailable.
  await expect(page.getByText('Time is paused while you read.')).toBeVisible();
  await expect(button('Next')).toBeEnabled();
  await page.evaluate(() => window.lab.run('speed 2ms'));
  await button('Next').click();
  await expect(page.getByText('Time is running.')).toBeVisible();
  await expect(button('c1: Move 30')).toBeHidden();
  await expect(tools).toBeHidden();
  await page.evaluate(() => window.lab.run('speed 250ms'));
  await expect(tools.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();

  await button('Show a hint').click();
  await tools.getByRole('button', { name: 'Cut' }).click();
  await expect(tools).toContainText('Click a store or a client to cut it off');
  await button(/^Client c1/).click();
  await expect(button(/^Client c1/)).toContainText('cut off');
  await button('Start again').click();
  await expect(page.getByText('0 of 6 actions')).toBeVisible();

  await page.getByLabel('Look for locks before you read').click();
  await button('Kill c1 at a step').click();
  await button(/^Kill c1 before bob’s commit/).click();
  await expect(page.getByText('70 + 100 = 170')).toHaveCount(2);
  await button('c2: Read both').click();
  await expect(page.getByText(/Why it worked.*ignored the lock/)).toBeVisible();
  await expect(page.getByText('= 200')).toHaveCount(0);
  await page.reload();
  await button('Next').click();
  await page.evaluate(() => window.lab.run('speed 1s'));
  await expect(page.getByText('Hint 1 of 3.')).toBeVisible();
});

/** Presses Tab until the element with this name has the focus. */
async function tabTo(page: Page, name: RegExp): Promise<void> {
  for (let presses = 0; presses < 120; presses++) {
    await page.keyboard.press('Tab');
    const focused = await page.evaluate(() => {
      const element = document.activeElement;
      // When nothing is focused, the body is the active element, and its text contains every name.
      if (element === document.body) return '';
      return element?.getAttribute('aria-label') ?? element?.textContent ?? '';
    });
    if (name.test(focused)) return;
  }
  throw new Error(`Tab does not lead to ${String(name)}.`);
}

test('a lesson and a challenge work by keyboard alone with reduced motion', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLoom(page, fast);
  await tabTo(page, /^Course/);
  await page.keyboard.press('Enter');
  await tabTo(page, /^Go deeper/);
  await page.keyboard.press('Enter');
  await tabTo(page, /^Who can be elected/);
  await page.keyboard.press('Enter');
  const lesson = page.getByRole('region', { name: 'Lesson: Who can be elected?' });
  await expect(lesson.getByRole('status')).toContainText('S1 is the leader.');
  // A glossary term in the text opens its definition in a popup.
  await tabTo(page, /^leader$/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Leader' })).toContainText('handles writes');
  await page.keyboard.press('Escape');
  await page.evaluate(() => window.lab.play('max').then(() => window.lab.stop()));
  await page.keyboard.press('PageDown');
  await expect(lesson.getByRole('status')).toContainText('One link fails.');
  const answers = lesson.getByRole('group', { name: /Can c1 still write joe/ });
  await expect(answers.getByRole('button')).toHaveCount(2);
  await tabTo(page, /^Yes/);
  await page.keyboard.press('Enter');
  await expect(lesson.getByRole('heading', { name: 'Yes, joe is saved.' })).toBeVisible();

  await tabTo(page, /^Course/);
  await page.keyboard.press('Enter');
  await tabTo(page, /^Challenges/);
  await page.keyboard.press('Enter');
  await tabTo(page, /^Two leaders at once/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('list', { name: 'Goals' })).toContainText('not yet');
  await tabTo(page, /^Pause node/);
  await page.keyboard.press('Enter');
  await page.keyboard.press('1');
  await tabTo(page, /^Start an election/);
  await page.keyboard.press('Enter');
  await page.keyboard.press('2');
  await page.evaluate(() => window.lab.play('max'));
  await expect(page.getByRole('heading', { name: 'Two stores led at once.' })).toBeVisible();
  await expect(page.locator('.challenge-solved')).toContainText('Solved');
  await tabTo(page, /^Next challenge/);
});

test.describe('on a phone', () => {
  const { defaultBrowserType: _, ...pixel } = devices['Pixel 7'];
  test.use(pixel);

  test('a question and a challenge work by touch alone', async ({ page }) => {
    const fits = async () => {
      expect(await axeFindings(page)).toEqual([]);
      expect(await smallTexts(page)).toEqual([]);
      expect(await scrolls(page)).toBe(false);
    };
    await openLoom(page, fast);
    await expect(page.getByRole('button', { name: 'Kill the leader' })).toBeInViewport();
    await fits();
    await page.goto(`/${fast}&scene=who-can-win&step=4`);
    await expect(page.getByRole('button', { name: /^Neither/ })).toBeInViewport({ ratio: 1 });
    await fits();
    // In the `cards` picture, tapping a store also answers the question.
    await page.goto(`/${fast}&${await serveCardsLesson(page)}&step=4`);
    await expect(page.getByRole('button', { name: /^Neither/ })).toBeInViewport({ ratio: 1 });
    await fits();
    await page.getByRole('button', { name: /^S2, follower/ }).tap();
    await page.evaluate(() => window.lab.play('max'));
    await expect(
      page.getByRole('heading', { name: 'Right. S2 is the next leader.' }),
    ).toBeVisible();

    await page.goto(`/${fast}&scene=two-leaders`);
    await page.getByRole('button', { name: 'Pause node' }).tap();
    await fits();
    await page.getByRole('button', { name: /^S1, leader/ }).tap();
    await page.getByRole('button', { name: 'Start an election' }).tap();
    await page.getByRole('button', { name: /^S2, follower/ }).tap();
    await page.evaluate(() => window.lab.play('max'));
    await expect(page.getByRole('heading', { name: 'Two stores led at once.' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Next challenge' })).toBeInViewport({ ratio: 1 });
  });
});

test('the challenges’ solutions give the same journal in the browser as in Node', async ({
  page,
}) => {
  await openStopped(page, fast);
  for (const source of CHALLENGES) {
    const read = readData(SCENE_FILE, source);
    if (!read.ok) throw new Error(problemWords(read.problem, source));
    const { lab } = await playScene(read.scene);
    for (const line of read.scene.challenge?.solution[0] ?? [])
      expect(await lab.run(line), `${source.id}: ${line}`).toMatchObject({ ok: true });
    const hash = await page.evaluate(async (recording) => {
      const opened = await window.lab.import(recording);
      return opened.ok ? window.lab.hash() : opened.reason;
    }, lab.export());
    expect(hash, source.id).toBe(lab.hash());
  }
});

test('a rule is fully visible, and an arrow indicates hidden text', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`/${fast}&scene=story-oracle&step=6&lang=zh`);
  await page.locator('.lesson-rule').last().waitFor();
  const turns = page.locator('.lesson-turns');
  const top = async () => (await turns.boundingBox())?.y ?? 0;
  const arrow = () => turns.evaluate((row) => getComputedStyle(row, '::before').content !== 'none');
  const rule = await page.locator('.lesson-rule').last().boundingBox();
  expect((rule?.y ?? Infinity) + (rule?.height ?? 0)).toBeLessThanOrEqual(await top());
  expect(await arrow()).toBe(false);

  await page.setViewportSize({ width: 1280, height: 400 });
  await expect.poll(arrow).toBe(true);
  await page.locator('.lesson').evaluate((column) => column.scrollTo(0, column.scrollHeight));
  await expect.poll(arrow).toBe(false);
});

test('a split’s label is not truncated in Chinese', async ({ page }) => {
  await page.goto(`/${fast}&scene=client-map&step=5&lang=zh`);
  const label = page.locator('.routes-region mark');
  for (const width of [1280, 1100]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(() => label.evaluate((mark) => mark.scrollWidth - mark.clientWidth)).toBe(0);
  }
});

test('a rejection and its retry fit a short window', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await openLoom(page, '?host=one&storage=memory&scene=client-map&step=7');
  const regions = page.getByRole('list', { name: 'The true map' }).getByRole('listitem');
  await expect(page.locator('.routes-calls li')).toHaveCount(4);
  await expect(page.locator('[data-superseded] i')).toHaveText(['1', '2']);
  const downward = await page
    .locator('.routes-calls i')
    .evaluateAll((numbers) =>
      numbers
        .toSorted((a, b) => a.getBoundingClientRect().y - b.getBoundingClientRect().y)
        .map((number) => number.textContent),
    );
  expect(downward).toEqual(['1', '2', '3', '4']);
  for (const region of await regions.all()) await expect(region).toBeInViewport({ ratio: 0.99 });
});

test('the slider reaches five replicas, which survive two failures', async ({ page }) => {
  await openLoom(page, '?host=one&storage=memory&scene=two-stores&step=6');
  const slider = page.getByRole('slider', { name: 'Number of replicas' });
  const five = page.locator('.majority-stop').last();
  const track = (await slider.locator('..').boundingBox())!;
  expect(track.x + track.width).toBeGreaterThan((await five.boundingBox())!.x);
  await slider.dragTo(five, { force: true });
  for (const store of ['S5', 'S1']) {
    await expect(page.locator('.lesson-try')).toContainText('Keep writes going');
    await page.getByRole('button', { name: `Switch off ${store}` }).click();
  }
  await expect(page.locator('.lesson-try')).toContainText('It takes five replicas');
});

test('a challenge offers to read what the learner wrote', async ({ page }) => {
  await openLoom(page, '?host=one&storage=memory&scene=lose-a-write&step=2');
  const read = page.getByRole('button', { name: 'Read joe' });
  await expect(read).toBeDisabled();
  await page.getByRole('button', { name: 'Write joe' }).click();
  await expect(read).toBeEnabled();
});

test('on a short phone screen, a story’s tools do not hide its answers', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openLoom(page, '?host=one&storage=memory&scene=story-witness&question=1');
  const tools = page.getByRole('group', { name: 'Detective’s tools' });
  await expect(tools).toBeInViewport();
  const answers = await page.locator('.answers').boundingBox();
  const top = (await tools.boundingBox())?.y ?? 0;
  expect((answers?.y ?? Infinity) + (answers?.height ?? 0)).toBeLessThanOrEqual(top);
});

test('three answers are visible on a phone in landscape', async ({ page }) => {
  await page.setViewportSize({ width: 780, height: 360 });
  await openLoom(page, `${fast}&scene=write-done&question=1`);
  await expect(page.locator('.answer').nth(2)).toBeInViewport({ ratio: 1 });
});

test('a leaderless Region shows which survivors are cut off from each other', async ({ page }) => {
  await openLoom(page, '?host=one&storage=memory&scene=story-survivors&step=4');
  await expect(page.locator('.majority-card').filter({ hasText: 'no link to S3' })).toBeVisible();
  await expect(page.locator('.majority-cut')).toBeVisible();
});
