// Benchmarks the page in Chromium. It runs a live cluster at top speed, with a worker and an IndexedDB database per node,
// and compares that with raw IndexedDB in the same page and run. It also times a frame of the cluster picture.

import { spawn, type ChildProcess } from 'node:child_process';
import type { Browser, chromium as Chromium } from 'playwright';
import { findChromium } from '../../package/find-chromium.mjs';
import type { BrowserLab } from '../../browser/protocol/browser-lab.ts';
import { medians, percentile, type Measurement } from './measurements.ts';
import { busyFixture } from '../fixtures/cluster-fixtures.ts';

const PORT = 4197;
export const PAGE_ADDRESS = `http://127.0.0.1:${PORT}/`;

/** @throws Error if Chromium is not found or the page cannot be served. */
export async function inBrowser<T>(work: (browser: Browser) => Promise<T>): Promise<T> {
  const found = await findChromium();
  if (found === null) throw new Error('Chromium was not found.');
  const server = await serve();
  // Import through a variable so that the bundler skips it, because Playwright cannot be bundled.
  const name = 'playwright';
  const { chromium } = (await import(/* @vite-ignore */ name)) as { chromium: typeof Chromium };
  const args = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run'];
  const browser = await chromium.launch({ executablePath: found, args });
  try {
    return await work(browser);
  } finally {
    await browser.close();
    server.kill();
  }
}

/** Serves the page as `npm start` does, rebuilding it first if the sources have changed. */
async function serve(): Promise<ChildProcess> {
  const args = ['src/scripts/start.mjs', '--port', `${PORT}`, '--host', '127.0.0.1', '--exact'];
  const server = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  await new Promise<void>((resolve, reject) => {
    server.on('close', () => reject(new Error('The page could not be served.')));
    server.stdout.on('data', (text: Buffer) => {
      if (text.toString().includes('Loom is at')) resolve();
    });
  });
  return server;
}

export const measurePage = (rounds: number): Promise<Measurement[]> =>
  inBrowser(async (browser) => {
    const page = await browser.newPage();
    await page.goto(PAGE_ADDRESS);
    await page.waitForFunction(() => 'lab' in window, undefined, { polling: 50 });
    const name = `five stores in Chromium ${browser.version()} on IndexedDB`;
    return medians(rounds, async () => {
      const { idle, loaded, transactions } = await page.evaluate(measureInPage);
      return [
        { name: `${name}, idle`, value: idle, unit: 'virtual s/s' },
        { name: `${name}, 50 puts a virtual second`, value: loaded, unit: 'virtual s/s' },
        { name: 'IndexedDB there, one put a transaction', value: transactions, unit: '/s' },
      ];
    });
  });

/** Runs in the page, so it cannot use anything from this module. Each result is a rate per wall-clock second. */
async function measureInPage() {
  const { lab } = window as unknown as { lab: BrowserLab };
  const rate = async (times: number, work: () => Promise<unknown>): Promise<number> => {
    const began = performance.now();
    await work();
    return (times * 1000) / (performance.now() - began);
  };
  await lab.clusters.create({ stores: 5, clients: 1, seed: 7, settings: {} });
  await lab.stop();
  await lab.until("leader('r1')");
  const idle = await rate(120, () => lab.run('wait 2m'));
  // The `hot` load consists only of writes.
  await lab.run('load hot 50/s');
  const loaded = await rate(20, () => lab.run('wait 20s'));
  const database = await new Promise<IDBDatabase>((resolve, reject) => {
    const request = indexedDB.open('bench', 1);
    request.addEventListener('upgradeneeded', () => request.result.createObjectStore('rows'));
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(new Error('no database for the bench')));
  });
  const put = (i: number) =>
    new Promise<void>((resolve, reject) => {
      const transaction = database.transaction('rows', 'readwrite', { durability: 'relaxed' });
      transaction.objectStore('rows').put({ value: `v${i}` }, i % 100);
      transaction.addEventListener('complete', () => resolve());
      transaction.addEventListener('error', () => reject(new Error('a put of the bench failed')));
    });
  const transactions = await rate(500, async () => {
    for (let i = 0; i < 500; i++) await put(i);
  });
  database.close();
  return { idle, loaded, transactions };
}

