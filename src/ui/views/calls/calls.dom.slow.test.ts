// @ci
import { expect, test } from 'vitest';
import { clickInView, openView } from '../../../testing/dom/view-pages.ts';

function read(store: number, key: string): string[] {
  const peer = { id: 100 + store, storeId: store, role: 'Voter' };
  const context = { regionId: 1, regionEpoch: { confVer: 1, version: 1 }, peer, term: 0 };
  const request = {
    type: 'batch-get',
    keys: [key],
    version: key.charCodeAt(0),
    isolation: 'SI',
    resolvedLocks: [],
    committedLocks: [],
    isReplicaRead: false,
  };
  return [
    `outside s${store} KvBatchGet '${JSON.stringify({ type: 'txn-request', context, request })}'`,
    'wait 200ms',
  ];
}

test('filters narrow a program’s calls, and a row goes to the moment of its answer', async () => {
  const served = ['ann', 'bob', 'cal', 'dan', 'eve', 'fay', 'gus', 'hal'].flatMap((key) =>
    read(1, key),
  );
  const page = await openView('calls', ...read(2, 'zoe'), ...served);
  const rows = () => page.texts('.calls [aria-level="1"][data-kind]:not([data-tone])');
  await page.wait(300, 300);

  await page.fill('Only keys that contain', 'an');
  expect(rows()).toEqual([expect.stringContaining('ann'), expect.stringContaining('dan')]);

  await page.fill('Only keys that contain', 'o');
  await clickInView(page, 'Errors');
  expect(page.texts('.calls-filters [aria-pressed=true]')).toEqual(['Errors']);
  expect(rows()).toEqual([expect.stringContaining('zoe')]);

  await page.click(page.all(/zoe/, { role: 'treeitem' })[0]!);
  expect(page.texts('.program-time')[0]).toMatch(/^You’re viewing 3\.0/);
  expect(page.text(page.css('.program-picture'))).toContain('NotLeader');

  await page.click('Back to now', { within: page.css('.picture-head') });
  expect(page.texts('.program-time')[0]).toMatch(/^Paused at 4\.8/);

  await clickInView(page, 'Slow');
  expect(page.texts('.calls-filters [aria-pressed=true]')).toEqual(['Slow', 'Errors']);
  expect(rows()).toEqual([]);
});
