// Benchmarks how long a user waits in Chromium for each built-in experiment, and for the Odds screen's split vote plot.

import type { Browser } from 'playwright';
import { assert } from '../../base/assert.ts';
import { startInMemory } from '../../lab/in-memory/in-memory.ts';
import { EXPERIMENT_IDS } from '../../lessons/experiments/all.ts';
import { PAGE_ADDRESS } from './bench-page.ts';
import type { Measurement } from './measurements.ts';

/** These selectors match once the plot has its first dots, and once it is finished. */
interface PlotSelectors {
  readonly first: string;
  readonly end: string;
}

/** All fields are in milliseconds. */
interface Waits {
  readonly first: number;
  readonly end: number;
  readonly longestTask: number;
}

type WatchedWindow = typeof window & { waits: Promise<Waits> };

const EXPERIMENT_SELECTORS: PlotSelectors = {
  first: '.runs-chart:not([data-dots="0"])',
  end: '.plot-screen[data-stage=result]',
};

const ODDS_SELECTORS: PlotSelectors = {
  first: '.plot-drawing[data-points]:not([data-points="0"])',
  end: '.plot-screen[data-stage=done]',
};

export async function measurePlots(browser: Browser): Promise<Measurement[]> {
  const figures: Measurement[] = [];
  for (const id of EXPERIMENT_IDS)
    figures.push(...(await measurePlot(browser, id, `?experiment=${id}`, EXPERIMENT_SELECTORS)));
  const query = `?odds=split-vote${await splitVoteLink()}`;
  return figures.concat(
    await measurePlot(browser, 'the odds of a split vote', query, ODDS_SELECTORS),
  );
}

async function splitVoteLink(): Promise<string> {
  const lab = await startInMemory({ seed: 7 });
  for (const line of ['wait 4s', 'kill leader', 'wait 5s']) await lab.run(line);
  const link = lab.link();
  assert(link.ok, 'a short run fits into a link');
  return link.fragment;
}

/** Each plot opens in a new page, so its threads start cold, as they do for a user. */
async function measurePlot(
  browser: Browser,
  name: string,
  query: string,
  selectors: PlotSelectors,
): Promise<Measurement[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(watchInPage, selectors);
  const before = await processorSeconds(browser);
  await page.goto(`${PAGE_ADDRESS}${query}`, { waitUntil: 'commit' });
  const { first, end, longestTask } = await page.evaluate(() => (window as WatchedWindow).waits);
  const used = (await processorSeconds(browser)) - before;
  await page.close();
  return [
    { name: `${name}, first dots`, value: first / 1000, unit: 's' },
    { name: `${name}, finished`, value: end / 1000, unit: 's' },
    { name: `${name}, with loading the page`, value: used, unit: 'processor s' },
    { name: `${name}, longest task of the page`, value: longestTask, unit: 'ms (0: below 50)' },
  ];
}

async function processorSeconds(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/**
 * Runs in the page. The prompt to guess the result is skipped immediately. Timing starts when the plot's screen mounts,
 * because the first run begins while that prompt is still showing.
 */
function watchInPage(selectors: PlotSelectors): void {
  const timeOf = (selector: string): Promise<number> =>
    new Promise((resolve, reject) => {
      setTimeout(() => reject(new Error(`${selector} did not appear.`)), 300_000);
      const observer = new MutationObserver(() => {
        if (document.querySelector(selector) === null) return;
        observer.disconnect();
        resolve(performance.now());
      });
      const attributeFilter = ['data-stage', 'data-dots', 'data-points'];
      observer.observe(document, { subtree: true, childList: true, attributeFilter });
    });

  const watch = async (): Promise<Waits> => {
    const times = Promise.all([timeOf(selectors.first), timeOf(selectors.end)]);
    const began = await timeOf('.plot-screen');
    let longestTask = 0;
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) longestTask = Math.max(longestTask, duration);
    }).observe({ type: 'longtask' });
    const buttons = [...document.querySelectorAll('button')];
    buttons.find(({ textContent }) => textContent === 'Skip the guess')?.click();
    const [first, end] = await times;
    // Wait briefly, because the browser reports the long task that draws the result only after it ends.
    await new Promise((resolve) => setTimeout(resolve, 200));
    return { first: first - began, end: end - began, longestTask };
  };

  (window as WatchedWindow).waits = watch();
}
