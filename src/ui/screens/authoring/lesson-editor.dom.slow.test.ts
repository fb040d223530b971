// Tests the lesson editor: checking, previewing, presenting and saving a lesson.
// @ci
import { EditorView } from '@codemirror/view';
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import { parameter, QUIZ, savedBy } from '../../../testing/dom/teacher-fixtures.ts';

const LESSON = `format: loom/1
id: mine
title: Mine
seed: 3
cluster: { stores: 3 }
script:
  - { id: calm, until: quiet(), say: All is well. }
  - { id: write, do: put ann 1, until: quiet(), say: It is written. }
  - { id: kill, do: kill s3, until: 1ms, say: S3 is down. }`;

const openDraft = (text: string): Promise<DomPage> =>
  openPage('?teachers=write&storage=memory', { localStorage: { 'loom.editor.1': text } });
const viewOf = (page: DomPage): EditorView => EditorView.findFromDOM(page.css('.cm-editor'))!;

test('a lesson with a mistake is not presented, and is saved only as a draft', async () => {
  let page = await openDraft(LESSON);
  expect(page.text()).toContain('No mistakes');
  const text = LESSON.replace('put ann 1', 'restart s1');
  viewOf(page).dispatch({ changes: { from: 0, to: LESSON.length, insert: text } });
  await page.settle();
  expect(page.has('Line 8 has a mistake.')).toBe(true);

  await page.click('Present', { within: page.css('.editor') });
  expect(viewOf(page).state.selection.main.head).toBe(text.lastIndexOf('\n'));
  expect(parameter(page, 'present')).toBeNull();
  expect(await savedBy(page, 'Save')).toEqual({ name: 'mine.yaml', text });

  await page.click('Close the editor');
  page = await reload(page);
  expect(page.texts('.own-lessons .road-item')).toEqual(['Draft: Mine']);
  expect(await savedBy(page, 'Save Draft: Mine as a file')).toEqual({ name: 'mine.yaml', text });
  await page.click('Remove Draft: Mine');
  expect(page.texts('.own-lessons .road-item')).toEqual([]);
});

test('the step at the cursor is played and gets a question, and a talk returns to the editor', async () => {
  const page = await openDraft(LESSON);
  viewOf(page).dispatch({ selection: { anchor: LESSON.indexOf('put ann') } });
  await page.click('Play up to the cursor');
  expect(page.text(page.css('.lesson'))).toContain('It is written.');

  await page.click('Add a question');
  expect(page.text(page.css('.question-picker'))).toContain('just read: “All is well.”');
  const card = page.find(/What will ann hold/);
  expect(page.texts('[data-right]', card)).toEqual(['1 (the right answer)']);
  await page.click(card);
  expect(viewOf(page).state.doc.toString()).toMatch(/id: write.*What will ann hold.*id: kill/s);
  expect(page.text(page.css('.lesson'))).toContain('What will ann hold');

  await page.click('Present', { within: page.css('.editor') });
  expect(page.texts('.present-words')).toEqual(['All is well.']);
  await page.press('{Escape}');
  expect(parameter(page, 'teachers')).toBe('write');
});

test('a warning about a save disappears when the presentation starts', async () => {
  const page = await openDraft(LESSON);
  const save = page.find('Save');
  viewOf(page).dispatch({ changes: { from: LESSON.length, insert: '\n' } });
  save.click();
  await page.settle();
  expect(page.text()).toContain('before Loom had finished checking it');
  await page.click('Present', { within: page.css('.editor') });
  expect(page.text()).not.toContain('before Loom had finished checking it');
});

test('copying a built-in lesson again opens the earlier copy', async () => {
  const page = await openPage('?teachers&storage=memory', {
    localStorage: { 'loom.scene.1': JSON.stringify({ ...QUIZ, id: 'my-two-stores' }) },
  });
  await page.click(/^Copy a built-in lesson/);
  expect(page.has('Edit a copy')).toBe(true);

  await page.fill('Lesson or challenge', 'two-stores');
  await page.click('Edit your copy');
  expect(viewOf(page).state.doc.toString()).toContain('id: my-two-stores\ntitle: Quiz');
});

test('a run that is saved as a lesson opens in the editor, under a free id', async () => {
  const page = await openPage('?bench&seed=1&storage=memory', {
    localStorage: {
      'loom.tools': '{"all":true}',
      'loom.scene.1': JSON.stringify({ ...QUIZ, id: 'my-run-1' }),
    },
  });
  await page.run('put joe 7', 'wait 1s');
  await page.click('Share');
  await page.click(/^Save as a lesson/);
  expect(viewOf(page).state.doc.toString()).toMatch(/id: my-run-2\n.*put joe 7/s);
  expect(page.text()).not.toContain('Making a lesson');
});
