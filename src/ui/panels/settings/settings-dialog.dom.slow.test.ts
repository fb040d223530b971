// Tests searching for and changing cluster settings in the Settings dialog.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('a setting is found by its name or meaning, and changes only if it is online and in range', async () => {
  const page = await openPage('?seed=1&storage=memory');
  const search = (text: string) => page.fill(page.css('.settings-filter'), text);
  const set = async (text: string) => {
    await page.fill(page.css('.setting-value'), text);
    await page.click(page.css('.setting-form button'));
  };
  await page.click('Cluster 1');
  await page.click('Settings', { role: 'menuitem' });

  await search(' Without a HEARTBEAT');
  expect(page.texts('.setting-name')).toEqual([
    'pd.max-store-disconnect',
    'pd.max-store-down-time',
  ]);
  expect(page.texts('.setting-fixed')).toEqual(['3,000 ms']);

  await set('999');
  expect(page.texts('.setting-problem')).toHaveLength(1);
  await set('4,000');
  expect(page.texts('.setting-defaults, .setting-problem')).toEqual([
    'TiKV: 20,000 ms.',
    'Loom’s default is 15,000 ms. TiKV: 1,800,000 ms.',
  ]);
  expect(await page.newCommands()).toEqual(['config set pd.max-store-down-time 4000']);

  await search('lease-reads');
  for (const value of [true, false]) {
    await page.click(page.css('.setting-switch input'));
    expect(await page.newCommands()).toEqual([`config set client.lease-reads ${value}`]);
    expect(page.texts('.setting-switch')).toEqual([value ? 'on' : 'off']);
  }
});

test('max-replicas is the number that PD keeps, and can be raised to Loom’s default', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 2s');
  await page.click('Cluster 1');
  await page.click('Settings', { role: 'menuitem' });
  await page.fill(page.css('.settings-filter'), 'replication.max-replicas');
  expect(page.css('.setting-value')).toHaveProperty('value', '3');
  expect(page.texts('.setting-defaults')).toEqual(['TiKV: 3.']);

  await page.fill(page.css('.setting-value'), '7');
  await page.click(page.css('.setting-form button'));
  expect(await page.newCommands()).toEqual(['config set replication.max-replicas 7']);
});
