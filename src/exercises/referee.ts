// Grades a student's rule in three stages: small test cases, scripted scenarios, and storms (randomized fault tests). A
// rule is unsafe only if a run violates safety, and stuck only if a run makes no progress. Limits are counted in journal
// records rather than time, so every machine gets the same result.

import type { ExpressionProblem } from '../base/expression.ts';
import { oneLine, type FlatRule } from '../base/flat-rule.ts';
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
import type { RuleTestOutcome, RefereeProgress, RuleVerdict, WrongCase } from './verdict.ts';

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
  return { ok: true, ...(await new RuleTest(exercise, checked.rule, onProgress).judge()) };
}

class RuleTest {
  readonly #exercise: Exercise;
  readonly #rule: FlatRule;
  readonly #onProgress: RefereeListener;
  #progress: RefereeProgress;
  #wrongCase: WrongCase | null;

  constructor(exercise: Exercise, rule: FlatRule, onProgress: RefereeListener) {
    this.#exercise = exercise;
    this.#rule = compileExerciseRule(exercise, oneLine(rule.text));
    this.#onProgress = onProgress;
    const { wrongCase, ...cases } = compareOnCases(exercise, this.#rule);
    this.#wrongCase = wrongCase;
    this.#progress = {
      stage: 'cases',
      cases,
      scenes: scenariosOf(exercise).map(({ title }) => ({ title, outcome: 'waiting' })),
      storms: Array.from({ length: STORMS }, () => 'waiting'),
    };
  }

  async judge(): Promise<{ readonly verdict: RuleVerdict; readonly wording: Wording }> {
    const wording = await this.#runStages();
    const storms = this.#progress.storms.map((each) => (each === 'waiting' ? 'skipped' : each));
    const progress: RefereeProgress = { ...this.#progress, stage: 'done', storms };
    return { verdict: { ...wording(this.#exercise), progress }, wording };
  }

  async #runStages(): Promise<Wording> {
    const rule = this.#rule;
    await this.#report({ stage: 'scenarios' });
    const scenarios = await this.#playScenarios();
    const harmed = scenarios.find(({ harms }) => harms.length > 0) ?? (await this.#playStorms());
    if (harmed !== null) return (exercise) => unsafeFinding(exercise, rule, harmed);
    for (const played of scenarios) {
      const { stall } = played;
      if (stall !== null) return (exercise) => stuckFinding(exercise, rule, played, stall);
    }
    const wrongCase = this.#wrongCase;
    if (wrongCase !== null) return (exercise) => differsFinding(exercise, rule, wrongCase);
    return () => rightFinding(this.#progress);
  }

  async #report(change: Partial<RefereeProgress>): Promise<void> {
    this.#progress = { ...this.#progress, ...change };
    await this.#onProgress(this.#progress);
  }

  async #playScenarios(): Promise<ScenarioResult[]> {
    const all: ScenarioResult[] = [];
    for (const [i, scenario] of scenariosOf(this.#exercise).entries()) {
      const played = await playScenario(this.#exercise, this.#rule.text, scenario);
      all.push(played);
      this.#wrongCase ??= played.witness.wrong[0] ?? null;
      const outcome: RuleTestOutcome =
        played.harms.length > 0 || played.stall ? 'failed' : 'passed';
      const scenes = this.#progress.scenes.with(i, { title: scenario.title, outcome });
      await this.#report({ scenes });
    }
    return all;
  }

  /** Runs the randomized fault tests, and returns a minimized version of the first one that violates safety, if any. */
  async #playStorms(): Promise<ScenarioResult | null> {
    await this.#report({ stage: 'storms' });
    for (let i = 0; i < STORMS; i++) {
      const { witness, failed } = await playStorm(this.#exercise, this.#rule.text, i + 1);
      this.#wrongCase ??= witness.wrong[0] ?? null;
      await this.#report({ storms: this.#progress.storms.with(i, failed ? 'failed' : 'passed') });
      if (failed === null) continue;
      const onRun = () => this.#report({ stage: 'shrinking' });
      return shrinkStorm(this.#exercise, t('Storm {number}', { number: i + 1 }), failed, onRun);
    }
    return null;
  }
}
