// Builds the review: the questions, puzzles and replays that a teacher goes through with the class after grading. It is
// shown on a projector, so it contains no names, file names or scores. (teaching.md#review)

import type { Assignment } from './assignment.ts';
import { gradeStatusOf, isJudged } from './diagnosis.ts';
import {
  gradebookOf,
  hasReadableWork,
  hasWorkIn,
  type Gradebook,
  type SubmissionResult,
  type GradeRow,
} from './gradebook.ts';
import type { PlayedQuestion } from './work-grader.ts';
import { puzzleTally, type PuzzleTally } from './puzzle-tally.ts';
import { answeredQuestions, type ReviewedQuestion } from './review-questions.ts';
import { replaysOf, type ReviewedRun } from './review-runs.ts';

export interface Review {
  /** How many people handed in work on this assignment. */
  readonly people: number;
  /** How many hand-ins were left out, for each reason. */
  readonly leftOut: { readonly otherAssignment: number; readonly unreadable: number };
  /** How many questions got at least one answer. */
  readonly answered: number;
  /** Sorted by the number of students who got the question wrong, highest first. */
  readonly questions: readonly ReviewedQuestion[];
  readonly puzzles: readonly PuzzleTally[];
  readonly replays: readonly ReviewedRun[];
}

/** These limits keep a review to about ten minutes, at roughly a minute per question or replay. */
const QUESTIONS_MAX = 3;
const REPLAYS_MAX = 8;

/** Builds the in-class review from a gradebook. `played` maps each lesson ID to that lesson's questions. */
export function reviewOf(
  book: Gradebook,
  played: ReadonlyMap<string, readonly PlayedQuestion[]>,
): Review {
  const rows = peopleIn(book);
  const { tasks } = mostUsedRevision(book, rows);
  const questions = tasks.flatMap((task) => answeredQuestions(rows, task, played.get(task.id)));
  const read = countHandIns(book.outcomes.filter(({ diagnosis }) => isJudged(diagnosis)));
  const otherAssignment = countHandIns(book.outcomes.filter(isForOtherTasks));
  const unreadable = countHandIns(book.outcomes) - read - otherAssignment;
  return {
    people: rows.filter(hasReadableWork).length,
    leftOut: { otherAssignment, unreadable },
    answered: questions.length,
    questions: questions
      .filter(({ missed }) => missed > 0)
      .toSorted((a, b) => b.missed - a.missed || a.answers.length - b.answers.length)
      .slice(0, QUESTIONS_MAX),
    puzzles: tasks.flatMap((task) => (task.kind === 'puzzle' ? puzzleTally(rows, task) : [])),
    replays: replaysOf(rows, tasks, REPLAYS_MAX),
  };
}

/** Returns a row per person, including people not on the roster, whose unassigned submissions are merged by name. */
function peopleIn({ assignment, rows, waiting }: Gradebook): GradeRow[] {
  const unassigned = waiting.flatMap(({ entries }) => entries);
  const guests = gradebookOf(assignment, unassigned, []);
  return [...rows, ...guests.rows, ...guests.waiting];
}

/** Returns the assignment revision that most students worked on. Work on other revisions still counts for shared tasks. */
function mostUsedRevision(
  { assignment, revisions }: Gradebook,
  rows: readonly GradeRow[],
): Assignment {
  const peopleOn = (revision: Assignment): number =>
    rows.filter((row) => row.assignment === revision && hasWorkIn(row)).length;
  return revisions.toSorted((a, b) => peopleOn(b) - peopleOn(a))[0] ?? assignment;
}

const countHandIns = (outcomes: readonly SubmissionResult[]): number =>
  new Set(outcomes.map(({ entry }) => entry)).size;

const isForOtherTasks = ({ diagnosis }: SubmissionResult): boolean =>
  gradeStatusOf(diagnosis) === 'misdirected';
