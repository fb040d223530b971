// Tests a question's `answer` field, which is either an option's id or an expression.

import { expect, test } from 'vitest';
import { checkScene } from './check-scene.ts';
import { forStudents } from './for-students.ts';
import { playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import { writeScene } from './scene-reader.ts';
import { readSceneText, writeSceneText } from './scene-yaml.ts';

const lesson = (id: string, ...answers: string[]): string => `format: loom/1
id: mine
title: Mine
seed: 1
cluster: { stores: 2 }
script:
  - { id: first, say: Look. }
${answers
  .map(
    (answer, i) => `  - id: q${i}
    say: So it is.
    ask:
      question: Which?
      options: [{ id: other, text: That }, { id: ${id}, text: This }]
      answer: ${answer}`,
  )
  .join('\n')}`;

function sceneOf(text: string): Scene {
  const read = readSceneText(text);
  if (!read.ok) throw new Error(read.reason);
  return read.scene;
}

const lastStep = async (scene: Scene) => (await playScene(scene)).steps.at(-1);

test.each(['yes', 'no', 'true', 'false', '0', '2', '1-2', 'two-stores', 's1', 'now', 'leader'])(
  'the id %s is an answer, with or without quotes',
  async (id) => {
    const scene = sceneOf(lesson(id, id));
    expect(await lastStep(scene)).toMatchObject({ answer: id });
    for (const answer of [`'${id}'`, `"'${id}'"`])
      expect(sceneOf(lesson(`"${id}"`, answer))).toEqual(scene);
    expect(sceneOf(writeSceneText(scene))).toEqual(scene);
  },
);

test.each([
  ['2', 'stores().length'],
  ['true', 'now > 0'],
])('the option %s is selected by the expression %s', async (id, answer) => {
  expect(await lastStep(sceneOf(lesson(id, answer)))).toMatchObject({ answer: id });
});

test('a withheld answer does not become the option null', async () => {
  const copy = forStudents(sceneOf(lesson('"null"', 'other')), 'hidden');
  expect(await lastStep(sceneOf(writeScene(copy)))).toMatchObject({ ok: true, answer: null });
});

test.each(['yse', 'Yes', 'true', '1', 's2', 'two-store', 'This one'])(
  'the answer %s is rejected with the list of options',
  (answer) => {
    expect(() => sceneOf(lesson('yes', answer))).toThrow(/^Line 13.*an option: other, yes\.$/);
  },
);

test.each([
  [['yes'], []],
  [['yes', 'other', 'yes'], []],
  [['other', 'other'], ['option 1 gets 2 of 2']],
  [['yes', 'other', 'yes', `"now > 0 ? 'yes' : 'other'"`], ['option 2 gets 3 of 4']],
])('the answers %j get the advice %j, and pass', async (answers, advice) => {
  const findings = await checkScene(sceneOf(lesson('yes', ...answers)));
  expect(findings.filter(({ ok }) => !ok)).toEqual([]);
  expect(findings.filter(({ isAdvice }) => isAdvice).map(({ says }) => says)).toEqual(
    advice.map((words) => expect.stringContaining(words)),
  );
});
