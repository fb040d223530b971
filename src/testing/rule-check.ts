// Grades the sample answers to the rule exercises (fixtures/rule-answers.ts), or only those named in the arguments. Each
// counterexample must replay from a file to the same hash, and show the wrong decision that it reports.

import { readFileSync } from 'node:fs';
import { must } from '../base/assert.ts';
import { runProgram, say } from '../cli/program.ts';
import { findExercise } from '../exercises/catalog.ts';
import { checkExercise } from '../exercises/check-exercise.ts';
import { EXERCISE_FILE } from '../exercises/exercise-file.ts';
import { readText } from '../scenes/format-text.ts';
import { judgeRule } from '../exercises/referee.ts';
import type { RuleVerdict } from '../exercises/verdict.ts';
import { replayProblem } from '../storm/run/replays.ts';
import type { SceneFinding } from '../scenes/scene-warnings.ts';
import { timed } from './bench/measurements.ts';
import { RULE_ANSWERS, type RuleAnswerRow } from './fixtures/rule-answers.ts';
import { isWholeMatrix } from './harness/whole-matrix.ts';

async function problemOf({ kind }: RuleAnswerRow, verdict: RuleVerdict): Promise<string | null> {
  const { story: reproduction, wrongCase } = verdict;
  if (verdict.kind !== kind) return `it should be ${kind}`;
  if (kind !== 'right' && wrongCase === null) return 'it shows no wrong answer';
  if (kind === 'right' || kind === 'differs') return null;
  return reproduction === null
    ? 'it has no reproduction'
    : replayProblem(reproduction.recording, reproduction.hash);
}

/**
 * Checks the example exercise in rules.md. Only randomized fault testing refutes its wrong answer, so this covers the
 * shrinker too.
 */
async function checkManual(): Promise<SceneFinding[]> {
  const [, yaml = ''] =
    /```yaml.*\n([^`]*)/.exec(readFileSync('src/manual/rules.md', 'utf8')) ?? [];
  const read = readText(EXERCISE_FILE, yaml);
  return read.ok ? checkExercise(read) : [{ ok: false, says: read.reason }];
}

/**
 * Selects the answers to check: every unsafe one, since those are refuted quickly, and one per exercise for each other
 * verdict.
 */
const isSampled = (row: RuleAnswerRow): boolean =>
  isWholeMatrix ||
  row.kind === 'unsafe' ||
  row === RULE_ANSWERS.find(({ exercise, kind }) => exercise === row.exercise && kind === row.kind);

await runProgram('rule-check [EXERCISE|VERDICT…]', async (names) => {
  const rows = RULE_ANSWERS.filter((row) =>
    names.length === 0 ? isSampled(row) : names.includes(row.exercise) || names.includes(row.kind),
  );
  let failed = 0;
  for (const row of rows) {
    const exercise = must(findExercise(row.exercise), row.exercise);
    const found: RuleVerdict[] = [];
    const { thread } = await timed(async () => {
      const result = await judgeRule(exercise, row.text);
      if (result.ok) found.push(result.verdict);
    });
    const [verdict] = found;
    const problem = verdict === undefined ? 'it is not a rule' : await problemOf(row, verdict);
    if (problem !== null) failed += 1;
    const summary = `${verdict?.kind} (${verdict?.label}, ${Math.round(thread)} ms)`;
    say(`${row.exercise}: ${row.text}: ${summary}${problem === null ? '' : ` WRONG: ${problem}`}`);
  }
  const checks = names.length === 0 || names.includes('manual') ? await checkManual() : [];
  for (const { ok, says } of checks) say(`rules.md: ${says}${ok ? '' : ' WRONG'}`);
  failed += checks.filter(({ ok }) => !ok).length;
  say(`${rows.length + checks.length - failed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
});
