// The first stage of grading a student's rule: compares it with the right answer on every possible combination of small
// input values (facts), and groups those cases into a table.

import type { Expression } from '../base/expression.ts';
import { filledIn, evaluateRule, type Facts, type FlatRule } from '../base/flat-rule.ts';
import { mistakeWords } from '../projections/topics/wording/expression-mistake-words.ts';
import { checkAnswer, type Exercise, type Fact, type RuleMistakeAdvice } from './exercise.ts';
import { everyCase, mistakeIn, caseIndexOf } from './outcomes.ts';
import type { WrongCase } from './verdict.ts';

/** Compiles one of the exercise's own expressions, which were validated when it was read. */
export function compileExerciseRule(exercise: Exercise, text: string): FlatRule {
  const compiled = checkAnswer(exercise, text);
  if (!compiled.ok)
    throw new Error(`${exercise.name}: ${text}: ${mistakeWords(compiled.problem.mistake)}`);
  return compiled.rule;
}

/**
 * Returns a function that gives the right answer for a case. The students' copy of a custom exercise lists answers only
 * for its sample values, so any other case gives null.
 */
export function rightAnswers(exercise: Exercise): (facts: Facts) => boolean | null {
  const { outcomes } = exercise;
  if (outcomes === undefined) {
    const right = compileExerciseRule(exercise, exercise.answer);
    return (facts) => evaluateRule(right, facts);
  }
  return (facts) => {
    // `answers` has one character per case: `y`, `n`, or `-` if the case cannot occur.
    const outcome = outcomes.answers[caseIndexOf(exercise.facts, facts) ?? -1] ?? '-';
    return outcome === '-' ? null : outcome === 'y';
  };
}

/** Checks whether this combination of inputs can occur in a real cluster. */
export const canOccur = (exercise: Exercise, facts: Facts): boolean =>
  evaluateRule(compileExerciseRule(exercise, exercise.possible), facts);

function combinations(exercise: Exercise, facts: readonly Fact[]): Facts[] {
  const possible = compileExerciseRule(exercise, exercise.possible);
  return everyCase(facts).filter((each) => evaluateRule(possible, each));
}

interface SortedCases {
  readonly all: readonly Facts[];
  /** The test cases in each cell, by row and column. Each list starts with the case closest to the exercise's example. */
  readonly cells: readonly (readonly (readonly Facts[])[])[];
}

const sortedCasesCache = new WeakMap<Exercise, SortedCases>();

function sortedCases(exercise: Exercise): SortedCases {
  const known = sortedCasesCache.get(exercise);
  if (known !== undefined) return known;
  const all = combinations(exercise, exercise.facts)
    .map((facts) => ({ facts, distance: distanceBetween(exercise, facts, exercise.example) }))
    .toSorted((a, b) => a.distance - b.distance)
    .map(({ facts }) => facts);
  const matching = (cases: readonly Facts[], when: string): Facts[] => {
    const rule = compileExerciseRule(exercise, when);
    return cases.filter((facts) => evaluateRule(rule, facts));
  };
  const cells = exercise.table.rows
    .map((row) => matching(all, row.when))
    .map((row) => exercise.table.columns.map((column) => matching(row, column.when)));
  sortedCasesCache.set(exercise, { all, cells });
  return { all, cells };
}

export const smallCases = (exercise: Exercise): readonly Facts[] => sortedCases(exercise).all;

/** Whether the exercise groups its cases into a table. A teacher may omit the table, leaving a single group. */
export const hasKinds = ({ table }: Exercise): boolean =>
  table.rows.length * table.columns.length > 1;

export interface CaseTableCell {
  readonly says: 'yes' | 'no' | 'depends';
  /** A sample case from this cell, to show in the exercise's diagram. */
  readonly example: Facts;
}

/** Evaluates the rule for each cell of the exercise's table of cases. A cell with no possible cases is null. */
export function caseTable(exercise: Exercise, rule: FlatRule): (CaseTableCell | null)[][] {
  return sortedCases(exercise).cells.map((row) =>
    row.map((cases) => {
      const [example] = cases;
      if (example === undefined) return null;
      const first = evaluateRule(rule, example);
      if (cases.some((facts) => evaluateRule(rule, facts) !== first))
        return { says: 'depends', example };
      return { says: first ? 'yes' : 'no', example };
    }),
  );
}

