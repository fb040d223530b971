// Tests that a link to a step or question that no longer exists opens the lesson at the nearest one.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { stepsAt } from './scene-places.ts';

test('a place beyond the end of a lesson is its last step or question', () => {
  const scene = must(LIBRARY.revisions('figure-8').at(-1), 'the lesson');
  const lastQuestion = scene.script.findLastIndex(({ ask }) => ask !== null);
  expect(stepsAt(scene, { step: 99 })).toBe(scene.script.length);
  expect(stepsAt(scene, { question: 99 })).toBe(lastQuestion);
  const unasked = { ...scene, script: scene.script.map((step) => ({ ...step, ask: null })) };
  expect(stepsAt(unasked, { question: 1 })).toBe(1);
});
