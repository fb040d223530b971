// The picture at a story's deciding step shows the very facts that the rule was asked about.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { findExercise } from './catalog.ts';
import { judgeRule } from './referee.ts';
import { storyPictures } from './story-pictures.ts';

async function picturesOf(name: string, text: string) {
  const exercise = must(findExercise(name), 'an exercise');
  const judged = await judgeRule(exercise, text);
  const story = must(judged.ok ? judged.verdict.story : null, 'a story');
  const steps = await storyPictures(exercise, story);
  const { rows, decision } = must(
    steps.findLast((step) => step.decision),
    'a deciding step',
  );
  return { rows, facts: must(decision, 'a decision').facts };
}

test('a wrong vote is shown between the candidate’s log and the voter’s', async () => {
  const { rows, facts } = await picturesOf('vote', 'index >= myIndex');
  const [candidate, voter, other] = rows;
  expect(candidate).toMatchObject({ role: 'candidate', head: 'Without joe' });
  expect(candidate?.cells.at(-1)).toMatchObject({
    ...{ index: facts['index'], when: `term ${facts['term']}` },
    look: 'open',
  });
  expect(voter?.cells.at(-1)).toMatchObject({
    ...{ index: facts['myIndex'], when: `term ${facts['myTerm']}` },
    ...{ what: 'joe = 30', look: 'confirmed' },
  });
  expect(other?.role).toBe('down');
});

test('a missed conflict has the same timestamps in its facts and in its transactions', async () => {
  const { rows, facts } = await picturesOf('conflict', 'theirStart > myStart');
  const times = rows
    .filter(({ isClient }) => isClient)
    .map(({ cells }) => cells.map(({ when }) => when).filter((when) => when.startsWith('at ')));
  expect(times.slice(-2)).toEqual([
    [`at ${facts['theirStart']}`, `at ${facts['theirCommit']}`],
    [`at ${facts['myStart']}`],
  ]);
});
