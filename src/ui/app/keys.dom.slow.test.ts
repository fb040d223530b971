// Tests the workbench's keyboard shortcuts for faults, time, views and panels.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../testing/dom/dom-page.ts';
import { openPage } from '../../testing/dom/open-page.ts';

const shift = (key: string): string => `{Shift>}${key}{/Shift}`;
const alt = (key: string): string => `{Alt>}${key}{/Alt}`;

/** Opens the workbench with S1 as the leader. */
async function openBench(): Promise<DomPage> {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 1s');
  return page;
}

test('a fault’s shortcut acts on the selected store, or on the stores whose numbers are typed next', async () => {
  const page = await openBench();

  for (const [keys, command] of [
    ['2k', /^kill s2$/],
    ['2r', /^restart s2$/],
    ['f3', /^pause s3$/],
    ['3f', /^resume s3$/],
    ['2x', /^isolate s2$/],
    ['h', /^heal$/],
    ['s23', /^latency s2 s3 400ms/],
    ['o31', /^loss s3 s1 20%/],
    ['u2', /^disk s2 slow/],
    ['j3', /^skew s3 /],
    ['a', /^set-timer r1 (s\d) (\S+)( s\d \2)+$/],
    ['t', /^set-timer r1 (s\d) (\S+) s\d (?!\2)/],
    ['e2', /^campaign s2/],
    ['r', /^kill s1$/],
    ['r', /^restart s1$/],
  ] as const) {
    await page.press(keys);
    expect((await page.newCommands()).join('; '), keys).toMatch(command);
  }

  expect(page.has(/^\d faults$/)).toBe(true);
  await page.press(shift('H'));
  expect(page.has(/^\d faults?$/)).toBe(false);
});

test('Q keeps a tool for several targets, and the faults menu repairs them', async () => {
  const page = await openBench();

  await page.press('kq12');
  await page.click(/^Use it once/);
  await page.press('3');
  expect(await page.newCommands()).toEqual(['kill s1', 'kill s2', 'kill s3']);
  expect(page.has(/^Cancel/)).toBe(false);

  await page.click('3 faults');
  await page.click(/S2/, { role: 'menuitem' });
  expect(await page.newCommands()).toEqual(['restart s2']);
  await page.click('2 faults');
  await page.click('Heal everything');
  expect(await page.newCommands()).toEqual(['restart s1', 'restart s3']);

  await page.press('k');
  await page.click(/^Cancel/);
  await page.press('1');
  expect(await page.newCommands()).toEqual([]);
});

test('keys start, stop and change the speed of time, unless a field or a control has the focus', async () => {
  const page = await openBench();

  for (const [keys, state] of [
    [' ', { playing: true }],
    [' -', { playing: false, speed: 40_000 }],
    ['+=', { speed: 250_000 }],
    [' d', { playing: false }],
  ] as const) {
    await page.press(keys);
    expect(page.lab.status(), keys).toMatchObject(state);
  }

  page.find('Dark theme').focus();
  await page.press('{Escape} ');
  expect(page.document.documentElement.dataset['theme']).toBe('dark');
  await page.press(shift('D'));
  expect(page.document.documentElement.dataset['theme']).toBe('light');

  await page.press('w');
  await page.press('r +');
  expect(page.document.activeElement).toHaveProperty('value', expect.stringContaining('r +'));
  expect(page.lab.status()).toMatchObject({ playing: false, speed: 250_000 });
});

test('keys choose the view, and the address follows', async () => {
  const page = await openBench();

  for (const [keys, view] of [
    [alt('2'), 'regions'],
    [alt('3'), 'versions'],
    [alt('4'), 'keys'],
    [alt('5'), 'messages'],
    [shift('T'), 'race'],
    [alt('1'), 'region'],
  ] as const) {
    await page.press(keys);
    expect(page.parameter('bench')).toBe(view);
  }

  await page.run('split g', 'wait 1s', 'split p', 'wait 1s');
  for (const [keys, range] of [
    [']', 'before g'],
    [']', 'g until p'],
    ['[[', 'before g'],
  ] as const) {
    await page.press(keys);
    await page.wait(800, 200);
    expect(page.texts('.column-keys[aria-expanded=true]')).toEqual([range]);
  }
});

test('keys choose what the side panel shows', async () => {
  const page = await openBench();

  for (const [keys, panel] of [
    ['g', /Legend/],
    ['g', /Now/],
    ['v', /Messages in flight/],
    ['l', /Event log/],
    ['2y', /Why/],
  ] as const) {
    await page.press(keys);
    expect(page.outline('Side panel').split('\n')[0]).toMatch(panel);
  }

  await page.press('\\');
  expect(page.has('Side panel')).toBe(false);
});

test.each([
  ['M starts one transfer', 'm', 1],
  ['Shift M starts two transfers', shift('M'), 2],
])('%s', async (_, keys, count) => {
  const page = await openBench();

  await page.press(keys);
  expect((await page.newCommands()).filter((line) => /\bmove \d/.test(line))).toHaveLength(count);
});
