// Tests the workbench's layout and controls: its action buttons, panels, drawer, top bar and phone version.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, PHONE, reload } from '../../../testing/dom/open-page.ts';

test('the buttons under the picture act once for a double click, except Write a key', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s');

  for (const [label, commands] of [
    ['Write a key', /^put [^,]+,put [^,]+$/],
    ['Add a store', /^join s4$/],
    ['Kill a leader', /^kill s1$/],
  ] as const) {
    await page.user.dblClick(page.find(label, { within: page.css('.bench-actions') }));
    await page.settle();
    expect((await page.newCommands()).join()).toMatch(commands);
  }
});

test('each view keeps its own panels and the drawer’s height, even across a reload', async () => {
  let page = await openPage('?seed=1&storage=memory');
  const open = () => page.texts('.view-tab[aria-current], .job-title, .drawer-head h2');
  const height = () => page.css('.drawer-edge').getAttribute('aria-valuenow');
  await page.press('1');
  await page.click('Links');
  await page.press('g');
  page.css('.drawer-edge').focus();
  await page.press('{ArrowUp}');

  await page.click('Keys', { within: page.css('.view-tabs') });
  expect(open()).toEqual(['Keys']);

  page = await reload(page);
  await page.click('Cluster', { within: page.css('.view-tabs') });
  expect(open()).toEqual(['Cluster', 'Legend', 'Links']);
  // In the fake DOM, every element reports a height of 600 pixels.
  expect(height()).toBe('624');

  await page.user.dblClick(page.css('.drawer-edge'));
  await page.press('\\');
  expect(height()).toBe('280');
  expect(open()).toEqual(['Cluster', 'Links']);
});

test('the arrows go through the legend’s marks, and its link closes it again', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'kill s3');
  await page.click(page.css('.legend-link'));

  page.css('.legend-marks').focus();
  for (const key of ['Down', 'Down', 'Down', 'Up']) await page.press(`{Arrow${key}}`);
  expect(page.texts('.legend-mark[aria-selected=true]')).toEqual([page.texts('.legend-mark')[1]]);

  await page.click(page.css('.legend-link'));
  expect(page.texts('.legend-mark')).toEqual([]);
});

test('a phone has the story behind the headline, and the menus behind one button', async () => {
  const page = await openPage('?seed=1&storage=memory', { size: PHONE });
  const inMenu = { role: 'menuitem' };

  await page.click(page.css('.bench-headline'));
  expect(page.texts('.story-panel')).toHaveLength(1);
  await page.click('Close the sheet');
  expect(page.texts('.story-panel')).toEqual([]);

  await page.click('Menu');
  await page.click('Share', inMenu);
  expect(page.has(/^Copy link/, inMenu)).toBe(true);
  for (const entry of ['Back', 'Cluster 1', 'Add a client']) await page.click(entry, inMenu);
  expect(await page.newCommands()).toEqual(['join c2']);
});

test.each([
  [['logs'], ['Legend']],
  [
    ['logs', 'links'],
    ['Legend', 'Links'],
  ],
])(
  'a layout that an earlier release stored with the drawer parts %j opens',
  async (drawer, shown) => {
    const layout = { side: 'legend', drawer, drawerHeight: 300 };
    let page = await openPage('?seed=1&storage=memory', {
      localStorage: {
        'loom.tools': '{"all":true}',
        'loom.panels': JSON.stringify({ ring: layout, weave: layout }),
      },
    });
    const open = () => page.texts('.job-title, .drawer-head h2');
    expect(open()).toEqual(shown);

    await page.fromPalette('Links');
    page = await reload(page);
    expect(open().includes('Links')).toBe(!shown.includes('Links'));
  },
);

test('the timeline names each leader’s term on the workbench, but not in a lesson', async () => {
  const described = (page: DomPage) => page.css('.timeline-drawing').getAttribute('aria-label');
  const bench = await openPage('?bench&seed=1&storage=memory');
  await bench.run('wait 2s');
  expect(described(bench)).toContain('leader S1, term 6');
  await bench.close();

  const lesson = await openPage('?storage=memory&scene=write-done');
  await lesson.click('Timeline');
  expect(described(lesson)).toMatch(/leader S\d(?!, term)/);
});

test('the top bar opens Help, which Back closes, and a presentation', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');

  await page.click('Help');
  expect(page.texts('.help-contents [aria-current]').join()).toMatch(/workbench/i);
  page.window.history.back();
  await page.settle();
  expect(page.texts('.help')).toEqual([]);

  await page.click('Present');
  expect(page.window.location.search).toMatch(/^\?bench&present&/);
});
