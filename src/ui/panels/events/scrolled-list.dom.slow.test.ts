// Tests that the list of events keeps the user's place while new events arrive.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('a scrolled list keeps its rows, and shows the newest again at the top', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'put ann 1', 'wait 1s');
  await page.click('All events');
  const rows = (): string[] => page.texts('.event-text');
  const scrollTo = async (scrollTop: number): Promise<void> => {
    const box = Object.assign(page.css('.event-rows'), { scrollTop });
    box.dispatchEvent(new page.window.Event('scroll'));
    await page.settle();
  };

  await scrollTo(200);
  const before = rows();
  await page.run('put bob 2', 'wait 1s');
  expect(rows()).toEqual(before);

  await scrollTo(0);
  expect(rows()).toContain('c1 wrote bob = 2');
}, 120_000);
