// Tests reading a script into a lesson: its steps, its texts, and the lines that its errors name.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { authoredTexts, stepWords } from './scene-words.ts';
import { readSceneLink, sceneFragment } from './scene-link.ts';
import { onLines, readSceneText, writeSceneText } from './scene-yaml.ts';
import { typosOf } from './scene-typos.ts';
import type { Scene } from './scene-format.ts';
import { isUntitled } from './story-source.ts';
import { storyStepAt } from './story-text.ts';

function lessonOf(...lines: string[]): Scene {
  const read = readSceneText(lines.join('\n'));
  if (!read.ok) throw new Error(read.reason);
  return read.scene;
}

const refusalOf = (...lines: string[]): string | null => {
  const read = readSceneText(lines.join('\n'));
  return read.ok ? null : read.reason;
};

const stepsOf = (...lines: string[]) => parse(writeSceneText(lessonOf(...lines))).script;

test('each say ends a step, and a step that a viewer should see comes after an opening', () => {
  const lines = ['title A write', 'stores 5', 'put a 1', 'say One.', 'kill leader', 'get a'];
  const scene = lessonOf(...lines, "expect key('a').value == 1", 'say Two.');
  expect(parse(writeSceneText(scene))).toEqual({
    format: 'loom/2',
    id: 'a-write',
    title: 'A write',
    edition: 7,
    api: 'raw',
    manualTime: false,
    seed: 1,
    cluster: { stores: 5 },
    script: [
      { id: 'step-1', title: 'A write' },
      { id: 'step-2', do: 'put a 1', say: 'One.' },
      { id: 'step-3', do: ['kill leader', 'get a'], expect: "key('a').value == 1", say: 'Two.' },
    ],
  });
  expect(isUntitled(scene)).toBe(false);
});

test('a story that begins with a sentence needs no opening, and what it hides first is its setup', () => {
  const scene = lessonOf('hide', 'put a 1', 'show', 'say Ready.', 'get a');
  expect(scene.setup).toEqual(['put a 1']);
  expect(scene.script.map((step) => [step.do, step.say])).toEqual([
    [[], 'Ready.'],
    [['get a'], null],
  ]);
  expect(isUntitled(scene)).toBe(true);
});

test('without say, each command is a step with its waits, and a race stays together', () => {
  const steps = stepsOf('put a 1', 'regions', 'kill s1', 'wait 2s', 'put a 2 &', 'c2: get a');
  expect(steps.map((step: { do?: unknown }) => step.do)).toEqual([
    undefined,
    'put a 1',
    ['kill s1', 'wait 2s'],
    ['put a 2 &', 'c2: get a'],
  ]);
});

test('expect, hide and a point with an expression keep their place between the commands', () => {
  const lines = ['point leader', 'kill leader', 'expect now > 0', 'hide', 'wait 9s', 'show'];
  expect(stepsOf('say A.', ...lines, 'get a', 'say B.', 'expect true # a comment')[1]).toEqual({
    id: 'step-2',
    do: ['point store:{leader()}', ...lines.slice(1), 'get a'],
    expect: 'true',
    say: 'B.',
  });
});

test('a view lasts, a point does not, and a later title begins a chapter', () => {
  const lines = ['put a 1', 'point a s2 c1', 'say A.', 'title Next', 'view keys a', 'say B.'];
  expect(stepsOf('view logs', ...lines, 'say C.')).toMatchObject([
    { picture: 'logs' },
    { picture: 'logs', highlight: ['key:a', 'store:s2', 'client:c1'] },
    { picture: 'bank', keys: ['a'], chapter: 'Next' },
    { picture: 'bank', keys: ['a'], say: 'C.' },
  ]);
});

test('a script is read as a chat, a web page or a word processor leaves it', () => {
  const pasted = ['```loom', 'Say: All\u00A0is\u00A0well.', 'expect key(‘a’).value == null', '```'];
  expect(stepsOf(...pasted)).toEqual([
    { id: 'step-1', expect: "key('a').value == null", say: 'All is well.' },
  ]);
});

