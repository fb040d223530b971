// Tests the key views, both in their lessons and in the workbench.

import { run, openLoom, openStopped } from './support/live-page.ts';
import { axeFindings, scrolls, smallTexts } from './support/screen-page.ts';
import { expect, test } from './support/test.ts';
import { fromBar, sidePanel, story, entityToolbar } from './support/bench.ts';

test('the Keys view works in the workbench and in the lessons about keys', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const found = page.locator('.keys-row[data-state="committed"] code');
  const seek = page.getByRole('textbox', { name: 'Seek' });
  const read = page.getByRole('slider', { name: 'Read at timestamp' });
  const run = (...lines: string[]) =>
    page.evaluate(async (all) => {
      for (const line of all) await window.lab.run(line);
      await window.lab.until('quiet()');
    }, lines);

  await page.keyboard.press('Alt+4');
  await expect(page.getByText('No keys yet.').first()).toBeVisible();
  await run(...Array.from({ length: 40 }, (_, i) => `put k${i + 10} ${i}`));
  await seek.fill('k475');
  await expect(found).toHaveText(['k48']);
  await expect(found).toBeInViewport();
  expect(await page.locator('.keys-row').count()).toBeLessThan(40);
  await seek.press('Enter');
  await expect(button('No more keys')).toBeVisible();
  await seek.press('ArrowUp');
  await expect(seek).toHaveValue('k47');
  await expect(sidePanel(page)).toContainText('Seek k47 lands on k47 = 37');
  await page.locator('[data-key="k48"]').click();
  await expect(entityToolbar(page)).toHaveAccessibleName(/k48/);
  await page.keyboard.press('Escape');
  await page.locator('.keys [data-region="1"]').click();
  await expect(entityToolbar(page)).toHaveAccessibleName(/Region 1/);
  await page.keyboard.press('Escape');

  // Stop leader balancing and let elections finish, because a leader change would add an unexpected rejection below.
  await run(
    'config set schedule.leader-schedule-limit 0',
    'config set schedule.hot-region-schedule-limit 0',
    'wait 3s',
    'get k10',
    'wait 1s',
  );
  await button('A client’s cache').click();
  const stale = page.locator('[data-state="out of date"]');
  const calls = page.getByRole('group', { name: 'The newest request' });
  await page.getByRole('textbox', { name: 'Key to find' }).fill('k12');
  await button('Split here').click();
  await expect(sidePanel(page)).toContainText(/split.* at k12/);
  await page.evaluate(() =>
    window.lab.until("seen('raftstore/order-received', e => e.order == 'split') && quiet()"),
  );
  await run('wait 3s');
  await expect(stale.first()).toBeVisible();
  await button(/^k10\b/).press('Enter');
  await button('Read it').click();
  await page.evaluate(() => window.lab.until("client('c1').last.type == 'get' && quiet()"));
  await page.evaluate(() => window.lab.run('stop'));
  await expect(calls).toContainText(/Read k10.*rejects it: wrong epoch.*Read k10.*Answer: 0/);
  expect([await axeFindings(page), await smallTexts(page)]).toEqual([[], []]);

  await button('Rows on disk').click();
  await run('begin', 'put ann 1', 'commit', 'begin', 'put ann 2', 'commit');
  await expect(read).toHaveAttribute('aria-valuetext', /returns 2\.$/);
  await button(/^Collect garbage up to/).click();
  await page.evaluate(() => window.lab.until("versions('ann').length == 1"));
  await expect(page.locator('.keys-row[data-state="not-kept"] b')).toHaveText(['1']);

  const open = async (scene: string, step: number) => {
    await page.goto(`/?host=one&storage=memory&scene=${scene}&step=${step}`);
    await expect(page.locator('.lesson')).toHaveAttribute('data-step', `${step}`);
  };
  /** Presses Next, “show me” and “Speed up” until the lesson has reached this step. */
  const advance = (step: number) =>
    page.waitForFunction(
      (wanted) => {
        // Check and click in the same task, so that a late click cannot overshoot the step.
        if (document.querySelector(`.lesson[data-step="${wanted}"]`) !== null) return true;
        document.querySelector<HTMLElement>('.scene-next, .lesson-show')?.click();
        return false;
      },
      step,
      { polling: 100 },
    );

  await open('one-map', 4);
  await expect(page.locator('.keys-band')).toHaveCount(3);
  await button('Next question').click();
  await expect(seek).toHaveCount(0);
  await page.getByRole('button', { name: /^eve/ }).click();
  await advance(5);
  await expect(page.locator('.lesson-words')).toContainText('eve sorts before fay');
  await expect(found).toHaveText(['gus', 'ivy', 'joe', 'kim']);
  await expect(page.locator('.keys-step small')).toHaveCount(1);
  await button('Call Next').click();
  await expect(found.last()).toHaveText('max');
  expect([await axeFindings(page), await smallTexts(page)]).toEqual([[], []]);
  await page.locator('.picture-handle > svg').dragTo(page.locator('[data-key="tom"]'));
  await expect(seek).toHaveValue('tom');
  await advance(6);
  await expect(seek).toHaveValue('fay');
  await page.locator('.picture-handle > svg').dragTo(page.locator('[data-key="dan"]'));
  for (const key of ['dan', 'eve', 'gus', 'ivy']) {
    await expect(found.last()).toHaveText(key);
    await expect(page.locator('.lesson-try')).toContainText('Make one scan');
    await button('Call Next').click();
  }
  await expect(page.locator('.lesson-try')).toContainText('Three leaders answered');

  await open('range-or-hash', 2);
  const verdicts = page.locator('.keys-verdict strong');
  await expect(page.locator('.keys-column')).toHaveCount(8);
  await expect(verdicts).toHaveCount(0);
  await advance(4);
  await expect(verdicts).toHaveText(['1 Region', '1 Region', 'all 4 Regions', 'all 4 Regions']);
  await page.getByRole('textbox', { name: 'Scan from' }).last().fill('gus');
  await expect(verdicts.first()).toHaveText('2 Regions');
  await expect(page.locator('.keys-column [data-state="committed"]')).toHaveCount(10);
  await page.locator('[data-key="bob"]').first().hover();
  await expect(page.locator('[data-pointed]')).toHaveCount(2);
  expect(await axeFindings(page)).toEqual([]);

  // The version bars are hidden here, because they would give away the answer to the open question.
  await open('versions-seek', 7);
  await expect(page.locator('.keys-row')).toHaveCount(10);
  await expect(page.locator('.keys-bar')).toHaveCount(0);
  await open('versions-seek', 8);
  await expect(found).toHaveText(['ann @9']);
  await read.press('ArrowDown');
  await expect(found).toHaveText(['bob @9']);
  await open('txn-timestamps', 7);
  await expect(page.locator('.keys-row[data-state="not-kept"] code')).toHaveText([
    'bob @6',
    'bob @3',
  ]);
  expect(await axeFindings(page)).toEqual([]);
  await read.dragTo(page.locator('.keys-axis span', { hasText: /^6$/ }));
  await expect(page.getByText('Rejected: older than the safe point.')).toBeVisible();
  expect(await scrolls(page)).toBe(false);
});

