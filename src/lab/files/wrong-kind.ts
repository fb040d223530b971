// Explains the refusal of a file by its kind: what the file seems to be, where it goes, and which `format` line it lacks.

import { paragraph, t } from '../../language/translate.ts';
import { RECORDING_FORMAT } from '../../sim/recording.ts';
import { LESSON_FORMATS } from '../dialects/meanings.ts';
import { refuse, type Read } from '../recording/recording-format.ts';
import type { Refused } from '../verbs/refusals.ts';
import { declaredKindOf, fileKindOf, hasFormatLine, type FileKind } from './file-kind.ts';
import { ASSIGNMENT_FORMAT, EXERCISE_FORMAT, EXPERIMENT_FORMAT, PUZZLE_FORMAT } from './formats.ts';

type KnownKind = Exclude<FileKind, 'unknown'>;

interface KindRow {
  readonly seems: () => string;
  /** Names the command that takes the file, and its place in the page. */
  readonly goes: () => string;
  /** The format to add. Files that only Loom writes have none, because a person cannot have forgotten it. */
  readonly format?: string | undefined;
}

const toGrading = (): string =>
  t('Grade it with `loom grade`, or drop it on the Gradebook, under For teachers.');

const KINDS: Readonly<Record<KnownKind, KindRow>> = {
  script: {
    seems: () => t('This seems to be a script.'),
    goes: () => t('Give it to `loom run`, `loom check` or `loom film`, or drop it on the page.'),
  },
  lesson: {
    seems: () => t('This seems to be a lesson.'),
    goes: () => t('Play it with `loom scene`, or drop it on the page.'),
    format: Object.keys(LESSON_FORMATS).at(-1),
  },
  puzzle: {
    seems: () => t('This seems to be a puzzle.'),
    goes: () => t('Open it with `loom puzzle`, or drop it on the page.'),
    format: PUZZLE_FORMAT,
  },
  experiment: {
    seems: () => t('This seems to be an experiment.'),
    goes: () => t('Run it with `loom experiment`, or drop it on the page.'),
    format: EXPERIMENT_FORMAT,
  },
  exercise: {
    seems: () => t('This seems to be a rule exercise.'),
    goes: () => t('Open it with `loom rule`, or drop it on the page.'),
    format: EXERCISE_FORMAT,
  },
  assignment: {
    seems: () => t('This seems to be an assignment.'),
    goes: () => t('Give it to `loom assign`, or open it in Assignments, under For teachers.'),
    format: ASSIGNMENT_FORMAT,
  },
  recording: {
    seems: () => t('This seems to be a recording.'),
    goes: () => t('Run it with `loom run`, or drop it on the page.'),
    format: RECORDING_FORMAT,
  },
  'hand-in': { seems: () => t('This seems to be a hand-in for a challenge.'), goes: toGrading },
  work: { seems: () => t('This seems to be a hand-in for an assignment.'), goes: toGrading },
  history: {
    seems: () => t('This seems to be an operation history.'),
    goes: () =>
      t('Loom writes it for other checkers. To replay a run, give its recording to `loom run`.'),
  },
  schedule: {
    seems: () => t('This seems to be a schedule.'),
    goes: () => t('Run it with `loom schedule`, or drop it on the page.'),
  },
  link: {
    seems: () => t('This seems to be a link in a file.'),
    goes: () =>
      t('Open the link in a browser. For `loom run`, put the link itself in place of the file.'),
  },
  film: {
    seems: () => t('This seems to be a film’s module.'),
    goes: () => t('Record it with `loom film`.'),
  },
  demo: {
    seems: () => t('This seems to be a Playwright demo.'),
    goes: () => t('Run it with `npx playwright test`.'),
  },
  'class-file': {
    seems: () => t('This seems to be a copy of Loom in one file.'),
    goes: () => t('Open it in a browser. If it has an assignment, `loom grade` takes it too.'),
  },
  'web-page': {
    seems: () => t('This seems to be a web page.'),
    goes: () => t('Open it in a browser.'),
  },
  table: {
    seems: () => t('This seems to be a table, such as a roster.'),
    goes: () => t('Give a roster to `loom grade` with --roster, or add it in the Gradebook.'),
  },
};

/** The kinds that can be played as a lesson. */
export const SCENE_KINDS: readonly FileKind[] = ['lesson', 'script'];

/**
 * Says what a file is, if it is not of a kind that the caller takes or lacks its own `format` line. Otherwise returns null,
 * because the file's own reader knows best what is wrong.
 */
export function kindProblem(text: string, taken: readonly FileKind[]): string | null {
  const kind = fileKindOf(text);
  if (kind === 'unknown') return null;
  const { seems, goes, format } = KINDS[kind];
  const advice = [
    ...(format === undefined || declaredKindOf(text) === kind || isBrokenJson(text)
      ? []
      : [formatAdvice(text, format)]),
    ...(taken.includes(kind) ? [] : [goes()]),
  ];
  return advice.length === 0 ? null : paragraph([seems(), ...advice]);
}

/** A recording's `format` comes after its commands, so a cut one lacks it for another reason. */
function isBrokenJson(text: string): boolean {
  if (!/^\s*\{\s*"/.test(text)) return false;
  try {
    JSON.parse(text);
    return false;
  } catch {
    return true;
  }
}

function formatAdvice(text: string, format: string): string {
  // Untranslated: this is a line of the file.
  const line = /^\s*\{/.test(text) ? `"format": "${format}",` : `format: ${format}`;
  return hasFormatLine(text)
    ? t('Its `format` line is for another kind of file. Write `{line}` instead.', { line })
    : t('Its `format` line is missing or misspelled. Write `{line}` at the top.', { line });
}

/** Rewords a refusal that the file's kind explains. The reader goes first, so a wrong guess never refuses a valid file. */
export function explainedByKind<Result extends Read<unknown>>(
  text: string,
  taken: readonly FileKind[],
  read: Result,
): Result | Refused {
  const problem = read.ok ? null : kindProblem(text, taken);
  return problem === null ? read : refuse(problem);
}
