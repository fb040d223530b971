// Tests the credit that a run through a lesson earns.

import { expect, test } from 'vitest';
import { elect } from '../../../lessons/scenes/elect.ts';
import { SCENE_FILE } from '../../../scenes/scene-reader.ts';
import { readData } from '../../../scenes/file-format.ts';
import type { StepDone } from '../../../scenes/scene-run.ts';
import { hasReachedEnd, missesOf, NEW_RUN, runAfter, type RunState } from './lesson-run.ts';

const read = readData(SCENE_FILE, elect);
if (!read.ok) throw new Error(read.problem.message);
const { scene } = read;

const RIGHT: Readonly<Record<string, string>> = { 'runs-out': 'not-yet', leads: 'one' };

/** The lesson's state when paused after `count` steps. Its questions are steps 3 and 5 of 6. */
const at = (count: number, answers: RunState['answers'] = {}): RunState => ({
  scene,
  answers,
  phase: 'standing',
  steps: scene.script
    .slice(0, count)
    .map(({ id }) => ({ id, answer: RIGHT[id] ?? null }) as StepDone),
});

const WRONG = { 'runs-out': 'at-once' };
const HALF = { 'runs-out': 'not-yet' };

test.each<[string, RunState[], boolean, number | null]>([
  ['right first answers', [at(1), at(3, HALF), at(6, RIGHT)], true, 0],
  ['a wrong answer', [at(1), at(3, WRONG), at(6, { ...RIGHT, ...WRONG })], true, 1],
  ['“show me”', [at(1), at(6, { 'runs-out': null, leads: null })], true, 2],
  ['answering again after Back', [at(1), at(3, WRONG), at(1, WRONG), at(6, RIGHT)], true, 1],
  ['leaving in the middle', [at(1), at(4, HALF)], false, null],
  ['leaving after the last question', [at(1), at(5, RIGHT)], false, 0],
  ['a link to the last step', [at(6)], false, null],
  ['a link past a question', [at(4), at(6, { leads: 'one' })], true, null],
  ['a link past a question, and Back to it', [at(4), at(1), at(6, RIGHT)], true, null],
  ['a reload after a right answer', [at(1), at(3, HALF), at(3), at(6, { leads: 'one' })], true, 0],
  ['a reload after a wrong answer', [at(1), at(3, WRONG), at(1), at(6, RIGHT)], true, 1],
])('%s', (_, states, isSeen, misses) => {
  const run = states.reduce(runAfter, NEW_RUN);
  const last = states.at(-1) ?? at(0);
  expect([hasReachedEnd(run, last), missesOf(run, last)]).toEqual([isSeen, misses]);
});
