// Defines, parses and serializes an assignment: a set of challenges, rule exercises, puzzles, lessons with questions and
// experiments that a student hands in together. (homework.md#the-assignments-file)

import * as v from 'valibot';
import { closestWord } from '../base/closest-word.ts';
import type { Experiment } from '../experiments/experiment.ts';
import { mainText, type LocalizedText } from '../language/authored.ts';
import { t } from '../language/translate.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { integer } from '../lab/commands/atoms.ts';
import { SCENE_BYTES_MAX } from '../lab/recording/limits.ts';
import { series } from '../projections/state/format.ts';
import type { Scene } from '../scenes/scene-format.ts';
import {
  forStudents,
  hidesAnswers,
  lacksSolution,
  packScene,
  studentsCopyWords,
  unpackScene,
  withoutExplanations,
} from '../scenes/for-students.ts';
import { SCENE_FILE } from '../scenes/scene-reader.ts';
import { readSceneText } from '../scenes/scene-yaml.ts';
import { inLanguages, keyword, slug, text } from '../scenes/field-schemas.ts';
import { readData, accepted, refuseField, type FileFormat } from '../scenes/file-format.ts';
import { sceneTitle } from '../scenes/scene-words.ts';
import { readTaskFile, unlessCut } from '../scenes/format-text.ts';
import type { Puzzle } from '../puzzles/puzzle.ts';
import { PUZZLE_FILE, puzzleData } from '../puzzles/read-puzzle.ts';
import { ASSIGNMENT_FORMAT } from '../lab/files/formats.ts';
import { explainedByKind, SCENE_KINDS } from '../lab/files/wrong-kind.ts';
import {
  experimentForStudents,
  experimentTask,
  noAnswerWords,
  readCustomExperiment,
  type ExperimentTask,
} from './experiment-task.ts';
import { nameWords } from './files/people.ts';
import type { AnswerKey } from './lesson-revision.ts';

export const TASKS_MAX = 30;
export const POINTS_MAX = 1000;
const REVISION_MAX = 1000;
export const BLOCK_MAX = 100;

/** The fields that tasks share. Use `taskTitle` to get a task's title. */
interface TaskBase {
  readonly id: string;
  /** The task's weight in the score. Read it with `pointsOf`. */
  readonly points?: number;
  /** Tasks with the same number form a block. Read it with `blocksOf`. */
  readonly block?: number;
}

interface WithScene extends TaskBase {
  readonly scene: Scene;
  /** Whether the scene is custom. A custom scene is embedded in the assignment, and a built-in one is referenced by id. */
  readonly isOwn: boolean;
}

export interface ChallengeTask extends WithScene {
  readonly kind: 'challenge';
  /** `name` derives each student's seed from their name, and `fixed` gives everyone the same seed. */
  readonly seed: 'name' | 'fixed';
  /** Set for a built-in challenge whose solution is known to fail with some seeds. */
  readonly needsFixedSeed?: true;
}

export interface LessonTask extends WithScene {
  readonly kind: 'lesson';
  /** Built-in lessons always show their answers, because the answers ship with the page. */
  readonly answers: 'shown' | 'hidden';
  /** Set for a built-in case study. Its question is not a prediction, so only the correct answer earns credit. */
  readonly isCase?: true;
}

export interface RuleTask extends TaskBase {
  readonly kind: 'rule';
  /** The custom exercise, or null for a built-in one. */
  readonly own: CustomRule | null;
}

/** A teacher's custom rule exercise. Its contents are opaque to this module. */
interface CustomRule {
  readonly title: LocalizedText;
  /** The teacher's file, or null in the students' copy. */
  readonly file: object | null;
  /** The students' version, which has the expected results of the test cases instead of the answer expression. */
  readonly forStudents: object;
  /** A fingerprint of what makes a rule right, which the wording does not change. */
  readonly revision: string;
  /** The storage key for a student's rule, so that solving another exercise with the same name does not count. */
  readonly workName: string;
}

export interface PuzzleTask extends TaskBase {
  readonly kind: 'puzzle';
  readonly puzzle: Puzzle;
  /** Whether the puzzle is custom. A custom puzzle is embedded in the assignment, and a built-in one is referenced by id. */
  readonly isOwn: boolean;
}

export type Task = ChallengeTask | LessonTask | RuleTask | ExperimentTask | PuzzleTask;

