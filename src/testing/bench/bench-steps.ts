// Benchmarks the Transactions tab in Chromium, with workers and IndexedDB: how quickly a click is drawn, and what a frame
// costs in a long run.

import type { Browser, Page } from 'playwright';
import { frameFigures, inBrowser, PAGE_ADDRESS } from './bench-page.ts';
import { percentile, type Measurement } from './measurements.ts';

const TURNS_PER_ROUND = 6;
const TRANSFERS_AT_ONCE = 20;
const WATCHED_MS = 8000;

async function openTab(browser: Browser, seed: number): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 660 } });
  // Go through the home screen, because only it writes the sample keys. The first click must then make them
  // transactional.
  await page.goto(`${PAGE_ADDRESS}?seed=${seed}`);
  await page.getByRole('button', { name: /^Kill the leader/ }).waitFor();
  for (const name of ['Workbench', 'Transactions'])
    await page.getByRole('button', { name, exact: true }).click();
  await page.locator('.steps-body').waitFor();
  await page.waitForLoadState('networkidle');
  return page;
}

/** Runs in the page. Measures the time from a click until the first visible response is painted, and until the full result is. */
async function timeClick(button: HTMLElement): Promise<{ press: number; result: number }> {
  // Watch the headline too, because advancing a paused commit by one step changes nothing else.
  const text = (): string =>
    Array.from(
      document.querySelectorAll('.steps-body, .story-panel :is(h1, h2)'),
      (part) => part.textContent,
    ).join();
  const { port1, port2 } = new MessageChannel();
  port1.start();
  const watch = { shown: text(), firstAt: NaN, drawnAt: NaN, isSettled: false };
  const began = performance.now();
  button.click();
  const settling = window.loomTest
    ?.settled(AbortSignal.timeout(60_000))
    .finally(() => (watch.isSettled = true));
  for (let isLast = false; !isLast;) {
    isLast = watch.isSettled;
    // A message that is posted during a frame arrives once that frame is painted.
    requestAnimationFrame(() => port2.postMessage(null));
    await new Promise((done) => port1.addEventListener('message', done, { once: true }));
    if (text() !== watch.shown || document.querySelector('.step-sending'))
      watch.firstAt ||= performance.now();
    if (text() !== watch.shown) Object.assign(watch, { shown: text(), drawnAt: performance.now() });
  }
  await settling;
  if (Number.isNaN(watch.drawnAt)) throw new Error(`${button.textContent} drew nothing.`);
  return { press: watch.firstAt - began, result: watch.drawnAt - began };
}

async function measurePresses(browser: Browser, rounds: number): Promise<Measurement[]> {
  const times: Record<string, number[]> = {};
  for (let round = 1; round <= rounds; round++) {
    const page = await openTab(browser, round);
    const foot = page.getByRole('group', { name: 'Next step of c1' });
    const button = (name: string) => foot.getByRole('button', { name, exact: true });
    // Clicks the buttons in order, but times only the last, which is the one that issues the transaction step.
    const press = async (kind: string, ...names: string[]): Promise<void> => {
      for (const name of names.slice(0, -1)) await button(name).click();
      const timed = await button(names.at(-1) ?? '').evaluate(timeClick);
      (times['any press, as “Sending…” or its result'] ??= []).push(timed.press);
      (times[kind] ??= []).push(timed.result);
    };
    await press('the first press, which sets up', 'Read', 'joe');
    for (let turn = 1; turn <= TURNS_PER_ROUND; turn++) {
      for (const key of ['ann', 'bob']) {
        await press('read', 'Read', key);
        await press('write', 'Write', key, 'Write');
      }
      if (turn % 3 > 0) await press('commit', 'Commit');
      else {
        await button('Other ways to commit').click();
        await page.getByRole('menuitem').evaluate(timeClick);
        while (await button('Next step').isVisible()) await press('next step', 'Next step');
      }
    }
    await page.close();
  }
  return Object.entries(times).flatMap(([kind, list]) =>
    [50, 95].map((rank) => ({
      name: `${kind}: until it is drawn, p${rank} of ${list.length}`,
      value: percentile(list, rank),
      unit: 'ms',
    })),
  );
}

/** Measures frame times while transfers are running, because an idle tab draws no frames. */
async function measureTable(browser: Browser): Promise<Measurement[]> {
  const page = await openTab(browser, 1);
  const run = (...lines: string[]): Promise<void> =>
    page.evaluate(async (all) => {
      for (const line of all) {
        const answer = await window.lab.run(line);
        if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
      }
    }, lines);
  const transfers = Array.from({ length: TRANSFERS_AT_ONCE }, (_, i) =>
    i % 2 === 0 ? 'move 1 ann bob' : 'move 1 bob ann',
  );
  await run('stop', 'try step read ann', 'try step commit');
  const figures: Measurement[] = [];
  let done = 0;
  for (const count of [200, 2000]) {
    for (; done < count; done += transfers.length) await run(...transfers, 'settle within 2m');
    await run(...transfers, 'speed 1s', 'play');
    await browser.startTracing(page, { categories: ['devtools.timeline'] });
    await page.waitForTimeout(WATCHED_MS);
    figures.push(...frameFigures(await browser.stopTracing(), `after ${count} transactions`));
    await run('stop', 'settle within 2m');
    done += transfers.length;
  }
  return figures;
}

export const measureSteps = (rounds: number): Promise<Measurement[]> =>
  inBrowser((browser) => measurePresses(browser, rounds));

export const measureStepFrames = (): Promise<Measurement[]> => inBrowser(measureTable);
