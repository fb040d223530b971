// Tests the cluster picture in the page: opening Regions, keyboard navigation, dragging, zones and the bank.
// @ci
import { expect, test } from 'vitest';
import {
  ACCOUNTS,
  afterKeys,
  attributes,
  clickInView,
  letFinish,
  openStep,
  openView,
  THREE_REGIONS,
} from '../../../testing/dom/view-pages.ts';
import { accessibleName } from '../../../testing/dom/controls.ts';

test('a key range opens its Region, whose header leads to the other Regions and back', async () => {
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

  await page.click(page.css('.region-crumb'));
  expect(attributes(page, '.region-crumb', 'aria-pressed')).toEqual(['true']);

  await page.click(page.css('.cluster-crumb'));
  await page.click(page.css('[data-cell="s2 1005"]'));
  expect(attributes(page, '.replica-card[aria-selected=true]', 'data-cell')).toEqual(['s2 1005']);

  await page.click(/focus/, { within: page.css('.picture-head') });
  expect(head()).toBe('3 Regions');
});

test('keys reach rows, replicas and tiles from a store’s name, and Enter selects', async () => {
  const page = await openView('regions', ...THREE_REGIONS);
  const focused = () => accessibleName(page.document.activeElement!).split(':')[0];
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

  await page.press('{Control>}{ArrowDown}{/Control}');
  expect(focused()).toBe('f until t');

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
    // Send the rest of the drag to the picture, as a browser would, because the picture captures the pointer.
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

test('the link between two zones shows their latency, and its menu changes it', async () => {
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

  await clickInView(page, 'Kill c1 at a step');
  expect(page.has('Kill c1 at a step', { role: 'region' })).toBe(true);
  await page.press('{Escape}');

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

test('with time stopped, arrows choose a message and Enter selects it', async () => {
  const page = await openView('region', 'hold MsgAppend from s1', 'put ann 1', 'wait 400ms');
  const focused = () => page.document.activeElement?.getAttribute('data-message');
  const [first, second] = attributes(page, '[data-message]', 'data-message');
  expect(attributes(page, '[data-message]', 'aria-label')).toContain('entry 7, s1 to s2, held');

  page.css('[data-message][tabindex="0"]').focus();
  expect(await afterKeys(page, 'ArrowDown ArrowUp ArrowDown', focused)).toEqual([
    second,
    first,
    second,
  ]);

  await page.press('{Enter}');
  expect(attributes(page, '[data-message][aria-pressed=true]', 'data-message')).toEqual([second]);
});

test('buttons zoom into many Regions, and move by half of the rows in sight', async () => {
  const keys = Array.from({ length: 55 }, (_, i) => `k${i + 10}`);
  const page = await openView(
    'regions&stores=1',
    `split-at-leader r1 ${keys.join(' ')}`,
    'wait 500ms',
  );
  const head = page.css('.picture-head');

  for (const [button, rows] of [
    ['Zoom in', '15 to 42'],
    ['Earlier keys', '1 to 28'],
    ['Later keys', '15 to 42'],
    ['Zoom out', undefined],
  ] as const) {
    await page.click(button, { within: head });
    expect(/Rows (\d+ to \d+)/.exec(page.text(head))?.[1], button).toBe(rows);
  }
});

test('each member of PD shows its own state, and can be selected', async () => {
  const page = await openView('regions&pds=5', 'kill pd2');
  expect(page.texts('[data-node^=pd]').slice(0, 3)).toEqual([
    'PD1 leader',
    'PD2 down',
    'PD3 follower',
  ]);

  await page.click(page.css('button[data-node=pd4]'));
  expect(attributes(page, '.stage [aria-pressed=true]', 'data-node')).toEqual(['pd4']);
});

test.for([
  ['first-split', 5, /Region 1001 new 16 keys limit 24.*Region 1 14 keys limit 24/],
  ['txn-async', 1, /ann 100 Commit record start_ts 1 → commit_ts 3/],
] as const)('the lesson %s draws the numbers of its topic', async ([scene, step, numbers]) => {
  const page = await openStep(scene, step);

  expect(page.texts('.picture-head, .cluster-picture').join(' ')).toMatch(numbers);
  expect(page.all(/(Region \d+), \1\b/)).toHaveLength(0);
});