export interface Assignment {
  readonly id: string;
  /** A submission is graded only against the revision that it was made with. Read this with `revisionNumber`. */
  readonly revision?: number;
  readonly title: LocalizedText;
  /** The teacher's introduction, shown above the tasks. */
  readonly about: LocalizedText | null;
  /** The minimum score, in percent, that is reported to a learning platform as "passed". */
  readonly pass: number | null;
  /** With `made`, a prediction earns its credit even if it is wrong. By default, only right answers count. */
  readonly predictions?: 'made';
  readonly tasks: readonly Task[];
}

/** The built-in content that an assignment can refer to. */
export interface Library {
  readonly sceneIds: readonly string[];
  /** The revisions of a built-in scene, oldest first; empty if there is none with this id. */
  revisions(id: string): readonly Scene[];
  /** The questions of each revision of a built-in lesson, oldest first. */
  answerKeys(id: string): readonly AnswerKey[];
  /** The built-in challenges whose solutions fail with some seeds. They are listed because sampling could miss such seeds. */
  readonly needFixedSeed: readonly string[];
  /** The ids of the built-in challenges, including case studies, which have a question instead of goals. */
  readonly challengeIds: readonly string[];
  readonly rules: readonly RuleTask[];
  /** Reads a teacher's exercise from the text of its file, or from its fields. */
  readonly ownRule: (given: unknown) => Read<{ readonly task: RuleTask }>;
  readonly experimentIds: readonly string[];
  experiment(id: string): Experiment | null;
  readonly puzzles: readonly Puzzle[];
}

/** Returns the text of a teacher's file by name, or null if there is no such file. */
export type OpenFile = (name: string) => string | null;

export type AssignmentRead = Read<{ readonly assignment: Assignment }>;

/** Returns a task's unique key. It includes the kind, because a lesson and a rule exercise may have the same id. */
export const keyOf = ({ kind, id }: Pick<Task, 'kind' | 'id'>): string => `${kind}:${id}`;

/** Returns the revision of an assignment or submission, which defaults to 1. */
export const revisionNumber = ({ revision = 1 }: Pick<Assignment, 'revision'>): number => revision;

/** The storage key for an assignment revision and its saved work, such as `raft-90@2`. */
export const storageNameOf = ({ id, revision = 1 }: Assignment): string =>
  revision === 1 ? id : `${id}@${revision}`;

export const pointsOf = ({ points = 1 }: Task): number => points;

export const isPoints = (points: number): boolean => points > 0 && points <= POINTS_MAX;

export const hasPoints = ({ tasks }: Assignment): boolean =>
  tasks.some((task) => pointsOf(task) !== 1);

/** Returns text such as `3 points`, or null if the assignment does not use points. */
export const pointsWords = (assignment: Assignment, task: Task): string | null =>
  hasPoints(assignment)
    ? t('{points, plural, one {# point} other {# points}}', { points: pointsOf(task) })
    : null;

export const questionCount = ({ script }: Scene): number =>
  script.filter(({ ask }) => ask !== null).length;

/** Whether the task is a lesson without questions, such as a story. It is done once it has been played to its end. */
export const isOnlyPlayed = (task: Task): boolean =>
  task.kind === 'lesson' && questionCount(task.scene) === 0;

/** Wraps a scene as a task. A scene without goals, such as a case study, is graded as a lesson. */
export function sceneTask(scene: Scene, isOwn: boolean): ChallengeTask | LessonTask {
  const { id } = scene;
  return scene.challenge === null
    ? { kind: 'lesson', id, scene, isOwn, answers: isOwn ? 'hidden' : 'shown' }
    : { kind: 'challenge', id, scene, isOwn, seed: 'name' };
}

export const puzzleTask = (puzzle: Puzzle, isOwn: boolean): PuzzleTask => ({
  kind: 'puzzle',
  id: puzzle.id,
  puzzle,
  isOwn,
});

export function builtInTask(
  scene: Scene,
  { needFixedSeed, challengeIds }: Library,
): ChallengeTask | LessonTask {
  const task = sceneTask(scene, false);
  if (task.kind === 'lesson')
    return challengeIds.includes(task.id) ? { ...task, isCase: true } : task;
  return needFixedSeed.includes(task.id) ? { ...task, needsFixedSeed: true } : task;
}

/** Builds an assignment from challenges that were shared by class link, where everyone has the same seed. */
export function assignmentOfChallenges(
  challenges: readonly { readonly scene: Scene; readonly isOwn: boolean }[],
): Assignment {
  const tasks = challenges.map(({ scene, isOwn }): ChallengeTask => ({
    kind: 'challenge',
    id: scene.id,
    scene,
    isOwn,
    seed: 'fixed',
  }));
  const { id = '', title = '' } = tasks[0]?.scene ?? {};
  return { id, title, about: null, pass: null, tasks };
}