test('two stories whose titles are not in English get different ids', () => {
  const [one, other] = ['Raft 选举', 'Raft 日志'].map((title) =>
    lessonOf(`title ${title}`, 'say A'),
  );
  expect(one?.id).not.toBe(other?.id);
});

test.each([
  [['put a 1', 'say'], 'Line 2: say needs more on its line'],
  [['say A.', 'show'], 'Line 2: Nothing is hidden here.'],
  [['hide', 'put a 1', 'say A.'], 'Line 3: An earlier hide has not ended.'],
  [['say A.', '', 'kill s9', 'say B.'], 'Line 3: There is no store s9'],
  [['hide', 'putt a 1', 'show', 'say A.'], 'Line 2: '],
  [['put a 1', 'expect key(', 'get a', 'say A.'], 'Line 2: '],
  [['put a 1', 'say A.', 'expect nonsense'], 'Line 3: '],
  [['say A.', 'view log'], 'Line 2: A story has no view `log`. Did you mean `logs`?'],
  [['say A.', 'view keys'], 'Line 2: The view keys needs 1 to 4 keys'],
  [['put a 1', 'point b', 'say A.'], 'Line 2: There is no `b` to highlight.'],
  [['put a 1', 'point store:{leadr()}', 'say A.'], 'Line 2: '],
  [['say A.', 'edition 6'], 'Line 2: edition belongs in the header.'],
  [['say A.', `say ${'x'.repeat(401)}`], 'Line 2: This sentence has 401 characters'],
  [Array.from({ length: 61 }, () => 'say A.'), 'Line 61: A story has at most 60 steps'],
  [[...Array.from({ length: 61 }, () => 'get a'), 'say A.'], 'Line 61: A step has at most 60'],
  [['say A.', `put a ${'x'.repeat(4000)}`], 'Line 2: This line of a story may have at most 4000'],
  [['title Nothing', 'stores 3'], 'This script has nothing to show.'],
])('mistake %# is refused at its line', (lines, reason) => {
  expect(refusalOf(...lines)).toContain(reason);
});

test('the editor finds a warning’s line, and the step at the cursor', () => {
  const text = "say A.\nput a 1\nexpect key('a').valeu != 2\nget a\nsay B.";
  expect(onLines(typosOf(lessonOf(text)), text).map(({ line }) => line)).toEqual([3]);
  expect([1, 2, 5].map((line) => storyStepAt(text, line))).toEqual([1, 2, 2]);
});

const PIECES = [
  '{',
  '}',
  '{{$a}}',
  '[a](store:s9)',
  ' # ',
  ': ',
  '"',
  "'",
  '<b>',
  '中文',
  '\\',
  '$&',
];
const sentence = fc
  .array(fc.constantFrom(...PIECES, "{{'{'}}", 'format: x', '- ', 'a', 'null'), { minLength: 1 })
  .map((pieces) => pieces.join('').trim().slice(0, 80).trim());

test('whatever follows say and title stays text, in the lesson, its YAML and its link', async () => {
  const property = fc.property(sentence, (text) => {
    const scene = lessonOf(`title ${text}`, 'put a 1', `say ${text}`, `title ${text}`, 'say B.');
    const yaml = writeSceneText(scene);
    expect(parse(yaml).script[1].say).toBe(text);
    const linked = readSceneLink(sceneFragment(scene));
    expect(readSceneText(yaml)).toMatchObject({ ok: true, cuts: [] });
    for (const copy of [scene, lessonOf(yaml), linked.ok ? linked.scene : null]) {
      const [opening, told, chapter] = (copy?.script ?? []).map((step) =>
        stepWords(scene, { texts: authoredTexts(step), bound: { $a: 1 } }),
      );
      expect([copy?.title, opening?.title, told?.say, chapter?.title]).toEqual(Array(4).fill(text));
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});
