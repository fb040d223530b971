// @ci
import { EditorView } from '@codemirror/view';
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import { parameter, savedBy } from '../../../testing/dom/teachers-desk.ts';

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
  expect(await savedBy(page, 'Save')).toEqual({ name: 'lesson.yaml', text });

  await page.click('Close the editor');
  page = await reload(page);
  expect(page.texts('.own-lessons .road-item')).toEqual(['Draft: Mine']);
  expect((await savedBy(page, 'Save Draft: Mine as a file')).text).toBe(text);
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
