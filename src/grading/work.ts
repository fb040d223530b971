// Defines a student's hand-in for an assignment: runs, rules, fixes, guesses and answers under one name. It does not
// record which tasks are solved.
//
//   https://…/?by=Mia%20Park#w=1.<the same JSON as in the file, deflated, base64url>.<checksum>

import * as v from 'valibot';
import type { CurveGuess } from '../experiments/experiment.ts';
import { COLUMNS_MAX } from '../experiments/limits.ts';
import { t } from '../language/translate.ts';
import { readBody, writeBody } from '../lab/recording/link-body.ts';
import { SHARED_LINK_MAX, type LinkedMoment } from '../lab/recording/moment-link.ts';
import {
  canonicalJson,
  HASH,
  readRecording,
  refuse,
  type Read,
} from '../lab/recording/recording-format.ts';
import { PuzzleFixSchema, type PuzzleAnswer } from '../puzzles/puzzle.ts';
import { tryRead, readFailure, type SubmissionRead } from './files/read-failure.ts';
import { NAME_MAX, type HandIn } from './hand-in.ts';

const WORK_FORMAT = 'loom-work/1';
/** The format for work on a revised assignment. Older Loom versions reject it rather than grade the wrong tasks. */
const REVISED_FORMAT = 'loom-work/2';
const FORMATS = [WORK_FORMAT, REVISED_FORMAT];

export const WORK_MARK = '#w=';

export interface RunWork {
  readonly kind: 'challenge';
  /** The challenge's revision, computed with its default seed. */
  readonly revision: string | null;
  readonly hints: number | null;
  readonly moment: LinkedMoment;
}

interface RevisionedWork {
  /** A fingerprint of the task as the student saw it. Absent in older work, and in work on a built-in rule exercise. */
  readonly revision?: string;
}

export interface RuleSubmission extends RevisionedWork {
  readonly kind: 'rule';
  readonly text: string;
  readonly tries: number;
}

export interface LessonWork extends RevisionedWork {
  readonly kind: 'lesson';
  /** The first answer to each question, keyed by step id. Null means "I don't know". */
  readonly answers: Readonly<Record<string, string | null>>;
}

export interface ExperimentWork extends RevisionedWork {
  readonly kind: 'experiment';
  readonly guess: CurveGuess;
  /** The id of the first option that the student chose, or null if there is none yet. */
  readonly answer: string | null;
}

export interface PuzzleWork extends PuzzleAnswer, RevisionedWork {
  readonly kind: 'puzzle';
}

/** Replaces an unreadable task, so that the student's other tasks can still be graded. */
interface DamagedWork {
  readonly kind: 'damaged';
  /** The recording that could not be read, or null if something else is damaged. */
  readonly recording: unknown;
}

export type TaskWork =
  | RunWork
  | RuleSubmission
  | LessonWork
  | ExperimentWork
  | PuzzleWork
  | DamagedWork;

export interface StudentWork {
  /** The assignment's id, or null for a single-challenge submission. */
  readonly assignment: string | null;
  /** The assignment's revision. Absent for the first revision. */
  readonly revision?: number;
  readonly by: string;
  /** The work on each task, keyed by `keyOf`. */
  readonly tasks: Readonly<Record<string, TaskWork>>;
}

export const workData = (work: StudentWork): object => ({
  format: work.revision === undefined ? WORK_FORMAT : REVISED_FORMAT,
  ...work,
});

export const writeWork = (work: StudentWork): string => canonicalJson(workData(work));

/** Encodes work as a link. The name is repeated before the `#`, so that a truncated link still identifies its sender. */
export function writeWorkLink(work: StudentWork): Read<{ readonly rest: string }> {
  const by = encodeURIComponent(tidyName(work.by)).replaceAll(
    /['()!*.]/g,
    (char) => `%${char.charCodeAt(0).toString(16)}`,
  );
  const rest = `?by=${by}${WORK_MARK}${writeBody(writeWork(work))}`;
  return rest.length <= SHARED_LINK_MAX
    ? { ok: true, rest }
    : refuse(
        t(
          'This link would have {length} characters, and many programs cut off links longer than {most}. Save a file and hand that in.',
          { length: rest.length, most: SHARED_LINK_MAX },
        ),
      );
}

const shortText = v.pipe(v.string(), v.maxLength(100));
const count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(1_000_000));
const taskRevision = v.exactOptional(shortText);

