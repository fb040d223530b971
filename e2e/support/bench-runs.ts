// Console scripts that set up the workbench clusters for the page sweeps.

import type { Page } from 'playwright/test';
import { hidePaint, openStopped, run, skipPainting } from './live-page.ts';

/** The leader dies, and a write has to wait for the next one. */
export const SLOW_WRITE = [
  'put ann 100',
  'put bob 70',
  'put joe 30',
  'wait 1s',
  'kill leader',
].concat('wait 500ms', 'put a 1', 'wait 2200ms');

/** Returns the console lines that create `regions` Regions. Each split targets the last Region, so they run in sequence. */
export const splits = (regions: number): string[] =>
  Array.from({ length: regions - 1 }, (_, i) => [
    `split k${10 + i}`,
    `wait until {regions().length == ${i + 2} && regions().every(r => r.leader != null)}`,
    'wait 300ms',
  ]).flat();

export async function openBench(
  page: Page,
  stores: number,
  lines: readonly string[],
  language = 'en',
): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openStopped(page, `?bench&host=one&seed=1&stores=${stores}&lang=${language}`);
  await hidePaint(page);
  await skipPainting(page);
  for (const line of ['wait 4s', ...lines]) await run(page, line);
  await page.evaluate(() => document.body.style.removeProperty('content-visibility'));
}
