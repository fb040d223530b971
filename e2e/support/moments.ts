// Opens the page at a given moment of a scene (a lesson or challenge).

import type { Page } from 'playwright/test';
import { hidePaint } from './live-page.ts';
import { settled } from './settled.ts';

/** A position in a scene. */
interface Moment {
  readonly scene: string;
  /** The rest of its URL, such as `step=3`. */
  readonly place: string;
}

/** For each figure, the lesson that shows the most of it. */
export const PICTURED = [
  'figure-8',
  'split-vote',
  'four-stores',
  'lose-pd-leader',
  'txn-lock-first',
  'merge-fails',
  'read-nearby',
];

/** Only a test's first moment loads the page. Later ones navigate as if a URL were pasted into the open page. */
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
