// Tests the figures in the page: moving handles by mouse, keyboard and touch, returning to the lesson, questions, and the
// other screens.

import { VIEWS } from '../src/projections/pictures/views/view-table.ts';
import { must } from '../src/base/assert.ts';
import { SCRIPTED } from '../src/lessons/catalogue.ts';
import { playScene } from '../src/scenes/play-scene.ts';
import { playTry, sceneOf } from '../src/testing/harness/drivers/figure-runs.ts';
import { FIGURE_NAMES } from '../src/projections/pictures/views/names.ts';
import { fromPanels } from './support/bench.ts';
import { openLoom, openStopped, run } from './support/live-page.ts';
import { axeFindings, scrolls, smallTexts } from './support/screen-page.ts';
import { devices, expect, test, type Page } from './support/test.ts';
import { PICTURED } from './support/moments.ts';
import { fingerOn } from './support/gestures.ts';

const fast = '?host=one&storage=memory';
const hashOf = (page: Page) => page.evaluate(() => window.lab.hash());
const verdictOf = (page: Page) => page.locator('.figure .picture-verdict');

/** Returns the lesson and the 1-based number of its last step with a draggable control. */
function lastDraggableStep(id: string) {
  const scene = sceneOf(
    must(
      SCRIPTED.find((each) => each.id === id),
      'a lesson',
    ),
  );
  return { scene, step: scene.script.findLastIndex((each) => each.try !== undefined) + 1 };
}

async function openAt(page: Page, id: string, step: number): Promise<void> {
  await openLoom(page, `${fast}&scene=${id}&step=${step}`);
  await page.locator('.lesson[data-phase=standing] .lesson-try').waitFor();
}

for (const id of PICTURED)
  test(`${id}: the keyboard moves a handle, the cluster responds, and the lesson can be restored`, async ({
    page,
  }) => {
    const { scene, step } = lastDraggableStep(id);
    await openAt(page, id, step);
    const own = (await playScene(scene, { steps: step })).hash;
    expect(await hashOf(page)).toBe(own);
    await expect(verdictOf(page)).toHaveText(/\w.*\.$/);
    expect(await page.locator('.figure .unseen li').count()).toBeGreaterThan(0);
    expect(await axeFindings(page)).toEqual([]);

    const chip = page.locator('.lesson .mark-chip').first();
    await chip.hover();
    await expect(page.locator('.figure-thing[data-lit]').filter({ visible: true })).not.toHaveCount(
      0,
    );

    const handle = page.locator('[data-handle][role=slider]').first();
    const name = (await handle.getAttribute('data-handle')) ?? '';
    const held = scene.script[step - 1]?.try?.handles.find((each) => each.name === name);
    const isAtEnd = held?.start === held?.values.at(-1);
    const value = held?.values.at(isAtEnd ? 0 : -1) ?? '';
    await handle.press(isAtEnd ? 'Home' : 'End');
    // Press Enter only for a `copy` handle, to drop it in place. On a two-value handle, Enter would toggle it back.
    if (held?.on === 'copy') await handle.press('Enter');
    const { tried } = await playTry(scene, step - 1, [{ name, value }]);
    expect(tried.hash).not.toBe(own);
    await expect.poll(() => hashOf(page)).toBe(tried.hash);
    await expect(page.locator('.lesson')).toHaveAttribute('data-step', `${step}`);

    await page.getByRole('button', { name: 'Back to the lesson’s run' }).click();
    await expect.poll(() => hashOf(page)).toBe(own);
  });

test('a figure follows the mouse, and Next continues from the lesson’s original history @ci', async ({
  page,
}) => {
  const scene = lastDraggableStep('lose-pd-leader').scene;
  const step = scene.script.findIndex((each) => each.try !== undefined) + 1;
  await openAt(page, scene.id, step);
  const before = await page.locator('.figure .unseen').textContent();
  const box = must(await page.locator('[data-handle]').boundingBox(), 'a handle');
  await page.mouse.move(box.x + 20, box.y + 20);
  await page.mouse.down();
  await page.mouse.move(box.x + 20, box.y - 400, { steps: 8 });
  await expect(page.locator('.figure .unseen')).not.toHaveText(before ?? '');
  await page.mouse.up();

  await page.evaluate(() => window.lab.run('speed max'));
  await page.locator('.lesson-turns .big-primary').click();
  await expect(page.locator('.lesson')).not.toHaveAttribute('data-tried');
  if (scene.script[step]?.ask)
    await page.getByRole('button', { name: 'Show me the answer' }).click();
  await page.locator(`.lesson[data-phase=standing][data-step="${step + 1}"]`).waitFor();
  expect(await hashOf(page)).toBe((await playScene(scene, { steps: step + 1 })).hash);
});

