// Tests that a random session, exported from the page as a demo, replays to the same hash. `LOOM_PLAYS=100..119` chooses
// other seeds.

import { readFileSync } from 'node:fs';
import { below, between, newRng, pick, type Rng } from '../../src/base/rng.ts';
import { Demo } from '../../src/package/demo.ts';
import { anyLine, runDemoText } from '../../src/testing/fixtures/free-play.ts';
import { fromShareMenu, noticeBar } from '../support/bench.ts';
import { press } from '../support/gestures.ts';
import { frames, openLoom, reload, run } from '../support/live-page.ts';
import { stepsTab } from '../support/steps.ts';
import { expect, loadOnDemand, test, type Page } from '../support/test.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const OLD_LINK = new URL('../../src/testing/testdata/820c564/link.txt', import.meta.url);
const ACTIONS = ['Write a key', 'Split a Region', 'Move money', 'Two at once', 'Kill a leader'];

const click = (page: Page, name: string) => page.getByRole('button', { name }).first().click();

const STARTS = Object.entries<(page: Page, seed: number) => Promise<unknown>>({
  'the first screen': async (page, seed) => {
    // Set the seed by stubbing `crypto`, because a seed in the URL would bypass the page's default settings.
    await page.addInitScript((drawn) => {
      const draw = crypto.getRandomValues.bind(crypto);
      Reflect.set(crypto, 'getRandomValues', (list: Uint32Array<ArrayBuffer>) =>
        list.length === 1 ? list.fill(drawn) : draw(list),
      );
    }, seed);
    await openLoom(page);
    await click(page, 'Kill the leader');
    await click(page, 'Workbench');
  },
  'zones and settings': (page, seed) =>
    openLoom(page, `?bench&seed=${seed}&stores=5&zones=3&pds=3&resolved-ts.enable=true`),
  'a reload': async (page, seed) => {
    await openLoom(page, `?bench&seed=${seed}`);
    for (const line of ['put a 1', 'wait 2s']) await run(page, line);
    await reload(page);
  },
  'a lesson': async (page, seed) => {
    await openLoom(page, `?scene=${seed % 2 ? 'who-can-win' : 'first-split'}&step=2`);
    await page.locator('.lesson-words').waitFor();
    await click(page, 'Workbench');
  },
  'an older edition': (page) =>
    openLoom(
      page,
      readFileSync(OLD_LINK, 'utf8')
        .trim()
        .replace(/^[^#]*/, '?bench'),
    ),
});

async function act(page: Page, rng: Rng): Promise<void> {
  const store = between(rng, 1, 3);
  const kind = below(rng, 4);
  if (kind === 0) {
    const time = pick(rng, ['Space', '. .', 'n', 'ArrowLeft', ', ,', 'Control+z']);
    for (const keys of [time, `Escape ${store}`, pick(rng, ['k', 'f', 'e']), 'Escape End']) {
      await press(page, keys);
    }
  } else if (kind === 1) {
    // The “Two at once” action opens the Transactions tab, which lacks these buttons, so switch back first.
    if (await stepsTab(page).isVisible()) await press(page, 'Alt+2');
    const button = page.getByRole('button', { name: pick(rng, ACTIONS) }).first();
    if (await button.isVisible()) await button.dispatchEvent('click');
  } else await page.evaluate((line) => window.lab.run(line), anyLine(rng));
  await frames(page, between(rng, 1, 5));
}

const [first = 0, last = first] = (process.env['LOOM_PLAYS'] ?? '0..4').split('..').map(Number);

for (let seed = first; seed <= last; seed++) {
  const [name, start] = STARTS[seed % STARTS.length]!;
  test(`a random session from ${name} replays to the same hash, seed ${seed}`, async ({
    page,
    browser,
    baseURL,
  }, info) => {
    const rng = newRng(seed, 'free-play');
    await start(page, seed);
    await page.locator('.bench').waitFor();
    for (let move = 0; move < 20; move++) await act(page, rng);
    await page.evaluate(() => window.lab.stop());
    const saving = page.waitForEvent('download');
    await fromShareMenu(page, 'Save as a Playwright demo');
    const file = info.outputPath((await saving).suggestedFilename());
    await (await saving).saveAs(file);
    await expect(noticeBar(page)).toContainText('“npx playwright test”');
    await expect(noticeBar(page).getByRole('button', { name: 'How to install' })).toBeVisible();
    const hash = await page.evaluate(() => window.lab.hash());
    await page.close();

    const text = readFileSync(file, 'utf8');
    if (seed % STARTS.length < 2) expect(text).toContain(`seed=${seed}&`);
    const stage = await browser.newPage();
    await stage.addInitScript(loadOnDemand);
    const demo = new Demo(stage, baseURL ?? '', Infinity);
    await runDemoText(text, demo, expect);
    expect(await demo.hash()).toBe(hash);
    await stage.close();
  });
}

test('an invalid setting in the URL is reported by name', async ({ page }) => {
  await openLoom(page, '?bench&seed=7&network.latency=slow');
  await expect(page.getByText('network.latency: must be a number.').first()).toBeVisible();
});
