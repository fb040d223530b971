// Tests the time controls: rewinding by drag, key and event, running to the next event, and undoing.

import { settled } from './support/settled.ts';
import { expect, test, type Page } from './support/test.ts';
import { fromSpeedMenu, menuEntry, sidePanel, noticeBar, story } from './support/bench.ts';
import { framesInHalfASecond, openLoom, openStopped, reload, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { shoot } from './support/shots.ts';

const until = (page: Page, expression: string) =>
  page.evaluate((text) => window.lab.until(text, { within: '30s' }), expression);
const clockOf = async (page: Page): Promise<number> =>
  Number((await page.getByTestId('clock').textContent())?.replace(/[^\d.]/g, ''));
const PAST = 'You are looking at the past';

/** Plays an election, a write, the leader's death and the next election, and leaves time stopped. */
async function playScript(page: Page): Promise<number> {
  await openStopped(page, '?seed=7&storage=memory');
  await until(page, "leader('r1') != null");
  await page.evaluate(() => window.lab.run('put a 1'));
  await until(page, 'op(1).ended');
  await page.evaluate(() => window.lab.run("kill {leader('r1')}"));
  await until(page, "leader('r1') != null");
  return page.evaluate(() => window.lab.now());
}

test('dragging the timeline shows any past moment, and End returns to the present', async ({
  page,
}) => {
  const now = await playScript(page);
  const hash = await page.evaluate(() => window.lab.hash());
  await expect(page.getByRole('button', { name: /^S3, down/ })).toBeVisible();
  // Wait until the paused page stops requesting frames, to test that the drag below wakes it up.
  await expect.poll(() => framesInHalfASecond(page)).toBe(0);
  const timeline = await page.getByTestId('timeline').boundingBox();
  const handle = await page.getByRole('slider', { name: 'Playhead' }).boundingBox();
  if (timeline === null || handle === null) throw new Error('a timeline');
  const y = timeline.y + timeline.height / 2;
  await page.mouse.move(handle.x + handle.width / 2, y);
  await page.mouse.down();
  await page.mouse.move(timeline.x + 160, y, { steps: 12 });
  await page.mouse.up();
  await expect(noticeBar(page)).toContainText(PAST);
  expect(await clockOf(page)).toBeLessThan(1.2);
  await expect(page.getByRole('button', { name: /^S3, follower/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /^S\d, leader/ })).toHaveCount(0);
  await expect(page.locator('.timeline-now')).toHaveText('now');
  await shoot(page, 'time-past');
  expect(await axeFindings(page)).toEqual([]);

  await page.keyboard.press('End');
  await expect(noticeBar(page)).not.toContainText(PAST);
  expect(await clockOf(page)).toBeCloseTo(now / 1000, 1);
  await expect(page.getByRole('button', { name: /^S3, down/ })).toBeVisible();
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);
});

test('keys move through the past, which stays on screen while the cluster runs and can be played up to the present', async ({
  page,
}) => {
  const now = (await playScript(page)) / 1000;
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => clockOf(page)).toBeCloseTo(now - 0.1, 1);
  await page.keyboard.press('Shift+ArrowLeft');
  await expect.poll(() => clockOf(page)).toBeCloseTo(now - 1.1, 1);
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => clockOf(page)).toBeCloseTo(now - 1, 1);
  const counted = async () => {
    await page.mouse.move(0, 0);
    await page.getByTestId('clock').hover();
    return page.getByTestId('clock').getAttribute('title');
  };
  const before = await counted();
  expect(before).toMatch(/^Event \d/);
  await page.keyboard.press(',');
  await expect.poll(counted).not.toBe(before);
  await page.keyboard.press('.');
  await expect.poll(counted).toBe(before);
  const slider = page.getByRole('slider', { name: 'Playhead' });
  await slider.focus();
  await page.keyboard.press('Home');
  await expect.poll(() => clockOf(page)).toBe(0);
  await expect(slider).toHaveAttribute('aria-valuetext', /ago/);
  await page.keyboard.press('End');
  await expect(slider).toHaveAttribute('aria-valuetext', /now/);

  await slider.blur();
  await page.keyboard.press('Shift+ArrowLeft');
  await expect(noticeBar(page)).toContainText(PAST);
  const shown = await clockOf(page);
  const present = () => page.evaluate(() => window.lab.now());
  const stoppedAt = await present();
  await fromSpeedMenu(page, 'Run the cluster');
  await expect.poll(present).toBeGreaterThan(stoppedAt);
  expect(await clockOf(page)).toBe(shown);
  await fromSpeedMenu(page, 'Stop the cluster');
  await page.evaluate(() => window.lab.play(2000));
  await page.evaluate(() => window.lab.stop());
  await page.getByRole('button', { name: 'Play from here' }).first().click();
  await expect(noticeBar(page)).not.toContainText(PAST, { timeout: 30_000 });
});

test('N runs to the next matching event, and Shift+N goes back to the previous one @ci', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&storage=memory');
  await until(page, "leader('r1') != null");
  await page.evaluate(() => window.lab.run("kill {leader('r1')}"));
  await fromSpeedMenu(page, 'Step by');
  const others = ['Commit', 'Step of a', 'Fault', 'Refusal', 'Answer', 'Change of a Region'];
  for (const kind of others) await menuEntry(page, kind).click();
  await page.keyboard.press('Escape');
  const candidate = page.getByRole('button', { name: /^S\d, candidate/ });
  const leader = page.getByRole('button', { name: /^S\d, leader/ });
  await expect(candidate).toHaveCount(0);
  await page.locator('body').press('n');
  await expect(candidate).toHaveCount(1);
  await expect(leader).toHaveCount(0);
  // Each press runs until a store starts or wins an election. Repeat until there is a leader.
  for (let i = 0; i < 6 && (await leader.count()) === 0; i++) {
    const before = await clockOf(page);
    await page.keyboard.press('n');
    await expect.poll(() => clockOf(page)).toBeGreaterThan(before);
  }
  await expect(leader).toHaveCount(1);
  await page.keyboard.press('Shift+N');
  await expect(leader).toHaveCount(0);
  await expect(candidate).toHaveCount(1);
  await page.keyboard.press('n');
  await expect(leader).toHaveCount(1);
});

