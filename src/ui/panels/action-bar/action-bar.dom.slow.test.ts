// Tests a store's action bar and context menu, with the mouse, the keyboard and touch.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('a right-click opens a store’s menu, whose submenus follow clicks and arrows', async () => {
  const page = await openPage('?seed=1&storage=memory');
  const inMenu = { role: 'menuitem' };
  await page.user.pointer({ keys: '[MouseRight]', target: page.css('[data-node=s2]') });
  await page.settle();

  await page.click('More…', inMenu);
  await page.click('Disk…', inMenu);
  await page.press('{ArrowLeft}');
  expect(page.texts('.menu-item:focus')).toEqual(['Disk…']);

  await page.press('{ArrowRight}');
  await page.click('Stuck', inMenu);
  expect(await page.newCommands()).toEqual(['disk s2 stuck']);
  expect(page.texts('[role=menu]')).toEqual([]);
});

test('a finger’s first tap shows what a fault would cost, and its second tap acts', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'pause s3');
  await page.press('2');
  const tap = { keys: '[TouchA]', target: page.find('Kill') };

  await page.user.pointer(tap);
  await page.settle();
  expect(page.text(page.css('.action-note'))).toMatch(/majority.*Tap again/);
  expect(await page.newCommands()).toEqual(['pause s3']);

  await page.user.pointer(tap);
  await page.settle();
  expect(await page.newCommands()).toEqual(['kill s2']);
});

test('a long press opens a store’s menu, unless the finger moves', async () => {
  const page = await openPage('?seed=1&storage=memory');
  const target = page.css('[data-node=s2]');
  const hold = async (clientX: number) => {
    await page.user.pointer([
      { keys: '[TouchA>]', target, coords: { clientX: 100, clientY: 50 } },
      { pointerName: 'TouchA', target, coords: { clientX, clientY: 50 } },
    ]);
    await page.wait(500, 500);
    await page.user.pointer('[/TouchA]');
    await page.settle();
  };

  await hold(120);
  expect(page.texts('[role=menu]')).toEqual([]);

  await hold(102);
  await page.click(/^Pause/, { role: 'menuitem' });
  expect(await page.newCommands()).toEqual(['pause s2']);
});

test('the palette shows a fault’s cost in its row, and puts no note over the buttons', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'kill s2');
  await page.press('{Control>}k{/Control}');
  await page.press('kill s3');
  await page.wait(500);
  expect(page.text(page.css('.palette [aria-selected=true]'))).toContain('Region 1 would stop');
  expect(page.texts('.aim-note')).toEqual([]);
});
