// Benchmarks the CPU time that all of Chromium's processes use while an open page is idle or paused.

import { sum } from 'd3';
import type { Browser, CDPSession, Page } from 'playwright';
import type { BrowserLab } from '../../browser/protocol/browser-lab.ts';
import { inTurns } from './bench-first-screen.ts';
import type { Measurement } from './measurements.ts';
import type { SlowSite } from './slow-site.ts';

const SAMPLE_MS = 8000;
/** Measure the first screen for longer. Virtual time runs so slowly there that one log entry would skew a short sample. */
const FIRST_SCREEN_MS = 30_000;
const SETTLING_MS = 4000;
/** The page pauses for some seconds before it fetches its remaining parts, so a short silence does not mean that it is done. */
const DOWNLOADED_MS = 20_000;

type WithFrameCount = typeof globalThis & { lab: BrowserLab; frameCount: number };

export const measureLaptop = (rounds: number): Promise<Measurement[]> => inTurns(rounds, visit);

async function visit(browser: Browser, build: string, site: SlowSite): Promise<Measurement[]> {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    serviceWorkers: 'block',
  });
  await page.addInitScript(countFrames);
  const run = async (...lines: string[]): Promise<void> => {
    await page.locator('.stage [data-node]').first().waitFor({ timeout: 120_000 });
    for (const line of lines)
      await page.evaluate((it) => (globalThis as WithFrameCount).lab.run(it), line);
  };
  await page.goto(site.address);
  await run();
  // Wait for the rest of the page to download in the background, which also takes CPU time.
  do await page.waitForTimeout(SETTLING_MS);
  while (site.bytesBetween(Date.now() - DOWNLOADED_MS, Date.now()) > 0);
  const first = await measureUsage(browser, page, FIRST_SCREEN_MS);
  await page.getByRole('button', { name: 'Workbench' }).first().click();
  await page.locator('.bench').waitFor();
  await run('run');
  const idle = await measureUsage(browser, page);
  await run('stop');
  const paused = await measureUsage(browser, page);
  await page.close();
  const share = ({ cpu }: Usage, ms = SAMPLE_MS): number => (100_000 * cpu) / ms;
  return [
    {
      name: `${build}: idle first screen`,
      value: share(first, FIRST_SCREEN_MS),
      unit: '% of a core',
    },
    { name: `${build}: idle workbench`, value: share(idle), unit: '% of a core' },
    { name: `${build}: paused workbench`, value: paused.frames, unit: 'frames' },
  ];
}

interface Usage {
  /** CPU time in seconds. */
  readonly cpu: number;
  readonly frames: number;
}

export async function processorSeconds(session: CDPSession): Promise<number> {
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return sum(processInfo, ({ cpuTime }) => cpuTime);
}

async function measureUsage(browser: Browser, page: Page, forMs = SAMPLE_MS): Promise<Usage> {
  const session = await browser.newBrowserCDPSession();
  const after = async (ms: number): Promise<Usage> => {
    await page.waitForTimeout(ms);
    const frames = await page.evaluate(() => (globalThis as WithFrameCount).frameCount);
    return { frames, cpu: await processorSeconds(session) };
  };
  const from = await after(SETTLING_MS);
  const to = await after(forMs);
  return {
    cpu: to.cpu - from.cpu,
    frames: to.frames - from.frames,
  };
}

/** This runs in the page. */
function countFrames(): void {
  const page = globalThis as WithFrameCount;
  const request = requestAnimationFrame;
  page.frameCount = 0;
  page.requestAnimationFrame = (callback) => {
    page.frameCount += 1;
    return request(callback);
  };
}
