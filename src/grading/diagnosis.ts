// Defines a diagnosis: the result of grading one task of a submission. Grade tables and pages only display these.

import type { Scene } from '../scenes/scene-format.ts';
import type { LocalizedText } from '../language/authored.ts';
import type { PuzzleVerdict } from '../puzzles/judge-puzzle.ts';
import type { Puzzle } from '../puzzles/puzzle.ts';
import { keyOf, type Task } from './assignment.ts';
import type { AskingExperiment } from './experiment-task.ts';
import type { ExperimentVerdict } from './experiment-work.ts';
import type { ReadFailure } from './files/read-failure.ts';
import type { Grade, GradeResult } from './grade.ts';
import type { AnswerKey } from './lesson-revision.ts';
import { HALVES, halvesSolved } from './puzzle-work.ts';
import type { ExperimentWork, LessonWork, PuzzleWork } from './work.ts';

/** A run that was checked against its challenge. */
export interface RunDiagnosis extends Omit<Grade, 'result'> {
  readonly kind: GradeResult;
  /** The challenge revision used for grading, with the student's seed. */
  readonly scene: Scene;
  /** Whether the run was graded against an earlier revision of the challenge. */
  readonly isRetired: boolean;
  /** Set if the run reaches the goals only after its recorded end (see `continued`). */
  readonly isContinued?: true;
  /** The number of hints used, as counted by the student's page, or null if the submission omits it. */
  readonly hints: number | null;
}

export interface RuleJudgment {
  /** `mistake` means that the text is not a valid rule. */
  readonly verdict: 'right' | 'unsafe' | 'stuck' | 'differs' | 'mistake';
  /** The verdict's explanation, in the teacher's language and also in English for exported tables. */
  readonly note: LocalizedText;
}

interface RuleDiagnosis extends RuleJudgment {
  readonly kind: 'rule';
  readonly text: string;
  readonly tries: number;
}

interface LessonDiagnosis {
  readonly kind: 'lesson';
  readonly answers: LessonWork['answers'];
  readonly questions: number;
  readonly right: number;
  /** The number of correct answers, plus wrong predictions if the assignment gives credit just for predicting. */
  readonly credited: number;
  readonly unanswered: number;
  /** The answer key that was used, if the lesson's questions have changed since. */
  readonly earlier: AnswerKey | null;
  /** Whether the work is for a lesson revision unknown to this release, so that the current questions were used instead. */
  readonly isUnknownRevision: boolean;
}

export interface ExperimentDiagnosis extends ExperimentWork {
  readonly experiment: AskingExperiment;
  readonly verdict: ExperimentVerdict;
}

export interface PuzzleDiagnosis extends PuzzleWork, PuzzleVerdict {
  readonly puzzle: Puzzle;
}

/** A run whose seed was not derived from the submission's name. It may be copied, or recorded outside the assignment. */
export interface OtherSeed {
  readonly kind: 'other-seed';
  readonly seed: number;
  /** Whether the run uses the challenge's default seed, meaning that it was recorded outside the assignment. */
  readonly isOutside: boolean;
  /** The student whose seed it is, if Loom can tell. */
  readonly author: string | null;
}

/** Why a submission has no work to grade. */
export type SubmissionProblem =
  | ReadFailure
  | { readonly kind: 'other-assignment'; readonly assignment: string }
  | { readonly kind: 'other-revision'; readonly revision: number }
  | {
      readonly kind: 'other-challenge';
      /** The challenge's id, or null for an ordinary recording. */
      readonly challenge: string | null;
      readonly hints: number | null;
    };

/** Why a grade may be too low through no fault of the student's. */
export type GradeDoubt = 'task-changed' | 'unfair-seed';

export type Diagnosis = TaskResult & { readonly doubt?: GradeDoubt };

type TaskResult =
  | RunDiagnosis
  | RuleDiagnosis
  | LessonDiagnosis
  | ExperimentDiagnosis
  | PuzzleDiagnosis
  | OtherSeed
  | SubmissionProblem
  /** The submission carries the name of another student, `author`. `signature` is that name as written. */
  | { readonly kind: 'copied'; readonly author: string; readonly signature: string }
  /** The submission has no run of a challenge. This is recorded only together with a doubt. */
  | { readonly kind: 'no-run' }
  | { readonly kind: 'crashed' };

