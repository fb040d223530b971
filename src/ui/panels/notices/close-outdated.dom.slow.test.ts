// Tests that a notice leaves when it stops being true, and not before.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';

const NEW_CLUSTER = { stores: 3, clients: 1, seed: 2, settings: {} };

const noticeOf = (page: DomPage): string => page.texts('.notice-bar .notice-words').join();
const isRefusing = (page: DomPage): boolean => page.texts('.notice[data-tone=fault]').length > 0;

async function type(page: DomPage, line: string): Promise<void> {
  await page.press('{Control>}k{/Control}');
  await page.fill(page.css('[role=dialog] [role=combobox]'), line);
  await page.press('{Enter}{Escape}');
}

async function openWithoutMajority(): Promise<DomPage> {
  const page = await openPage('?bench&seed=1');
  await page.run('wait 3s', 'kill s1', 'kill s2');
  await page.click('Write a key');
  expect(noticeOf(page)).toContain('has no majority');
  return page;
}

test.each<[string, (page: DomPage) => Promise<unknown>]>([
  ['a command', (page) => page.run('restart s1')],
  ['Undo', (page) => page.lab.histories.undo()],
  ['another history', (page) => page.run('back to 2s')],
  ['starting over', (page) => page.lab.clusters.startOver()],
  ['another cluster', (page) => page.lab.clusters.create(NEW_CLUSTER)],
  ['Traffic', (page) => page.click('Traffic')],
  ['another tab of the workbench', (page) => page.click('Messages')],
  ['the first screen', (page) => page.click('Loom')],
])('a refusal leaves with %s', async (_, change) => {
  const page = await openWithoutMajority();
  await change(page);
  await page.settle();
  expect(isRefusing(page)).toBe(false);
});

test('a refusal stays for as long as its cause does, and leaves when time repairs it', async () => {
  const page = await openWithoutMajority();
  await page.run('wait 10s');
  await page.wait(20_000, 5000);
  expect(noticeOf(page)).toContain('has no majority');

  await page.lab.clusters.startOver();
  await page.click('Kill a leader');
  expect(isRefusing(page)).toBe(true);
  await page.lab.play(1000);
  await page.wait(4000);
  expect(isRefusing(page)).toBe(false);
});

test('an answer that cannot be checked again stays while time stands, or long enough to be read', async () => {
  const page = await openPage('?bench&seed=1');
  await page.run('wait 3s');
  await type(page, 'restart s1');
  await page.wait(20_000, 5000);
  expect(isRefusing(page)).toBe(true);
  await page.run('wait 1s');
  expect(isRefusing(page)).toBe(false);

  await page.lab.play();
  await type(page, 'restart s1');
  await page.wait(2000, 500);
  expect(isRefusing(page)).toBe(true);
  await page.wait(8000, 500);
  expect(isRefusing(page)).toBe(false);
});

test('Ctrl+Z in another cluster does not undo the earlier cluster’s Start over', async () => {
  const page = await openPage('?bench&seed=1');
  await page.click('Cluster 1');
  await page.click(/^Start over/, { role: 'menuitem' });
  await page.run('wait 1s');
  expect(page.has('Undo start over')).toBe(true);

  await page.lab.clusters.create(NEW_CLUSTER);
  await page.settle();
  expect(page.has('Undo start over')).toBe(false);
});

test('the notice about a copied link leaves with its schedule', async () => {
  const page = await openPage('http://localhost:4000/?storage=memory&schedule=lost-update');
  for (const name of ['Share', 'Copy a link']) await page.click(name);
  expect(page.text()).toContain('Copied.');
  await page.fill('As a textbook writes it', 'w1(x) c1');
  await page.wait(1000);
  expect(page.text()).not.toContain('Copied.');
});

test('a power cut of the user’s cluster is not reported in a lesson', async () => {
  const before = await openPage('?bench&seed=1');
  await before.run('wait 3s', 'put ann 1', 'wait 1s');
  const page = await reload(before);
  for (const name of ['Share', /^Save as a lesson/]) await page.click(name);
  await expect.poll(() => page.has('Add a question'), { timeout: 30_000 }).toBe(true);
  await page.settle();
  expect(noticeOf(page)).not.toContain('power cut');
});

test('a file’s refusal leaves with the screen', async () => {
  const page = await openPage('?bench&seed=1');
  await page.dropFiles({ 'broken.json': '{' });
  await page.run('wait 1s');
  expect(noticeOf(page)).toContain('Loom could not open broken.json.');

  await page.click('Loom');
  expect(noticeOf(page)).toBe('');
});

test('a challenge’s line drops a refusal after the next action', async () => {
  const page = await openPage('?scene=stop-writes');
  const isRefused = (): boolean => page.texts('.challenge-line[data-refused]').length > 0;
  await page.lab.stop();
  await page.click('Restart');
  await page.click('S2, follower');
  await page.press('{Escape}');
  expect(isRefused()).toBe(true);

  await page.run('kill s2');
  expect(isRefused()).toBe(false);
});
