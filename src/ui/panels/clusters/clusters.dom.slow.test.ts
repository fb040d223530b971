// Tests creating, opening, deleting, restoring and reloading clusters in the page.
// @ci
import { expect, test } from 'vitest';
import { heldKeys } from '../../../projections/topics/transactions/key-lookup.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';

const cluster = (page: DomPage) => page.lab.status().cluster;
const nodes = async (page: DomPage): Promise<string> =>
  Object.keys((await page.lab.state()).nodes)
    .toSorted()
    .join(' ');

async function fromMenu(page: DomPage, entry: RegExp): Promise<void> {
  await page.click(page.css('.cluster-trigger'));
  await page.click(entry, { role: 'menuitem' });
}

test('URL parameters configure the first cluster', async () => {
  const page = await openPage(
    '?bench&stores=4&zones=2&pds=3&network.latency=40&seed=7&edition=4&storage=memory',
  );

  expect(await nodes(page)).toBe('c1 c2 pd1 pd2 pd3 s1 s2 s3 s4');
  expect(page.lab.status()).toMatchObject({
    edition: 4,
    storage: { kind: 'memory' },
    cluster: { seed: 7, settings: { 'network.zones': 2, 'network.latency': 40 } },
  });
  expect(cluster(page)?.settings).not.toHaveProperty(['schedule.max-merge-region-keys']);
});

test('New cluster explains each choice, and creates what was chosen', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('kill s2');
  await fromMenu(page, /^New cluster/);
  const form = page.css('.dialog form');

  await page.click('4', { within: form });
  await page.click('3 PD members');
  expect(page.text(form)).toMatch(/3 of a Region’s 4 replicas, so 1 may fail.* 1 of them may fail/);
  await page.click('2 zones');
  expect(page.text(form)).toMatch(/2 of a Region’s 3 replicas.*Each zone gets stores/);

  await page.fill(/^Seed/, '4294967296');
  await page.click('Create');
  expect(page.text(form)).toContain('from 0 to 4294967295');

  await page.fill(/^Seed/, '4294967295');
  await page.click('Create');
  expect(await nodes(page)).toBe('c1 c2 pd1 pd2 pd3 s1 s2 s3 s4');
  expect(cluster(page)).toMatchObject({
    seed: 4_294_967_295,
    settings: { 'network.zones': 2, 'schedule.max-merge-region-keys': 3 },
  });

  await page.click('Back to Cluster 1');
  expect(await page.newCommands()).toEqual(['kill s2']);
});

test.each([
  ['', 12],
  ['&edition=6', undefined],
])('with the address ?bench%s, new clusters keep %s entries', async (query, kept) => {
  const page = await openPage(`?bench&storage=memory${query}`);
  const first = cluster(page);
  await fromMenu(page, /^New cluster/);
  await page.click('Create');
  expect(cluster(page)?.id).not.toBe(first?.id);
  for (const each of [first, cluster(page)])
    expect(each?.settings?.['raftstore.raft-log-keep-entries']).toBe(kept);
});

test('New cluster offers both kinds of keys, and Start over keeps the kind', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  const kindsWritten = async (): Promise<string[]> => {
    await page.run('wait 3s', 'try write', 'wait 1s');
    return [...heldKeys(await page.lab.state()).values()].map(({ space }) => space);
  };
  expect(await kindsWritten()).toEqual(['txn']);

  await fromMenu(page, /^New cluster/);
  expect(page.text(page.css('.dialog form'))).toMatch(/TxnKV keys .* RawKV keys /);
  await page.click('RawKV', { role: 'radio' });
  await page.click('Create');
  expect(await kindsWritten()).toEqual(['raw']);

  await fromMenu(page, /^Start over/);
  expect(await kindsWritten()).toEqual(['raw']);
});

test('the list deletes, restores and opens the cluster of a row', async () => {
  const page = await openPage('?bench&seed=1&stores=1');
  for (const seed of [5, 6])
    await page.lab.clusters.create({ stores: 1, clients: 2, seed, settings: {} });
  await page.settle();
  const names = () => page.texts('.cluster-rows .cluster-about strong').toSorted();
  await fromMenu(page, /^All clusters/);
  expect(page.text('Cluster 2')).toContain('1 store, seed 5');
  expect(
    page.find('Open here', { within: page.find('Cluster 3', { role: 'group' }) }),
  ).toHaveProperty('disabled', true);

  await page.click('Delete Cluster 2');
  await page.click('Delete');
  expect(names()).toEqual(['Cluster 1', 'Cluster 3']);

  await page.click('Restore');
  expect(cluster(page)?.seed).toBe(5);

  await page.click('Delete Cluster 1');
  await page.click('Delete');
  await page.click('Delete for good');
  expect(names()).toEqual(['Cluster 2', 'Cluster 3']);
  expect(page.has('Restore')).toBe(false);

  await page.click('Open', { within: 'Cluster 3' });
  expect(page.texts('.cluster-name, .cluster-rows')).toEqual(['Cluster 3']);
});

test('Start over keeps the cluster’s shape and seed, and can be undone', async () => {
  const page = await openPage('?bench&seed=9&clients=2');
  await page.run('kill s2');

  await fromMenu(page, /^Start over/);
  expect(cluster(page)).toMatchObject({ seed: 9, stores: 3, clients: 2 });
  expect(page.text(page.css('ul[aria-label=Stores]'))).not.toContain('S2, down');

  await page.click('Undo start over');
  expect(page.text(page.css('ul[aria-label=Stores]'))).toContain('S2, down');

  await fromMenu(page, /^Start over/);
  await page.press('{Control>}z{/Control}');
  expect(page.text(page.css('ul[aria-label=Stores]'))).toContain('S2, down');
});

test('reloading a screen that hides the user’s cluster adds no further power cuts', async () => {
  const bench = await openPage('?bench&seed=1');
  await bench.run('wait 3s', 'put ann 1', 'wait 1s');
  await bench.click('Course');
  const page = await reload(await reload(await reload(bench)));
  const recording = await page.lab.export();
  expect(recording.match(/power-cut/g)).toHaveLength(1);
});

test('a reload is a power cut that keeps the histories, the pace, the view and the theme', async () => {
  const before = await openPage('?bench&seed=1');
  await before.run('wait 1s', 'back to 1500ms', 'kill s3');
  await before.lab.histories.rename(2, 'Mine');
  await before.press('+{Shift>}S{/Shift}{Alt>}4{/Alt}');
  await before.click('Dark theme');
  await before.click(/Rows on disk/i);

  const page = await reload(before);
  expect(await page.newCommands()).toEqual(['kill s3', expect.stringContaining('power cut')]);
  expect(page.has('Histories: you are in Mine')).toBe(true);
  expect(page.lab.status()).toMatchObject({ playing: false, speed: 250_000, autoPace: false });
  expect(page.texts('[aria-pressed=true], [aria-checked=true]')).toContain('Rows on disk');
  expect(page.document.documentElement.dataset['theme']).toBe('dark');
});

test('one dropped script opens as a cluster, and two files are refused', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  const script = 'seed 5\nkill s3\nwait 100ms';

  await page.dropFiles({ 'a.loom': script, 'b.loom': script });
  expect(page.text('Notices')).toContain('one file at a time');
  expect(page.has('2 notices')).toBe(true);
  await page.click('Close this notice');
  expect(page.text('Notices')).toContain('only in memory');

  await page.dropFiles({ 'kill.loom': script });
  expect(cluster(page)?.seed).toBe(5);
  expect(await page.newCommands()).toEqual(['kill s3']);
});
