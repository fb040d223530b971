// Grades one student's work on an assignment. Challenge runs are replayed with the student's seed, rule exercises and
// puzzle answers are rechecked, and lesson answers are compared with the cluster's behavior or an older answer key.
// Experiments need no run, because their files contain the answer.

import { must } from '../base/assert.ts';
import { t } from '../language/translate.ts';
import type { LinkedMoment } from '../lab/recording/moment-link.ts';
import { readRecording } from '../lab/recording/recording-format.ts';
import { lacksSolution } from '../scenes/for-students.ts';
import { playScene } from '../scenes/play-scene.ts';
import { editionOf, type Scene } from '../scenes/scene-format.ts';
import { sceneTextRenderer } from '../scenes/scene-words.ts';
import type { StepDone } from '../scenes/scene-run.ts';
import type { PuzzleVerdict } from '../puzzles/judge-puzzle.ts';
import type { Puzzle, PuzzleAnswer } from '../puzzles/puzzle.ts';
import { reworded } from '../experiments/experiment-file.ts';
import {
  answerKeysFor,
  keyOf,
  revisionsOf,
  type Assignment,
  type ChallengeTask,
  type LessonTask,
  type Library,
  type PuzzleTask,
  type RuleTask,
  type Task,
} from './assignment.ts';
import type { ExperimentTask } from './experiment-task.ts';
import { revisionOf } from './challenge-revision.ts';
import { goalsMet, type Diagnosis, type RuleJudgment, type RunDiagnosis } from './diagnosis.ts';
import { entryOf, type GradeEntry } from './entry.ts';
import { verdictOn } from './experiment-work.ts';
import type { Submission } from './files/collect.ts';
import { tryRead, readFailure, type ReadFailure } from './files/read-failure.ts';
import { continued, type Grade } from './grade.ts';
import { creditedAnswers, rightAnswers } from './lesson-credit.ts';
import { earlierKeyOf, lessonRevisionOf, type KeyedQuestion } from './lesson-revision.ts';
import { seededScene, seedFor } from './names.ts';
import { fixKey } from './puzzle-work.ts';
import { suffersFromChange } from './task-change.ts';
import type {
  LessonWork,
  PuzzleWork,
  RuleSubmission,
  RunWork,
  TaskWork,
  StudentWork,
} from './work.ts';

/** A lesson question and its correct answer, found by playing the lesson. It holds no text, so it is language-independent. */
export interface PlayedQuestion extends Omit<KeyedQuestion, 'right'> {
  readonly right: string | null;
  /** The values of the lesson's variables when the question was asked. */
  readonly bound: StepDone['bound'];
  /** The values of the variables after the question's step, which the explanation of the answer may use. */
  readonly boundAfter: StepDone['bound'];
}

export interface WordedQuestion {
  /** The ID of the lesson step or experiment that asks the question. */
  readonly id: string;
  readonly text: string;
  readonly options: readonly { readonly id: string; readonly text: string }[];
  readonly right: string | null;
}

/** The slow parts of grading, which the page delegates to workers. */
export interface TaskJudges {
  run(scene: Scene, moment: LinkedMoment): Promise<Grade>;
  rule(task: RuleTask, text: string): Promise<RuleJudgment>;
  readonly puzzle: (puzzle: Puzzle, answer: PuzzleAnswer) => Promise<PuzzleVerdict>;
  questions(scene: Scene): Promise<readonly PlayedQuestion[]>;
  /** Checks that a challenge's script and one of its solutions work with the scene's seed. */
  isSolvable(scene: Scene): Promise<boolean>;
}

export async function questionsOf(scene: Scene): Promise<PlayedQuestion[]> {
  const { steps } = await playScene(scene);
  return scene.script.flatMap(({ id, ask }, i) => {
    if (ask === null) return [];
    const before = steps[i - 1];
    const step = steps[i];
    const options = ask.options.map((option) => option.id);
    const bound = before?.ok ? before.bound : {};
    const boundAfter = step?.ok ? step.bound : bound;
    return [{ id, options, right: step?.ok ? step.answer : null, bound, boundAfter }];
  });
}

export const wordedQuestions = (
  scene: Scene,
  played: readonly PlayedQuestion[],
): WordedQuestion[] =>
  played.flatMap(({ id, right, bound }) => {
    const ask = scene.script.find((step) => step.id === id)?.ask ?? null;
    if (ask === null) return [];
    const render = sceneTextRenderer(scene, bound);
    const options = ask.options.map((option) => ({ id: option.id, text: render(option.text) }));
    return [{ id, text: render(ask.question), options, right }];
  });

export function questionOf({ id, experiment }: ExperimentTask): WordedQuestion {
  const { question, options, answer } = must(reworded(experiment).ask, 'a question');
  return { id, text: question, options, right: answer };
}

