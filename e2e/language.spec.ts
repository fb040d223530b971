// Tests the page's language: how it is chosen, what survives a language switch, and when a translation is downloaded.

import { readTranslations } from '../src/scripts/translation-files.mjs';
import { BLANK, openLoom, reload, run, waitForPhase } from './support/live-page.ts';
import { expect, freshTest as test, type Page } from './support/test.ts';

test.use({ storageState: { cookies: [], origins: [] }, serviceWorkers: 'allow' });

const HAN = /\p{Script=Han}/u;
const { messages } = readTranslations('zh');
const chinese = (english: string): string => messages[english] ?? english;
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const expectLanguage = (page: Page, lang: string) =>
  expect(page.locator('html')).toHaveAttribute('lang', lang);

/** Triggers an error message that is produced in the simulation's worker, not on the main thread. */
const workerError = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const answer = await window.lab.run('kil s1');
    return answer.ok ? '' : answer.reason;
  });

/** Lists the languages that the service worker has cached, or null until the page itself is cached. */
const cachedLanguages = (page: Page): Promise<string[] | null> =>
  page.evaluate(async () => {
    const [name] = await caches.keys();
    if (name === undefined || navigator.serviceWorker.controller === null) return null;
    const kept = await (await caches.open(name)).keys();
    return kept
      .flatMap(({ url }) => /(\w+\.language)-.*(\.\w+)$/.exec(url)?.slice(1).join('') ?? [])
      .toSorted();
  });

async function hashOfRun(page: Page, language: string): Promise<string> {
  await page.goto(BLANK);
  await page.evaluate(() => sessionStorage.setItem('loom.clock', '{"playing":false}'));
  await openLoom(page, `?bench&seed=7&storage=memory&host=one&lang=${language}`);
  for (const line of ['put a 1', 'wait 5s', 'kill leader', 'wait 5s']) await run(page, line);
  return page.evaluate(() => window.lab.hash());
}

test('the language can be set by the menu or the URL, and does not affect the cluster', async ({
  page,
  context,
}) => {
  const asked: string[] = [];
  context.on('request', (request) => asked.push(request.url()));
  await openLoom(page, '?host=one');
  await page.evaluate(() => window.lab.stop());
  await expectLanguage(page, 'en');
  await expect.poll(() => cachedLanguages(page), { timeout: 90_000 }).toEqual([]);
  expect(asked.filter((url) => url.includes('.language-'))).toEqual([]);
  expect(await workerError(page)).not.toMatch(HAN);

  const cluster = () =>
    page.evaluate(async () => [
      window.lab.status().cluster?.id,
      await window.lab.hash(),
      await window.lab.export(),
    ]);
  const before = await cluster();
  await button(page, '中文').press('Enter');
  await expectLanguage(page, 'zh-Hans');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(HAN);
  await expect(button(page, 'English')).toBeFocused();
  expect(await workerError(page)).toMatch(HAN);
  expect(await cluster()).toEqual(before);
  await expect.poll(() => cachedLanguages(page)).toEqual(['zh.language.js', 'zh.language.json']);

  // The chosen language survives an offline reload, because both the setting and the translation are stored.
  await context.setOffline(true);
  await reload(page);
  await expectLanguage(page, 'zh-Hans');
  expect(await workerError(page)).toMatch(HAN);
  await context.setOffline(false);

  // The language in the URL takes precedence on every screen, but does not overwrite the stored preference.
  await page.goto('/?course&host=one&lang=en');
  await button(page, 'Workbench').click();
  await expect(page).toHaveURL(/\?bench.*lang=en/);
  expect(await page.evaluate(() => localStorage.getItem('loom.language'))).toBe('zh');
  await button(page, 'Course').waitFor();
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('language');
  await page.getByRole('option', { name: 'Language: 中文' }).click();
  await expect(page).toHaveURL(/lang=zh/);
  await expect(page).toHaveTitle(`${chinese('Workbench')} · Loom`);
  await button(page, chinese('Help')).click();
  await expect(page.locator('article > [lang="en"]')).toBeVisible();
  await expect(
    page.locator('.help-colophon [data-place^="architecture.md#correcting"]'),
  ).toHaveCount(1);
  await page.keyboard.press('Escape');
  await button(page, 'English').click();
  await expect(page).toHaveTitle('Workbench · Loom');
  expect(await workerError(page)).not.toMatch(HAN);

  const inEnglish = await hashOfRun(page, 'en');
  expect(await hashOfRun(page, 'zh')).toBe(inEnglish);
  expect(await hashOfRun(page, 'scrambled')).toBe(inEnglish);
  expect(await workerError(page)).toMatch(HAN);
});

test.describe('in a Chinese browser', () => {
  test.use({ locale: 'zh-TW', serviceWorkers: 'block' });

  test('the first screen never flashes English, keeps an early click, and falls back if the catalog fails to load @ci', async ({
    page,
  }) => {
    const { promise: scripts, resolve: sendScripts } = deferred();
    const { promise: words, resolve: sendWords } = deferred();
    await page.route(/\.js$/, (route) => scripts.then(() => route.continue()));
    await page.route(/\.language-.*\.json$/, (route) => words.then(() => route.continue()));
    await page.goto('/?host=one', { waitUntil: 'commit' });
    const kill = page.locator('.early .big-next').first();
    await kill.waitFor({ state: 'attached' });
    await expect(page.locator('.early')).toBeHidden();
    sendWords();
    await expect(kill).toContainText(chinese('Kill the leader'));
    await expectLanguage(page, 'zh-Hans');
    await kill.click();
    sendScripts();
    await waitForPhase(page, 'running');
    await expect.poll(() => page.evaluate(() => window.lab.export())).toContain('"kill"');
    expect(await workerError(page)).toMatch(HAN);

    await page.route(/\.language-.*\.js$/, (route) => route.abort());
    await reload(page);
    await expectLanguage(page, 'en');
    await expect(page.getByText('The translation (中文) could not be loaded.')).toBeVisible();
  });
});

function deferred(): { promise: Promise<void>; resolve: () => void } {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}
