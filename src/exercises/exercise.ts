// Defines a rule exercise, in which a student writes one of the protocol's decisions as an expression. An exercise is
// plain data, so it can be sent to a worker, and teachers can write one in YAML.

import {
  compileRule,
  type CompileResult,
  type Facts,
  type FactType,
  type FactValue,
} from '../base/flat-rule.ts';
import type { SettingChanges } from '../tikv/config.ts';

export interface Fact {
  readonly name: string;
  readonly type: FactType;
  /** A description, such as "the candidate’s last index". */
  readonly about: string;
  /** The values that the small cases try. */
  readonly values: readonly FactValue[];
}

/** The drawing that illustrates the facts. `facts` shows a simple control for each one. */
export type ExercisePicture =
  | 'two-logs'
  | 'ballot'
  | 'terms'
  | 'append'
  | 'copies'
  | 'tail'
  | 'acks'
  | 'transactions'
  | 'lock'
  | 'own-lock'
  | 'facts';

/** A row or column of the table of cases. `when` is an expression over the facts. */
export interface CaseKind {
  readonly label: string;
  readonly when: string;
}

/** The feedback for a student whose rule gives the wrong answer to facts for which `when` is true. */
export interface RuleMistakeAdvice {
  readonly when: string;
  /** Set if the wrong answer can violate safety. Other mistakes only slow the cluster down or stop it. */
  readonly unsafe?: true;
  /** The consequence of the wrong answer. */
  readonly cost: string;
  /** A question that leads to the fix. */
  readonly think: string;
}

/** Each text has one character for each combination of the facts' values, in the order of `everyCase`. */
export interface CaseOutcomes {
  /** `y` or `n`, and `-` for a case that cannot occur. */
  readonly answers: string;
  /** The index of the mistake that explains the case, or `-`. Missing if the mistakes have their conditions. */
  readonly mistakes?: string;
}

export interface Exercise {
  /** The exercise's id, such as `vote`. */
  readonly name: string;
  /** 1 to 10, or null for a teacher's exercise. */
  readonly number: number | null;
  /** A question such as "Who gets a vote?" */
  readonly title: string;
  readonly intro: string;
  /** The words above the editor, such as "Vote for the candidate if". */
  readonly prompt: string;
  /** The origin of the rule, as in "differs from Raft’s". */
  readonly source: 'Raft' | 'TiKV';
  /** The engine decision that the student's expression replaces. */
  readonly rule: string;
  readonly facts: readonly Fact[];
  /** True for the combinations of facts that can occur. */
  readonly possible: string;
  /** The right answer. Empty in the students' copy of a teacher's exercise, which has `outcomes` instead. */
  readonly answer: string;
  readonly outcomes?: CaseOutcomes;
  readonly hints: readonly string[];
  readonly picture: ExercisePicture;
  /** The facts that the picture shows first. */
  readonly example: Facts;
  readonly table: {
    readonly caption: string;
    readonly rows: readonly CaseKind[];
    readonly columns: readonly CaseKind[];
  };
  /** The first matching mistake is used. */
  readonly mistakes: readonly RuleMistakeAdvice[];
  /** A teacher's custom scenarios, which `loom-rule/1` calls `scenes`. The referee also plays its built-in ones for `rule`. */
  readonly scenes?: readonly RuleScenario[];
}

/** A script designed to expose a wrong rule. */
export interface RuleScenario {
  readonly title: string;
  readonly stores: number;
  readonly settings?: SettingChanges;
  /** Console lines. A line that begins with `#` is the caption of the lines that follow it, and may be empty. */
  readonly script: string;
}

/** The line of a script that holds a caption. */
export const caption = (text: string): string => `# ${text}`;

/** Compiles the student's text as a rule over the exercise's facts, or returns its first error with the position. */
export const checkAnswer = (exercise: Pick<Exercise, 'facts'>, text: string): CompileResult =>
  compileRule(text, Object.fromEntries(exercise.facts.map(({ name, type }) => [name, type])));
