// A short tour of the page in Firefox and WebKit: `npm test -- tour`.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test as base } from 'playwright/test';
import { firefox, webkit, type Driver, type Launch } from './support/drivers.ts';
import { eventfulRecording } from './support/recordings.ts';

const test = base.extend<{ launch: (browser: Launch) => Promise<Driver> }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the fixtures that one needs from this pattern.
  launch: async ({}, provide) => {
    const home = mkdtempSync(join(tmpdir(), 'loom-tour-'));
    const groups: number[] = [];
    await provide((browser) => browser(home, groups));
    // The first signal lets Xvfb remove its lock file.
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
    // All of its processes have ended.
  }
}

/** An expression can throw while the page loads, so its errors only show if it never has the value. */
const until = (page: Driver, expression: string, value: unknown = true): Promise<void> =>
  expect
    .poll(() => page.evaluate(expression).catch(String), { message: expression, timeout: 60_000 })
    .toBe(value);

/** `mark` is gone once another document has replaced the marked one. */
const running = (page: Driver) =>
  until(page, 'window.mark ?? window.lab.status().phase.name', 'running');

const withText = (selector: string, text: string): string =>
  `[...document.querySelectorAll('${selector}')].find((one) => one.textContent.includes('${text}'))`;

const click = (page: Driver, text: string) =>
  until(page, `(${withText('button', text)}.click(), true)`);

async function leaveBy(page: Driver, navigation: string): Promise<void> {
  await page.evaluate(`(window.mark = 'left', void setTimeout(() => ${navigation}, 100))`);
  await running(page);
}

/** Runs a console line that gives an operation, and waits for its outcome. */
const complete = (page: Driver, line: string): Promise<unknown> =>
  page.evaluate(`(async () => {
    const { op } = await window.lab.run('${line}');
    await window.lab.until('op(' + op + ').ended', { within: '60s' });
    const { clients } = await window.lab.state();
    return JSON.parse(JSON.stringify(clients.c1.ended.find((one) => one.op === op).outcome));
  })()`);

for (const [name, browser, query] of [
  // Under a driver, Firefox can deadlock when a worker starts another.
  ['Firefox', firefox, '?seed=7&host=one'],
  ['WebKit', webkit, '?seed=7'],
] as const)
  test(`a tour in ${name}`, async ({ launch, baseURL }) => {
    const page = await launch(browser);
    await test.step('a first visit', async () => {
      await page.goto(`${baseURL}/${query}`);
      await running(page);
      await until(page, `${withText('h1', 'Three computers')} !== undefined`);
    });
    await test.step('killing the leader loses nothing', async () => {
      await click(page, 'Kill the leader');
      await until(
        page,
        `window.lab.hosts().then((all) => all.some((one) => one.status === 'down'))`,
      );
      await page.evaluate('window.lab.stop()');
      expect(await complete(page, 'get ann')).toMatchObject({ result: { value: '100' } });
    });
    await test.step('a write survives a reload', async () => {
      expect(await complete(page, 'put tour 1')).toMatchObject({ status: 'ok' });
      await leaveBy(page, 'location.reload()');
      expect(await complete(page, 'get tour')).toMatchObject({ result: { value: '1' } });
    });
    await test.step('a recording has the hash that it has in Node', async () => {
      const { recording, hash } = await eventfulRecording(1);
      await page.evaluate('window.lab.stop()');
      const text = JSON.stringify(JSON.stringify(recording));
      expect(await page.evaluate(`window.lab.import(${text})`)).toMatchObject({ ok: true });
      expect(await page.evaluate('window.lab.hash()')).toBe(hash);
    });
    await test.step('a lesson plays', async () => {
      await page.goto(`${baseURL}/${query}&scene=who-can-win&step=4`);
      await until(page, `document.body.textContent.includes('Who will be the next leader?')`);
      await page.evaluate(
        `void document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '3', bubbles: true }))`,
      );
      await page.evaluate(`window.lab.play('max')`);
      await until(page, `document.body.textContent.includes('S2 is the next leader.')`);
    });
  });

test('in WebKit, a page in the back/forward cache frees its cluster, and works when you return', async ({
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
  expect(await complete(page, 'put tour 2')).toMatchObject({ status: 'ok' });
  await leaveBy(page, 'history.back()');
  expect(await complete(page, 'get tour')).toMatchObject({ result: { value: '2' } });
});
