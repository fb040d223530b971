// Benchmarks how long a learner waits for the verdict on a rule exercise, using every wrong answer in the fixture and one
// correct answer per exercise.

import { assert, must } from '../../base/assert.ts';
import { builtInExercises, findExercise } from '../../exercises/catalog.ts';
import { judgeRule } from '../../exercises/referee.ts';
import { RULE_ANSWERS } from '../fixtures/rule-answers.ts';
import { percentile, processorMs, type Measurement } from './measurements.ts';

/** Measures the CPU time until the first mismatching test case is reported, and until the final verdict. */
async function timeVerdict(name: string, text: string) {
  const began = processorMs();
  let first = Infinity;
  const result = await judgeRule(must(findExercise(name), name), text, ({ cases }) => {
    if (cases.differing > 0) first = Math.min(first, processorMs() - began);
  });
  assert(result.ok, 'every answer of the table is a rule');
  const total = processorMs() - began;
  return { first: Math.min(first, total), total, hasReproduction: result.verdict.story !== null };
}

const percentileRows = (name: string, times: readonly number[]): Measurement[] => [
  ...[50, 90].map((p) => ({ name: `${name}, p${p}`, value: percentile(times, p), unit: 'ms' })),
  { name: `${name}, slowest`, value: Math.max(...times), unit: 'ms' },
];

export async function measureRules(): Promise<Measurement[]> {
  const wrong = [];
  for (const { exercise, text, kind } of RULE_ANSWERS)
    if (kind !== 'right') wrong.push(await timeVerdict(exercise, text));
  const right = [];
  for (const { name, answer } of builtInExercises())
    right.push((await timeVerdict(name, answer)).total);
  const reproductions = wrong
    .filter(({ hasReproduction }) => hasReproduction)
    .map(({ total }) => total);
  const firsts = wrong.map(({ first }) => first);
  return [
    ...percentileRows(`first counterexample, ${wrong.length} wrong answers`, firsts),
    ...percentileRows(
      `playable reproduction, ${reproductions.length} unsafe or stuck answers`,
      reproductions,
    ),
    ...percentileRows('verdict on a right answer', right),
  ];
}