/** A submission that has been graded on the assumption that its sender is the author. */
export interface GradedWork {
  /** The name on the submission, or empty if there is none. */
  readonly by: string;
  readonly problem: SubmissionProblem | null;
  /** The key (see `keyOf`) of the task that an unreadable submission was meant for, if known. */
  readonly meantFor: string | null;
  /** The diagnosis of each attempted task, keyed by `keyOf`. */
  readonly marks: Readonly<Record<string, Diagnosis>>;
}

/** Evidence about a submission's author that emerges only from comparing the whole class. */
export interface Authorship {
  /** The student who signed the work, if someone else handed it in. */
  readonly author: string | null;
  readonly ownerOfSeed: (task: Task, seed: number) => string | null;
}

/** Returns a task's final diagnosis after checking for copying, or null if the submission has nothing for that task. */
export function diagnose(
  { by, problem, meantFor, marks }: GradedWork,
  task: Task,
  { author, ownerOfSeed }: Authorship,
): Diagnosis | null {
  if (problem !== null) return meantFor === null || meantFor === keyOf(task) ? problem : null;
  const mark = marks[keyOf(task)];
  if (mark === undefined) return null;
  if (author !== null) return { kind: 'copied', author, signature: by };
  return mark.kind === 'other-seed' ? { ...mark, author: ownerOfSeed(task, mark.seed) } : mark;
}

/** A simplified result for the gradebook. */
export type GradeStatus =
  | 'solved'
  | 'attempted'
  | 'copied'
  | 'edited'
  | 'doubtful'
  | 'misdirected'
  | 'unreadable';

export const gradeStatusOf = (diagnosis: Diagnosis): GradeStatus =>
  diagnosis.doubt === undefined ? statusWithoutDoubt(diagnosis) : 'doubtful';

/** Checks whether there was work on this assignment to judge. */
export const isJudged = (diagnosis: Diagnosis): boolean =>
  !['misdirected', 'unreadable'].includes(gradeStatusOf(diagnosis));

export function statusWithoutDoubt(diagnosis: TaskResult): GradeStatus {
  switch (diagnosis.kind) {
    case 'solved':
      return 'solved';
    case 'not-solved':
    case 'no-run':
      return 'attempted';
    case 'rule':
    case 'experiment':
      return diagnosis.verdict === 'right' ? 'solved' : 'attempted';
    case 'lesson':
      return diagnosis.credited === diagnosis.questions ? 'solved' : 'attempted';
    case 'puzzle':
      return halvesSolved(diagnosis) === HALVES ? 'solved' : 'attempted';
    case 'copied':
    case 'other-seed':
      return 'copied';
    case 'edited':
      return 'edited';
    case 'other-version':
    case 'other-start':
    case 'too-long':
    case 'crashed':
    case 'cut':
    case 'damaged':
    case 'picture':
    case 'nothing':
    case 'assignment':
      return 'unreadable';
    case 'other-assignment':
    case 'other-revision':
    case 'other-challenge':
      return 'misdirected';
  }
}

/** Returns the credit earned, from 0 to 1. Only lessons and puzzles earn partial credit. */
export function creditOf(diagnosis: Diagnosis): number {
  if (diagnosis.kind === 'lesson' && diagnosis.questions > 0)
    return diagnosis.credited / diagnosis.questions;
  if (diagnosis.kind === 'puzzle') return halvesSolved(diagnosis) / HALVES;
  return Number(gradeStatusOf(diagnosis) === 'solved');
}

export const isRun = (diagnosis: Diagnosis | undefined): diagnosis is RunDiagnosis =>
  diagnosis !== undefined && 'attempt' in diagnosis;

/** For each goal of the challenge, whether the run met it. */
export const goalsMet = ({ scene, attempt }: RunDiagnosis): boolean[] =>
  scene.challenge?.goals.map((_, i) => (attempt?.goals[i] ?? null) !== null) ?? [];