test('a condition is validated as it is typed, and time stops when it becomes true', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&storage=memory');
  await fromSpeedMenu(page, 'Run until');
  const field = page.getByRole('textbox', { name: 'Condition' });
  await field.fill('leadr() != null');
  await expect(page.getByText(/There is no `leadr`/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeDisabled();
  await field.fill("leader('r1') != null");
  await field.press('Enter');
  await expect(noticeBar(page)).toContainText('This is true now');
  expect(
    await page.evaluate(() => window.lab.until("leader('r1') != null", { within: 0 })),
  ).toMatchObject({
    met: true,
  });
  // A condition that never becomes true is reported.
  await fromSpeedMenu(page, 'Run until');
  await field.fill('region(1).term > 900');
  await field.press('Enter');
  await expect(noticeBar(page)).toContainText('did not happen within', { timeout: 60_000 });
});

test('Undo removes a fault from the history, by key and by button', async ({ page }) => {
  await playScript(page);
  await page.keyboard.press('3');
  await page.keyboard.press('r');
  await expect(page.getByRole('button', { name: /^S3, (follower|starting)/ })).toBeVisible();
  await page.keyboard.press('3');
  await settled(page);
  await page.keyboard.press('x');
  await expect(story(page)).toContainText('You cut S3 off');
  await page.keyboard.press('Control+z');
  await expect(noticeBar(page)).toContainText('Undone: isolate s3');
  await expect(story(page)).not.toContainText('You cut S3 off');
  await page.keyboard.press('3');
  await settled(page);
  await page.keyboard.press('f');
  await expect(story(page)).toContainText('You paused S3');
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(noticeBar(page)).toContainText('Undone: pause s3');
  const recording = JSON.parse(await page.evaluate(() => window.lab.export())) as {
    commands: { command: { type: string } }[];
  };
  expect(recording.commands.at(-1)?.command.type).toBe('restart');
});

test('a write’s bar ends only with its response, and a slow write links to Why', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  const status = noticeBar(page);
  const bar = page.getByRole('option', { name: /write a = 1/ });
  const question = page.getByRole('button', { name: 'Why so slow?' });
  for (const line of ['wait 3s', 'kill leader', 'put a 1', 'wait 600ms']) await run(page, line);
  await expect(bar).toHaveAccessibleName(/waiting$/);
  await expect(story(page)).toContainText('You asked to write a = 1.');
  await expect(question).toBeHidden();
  await run(page, 'wait 30s');
  await expect(bar).toHaveAccessibleName(/done after \d\.\d\d\ss$/);
  const end = await bar.boundingBox();
  const elected = await page.locator('.band-elected').last().boundingBox();
  expect((end?.x ?? 0) + (end?.width ?? 0)).toBeGreaterThan(elected?.x ?? Infinity);
  await expect(page.locator('.band[data-kind=led] text').last()).toHaveText(/^S\d/);
  await expect(question).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);

  await page.getByRole('listbox', { name: /^Writes/ }).press('Enter');
  await expect(sidePanel(page)).toContainText('You killed S3');
  await page.getByRole('button', { name: /^Step 1, at/ }).click();
  await expect(status).toContainText('You are looking at step 1, in the past.');
  await page.keyboard.press('Escape');

  await run(page, 'isolate s1');
  await expect(question).toBeHidden();
  await page.getByRole('button', { name: '2 faults' }).click();
  await expect(page.getByRole('menuitem')).toHaveText([/^S3 is down/, /^S1 is cut off/, /^Heal/]);
  await menuEntry(page, 'Heal everything').click();
  await expect(story(page)).toContainText('You healed the network. You restarted S3.');
  await story(page).getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByRole('button', { name: '2 faults' })).toBeVisible();
  await expect(status).toContainText('Undone: heal; restart s3.');

  // The notice about in-memory storage stays listed until it is dismissed.
  await status.getByRole('button', { name: '1 notice' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Close this notice' }).click();
  await expect(status.getByRole('button', { name: '1 notice' })).toBeHidden();

  // When an action forks the history, the commands inherited from the old history do not count as part of that action.
  await run(page, 'wait 2s');
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press('Shift+ArrowLeft');
  await page.getByRole('button', { name: '2 faults' }).click();
  await menuEntry(page, 'Heal everything').click();
  await expect(story(page)).toContainText('You healed the network. You restarted S3.');
});

test('the speed and the paused state survive a reload, which every screen reports as a power cut', async ({
  page,
}) => {
  await openLoom(page, '?seed=7&host=one');
  await page.getByRole('button', { name: 'Stop time' }).click();
  await page.getByRole('button', { name: '1/10 speed' }).press('Enter');
  await menuEntry(page, 'One real second is 100').press('ArrowLeft');
  await page.keyboard.press('Escape');
  await reload(page);
  await expect(page.getByRole('button', { name: 'Run time' })).toBeVisible();
  await expect(page.getByRole('button', { name: '1/25 speed' })).toBeVisible();
  await expect(sidePanel(page)).toContainText(/power/i);
  await page.locator('.bench-home button').click();
  await expect(page.locator('.learn-plain')).toContainText('The reload was a power cut.');
});
