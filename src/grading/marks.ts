// Marks one student's work: runs are replayed with the seed that the name gives, rules are judged again, and answers are
// compared with what the lesson's cluster does.

import { digestOf } from '../base/hash.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { plural } from '../projections/state/format.ts';
import { revisionOf } from './challenge-revision.ts';
import { goalWords, Grader, noteWords, type Grade } from './grade.ts';
import type { HandIn } from './hand-in.ts';
import { playScene } from '../scenes/play-scene.ts';
import { sayText } from '../scenes/scene-words.ts';
import {
  keyOf,
  type Assignment,
  type ChallengeTask,
  type Library,
  type RuleTask,
  type Task,
} from './assignment.ts';
import { seededScene } from './names.ts';
import { rightAnswers } from './sheet.ts';
import type { LessonWork, RuleWork, RunWork, TaskWork, Work } from './work.ts';

/** `copied`: a run with a seed that is not this student's. */
export type MarkState = 'solved' | 'attempted' | 'copied' | 'edited' | 'unreadable';

export interface Mark {
  readonly state: MarkState;
  /** What fits in a cell: `5 actions`, `2 of 3 right`. */
  readonly words: string;
  /** What the words would hide: `2 unanswered`. */
  readonly detail?: string;
  /** Whole sentences; empty if there is nothing to add. */
  readonly note: string;
  /** From 0 to 1. Only a lesson earns a part. */
  readonly credit: number;
  /** Of a run that was replayed. Its `run` is a digest. */
  readonly grade?: Grade;
  /** Of a run with a foreign seed. */
  readonly seed?: number;
  readonly answers?: LessonWork['answers'];
  /** A rule, as it was written. */
  readonly text?: string;
}

export interface Question {
  /** The id of its step. */
  readonly id: string;
  readonly text: string;
  readonly options: readonly { readonly id: string; readonly text: string }[];
  readonly right: string | null;
}

export interface RuleJudgment {
  readonly isRight: boolean;
  /** What is wrong with it, to fit in a cell: `too strict`. */
  readonly words: string;
  readonly note: string;
}

/** The slow parts of marking, which the page gives to workers. */
export interface Judges {
  run(scene: Scene, handIn: HandIn): Promise<Grade>;
  rule(task: RuleTask, text: string): Promise<RuleJudgment>;
  questions(scene: Scene): Promise<readonly Question[]>;
}

export const gradeRun = (scene: Scene, handIn: HandIn, build: string): Promise<Grade> =>
  new Grader(scene, build).grade(handIn);

export async function questionsOf(scene: Scene): Promise<Question[]> {
  const { steps } = await playScene(scene);
  return scene.script.flatMap(({ id, ask }, i) => {
    if (ask === null) return [];
    const before = steps[i - 1];
    const step = steps[i];
    const say = (text: string) => sayText(text, before?.ok ? before.bound : {});
    const options = ask.options.map((option) => ({ id: option.id, text: say(option.text) }));
    return [{ id, text: say(ask.question), options, right: step?.ok ? step.answer : null }];
  });
}

/** The challenge as it was when this run was made, with the seed that it must have. */
export function sceneOfRun(
  { assignment, library }: Pick<Marker, 'assignment' | 'library'>,
  task: ChallengeTask,
  { revision }: RunWork,
  by: string,
): Scene {
  const revisions = task.isOwn ? [] : library.revisions(task.id);
  return seededScene(
    assignment,
    task,
    by,
    revisions.find((each) => revisionOf(each) === revision),
  );
}

export const handInOf = ({ id }: Task, { hints, moment }: RunWork, by: string): HandIn => ({
  challenge: id,
  by,
  hints,
  moment,
});

export const unreadable = (words: string, note: string): Mark => ({
  state: 'unreadable',
  words,
  note,
  credit: 0,
});

export class Marker {
  readonly assignment: Assignment;
  readonly library: Library;
  readonly #judges: Judges;
  readonly #rules = new Map<string, Promise<RuleJudgment>>();
  readonly #questions = new Map<string, Promise<readonly Question[]>>();

