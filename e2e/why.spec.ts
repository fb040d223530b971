// Tests “Why?” explanations and their traces: what they show, and how opening and closing them affects playback and the
// URL.

import {
  clusterCrumb,
  fromBar,
  fromPanels,
  nodeOf,
  noticeBar,
  entityToolbar,
} from './support/bench.ts';
import { answers, palette, type } from './support/gestures.ts';
import { complete, openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { expect, test, type Locator, type Page } from './support/test.ts';

const REST = '&host=one&seed=1';

const why = (page: Page): Locator => page.getByRole('region', { name: 'Why', exact: true });

const steps = (page: Page): Locator =>
  why(page).getByRole('list', { name: 'Steps' }).getByRole('button');

const rows = (page: Page, level?: number): Locator =>
  page.getByRole('treeitem', level === undefined ? {} : { level });

const tracePanel = (page: Page): Locator =>
  page.getByRole('region', { name: 'Trace', exact: true });

const totalMs = (texts: readonly string[]): number =>
  (texts.join(' ').match(/[\d,]+(?=\sms)/g) ?? []).reduce(
    (sum, time) => sum + Number(time.replaceAll(',', '')),
    0,
  );

const isPlaying = (page: Page): Promise<boolean> =>
  page.evaluate(() => window.lab.status().playing);

/** Sets up a run in which operation 2 is a write that has to wait for a new leader. */
async function slowWrite(page: Page): Promise<void> {
  await openStopped(page, `?bench${REST}`);
  for (const line of ['wait 3s', 'put ann 1', 'wait 1s', 'kill leader', 'wait 400ms'])
    await run(page, line);
  await complete(page, 'put a 1');
  await run(page, 'wait 500ms');
}

test('Why gives the reason for a slow write first, and its steps move the picture @ci', async ({
  page,
}) => {
  await slowWrite(page);
  const entries = () => page.evaluate(() => history.length);
  const before = await entries();
  await page.getByRole('button', { name: 'Why so slow?' }).click();
  await expect(why(page)).toContainText(/You killed S\d, the leader, and the Region had no leader/);
  await expect(page).toHaveURL(/\?bench&why=op-2&host/);
  const question = await why(page).getByRole('heading').innerText();
  const took = /\d\.\d\d/.exec(question)?.[0] ?? '';
  const bar = (await why(page).getByRole('img').getAttribute('aria-label')) ?? '';
  expect(bar).toMatch(/network .*waiting for a leader/);
  expect((totalMs([bar]) / 1000).toFixed(2)).toBe(took);

  await expect(steps(page)).toHaveCount(5);
  await expect(steps(page).nth(1)).toHaveAttribute('aria-current', 'step');
  await expect(noticeBar(page)).toContainText('step 2, in the past');
  await expect(page.locator('main')).toContainText('“I am not the leader.”');
  await steps(page).nth(3).click();
  await expect(page.getByTestId('clock')).toHaveText(
    await steps(page).nth(3).locator('time').innerText(),
  );
  await expect(page).toHaveURL(/why=op-2&step=4&host/);
  expect(await entries()).toBe(before + 1);

  await why(page).getByText('Details').click();
  await why(page).getByRole('list', { name: 'Reasons' }).getByRole('button').last().click();
  await expect(why(page).locator('[aria-current=step]')).toHaveCount(0);
  const whatIf = why(page).getByRole('button', { name: /^What if you had not\?/ });
  await expect(whatIf).toBeInViewport({ ratio: 1 });
  await whatIf.click();
  await expect(page.getByRole('dialog', { name: /^What if you had not killed S\d/ })).toContainText(
    `not ${took} s`,
  );
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(why(page)).toBeVisible();
  await page.goBack();
  await expect(why(page)).toBeHidden();
  await expect(noticeBar(page)).not.toContainText('in the past');
  expect(await isPlaying(page)).toBe(false);
  await page.goForward();
  await expect(steps(page).nth(3)).toHaveAttribute('aria-current', 'step');
});

test('a trace opens from Why, expands by keyboard, and plays a step in the cluster', async ({
  page,
}) => {
  await slowWrite(page);
  await page.getByRole('button', { name: 'Why so slow?' }).click();
  const sentence = await page.locator('.why-sentence').innerText();
  await why(page).getByRole('button', { name: 'Open the trace' }).click();
  await expect(page).toHaveURL(/\?bench=trace&trace=op-2&host/);
  await expect(tracePanel(page)).toContainText(sentence);
  await expect(rows(page).first()).toBeFocused();
  const bar = (await tracePanel(page).getByRole('img').getAttribute('aria-label')) ?? '';
  expect(totalMs(await rows(page, 1).allInnerTexts())).toBe(totalMs([bar]));

  for (const key of ['ArrowDown', 'ArrowRight', 'Home', 'ArrowDown', 'ArrowLeft'])
    await page.keyboard.press(key);
  await expect(rows(page, 2)).toHaveCount(0);
  for (const key of ['End', 'ArrowRight', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  const selected = page.getByRole('treeitem', { selected: true });
  await expect(selected).toHaveAttribute('aria-level', '2');
  await expect(noticeBar(page)).toContainText('looking at the past');
  expect(await axeFindings(page, page.locator('.bench-side, main'))).toEqual([]);
  const step = await selected.innerText();

  await page.getByRole('button', { name: 'Watch the selected step' }).click();
  await expect(nodeOf(page, 's2')).toBeVisible();
  await expect(page).toHaveURL(/\?bench&trace=op-2&host/);
  await expect(noticeBar(page)).toContainText('looking at the past');
  await expect(page.getByRole('button', { name: 'Back to the trace' })).toBeFocused();
  await page.goBack();
  await expect(selected).toHaveText(step, { useInnerText: true });
  await page.goBack();
  await expect(why(page)).toBeVisible();
  await expect(page.getByRole('tree')).toBeHidden();
  await page.goForward();
  await rows(page).first().click();
  await clusterCrumb(page).click();
  await expect(tracePanel(page)).toBeHidden();
  await expect(noticeBar(page)).not.toContainText('past');
});

test('a trace follows a running operation, and opens from the console or a URL', async ({
  page,
}) => {
  await openStopped(page, `?bench=trace${REST}`);
  await expect(page.locator('main')).toContainText('No client has sent a request yet.');
  for (const line of ['wait 3s', 'put a 1 &', 'wait 10ms', 'kill s1', 'wait 5ms'])
    await run(page, line);
  await expect(rows(page).last()).toContainText('so far');
  await expect(page.locator('.waterfall')).toContainText('You killed S1');
  await run(page, 'wait 5s');
  await expect(page.getByRole('tree')).not.toContainText('so far');

  for (const line of ['begin as A', 'put ann 1', 'commit']) await complete(page, line);
  await type(page, 'trace txn A');
  await expect(page).toHaveURL(/\?bench=trace&trace=txn-A&host/);
  await expect(palette(page)).toBeHidden();
  const title = (await page.getByRole('tree').getAttribute('aria-label')) ?? '';
  await page.reload();
  await expect(page.getByRole('tree', { name: title })).toBeVisible();
  await page.goto(`/?bench=trace&trace=op-99${REST}`);
  await expect(page.locator('main')).toContainText('Operation 99 has not begun');
});

async function survivesAnotherLanguage(page: Page): Promise<void> {
  const before = await why(page).textContent();
  await page.getByRole('button', { name: '中文', exact: true }).click();
  await expect(page.locator('.why-sentence')).toHaveText(/\p{Script=Han}/u);
  await page.getByRole('button', { name: 'English', exact: true }).click();
  await expect(why(page)).toHaveText(before ?? '');
}

test('Why pauses time and clears the selection, and closing it in any way resumes time', async ({
  page,
}) => {
  await slowWrite(page);
  await page
    .getByRole('button', { name: /^(Run|Play)/ })
    .first()
    .click();
  const closings = [
    () => why(page).getByRole('button', { name: 'Close Why' }).click(),
    () => page.keyboard.press('Escape'),
    () => fromPanels(page, 'Events'),
  ];
  for (const [i, close] of closings.entries()) {
    if (i === 0) await fromBar(nodeOf(page, 's2'), 'Why?');
    else {
      await nodeOf(page, 's2').click();
      await page.keyboard.press('y');
    }
    await expect(why(page).getByRole('heading')).toHaveText(/^Why is S2 /);
    await expect(entityToolbar(page)).toBeHidden();
    if (i === 0) await survivesAnotherLanguage(page);
    expect(await isPlaying(page)).toBe(false);
    await close();
    await expect(why(page)).toBeHidden();
    await expect(noticeBar(page)).not.toContainText('in the past');
    await expect.poll(() => isPlaying(page)).toBe(true);
  }

  await type(page, 'why op 2');
  await expect(answers(page).locator('.why-lead')).toContainText(/^You killed S\d, the leader/);
});

test('Why attributes a scripted kill to the lesson, and offers no What if for a random event', async ({
  page,
}) => {
  await page.goto('/?scene=lose-the-leader&step=99&storage=memory&host=one');
  await page.locator('.lesson[data-phase=standing]').waitFor();
  await page.locator('main .store-head[data-on=leader]').first().click();
  await page.getByRole('button', { name: 'Why is it the leader?' }).click();
  await expect(why(page)).toContainText(/The lesson killed S\d, the leader, and S\d won/);
  await expect(
    why(page).getByRole('button', { name: /^What if the lesson had not/ }),
  ).toBeVisible();
  await expect(why(page)).not.toContainText(/\bYou\b/);
  await page.keyboard.press('Escape');
  await expect(page.locator('.learn-events')).toBeHidden();

  await openStopped(page, `?storage=memory${REST}`);
  await run(page, 'wait 3s');
  await page.locator('[data-mark=leader] .role-disc').first().click();
  await page.keyboard.press('y');
  await expect(why(page)).toContainText('By chance');
  await expect(why(page).getByRole('button', { name: /^What if/ })).toBeHidden();
});

test('Why shows what is holding back a store’s safe-ts', async ({ page }) => {
  await openStopped(page, `?bench${REST}`);
  const on = 'config set resolved-ts.enable true';
  for (const line of [
    on,
    'wait 6s',
    'kill c1 at before-primary-commit',
    'begin as T',
    'put ann 1',
    'commit',
    'wait 4s',
  ])
    await run(page, line);
  await nodeOf(page, 's3').click();
  await page.keyboard.press('y');
  await expect(why(page).locator('#why-sentence')).toContainText('T had a prewrite lock on ann');
});

test('the current step stays in view on short screens', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await slowWrite(page);
  await page.getByRole('button', { name: 'Why so slow?' }).click();
  const current = why(page).locator('.why-step[aria-current]');
  const sizes = [
    { width: 1366, height: 660 },
    { width: 1366, height: 520 },
    { width: 360, height: 640 },
  ];
  for (const size of sizes) {
    await page.setViewportSize(size);
    const text = size.width < 600 ? why(page).locator('.why-shown') : current;
    await expect(text).toBeInViewport({ ratio: 0.99 });
    for (const step of await why(page).locator('.why-step').all()) {
      await step.press('Enter');
      await expect(current).toBeInViewport({ ratio: 0.99 });
      await expect(text).toBeInViewport({ ratio: 0.99 });
    }
  }
});

test('a long answer leaves room for several steps on a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await openStopped(page, `?bench${REST}`);
  const lines =
    'wait 4s; kill c1 at before-primary-commit; begin as T; put ann 1; put bob 1; commit; wait 1s';
  for (const line of lines.split('; ')) await run(page, line);
  await page.evaluate(() => {
    history.pushState(null, '', `${location.search}&why=op-2`);
    dispatchEvent(new PopStateEvent('popstate'));
  });
  await expect(why(page)).toContainText('Clients buffer their writes');
  for (const step of [0, 1])
    await expect(why(page).locator('.why-step').nth(step)).toBeInViewport({ ratio: 0.99 });
});

test('a tied election appears as a step, which links to the votes', async ({ page }) => {
  await openStopped(page, `?bench${REST}`);
  const led = ['wait 400ms', 'set-timer r1 s1 1000ms s2 1900ms s3 1900ms', 'wait 2s'];
  for (const line of [...led, 'kill s1', 'campaign s2 r1', 'campaign s3 r1']) await run(page, line);
  await complete(page, 'put a 1');
  await page.getByRole('button', { name: 'Why so slow?' }).click();
  const tie = why(page).getByRole('listitem').filter({ hasText: 'split the vote' });
  await tie.getByRole('button', { name: 'See the votes' }).click();
  await expect(page).toHaveURL(/bench=election/);
  await expect(why(page)).toBeHidden();
  await expect(page.getByRole('main')).toContainText('Term 7: nobody wins');
});

test('a busy store shows its queue, and Why does not repeat itself', async ({ page }) => {
  await openStopped(page, `?bench${REST}`);
  const lines =
    'wait 400ms; set-timer r1 s1 1100ms s2 1900ms s3 1900ms; wait 3s; config set cpu.request-time 100; load traffic 14/s --reads 100; wait 3s';
  for (const line of lines.split('; ')) await run(page, line);
  await nodeOf(page, 's1').click();
  await expect(page.getByText('Its queue in the last second')).toBeVisible();
  await page.keyboard.press('y');
  await expect(why(page)).toContainText(
    'You started a load on c1, and S1’s processor is 100% busy.',
  );
  await expect(steps(page)).toHaveText([/This is when the command was given/]);
});
