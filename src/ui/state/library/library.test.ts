// Tests the library of what a user stores: drafts, custom lessons and exercises, and progress.

import { afterAll, expect, test, vi } from 'vitest';
import { sceneOf } from '../../../testing/harness/drivers/figure-runs.ts';
import { pageGlobals } from '../../../testing/harness/fakes/page-globals.ts';
import { EXERCISE } from '../../../testing/release/authored.ts';

// Install the fake globals first, because the state stores read localStorage when they are imported.
for (const [name, value] of Object.entries(pageGlobals())) vi.stubGlobal(name, value);
afterAll(() => vi.unstubAllGlobals());
const { noticesNow } = await import('../../platform/notices.ts');
const { chooseDraft, drafts, removeDraft, useEditor, writeLesson } =
  await import('./editor-store.ts');
const { exerciseTitle, storeExercise } = await import('./custom-exercises.ts');
const { storeScene, useCustomScenes } = await import('./custom-scenes.ts');
const { noteExperiment, useProgress } = await import('./progress.ts');

test('typing replaces only the open draft, and removing that draft empties the editor', () => {
  const texts = () =>
    drafts.use
      .getState()
      .entries.map(({ text }) => text)
      .toSorted();
  const remove = (text: string) =>
    removeDraft(drafts.use.getState().entries.find((draft) => draft.text === text)!);
  for (const text of ['a', 'ab']) writeLesson(text);
  chooseDraft('x');
  writeLesson('xy');
  expect(texts()).toEqual(['ab', 'xy']);

  const undo = remove('ab');
  expect(useEditor.getState().text).toBe('xy');
  remove('xy');
  expect(useEditor.getState().text).toBeNull();

  undo();
  chooseDraft();
  expect(useEditor.getState().text).toBe('ab');
});

test('only a changed exercise offers to bring back its earlier version', () => {
  for (const text of [EXERCISE, EXERCISE]) storeExercise(text);
  expect(noticesNow()).toEqual([]);

  storeExercise(EXERCISE.replace('Which', 'What'));
  expect(exerciseTitle('own-term')).toMatch(/^What/);
  noticesNow()[0]?.buttons?.[0]?.run();
  expect(exerciseTitle('own-term')).toMatch(/^Which/);
});

test('an experiment counts as seen even without an answer, and keeps its best answer', () => {
  const missed = [null, false, true, false].map((isRight) => {
    noteExperiment('sums', isRight);
    expect(useProgress.getState().lessons['sums']?.done).toBe(true);
    return useProgress.getState().missed?.['sums'];
  });
  expect(missed).toEqual([undefined, 1, 0, 0]);
});

test('the 61st custom lesson is listed but not stored, and a stored one can still be replaced', () => {
  const script = [{ id: 'one', say: 'Hello.' }];
  const scene = sceneOf({
    format: 'loom/1',
    id: 'elect',
    title: 'Old',
    seed: 1,
    cluster: { stores: 3 },
    script,
  });
  expect(storeScene(scene).id).toBe('my-elect');

  for (let number = 2; number <= 61; number++) storeScene({ ...scene, id: `lesson-${number}` });
  storeScene({ ...scene, title: 'New' });
  const { scenes, unstored } = useCustomScenes.getState();
  expect(scenes).toHaveLength(61);
  expect(unstored.map(({ id }) => id)).toEqual(['lesson-61']);
  expect(noticesNow().at(-1)?.text).toContain('at most 60');
});
