// Tests the view that compares two-phase, async and one-phase commit for the same transfer.
// @ci
import { expect, test } from 'vitest';
import { ACCOUNTS, clickInView, openView } from '../../../testing/dom/view-pages.ts';

test('a transfer is compared in three ways, with a client that lives or dies', async () => {
  const page = await openView('region', ...ACCOUNTS, 'move 20 ann bob', 'wait 1s');
  await clickInView(page, /^Its transaction/);
  await page.click(/^Compare three/);
  expect(page.texts('.compare-trips strong')).toEqual(['3', '2', '2']);
  // A round trip to PD takes 60 ms, and one through a Region's log takes 130 ms.
  expect(page.texts('.compare h3')).toEqual([
    'Two-phase commit 320 ms',
    'Async commit 190 ms',
    'One-phase commit 190 ms',
  ]);
  expect(page.texts('.waterfall-head b', page.css('.compare-way'))).toEqual([
    'commit point 290 ms',
    'c1 hears yes 320 ms',
  ]);
  expect(page.texts('.compare [data-asked]')).toEqual(['ann', 'ann', 'bob']);

  await page.click('Kill c1 in all three');
  expect(page.text(page.css('.compare-recovery'))).toMatch(/^c1 died.*ann = 80 and bob = 120/);
  expect(page.texts('.compare-actions button')).toEqual(['Let c1 live', 'Play again']);

  await clickInView(page, 'Back to the cluster');
  expect(page.texts('.compare')).toEqual([]);
  expect(await page.newCommands()).toEqual([]);
});