/** Translates the title like a scene title, because an assignment made from a built-in challenge shares its id and title. */
export const assignmentTitle = (assignment: Pick<Assignment, 'id' | 'title'>): string =>
  sceneTitle(assignment);

/** The revisions against which a run may be graded, oldest first. Only built-in challenges have earlier ones. */
export const revisionsOf = ({ id, scene, isOwn }: ChallengeTask, library: Library): Scene[] => [
  ...(isOwn ? [] : library.revisions(id).slice(0, -1)),
  scene,
];

/** The answer keys that may be used, oldest first. A custom lesson has none and is graded by its current version. */
export const answerKeysFor = ({ id, isOwn }: LessonTask, library: Library): readonly AnswerKey[] =>
  isOwn ? [] : library.answerKeys(id);

/** The base name of the assignment's files, without an extension, such as `week-2-élections`. */
export const fileNameOf = ({ id, title }: Assignment): string =>
  mainText(title)
    .toLowerCase()
    .replaceAll(/['’]/g, '')
    .match(/[\p{L}\p{M}\p{N}]+/gu)
    ?.join('-')
    .replace(/^(.{50}).+/u, '$1')
    .replace(/-$/, '') ?? id;

const trimmedWords = (longest: number) => inLanguages(v.pipe(v.string(), v.trim(), text(longest)));

const notAPercentage = () => t('must be a whole number from 1 to 100, such as 70');
const notPoints = (): string =>
  t('must be a number above 0 and at most {most}, such as 3', { most: POINTS_MAX });

/** A built-in name, a file name or an inline task. The parser for the task's kind validates it. */
const content = v.optional(v.nonNullable(v.unknown()));

const TaskSchema = v.strictObject(
  {
    challenge: content,
    lesson: content,
    rule: content,
    experiment: content,
    puzzle: content,
    seed: v.optional(keyword('name', 'fixed')),
    answers: v.optional(keyword('shown', 'hidden')),
    points: v.optional(v.pipe(v.number(notPoints), v.check(isPoints, notPoints))),
    block: v.optional(integer(1, BLOCK_MAX)),
  },
  () => t('must name its kind, as in challenge: stop-writes'),
);

export const AssignmentSchema = v.strictObject({
  format: v.literal(ASSIGNMENT_FORMAT),
  id: slug,
  revision: v.optional(integer(1, REVISION_MAX), 1),
  title: trimmedWords(80),
  about: v.nullish(trimmedWords(600), null),
  pass: v.nullish(integer(1, 100, notAPercentage), null),
  predictions: v.optional(keyword('made', 'right')),
  tasks: v.pipe(
    v.array(TaskSchema, () => t('must be a list, with lines such as - challenge: stop-writes')),
    v.minLength(1, () => t('is empty. Add a line such as - challenge: stop-writes')),
    v.maxLength(TASKS_MAX, () =>
      t('has more than {most} tasks. Divide this assignment in two', { most: TASKS_MAX }),
    ),
  ),
});

type AssignmentFields = v.InferOutput<typeof AssignmentSchema>;

export const ASSIGNMENT_MARK = '#a=';

/** Declares an assignment's file, whose tasks may name what is in `library` or the files that `open` finds. */
export const assignmentFormat = (
  library: Library,
  open: OpenFile = () => null,
): FileFormat<AssignmentFields, { readonly assignment: Assignment }> => ({
  kind: 'assignment',
  names: [ASSIGNMENT_FORMAT],
  mark: ASSIGNMENT_MARK,
  notThisKind: (format) =>
    t('This is not an assignment. An assignment begins with format: {format}', { format }),
  yaml: {
    lengthMax: SCENE_BYTES_MAX,
    aliasesMax: 0,
    // Tolerate text truncated by an unquoted YAML `#` in inline lessons and challenges, which may already have been graded
    // that way. Reject it in the title and description, and anywhere in a file with a custom experiment or puzzle.
    refusesCut: ({ assignment: { tasks } }, line) =>
      /^(?:title|about)\s*:.*#\S/.test(line) ||
      tasks.some((task) => (task.kind === 'experiment' || task.kind === 'puzzle') && task.isOwn),
  },
  schema: AssignmentSchema,
  build({ id, revision, title, about, pass, predictions, tasks: written }) {
    const tasks: Task[] = [];
    for (const [i, given] of written.entries()) {
      const { task } = accepted(['tasks', i], readTask(given, library, open));
      refuseField(['tasks', i], orderProblem(task, tasks));
      tasks.push(task);
    }
    const options = {
      ...(revision > 1 && { revision }),
      ...(predictions === 'made' && { predictions }),
    };
    return { assignment: { id, title, about, pass, ...options, tasks } };
  },
});

/** Returns why the task cannot follow the `earlier` ones, or null if it can. */
function orderProblem(task: Task, earlier: readonly Task[]): string | null {
  if (earlier.some((other) => keyOf(other) === keyOf(task)))
    return t('{task} is in this assignment twice. Remove one.', { task: task.id });
  const before = earlier.findLast(({ block }) => block !== undefined)?.block ?? 1;
  const { block = before } = task;
  if (block >= before) return null;
  return t('Block {block} cannot follow block {before}. Move this task up, or change its block.', {
    block,
    before,
  });
}

type TaskRead = Read<{ readonly task: Task }>;

const READERS = {
  challenge: readSceneTask,
  lesson: readSceneTask,
  rule: readRule,
  experiment: readExperimentTask,
  puzzle: readPuzzleTask,
};

function readTask(
  { seed, answers, points, block, ...kinds }: v.InferOutput<typeof TaskSchema>,
  library: Library,
  open: OpenFile,
): TaskRead {
  const [[kind, source] = [], extra] = Object.entries(kinds);
  if (kind === undefined || extra !== undefined)
    return refuse(
      t(
        'A task has exactly one of challenge, rule, puzzle, lesson and experiment. Start each with a hyphen.',
      ),
    );
  const read = READERS[kind as Task['kind']](source, library, open);
  if (!read.ok) return read;
  const task = { ...read.task, ...(points && { points }), ...(block && { block }) };
  if (seed !== undefined && task.kind !== 'challenge')
    return refuse(t('Only a challenge with goals has a seed to choose. Remove `seed`.'));
  if (answers !== undefined && !('answers' in task && task.isOwn))
    return refuse(
      t('Only a lesson or an experiment of your own can hide its answers. Remove `answers`.'),
    );
  return { ok: true, task: { ...task, ...(seed && { seed }), ...(answers && { answers }) } };
}

/** Reads a custom task from a file name or from inline contents. */
function readCustomTask(
  source: unknown,
  open: OpenFile,
  readCustom: (given: unknown) => TaskRead,
  notFoundMessage: (name: string) => string,
): TaskRead {
  if (typeof source === 'object' && source !== null) return readCustom(source);
  const name = String(source).slice(0, 200);
  const file = typeof source === 'string' ? open(source) : null;
  if (file === null) return refuse(notFoundMessage(name));
  const read = readCustom(file);
  return read.ok ? read : refuse(t('{file}: {reason}', { file: name, reason: read.reason }));
}

/** Returns the name to look up among the built-in tasks, or an empty string for an inline task. */
const builtInName = (source: unknown): string =>
  typeof source === 'object' && source !== null ? '' : String(source).toLowerCase();

function readRule(source: unknown, library: Library, open: OpenFile): TaskRead {
  const { rules } = library;
  const rule = rules.find(({ id }, i) => [id, `${i + 1}`].includes(builtInName(source)));
  if (rule !== undefined) return { ok: true, task: rule };
  return readCustomTask(source, open, library.ownRule, (name) =>
    t(
      'There is no built-in rule exercise or file {name}. Put its file with the assignment’s, or use one of: {known}.',
      { name, known: series(rules.map(({ id }) => id)) },
    ),
  );
}

function readExperimentTask(source: unknown, library: Library, open: OpenFile): TaskRead {
  const builtIn = library.experiment(builtInName(source));
  if (builtIn !== null) return experimentTask(builtIn, false);
  return readCustomTask(source, open, readCustomExperiment, (name) =>
    t(
      'There is no built-in experiment or file {name}. Put its file with the assignment’s, or use one of: {known}.',
      { name, known: series(library.experimentIds) },
    ),
  );
}

function readPuzzleTask(source: unknown, { puzzles }: Library, open: OpenFile): TaskRead {
  const builtIn = puzzles.find(({ id }) => id === builtInName(source));
  if (builtIn !== undefined) return { ok: true, task: puzzleTask(builtIn, false) };
  return readCustomTask(source, open, readCustomPuzzle, (name) =>
    t(
      'There is no built-in puzzle or file {name}. Put its file with the assignment’s, or use one of: {known}.',
      { name, known: series(puzzles.map(({ id }) => id)) },
    ),
  );
}

/** Parses a teacher's own puzzle from a file's text or its parsed contents. */
export function readCustomPuzzle(given: unknown): TaskRead {
  const read = readTaskFile(PUZZLE_FILE, given);
  return read.ok ? { ok: true, task: puzzleTask(read.puzzle, true) } : read;
}

function readSceneTask(source: unknown, library: Library, open: OpenFile): TaskRead {
  const builtIn = typeof source === 'string' ? library.revisions(builtInName(source)).at(-1) : null;
  if (builtIn) return { ok: true, task: builtInTask(builtIn, library) };
  return readCustomTask(source, open, readCustomScene, (name) => {
    const meant = closestWord(name, library.sceneIds) ?? idOfTitle(name, library);
    return meant === null
      ? t('There is no built-in scene or file {name}. Put its file with the assignment’s.', {
          name,
        })
      : t('There is no built-in scene or file {name}. Did you mean {meant}?', { name, meant });
  });
}

function readCustomScene(given: unknown): TaskRead {
  const read =
    typeof given === 'string'
      ? unlessCut(explainedByKind(given, SCENE_KINDS, readSceneText(given)))
      : readData(SCENE_FILE, unpackScene(given));
  return read.ok ? { ok: true, task: sceneTask(read.scene, true) } : read;
}

/** Finds a scene's id by its title, because teachers may write the title that the page shows instead of the id. */
function idOfTitle(title: string, library: Library): string | null {
  const typed = nameWords(title).join(' ');
  const hasTitle = (id: string): boolean =>
    library.revisions(id).some((scene) => nameWords(mainText(scene.title)).join(' ') === typed);
  return library.sceneIds.find(hasTitle) ?? null;
}

/** Serializes an assignment as the data of its file. Custom tasks are embedded, so no other file is needed. */
export function assignmentData(assignment: Assignment): { readonly tasks: readonly object[] } {
  const { id, revision, title, about, pass, predictions, tasks } = assignment;
  const head = { format: ASSIGNMENT_FORMAT, id, ...(revision && { revision }), title, about, pass };
  return { ...head, ...(predictions && { predictions }), tasks: tasks.map(taskData) };
}

const taskData = (task: Task): object => ({
  ...contentData(task),
  ...(pointsOf(task) !== 1 && { points: task.points }),
  ...(task.block && { block: task.block }),
});

function contentData(task: Task): object {
  if (task.kind === 'rule') return { rule: task.own?.file ?? task.own?.forStudents ?? task.id };
  if (task.kind === 'puzzle') return { puzzle: task.isOwn ? puzzleData(task.puzzle) : task.id };
  const embedded = task.kind === 'experiment' ? task.experiment.file : packScene(task.scene);
  const named = { [task.kind]: task.isOwn ? embedded : task.id };
  if (task.kind === 'challenge') return task.seed === 'fixed' ? { ...named, seed: 'fixed' } : named;
  return task.isOwn && task.answers === 'shown' ? { ...named, answers: 'shown' } : named;
}

/** Removes solutions and hidden answers. With `scoresItself`, the bare answers stay, because the student's page does the grading. */
export function studentsCopy(assignment: Assignment, { scoresItself = false } = {}): Assignment {
  const tasks = assignment.tasks.map((task): Task => {
    if (task.kind === 'rule') return { ...task, own: task.own && { ...task.own, file: null } };
    if (!task.isOwn) return task;
    if (task.kind === 'experiment') return experimentForStudents(task, scoresItself);
    // A puzzle's afterword would give away the solution.
    if (task.kind === 'puzzle') return { ...task, puzzle: { ...task.puzzle, afterword: null } };
    if (task.kind === 'challenge') return { ...task, scene: forStudents(task.scene, 'hidden') };
    if (scoresItself && task.answers === 'hidden')
      return { ...task, answers: 'shown', scene: withoutExplanations(task.scene) };
    return { ...task, scene: forStudents(task.scene, task.answers) };
  });
  return { ...assignment, tasks };
}

/** Returns an error if answers or solutions that the teacher needs are missing, as in a students' copy, or else null. */
export function withheldProblem(tasks: readonly Task[]): string | null {
  for (const task of tasks) {
    if (task.kind === 'experiment' && task.experiment.ask.answer === null)
      return noAnswerWords(task);
    if (task.kind === 'rule' && task.own?.file === null) return studentsCopyWords();
    if ('scene' in task && (hidesAnswers(task.scene) || lacksSolution(task.scene)))
      return studentsCopyWords();
  }
  return null;
}
