// Tests that keys never fail silently in a challenge or a presentation, and that their notices do not linger.
import { expect, test } from 'vitest';
import { openPage } from '../../testing/dom/open-page.ts';

const CTRL_K = '{Control>}k{/Control}';

test('while presenting, Y and Ctrl+K say that they are not available, and Why closes', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 3s', 'kill leader', 'wait 5s');
  await page.press('y');
  expect(page.texts('.why-panel')).toHaveLength(1);
  await page.click('Present');
  expect(page.texts('.present .why-number')).toEqual([]);
  await page.press('y');
  expect(page.texts('.present-foot')).toEqual(['Time is stopped.']);
  expect(page.text('Notices')).toContain('leave the talk first');
  await page.press(CTRL_K);
  expect(page.text('Notices')).toContain('Search is not available');
});

test('in a challenge, the letters after Ctrl+K go to the palette', async () => {
  const page = await openPage('?scene=stop-writes&storage=memory');
  await page.newCommands();
  await page.press(CTRL_K);
  await page.press('rest');
  expect(page.css('.palette input')).toHaveProperty('value', 'rest');
  expect(await page.newCommands()).toEqual([]);
});

test('the notice about a copied link closes on the next command, in a talk and on another screen', async () => {
  const page = await openPage('http://localhost:4000/?bench&seed=1&storage=memory');
  for (const moveOn of [
    () => page.run('put ann 1'),
    () => page.click('Present').then(() => page.press('{Escape}')),
    () => page.click('Course'),
  ]) {
    await page.press('c');
    expect(page.text('Notices')).toContain('opens only on this computer');
    await moveOn();
    expect(page.text()).not.toContain('opens only on this computer');
  }
});

test('with a store selected, Tab gets to the whole page', async () => {
  const page = await openPage('?scene=stop-writes&storage=memory');
  for (const key of ['2', '{Tab}']) await page.press(key);
  const reached = new Set<Element | null>();
  for (let presses = 0; presses < 60; presses++) {
    await page.press('{Tab}');
    reached.add(page.document.activeElement);
  }
  expect(reached.has(page.css('main [data-node=s1]'))).toBe(true);
  expect(reached.has(page.find('Help'))).toBe(true);
});
