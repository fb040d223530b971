// What the referee (the grader of rule exercises) reports, as plain data: its progress, and a verdict with evidence.

import type { Facts } from '../base/flat-rule.ts';
import { t } from '../language/translate.ts';
import type { Recording } from '../sim/recording.ts';
import type { Micros } from '../tikv/ids.ts';

/** The possible verdicts, in order of precedence. Only `right` solves the exercise. */
export type VerdictKind = 'unsafe' | 'stuck' | 'differs' | 'right';

export type RuleTestOutcome = 'waiting' | 'passed' | 'failed' | 'skipped';

/** Summarizes the outcomes of a stage's test runs. Some may not have run, as randomized tests stop at the first failure. */
export function tally(outcomes: readonly RuleTestOutcome[]): string {
  const count = (wanted: RuleTestOutcome): number =>
    outcomes.filter((each) => each === wanted).length;
  const passed = count('passed');
  const failed = count('failed');
  const all = outcomes.length;
  if (failed === 0)
    return count('skipped') > 0 ? t('skipped') : t('{passed} of {all} passed', { passed, all });
  if (passed + failed === all) return t('{failed} of {all} failed', { failed, all });
  const left = all - passed - failed;
  return passed > 0
    ? t('{passed} passed, {failed} failed, {left} not run', { passed, failed, left })
    : t('{failed} failed, {left} not run', { failed, left });
}

export interface RefereeProgress {
  readonly stage: 'cases' | 'scenarios' | 'storms' | 'shrinking' | 'done';
  /** The number of cells in the exercise's table (or of cases, if it has no table), and how many the rule gets wrong. */
  readonly cases: { readonly total: number; readonly differing: number };
  /** The scenarios' outcomes. The name is kept for compatibility, because `loom rule --json` prints this field. */
  readonly scenes: readonly { readonly title: string; readonly outcome: RuleTestOutcome }[];
  readonly storms: readonly RuleTestOutcome[];
}

/** A set of inputs for which the student's rule gives the wrong answer. */
export interface WrongCase {
  readonly facts: Facts;
  /** The answer that the student's rule gave. The correct answer is the opposite. */
  readonly said: boolean;
  /** The student's rule with the input values substituted, such as `9 >= 8`. */
  readonly filledIn: string;
}

/** A wrong answer that the student's rule gave during a run. */
export interface WrongDecision extends WrongCase {
  readonly at: Micros;
  /** The decision's record number in the reproduction's journal. */
  readonly seq: number;
  /** The store that evaluated the rule, such as `s3`. */
  readonly node: string;
  /** The sender of the message that was being handled, such as the candidate in a vote. */
  readonly from: string | null;
}

export interface RuleReproductionStep {
  /** The time at which the step ends. */
  readonly at: Micros;
  /** The number of journal records at the end of the step. */
  readonly records: number;
  readonly text: string;
  readonly kind: 'step' | 'decision' | 'harm';
}

/** A run that shows the student's rule failing. The recording includes the rule, and replaying it gives `hash`. */
export interface RuleReproduction {
  /** The scenario's title, or a name such as "Storm 7". */
  readonly title: string;
  readonly recording: Recording;
  readonly hash: string;
  readonly steps: readonly RuleReproductionStep[];
  /** The wrong answer that caused the failure. */
  readonly decision: WrongDecision | null;
  /** For `stuck`, each store's last wrong answer. Otherwise just `decision`. */
  readonly decisions: readonly WrongDecision[];
}

export interface RuleVerdict {
  readonly kind: VerdictKind;
  /** A sentence such as "Your rule lost a confirmed write." */
  readonly headline: string;
  /** A few words, such as "A confirmed write is lost" or "No leader for 30 s". */
  readonly label: string;
  /** An explanation of what went wrong, or of the consequences of differing from the right rule. */
  readonly text: string;
  /** A question to think about. Null for `right`. */
  readonly think: string | null;
  /** The case to show in the diagram: the decision from the failing run, or else the simplest wrong case. Null for `right`. */
  readonly wrongCase: WrongCase | null;
  /** The failing run, for `unsafe` and `stuck`. The name is kept for compatibility, because `loom rule --json` prints it. */
  readonly story: RuleReproduction | null;
  readonly progress: RefereeProgress;
}
