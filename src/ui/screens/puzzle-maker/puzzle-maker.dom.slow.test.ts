// Tests making a custom puzzle from a schedule, and opening one from a file.

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import { CUSTOM_PUZZLE } from '../../../testing/fixtures/custom-puzzle.ts';

const headline = (page: DomPage) => page.text(page.css('.schedule-headline h1'));
const status = (page: DomPage) => page.text(page.css('.puzzle-maker-status'));

test('a teacher makes a puzzle that only a move fixes, saves it and plays it', async () => {
  let page = await openPage('?storage=memory&schedule=deadlock&mode=pessimistic');
  await page.click('Make a puzzle');
  expect(status(page)).toMatch(/^None of its 20 orders breaks this puzzle/);
  await page.fill(page.css('.puzzle-maker select'), 'deadlock');
  await page.click('Nobody fails');
  expect(status(page)).toMatch(/^No combination of the allowed changes/);
  expect(page.find('Play it')).toHaveProperty('disabled', true);
  await page.click('Move a step within its program');
  expect(status(page)).toMatch(/^It can be broken and fixed.*new order/);
  await page.fill('Title', '<b>两个职员</b>');
  await page.click('Save as a file');
  expect(page.downloads.at(-1)?.name).toMatch(/^puzzle-\w{6}\.yaml$/);

  await page.click('Play it');
  page = await reload(page);
  expect(page.document.title).toBe('<b>两个职员</b> · Loom');
  for (const key of '12121') await page.press(key);
  expect(headline(page)).toBe('You broke it.');
  await page.click('Now fix it');
  await page.click(/move “Write bob = 2” later/);
  expect(headline(page)).toBe('You fixed it.');
  await page.click('Undo');
  expect(headline(page)).toBe('Make every order safe.');
}, 240_000);

test('a dropped puzzle opens and is stored, and a wrong one says where it is wrong', async () => {
  const page = await openPage('?storage=memory&teachers');
  await page.dropFiles({ 'bad.yaml': JSON.stringify({ ...CUSTOM_PUZZLE, mode: 'fast' }) });
  expect(page.text()).toMatch(/Line 1, column \d+: mode: must be one of: none/);
  await page.dropFiles({ 'good.yaml': JSON.stringify(CUSTOM_PUZZLE) });
  expect(headline(page)).toBe('Whose step comes first?');
  page.window.history.back();
  await page.settle();
  await page.click('Remove Two likes');
  expect(page.text('Your own lessons')).not.toContain('Two likes');
  await page.click('Undo');
  expect(page.text('Your own lessons')).toContain('Two likes');
});

test('an unknown name lists the puzzles', async () => {
  const page = await openPage('?storage=memory&puzzle=nope');
  expect(page.text()).toMatch(/There is no puzzle nope. Use one of: lost-deposit/);
});

test('editing a stored puzzle replaces it, and keeps its comments, its hints and its other languages', async () => {
  const page = await openPage('?storage=memory&teachers');
  const file = {
    ...CUSTOM_PUZZLE,
    title: { en: 'Two likes', zh: '两个赞' },
    hints: { fix: 'Lock it.' },
  };
  await page.dropFiles({
    'good.yaml': `# For week 3\n${stringify(file).replace('zh: 两个赞', '$& # Checked')}`,
  });
  page.window.history.back();
  await page.settle();
  await page.click('Edit Two likes');
  await page.fill('Title', 'Two votes');
  await page.click('Save');
  expect(page.text('Your own lessons')).not.toContain('Two likes');
  await page.click('Save Two votes as a file');
  const text = await page.downloads.at(-1)?.text();
  for (const kept of [`id: ${CUSTOM_PUZZLE.id}`, '两个赞', 'Lock it.', '# For week 3', '# Checked'])
    expect(text).toContain(kept);
}, 120_000);

test('a puzzle from another schedule gets its own id, even with the same title', async () => {
  const page = await openPage('?storage=memory&schedule=lost-update&mode=pessimistic', {
    localStorage: { 'loom.puzzle.two-likes': stringify({ ...CUSTOM_PUZZLE, id: 'two-likes' }) },
  });
  await page.click('Make a puzzle');
  await page.fill('Title', 'Two likes');
  for (const story of ['First words.', 'Better words.']) {
    await page.fill('Story', story);
    await page.click('Save as a file');
  }
  const stored = (id: string) => page.window.localStorage.getItem(`loom.puzzle.${id}`);
  expect(stored('two-likes')).toContain(CUSTOM_PUZZLE.story);
  expect(stored('two-likes-2')).toContain('Better words.');
  expect(stored('two-likes-3')).toBeNull();
}, 120_000);
