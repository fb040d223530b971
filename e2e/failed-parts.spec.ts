// Tests that a failure to download or render one part of the page affects only that part. A reload would lose the
// in-memory cluster.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { importPart } from '../src/browser/protocol/downloads.ts';
import { root } from '../src/scripts/project.mjs';
import { fromShareMenu, showView, sidePanel, noticeBar } from './support/bench.ts';
import { complete, openStopped } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { shootThemes } from './support/shots.ts';
import { expect, freshTest as test, type Locator, type Page } from './support/test.ts';
import { settled } from './support/settled.ts';

test.use({ fewerFrames: true });

const IN_MEMORY = '?bench&storage=memory&host=one';

const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });

/** The worker's console. The workbench needs this file too, so it is blocked only for the worker. */
const WORKER_CONSOLE = 'console-shared';

/** Returns 503 for files whose names start with one of `names`. To unblock a file, remove it from the returned set. */
async function blockFiles(page: Page, names: readonly string[]): Promise<Set<string>> {
  const blocked = new Set(names);
  await page.route('**/assets/*', (route) => {
    const request = route.request();
    const isFromWorker = request.headers()['referer']?.includes('.worker-') === true;
    const isBlocked = [...blocked].some(
      (name) => request.url().includes(`/${name}`) && (name !== WORKER_CONSOLE || isFromWorker),
    );
    return isBlocked ? route.fulfill({ status: 503 }) : route.continue();
  });
  return blocked;
}

