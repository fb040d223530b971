// @ci
import { expect, test } from 'vitest';
import { afterKeys, attributes, openView, TRANSFERS } from '../../../testing/dom/view-pages.ts';

test('keys walk and unfold the steps of a trace, and Enter moves the playhead to one', async () => {
  const page = await openView('trace&trace=txn-B', ...TRANSFERS);
  const place = () => page.document.activeElement?.getAttribute('aria-posinset');
  const unfolded = () => page.texts('.trace [aria-expanded=true]');
  expect(page.texts('.trace-title')).toEqual(['Cluster › c1: move 30 from ann to bob']);

  page.css('[role=treeitem]').focus();
  expect(await afterKeys(page, 'End Home ArrowDown End ArrowUp', place)).toEqual([
    '5',
    '1',
    '2',
    '5',
    '4',
  ]);
  await page.press('{ArrowUp}');
  expect(await afterKeys(page, 'ArrowRight ArrowLeft', unfolded)).toEqual([
    [expect.stringMatching(/^Lock ann and bob S1/)],
    [],
  ]);

  await page.press('{End}{Enter}');
  expect(attributes(page, '.trace [aria-selected=true]', 'aria-posinset')).toEqual(['5']);
  // The transfer began at 4.03 s, and its first four steps took 442 ms.
  expect(page.find('Playhead').getAttribute('aria-valuetext')).toMatch(/^4\.47 /);

  await page.click(page.css('.cluster-crumb'));
  expect(page.texts('.trace, .store-head')).toEqual(['S1', 'S2', 'S3']);
});
