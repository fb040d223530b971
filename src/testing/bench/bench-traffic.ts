// Benchmarks the Traffic view with six stores: speed and responsiveness at the highest rate, then memory, reloading and
// rewinding after minutes of traffic. It is also the yardstick for Requests.
//
// The figures in performance.md are measured with LOOM_TRAFFIC_SPEED=max for `traffic`, and with
// LOOM_TRAFFIC_SECONDS=20 for `requests`.

import type { Browser, Page } from 'playwright';
import { assert } from '../../base/assert.ts';
import { below, newRng } from '../../base/rng.ts';
import { REQUESTS_CHOICES } from '../../projections/topics/requests/requests.ts';
import { processorSeconds } from './bench-laptop.ts';
import { heapsOf } from './bench-load.ts';
import { inBrowser, PAGE_ADDRESS } from './bench-page.ts';
import { percentile, timed, type Measurement } from './measurements.ts';

const SECONDS = Number(process.env['LOOM_TRAFFIC_SECONDS'] ?? 30);
const MINUTES = Number(process.env['LOOM_TRAFFIC_MINUTES'] ?? 10);
const KEYS = (process.env['LOOM_TRAFFIC_KEYS'] ?? 'all,growing,one').split(',');
const SPEED = process.env['LOOM_TRAFFIC_SPEED'] ?? '1s';

const SCALE_OUT = ['split-at-leader r1 dan gus joe max sam', 'join s4', 'join s5', 'join s6'];
const CONTROLS = '.requests-fields';
/** Clicks are randomly timed, so that they hit every phase of the engine's work. */
const CLICKS_APART_MS = 600;

export const measureTrafficPage = (): Promise<Measurement[]> =>
  inBrowser(async (browser) => {
    assert(
      SECONDS >= 0 && MINUTES >= 0,
      'LOOM_TRAFFIC_SECONDS and LOOM_TRAFFIC_MINUTES are numbers',
    );
    const figures = SECONDS > 0 ? await atTopRate(browser) : [];
    if (MINUTES > 0) for (const keys of KEYS) figures.push(...(await afterMinutes(browser, keys)));
    return figures;
  });

/** Compares the top rate of Requests, once its Regions have leveled off, with Traffic at 100 a second, in turns. */
export const measureRequests = (rounds: number): Promise<Measurement[]> =>
  inBrowser(async (browser) => {
    const figures: Measurement[] = [];
    for (let round = 0; round < rounds; round++)
      for (const name of ['traffic', ...REQUESTS_CHOICES]) {
        const page = await (name === 'traffic'
          ? openSixStorePage(browser, '100/s')
          : openRequestsPage(browser, name));
        figures.push(...withPrefix(name, await watch(browser, page, SECONDS)));
        if (name !== 'traffic') {
          await run(page, 'speed 250ms');
          figures.push(...withPrefix(`${name} at 1/4`, await watch(browser, page, SECONDS / 4)));
        }
        await page.close();
      }
    const valuesOf = (name: string): number[] =>
      figures.flatMap((each) => (each.name === name ? each.value : []));
    return figures
      .slice(0, figures.length / rounds)
      .map((first) => ({ ...first, value: percentile(valuesOf(first.name), 50) }));
  });

export async function run(page: Page, ...lines: string[]): Promise<void> {
  for (const line of lines) {
    const answer = await page.evaluate((it) => window.lab.run(it), line);
    if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
  }
}

const now = (page: Page): Promise<number> => page.evaluate(() => window.lab.now());

async function openPage(browser: Browser, query: string, lines: readonly string[]): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 800 },
    serviceWorkers: 'block',
  });
  page.setDefaultTimeout(120_000);
  await page.goto(`${PAGE_ADDRESS}?${query}&seed=7`);
  await page.locator(CONTROLS).waitFor();
  await run(page, 'stop', ...lines, 'run');
  await page.waitForTimeout(5000);
  return page;
}

const openSixStorePage = (browser: Browser, load: string): Promise<Page> =>
  openPage(browser, 'traffic', [...SCALE_OUT, `load traffic ${load}`, 'wait 25s']);

const openRequestsPage = (browser: Browser, choice: string): Promise<Page> =>
  openPage(browser, 'bench', [
    'wait 3s',
    'try store',
    `requests ${choice} 5/s`,
    'wait 120s',
    'speed 1s',
  ]);

