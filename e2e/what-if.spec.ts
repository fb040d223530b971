// Tests the “What if” view: rerunning with one command changed, then comparing the runs, playing them side by side, and
// keeping the new one.

import { overlaps } from '../src/ui/drawing/geometry.ts';
import { expect, test } from './support/test.ts';
import { openLoom, openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { shoot } from './support/shots.ts';
import { chooseEntry, fromMore, nodeOf, noticeBar, story } from './support/bench.ts';

const KILL = [
  'put bob 70',
  'wait 1s',
  'pause pd',
  'wait 500ms',
  'resume pd',
  'wait 1s',
  "kill {leader('r1')}",
  'wait 300ms',
  'put ann 130',
  'wait 3s',
];

test('a kill can be removed or moved, and the new run compared and kept', async ({ page }) => {
  await openStopped(page, '?seed=2&host=one&storage=memory');
  const start = await page.evaluate(() => window.lab.now());
  for (const line of KILL) await run(page, line);
  const hash = await page.evaluate(() => window.lab.hash());
  const view = page.getByRole('dialog');
  const button = (name: string | RegExp) => view.getByRole('button', { name });

  await story(page).getByRole('button', { name: 'What if' }).click();
  await expect(view).toHaveAccessibleName(/^What if .*ann/);
  await page.keyboard.press('Escape');
  await expect(view).toBeHidden();
  await fromMore(nodeOf(page, 's2'), 'What if it had stayed up?');
  await expect(view).toHaveAccessibleName('What if you had not killed S2?');
  await expect(view.getByRole('status')).toHaveText(
    /^The data would be the same\. But c1 would have waited only 0\.\d\d\ss to write ann\s=\s130/,
  );
  await expect(view).toContainText('First difference: you kill S2');
  await expect(view).toContainText('your run: down');
  await expect(button(/^S2, leader/)).toBeVisible();
  expect(await axeFindings(page, view)).toEqual([]);
  await shoot(page, 'what-if');

  await page.keyboard.press('Alt+ArrowLeft');
  await expect(button(/^S2, down/)).toBeVisible();
  await view.getByRole('slider').press('Home');
  await expect(button(/^S2, leader/)).toBeVisible();
  await button('Play both from the kill').press('Enter');
  await expect(button(/^S2, /)).toHaveCount(2);
  await expect(button(/^S2, /).first()).toHaveAccessibleName(/down/);
  await expect(button(/^S2, /).last()).toHaveAccessibleName(/leader/);
  await button('Pause').click();
  await page.keyboard.press('Space');
  await button('Pause').press('Enter');
  await page.keyboard.press('Escape');
  await expect(view).toBeHidden();
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);

  await page.getByRole('button', { name: /^S2, down/ }).click({ button: 'right' });
  await chooseEntry(page, 'What if it had stayed up?');
  await expect(view).toHaveAccessibleName('What if you had not killed S2?');
  await button('Close What if').click();
  await page.getByTitle(/Change “pause PD”/).click();
  await expect(view).toHaveAccessibleName(/had not paused PD/);
  await page.keyboard.press('Escape');

  await page.keyboard.press('i');
  await button('Earlier').press('Enter');
  await button('Earlier').press('Enter');
  await expect(view).toHaveAccessibleName(/^What if you had killed S2 100\sms earlier\?/);
  await button('Keep this history').click();
  await expect(noticeBar(page)).toContainText('History 1 is kept');
  const kept = JSON.parse(await page.evaluate(() => window.lab.export())) as {
    commands: { at: number; command: { type: string } }[];
  };
  expect(kept.commands.find(({ command }) => command.type === 'kill')?.at).toBe(
    Math.round(start * 1000) + 2_400_000,
  );
});