const TaskSchema = v.variant('kind', [
  v.object({
    kind: v.literal('challenge'),
    revision: v.nullable(shortText),
    hints: v.nullable(count),
    moment: v.object({
      recording: v.unknown(),
      hash: v.pipe(shortText, v.regex(HASH)),
      build: shortText,
    }),
  }),
  v.object({
    kind: v.literal('rule'),
    revision: taskRevision,
    text: v.pipe(v.string(), v.maxLength(4000)),
    tries: count,
  }),
  v.object({
    kind: v.literal('lesson'),
    revision: taskRevision,
    answers: v.record(shortText, v.nullable(shortText)),
  }),
  v.object({
    kind: v.literal('experiment'),
    revision: taskRevision,
    guess: v.pipe(v.array(v.nullable(v.pipe(v.number(), v.finite()))), v.maxLength(COLUMNS_MAX)),
    answer: v.nullable(shortText),
  }),
  // Validate the order and the fix separately, so that a malformed one does not invalidate the other.
  v.object({
    kind: v.literal('puzzle'),
    revision: taskRevision,
    order: v.fallback(v.nullable(shortText), null),
    fix: v.fallback(v.nullable(PuzzleFixSchema), null),
  }),
]);

const Schema = v.object({
  format: v.picklist(FORMATS),
  assignment: shortText,
  revision: v.optional(v.pipe(count, v.minValue(1)), 1),
  by: v.string(),
  tasks: v.record(shortText, v.unknown()),
});

export const tidyName = (name: string): string =>
  name
    .trim()
    .slice(0, NAME_MAX)
    .replaceAll(/[\s\p{Cc}\p{Cs}]+/gu, ' ')
    .trim();

/** Validates parsed JSON as a student's work. Returns a failure instead of throwing on bad input. */
export function readWork(data: unknown): SubmissionRead<{ readonly work: StudentWork }> {
  const checked = v.safeParse(Schema, data);
  if (!checked.success) {
    const format = (data as { readonly format?: unknown } | null)?.format;
    return readFailure('damaged', () =>
      typeof format === 'string' && !FORMATS.includes(format) && format.startsWith('loom-work/')
        ? t('A newer version of Loom made this hand-in. Open it with that version.')
        : t('This hand-in is damaged. Ask for it again.'),
    );
  }
  const { assignment, revision, by, tasks } = checked.output;
  const read = Object.entries(tasks).map(([key, task]) => [key, readTask(task)] as const);
  const work = { assignment, by: tidyName(by), tasks: Object.fromEntries(read) };
  return { ok: true, work: revision > 1 ? { ...work, revision } : work };
}

function readTask(data: unknown): TaskWork {
  const checked = v.safeParse(TaskSchema, data);
  if (!checked.success) return { kind: 'damaged', recording: null };
  const task = checked.output;
  if (task.kind !== 'challenge') return task;
  const read = readRecording(task.moment.recording);
  return read.ok
    ? { ...task, moment: { ...task.moment, recording: read.recording } }
    : { kind: 'damaged', recording: task.moment.recording ?? null };
}

/** Parses the part of a link after `#w=`. */
export function readWorkBody(body: string): SubmissionRead<{ readonly work: StudentWork }> {
  const read = tryRead(() => readBody(body, 'hand-in'));
  return read.ok ? readWork(read.content) : read;
}

/**
 * Converts a single-challenge submission to `StudentWork`. `ids` lists the candidate challenges, because a plain
 * recording does not name its challenge.
 */
export function workOfHandIn(
  { by, revision = null, hints, moment }: HandIn,
  ids: readonly string[],
): StudentWork {
  const run = { kind: 'challenge', revision, hints, moment } as const;
  const tasks = Object.fromEntries(ids.map((id) => [`challenge:${id}`, run]));
  return { assignment: null, by, tasks };
}