/** Returns the table row and column that these input values belong to. Each is -1 if none matches. */
export function cellOf(exercise: Exercise, facts: Facts): { row: number; column: number } {
  const fits = ({ when }: { when: string }): boolean =>
    evaluateRule(compileExerciseRule(exercise, when), facts);
  return {
    row: exercise.table.rows.findIndex(fits),
    column: exercise.table.columns.findIndex(fits),
  };
}

/** Collects the constants that the rule uses in comparisons or sums. Multipliers are skipped, because they are not thresholds. */
function thresholds(node: Expression): number[] {
  switch (node.type) {
    case 'literal':
      return typeof node.value === 'number' ? [Math.floor(node.value)] : [];
    case 'unary':
      return thresholds(node.operand);
    case 'choice':
      return [node.condition, node.then, node.otherwise].flatMap(thresholds);
    case 'binary':
      return [node.left, node.right]
        .filter((side) => side.type !== 'literal' || !['*', '/'].includes(node.operator))
        .flatMap(thresholds);
    default:
      return [];
  }
}

/** Generates cases around each large constant in the rule, because the small cases never reach those thresholds. */
function casesAtThresholds(exercise: Exercise, rule: FlatRule): Facts[] {
  const large = [...new Set(thresholds(rule.expression))].filter((n) => n > 2 && n < 2 ** 50);
  return large.slice(0, 4).flatMap((n) => {
    const widened = exercise.facts.map((fact) => {
      if (!fact.type.startsWith('number')) return fact;
      return { ...fact, values: [...fact.values.slice(0, 2), n - 1, n, n + 1, n + 3, 2 * n + 1] };
    });
    const count = widened.reduce((product, { values }) => product * values.length, 1);
    return count > 20_000 ? [] : combinations(exercise, widened);
  });
}

/**
 * Values large enough to expose a rule that works only for small numbers, such as `term * 100 + index` or
 * `copies / voters > 0.55`.
 */
const LARGE_VALUES = [1, 2, 5, 6, 9, 11, 999];

const largeCasesCache = new WeakMap<Exercise, readonly Facts[]>();

/** Generates cases with large values. Custom exercises get none, because only their author knows which values are valid. */
function largeCases(exercise: Exercise): readonly Facts[] {
  if (exercise.number === null) return [];
  const widened = exercise.facts.map((fact) => {
    if (!fact.type.startsWith('number')) return fact;
    const others = fact.values.filter((value) => typeof value !== 'number');
    return { ...fact, values: [...others, ...LARGE_VALUES] };
  });
  const cases = largeCasesCache.get(exercise) ?? combinations(exercise, widened);
  largeCasesCache.set(exercise, cases);
  return cases;
}

export interface CaseComparison {
  readonly total: number;
  readonly differing: number;
  /** A case that the rule gets wrong, or null if there is none. */
  readonly wrongCase: WrongCase | null;
}

export function compareOnCases(exercise: Exercise, rule: FlatRule): CaseComparison {
  const rightAnswer = rightAnswers(exercise);
  const differs = (facts: Facts): boolean => rightAnswer(facts) === !evaluateRule(rule, facts);
  const { all, cells } = sortedCases(exercise);
  const groups = hasKinds(exercise)
    ? cells.flat().filter((cases) => cases.length > 0)
    : all.map((each) => [each]);
  const facts =
    all.find(differs) ??
    casesAtThresholds(exercise, rule).find(differs) ??
    largeCases(exercise).find(differs);
  if (facts === undefined) return { total: groups.length, differing: 0, wrongCase: null };
  return {
    total: groups.length,
    differing: Math.max(1, groups.filter((cases) => cases.some(differs)).length),
    wrongCase: { facts, said: evaluateRule(rule, facts), filledIn: filledIn(rule.text, facts) },
  };
}

export function mistakeAt(exercise: Exercise, facts: Facts): RuleMistakeAdvice | null {
  const { mistakes, outcomes } = exercise;
  if (outcomes?.mistakes !== undefined)
    return mistakes[mistakeIn(exercise.facts, outcomes, facts) ?? -1] ?? null;
  const applies = ({ when }: RuleMistakeAdvice) =>
    evaluateRule(compileExerciseRule(exercise, when), facts);
  return mistakes.find(applies) ?? null;
}

/** Measures how different two cases are: numbers contribute their difference, and any other mismatch counts as 1. */
export const distanceBetween = (exercise: Exercise, one: Facts, other: Facts): number =>
  exercise.facts.reduce((sum, { name }) => {
    const a = one[name];
    const b = other[name];
    if (typeof a === 'number' && typeof b === 'number') return sum + Math.abs(a - b);
    return a === b ? sum : sum + 1;
  }, 0);