/** Measures speed and CPU cost over this many virtual seconds. */
export async function watch(browser: Browser, page: Page, seconds: number): Promise<Measurement[]> {
  const session = await browser.newBrowserCDPSession();
  const before = await processorSeconds(session);
  const from = await now(page);
  let passed = 0;
  const { wall } = await timed(async () => {
    for (let round = 1; passed < seconds * 1000; round++) {
      await page.waitForTimeout(1000);
      // Press a key now and then, because the traffic stops when the user is inactive.
      if (round % 60 === 0) await page.keyboard.press('Shift');
      assert(await page.evaluate(() => window.lab.status().playing), 'the traffic runs unbroken');
      passed = (await now(page)) - from;
    }
  });
  const cost = (1000 * ((await processorSeconds(session)) - before)) / passed;
  return [
    { name: 'speed', value: passed / wall, unit: 'virtual s/s' },
    { name: 'cost', value: cost, unit: 'processor s per virtual s' },
  ];
}

export const withPrefix = (prefix: string, figures: readonly Measurement[]): Measurement[] =>
  figures.map((figure) => ({ ...figure, name: `${prefix}: ${figure.name}` }));

async function atTopRate(browser: Browser): Promise<Measurement[]> {
  const page = await openSixStorePage(browser, '200/s');
  const figures = await watch(browser, page, SECONDS);
  const controls = page.locator(CONTROLS);
  const rng = newRng(7, 'clicks');
  const times: number[] = [];
  while (times.length < 3 * SECONDS) {
    await controls.getByRole('button', { name: /^Kind of requests/ }).click();
    const name = times.length % 2 === 0 ? 'reads' : 'writes';
    await page.getByRole('menuitemradio', { name, exact: true }).hover();
    const click = await controls.evaluateHandle(timeNextClick);
    await page.mouse.down();
    await page.waitForTimeout(below(rng, CLICKS_APART_MS));
    await page.mouse.up();
    times.push(await click.evaluate(({ ms }) => ms));
  }
  await page.close();
  for (const p of [50, 95])
    figures.push({ name: `a control answers, p${p}`, value: percentile(times, p), unit: 'ms' });
  return withPrefix('200 a second', figures);
}

/**
 * Runs in the page. Measures from the next click until the picture shows the new load, not just until the button looks
 * pressed.
 */
function timeNextClick(controls: Element): { readonly ms: Promise<number> } {
  const time = async (): Promise<number> => {
    const { timeStamp } = await new Promise<Event>((clicked) =>
      document.addEventListener('pointerup', clicked, { once: true, capture: true }),
    );
    await new Promise<void>((answered) => {
      const observer = new MutationObserver(() => {
        if (controls.ariaBusy === 'true') return;
        observer.disconnect();
        answered();
      });
      observer.observe(controls, { attributeFilter: ['aria-busy'] });
    });
    // Wait for the next task, which runs after the layout and paint of the frame that changed the picture.
    await new Promise((painted) => setTimeout(painted));
    return performance.now() - timeStamp;
  };
  return { ms: time() };
}

/**
 * Reloading and going back both read every row of every disk, so they take longest with growing keys. To see the part
 * that does not depend on the data, set LOOM_TRAFFIC_MINUTES=0.01.
 */
async function afterMinutes(browser: Browser, keys: string): Promise<Measurement[]> {
  const page = await openSixStorePage(browser, `100/s --keys ${keys}`);
  await run(page, `speed ${SPEED}`);
  const figures = await watch(browser, page, MINUTES * 60);
  await run(page, 'speed 1s');
  const heaps = await heapsOf(await browser.newBrowserCDPSession(), ['page', 'worker']);
  figures.push({ name: 'all heaps', value: heaps, unit: 'MiB' });
  const untilTimeRuns = async (name: string, work: () => Promise<unknown>): Promise<void> => {
    const { wall } = await timed(async () => {
      await work();
      await run(page, 'wait 1ms');
    });
    figures.push({ name, value: wall / 1000, unit: 's' });
  };
  await untilTimeRuns('a reload', async () => {
    await page.reload();
    // Use `waitForFunction`, because a locator backs off to polling twice a second, which would inflate the time.
    await page.waitForFunction((controls) => document.querySelector(controls), CONTROLS);
  });
  await run(page, 'wait 20s');
  const past = Math.round(await now(page)) - 10_000;
  await untilTimeRuns('going back ten seconds', () => run(page, `back to ${past}ms`));
  await page.close();
  return withPrefix(`${MINUTES} minutes at 100 a second, ${keys}`, figures);
}
