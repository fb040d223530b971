// Opens the page at a given moment of a scene (a lesson or challenge).

import type { Page } from 'playwright/test';
import { hidePaint } from './live-page.ts';
import { settled } from './settled.ts';

/** A position in a lesson or challenge. */
interface Moment {
  readonly scene: string;
  /** The query parameters that select the position, such as `step=3`. */
  readonly place: string;
}

/** One lesson per diagram, chosen to exercise as much of that diagram as possible. */
export const PICTURED = [
  'figure-8',
  'split-vote',
  'four-stores',
  'lose-pd-leader',
  'txn-lock-first',
  'merge-fails',
  'read-nearby',
];

/** Loads the page on a test's first call. Later calls navigate within the open page, using the History API. */
export async function openMoment(page: Page, moment: Moment): Promise<void> {
  const query = `?host=one&storage=memory&lang=en&scene=${moment.scene}&${moment.place}`;
  if (page.url().includes('lang=en'))
    await page.evaluate((address) => {
      history.pushState(null, '', address);
      dispatchEvent(new PopStateEvent('popstate'));
    }, query);
  else {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`/${query}`);
    await hidePaint(page);
    await page.waitForFunction(() => window.loomTest !== undefined);
  }
  await settled(page);
}
