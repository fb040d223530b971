// What became of a hand-in on one task. Every table and page of grades words one of these, and decides nothing itself.

import type { Scene } from '../scenes/scene-format.ts';
import type { Text } from '../language/authored.ts';
import type { PuzzleVerdict } from '../puzzles/judge-puzzle.ts';
import type { Puzzle } from '../puzzles/puzzle.ts';
import { keyOf, type Task } from './assignment.ts';
import type { AskingExperiment } from './experiment-task.ts';
import type { ExperimentVerdict } from './experiment-work.ts';
import type { Unread } from './files/unread.ts';
import type { Grade, Result } from './grade.ts';
import type { AnswerKey } from './lesson-revision.ts';
import { HALVES, halvesSolved } from './puzzle-work.ts';
import type { ExperimentWork, LessonWork, PuzzleWork } from './work.ts';

/** A run that was held against its challenge. */
export interface RunDiagnosis extends Omit<Grade, 'result'> {
  readonly kind: Result;
  /** The revision of the challenge that judged it, with the student's seed. */
  readonly scene: Scene;
  readonly isRetired: boolean;
  /** As the learner's page counted them; null if the hand-in does not say. */
  readonly hints: number | null;
}

export interface RuleJudgment {
  /** `mistake`: the text is not a rule. */
  readonly verdict: 'right' | 'unsafe' | 'stuck' | 'differs' | 'mistake';
  /** The referee's explanation, in the judge's language and in English, which saved tables get. */
  readonly note: Text;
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
  /** This counts the right answers, and the other predictions too if the assignment credits them for being made. */
  readonly credited: number;
  readonly unanswered: number;
  /** The questions that graded it, if the lesson has other ones now. */
  readonly earlier: AnswerKey | null;
  /** It names a revision that this Loom does not have, so the current questions graded it. */
  readonly isUnknownRevision: boolean;
}

export interface ExperimentDiagnosis extends ExperimentWork {
  readonly experiment: AskingExperiment;
  readonly verdict: ExperimentVerdict;
}

export interface PuzzleDiagnosis extends PuzzleWork, PuzzleVerdict {
  readonly puzzle: Puzzle;
}

/** A run whose seed does not follow from the name on the hand-in. */
export interface OtherSeed {
  readonly kind: 'other-seed';
  readonly seed: number;
  /** It has the challenge's own seed, so it was made outside the assignment. */
  readonly isOutside: boolean;
  /** The student whose seed it is, if Loom can tell. */
  readonly author: string | null;
}

/** Why a submission has no work to mark. */
export type Problem =
  | Unread
  | { readonly kind: 'other-assignment'; readonly assignment: string }
  | { readonly kind: 'other-revision'; readonly revision: number }
  | {
      readonly kind: 'other-challenge';
      /** Null for a plain recording. */
      readonly challenge: string | null;
      readonly hints: number | null;
    };

export type Diagnosis =
  | RunDiagnosis
  | RuleDiagnosis
  | LessonDiagnosis
  | ExperimentDiagnosis
  | PuzzleDiagnosis
  | OtherSeed
  | Problem
  /** The hand-in has the name of `author` on it, spelled as `signature`. */
  | { readonly kind: 'copied'; readonly author: string; readonly signature: string }
  | { readonly kind: 'crashed' };

/** A submission whose work has been marked, as if its sender had made it. */
export interface Marks {
  /** The name on the hand-in; empty if there is none. */
  readonly by: string;
  readonly problem: Problem | null;
  /** The `keyOf` the one task that a submission with a problem was meant for, if it says so. */
  readonly meantFor: string | null;
  /** By `keyOf` each task that was worked on. */
  readonly marks: Readonly<Record<string, Diagnosis>>;
}

/** What only the whole class shows about a hand-in. */
export interface Authorship {
  /** Who signed it, if that is not the student who handed it in. */
  readonly author: string | null;
  readonly ownerOfSeed: (task: Task, seed: number) => string | null;
}

/** Null if the hand-in has nothing for this task. */
export function diagnose(
  { by, problem, meantFor, marks }: Marks,
  task: Task,
  { author, ownerOfSeed }: Authorship,
): Diagnosis | null {
  if (problem !== null) return meantFor === null || meantFor === keyOf(task) ? problem : null;
  const mark = marks[keyOf(task)];
  if (mark === undefined) return null;
  if (author !== null) return { kind: 'copied', author, signature: by };
  return mark.kind === 'other-seed' ? { ...mark, author: ownerOfSeed(task, mark.seed) } : mark;
}

/** The gradebook's coarse result. */
export type State = 'solved' | 'attempted' | 'copied' | 'edited' | 'unreadable';

export function stateOf(diagnosis: Diagnosis): State {
  switch (diagnosis.kind) {
    case 'solved':
      return 'solved';
    case 'not-solved':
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
    case 'other-assignment':
    case 'other-revision':
    case 'other-challenge':
      return 'unreadable';
  }
}

/** From 0 to 1. Only a lesson or a puzzle earns a part. */
export function creditOf(diagnosis: Diagnosis): number {
  if (diagnosis.kind === 'lesson') return diagnosis.credited / diagnosis.questions;
  if (diagnosis.kind === 'puzzle') return halvesSolved(diagnosis) / HALVES;
  return Number(stateOf(diagnosis) === 'solved');
}

export const isRun = (diagnosis: Diagnosis | undefined): diagnosis is RunDiagnosis =>
  diagnosis !== undefined && 'attempt' in diagnosis;

/** For each goal of the challenge, whether the run met it. */
export const goalsMet = ({ scene, attempt }: RunDiagnosis): boolean[] =>
  scene.challenge?.goals.map((_, i) => (attempt?.goals[i] ?? null) !== null) ?? [];
