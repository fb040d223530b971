// Tests the Trace view, which shows the steps of an operation or a transaction as a waterfall.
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

  const level = () => page.document.activeElement?.getAttribute('aria-level');
  await page.press('{Alt>}{ArrowRight}{/Alt}');
  expect(await afterKeys(page, 'ArrowRight ArrowRight ArrowLeft', level)).toEqual(['1', '2', '1']);

  await page.click(page.css('.trace [aria-expanded=true] .waterfall-arrow'));
  expect([unfolded(), page.texts('.trace [aria-selected=true]')]).toEqual([[], []]);

  await page.press('{ArrowUp} ');
  expect(unfolded()).toHaveLength(1);
  await page.click(page.css('.trace [aria-selected=true]'));
  expect(unfolded()).toEqual([]);

  await page.press('{End}{Enter}');
  expect(attributes(page, '.trace [aria-selected=true]', 'aria-posinset')).toEqual(['5']);
  // The transfer began at 4.03 s, and its first four steps took 442 ms.
  expect(page.find('Playhead').getAttribute('aria-valuetext')).toMatch(/^4\.47 /);

  await page.click(page.css('.cluster-crumb'));
  expect(page.texts('.trace, .store-head')).toEqual(['S1', 'S2', 'S3']);
});

test('a trace marks a fault, hatches the wait that it caused, and leaves an unfinished bar open', async () => {
  const page = await openView(
    'trace&trace=op-1',
    'put ann 1',
    'wait 10ms',
    'kill s1',
    'wait 500ms',
  );
  expect(page.texts('.trace b[data-tone=fault]')).toEqual([expect.stringMatching(/S1.* 10 ms$/)]);
  expect(page.texts('.trace [data-open] + .waterfall-time')[0]).toMatch(/ms so far$/);

  await page.run('wait 4s');
  expect(page.texts('.trace [data-open]')).toEqual([]);
  expect(attributes(page, '.trace [role=treeitem]:has([data-wait])', 'data-kind')).toEqual([
    'retries',
  ]);
});
