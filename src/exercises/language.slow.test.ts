// Tests that the user's language changes only the wording of a rule's verdict, not the verdict itself.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { mistakeWords } from '../projections/topics/wording/expression-mistake-words.ts';
import { RULE_ANSWERS } from '../testing/fixtures/rule-answers.ts';
import { inScrambled } from '../testing/scrambled-language.ts';
import { builtInExercises, findExercise } from './catalog.ts';
import { checkExercise } from './check-exercise.ts';
import { EXERCISE_FILE } from './exercise-file.ts';
import { readText } from '../scenes/format-text.ts';
import { judgeRule } from './referee.ts';
import type { RuleVerdict } from './verdict.ts';
import { everyNth, isWholeMatrix } from '../testing/harness/whole-matrix.ts';

async function verdictOn(name: string, text: string): Promise<RuleVerdict> {
  const result = await judgeRule(must(findExercise(name), name), text);
  if (!result.ok) throw new Error(mistakeWords(result.problem.mistake));
  return result.verdict;
}

const factsOf = ({ kind, wrongCase, story: reproduction, progress }: RuleVerdict) => ({
  kind,
  wrongCase,
  cases: progress.cases,
  scenarios: progress.scenes.map(({ outcome }) => outcome),
  storms: progress.storms,
  reproduction: reproduction && {
    recording: reproduction.recording,
    hash: reproduction.hash,
    decisions: reproduction.decisions,
    steps: reproduction.steps.map(({ at, records, kind }) => ({ at, records, kind })),
  },
});

const answers = everyNth(3, builtInExercises()).flatMap(({ name, answer }) => {
  const unsafe = RULE_ANSWERS.find(({ exercise, kind }) => exercise === name && kind === 'unsafe');
  return [
    // Check correct answers only in the full test suite, because each has to pass every randomized fault test, which is
    // slow.
    ...(isWholeMatrix ? [{ name, kind: 'right', text: answer }] : []),
    { name, kind: 'unsafe', text: must(unsafe, 'an unsafe answer').text },
  ];
});

test.each(answers)(
  '$name: the verdict $kind is the same in any language',
  async ({ name, kind, text }) => {
    const english = await verdictOn(name, text);
    const scrambled = await inScrambled(() => verdictOn(name, text));
    expect(english.kind).toBe(kind);
    expect(factsOf(scrambled)).toEqual(factsOf(english));
    expect(scrambled.headline).not.toBe(english.headline);
  },
  120_000,
);

test('in any language, a teacher’s scenario may time out but may not contain an invalid line', async () => {
  const text = `format: loom-rule/1
name: mine
title: Mine
rule: accept
answer: senderTerm >= myTerm
scenes:
  - { title: In vain, script: "wait until {false} within 100ms" }
  - { title: A typo, script: "kil s1" }`;
  const [inVain, typo] = await inScrambled(() => {
    const read = readText(EXERCISE_FILE, text);
    if (!read.ok) throw new Error(read.reason);
    return checkExercise(read);
  });
  expect([inVain?.ok, typo?.ok]).toEqual([true, false]);
}, 120_000);
