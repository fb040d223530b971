// Tests the live cluster picture: its gestures, its table, its idle cost, and its text in a crowded cluster.

import { expect, test, type Locator, type Page } from './support/test.ts';
import { nodeOf, noticeBar, story, entityToolbar } from './support/bench.ts';
import { commands, linesSince } from './support/gestures.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { faultsAtEverySize } from './support/sweep.ts';
import { settled } from './support/settled.ts';

async function runAll(page: Page, lines: readonly string[]): Promise<void> {
  for (const line of lines) await run(page, line);
}

async function drag(source: Locator, onto: Locator): Promise<void> {
  await settled(source.page());
  await source.hover();
  await source.page().mouse.down();
  await onto.hover({ force: true });
}

const ACCOUNTS = ['wait 4s', 'begin', 'put ann 100', 'put zoe 100', 'commit', 'wait 3s'];

test('splitting, transferring, locking and moving a replica work by pointer and by keyboard', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  await runAll(page, [
    'config set region-schedule-limit 0',
    'config set leader-schedule-limit 0',
    ...ACCOUNTS,
  ]);
  const tile = (key: string) => page.locator(`[data-cell^="s1 "] [data-key=${key}]`);
  const picture = page.locator('.cluster-picture');
  await expect(picture).toHaveAttribute('data-shape', 'grid');
  // With only one Region, store headers omit the leader count, which would just repeat each card's role.
  await page.keyboard.press('k');
  await expect(noticeBar(page)).toContainText('Kill: choose');
  await expect(page.locator('.store-head')).toHaveText(['S1', 'S2', 'S3']);
  await page.keyboard.press('Escape');

  await tile('zoe').click();
  const split = entityToolbar(page).getByRole('button', { name: 'Split here' });
  await split.hover();
  await expect(page.locator('.replica-cut')).toHaveCount(3);
  let before = (await commands(page)).length;
  await split.click();
  expect(await linesSince(page, before)).toEqual([expect.stringContaining('zoe')]);
  await page.keyboard.press('Escape');
  await runAll(page, ['join s4', 'wait 4s']);
  await expect(page.locator('.column-keys')).toHaveText(['before zoe', 'from zoe on']);

  // Escape cancels a drag.
  const head = page.locator('[data-cell="s2 1"] .role-disc');
  const drop = picture.getByRole('status');
  before = (await commands(page)).length;
  await drag(head, nodeOf(page, 's4'));
  await expect(drop).toHaveText('Move the replica of Region 1 from S2 to S4');
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await drag(head, nodeOf(page, 's4'));
  await page.mouse.up();
  expect(await linesSince(page, before)).toEqual(['operator add transfer-peer r1 s2 s4']);
  await run(page, 'wait 10s');
  await expect(page.locator('[data-cell="s4 1"] .key-tile')).toHaveAccessibleName('zoe, 100');

  await drag(tile('ann'), tile('zoe'));
  await expect(drop).toHaveText('Move money from ann to zoe');
  await page.mouse.up();
  before = (await commands(page)).length;
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  expect(await linesSince(page, before)).toEqual([expect.stringMatching(/move \d+ ann zoe/)]);
  await expect(page.getByRole('form')).toBeHidden();
  await runAll(page, ['wait 3s', 'begin pessimistic as L', 'lock ann', 'lock zoe', 'wait 1s']);
  await expect(page.getByRole('button', { name: /^zoe, \d+, locked by L$/ })).toHaveCount(3);

  await nodeOf(page, 's1').focus();
  for (const key of ['End', 'Enter']) await page.keyboard.press(key);
  await expect(entityToolbar(page)).toHaveAccessibleName(/zoe/);
  expect(await axeFindings(page, picture)).toEqual([]);
});

