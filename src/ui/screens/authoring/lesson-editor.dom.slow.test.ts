// Tests the lesson editor: checking, previewing, presenting and saving a lesson.
// @ci
import { EditorView } from '@codemirror/view';
import { expect, test } from 'vitest';
import { readSceneLink } from '../../../scenes/scene-link.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import { addFiles, packedBy, QUIZ, savedBy } from '../../../testing/dom/teacher-fixtures.ts';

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
const titles = (page: DomPage): string[] => page.texts('.own-lessons .road-item');

async function retype(page: DomPage, text: string): Promise<void> {
  const view = viewOf(page);
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
  await page.settle();
}

test('the list, the link and the file have what was last typed, without a press of Save', async () => {
  const page = await openDraft(LESSON);
  await page.click('Play up to the cursor');
  const text = `# For week 3\n${LESSON.replace('It is written.', 'Ann has 1.')}`;
  await retype(page, text);
  await page.click('Close the editor');
  expect(titles(page)).toEqual(['Mine']);
  expect(await savedBy(page, 'Save Mine as a file')).toEqual({ name: 'mine.yaml', text });
  await page.click('Copy a link to Mine');
  const linked = readSceneLink(new URL(await page.clipboard()).hash);
  expect(JSON.stringify(linked)).toContain('Ann has 1.');
});

test('Share in the editor sends the text, although the preview is behind it', async () => {
  const page = await openDraft(LESSON);
  await retype(page, LESSON.replace('It is written.', 'Ann has 1.'));
  await page.click('Share');
  const linked = readSceneLink(new URL(await page.clipboard()).hash);
  expect(JSON.stringify(linked)).toContain('Ann has 1.');
});

test.each([
  ['in its fields', LESSON.replace('seed', 'sead')],
  ['that only playing finds', LESSON.replace('put ann 1', 'restart s1')],
])('no version of a lesson goes to a class while it has a mistake %s', async (_, text) => {
  const page = await openDraft(LESSON);
  await page.click('Save');
  await retype(page, text);
  await page.click('Close the editor');
  expect(page.texts('.own-lessons li')[0]).toBe('Mine Has a mistake');
  expect(page.has('Copy a link to Mine')).toBe(false);
  await page.click('Save for my class');
  expect(page.find(/^Mine/, { role: 'checkbox' })).toHaveProperty('disabled', true);
  expect((await packedBy(page, 'Save the file')).name).toBe('loom.html');
});

test('a file with the id of a typed lesson keeps both, and only the newer one is checked for the class', async () => {
  const page = await openDraft(`# Typed\n${LESSON}`);
  await page.click('Close the editor');
  const file = `# From a file\n${LESSON.replace('title: Mine', 'title: Theirs')}`;
  await addFiles(page, { 'theirs.yaml': file }, /^Open a lesson from a file/);
  const localStorage = Object.fromEntries(Object.entries<string>(page.window.localStorage));

  const list = await openPage('?teachers&storage=memory', { localStorage });
  expect(titles(list)).toEqual(['Theirs', 'Mine']);
  expect((await savedBy(list, 'Save Theirs as a file')).text).toBe(file);
  expect((await savedBy(list, 'Save Mine (older version) as a file')).text).toContain('# Typed');
  await list.click('Save for my class');
  expect((await packedBy(list, 'Save the file')).name).toBe('loom-mine.html');
});

test('a lesson with a mistake is not presented, and is saved as it was typed', async () => {
  let page = await openDraft(LESSON);
  expect(page.text()).toContain('No mistakes');
  const text = LESSON.replace('put ann 1', 'restart s1');
  viewOf(page).dispatch({ changes: { from: 0, to: LESSON.length, insert: text } });
  await page.settle();
  expect(page.has('Line 8 has a mistake.')).toBe(true);

  await page.click('Present', { within: page.css('.editor') });
  expect(viewOf(page).state.selection.main.head).toBe(text.lastIndexOf('\n'));
  expect(page.parameter('present')).toBeNull();
  expect(await savedBy(page, 'Save')).toEqual({ name: 'mine.yaml', text });

  await page.click('Close the editor');
  page = await reload(page);
  expect(titles(page)).toEqual(['Mine']);
  expect(await savedBy(page, 'Save Mine as a file')).toEqual({ name: 'mine.yaml', text });
  await page.click('Remove Mine');
  expect(titles(page)).toEqual([]);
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
  expect(page.parameter('teachers')).toBe('write');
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
