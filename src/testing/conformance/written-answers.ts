// Runs the conformance cases against answers to the rule exercises. For example, LOOM_ANSWER=2 replaces each exercise's
// rule with its second correct answer.

import { must } from '../../base/assert.ts';
import { builtInExercises } from '../../exercises/catalog.ts';
import { writtenEntry } from '../../tikv/rules/written-rules.ts';
import { RULE_ANSWERS } from '../fixtures/rule-answers.ts';

const which = process.env.LOOM_ANSWER;

export const ANSWERS: readonly (readonly [rule: string, text: string])[] =
  which === undefined
    ? []
    : builtInExercises().map(({ name, rule }) => {
        const rights = RULE_ANSWERS.filter((row) => row.exercise === name && row.kind === 'right');
        return [rule, must(rights[Number(which) - 1], `right answer ${which}`).text];
      });

/** The exercise answers, as rule overrides. They go in a node's `broken` list, which holds all overrides, even correct ones. */
export const WRITTEN: readonly string[] = ANSWERS.map(([rule, text]) => writtenEntry(rule, text));