/** Lists the built files that the first screen does not need, with dependencies first. */
function lazyFiles(): string[] {
  const folder = join(root, 'dist/assets');
  const names = readdirSync(folder).filter((name) => /\.(?:js|css)$/.test(name));
  const ordered = new Set<string>();
  const add = (name: string): void => {
    if (ordered.has(name)) return;
    const code = readFileSync(join(folder, name), 'utf8');
    code.match(/(?<=(?:from|import)"\.\/)[\w.-]+\.js/g)?.forEach(add);
    ordered.add(name);
  };
  names.filter((name) => /^(?:boot|first|session|\w+\.worker)-.*\.js$/.test(name)).forEach(add);
  const first = ordered.size;
  names.forEach(add);
  return [...ordered].slice(first);
}

async function savedCluster(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  await button(page, 'Save the recording').click();
  return readFileSync(await (await download).path(), 'utf8');
}

test('a failure in each kind of part stays contained, and Try again restores the part', async ({
  page,
}) => {
  const blocked = await blockFiles(page, [
    WORKER_CONSOLE,
    'manual-',
    'messages-options',
    'course-',
    'cluster-dialogs',
  ]);
  const mend = async (name: string, place: Page | Locator): Promise<void> => {
    await expect(button(place, 'Try again')).toBeVisible();
    await shootThemes(page, `failed-${name}`);
    blocked.delete(name);
    await button(place, 'Try again').click();
  };
  await openStopped(page, IN_MEMORY);
  await expect(sidePanel(page)).toBeVisible();
  await expect(button(page, 'Try again')).toHaveCount(0);

  await test.step('the worker’s console', async () => {
    const writing = complete(page, 'put precious 1');
    expect(await savedCluster(page)).toContain('"seed"');
    await mend(WORKER_CONSOLE, noticeBar(page));
    expect(await writing).toMatchObject({ status: 'ok' });
  });
  await test.step('a part of a dialog', async () => {
    await button(page, 'Help').click();
    await mend('manual-', page.getByRole('dialog'));
    await button(page, 'Close help').click();
  });
  await test.step('the dialog that saves the cluster', async () => {
    const dialog = page.getByRole('dialog');
    await fromShareMenu(page, /^Export/);
    await button(dialog, 'Try again').click();
    await expect(button(dialog, 'Try again')).toBeFocused();
    expect(await axeFindings(page)).toEqual([]);
    expect(await savedCluster(page)).toContain('precious');
    await page.keyboard.press('Escape');
    await expect(button(page, 'Share')).toBeFocused();
  });
  await test.step('a file that a view imports', async () => {
    await showView(page, 'Messages');
    await mend('messages-options', page.locator('.stage'));
    await settled(page);
    await expect(page.locator('.part-failed')).toHaveCount(0);
  });
  await test.step('a view that throws while it draws', async () => {
    await page.evaluate(() => {
      SVGPathElement.prototype.setAttribute = function (name, value) {
        if (this.closest('.stage') !== null) throw new Error('No paths today.');
        Element.prototype.setAttribute.call(this, name, value);
      };
    });
    await showView(page, 'Cluster');
    // Send a request to make the picture redraw an SVG path. Heartbeats would not, because they leave no trails.
    await page.evaluate(() => window.lab.run('get precious'));
    await page.evaluate(() => window.lab.play());
    await expect(page.locator('.stage')).toContainText('could not be shown');
    const failedAt = await page.evaluate(() => window.lab.now());
    await expect.poll(() => page.evaluate(() => window.lab.now())).toBeGreaterThan(failedAt);
    await page.evaluate(() => window.lab.stop());
    await page.evaluate(() => Reflect.deleteProperty(SVGPathElement.prototype, 'setAttribute'));
    await mend('drawing', page.locator('.stage'));
    await expect(page.locator('.store-head')).toHaveCount(3);
  });
  await test.step('a screen', async () => {
    const loading = page.getByText('Loading…', { exact: true }).waitFor();
    await page.route('**/assets/course-*', (route) => loading.then(() => route.fallback()));
    await button(page, 'Course').click();
    await loading;
    expect(await savedCluster(page)).toContain('precious');
    await expect(button(page, 'Reload the page')).toHaveCount(0);
    await mend('course-', page);
    await expect(page.getByRole('button', { name: /^What survives a power cut/ })).toBeVisible();
  });
});

test.describe('on a first visit', () => {
  test.use({ storageState: { cookies: [], origins: [] } });

  test('the workbench and a translation recover without a reload', async ({ page }) => {
    const blocked = await blockFiles(page, ['styles-', 'judges-', 'zh.language']);
    await page.goto(`/${IN_MEMORY}&lang=zh`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/could not be loaded/);
    await shootThemes(page, 'failed-start');
    blocked.clear();
    await button(page, 'Try again').click();
    await expect(page.locator('.bench')).toHaveCSS('display', 'grid');
    await button(page, '2 notices').click();
    await button(page, 'Try again').last().click();
    await expect(page.locator('html')).toHaveAttribute('lang', /^zh/);
  });

  test('every lazily loaded file can fail and then load, without losing the cluster', async ({
    page,
  }) => {
    const later = lazyFiles();
    expect(later.length).toBeGreaterThan(100);
    const blocked = await blockFiles(page, later);
    const failed = new Set<string>();
    page.on('response', (answer) => answer.status() === 503 && failed.add(basename(answer.url())));
    await page.goto('/?storage=memory&host=one');
    await page.getByRole('button', { name: /^Kill the leader/ }).click();
    expect(await savedCluster(page)).toContain('"kill"');
    await page.evaluate(() => window.lab.stop());
    await shootThemes(page, 'failed-all');
    for (const screen of ['Course', 'Workbench']) {
      await button(page, screen).click();
      await expect(page.getByText('Check your network')).toBeVisible();
      await button(page, 'Back to your cluster').click();
    }
    const hash = await page.evaluate(() => window.lab.hash());
    // From now on, each blocked file fails once and is then served normally.
    for (const name of failed) blocked.delete(name);
    page.on('response', (answer) => blocked.delete(basename(answer.url())));
    await page.evaluate(
      importInTurn,
      later.filter((name) => name.endsWith('.js')),
    );
    expect(later.filter((name) => !failed.has(name))).toEqual([]);
    await button(page, 'Workbench').click();
    await expect(sidePanel(page)).toBeVisible();
    await expect(button(page, 'Try again')).toHaveCount(0);
    expect(await page.evaluate(() => window.lab.hash())).toBe(hash);
  });
});

/** Runs in the page. It imports each file as the build does, and presses Try again whenever that appears. */
async function importInTurn(names: readonly string[]): Promise<void> {
  const { src = '' } =
    document.querySelector<HTMLScriptElement>('script[src*="boot-shared"]') ?? {};
  // Find `importPart` by its source text, because the build has minified its name.
  const exported = Object.values((await import(src)) as Record<string, typeof importPart>);
  const load = exported.find((each) => String(each).includes('new URL('));
  const pressing = setInterval(() => {
    for (const each of document.querySelectorAll('button'))
      if (each.textContent === 'Try again') each.click();
  }, 10);
  for (const name of names) await load?.(() => import(new URL(name, src).href), [name], src);
  clearInterval(pressing);
}