/**
 * Returns the revisions that may grade a run, newest first: the one that it was made with, and all later ones. A run that
 * names no known revision may have been made with any that was offered in its edition.
 */
function revisionsToTry(revisions: readonly Scene[], { revision, moment }: RunWork): Scene[] {
  const named = revisions.findLastIndex((scene) => revisionOf(scene) === revision);
  const offered = revisions.findIndex((scene) => editionOf(scene) >= moment.recording.edition);
  // If none was offered in that edition, -1 selects the newest.
  return revisions.slice(named < 0 ? offered : named).toReversed();
}

const hasExpectedStart = ({ kind }: Diagnosis): boolean => kind !== 'other-start';

/** Ranks the grades that several revisions gave an unsolved run. A revision that could judge it comes first. */
const progressOf = (mark: RunDiagnosis): number =>
  mark.kind === 'not-solved'
    ? 2 + goalsMet(mark).filter(Boolean).length
    : Number(hasExpectedStart(mark));

function damagedPart(recording: unknown): ReadFailure {
  const read = recording === null ? null : tryRead(() => readRecording(recording));
  return read?.ok === false
    ? read
    : readFailure('damaged', () => t('This part of the hand-in is damaged.'));
}

export class WorkGrader {
  readonly assignment: Assignment;
  readonly revisions: readonly Assignment[];
  readonly library: Library;
  readonly #judges: TaskJudges;
  readonly #rules = new Map<string, Promise<RuleJudgment>>();
  readonly #puzzles = new Map<Puzzle, Map<string, Promise<PuzzleVerdict>>>();
  readonly #questions = new Map<Scene, Promise<readonly PlayedQuestion[]>>();

  /** `others` are the assignment's other revisions. Work is graded against the revision that it was done on. */
  constructor(
    assignment: Assignment,
    library: Library,
    judges: TaskJudges,
    others: readonly Assignment[] = [],
  ) {
    this.revisions = [assignment, ...others];
    this.assignment = assignment;
    this.library = library;
    this.#judges = judges;
  }

  async check(submission: Submission): Promise<GradeEntry> {
    const entry = entryOf(submission, this);
    return entry.work === null
      ? entry
      : { ...entry, marks: await this.mark(entry.work, entry.gradedBy) };
  }

