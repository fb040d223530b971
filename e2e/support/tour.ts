// A short smoke test of the page. It uses only `goto` and `evaluate`, so it works with every browser's driver.

import { expect, test } from 'playwright/test';
import type { Driver } from './drivers.ts';
import { eventfulRecording } from './recordings.ts';

/**
 * Polls until the expression equals `value`. Errors are ignored until the timeout, because the page may still be loading.
 * These drivers take no screenshot, so a failure quotes the page's text.
 */
export async function until(
  page: Driver,
  expression: string,
  value: unknown = true,
): Promise<void> {
  try {
    await expect
      .poll(() => page.evaluate(expression).catch(String), { message: expression, timeout: 60_000 })
      .toBe(value);
  } catch (cause) {
    const text = await page.evaluate('document.body.innerText.slice(0, 600)').catch(String);
    throw new Error(`The wait timed out on a page that says:\n${String(text)}`, { cause });
  }
}

/** Waits until the cluster is running in a new document. Callers set `window.mark` on the old one before navigating. */
export const running = (page: Driver) =>
  until(page, 'window.mark ?? window.lab.status().phase.name', 'running');

export const withText = (selector: string, text: string): string =>
  `[...document.querySelectorAll('${selector}')].find((one) => one.textContent.includes('${text}'))`;

export const click = (page: Driver, text: string) =>
  until(page, `(${withText('button', text)}.click(), true)`);

export async function leaveBy(page: Driver, navigation: string): Promise<void> {
  await page.evaluate(`(window.mark = 'left', void setTimeout(() => ${navigation}, 100))`);
  await running(page);
}

/** Runs a console line that starts an operation, and waits for its outcome. */
export const runOperation = (page: Driver, line: string): Promise<unknown> =>
  page.evaluate(`(async () => {
    const { op } = await window.lab.run('${line}');
    await window.lab.until('op(' + op + ').ended', { within: '60s' });
    const { clients } = await window.lab.state();
    return JSON.parse(JSON.stringify(clients.c1.ended.find((one) => one.op === op).outcome));
  })()`);

/** `address` must end with a query string. */
export async function tourOf(page: Driver, address: string): Promise<void> {
  await test.step('the first screen loads', async () => {
    await page.goto(address);
    await running(page);
    await until(page, `${withText('h1', 'Three computers')} !== undefined`);
  });
  await test.step('killing the leader loses nothing', async () => {
    await click(page, 'Kill the leader');
    await until(page, `window.lab.hosts().then((all) => all.some((one) => one.status === 'down'))`);
    await page.evaluate('window.lab.stop()');
    expect(await runOperation(page, 'get ann')).toMatchObject({ result: { value: '100' } });
  });
  await test.step('a write survives a reload', async () => {
    expect(await runOperation(page, 'put tour 1')).toMatchObject({ status: 'ok' });
    await leaveBy(page, 'location.reload()');
    expect(await runOperation(page, 'get tour')).toMatchObject({ result: { value: '1' } });
  });
  await test.step('a recording has the same hash as in Node', async () => {
    const { recording, hash } = await eventfulRecording(1);
    await page.evaluate('window.lab.stop()');
    const text = JSON.stringify(JSON.stringify(recording));
    expect(await page.evaluate(`window.lab.import(${text})`)).toMatchObject({ ok: true });
    expect(await page.evaluate('window.lab.hash()')).toBe(hash);
  });
  await test.step('a lesson plays', async () => {
    await page.goto(`${address}&scene=who-can-win&step=4`);
    await until(page, `document.body.textContent.includes('Who will be the next leader?')`);
    await page.evaluate(
      `void document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '3', bubbles: true }))`,
    );
    await page.evaluate(`window.lab.play('max')`);
    await until(page, `document.body.textContent.includes('S2 is the next leader.')`);
  });
}
