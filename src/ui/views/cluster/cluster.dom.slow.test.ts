// Tests the cluster picture in the page: its columns, switches and log cells, the keyboard, dragging, zones and the bank.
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
import type { DomPage } from '../../../testing/dom/dom-page.ts';

const openColumns = (page: DomPage): string[] => page.texts('.column-keys[aria-expanded=true]');
const focusedIn = (page: DomPage): string => accessibleName(page.document.activeElement!);

/** Lets a glide finish. */
const glide = (page: DomPage): Promise<void> => page.wait(800, 200);

test('a click on a range opens its column, and a second click closes it', async () => {
  const page = await openView('regions', ...THREE_REGIONS);
  const sizesAfter = async (name: string) => {
    await clickInView(page, name);
    await glide(page);
    return attributes(page, '.column-head', 'data-size');
  };
  expect(page.text(page.css('.picture-head'))).toBe('3 Regions');
  expect(attributes(page, '.replica-card[data-mark=leader]', 'data-cell')).toEqual([
    's1 1005',
    's2 1',
    's3 1001',
  ]);
  expect(openColumns(page)).toEqual([]);

  expect(await sizesAfter('f until t: open this Region')).toEqual(['marks', 'stacked', 'marks']);
  expect(openColumns(page)).toEqual(['f until t']);
  expect(page.texts('.column-number')).toEqual(['Region 1001', 'Region 1']);
  expect(page.texts('[data-cell$=" 1005"] .key-tile b')).toEqual(['3', '3', '3']);

  expect(await sizesAfter('before f: open this Region')).toEqual(['stacked', 'marks', 'marks']);
  await page.run('kill s2', 'wait 3s');
  expect(openColumns(page)).toEqual(['before f']);

  await clickInView(page, 'Region 1001');
  expect(attributes(page, '.column-head [aria-pressed=true]', 'data-region')).toEqual(['1001']);

  expect(await sizesAfter('before f: close this Region')).toEqual(Array(3).fill('stacked'));
  expect(openColumns(page)).toEqual([]);

  await page.click(page.css('[data-cell="s1 1005"]'));
  expect(attributes(page, '.replica-card[aria-selected=true]', 'data-cell')).toEqual(['s1 1005']);
  expect(await page.newCommands()).toEqual(['kill s2']);
});

test('a power switch kills its store and restarts it, by a click or a key', async () => {
  const page = await openView('regions');
  const power = () => attributes(page, '.store-power', 'aria-checked');
  expect(power()).toEqual(['true', 'true', 'true']);

  await page.click('Power of S2', { role: 'switch' });
  expect(await page.newCommands()).toEqual(['kill s2']);
  expect(power()).toEqual(['true', 'false', 'true']);
  expect(page.css('[data-cell="s2 1"]').dataset['mark']).toBe('down');
  expect(page.texts('.store-head[aria-pressed=true]')).toEqual([]);

  await page.press('{Enter}');
  expect(await page.newCommands()).toEqual(['restart s2']);
  expect(power()).toEqual(['true', 'true', 'true']);
});

test('a candidate shows each voter’s answer, and a store that is far behind says where its log ends', async () => {
  const page = await openView(
    'regions',
    'join s4',
    'join s5',
    'config set max-replicas 5',
    'wait 20s',
  );
  const answers = () => attributes(page, '[data-cell="s3 1"] .replica-votes b', 'data-answer');
  expect(answers()).toEqual([]);

  await page.run('kill s5', ...[1, 2, 3, 4, 5, 6, 7].flatMap((n) => [`put ann ${n}`, 'wait 1s']));
  expect(page.texts('[data-cell="s5 1"] .log-end')).toEqual([
    expect.stringMatching(/^log ends at \d+$/),
  ]);

  await page.run('kill s1', 'kill s2', 'wait 5s');
  expect(attributes(page, '[data-cell="s3 1"]', 'aria-label')[0]).toMatch(
    /1 more vote,.* S4 said yes/,
  );
  expect(answers()).toEqual(['coming', 'coming', 'own', 'granted', 'coming']);
});

test('a leader’s arc selects its link and shows a cut, and a new learner names its snapshot’s sender', async () => {
  const page = await openView('regions', 'wait 1s');
  const arc = '.wire[data-mark=thread][data-link=s1-s2]';
  await page.click(page.css(`${arc} .wire-hit`));
  expect(page.css(arc).dataset['selected']).toBe('true');

  await page.run('cut s1 s2', 'wait 100ms');
  expect(page.css(arc).dataset['tone']).toBe('fault');

  await page.run('heal', 'join s4', 'wait 1s', 'operator add transfer-peer r1 s3 s4');
  await page.run("wait until {messages().some(m => m.kind == 'snapshot')}");
  await glide(page);
  expect(page.texts('[data-cell="s4 1"] .replica-empty')).toEqual([
    expect.stringContaining('waiting for S1’s snapshot'),
  ]);
});

test('a client’s line has an arrowhead', async () => {
  const page = await openView('regions', 'wait 1s', 'hold MsgAppend', 'put ann 1', 'wait 400ms');
  await glide(page);
  expect(attributes(page, '.wire[data-mark=wait] .wire-tip', 'd')).toHaveLength(1);
});