  /** Returns the diagnosis of each attempted task, keyed by `keyOf`. */
  async mark(
    { assignment, by, tasks }: StudentWork,
    gradedBy = this.assignment,
  ): Promise<Record<string, Diagnosis>> {
    const marks: [key: string, mark: Diagnosis][] = [];
    for (const task of gradedBy.tasks) {
      const work = tasks[keyOf(task)];
      if (work === undefined && assignment === null) continue;
      const mark = await this.#markWithDoubt(gradedBy, task, work, by).catch(
        () => ({ kind: 'crashed' }) as const,
      );
      if (mark !== null) marks.push([keyOf(task), mark]);
    }
    if (assignment !== null) return Object.fromEntries(marks);
    // A standalone run may have been graded against several tasks. Credit it to only one, preferably one that it fits.
    const fitting = marks.filter(([, mark]) => hasExpectedStart(mark));
    return Object.fromEntries([...fitting, ...marks].slice(0, 1));
  }

  /** Returns a lesson's questions, cached so that the lesson is played only once for the whole class. */
  questions(scene: Scene): Promise<readonly PlayedQuestion[]> {
    const known = this.#questions.get(scene) ?? this.#judges.questions(scene);
    this.#questions.set(scene, known);
    return known;
  }

  /** Grades the work on a task, and notes any doubt about the grade. Returns null if there is neither work nor doubt. */
  async #markWithDoubt(
    gradedBy: Assignment,
    task: Task,
    work: TaskWork | undefined,
    by: string,
  ): Promise<Diagnosis | null> {
    // A student whose seed breaks the challenge's script cannot even begin a run.
    if (work === undefined)
      return (await this.#hasUnfairSeed(task, by))
        ? { kind: 'no-run', doubt: 'unfair-seed' }
        : null;
    const mark = await this.#markTask(gradedBy, task, work, by);
    if (suffersFromChange(task, work, mark)) return { ...mark, doubt: 'task-changed' };
    const isUnfair = mark.kind === 'not-solved' && (await this.#hasUnfairSeed(task, by));
    return isUnfair ? { ...mark, doubt: 'unfair-seed' } : mark;
  }

  /** Only a sample of seeds is tried before a custom challenge is assigned, so a student's own may be one that fails. */
  async #hasUnfairSeed(task: Task, by: string): Promise<boolean> {
    if (task.kind !== 'challenge' || task.seed === 'fixed' || lacksSolution(task.scene))
      return false;
    if (!task.isOwn && task.needsFixedSeed !== true) return false;
    return !(await this.#judges.isSolvable(seededScene(this.assignment, task, by)));
  }

  async #markTask(
    gradedBy: Assignment,
    task: Task,
    work: TaskWork,
    by: string,
  ): Promise<Diagnosis> {
    if (task.kind === 'challenge' && work.kind === 'challenge')
      return this.#gradeRun(task, work, by);
    if (task.kind === 'rule' && work.kind === 'rule') return this.#gradeRule(task, work);
    if (task.kind === 'puzzle' && work.kind === 'puzzle') return this.#gradePuzzle(task, work);
    if (task.kind === 'lesson' && work.kind === 'lesson')
      return this.#gradeLesson(gradedBy, task, work);
    if (task.kind === 'experiment' && work.kind === 'experiment')
      return { ...work, experiment: task.experiment, verdict: verdictOn(task.experiment, work) };
    return work.kind === 'damaged'
      ? damagedPart(work.recording)
      : readFailure('damaged', () => t('This is another task.'));
  }

  async #gradeRun(task: ChallengeTask, work: RunWork, by: string): Promise<Diagnosis> {
    const { hints, moment } = work;
    const { seed } = moment.recording;
    if (task.seed === 'name' && seed !== seedFor(this.assignment, task, by))
      return { kind: 'other-seed', seed, isOutside: seed === task.scene.seed, author: null };
    const revisions = revisionsToTry(revisionsOf(task, this.library), work);
    const gradeBy = async (revision: Scene, replayed: LinkedMoment): Promise<RunDiagnosis> => {
      const scene = seededScene(this.assignment, task, by, revision);
      const { result, attempt, run } = await this.#judges.run(scene, replayed);
      return { kind: result, attempt, run, scene, hints, isRetired: revision !== task.scene };
    };
    const marks: RunDiagnosis[] = [];
    for (const revision of revisions) {
      const mark = await gradeBy(revision, moment);
      if (mark.kind === 'solved') return mark;
      marks.push(mark);
    }
    // The page saves a run when its goals or actions change, so it stops before a result that only the newer goals notice.
    const isEarlier = revisions.slice(1).some((scene) => revisionOf(scene) === work.revision);
    if (isEarlier && marks[0]?.kind === 'not-solved') {
      const mark = await gradeBy(task.scene, continued(moment));
      if (mark.kind === 'solved') return { ...mark, isContinued: true };
    }
    return marks.reduce((best, mark) => (progressOf(mark) > progressOf(best) ? mark : best));
  }

  /** Correct rules are often identical, so each distinct text is judged only once. */
  async #gradeRule(task: RuleTask, { text, tries }: RuleSubmission): Promise<Diagnosis> {
    const normalized = text.replaceAll(/\s+/g, ' ').replaceAll(/\b (?=\W)|(?<=\W) \b/g, '');
    const key = `${task.own?.workName ?? task.id} ${normalized.trim()}`;
    const judging = this.#rules.get(key) ?? this.#judges.rule(task, text);
    this.#rules.set(key, judging);
    return { ...(await judging), kind: 'rule', text, tries };
  }

  /** Caches verdicts on the order and the fix separately, because only fixes are slow to check and many are identical. */
  async #gradePuzzle({ puzzle }: PuzzleTask, work: PuzzleWork): Promise<Diagnosis> {
    const { isBroken } = await this.#judgeOnce(puzzle, { order: work.order, fix: null });
    const { isFixed } = await this.#judgeOnce(puzzle, { order: null, fix: work.fix });
    return { ...work, puzzle, isBroken, isFixed };
  }

  #judgeOnce(puzzle: Puzzle, answer: PuzzleAnswer): Promise<PuzzleVerdict> {
    const known = this.#puzzles.get(puzzle) ?? new Map<string, Promise<PuzzleVerdict>>();
    const key = JSON.stringify([answer.order, fixKey(answer.fix)]);
    const judging = known.get(key) ?? this.#judges.puzzle(puzzle, answer);
    this.#puzzles.set(puzzle, known.set(key, judging));
    return judging;
  }

  async #gradeLesson(gradedBy: Assignment, task: LessonTask, work: LessonWork): Promise<Diagnosis> {
    const { scene, isOwn } = task;
    const { answers, revision } = work;
    const earlier = earlierKeyOf(work, scene, answerKeysFor(task, this.library));
    const questions = earlier ?? (await this.questions(scene));
    const isOther = revision !== undefined && revision !== lessonRevisionOf(scene);
    return {
      kind: 'lesson',
      answers,
      questions: questions.length,
      right: rightAnswers(questions, answers),
      credited: creditedAnswers(gradedBy, task, questions, answers),
      unanswered: questions.filter(({ id }) => answers[id] === undefined).length,
      earlier,
      isUnknownRevision: isOther && earlier === null && !isOwn,
    };
  }
}
