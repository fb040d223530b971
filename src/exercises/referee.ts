// Grades a student's rule in three stages: small test cases, scripted scenarios, and storms (randomized fault tests). A
// rule is unsafe only if a run violates safety, and stuck only if a run makes no progress. Limits are counted in journal
// records rather than time, so every machine gets the same result.

import type { ExpressionProblem } from '../base/expression.ts';
import { oneLine } from '../base/flat-rule.ts';
import { t } from '../language/translate.ts';
import { compareOnCases, compileExerciseRule } from './cases.ts';
import { checkAnswer, type Exercise } from './exercise.ts';
import { playScenario, type ScenarioResult } from './play-scenario.ts';
import { playStorm, shrinkStorm } from './play-storm.ts';
import { scenariosOf, STORMS } from './scenarios.ts';
import {
  differsFinding,
  rightFinding,
  stuckFinding,
  unsafeFinding,
  type VerdictFinding,
} from './verdict-words.ts';
import type { RefereeProgress, RuleVerdict } from './verdict.ts';

/** Called after each test run. Grading awaits it, so it may yield to other work. */
export type RefereeListener = (progress: RefereeProgress) => void | Promise<void>;

/** Describes the grading result in the current language. `exercise` must be in that language too. */
type Wording = (exercise: Exercise) => VerdictFinding;

export type RefereeResult =
  | { readonly ok: true; readonly verdict: RuleVerdict; readonly wording: Wording }
  | { readonly ok: false; readonly problem: ExpressionProblem };

/** Grades a student's rule. Returns the verdict, or the error that keeps the rule from compiling. */
export async function judgeRule(
  exercise: Exercise,
  text: string,
  onProgress: RefereeListener = () => undefined,
): Promise<RefereeResult> {
  const checked = checkAnswer(exercise, text);
  if (!checked.ok) return checked;
  const rule = compileExerciseRule(exercise, oneLine(checked.rule.text));
  const scenarios = scenariosOf(exercise);
  const { wrongCase: comparedCase, ...cases } = compareOnCases(exercise, rule);
  let wrongCase = comparedCase;
  let progress: RefereeProgress = {
    stage: 'cases',
    cases,
    scenes: scenarios.map(({ title }) => ({ title, outcome: 'waiting' })),
    storms: Array.from({ length: STORMS }, () => 'waiting'),
  };
  const report = async (change: Partial<RefereeProgress>): Promise<void> => {
    progress = { ...progress, ...change };
    await onProgress(progress);
  };
  const conclude = (wording: Wording): RefereeResult => {
    const storms = progress.storms.map((each) => (each === 'waiting' ? 'skipped' : each));
    const final: RefereeProgress = { ...progress, stage: 'done', storms };
    return { ok: true, verdict: { ...wording(exercise), progress: final }, wording };
  };

  await report({ stage: 'scenarios' });
  const results: ScenarioResult[] = [];
  for (const [i, scenario] of scenarios.entries()) {
    const played = await playScenario(exercise, rule.text, scenario);
    results.push(played);
    wrongCase ??= played.witness.wrongDecisions[0] ?? null;
    const outcome = played.harms.length > 0 || played.stall ? 'failed' : 'passed';
    await report({ scenes: progress.scenes.with(i, { title: scenario.title, outcome }) });
  }
  const harmed = results.find(({ harms }) => harms.length > 0);
  if (harmed !== undefined)
    return conclude((translated) => unsafeFinding(translated, rule, harmed));

  await report({ stage: 'storms' });
  for (let i = 0; i < STORMS; i++) {
    const { witness, failed } = await playStorm(exercise, rule.text, i + 1);
    wrongCase ??= witness.wrongDecisions[0] ?? null;
    await report({ storms: progress.storms.with(i, failed ? 'failed' : 'passed') });
    if (failed === null) continue;
    const title = t('Storm {number}', { number: i + 1 });
    const shrunk = await shrinkStorm(exercise, title, failed, () => report({ stage: 'shrinking' }));
    return conclude((translated) => unsafeFinding(translated, rule, shrunk));
  }

  for (const played of results) {
    const { stall } = played;
    if (stall !== null)
      return conclude((translated) => stuckFinding(translated, rule, played, stall));
  }
  if (wrongCase !== null)
    return conclude((translated) => differsFinding(translated, rule, wrongCase));
  return conclude(() => rightFinding(progress));
}
