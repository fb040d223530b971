// Runs the conformance cases against answers to the rule exercises. For example, LOOM_ANSWER=2 replaces each exercise's
// rule with its second correct answer.

import { must } from '../../base/assert.ts';
import { builtInExercises } from '../../exercises/catalog.ts';
import { writtenEntry } from '../../tikv/rules/written-rules.ts';
import { RULE_ANSWERS } from '../fixtures/rule-answers.ts';

const answerNumber = process.env.LOOM_ANSWER;

export const ANSWERS: readonly (readonly [rule: string, text: string])[] =
  answerNumber === undefined
    ? []
    : builtInExercises().map(({ name, rule }) => {
        const correct = RULE_ANSWERS.filter((row) => row.exercise === name && row.kind === 'right');
        return [rule, must(correct[Number(answerNumber) - 1], `right answer ${answerNumber}`).text];
      });

/** The exercise answers, as rule overrides. They go in a node's `broken` list, which holds all overrides, even correct ones. */
export const WRITTEN: readonly string[] = ANSWERS.map(([rule, text]) => writtenEntry(rule, text));
