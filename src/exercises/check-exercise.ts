// Validates a teacher's rule exercise: its scenarios must run, and its sample answers must be graded as intended.

import { t } from '../language/translate.ts';
import { mistakeWords } from '../projections/topics/wording/expression-mistake-words.ts';
import { yesOrNo } from '../projections/topics/rules/written-words.ts';
import { studentsCopyWords } from '../scenes/for-students.ts';
import type { SceneFinding } from '../scenes/scene-warnings.ts';
import type { ExerciseFile } from './exercise-file.ts';
import type { Exercise } from './exercise.ts';
import { playScenario } from './play-scenario.ts';
import { playStorm } from './play-storm.ts';
import { judgeRule } from './referee.ts';
import { scenariosOf } from './scenarios.ts';
import type { VerdictKind } from './verdict.ts';
import type { RuleWitness } from './witness.ts';

const VERDICTS: Readonly<Record<VerdictKind, () => string>> = {
  unsafe: () => t('unsafe'),
  stuck: () => t('stuck'),
  differs: () => t('differs'),
  right: () => t('right'),
};

const STORMS_TO_COMPARE = 6;

/** Checks the exercise. Sample answers are graded with the students' copy, which may differ from the teacher's. */
export async function checkExercise(
  { exercise, right, wrong }: ExerciseFile,
  studentsCopy: Exercise = exercise,
): Promise<SceneFinding[]> {
  if (exercise.outcomes !== undefined) return [{ ok: false, says: studentsCopyWords() }];
  const checks = await checkRuns(exercise);
  const samples = [
    ...[exercise.answer, ...right].map((text) => ({ text, isRight: true })),
    ...wrong.map((text) => ({ text, isRight: false })),
  ];
  for (const { text, isRight } of samples) {
    const judged = await judgeRule(studentsCopy, text);
    const ok = judged.ok && (judged.verdict.kind === 'right') === isRight;
    const verdict = judged.ok
      ? VERDICTS[judged.verdict.kind]()
      : mistakeWords(judged.problem.mistake);
    const says = isRight
      ? t('The right answer {text}: {verdict}', { text, verdict })
      : t('The wrong answer {text}: {verdict}', { text, verdict });
    checks.push({ ok, says });
  }
  return checks;
}

/** Checks that the scenarios run, and that the exercise's answer matches TiKV's decision every time the rule is evaluated. */
async function checkRuns(exercise: Exercise): Promise<SceneFinding[]> {
  const checks: SceneFinding[] = [];
  const witnesses: RuleWitness[] = [];
  for (const scenario of scenariosOf(exercise)) {
    const { witness, brokeOff } = await playScenario(exercise, exercise.answer, scenario);
    witnesses.push(witness);
    if (exercise.scenes?.includes(scenario) !== true) continue;
    // Accept a timeout, because a scenario may wait for something that only a wrong rule allows.
    const ok = brokeOff === null || brokeOff.kind === 'timed-out';
    const { title } = scenario;
    const says =
      brokeOff === null
        ? t('The scenario “{title}” plays to its end', { title })
        : t('The scenario “{title}” ends at {line}: {reason}', {
            title,
            line: brokeOff.line,
            reason: brokeOff.reason,
          });
    checks.push({ ok, says });
  }
  for (let seed = 1; seed <= STORMS_TO_COMPARE; seed++)
    witnesses.push((await playStorm(exercise, exercise.answer, seed)).witness);
  const asked = witnesses.reduce((sum, witness) => sum + witness.evaluationCount, 0);
  const disagreement = witnesses.find(
    ({ firstDisagreement }) => firstDisagreement !== null,
  )?.firstDisagreement;
  if (asked === 0)
    checks.push({ ok: false, says: t('No run asks this rule. Add a scenario that does.') });
  else if (!disagreement)
    checks.push({ ok: true, says: t('The answer agrees with TiKV all {asked} times', { asked }) });
  else {
    const says = t('The answer says {answer} to {facts}, and TiKV does not', {
      answer: yesOrNo(disagreement.said),
      facts: JSON.stringify(disagreement.facts),
    });
    checks.push({ ok: false, says });
  }
  return checks;
}
