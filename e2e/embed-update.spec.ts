// Tests an embed that stays open on another site while a new build of Loom is deployed.

import { existsSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { must } from '../src/base/assert.ts';
import { serveFolder } from '../src/package/server.ts';
import { root } from '../src/scripts/project.mjs';
import { settled } from './support/settled.ts';
import { expect, freshTest, type Frame, type Page } from './support/test.ts';

const DIST = join(root, 'dist');
const TYPES: Readonly<Record<string, string>> = {
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.html': 'text/html',
  '.json': 'application/json',
};

/** In the `stale` state, the files are new, but a cache still serves the old page. */
interface Site {
  state: 'old' | 'offline' | 'stale' | 'new';
  loads: number;
  open(query: string): Promise<unknown>;
}

/** Simulates a new build by renaming the old build's scripts. */
const renamed = (text: string): string => text.replaceAll(/(-[\w-]{8})\.js\b/g, '$1.new.js');

const DECK = `<button onclick="tell('next')">Next</button><script>
  const tell = (loom) => frames[0].postMessage({ loom }, '*');
  onmessage = ({ data }) => data.loom === 'ready' && tell('first');</script>`;

const test = freshTest.extend<{ site: Site }>({
  site: async ({ page }, provide) => {
    const cached = new Set<string>();
    const site: Site = {
      state: 'old',
      loads: 0,
      open: (query) => page.goto(`http://localhost:${served.port}/?embed&${query}`),
    };
    function contentOf(path: string): string | null {
      const file = join(DIST, path.replace('.new.js', '.js'));
      if (!existsSync(file)) return null;
      if (site.state === 'old') cached.add(path);
      const text = readFileSync(file, 'latin1');
      if (site.state !== 'new' && cached.has(path)) return text;
      return renamed(path) === path ? renamed(text) : null;
    }
    const served = await serveFolder(DIST, 0, '127.0.0.1', {
      answers({ headers, url = '', socket }, response) {
        const path = url.startsWith('/?') ? '/index.html' : url;
        response.setHeader('Content-Type', TYPES[extname(path)] ?? 'application/octet-stream');
        if (headers.host?.startsWith('localhost'))
          response.end(
            `${DECK}<iframe width=700 height=490 src="${served.address}${url.slice(1)}"></iframe>`,
          );
        else if (site.state === 'offline') socket.destroy();
        else {
          if (path === '/index.html') site.loads += 1;
          const content = contentOf(path);
          response.writeHead(content === null ? 404 : 200).end(content ?? '', 'latin1');
        }
        return true;
      },
      upgrade: () => undefined,
    });
    await provide(site);
    served.close();
  },
});

const embed = (page: Page) => page.frameLocator('iframe');
const frameOf = (page: Page): Frame => must(page.frames()[1], 'the embed’s frame');
const button = (page: Page, name: RegExp) => embed(page).getByRole('button', { name });
const expectStep = (page: Page, step: number): Promise<void> =>
  expect(embed(page).locator(`[data-phase=standing][data-step="${step}"]`)).toBeVisible();

/** The first step that shows a figure, and therefore has to download more scripts. */
const FIGURE = 2;

/** Opens the step before the figure and waits for its downloads. Deploying during them would reload the embed too early. */
async function openBeforeFigure(page: Page, site: Site, query: string): Promise<void> {
  await site.open(query);
  await expectStep(page, FIGURE - 1);
  await settled(frameOf(page));
}

async function goToFigure(page: Page, site: Site, state: Site['state']): Promise<void> {
  await openBeforeFigure(page, site, 'scene=read-nearby');
  site.state = state;
  await embed(page).getByRole('slider', { name: 'Playhead' }).fill(`${FIGURE}`);
}

test('a lesson reloads at its current step, stays connected to its slide deck, and restarts from its original step', async ({
  page,
  site,
}) => {
  await goToFigure(page, site, 'new');
  await expect.poll(() => site.loads).toBe(2);
  await expectStep(page, FIGURE);
  await settled(frameOf(page));
  await expectStep(page, FIGURE);
  await expect(button(page, /try again/i)).toBeHidden();
  await button(page, /Start over/).click();
  await expectStep(page, 1);
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(button(page, /Much faster/)).toBeVisible();
  await page.getByRole('button', { name: 'Next' }).click();
  await expectStep(page, 2);
  expect(site.loads).toBe(2);
});

test('an embed does not reload while offline, and reloads only once if a cache serves the old page', async ({
  page,
  site,
}) => {
  const isList = (each: { url(): string }): boolean => each.url().endsWith('files.json');
  const failed = page.waitForEvent('requestfailed', isList);
  // Hold back `files.json` until the click. Every failed download fetches it to check for a new build, so a late failure
  // could trigger the reload too early.
  let noteClick = (): void => undefined;
  const clicked = new Promise<void>((resolve) => (noteClick = resolve));
  await page.route('**/files.json', (route) =>
    site.state === 'offline' ? route.abort() : clicked.then(() => route.continue()),
  );
  await goToFigure(page, site, 'offline');
  await failed;
  site.state = 'stale';
  expect(site.loads).toBe(1);
  await button(page, /try again/i).click();
  noteClick();
  await expect(button(page, /Reload/)).toBeVisible();
  expect(site.loads).toBe(2);
  site.state = 'new';
  await button(page, /Reload/).click();
  await expectStep(page, FIGURE);
  expect(site.loads).toBe(3);
});

test('a reload does not lose the step that is playing', async ({ page, site }) => {
  await openBeforeFigure(page, site, 'scene=read-nearby&question=1');
  // Drop all messages to the worker, so that the step is still playing when the page reloads.
  await frameOf(page).evaluate(() => void (Worker.prototype.postMessage = () => undefined));
  site.state = 'new';
  await page.getByRole('button', { name: 'Next' }).click();
  await expect.poll(() => site.loads).toBe(2);
  await expectStep(page, FIGURE);
});
