// @ci
import { expect, test } from 'vitest';
import {
  ACCOUNTS,
  afterKeys,
  attributes,
  clickInView,
  letFinish,
  openView,
  THREE_REGIONS,
} from '../../../testing/dom/view-pages.ts';
import { nameOf } from '../../../testing/dom/controls.ts';

test('a key range opens its Region, whose head leads to the others and back', async () => {
  const page = await openView('regions', ...THREE_REGIONS);
  const head = () => page.text(page.css('.picture-head'));
  expect(head()).toBe('3 Regions');
  expect(attributes(page, '.replica-card[data-mark=leader]', 'data-cell')).toEqual([
    's3 1001',
    's1 1005',
    's2 1',
  ]);

  await clickInView(page, 'f until t: open this Region');
  expect(head()).toBe('Cluster › Region 1005 keys f to t, 3 replicas');
  expect(page.texts('.key-tile b')).toEqual(['3', '3', '3']);

  await clickInView(page, 'Go to another Region');
  await page.click(/^Region 1001/, { role: 'menuitem' });
  expect(head()).toContain('Region 1001 keys before f');

  await page.click(page.css('.cluster-crumb'));
  await page.click(page.css('[data-cell="s2 1005"]'));
  expect(attributes(page, '.replica-card[aria-selected=true]', 'data-cell')).toEqual(['s2 1005']);

  await page.click(/focus/, { within: page.css('.picture-head') });
  expect(head()).toBe('3 Regions');
});

test('keys reach rows, replicas and tiles from a store’s name, and Enter selects', async () => {
  const page = await openView('regions', ...THREE_REGIONS);
  const focused = () => nameOf(page.document.activeElement!).split(':')[0];
  page.css('.store-head').focus();

  expect(await afterKeys(page, 'End Home ArrowRight ArrowLeft', focused)).toEqual([
    'S3',
    'S1',
    'S2',
    'S1',
  ]);
  expect(await afterKeys(page, 'PageDown PageUp ArrowDown PageDown ArrowUp', focused)).toEqual([
    'from t on',
    'S1',
    'before f',
    'from t on',
    'f until t',
  ]);

  await page.press('{End}{ArrowLeft}{Enter}');
  expect(attributes(page, '.replica-card[aria-selected=true]', 'data-cell')).toEqual(['s3 1005']);

  await page.press('{ArrowRight}{Enter}');
  expect(page.texts('.key-tile[aria-pressed=true] code')).toEqual(['joe', 'joe', 'joe']);
});

test('a drag moves a replica, leadership or money, unless Escape takes it back', async () => {
  const page = await openView(
    'regions',
    'config set region-schedule-limit 0',
    'join s4',
    ...ACCOUNTS,
  );
  const drag = async (from: string, onto: string, key?: string) => {
    // A browser sends the rest of a drag to the picture, which captures the pointer.
    const picture = page.css('.cluster-picture');
    page.document.elementsFromPoint = () => [page.css(onto)];
    await page.user.pointer([
      { target: page.css(from), keys: '[MouseLeft>]', coords: { clientX: 0, clientY: 0 } },
      { target: picture, coords: { clientX: 50, clientY: 0 } },
    ]);
    if (key) await page.press(key);
    await page.user.pointer('[/MouseLeft]');
    await page.settle();
    return page.newCommands();
  };

  expect(await drag('[data-cell="s1 1"]', '[data-cell="s3 1"]', '{Escape}')).toEqual([]);
  expect(await drag('[data-cell="s1 1"]', '[data-cell="s3 1"]')).toEqual([
    'operator add transfer-leader r1 s3',
  ]);

  await letFinish(page);
  expect(await drag('[data-cell="s2 1"]', '.store-head[data-node=s4]')).toEqual([
    'operator add transfer-peer r1 s2 s4',
  ]);

  await drag('[data-key=bob]', '[data-key=ann]');
  await page.click('Send', { role: 'button' });
  expect(await page.newCommands()).toEqual(['move 30 bob ann as B']);
});

test('the way between two zones shows their distance, and its menu changes it', async () => {
  const page = await openView('regions&zones=3');
  const choose = async (item: RegExp) => {
    await clickInView(page, /^Links between zones west and east/);
    await page.click(item, { role: 'menuitem' });
    return page.newCommands();
  };

  expect(await choose(/^150/)).toEqual(['latency zone=west zone=east 150ms']);
  expect(await choose(/^Cut all/)).toEqual(['partition s1,pd1,c1|s3,c3']);
  expect(page.texts('.zone-delay')).toEqual(['20 ms each way', 'cut', '60 ms each way']);
});

test('the bank follows a transfer between the pinned accounts, and totals them', async () => {
  const page = await openView('regions', 'split b --txn', 'wait 1s', ...ACCOUNTS);
  const fromAccounts = async (item: RegExp) => {
    await clickInView(page, /^Accounts:/);
    await page.click(item, { role: 'menuitem' });
  };
  await page.click(page.css('[data-key=ann]'));
  await page.click('More', { role: 'button' });
  await page.click(/^Pin/, { role: 'menuitem' });
  await fromAccounts(/^bob 50/);
  expect(page.texts('.totals div')).toEqual(['Total 100 + 50 = 150']);

  await clickInView(page, /^c1.*Move 30$/);
  expect(await page.newCommands()).toEqual(['move 30 ann bob as B']);

  await page.run('stop', 'wait until {locks().length == 2}');
  expect(attributes(page, '[data-mark=leader] .key-tile', 'title')).toEqual([
    'ann, 100, locked by B, primary →70',
    'bob, 50, locked by B →80',
  ]);
  expect(page.find(/^c1.*Move 30$/)).toHaveProperty('disabled', true);

  await page.run('wait until {locks().length == 1}');
  expect(page.texts('.totals div')).toEqual([
    'Stored right now 70 + 50 = 120',
    'What any new read returns 70 + 80 = 150',
  ]);

  await fromAccounts(/^ann/);
  expect(page.texts('.accounts-menu button')).toEqual(['bob']);

  await fromAccounts(/^Leave/);
  expect(page.texts('.accounts-menu')).toEqual([]);
});
