// Tests the pictures in the Keys tab: the sorted keys, their versions, and a client's Region cache.
// @ci
import { expect, test } from 'vitest';
import {
  afterKeys,
  attributes,
  clickInView,
  letFinish,
  openStep,
  openView,
  THREE_REGIONS,
  TRANSFERS,
} from '../../../testing/dom/view-pages.ts';

test('Seek and Next walk the sorted keys across Regions, without a request', async () => {
  const page = await openView('keys', ...THREE_REGIONS);
  const found = () => attributes(page, '.keys-row[tabindex="0"]', 'data-key').join(' ');
  expect(page.text(page.css('.picture-head'))).toContain('4 keys in 3 Regions');
  expect(page.texts('.keys-stores > p')).toEqual(['S3 leads', 'S1 leads', 'S2 leads']);

  await page.fill(page.css('.keys-field'), '\\x62');
  await clickInView(page, 'Call Next');
  expect(found()).toBe('bob joe');
  expect(page.texts('p.keys-step')).toEqual(['lands on bob', 'Next a new request, to Region 1005']);
  expect(attributes(page, '[data-names="mark:asked"]', 'data-cell')).toEqual([
    's3 1001',
    's1 1005',
  ]);

  page.css('.keys-field').focus();
  expect(await afterKeys(page, 'PageDown ArrowUp PageUp ArrowDown Enter Enter', found)).toEqual([
    'zoe',
    'joe',
    'ann',
    'bob',
    'bob joe',
    'bob joe zoe',
  ]);
  expect(page.texts('.keys-step [aria-disabled=true]')).toEqual(['No more keys']);

  await page.drag(page.css('.picture-handle'), [50, 300], [50, 0]);
  expect(found()).toBe('ann');

  await clickInView(page, 'joe 3');
  expect(found()).toBe('joe');
  expect(attributes(page, '.keys [aria-pressed=true]', 'data-key')).toEqual(['joe']);

  await clickInView(page, 'Store 2, Region 1005');
  expect(attributes(page, '.keys [aria-pressed=true]', 'data-cell')).toEqual(['s2 1005']);
  expect(await page.newCommands()).toEqual([]);
});

test('a read lands on the newest row at or before its timestamp, down to the safe point', async () => {
  const page = await openView('keys', ...TRANSFERS);
  const landing = () =>
    page.texts('.keys-seek code, .keys-row[data-names="mark:found"]').join(' for ');
  await clickInView(page, 'Rows on disk');
  expect(landing()).toBe('ann @7 65 for ann @7');

  page.css('.picture-handle').focus();
  expect(await afterKeys(page, 'ArrowLeft ArrowDown ArrowRight ArrowUp', landing)).toEqual([
    'ann @5 70 for ann @6',
    'bob @5 80 for bob @6',
    'bob @7 85 for bob @7',
    'ann @7 65 for ann @7',
  ]);

  await page.click(page.css('.keys-row[title="ann @5"]'));
  await clickInView(page, 'Collect garbage up to 5');
  await letFinish(page);
  expect(page.texts('.keys-foot strong, .keys-foot button')).toEqual(['Safe point 5']);
  expect(landing()).toBe('ann @5 70 for ann @5');

  page.css('.picture-handle').focus();
  await page.press('{ArrowLeft}');
  expect(page.texts('.keys-plate')).toEqual(['rejected']);
});

test('the read line follows the pointer and the console, in the tab Keys', async () => {
  const page = await openView('versions', ...TRANSFERS);
  const read = () => page.texts('.picture-handle, .keys-plate').join(': ');
  expect(page.texts('.view-tab[aria-current]')).toEqual(['Keys']);
  expect(read()).toBe('Read at 7: 65');
  // The newest version has no end time, but its bar must still be wide enough to show its value.
  expect(page.texts('.keys-bar')).toContain('85');

  await page.drag(page.css('.picture-handle'), [500, 0], [400, 0]);
  expect(read()).toBe('Read at 5: 70');

  await page.click(page.css('.keys-axis'));
  expect(read()).toBe('Read at 6: 70');

  await page.drag(page.css('.keys-read-line'), [500, 0], [900, 0]);
  expect(read()).toBe('Read at 11: 65');

  await clickInView(page, 'Sorted keys');
  await page.press('{Control>}k{/Control}');
  await page.press('read at 4{Enter}');
  expect(read()).toBe('Read at 4: 100');
});

test('a client’s cache is compared with the true map, and its tools use the chosen client and key', async () => {
  const page = await openView('keys&clients=2', ...THREE_REGIONS);
  await clickInView(page, 'A client’s cache');
  expect(page.texts('.routes-state')).toEqual([
    'wrong leader',
    'out of date c1 has not heard of the split at t',
  ]);
  expect(page.texts('.routes-route', 'The true map')).toEqual([
    'S3 leader epoch 2',
    'S1 leader epoch 3',
    'S2 leader epoch 3',
  ]);
  expect(page.texts('.routes mark')).toEqual(['split at t']);

  await page.fill('Whose map', 'c2');
  await clickInView(page, 'joe 3');
  await clickInView(page, 'Read it');
  await letFinish(page);
  expect(await page.newCommands()).toEqual(['c2: get joe']);
  expect(page.texts('.routes-unknown, .routes-state')).toEqual([
    'not known yet',
    'up to date',
    'not known yet',
  ]);
  expect(page.texts('.routes-calls li')[0]).toBe('1 Read joe to S1: Region 1005, epoch 3');

  await page.fill('Key to find', 'kim');
  await clickInView(page, 'Split here');
  expect(await page.newCommands()).toEqual([expect.stringMatching(/split.* kim/)]);
});

test('ranges keep a scan together and pile up growing keys, and a hash spreads both', async () => {
  const page = await openStep('range-or-hash', 4);
  await page.wait(300, 300);
  expect(page.texts('.keys-verdict strong')).toEqual([
    '1 Region',
    '1 Region',
    'all 4 Regions',
    'all 4 Regions',
  ]);
  expect(page.texts('[data-by=range] .keys-pile b')).toEqual(['0', '0', '0', '12']);

  await page.fill('Scan from', 'ivy', { within: 'By range' });
  await page.wait(300, 300);
  expect(attributes(page, '[data-by=range] .key-tile:has(.unseen)', 'data-key')).toEqual([
    'ivy',
    'joe',
    'kim',
    'max',
  ]);
  expect(page.texts('.keys-verdict strong')[0]).toBe('2 Regions');
});

test('in a lesson, Seek and Next are the step’s handles', async () => {
  const page = await openStep('one-map', 6);

  page.css('.keys-field').focus();
  await page.press('{ArrowUp}');
  expect(page.css('.keys-field')).toHaveProperty('value', 'eve');

  await clickInView(page, 'Call Next');
  expect(page.text(page.css('.stage'))).toContain('Next has reached gus = 20');
});