/** Measures the time from the start of a reload until the cluster answers a read, after a busy hour and after an idle day. */
export const measureReload = (rounds: number): Promise<Measurement[]> =>
  inBrowser(async (browser) => {
    const figures: Measurement[] = [];
    const histories = [
      ['a virtual hour at 20 operations a second', 'load uniform 20/s', 60],
      ['an idle virtual day', null, 24 * 60],
    ] as const;
    for (const [name, load, minutes] of histories) {
      const context = await browser.newContext();
      const page = await context.newPage();
      const untilRunning = () =>
        page.waitForFunction(() => window.lab?.status().phase.name === 'running', undefined, {
          polling: 20,
        });
      await page.goto(PAGE_ADDRESS);
      await untilRunning();
      await page.evaluate(async (line) => {
        await window.lab.clusters.create({ stores: 3, clients: 1, seed: 7, settings: {} });
        await window.lab.until("leader('r1')");
        await window.lab.run('put ann 100');
        if (line !== null) await window.lab.run(line);
      }, load);
      for (let i = 0; i < minutes; i++) await page.evaluate(() => window.lab.run('wait 1m'));
      figures.push(
        ...(await medians(rounds, async () => {
          const began = performance.now();
          await page.reload();
          await untilRunning();
          await page.evaluate(async () => {
            const answer = await window.lab.run('get ann');
            if (!answer.ok || answer.kind !== 'command') throw new Error('The read was refused.');
            await window.lab.until(`op(${answer.op ?? 0}).ended`);
          });
          const seconds = (performance.now() - began) / 1000;
          return [{ name: `reload after ${name}`, value: seconds, unit: 's' }];
        })),
      );
      await context.close();
    }
    return figures;
  });

const MESSAGES = 2000;
const TRANSACTIONS = 50;
/** Microseconds of virtual time per wall-clock second. */
const SPEED = 20_000;
const WATCHED_MS = 10_000;

/**
 * Measures the frame time of the cluster picture at 1440 × 900, with 300 Regions on five stores and 2,000 messages always
 * in flight. It runs with and without a selected replica, and with and without 50 active transactions. A frame's script
 * time covers its animation callbacks and their microtasks, in which React re-renders. Wall-clock and CPU times both come
 * from Chromium's trace, which adds a little overhead.
 */
export const measureFrames = (): Promise<Measurement[]> =>
  inBrowser(async (browser) => {
    const state = { playing: true, speed: SPEED, autoPace: false };
    const stills = [0, TRANSACTIONS].map((transactions) => {
      const fixture = busyFixture(MESSAGES, (2 * WATCHED_MS * SPEED) / 1e9, transactions);
      return { records: fixture.records, at: 44_200_000, runs: true, state };
    });
    const figures: Measurement[] = [];
    const cases = ['nothing', 'a Region'].flatMap((chosen) =>
      stills.map((still, i) => [chosen, still, i > 0] as const),
    );
    for (const [chosen, still, hasTransactions] of cases) {
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
      // Unlock the workbench, which is hidden from first-time users.
      await page.addInitScript(() => localStorage.setItem('loom.tools', '{"all":true}'));
      await page.goto(`http://127.0.0.1:${PORT}/?still`);
      await page.waitForFunction(() => 'loomStill' in window);
      await page.evaluate((picture) => {
        (window as unknown as { loomStill(still: unknown): void }).loomStill(JSON.parse(picture));
      }, JSON.stringify(still));
      await page.locator('.store-head').first().waitFor();
      if (chosen === 'a Region') {
        // Every column is a stripe until one is in focus.
        await page.keyboard.press(']');
        await page.locator('[role=gridcell]').first().dispatchEvent('click');
      }
      await browser.startTracing(page, { categories: ['devtools.timeline'] });
      await page.waitForTimeout(WATCHED_MS);
      const trace = await browser.stopTracing();
      const nodes = await page.evaluate(() => document.querySelectorAll('*').length);
      const payments = hasTransactions ? `, ${TRANSACTIONS} transactions` : '';
      const name = `300 Regions, ${chosen} chosen${payments}`;
      figures.push(...frameFigures(trace, name), {
        name: `${name}: DOM nodes`,
        value: nodes,
        unit: 'nodes',
      });
      await page.close();
    }
    return figures;
  });

/** An event in Chromium's trace. Times are in microseconds. */
interface TraceEvent {
  readonly name: string;
  readonly ph: string;
  readonly ts: number;
  readonly dur?: number;
  /** The duration in thread time. */
  readonly tdur?: number;
}

export function frameFigures(trace: Buffer, name: string): Measurement[] {
  const { traceEvents } = JSON.parse(trace.toString()) as { traceEvents: TraceEvent[] };
  const all = traceEvents
    .filter((event) => event.name === 'FireAnimationFrame' && event.ph === 'X')
    .toSorted((a, b) => a.ts - b.ts);
  // Skip the first fifth of the frames as warm-up.
  const frames = all.slice(Math.floor(all.length / 5));
  const ms = (field: 'dur' | 'tdur', rank: number) =>
    percentile(
      frames.map((frame) => (frame[field] ?? 0) / 1000),
      rank,
    );
  const late = frames.filter(({ ts }, i) => ts - (frames[i - 1]?.ts ?? ts) > 34_000).length;
  return [
    { name: `${name}: script of a frame, median`, value: ms('dur', 50), unit: 'ms' },
    {
      name: `${name}: script of a frame, p95 of ${frames.length}`,
      value: ms('dur', 95),
      unit: 'ms',
    },
    { name: `${name}: of it on the processor, p95`, value: ms('tdur', 95), unit: 'ms' },
    { name: `${name}: frames over 34 ms`, value: (100 * late) / frames.length, unit: '%' },
  ];
}
