// Tests the first screen's four-step tour with real workers and disks, and the workbench's one-click actions.

import { noticeBar, showView, story } from './support/bench.ts';
import { axeFindings } from './support/screen-page.ts';
import { complete, openLoom, reload, run } from './support/live-page.ts';
import { stepsTab } from './support/steps.ts';
import { expect, test, type Page } from './support/test.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const SLOW = { timeout: 90_000 };
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const headline = (page: Page) => page.getByRole('heading', { level: 1 });

async function press(page: Page, name: RegExp, then: string | RegExp): Promise<void> {
  await button(page, name).click(SLOW);
  await expect(headline(page)).toHaveText(then, SLOW);
}

for (const [device, viewport] of [
  ['desktop', { width: 1280, height: 720 }],
  ['phone', { width: 375, height: 664 }],
] as const)
  test(`five clicks on a ${device} end in a transfer that survives a kill`, async ({ page }) => {
    test.setTimeout(300_000);
    await page.setViewportSize(viewport);
    await openLoom(page);
    await press(page, /^Kill the leader/, 'Nothing is lost.');
    await press(page, /^Write zoe = 310/, 'A write counts once most disks have it.');
    await expect(button(page, /^ann, 100/)).toHaveCount(3);
    await press(page, /^Split the data/, /^Two Regions/);
    await press(page, /^Move 30 from ann to zoe/, 'Both keys are locked.');
    await page.waitForFunction(() => !window.lab.status().playing, null, SLOW);
    await expect(page.getByRole('listitem').filter({ hasText: /^Lock$/ })).toHaveAttribute(
      'aria-current',
      'step',
    );
    await expect(button(page, /^zoe,/).first()).toBeInViewport({ ratio: 1 });
    expect(await axeFindings(page)).toEqual([]);
    await press(page, /^Kill zoe’s leader/, 'Both changed. No money is lost.');
    await expect(button(page, /^Turn on Requests/)).toBeInViewport({ ratio: 1 });
    await expect(button(page, /^ann,/)).toHaveCount(3);
    await expect(button(page, /^zoe, 340/)).toHaveCount(2, SLOW);
    for (const link of ['Take the course', 'Send your own transactions', 'See it under traffic'])
      await expect(button(page, link)).toBeInViewport({ ratio: 1 });
    await button(page, 'Play on by yourself').click();
    await expect(button(page, 'Two at once')).toBeInViewport({ ratio: 1 });
  });

test('a program can read the key ann, a reload keeps the tour’s step, and Start over can be undone', async ({
  page,
}) => {
  const readsAnn = async () =>
    expect(await complete(page, 'get ann')).toMatchObject({ result: { value: '100' } });
  await openLoom(page, '?seed=7');
  await readsAnn();
  await press(page, /^Kill the leader/, /is down|Nothing is lost/);
  await readsAnn();
  for (const line of ['try write --restart', 'wait 2s', 'try split', 'wait 9s'])
    await run(page, line);
  await reload(page);
  await run(page, 'wait 6s');
  await expect(button(page, /^Move 30 from ann to zoe/)).toBeVisible(SLOW);
  await button(page, 'Find out why').click();
  await button(page, 'Your cluster').click(SLOW);

  await press(page, /^Start over/, 'Three computers keep the same data.');
  await expect(button(page, /^ann, 100/)).toHaveCount(3);
  await button(page, 'Undo start over').click();
  await expect(button(page, /^zoe, 310/)).toHaveCount(3, SLOW);

  // The tour's progress list is shown now, but should disappear for a user who arrives by a shared link.
  const acts = page.getByRole('list', { name: 'The four acts' });
  await expect(acts).toBeVisible();
  await page.evaluate(async () => {
    const answer = await window.lab.run('share');
    if (answer.ok && answer.kind === 'link') location.hash = answer.fragment;
  });
  await page.waitForFunction(() => window.lab.status().cluster?.name === 'From a link');
  await expect(button(page, 'Find out why')).toBeVisible();
  await expect(acts).toBeHidden();
});

test('each action takes one click and one Undo, even in the past, or explains why it is unavailable', async ({
  page,
}) => {
  await openLoom(page, '?seed=7');
  await page.evaluate(() => window.lab.stop());
  await button(page, 'Workbench').click();
  const six = page.getByRole('region', { name: 'Try' });
  const status = noticeBar(page);
  const commands = () =>
    page.evaluate(async () => JSON.parse(await window.lab.export()).commands.length);
  for (const [name, said] of [
    ['Write a key', /write zoe\s=\s310/],
    ['Split a Region', /split the Region at bob/],
    ['Move money', /You sent 30 from ann to joe/],
    ['Two at once', /You sent 2 transfers at once/],
    ['Kill a leader', /You killed S\d, the leader/],
    ['Add a store', /You added S4/],
  ] as const) {
    await six.getByRole('button', { name }).click();
    if (name === 'Two at once') {
      await expect(stepsTab(page)).toBeVisible();
      await showView(page, 'Cluster');
    }
    await expect(story(page)).toContainText(said);
    await expect(button(page, /^ann,/)).toHaveCount(3);
    await story(page).getByRole('button', { name: 'Undo' }).click();
    await expect(status).toContainText('Undone');
    expect(await commands(), name).toBe(3);
  }

  for (const line of ['wait 2s', 'kill s1', 'kill s2']) await run(page, line);
  await six.getByRole('button', { name: 'Move money' }).press('Enter');
  await expect(status).toContainText('S1 and S2 are down, so Region 1 has no majority.');
  expect(await commands()).toBe(5);

  await six.getByRole('button', { name: 'Move money' }).blur();
  await page.keyboard.press('Shift+ArrowLeft');
  await six.getByRole('button', { name: 'Move money' }).click();
  await expect(status).toContainText('is kept');
  await run(page, 'wait 2s');
  await expect(button(page, /^ann, 70/)).toHaveCount(3);
});
