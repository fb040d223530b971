// Tests the library of what a user stores: custom exercises and progress.

import { afterAll, expect, test, vi } from 'vitest';
import { pageGlobals } from '../../../testing/harness/fakes/page-globals.ts';
import { EXERCISE } from '../../../testing/release/authored.ts';

// Install the fake globals first, because the state stores read localStorage when they are imported.
for (const [name, value] of Object.entries(pageGlobals())) vi.stubGlobal(name, value);
afterAll(() => vi.unstubAllGlobals());
const { noticesNow } = await import('../../platform/notices.ts');
const { exerciseTitle, storeExercise } = await import('./custom-exercises.ts');
const { noteExperiment, useProgress } = await import('./progress.ts');

test('an exercise with the name of a different one keeps that one under another name', () => {
  for (const text of [EXERCISE, EXERCISE]) storeExercise(text);
  expect(noticesNow()).toEqual([]);

  const changed = EXERCISE.replace('Which', 'What');
  storeExercise(changed);
  expect(exerciseTitle('own-term')).toMatch(/^What/);
  expect(exerciseTitle('own-term-older-1')).toMatch(/^Which/);
  noticesNow()[0]?.buttons?.[0]?.run();
  expect(exerciseTitle('own-term')).toMatch(/^Which/);
  expect(exerciseTitle('own-term-older-1')).toBeNull();
});

test('an experiment counts as seen even without an answer, and keeps its best answer', () => {
  const missed = [null, false, true, false].map((isRight) => {
    noteExperiment('sums', isRight);
    expect(useProgress.getState().lessons['sums']?.done).toBe(true);
    return useProgress.getState().missed?.['sums'];
  });
  expect(missed).toEqual([undefined, 1, 0, 0]);
});
