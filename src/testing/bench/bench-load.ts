// Benchmarks an open page under a steady load: how fast it runs, and whether its memory levels off.

import { execFileSync } from 'node:child_process';
import { sum } from 'd3';
import type { Browser, CDPSession, Page } from 'playwright';
import type { BrowserLab } from '../../browser/protocol/browser-lab.ts';
import { inTurns } from './bench-first-screen.ts';
import { processorSeconds } from './bench-laptop.ts';
import { mediansOfColdRounds, type Measurement } from './measurements.ts';
import type { SlowSite } from './slow-site.ts';

const MINUTES = [2, 10, 20, 30, 45, 60];

const MEMORY_LOAD = process.env['LOOM_MEMORY_LOAD'] ?? 'requests transfers 5/s';

type WithLab = typeof globalThis & { lab: BrowserLab };

export const measureMemory = (rounds: number): Promise<Measurement[]> =>
  inTurns(rounds, memoryOf, mediansOfColdRounds);
export const measureLoad = (rounds: number): Promise<Measurement[]> => inTurns(rounds, speedOf);

async function loadedPage(browser: Browser, site: SlowSite, load: string): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    serviceWorkers: 'block',
  });
  page.setDefaultTimeout(120_000);
  await page.goto(`${site.address}?seed=7`);
  await page.locator('.stage [data-node]').first().waitFor();
  await page.getByRole('button', { name: 'Workbench' }).first().click();
  await page.locator('.bench').waitFor();
  await page.evaluate((line) => (globalThis as WithLab).lab.run(line), load);
  return page;
}

/** Measures a build's speed. All builds are timed over the same span of virtual time, because the cluster grows under load. */
async function speedOf(browser: Browser, build: string, site: SlowSite): Promise<Measurement[]> {
  const page = await loadedPage(browser, site, 'load uniform 10/s');
  const session = await browser.newBrowserCDPSession();
  const from = await page.evaluate(playTo, 20_000);
  const before = await processorSeconds(session);
  const to = await page.evaluate(playTo, 120_000);
  const value = (to - from) / 1000 / ((await processorSeconds(session)) - before);
  await page.close();
  return [{ name: `${build}: a load at top speed`, value, unit: 'virtual s per processor s' }];
}

async function memoryOf(browser: Browser, build: string, site: SlowSite): Promise<Measurement[]> {
  const page = await loadedPage(browser, site, MEMORY_LOAD);
  const session = await browser.newBrowserCDPSession();
  const figures: Measurement[] = [];
  for (const minutes of MINUTES) {
    await page.evaluate(playTo, minutes * 60_000);
    const tab = await tabMegabytes(session);
    figures.push({ name: `${build}: the tab after ${minutes} minutes`, value: tab, unit: 'MB' });
    for (const kind of ['page', 'worker']) {
      const name = `${build}: ${kind} memory after ${minutes} minutes`;
      figures.push({ name, value: await heapsOf(session, [kind]), unit: 'MiB' });
    }
  }
  await page.close();
  return figures;
}

/**
 * Runs in the page. Plays at top speed until virtual time reaches `ms`, and returns the exact virtual time at which it
 * stopped.
 */
async function playTo(ms: number): Promise<number> {
  const { lab } = globalThis as WithLab;
  await lab.play('max');
  while ((await lab.now()) < ms) await new Promise((done) => setTimeout(done, 100));
  await lab.stop();
  return lab.now();
}

/** Returns the resident memory of the largest tab, with its workers and its uncollected garbage. It needs `ps`. */
export async function tabMegabytes(session: CDPSession): Promise<number> {
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const sizes = execFileSync('ps', ['-o', 'rss=', '-p', ids.join()], { encoding: 'utf8' });
  return Math.max(...sizes.trim().split(/\s+/).map(Number)) / 1000;
}

/** Returns the total heap size, in MiB, of all DevTools targets of these types. */
export async function heapsOf(session: CDPSession, kinds: readonly string[]): Promise<number> {
  const { targetInfos } = await session.send('Target.getTargets');
  const threads = targetInfos.filter(({ type }) => kinds.includes(type));
  return sum(await Promise.all(threads.map(({ targetId }) => heapOf(session, targetId)))) / 2 ** 20;
}

/**
 * Returns the bytes that a thread retains after garbage collection. It attaches manually, because Playwright has no CDP
 * sessions for workers.
 */
async function heapOf(session: CDPSession, targetId: string): Promise<number> {
  const { sessionId } = await session.send('Target.attachToTarget', { targetId });
  const call = (method: string): Promise<Record<string, number>> =>
    new Promise((resolve, reject) => {
      session.on('Target.receivedMessageFromTarget', function onMessage(answer) {
        const { id, result } = JSON.parse(answer.message);
        if (answer.sessionId !== sessionId || id !== 1) return;
        session.off('Target.receivedMessageFromTarget', onMessage);
        resolve(result);
      });
      const message = JSON.stringify({ id: 1, method });
      session.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
    });
  await call('HeapProfiler.collectGarbage');
  const { usedSize, backingStorageSize } = await call('Runtime.getHeapUsage');
  await session.send('Target.detachFromTarget', { sessionId });
  return sum([usedSize, backingStorageSize]);
}