  constructor(assignment: Assignment, library: Library, judges: Judges) {
    this.assignment = assignment;
    this.library = library;
    this.#judges = judges;
  }

  /** By `keyOf` each task that was worked on. */
  async mark({ by, tasks }: Work): Promise<Record<string, Mark>> {
    const marks: Record<string, Mark> = {};
    for (const task of this.assignment.tasks) {
      const work = tasks[keyOf(task)];
      if (work === undefined) continue;
      marks[keyOf(task)] = await this.#markTask(task, work, by).catch(() =>
        unreadable('crashed', 'Checking this crashed. Ask for it again.'),
      );
    }
    return marks;
  }

  /** A lesson is played once for the whole class. */
  questions(scene: Scene): Promise<readonly Question[]> {
    const known = this.#questions.get(scene.id) ?? this.#judges.questions(scene);
    this.#questions.set(scene.id, known);
    return known;
  }

  async #markTask(task: Task, work: TaskWork, by: string): Promise<Mark> {
    if (task.kind === 'challenge' && work.kind === 'challenge') return this.#run(task, work, by);
    if (task.kind === 'rule' && work.kind === 'rule') return this.#rule(task, work);
    if (task.kind === 'lesson' && work.kind === 'lesson') return this.#lesson(task.scene, work);
    return unreadable('damaged', work.kind === 'damaged' ? work.reason : 'This is another task.');
  }

  async #run(task: ChallengeTask, work: RunWork, by: string): Promise<Mark> {
    const scene = sceneOfRun(this, task, work, by);
    const { seed } = work.moment.recording;
    if (task.seed === 'name' && seed !== scene.seed) {
      const [words, note] =
        seed === task.scene.seed
          ? ['made outside', 'This run was made outside the assignment.']
          : ['other name', 'This run was not made under the name on the hand-in.'];
      return { state: 'copied', words, note, credit: 0, seed };
    }
    const full = await this.#judges.run(scene, handInOf(task, work, by));
    // Equal commands under different seeds are different runs.
    const grade = { ...full, run: full.run === null ? null : digestOf([seed, full.run]) };
    const mark = { note: noteWords(grade), credit: 0, grade };
    switch (grade.result) {
      case 'solved':
        return { ...mark, state: 'solved', words: plural(grade.actions, 'action'), credit: 1 };
      case 'not-solved':
        return { ...mark, state: 'attempted', words: `${goalWords(grade)} goals` };
      case 'edited':
        return { ...mark, state: 'edited', words: 'other hash' };
      case 'other-challenge':
        return { ...mark, state: 'unreadable', words: 'another start' };
      case 'other-version':
        return { ...mark, state: 'unreadable', words: 'older version' };
      case 'unreadable':
        return { ...mark, state: 'unreadable', words: 'no replay' };
    }
  }

  /** Right rules look alike, so each text is judged once. */
  async #rule(task: RuleTask, { text, tries }: RuleWork): Promise<Mark> {
    const key = `${task.id} ${text
      .replaceAll(/\s+/g, ' ')
      .replaceAll(/\b (?=\W)|(?<=\W) \b/g, '')
      .trim()}`;
    const judging = this.#rules.get(key) ?? this.#judges.rule(task, text);
    this.#rules.set(key, judging);
    const { isRight, words, note } = await judging;
    return isRight
      ? { state: 'solved', words: plural(tries, 'try', 'tries'), note: '', credit: 1, text }
      : { state: 'attempted', words, note, credit: 0, text };
  }

  async #lesson(scene: Scene, { answers }: LessonWork): Promise<Mark> {
    const questions = await this.questions(scene);
    const right = rightAnswers(questions, answers);
    const { length: open } = questions.filter(({ id }) => answers[id] === undefined);
    return {
      state: right === questions.length ? 'solved' : 'attempted',
      words: `${right} of ${questions.length} right`,
      ...(open > 0 && { detail: `${open} unanswered` }),
      note: '',
      credit: right / questions.length,
      answers,
    };
  }
}
