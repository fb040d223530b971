// Tests that a custom lesson has one text, and that no edit, file, link or earlier release loses another.

import { afterEach, expect, test, vi } from 'vitest';
import { forClass } from '../../../scenes/for-students.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { readSceneText } from '../../../scenes/scene-yaml.ts';
import { pageGlobals } from '../../../testing/harness/fakes/page-globals.ts';
import { accepted } from '../../../testing/release/testdata.ts';

afterEach(() => vi.unstubAllGlobals());

const textOf = (id: string, title: string): string => `# By hand
format: loom/1
id: ${id}
title: ${title}
seed: 1
cluster: { stores: 3 }
script: [{ id: one, say: Hello. }]
challenge:
  task: Stop S1.
  solved: It is down.
  because: Nothing restarts it.
  goals: [{ text: S1 is down, when: "!store('s1').up" }]
  allow: [kill]
  solution: [[kill s1]]
`;

const sceneIn = (text: string): Scene => accepted(readSceneText(text)).scene;
const MINE = textOf('mine', 'Mine');
const CHANGED = textOf('mine', 'Changed');

/** Loads the library again, because it reads localStorage when it is imported. */
async function openLibrary(stored: Record<string, string> = {}) {
  for (const [name, value] of Object.entries(pageGlobals())) vi.stubGlobal(name, value);
  for (const [key, text] of Object.entries(stored)) localStorage.setItem(key, text);
  vi.resetModules();
  const library = await import('./custom-scenes.ts');
  return {
    ...library,
    ...(await import('./editor-store.ts')),
    ...(await import('../../platform/notices.ts')),
    listed: () => library.useCustomScenes.getState().lessons.map(({ id, text }) => [id, text]),
  };
}

test('typing keeps one lesson, through mistakes and through each letter of its id', async () => {
  const page = await openLibrary();
  for (const text of ['', 'id: m', textOf('mi', 'Mine'), 'id: [', MINE]) page.writeLesson(text);
  expect(page.listed()).toEqual([['mine', MINE]]);
});

test('a new id leaves the lesson that was opened, until the old id is typed again', async () => {
  const page = await openLibrary();
  page.storeScene(sceneIn(MINE), MINE);
  page.chooseLesson(page.customLesson('mine')!);
  const other = textOf('other', 'Other');
  for (const text of [CHANGED, '', textOf('o', 'Other'), other]) page.writeLesson(text);
  expect(page.listed()).toEqual([
    ['other', other],
    ['mine', CHANGED],
  ]);
  page.writeLesson(MINE);
  expect(page.listed()).toEqual([['mine', MINE]]);
});

test('a text without an id does not let the version before it pass for the current one', async () => {
  const page = await openLibrary();
  page.writeLesson(MINE);
  page.keepId();
  page.writeLesson('oops');
  expect(page.listed()).toEqual([
    ['mine', 'oops'],
    ['mine-older-1', MINE],
  ]);
});

test('neither the students’ copy nor an earlier link changes the author’s text', async () => {
  const page = await openLibrary();
  page.writeLesson(CHANGED);
  expect(page.storeLinkedScene(forClass(sceneIn(CHANGED)))).toEqual(sceneIn(CHANGED));
  expect(page.noticesNow()).toEqual([]);

  const earlier = forClass(sceneIn(MINE));
  expect([page.storeScene(earlier), page.storeLinkedScene(earlier)]).toEqual([earlier, earlier]);
  expect(page.listed()).toEqual([['mine', CHANGED]]);

  page.noticesNow()[0]?.buttons?.[0]?.run();
  expect(page.listed().map(([id]) => id)).toEqual(['mine-1', 'mine']);
});

test('a file that is opened again becomes the current version, and is listed once', async () => {
  const page = await openLibrary();
  for (const text of [MINE, CHANGED, MINE]) page.storeScene(sceneIn(text), text);
  expect(page.listed()).toEqual([
    ['mine', MINE],
    ['mine-older-1', CHANGED],
  ]);
});

test('a removed lesson leaves the editor, and an older version comes back as the older one', async () => {
  const page = await openLibrary();
  page.storeScene(sceneIn(MINE), MINE);
  page.writeLesson(CHANGED);
  page.removeScene('mine-older-1')();
  expect(page.listed()[0]).toEqual(['mine', CHANGED]);

  for (const id of ['mine-older-1', 'mine']) page.removeScene(id);
  page.resumeLesson();
  expect(page.useEditor.getState().text).toBeNull();
});

const parsed = JSON.stringify(sceneIn(MINE));

test.each([
  { 'loom.scene.2': parsed, 'loom.editor.1': MINE },
  { 'loom.scenes': `{"scenes":[${parsed}]}`, 'loom.editor': JSON.stringify({ text: MINE }) },
])('an earlier release’s draft and stored copy become one lesson if they agree', async (stored) => {
  const page = await openLibrary(stored);
  expect(page.listed()).toEqual([['mine', MINE]]);
  page.resumeLesson();
  page.writeLesson(CHANGED);
  expect(page.listed()).toEqual([['mine', CHANGED]]);
});

test.each([
  ['loom.editor.3', ['Changed', 'Mine']],
  ['loom.editor.1', ['Mine', 'Changed']],
])('if they differ, both are kept, and the later one has the id', async (key, titles) => {
  const page = await openLibrary({ 'loom.scene.2': parsed, [key]: CHANGED });
  const { scenes } = page.useCustomScenes.getState();
  expect(scenes.map(({ title }) => title)).toEqual(titles);
  expect(scenes.map(({ id }) => id)).toEqual(['mine', 'mine-older-1']);
});

test('the 61st lesson from a file is listed but not stored, and what is typed is always stored', async () => {
  const page = await openLibrary();
  const scene = sceneIn(textOf('elect', 'Old'));
  expect(page.storeScene(scene).id).toBe('my-elect');

  for (let number = 2; number <= 61; number++) page.storeScene({ ...scene, id: `no-${number}` });
  page.writeLesson(MINE);
  const { lessons } = page.useCustomScenes.getState();
  expect(lessons).toHaveLength(62);
  expect(lessons.filter(({ isStored }) => !isStored).map(({ id }) => id)).toEqual(['no-61']);
  expect(page.noticesNow().at(-1)?.text).toContain('at most 60');
});
