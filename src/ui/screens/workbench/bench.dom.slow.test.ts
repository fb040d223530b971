// Tests the workbench's layout and controls: its action buttons, panels, drawer, top bar and phone version.
// @ci
import { expect, test } from 'vitest';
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

test('the drawer filters its logs by store, and closes one part at a time', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s');
  await page.press('1');
  await page.click('Links');
  await page.click('Region 1', { within: page.css('.selection') });
  await page.click('Logs and Raft numbers');

  await page.click('Filter');
  for (const [store, left] of [
    ['S2', 'S1,S3'],
    ['S1', 'S3'],
    ['S3', 'S3'],
    ['S2', 'S2,S3'],
  ] as const) {
    await page.click(store, { role: 'menuitemcheckbox' });
    expect(
      page
        .texts('.logs .store-card')
        .map((card) => card.slice(0, 2))
        .join(),
    ).toBe(left);
  }
  await page.press('{Escape}');
  expect(page.has('2 of 3')).toBe(true);

  await page.click('Close the logs');
  expect(page.texts('.drawer-head h2')).toEqual(['Links']);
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
