// Tests parsing a rule exercise's file, and the feedback that the file defines for wrong answers.

import { expect, test } from 'vitest';
import { compareOnCases, compileExerciseRule } from './cases.ts';
import { EXERCISE_FILE } from './exercise-file.ts';
import { readData } from '../scenes/file-format.ts';
import { differsFinding } from './verdict-words.ts';

const FIELDS = {
  format: 'loom-rule/1',
  name: 'newer',
  title: 'Is the snapshot newer?',
  rule: 'raft/snapshot-newer',
  facts: { index: 'its index', committed: { about: 'your commit index', values: [2] } },
  answer: 'index >= committed',
};
const read = (fields: object) => readData(EXERCISE_FILE, { ...FIELDS, ...fields });

test('an exercise gets its file’s values, table and scenarios, or their defaults', () => {
  const config = { 'disk.fsync': 7 };
  const columns = [{ label: 'any', when: 'true' }];
  const scenes = [
    { title: 'A', script: 'kill s1' },
    { title: 'B', script: [{ caption: 'S5\ndies.' }, 'kill s5'], stores: 5, config },
  ];
  const table = { rows: { old: 'index < 2' }, columns };
  expect(read({ scenes, table, wrong: ['true'] })).toMatchObject({
    right: [],
    wrong: ['true'],
    exercise: {
      facts: [{ values: [0, 1, 2, 3, 4] }, { values: [2] }],
      table: { rows: [{ label: 'old', when: 'index < 2' }], columns },
      scenes: [{ stores: 3 }, { stores: 5, settings: config, script: '# S5 dies.\nkill s5' }],
    },
  });
});

test.each([
  ['name', { name: 'vote' }],
  ['facts.index', { facts: { index: { about: 'its index', values: [1, null] } } }],
  ['possible', { possible: 'index > 4' }],
  ['answer', { possible: 'index > 1' }],
  ['wrong.1', { wrong: ['true', 'term > 1'] }],
  ['scenes.0.config', { scenes: [{ title: 'A', script: 'heal', config: { nothing: 1 } }] }],
])('a mistake is reported at %s', (place, fields) => {
  const refused = read(fields);
  expect(refused.ok || refused.problem.path.join('.')).toBe(place);
});

test('a rule that differs gets its case, both answers, and the advice for that case', () => {
  const file = read({
    mistakes: [1, 2, 3].map((n) => ({ when: `index == ${n}`, cost: `Cost ${n}.`, think: `${n}?` })),
  });
  if (!file.ok) throw new Error(file.reason);
  const rule = compileExerciseRule(file.exercise, 'index > committed');
  const found = differsFinding(file.exercise, rule, compareOnCases(file.exercise, rule).wrongCase!);
  expect(found).toMatchObject({ kind: 'differs', think: '2?' });
  expect(found.text).toMatch(/index = 2, committed = 2.*rule says no.*Raft says yes\. Cost 2/);
});
