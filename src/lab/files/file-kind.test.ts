// Tests guessing a file's kind, above all where the file is damaged or resembles another kind.

import { expect, test } from 'vitest';
import { SAMPLE_FILES } from '../../testing/sample-files.ts';
import { fileKindOf } from './file-kind.ts';
import { kindProblem } from './wrong-kind.ts';

test.each(Object.entries(SAMPLE_FILES))('a file of the kind %s is recognized', (kind, { text }) => {
  expect(fileKindOf(text)).toBe(kind);
  expect(fileKindOf(`\uFEFF\r\n${text.replaceAll('\n', '\r\n')}`)).toBe(kind);
});

test.each([
  ['puzzle', 'fromat: loom-puzzle/1'],
  ['puzzle', 'format: Loom-Puzzle'],
  ['puzzle', 'format: loom-puzle/1\nid: a\nschedule: r1(x) w2(x)'],
  ['puzzle', '---\n  # Mine\n  format: “loom-puzzle/7”'],
  ['experiment', 'format: loom-experiment/1\nscript: []'],
  ['lesson', 'id: loom-puzzle\nscript: []'],
  ['lesson', '{ id: a, script: [{ say: "}, tasks: 1" }] }'],
  ['schedule', 'Schedule: r1(x) w2(x)'],
  ['schedule', 'Show that this is serializable:\nr1(x) w2(x)'],
  ['schedule', 'T1:read(x)\ncommit'],
  ['script', 'title A story\nsay "r1(x) w2(x)" loses: nothing'],
  ['script', 'kil s1\nput ann 1'],
  ['script', 'edition: 3\nPUT ann 1\nGET ann'],
  ['film', "import { a } from './a.ts';\nexport const film = a;\ntest('a', a);"],
  ['unknown', 'Put this file away.\nIt is only a note.\nNothing here runs.'],
  ['unknown', 'Ann Lee\nJoe Park'],
  ['unknown', 'title: Mine\nseed: 1\nminutes: 3'],
  ['unknown', ''],
])('it seems to be a %s: %j', (kind, text) => expect(fileKindOf(text)).toBe(kind));

test('a file of the right kind is left to its reader, even if its format is too new', () => {
  expect(kindProblem('format: loom-puzzle/7', ['puzzle'])).toBeNull();
});

test('a recording that was cut before its format is not told to add one', () => {
  expect(kindProblem('{"cluster":{},"commands":[{"at":1}', ['recording'])).toBeNull();
  expect(kindProblem('{"cluster":{},"commands":[]}', ['recording'])).toContain(
    '`"format": "loom-recording/1",`',
  );
});

test.each([
  ['puzzle', 'loom/2', 'loom-puzzle/1'],
  ['experiment', 'loom/2', 'loom-experiment/1'],
  ['exercise', 'loom/1', 'loom-rule/1'],
  ['assignment', 'loom/2', 'loom-assignment/1'],
  ['lesson', 'loom-puzzle/1', 'loom/2'],
] as const)('a file of the kind %s that says %s is told to say %s', (kind, wrong, right) => {
  const text = SAMPLE_FILES[kind].text.replace(right, wrong);
  expect(fileKindOf(text)).toBe(kind);
  for (const taken of [kind, 'lesson'] as const)
    expect(kindProblem(text, [taken])).toContain(
      `Its \`format\` line is for another kind of file. Write \`format: ${right}\` instead.`,
    );
});

test.each(['seeds: 1', 'rule: vote', 'schedule: r1(x)', 'tasks: []'])(
  'a lesson with the stray field `%s` is still a lesson',
  (field) => expect(kindProblem(`${SAMPLE_FILES.lesson.text}\n${field}`, ['lesson'])).toBeNull(),
);