test('a stale read can be dragged toward the present, and retried across a cut link', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openLoom(page, `${fast}&scene=read-nearby&step=2`);
  await expect(page.locator('.cluster-picture')).toContainText('S3 asks S1');
  await openLoom(page, `${fast}&scene=read-nearby&step=6`);
  await expect(page.getByText('checks for a lock, and answers')).toBeVisible();
  await openAt(page, 'read-nearby', 4);
  await expect(page.getByText('old version: 100')).toBeVisible();
  const alone = /^S3 answered alone in 2\sms\. The leader read took 162\sms\.$/;
  await expect(verdictOf(page)).toHaveText(alone);
  const read = page.locator('[data-handle="$ago"]');
  await read.hover();
  await page.mouse.down();
  await page.mouse.move(1430, 500, { steps: 6 });
  await page.mouse.up();
  await expect(verdictOf(page)).toHaveText(/S1 answered after 324\sms, including a trip to PD/);
  await page.locator('button.zone-delay').click();
  await expect(verdictOf(page)).toHaveText(/^S3 was not ready\. After 1\.5\ss, c2 .*still/);
  await read.press('Home');
  await expect(verdictOf(page)).toHaveText(alone);
  await expect(page.locator('.cluster-picture')).toContainText('100, after 2 ms');
});

test('an open question hides the verdict and the handles', async ({ page }) => {
  await openLoom(page, `${fast}&scene=split-vote&question=2`);
  await expect(page.getByRole('button', { name: 'Show me the answer' })).toBeVisible();
  await expect(verdictOf(page)).toHaveText('');
  await expect(page.locator('[data-handle]')).toHaveCount(0);
});

test('the workbench draws each figure for the user’s cluster', async ({ page }) => {
  await openStopped(page, `${fast}&seed=7&bench`);
  await run(page, "wait until {leader('r1') != null}");
  for (const line of ['put ann 1', 'begin', 'put bob 2', 'commit', 'wait 2s'])
    await run(page, line);
  for (const name of FIGURE_NAMES) {
    await fromPanels(page, VIEWS[name].entry().title ?? '');
    await expect(page.locator(`.figure[data-view=${name}] .picture-verdict`)).toHaveText(/\w.*\.$/);
    await expect(page).toHaveURL(new RegExp(`bench=${name}`));
    const answer = await page.evaluate((line) => window.lab.run(line), `figure ${name}`);
    // The Race figure in the workbench names the transaction (A), whereas the console names its client (c1).
    const shown = (await verdictOf(page).textContent()) ?? '';
    const verdict = name === 'race' ? shown.replace(/^A /, 'c1 ') : shown;
    expect(answer).toMatchObject({ text: expect.stringContaining(verdict) });
  }
});

test.describe('on a phone', () => {
  const { defaultBrowserType: _, ...pixel } = devices['Pixel 7'];
  test.use(pixel);

  test('a handle can be dragged by touch', async ({ page }) => {
    const { step } = lastDraggableStep('split-vote');
    await openAt(page, 'split-vote', step);
    expect(await smallTexts(page)).toEqual([]);
    expect(await scrolls(page)).toBe(false);
    const handle = page.locator('[data-handle]').last();
    const box = must(await handle.boundingBox(), 'a handle');
    const finger = await fingerOn(page);
    const at = (left: number) => ({ x: box.x + 30 - left, y: box.y + 20 + left / 8 });
    await finger.down(at(0));
    for (let left = 15; left <= 180; left += 15) await finger.move(at(left));
    await finger.up();
    await expect(handle).toHaveAttribute('aria-valuenow', '0');
    await expect(page.locator('.figure')).toHaveAttribute('aria-busy', 'false');
  });
});

test('in presentation mode, a handle that changes the run also replaces the step’s text', async ({
  page,
}) => {
  await openLoom(page, `${fast}&scene=write-done&step=6&present`);
  const words = page.locator('.present-words');
  await expect(words).toContainText('keeps waiting');
  await page.locator('.logs-drop-place').first().click();
  await expect(words).toHaveText('Committed. Either follower completes the majority.');
});