for (const screen of ['bench', 'present'])
  test(`no key disappears from the picture during the first split while time runs: ${screen}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await openStopped(page, `?${screen}&seed=7&host=one&storage=memory`);
    await runAll(page, ['stop', 'wait 4s', 'put ann 100', 'put bob 70', 'put joe 30', 'wait 3s']);
    await expect(page.locator('.key-tile')).toHaveCount(9);
    const counts = await page.locator('body').evaluateHandle((body) => {
      const seen = new Set<number>();
      const count = () => seen.add(body.querySelectorAll('.key-tile').length);
      new MutationObserver(count).observe(body, { subtree: true, childList: true });
      return seen;
    });
    await runAll(page, ['speed 50ms', 'run', 'split joe']);
    await expect(page.locator('.replica-card')).toHaveCount(6);
    expect(await counts.evaluate((seen) => [...seen])).toEqual([9]);
  });

test('a click reaches the pressed element, even if the picture moves before the release', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  await runAll(page, ['config set region-schedule-limit 0', ...ACCOUNTS]);
  const pressDuring = async (source: Locator, line: string, arrives: Locator) => {
    await source.hover();
    await page.mouse.down();
    await runAll(page, [line, 'wait 3s']);
    await expect(arrives).toBeVisible();
    await settled(page);
    await page.mouse.up();
  };
  const tile = (key: string) => page.locator(`[data-cell^="s3 "] [data-key=${key}]`);
  await expect(tile('zoe')).toHaveAccessibleName('zoe, 100');
  await settled(page);
  // The click must survive a split, which recreates the key's element in another card.
  await pressDuring(tile('zoe'), 'split kim --txn', page.locator('.column-keys').nth(1));
  await expect(entityToolbar(page)).toHaveAccessibleName(/zoe/);
  await page.keyboard.press('Escape');
  await pressDuring(tile('ann'), 'join s4', nodeOf(page, 's4'));
  await expect(entityToolbar(page)).toHaveAccessibleName(/ann/);

  await nodeOf(page, 's4').click();
  const kill = entityToolbar(page).getByRole('button', { name: 'Kill', exact: true });
  await pressDuring(kill, 'join s5', nodeOf(page, 's5'));
  await expect(story(page)).toContainText('You killed S4');
});

test('heartbeats and rims move without changing any other part of the picture', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  await runAll(page, [...ACCOUNTS, 'speed 20ms', 'run']);
  await page.waitForFunction(
    () => document.querySelector('.cluster-ticks')?.getAnimations({ subtree: true }).length,
  );
  await expect(page.locator('.flight-mark, [data-gliding]')).toHaveCount(0);
  const changes = await page.locator('.cluster-picture').evaluateHandle((picture) => {
    const parents = new Set<string | undefined>();
    new MutationObserver((records) => {
      for (const { target } of records)
        if (!(target instanceof Element && target.matches('.rim')))
          parents.add(target.parentElement?.className);
    }).observe(picture, { subtree: true, childList: true, attributes: true, characterData: true });
    return parents;
  });
  await page.locator('.cluster-ticks').evaluate(async (pool) => {
    const places = new Set<string>();
    while (places.size < 10) {
      for (const tick of pool.children) places.add(getComputedStyle(tick).transform);
      await new Promise(requestAnimationFrame);
    }
  });
  expect(await changes.evaluate((parents) => [...parents])).toEqual([]);

  // Once heartbeats stop, the old leader's rim shows an election timer.
  await runAll(page, ['stop', 'isolate s3', 'wait 3s']);
  await expect(page.locator('[data-cell="s3 1"] .rim')).toHaveAttribute('data-mark', 'timer');
});

test('nine stores, four clients, zones, a partition and odd keys stay readable', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openStopped(page, '?seed=7&host=one&storage=memory&stores=7&clients=4');
  const long = 'customers/europe/0000000000123';
  const look = async () => expect(await faultsAtEverySize(page)).toEqual([]);
  await runAll(page, [
    ...ACCOUNTS,
    'join s8',
    'join s9',
    `put ${long} ${long}`,
    'put "\\xff\\x00" 李雷',
  ]);
  await runAll(page, [`split ${long}`, 'store label s1 zone=east', 'wait 2s']);
  await look();
  await runAll(page, [
    'partition s1,s2,c1|s3,s4,s5,s6,s7,s8,s9',
    'c2: move 30 ann zoe',
    'wait 400ms',
  ]);
  await look();
});
