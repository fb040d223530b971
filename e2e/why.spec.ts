// Why: its sentence, its bar and its steps, and what opening and closing it do to time and to the address.

import { fromBar, fromPanels, nodeOf, statusLine, thingBar } from './support/bench.ts';
import { answers, type } from './support/gestures.ts';
import { complete, openStopped, run } from './support/live-page.ts';
import { expect, test, type Locator, type Page } from './support/test.ts';

const REST = '&host=one&seed=1';

const why = (page: Page): Locator => page.getByRole('region', { name: 'Why', exact: true });

const steps = (page: Page): Locator =>
  why(page).getByRole('list', { name: 'Steps' }).getByRole('button');

const isPlaying = (page: Page): Promise<boolean> =>
  page.evaluate(() => window.lab.status().playing);

/** Operation 2 is a write that has to wait for a new leader. */
async function slowWrite(page: Page): Promise<void> {
  await openStopped(page, `?bench${REST}`);
  for (const line of ['wait 3s', 'put ann 1', 'wait 1s', 'kill leader', 'wait 400ms'])
    await run(page, line);
  await complete(page, 'put a 1');
  await run(page, 'wait 500ms');
}

test('a slow write gives its reason first, and its steps move the picture', async ({ page }) => {
  await slowWrite(page);
  const entries = () => page.evaluate(() => history.length);
  const before = await entries();
  await page.getByRole('button', { name: 'Why so slow?' }).click();
  await expect(why(page)).toContainText(/You killed S\d, the leader, and the Region had no leader/);
  await expect(page).toHaveURL(/\?bench&why=op-2&host/);
  const question = await why(page).getByRole('heading').innerText();
  const took = /\d\.\d\d/.exec(question)?.[0] ?? '';
  const bar = (await why(page).getByRole('img').getAttribute('aria-label')) ?? '';
  expect(bar).toMatch(/^Your write: .* waiting for a leader, .* writing$/);
  const parts = bar.match(/\d\.\d\d/g) ?? [];
  expect(parts.reduce((sum, part) => sum + Number(part), 0).toFixed(2)).toBe(took);

  await expect(steps(page)).toHaveCount(5);
  await expect(steps(page).nth(1)).toHaveAttribute('aria-current', 'step');
  await expect(statusLine(page)).toContainText('step 2, in the past');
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
  await expect(statusLine(page)).not.toContainText('in the past');
  expect(await isPlaying(page)).toBe(false);
  await page.goForward();
  await expect(steps(page).nth(3)).toHaveAttribute('aria-current', 'step');
});

async function survivesAnotherLanguage(page: Page): Promise<void> {
  const before = await why(page).textContent();
  await page.getByRole('button', { name: '中文', exact: true }).click();
  await expect(page.locator('.why-sentence')).toHaveText(/\p{Script=Han}/u);
  await page.getByRole('button', { name: 'English', exact: true }).click();
  await expect(why(page)).toHaveText(before ?? '');
}

test('Why pauses time and clears the selection, and every way of closing it lets time run on', async ({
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
    await expect(thingBar(page)).toBeHidden();
    if (i === 0) await survivesAnotherLanguage(page);
    expect(await isPlaying(page)).toBe(false);
    await close();
    await expect(why(page)).toBeHidden();
    await expect(statusLine(page)).not.toContainText('in the past');
    await expect.poll(() => isPlaying(page)).toBe(true);
  }

  await type(page, 'why op 2');
  await expect(answers(page).locator('.why-lead')).toContainText(/^You killed S\d, the leader/);
});

test('a lesson’s kill is the lesson’s, in its one panel, and chance has no What if', async ({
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
  await page.locator('[data-mark=leader] > .replica-head').first().click();
  await page.keyboard.press('y');
  await expect(why(page)).toContainText('By chance');
  await expect(why(page).getByRole('button', { name: /^What if/ })).toBeHidden();
});