test('a click on a log cell selects that entry of that Region, on every replica', async () => {
  const page = await openView('regions', ...THREE_REGIONS, 'put joe 7 --raw', 'wait 1s');
  const selected = () => attributes(page, '.log-entry[aria-pressed=true]', 'aria-label');

  await page.click(/^entry \d+, joe = 7/, { within: page.css('[data-cell="s2 1005"]') });
  expect(selected()).toEqual(Array(3).fill('entry 7, joe = 7, term 6, applied'));
  expect(page.texts('[data-cell$=" 1005"] .log-entry[aria-pressed=true]')).toHaveLength(3);
  expect(page.text('Selection')).toContain('Entry 7');
  expect(await page.newCommands()).toEqual([]);
});

/** There is no layout here, so this gives each part of the picture the left edge that its styles add up to. */
function placeParts(page: DomPage): void {
  const leftOf = (part: HTMLElement | null): number =>
    part === null ? 0 : (parseFloat(part.style.left) || 0) + leftOf(part.parentElement);
  for (const part of page.css('.cluster-table').querySelectorAll<HTMLElement>('[tabindex], button'))
    part.getBoundingClientRect = () => new page.window.DOMRect(leftOf(part), 0, 1, 1);
}

test('arrow keys go along a row through its switch, cells and tiles, and up to the columns’ heads', async () => {
  const page = await openView('regions', ...THREE_REGIONS);
  const focusAfter = (keys: string) =>
    afterKeys(page, keys, () => /^(.*?Region \d+|[^,:]*)/.exec(focusedIn(page))?.[0]);
  placeParts(page);
  page.css('.store-head').focus();

  expect(await focusAfter('ArrowRight ArrowDown ArrowRight ArrowRight')).toEqual([
    'Power of S1',
    'Power of S2',
    'Store 2, Region 1001',
    'entry 7',
  ]);
  await page.press('{Enter}');
  expect(attributes(page, '.log-entry[aria-pressed=true]', 'data-index')).toEqual(['7', '7', '7']);

  expect(await focusAfter('ArrowRight ArrowRight ArrowRight ArrowRight')).toEqual([
    'entry 8',
    'ann',
    'bob',
    'Store 2, Region 1005',
  ]);
  await page.press('{Control>}{ArrowDown}{/Control}{Enter}');
  expect(attributes(page, '.replica-card[aria-selected=true]', 'data-cell')).toEqual(['s2 1005']);

  expect(await focusAfter('End Enter')).toEqual(['zoe', 'zoe']);
  expect(page.texts('.key-tile[aria-pressed=true] code')).toEqual(['zoe', 'zoe', 'zoe']);

  page.css('[data-cell="s2 1005"]').focus();
  expect(await focusAfter('ArrowUp ArrowUp End Home PageDown ArrowLeft ArrowDown Home')).toEqual([
    'Store 1, Region 1005',
    'f until t',
    'from t on',
    'before f',
    'from t on',
    'f until t',
    'Store 1, Region 1005',
    'S1',
  ]);

  await page.press('{PageUp}{Enter}');
  expect(openColumns(page)).toEqual(['before f']);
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
  expect(page.texts('.zone-delay')).toEqual([
    'to west: 20 ms each way',
    'to west: cut',
    'to central: 60 ms each way',
  ]);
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

/** Opens a cluster with 56 Regions, whose columns are only stripes. */
function openStripes(): Promise<DomPage> {
  const keys = Array.from({ length: 55 }, (_, i) => `k${i + 10}`);
  return openView('regions&stores=1', `split-at-leader r1 ${keys.join(' ')}`, 'wait 500ms');
}

test('a stripe opens when the keys move to it, and closes when the focus leaves', async () => {
  const page = await openStripes();
  await glide(page);
  expect(page.texts('.replica-card')).toEqual([]);
  page.css('.store-head').focus();

  for (const [key, name] of [
    ['PageDown', 'k19 until k20'],
    ['ArrowLeft', 'k18 until k19'],
    ['End', 'from k64 on'],
  ]) {
    await page.press(`{${key}}`);
    await glide(page);
    expect(focusedIn(page), key).toBe(`${name}: close this Region`);
    expect(page.texts('.replica-card'), key).toHaveLength(1);
  }

  page.find('Zoom in').focus();
  await glide(page);
  expect(page.texts('.replica-card')).toEqual([]);
});

test('buttons zoom into many Regions, and move by half of the columns in sight', async () => {
  const page = await openStripes();
  const head = page.css('.picture-head');

  for (const [button, columns] of [
    ['Zoom in', '15 to 42'],
    ['Earlier keys', '1 to 28'],
    ['Later keys', '15 to 42'],
    ['Zoom out', undefined],
  ] as const) {
    await page.click(button, { within: head });
    expect(/Columns (\d+ to \d+)/.exec(page.text(head))?.[1], button).toBe(columns);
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
  ['first-split', 5, /Region 1001 new fullest: 16 of 24 keys.*Region 1 14 of 24 keys/],
  ['txn-async', 1, /ann 100 Commit record start_ts 1 → commit_ts 3/],
] as const)('the lesson %s draws the numbers of its topic', async ([scene, step, numbers]) => {
  const page = await openStep(scene, step);

  expect(page.texts('.picture-head, .cluster-picture').join(' ')).toMatch(numbers);
  expect(page.all(/(Region \d+), \1\b/)).toHaveLength(0);
});
