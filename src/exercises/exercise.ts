// Defines a rule exercise, in which a student writes one of the protocol's decisions as an expression over a few named
// inputs, called facts. An exercise is plain data, so it can be sent to a worker, and teachers can write one in YAML.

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
  /** A description of the input, such as "the candidate’s last index". */
  readonly about: string;
  /** The sample values from which test cases are generated. */
  readonly values: readonly FactValue[];
}

/** The diagram that illustrates the rule's inputs. `facts` is the generic one, with a simple control for each input. */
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

/** The feedback shown when a student's rule gets a case wrong and that case satisfies `when`. */
export interface RuleMistakeAdvice {
  readonly when: string;
  /** Set if the wrong answer can violate safety. Other mistakes only slow the cluster down or stop it. */
  readonly unsafe?: true;
  /** The consequence of the wrong answer. */
  readonly cost: string;
  /** A question that guides the student toward the fix. */
  readonly think: string;
}

/** The expected results, encoded as strings with one character per test case, in the order of `everyCase`. */
export interface CaseOutcomes {
  /** `y` or `n` for each case, or `-` if the case cannot occur. */
  readonly answers: string;
  /** For each case, the index of the feedback in `Exercise.mistakes`, or `-`. Omitted if the mistakes have `when` conditions. */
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
  /** Where the rule comes from, for messages such as "differs from Raft’s". */
  readonly source: 'Raft' | 'TiKV';
  /** The engine decision that the student's expression replaces. */
  readonly rule: string;
  readonly facts: readonly Fact[];
  /** An expression that is true for the combinations of inputs that can occur. */
  readonly possible: string;
  /** The right answer. Empty in the students' copy of a teacher's exercise, which has `outcomes` instead. */
  readonly answer: string;
  readonly outcomes?: CaseOutcomes;
  readonly hints: readonly string[];
  readonly picture: ExercisePicture;
  /** The input values that the diagram shows initially. */
  readonly example: Facts;
  readonly table: {
    readonly caption: string;
    readonly rows: readonly CaseKind[];
    readonly columns: readonly CaseKind[];
  };
  /** Feedback for wrong answers. The first matching entry is used. */
  readonly mistakes: readonly RuleMistakeAdvice[];
  /** A teacher's custom scenarios (`scenes` in the file format). The built-in scenarios for `rule` are played too. */
  readonly scenes?: readonly RuleScenario[];
}

/** A script designed to expose a wrong rule. */
export interface RuleScenario {
  readonly title: string;
  readonly stores: number;
  readonly settings?: SettingChanges;
  /** Console lines. A line that starts with `#` is a caption for the lines below it, and may be empty. */
  readonly script: string;
}

/** Formats a caption as a script line. */
export const caption = (text: string): string => `# ${text}`;

/** Compiles the student's text as a rule over the exercise's inputs, or returns the first error and its position. */
export const checkAnswer = (exercise: Pick<Exercise, 'facts'>, text: string): CompileResult =>
  compileRule(text, Object.fromEntries(exercise.facts.map(({ name, type }) => [name, type])));
