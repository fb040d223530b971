// The referee's first stage: every small combination of facts that can occur, and the table that sorts them into kinds.

import type { Expression } from '../base/expression.ts';
import { filledIn, ruleSays, type Facts, type FlatRule } from '../base/flat-rule.ts';
import { checkAnswer, type Exercise, type Fact, type Mistake } from './exercise.ts';
import type { WrongCase } from './verdict.ts';

/** One of the exercise's own expressions, which were checked when it was read. */
export function ownRule(exercise: Exercise, text: string): FlatRule {
  const compiled = checkAnswer(exercise, text);
  if (!compiled.ok) throw new Error(`${exercise.name}: ${text}: ${compiled.problem.message}`);
  return compiled.rule;
}

/** Whether a cluster can ever ask the rule about these facts. */
export const canOccur = (exercise: Exercise, facts: Facts): boolean =>
  ruleSays(ownRule(exercise, exercise.possible), facts);

function combinations(exercise: Exercise, facts: readonly Fact[]): Facts[] {
  const possible = ownRule(exercise, exercise.possible);
  let cases: Facts[] = [{}];
  for (const { name, values } of facts)
    cases = cases.flatMap((known) => values.map((value) => ({ ...known, [name]: value })));
  return cases.filter((each) => ruleSays(possible, each));
}

interface Sorted {
  readonly all: readonly Facts[];
  /** By row and column, each with the case nearest to the exercise's example first. */
  readonly cells: readonly (readonly (readonly Facts[])[])[];
}

const sorted = new WeakMap<Exercise, Sorted>();

function sortedCases(exercise: Exercise): Sorted {
  const known = sorted.get(exercise);
  if (known !== undefined) return known;
  const distance = (facts: Facts): number =>
    exercise.facts.reduce((sum, { name }) => {
      const [a, b] = [facts[name], exercise.example[name]];
      return sum + (typeof a === 'number' && typeof b === 'number' ? Math.abs(a - b) : +(a !== b));
    }, 0);
  const all = combinations(exercise, exercise.facts)
    .map((facts) => ({ facts, far: distance(facts) }))
    .toSorted((a, b) => a.far - b.far)
    .map(({ facts }) => facts);
  const among = (cases: readonly Facts[], when: string): Facts[] => {
    const rule = ownRule(exercise, when);
    return cases.filter((facts) => ruleSays(rule, facts));
  };
  const cells = exercise.table.rows
    .map((row) => among(all, row.when))
    .map((row) => exercise.table.columns.map((column) => among(row, column.when)));
  sorted.set(exercise, { all, cells });
  return { all, cells };
}

export const smallCases = (exercise: Exercise): readonly Facts[] => sortedCases(exercise).all;

export interface Cell {
  readonly says: 'yes' | 'no' | 'depends';
  /** A case of this kind, to load into the picture. */
  readonly example: Facts;
}

/** What the rule says to each kind of case, by row and column. A kind that cannot occur is null. */
export function caseTable(exercise: Exercise, rule: FlatRule): (Cell | null)[][] {
  return sortedCases(exercise).cells.map((row) =>
    row.map((cases) => {
      const [example] = cases;
      if (example === undefined) return null;
      const first = ruleSays(rule, example);
      const isMixed = cases.some((facts) => ruleSays(rule, facts) !== first);
      return { says: isMixed ? 'depends' : first ? 'yes' : 'no', example };
    }),
  );
}

/** The row and column that these facts belong to. Each is -1 if none fits. */
export function cellOf(exercise: Exercise, facts: Facts): { row: number; column: number } {
  const fits = ({ when }: { when: string }): boolean => ruleSays(ownRule(exercise, when), facts);
  return {
    row: exercise.table.rows.findIndex(fits),
    column: exercise.table.columns.findIndex(fits),
  };
}

/** The numbers that the rule compares with or adds. A factor is only a way to weigh one fact above another. */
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

/** Cases around each large number in the rule, which the small ones never reach. */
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

export interface Compared {
  readonly total: number;
  readonly differing: number;
  /** Null if the rule agrees with the right one on every case. */
  readonly wrongCase: WrongCase | null;
}

export function compareOnCases(exercise: Exercise, rule: FlatRule): Compared {
  const right = ownRule(exercise, exercise.answer);
  const differs = (facts: Facts): boolean => ruleSays(rule, facts) !== ruleSays(right, facts);
  const { all, cells } = sortedCases(exercise);
  const kinds = cells.flat().filter((cases) => cases.length > 0);
  const facts = all.find(differs) ?? casesAtThresholds(exercise, rule).find(differs);
  if (facts === undefined) return { total: kinds.length, differing: 0, wrongCase: null };
  return {
    total: kinds.length,
    differing: Math.max(1, kinds.filter((cases) => cases.some(differs)).length),
    wrongCase: { facts, said: ruleSays(rule, facts), filledIn: filledIn(rule.text, facts) },
  };
}

export const mistakeAt = (exercise: Exercise, facts: Facts): Mistake | null =>
  exercise.mistakes.find(({ when }) => ruleSays(ownRule(exercise, when), facts)) ?? null;
