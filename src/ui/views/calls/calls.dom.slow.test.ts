// Tests filtering and paging through the Calls view, which lists an outside program's calls to the cluster.
// @ci
import { expect, test } from 'vitest';
import { clickInView, openView } from '../../../testing/dom/view-pages.ts';

/** Returns the console lines with which an outside program reads this key from this store. */
function read(store: number, key: string, version = key.charCodeAt(0)): string[] {
  const peer = { id: 100 + store, storeId: store, role: 'Voter' };
  const context = { regionId: 1, regionEpoch: { confVer: 1, version: 1 }, peer, term: 0 };
  const request = {
    type: 'batch-get',
    keys: [key],
    version,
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

  await clickInView(page, 'Errors');
  await clickInView(page, 'Slow');
  expect(rows()).toEqual([expect.stringContaining('zoe'), expect.stringContaining('bob')]);
});

test('a long list has pages of 80 calls, with none lost between them', async () => {
  const calls = Array.from({ length: 83 }, (_, i) => read(1, `k${i + 1}`, i + 1)[0]!);
  const page = await openView('calls', ...calls, 'wait 4s');
  await page.wait(300, 300);

  for (const [button, first, last, ...disabled] of [
    ['Earlier', 'k1', 'k3', 'Earlier'],
    ['Later', 'k4', 'k83', 'Later'],
    ['Newest', 'k4', 'k83', 'Later', 'Newest'],
  ] as const) {
    await page.click(button, { within: page.css('.calls-foot') });
    const keys = page.text(page.css('.calls-rows')).match(/k\d+/g)!;
    expect([keys[0], keys.at(-1)], button).toEqual([first, last]);
    expect(page.texts('.calls-foot :disabled'), button).toEqual(disabled);
  }
});
