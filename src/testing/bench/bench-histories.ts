// Benchmarks forking the history after ten busy minutes: the time until the new branch is shown, and the memory used by
// ten branches. It runs both in Node, in memory, and in Chromium, on IndexedDB.

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { assert } from '../../base/assert.ts';
import { below, newRng } from '../../base/rng.ts';
import type { Micros } from '../../tikv/ids.ts';
import { fakePage, type FakePage } from '../harness/fakes/fake-page.ts';
import { inBrowser, PAGE_ADDRESS } from './bench-page.ts';
import { percentile, timed, type Measurement } from './measurements.ts';

const SECOND: Micros = 1_000_000;
const CLUSTER = { stores: 3, clients: 1, seed: 7, settings: {} };
/** Twenty writes a second. Once a minute, a store is down for ten seconds. */
const MINUTE = ['wait 30s', 'kill s1', 'wait 10s', 'restart s1', 'wait 20s'];
const BUSY = ['load hot 20/s', ...Array.from({ length: 10 }, () => MINUTE).flat()];
const ACT = { line: 'pause s2' };
/**
 * Measure with and without viewing the fork point first. Viewing it lets the page prepare the fork in advance, which does
 * not happen with the `back to` console command or a script.
 */
const VARIANTS = [
  ['without a look', false],
  ['after looking at the moment', true],
] as const;

/** Returns random fork times, latest first, so that each one still exists in the history created by the previous fork. */
function moments(count: number): Micros[] {
  const rng = newRng(5, 'forks');
  return Array.from({ length: count }, () => below(rng, 600 * SECOND)).toSorted((a, b) => b - a);
}

const percentilesOf = (name: string, times: readonly number[]): Measurement[] =>
  [50, 95].map((p) => ({ name: `${name}, p${p}`, value: percentile(times, p), unit: 'ms' }));

function heapMiB(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

async function forkAt({ session }: FakePage, at: Micros): Promise<void> {
  const { switched } = await session.histories.actAt({ at, records: null }, ACT);
  assert(switched !== null, 'acting in the past starts a history');
}

export async function measureHistories(rounds: number): Promise<Measurement[]> {
  const empty = heapMiB();
  const page = await fakePage({ memory: 'A benchmark.', first: CLUSTER });
  for (const line of BUSY) await page.call.run(line);
  const { records } = await page.call.state();
  const one = heapMiB() - empty;
  // Create nine more histories, each forking in the last minute and running up to the ten-minute mark.
  for (let i = 1; i < 10; i++) {
    await forkAt(page, (600 - 6 * i) * SECOND);
    for (const line of ['resume s2', `wait ${6 * i}s`]) await page.call.run(line);
  }
  const ten = heapMiB() - empty;
  const figures: Measurement[] = [];
  for (const [label, isPrepared] of VARIANTS) {
    await page.session.histories.open(1);
    const times: Awaited<ReturnType<typeof timed>>[] = [];
    for (const at of moments(8 * rounds)) {
      if (isPrepared) await page.session.histories.prepare({ at, records: null });
      times.push(await timed(() => forkAt(page, at)));
    }
    figures.push(
      ...percentilesOf(
        `acting in the past in Node, ${label}`,
        times.map(({ wall }) => wall),
      ),
      ...percentilesOf(
        'the same, on the processor',
        times.map(({ thread }) => thread),
      ),
    );
  }
  page.close();
  return [
    { name: 'ten busy minutes', value: records, unit: 'records' },
    ...figures,
    { name: 'one history in Node', value: one, unit: 'MiB' },
    { name: 'ten histories in Node', value: ten, unit: 'MiB' },
  ];
}

/** Runs in the page. Returns the time until each new history's first frame, and until its disks are ready. */
async function actInPage(plan: { isPrepared: boolean; moments: Micros[]; act: typeof ACT }) {
  const { lab } = window;
  await lab.histories.open(1);
  const shown: number[] = [];
  const stored: number[] = [];
  for (const at of plan.moments) {
    if (plan.isPrepared) await lab.histories.prepare({ at, records: null });
    const began = performance.now();
    const { switched } = await lab.histories.actAt({ at, records: null }, plan.act);
    if (switched === null) throw new Error('No history began.');
    // Wait two frames, because the second begins only after the first has been painted.
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    shown.push(performance.now() - began);
    await lab.hash();
    stored.push(performance.now() - began);
  }
  return { shown, stored };
}

export const measureHistoriesInPage = (rounds: number): Promise<Measurement[]> =>
  inBrowser(async (browser) => {
    const page = await browser.newPage();
    await page.goto(PAGE_ADDRESS);
    await page.waitForFunction(() => 'lab' in window, undefined, { polling: 50 });
    await page.evaluate(async (cluster) => {
      await window.lab.clusters.create(cluster);
      await window.lab.stop();
    }, CLUSTER);
    for (const line of BUSY) await page.evaluate((text) => window.lab.run(text), line);
    const figures: Measurement[] = [];
    for (const [label, isPrepared] of VARIANTS) {
      const plan = { isPrepared, moments: moments(8 * rounds), act: ACT };
      const { shown, stored } = await page.evaluate(actInPage, plan);
      figures.push(
        ...percentilesOf(`acting in the past in Chromium, ${label}, until it is drawn`, shown),
        ...percentilesOf('the same, until it has its disks and time goes on', stored),
      );
    }
    return figures;
  });
