// Benchmarks an idle page with few and with many Regions: its processor time, its memory, and how soon it answers a click.

import { range } from 'd3';
import type { Browser, Page } from 'playwright';
import { below, newRng } from '../../base/rng.ts';
import { REGIONS_MAX } from '../../tikv/pd/region-limit.ts';
import { inTurns } from './bench-first-screen.ts';
import { tabMegabytes } from './bench-load.ts';
import { run, watch, withPrefix } from './bench-traffic.ts';
import { mediansOfColdRounds, percentile, type Measurement } from './measurements.ts';
import type { SlowSite } from './slow-site.ts';

const SIZES = (process.env['LOOM_REGIONS'] ?? `8,64,512,${REGIONS_MAX}`).split(',').map(Number);
const MINUTES = Number(process.env['LOOM_REGIONS_MINUTES'] ?? 0);
const WATCHED_SECONDS = 10;
const CLICKS = 12;
/** Clicks are this far apart, so that the elections after a kill are over, plus a random time up to the same again. */
const CLICKS_APART_MS = 2500;

export const measureLargePage = (rounds: number): Promise<Measurement[]> =>
  inTurns(
    rounds,
    async (browser, build, site) => {
      const figures: Measurement[] = [];
      for (const size of SIZES)
        figures.push(...withPrefix(`${build}, ${size} Regions`, await visit(browser, site, size)));
      return figures;
    },
    mediansOfColdRounds,
  );

/** Splits five stores' keys into this many Regions, in rounds that halve every Region. */
async function splitInto(page: Page, regions: number): Promise<void> {
  const settings = ['config set max-replicas 3', 'config set max-merge-region-keys 0'];
  await run(page, 'stop', 'wait 4s', ...settings, 'join s4', 'join s5', 'wait 2s');
  for (let step = 2 ** Math.ceil(Math.log2(regions)); step > 1; step /= 2) {
    let lines = range(step / 2, regions, step).map((at) => `split k${1000 + at} --txn`);
    // PD refuses to split a Region that it is moving, so those lines are repeated.
    while (lines.length > 0) lines = await page.evaluate(runRound, lines);
  }
}

/** Runs in the page. Returns the lines that PD refused. */
async function runRound(lines: readonly string[]): Promise<string[]> {
  const refused: string[] = [];
  for (const line of lines) {
    if ((await window.lab.run(line)).kind === 'pd-refused') refused.push(line);
    await window.lab.run('wait 20ms');
  }
  await window.lab.run('wait 4s');
  return refused;
}

async function visit(browser: Browser, site: SlowSite, size: number): Promise<Measurement[]> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 660 } });
  page.setDefaultTimeout(120_000);
  await page.goto(`${site.address}?bench&seed=7`);
  // Wait for the offline copy, whose download also takes processor time.
  await page.evaluate(async () => (await navigator.serviceWorker.ready).scope);
  await page.locator('.bench').waitFor();
  await splitInto(page, size);
  await run(page, 'speed 1s', 'run');
  const figures = await watch(browser, page, WATCHED_SECONDS);
  const session = await browser.newBrowserCDPSession();
  figures.push({ name: 'the tab', value: await tabMegabytes(session), unit: 'MB' });
  for (let minute = 1; minute <= MINUTES; minute++) {
    await watch(browser, page, 60);
    const name = `the tab after minute ${minute}`;
    figures.push({ name, value: await tabMegabytes(session), unit: 'MB' });
  }
  figures.push(...(await clickPower(page)));
  await page.close();
  return figures;
}

/** Kills and restarts a store in turns, at random moments. */
async function clickPower(page: Page): Promise<Measurement[]> {
  const power = page.getByRole('switch', { name: 'Power of S5' });
  if ((await power.count()) === 0) return [];
  const rng = newRng(7, 'clicks');
  const times = { kill: [] as number[], restart: [] as number[] };
  for (let i = 0; i < CLICKS; i++) {
    await page.waitForTimeout(CLICKS_APART_MS + below(rng, CLICKS_APART_MS));
    const click = await power.evaluateHandle(timeNextClick);
    await power.click();
    times[i % 2 === 0 ? 'kill' : 'restart'].push(await click.evaluate(({ ms }) => ms));
  }
  return Object.entries(times).flatMap(([name, all]) => [
    { name: `a ${name} shows, median`, value: percentile(all, 50), unit: 'ms' },
    { name: `a ${name} shows, slowest`, value: Math.max(...all), unit: 'ms' },
  ]);
}

/** Runs in the page. Measures from the next click until the switch is drawn in its other position. */
function timeNextClick(power: Element): { readonly ms: Promise<number> } {
  const time = async (): Promise<number> => {
    const { timeStamp } = await new Promise<Event>((clicked) =>
      document.addEventListener('pointerup', clicked, { once: true, capture: true }),
    );
    await new Promise((changed) =>
      new MutationObserver(changed).observe(power, { attributeFilter: ['aria-checked'] }),
    );
    await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
    return performance.now() - timeStamp;
  };
  return { ms: time() };
}
