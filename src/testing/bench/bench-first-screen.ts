// Benchmarks a first page load over a slow link: the time until the screen is readable, and until clicking its button has
// killed the leader.

import type { Browser } from 'playwright';
import { inBrowser } from './bench-page.ts';
import { medians, type Measurement } from './measurements.ts';
import { serveSlowly, type SlowSite } from './slow-site.ts';

export const measureFirstScreen = (rounds: number): Promise<Measurement[]> =>
  inTurns(rounds, visit);

/** Measures this build, alternating with the one in `LOOM_OLD_DIST` if that is set. */
export const inTurns = (
  rounds: number,
  measure: typeof visit,
  mediansOf = medians,
): Promise<Measurement[]> =>
  inBrowser(async (browser) => {
    const sites = new Map([['this build', await serveSlowly('dist')]]);
    try {
      const old = process.env['LOOM_OLD_DIST'];
      if (old !== undefined) sites.set('old build', await serveSlowly(old));
      return await mediansOf(rounds, async () => {
        const figures: Measurement[] = [];
        for (const [name, site] of sites) figures.push(...(await measure(browser, name, site)));
        return figures;
      });
    } finally {
      for (const site of sites.values()) site.close();
    }
  });

async function visit(browser: Browser, name: string, site: SlowSite): Promise<Measurement[]> {
  // Each page has its own browser context, so its caches are empty.
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(site.address, { waitUntil: 'commit' });
  const { began, readable, killed } = await page.evaluate(killAtOnce);
  await page.close();
  const bytes = site.bytesBetween(began, began + killed);
  return [
    { name: `${name}: readable after`, value: readable, unit: 'ms' },
    { name: `${name}: the leader is down after`, value: killed, unit: 'ms' },
    { name: `${name}: transferred by then, with gzip`, value: bytes / 1000, unit: 'kB' },
  ];
}

/** Runs in the page. Clicks the button as soon as it is painted, and waits until the headline reports the kill. */
async function killAtOnce(): Promise<{ began: number; readable: number; killed: number }> {
  const until = async (holds: () => boolean): Promise<number> => {
    while (!holds()) {
      if (performance.now() > 120_000) throw new Error('The first screen did not work.');
      await new Promise(requestAnimationFrame);
    }
    return performance.now();
  };
  const button = (): HTMLElement | null => document.querySelector('.big-next');
  const readable = await until(
    () =>
      button()?.checkVisibility({ visibilityProperty: true }) === true &&
      performance.getEntriesByName('first-contentful-paint').length > 0,
  );
  button()?.click();
  const killed = await until(() => /is down/.test(document.querySelector('h1')?.textContent ?? ''));
  return { began: performance.timeOrigin, readable, killed };
}