test('a history’s picture opens the key that differs, without affecting the live cluster', async ({
  page,
}) => {
  await openStopped(page, '?seed=2&host=one&storage=memory');
  await run(page, 'config set schedule.max-merge-region-keys 0');
  await run(page, 'config set schedule.leader-schedule-limit 0');
  await run(page, 'wait 3s');
  for (const key of 'bcdefghij')
    for (const line of [`split ${key}`, 'wait 1s']) await run(page, line);
  for (const line of ['put zoe 1', 'wait 1s', 'put zoe 2', 'wait 1s']) await run(page, line);
  await nodeOf(page, 's1').click();
  const hash = await page.evaluate(() => window.lab.hash());
  await page.keyboard.press('i');
  const view = page.getByRole('dialog');
  const tiles = view.getByRole('button', { name: /^zoe, 1/ });
  await expect(tiles).toHaveCount(3);
  await expect(view.getByText(/^your run: .*zoe = 2/)).toHaveCount(3);
  await expect(view.getByRole('button', { name: /^S1/ })).toHaveAttribute('aria-pressed', 'false');

  await tiles.last().click({ button: 'right' });
  await tiles.last().hover();
  await page.mouse.down();
  await tiles.first().hover();
  await expect(page.locator('.cluster-drag, [role="menu"]')).toHaveCount(0);
  await page.mouse.up();
  await tiles.last().dblclick();
  await expect(view.getByRole('button', { name: /^Keep it and kill S3/ })).toBeVisible();
  await view.getByRole('button', { name: /^S2/ }).press('Enter');
  await expect(view.getByRole('button', { name: /^Keep it and kill S2/ })).toBeVisible();
  await view.getByRole('button', { name: 'Close What if' }).click();
  await expect(view).toBeHidden();
  await expect(nodeOf(page, 's1')).toHaveAttribute('aria-pressed', 'true');
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);
});

test('a tag does not cover the caption of a partition’s side', async ({ page }) => {
  await openStopped(page, '?seed=2&host=one&storage=memory');
  for (const line of ['partition s2 | s1 s3', 'wait 3s']) await run(page, line);
  await page.keyboard.press('i');
  const view = page.getByRole('dialog');
  await expect(view).toContainText('your run: ');
  await page.keyboard.press('Alt+ArrowLeft');
  const caption = view.locator('.group-caption span', { hasText: 'no majority' });
  const tag = view.locator('.picture-tag[data-of=s2] span');
  await expect(caption).toBeVisible();
  await expect
    .poll(async () => {
      const a = await caption.boundingBox();
      const b = await tag.boundingBox();
      return a && b && overlaps(a, b);
    })
    .toBe(false);
  await shoot(page, 'what-if-partition');
});

test('What if offers only the commands that a challenge allows', async ({ page }) => {
  const scene = {
    format: 'loom/1',
    id: 'no-kill',
    title: 'No kill',
    seed: 1,
    cluster: { stores: 3 },
    script: [
      { id: 'down', do: 'kill s3', until: '3s', say: 'S3 is down.' },
      { id: 'both', do: 'kill s2', until: '1s', say: 'What if leaves this kill out.' },
    ],
    challenge: {
      task: 'Bring S3 back.',
      solved: 'S3 is back.',
      goals: [{ text: 'S3 is up', when: "store('s3').up" }],
      allow: ['restart'],
      solution: [['restart s3']],
    },
  };
  await page.route('**/no-kill.json', (route) => route.fulfill({ json: scene }));
  await openLoom(page, '?host=one&storage=memory&scene=no-kill.json&step=2');
  await expect(page.getByRole('list', { name: 'Goals' })).toBeVisible();
  await page.keyboard.press('i');
  const view = page.getByRole('dialog');
  const offer = view.getByRole('button', { name: /^Keep it and/ });
  await view.getByRole('button', { name: /^S3/ }).press('Enter');
  await expect(offer).toContainText('restart S3');
  await view.getByRole('button', { name: /^S2/ }).press('Enter');
  await expect(offer).toHaveCount(0);
});
