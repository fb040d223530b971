// Benchmarks transaction schedules (interleavings of steps): a warm run in Node, and how long a user waits for the grid
// of all interleavings and after moving a step.

import type { Browser, Page } from 'playwright';
import { assert } from '../../base/assert.ts';
import { runOrders } from '../../package/library.ts';
import { SCHEDULE_EXAMPLES, type ScheduleExample } from '../../schedules/examples.ts';
import { MODES } from '../../sim/mark.ts';
import { heapsOf } from './bench-load.ts';
import { inBrowser, PAGE_ADDRESS } from './bench-page.ts';
import { medians, percentile, timed, type Measurement } from './measurements.ts';

const MOVES = 60;
const LOADED_MS = 10_000;
const LARGE_SCHEDULE = 'r1(x) r2(y) r3(z) w1(y=x+1) w2(z=y+1) w3(x=z+1)';
/** The number of warm-up rounds that V8 needs to optimize the engine. */
const WARM_UP_ROUNDS = 3;

async function warmRun(): Promise<Measurement[]> {
  let runs = 0;
  const { thread } = await timed(async () => {
    for (const { id } of SCHEDULE_EXAMPLES)
      for (const mode of MODES) {
        const answer = await runOrders(id, { mode });
        assert(answer.ok, 'an example runs');
        runs += answer.orders.length;
      }
  });
  return [
    { name: 'a warm run with its judges, in Node', value: thread / runs, unit: 'processor ms' },
  ];
}

type WatchedWindow = typeof window & { rowsAt: number[]; longestTask: number };

/** Runs in the page, and records when each row of the results grid is complete, relative to the start of navigation. */
function watchInPage(): void {
  const watched = Object.assign(window, { rowsAt: [] as number[], longestTask: 0 });
  new MutationObserver(() => {
    const rows = document.querySelectorAll('.order-counts b').length;
    while (watched.rowsAt.length < rows) watched.rowsAt.push(performance.now());
  }).observe(document, { childList: true, subtree: true });
  new PerformanceObserver((tasks) => {
    const lengths = tasks.getEntries().map(({ duration }) => duration);
    watched.longestTask = Math.max(watched.longestTask, ...lengths);
  }).observe({ type: 'longtask' });
}

/** Returns the seconds from `since`, by the page's clock, until the first and the last row were complete. */
async function rowFigures(page: Page, name: string, since: number): Promise<Measurement[]> {
  await page.waitForFunction(() => (window as WatchedWindow).rowsAt.length === 5, null, {
    polling: 250,
  });
  const rowsAt = await page.evaluate(() => (window as WatchedWindow).rowsAt);
  const [first = NaN, , , , last = NaN] = rowsAt.map((at) => (at - since) / 1000);
  return [
    { name: `${name}, first row`, value: first, unit: 's' },
    { name: `${name}, all five rows`, value: last, unit: 's' },
  ];
}

async function openPage(browser: Browser, query: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 660 } });
  await page.addInitScript(watchInPage);
  await page.goto(`${PAGE_ADDRESS}${query}`, { waitUntil: 'commit' });
  return page;
}

/** Clicks an example on a fully loaded page and measures the wait, which includes starting its workers. */
async function clickExample(
  browser: Browser,
  { id, title }: ScheduleExample,
): Promise<[Page, Measurement[]]> {
  const page = await openPage(browser, '?bench=transactions');
  await page.waitForTimeout(LOADED_MS);
  const since = await page
    .getByRole('button', { name: title() })
    .evaluate((button: HTMLElement) => {
      button.click();
      return performance.now();
    });
  return [page, await rowFigures(page, `${id} after a click`, since)];
}

/** Runs in the page. Measures from an arrow key press to the end of the frame that shows the new run. */
async function timeMove(handle: HTMLElement, key: string): Promise<number> {
  const began = performance.now();
  const main = document.querySelector('main')!;
  const drawn = new Promise((done) => {
    const observer = new MutationObserver(() => {
      if (main.ariaBusy === 'false') done(observer.disconnect());
    });
    observer.observe(main, { attributeFilter: ['aria-busy'] });
  });
  handle.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  await drawn;
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  return performance.now() - began;
}

async function measureMoves(page: Page, step: string, name: string): Promise<Measurement[]> {
  const times: number[] = [];
  for (let move = 0; move < MOVES; move++) {
    const handle = page.locator(`[data-step="${step}"] .step-grip`);
    times.push(await handle.evaluate(timeMove, move % 2 === 0 ? 'ArrowDown' : 'ArrowUp'));
  }
  return [50, 95].map((rank) => ({
    name: `${name}, p${rank}`,
    value: percentile(times, rank),
    unit: 'ms',
  }));
}

async function measureLargeSchedule(browser: Browser, page: Page): Promise<Measurement[]> {
  const session = await browser.newBrowserCDPSession();
  const figures: Measurement[] = [];
  await page.evaluate(() => ((window as WatchedWindow).longestTask = 0));
  const began = performance.now();
  await page.locator('textarea').fill(LARGE_SCHEDULE);
  await page.getByRole('button', { name: 'All 1,680 orders' }).waitFor();
  for (let rows = 1; rows <= 3; rows++) {
    if (rows > 1) await page.getByRole('button', { name: 'Run these too' }).first().click();
    if (rows === 2)
      figures.push(...(await measureMoves(page, 'r2(y)', 'a moved step while orders run')));
    await page
      .locator('.order-counts b')
      .nth(rows - 1)
      .waitFor({ timeout: 300_000 });
    if (rows === 1) {
      const longest = await page.evaluate(() => (window as WatchedWindow).longestTask);
      figures.push(
        { name: '1,680 orders', value: (performance.now() - began) / 1000, unit: 's' },
        {
          name: '1,680 orders, longest task of the page',
          value: longest,
          unit: 'ms (0: below 50)',
        },
      );
    }
    const heaps = await heapsOf(session, ['page', 'worker']);
    figures.push({ name: `all heaps after ${rows * 1680} orders`, value: heaps, unit: 'MiB' });
  }
  return figures;
}

async function measureInPage(browser: Browser): Promise<Measurement[]> {
  const linked = await openPage(browser, '?schedule=lost-update');
  const figures = await rowFigures(linked, 'lost-update as a first visit', 0);
  await linked.close();
  for (const example of SCHEDULE_EXAMPLES) {
    const [page, rows] = await clickExample(browser, example);
    figures.push(...rows);
    if (example.id === 'lost-update') {
      figures.push(...(await measureMoves(page, 'r2(ann)', 'a moved step')));
      figures.push(...(await measureLargeSchedule(browser, page)));
    }
    await page.close();
  }
  return figures;
}

export async function measureSchedules(rounds: number): Promise<Measurement[]> {
  for (let round = 1; round < WARM_UP_ROUNDS; round++) await warmRun();
  return [...(await medians(rounds, warmRun)), ...(await inBrowser(measureInPage))];
}
