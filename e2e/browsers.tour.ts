// A short tour of the page in Firefox and WebKit: `npm test -- tour`.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test as base } from 'playwright/test';
import { firefox, webkit, type Driver, type Launch } from './support/drivers.ts';
import { runOperation, leaveBy, running, tourOf } from './support/tour.ts';
import { tourOfSingleFile } from './support/single-file.ts';

const test = base.extend<{ launch: (browser: Launch) => Promise<Driver> }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the fixtures that one needs from this pattern.
  launch: async ({}, provide) => {
    const home = mkdtempSync(join(tmpdir(), 'loom-tour-'));
    const groups: number[] = [];
    await provide((browser) => browser(home, groups));
    // Send SIGTERM first, so that Xvfb can remove its lock file.
    for (const signal of ['SIGTERM', 'SIGKILL']) {
      for (const group of groups) signalGroup(group, signal);
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  },
});

function signalGroup(group: number, signal: string): void {
  try {
    process.kill(-group, signal);
  } catch {
    // The process group has already exited.
  }
}

const QUERY = '?seed=7';
const RESTARTS = 30;
const VISITS = 15;

for (const [name, browser] of [
  ['Firefox', firefox],
  ['WebKit', webkit],
] as const) {
  test(`the page works in ${name}`, async ({ launch, baseURL }) => {
    const page = await launch(browser);
    await tourOf(page, `${baseURL}/${QUERY}`);
    await test.step('each restart gets a new worker', async () => {
      await page.goto(`${baseURL}/?bench&host=workers`);
      await running(page);
      await page.evaluate('window.lab.stop()');
      for (let restarts = 0; restarts < RESTARTS; restarts++) {
        await page.evaluate(`window.lab.run('kill s1').then(() => window.lab.run('restart s1'))`);
        expect(await page.evaluate('window.lab.hosts()')).toContainEqual(
          expect.objectContaining({ node: 's1', worker: true }),
        );
      }
    });
  });

  test(`the single-file build works in ${name}`, async ({ launch }, { outputDir }) => {
    await tourOfSingleFile(await launch(browser), outputDir, QUERY);
  });
}

test('in WebKit, a page in the back/forward cache releases its cluster and works again when restored', async ({
  launch,
  baseURL,
}) => {
  const page = await launch(webkit);
  await page.goto(`${baseURL}/?seed=7`);
  await running(page);
  await page.evaluate('window.lab.stop()');
  await page.evaluate(
    `addEventListener('pagehide', (event) => sessionStorage.setItem('cached', event.persisted))`,
  );
  await leaveBy(page, `location.assign('?a')`);
  expect(await page.evaluate(`sessionStorage.getItem('cached')`)).toBe('true');
  expect(await runOperation(page, 'put tour 2')).toMatchObject({ status: 'ok' });
  await leaveBy(page, 'history.back()');
  expect(await runOperation(page, 'get tour')).toMatchObject({ result: { value: '2' } });
});

test('in WebKit, leaving a page in the middle of its writes does not block the next page', async ({
  launch,
  baseURL,
}) => {
  const page = await launch(webkit);
  for (let visit = 0; visit < VISITS; visit += 1) {
    await page.goto(`${baseURL}/?seed=7&bench&visit=${visit}`);
    await running(page);
    await page.evaluate(`(async () => {
      await window.lab.play('max');
      void (async () => {
        for (;;) await window.lab.run('put a 1');
      })();
      await new Promise((done) => setTimeout(done, ${200 + 20 * visit}));
    })()`);
  }
});
