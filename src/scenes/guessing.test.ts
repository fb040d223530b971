// Tests the advice that `check` gives when the length or notes of a question's options reveal its answer.

import { expect, test } from 'vitest';
import type { LocalizedText } from '../language/authored.ts';
import { checkScene } from './check-scene.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { readData } from './file-format.ts';

/** A question's options, with the correct one first. Its position is then varied from one question to the next. */
type Question = readonly (LocalizedText | [text: LocalizedText, note: LocalizedText])[];

function stepOf(question: Question, index: number): object {
  const options = question.map((option, i) => {
    const [text, note] = Array.isArray(option) ? option : [option];
    return { id: `o${i}`, text, ...(note && { note }) };
  });
  const ask = {
    question: 'Which?',
    options: index % 2 === 0 ? options : options.toReversed(),
    answer: "now > 0 ? 'o0' : 'o1'",
  };
  return { id: `q${index}`, say: 'So it is.', ask };
}

const LONG = 'The store whose log has every committed entry';
const YES: Question = ['Yes', 'No'];
const LONGER: Question = ['The old leader', 'A learner'];
const NOTE = /^In step q0, only some options have a `note`.*Give every/;

test.each<[string, Question[], RegExp[]]>([
  ['short words', [YES, YES, ['Three', 'One'], ['S1', 'S2']], []],
  ['a bound value', [['{{$theStoreThatLeadsAtFirst}}', 'S2']], []],
  ['a long wrong option', [['S1', 'S2', LONG]], []],
  ['one slightly longer answer', [LONGER], []],
  [
    'even notes',
    [
      [
        ['S1', 'It leads'],
        ['S2', 'It is near'],
      ],
    ],
    [],
  ],
  ['the only note', [[['S1', LONG], 'S2', 'S3']], [NOTE]],
  ['the only missing note', [['S1', ['S2', LONG], ['S3', LONG]]], [NOTE]],
  ['one note of two', [['Yes', ['No', 'It is down']]], [NOTE]],
  ['a long answer', [YES, [LONG, 'Any store']], [/^In step q1.*far the longest/]],
  ['a short answer', [['Nobody', LONG, LONG]], [/far the shortest/]],
  [
    'a long note',
    [
      [
        ['S1', LONG],
        ['S2', 'It is near'],
      ],
    ],
    [/far the longest/],
  ],
  ['a note on a long answer', [[[LONG, 'It leads'], 'S2']], [NOTE, /far the longest/]],
  ['longer answers', [LONGER, YES, LONGER, LONGER], [/longest option gets 3 of 4.*step q2/]],
  ['shorter answers', [LONGER.toReversed(), LONGER.toReversed()], [/shortest option gets 2 of 2/]],
  [
    'a long translation',
    [[{ en: 'S1', zh: '拥有全部日志的那一台' }, 'S2']],
    [/^In the language zh: .*longest/],
  ],
  ['two long languages', [[{ en: LONG, de: LONG }, 'S2']], [/^In step q0.*longest/]],
])('a lesson with %s passes, with the right advice', async (_, questions, advice) => {
  const first = { id: 'first', bind: { $theStoreThatLeadsAtFirst: "leader('r1')" }, say: 'Look.' };
  const read = readData(SCENE_FILE, {
    format: 'loom/1',
    id: 'mine',
    title: 'Mine',
    seed: 1,
    cluster: { stores: 1 },
    script: [first, ...questions.map(stepOf)],
  });
  if (!read.ok) throw new Error(read.problem.message);
  const findings = await checkScene(read.scene);
  expect(findings.filter(({ ok }) => !ok)).toEqual([]);
  expect(findings.filter(({ isAdvice }) => isAdvice).map(({ says }) => says)).toEqual(
    advice.map((words) => expect.stringMatching(words)),
  );
});
