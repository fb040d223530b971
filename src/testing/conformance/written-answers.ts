// With LOOM_ANSWER=2, the outside cases run on the second right answer to each of the ten rule exercises.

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

/** For a node's list of rules that are switched off. */
export const WRITTEN: readonly string[] = ANSWERS.map(([rule, text]) => writtenEntry(rule, text));
