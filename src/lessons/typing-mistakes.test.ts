// Tests that a mistake in a teacher's YAML is never silently misread, and that its error message names the real cause.

import { expect, test } from 'vitest';
import { assignmentFormat } from '../grading/assignment.ts';
import { EXPERIMENT_FILE } from '../experiments/experiment-file.ts';
import { readText } from '../scenes/format-text.ts';
import { readSceneText } from '../scenes/scene-yaml.ts';
import { LIBRARY } from './library.ts';

const LESSON = `format: loom/1
id: mine
title: Who leads?
seed: 1
cluster: { stores: 3 }
steer:
  - latency: { from: s1, to: s2, ms: 40 }
script:
  - id: write
    do: put ann 1
    until: now - 5 >= 0
    say: The write is on its way.
`;

const experiment = (values: string): string => `format: loom-experiment/1
id: mine
title: Who leads?
question: How long does it take?
cluster: { stores: 1 }
vary:
  $n: ${values}
seeds: 2
script:
  - until: 1s
measure:
  time: now
`;

const assignment = (task: string): string =>
  `format: loom-assignment/1\nid: week\ntitle: Week\ntasks:\n  - ${task}\n`;

const reasonOf = (read: { readonly ok: boolean; readonly reason?: string }): string =>
  read.reason ?? 'It was accepted.';

test.each([
  ['title: Who leads?', 'title:', 'title: is empty. Fill it in.'],
  ['do: put ann 1', 'do:', 'do: is empty. Fill it in.'],
  ['ms: 40', 'ms: 1,500', '`1,500` is read as two numbers'],
  ['now - 5', 'now – 5', 'Write `-` instead of `–`.'],
  ['now - 5', 'now −5', 'Write `-` instead of `−`.'],
  ['>= 0', '≥ 0', 'Write `>=` instead of `≥`.'],
])(
  'a lesson with “%s” mistyped as “%s” is rejected with the real cause',
  (right, typed, reason) => {
    expect(readSceneText(LESSON).ok).toBe(true);
    expect(reasonOf(readSceneText(LESSON.replace(right, typed)))).toContain(reason);
  },
);

test('the error for an empty file does not blame a field', () => {
  expect(reasonOf(readSceneText(''))).toMatch(/^This is not a scene/);
});

test.each([
  ['[10, 50, 1,500]', '1,500'],
  ['[0,5, 1,2]', '0,5'],
  ['[1,000]', '1,000'],
])('a comma inside a number in %s does not split it into two values', (values, number) => {
  expect(reasonOf(readText(EXPERIMENT_FILE, experiment(values)))).toContain(
    `Line 7: \`${number}\` is read as two numbers`,
  );
});

test.each(['[1,2,3]', '[0,100,200]', '[1, 2.5, 1500]', '[1,2,3,\n    4,5,6]'])(
  'the list %j is parsed as written',
  (values) => {
    const read = readText(EXPERIMENT_FILE, experiment(values));
    expect(read.ok && read.experiment.file.vary).toEqual({ $n: JSON.parse(values) });
  },
);

test.each(['lesson', 'challenge', 'rule', 'experiment'])(
  'an empty %s is reported as empty',
  (kind) => {
    expect(reasonOf(readText(assignmentFormat(LIBRARY), assignment(`${kind}:`)))).toContain(
      `tasks[0].${kind}: is empty. Fill it in.`,
    );
  },
);

test('the error for a task named by its title suggests its id', () => {
  expect(
    reasonOf(readText(assignmentFormat(LIBRARY), assignment('lesson: Who can be elected'))),
  ).toContain('Did you mean who-can-win?');
});
