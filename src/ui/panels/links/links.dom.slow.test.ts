// Tests selecting, cutting and editing network links in the Links panel.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

async function openLinks() {
  const page = await openPage('?seed=1&storage=memory');
  await page.press('1');
  await page.click('Links');
  return { page, square: (way: string) => page.css(`.link-square[data-way="${way}"]`) };
}

test('a click selects one direction of a link, and a Shift-click selects both', async () => {
  const { page, square } = await openLinks();

  await page.click(square('s1>s2'));
  await page.click(/^Cut/, { within: /^Actions/ });
  expect(await page.newCommands()).toEqual(['cut s1 s2']);

  await page.press('{Shift>}');
  await page.click(square('s2>s3'));
  await page.press('{/Shift}');
  expect(square('s3>s2').getAttribute('aria-selected')).toBe('true');
  await page.click(/^Cut/, { within: /^Actions/ });
  expect(await page.newCommands()).toEqual(['partition s2|s3']);
});

test('links can be cut by a drag, or with the arrows, which skip a store’s own square', async () => {
  const { page, square } = await openLinks();

  await page.user.pointer([
    { keys: '[MouseLeft>]', target: square('s1>s2') },
    { target: square('s1>s3') },
    '[/MouseLeft]',
  ]);
  await page.settle();
  expect(await page.newCommands()).toEqual(['cut s1 s2', 'cut s1 s3']);

  for (const key of ['Down', 'Left', 'Left', 'Up', 'Right']) await page.press(`{Arrow${key}}`);
  await page.press('{Enter}');
  await page.press('x');
  expect(await page.newCommands()).toEqual(['cut s2 s3']);
});

test('the editor sets a link’s numbers, and keeps its jitter below its latency', async () => {
  const { page } = await openLinks();

  await page.click('Change…');
  await page.click(/^Bad day/);
  expect(page.texts('.link-line')).toEqual([
    'link s1 s2 200ms jitter 150ms loss 20% duplicate 5% reorder 10%',
  ]);
  await page.click('Cancel');

  await page.click('Change…');
  const fields = {
    'Latency, ms': '8',
    'Lost, %': '1.5',
    'Duplicated, %': '2',
    'Reordered, %': '101',
  };
  for (const [name, value] of Object.entries(fields))
    await page.fill(name, value, { role: 'spinbutton' });
  await page.click('both ways');
  await page.click('Set');
  const numbers = '8ms jitter 7ms loss 1.5% duplicate 2% reorder 100%';
  expect(await page.newCommands()).toEqual([`link s1 s2 ${numbers}`, `link s2 s1 ${numbers}`]);
});