test('no view shows a raw control byte, and Split here uses the whole key @ci', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one&storage=memory&api=raw');
  const stem = String.raw`k\x01`.repeat(6);
  const run = (...lines: string[]): Promise<void> =>
    page.evaluate(async (all) => {
      for (const line of all) {
        await window.lab.run(line);
        await window.lab.run('wait 2s');
      }
    }, lines);
  const pair = (end: string): string => `'${stem}${end}' '${stem}'`;
  await run('wait 2s', `batch-put a 1 ${pair('a')}`, 'split z');
  await page.keyboard.press('Alt+2');
  await fromBar(page.locator('.key-tile[data-key^=k]').first(), 'Split here');
  await expect(story(page)).toContainText('You asked PD to split');
  await run('wait 1s');
  expect(await page.evaluate((line) => window.lab.run(line), `split '${stem}a'`)).toMatchObject({
    reason: expect.stringContaining('already begins'),
  });

  await run('begin', `put ${pair('b')}`, 'commit', 'begin pessimistic', `lock ${pair('b')}`);
  for (const view of [1, 2, 3, 4, 5]) {
    await page.keyboard.press(`Alt+${view}`);
    await expect(page.locator('body')).toContainText(String.raw`k\x01`);
    expect(await page.locator('body').textContent()).not.toContain('\x01');
  }
});

test('the count of hidden keys links to those keys', async ({ page }) => {
  await openLoom(page, '?host=one&storage=memory&seed=7&bench');
  for (let i = 10; i < 30; i++) await run(page, `put key${i} 1`);
  await run(page, 'wait 8s');
  await page.getByRole('button', { name: /^\d+ more keys$/ }).click();
  await expect(page.getByRole('button', { name: 'Call Next' })).toBeVisible();
});
