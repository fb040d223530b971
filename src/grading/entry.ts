// Converts a submission into a gradebook entry: the sender, and either the work or the reason it is missing.

import { digestOf } from '../base/hash.ts';
import { t } from '../language/translate.ts';
import { REPLACEMENT } from '../lab/files/decode.ts';
import { fileKindOf } from '../lab/files/file-kind.ts';
import {
  ASSIGNMENT_MARK,
  revisionNumber,
  revisionsOf,
  type Assignment,
  type Library,
} from './assignment.ts';
import type { GradedWork, SubmissionProblem } from './diagnosis.ts';
import type { Submitter, Submission } from './files/collect.ts';
import { readFailure, type SubmissionRead } from './files/read-failure.ts';
import { damagedFile, parseQuery, readHandIn } from './hand-in.ts';
import { nameKey } from './names.ts';
import {
  readWork,
  readWorkBody,
  tidyName,
  WORK_MARK,
  workOfHandIn,
  writeWork,
  type StudentWork,
} from './work.ts';

export interface GradeEntry extends Omit<Submission, 'payload'>, GradedWork {
  /** The sender, according to a platform, a form, an email, or a link's `?by=` that differs from the name in the work. */
  readonly owner: Submitter | null;
  /** The person named in a link's `?by=` if that differs from the name in the work. Used to detect forwarded links. */
  readonly relabeledBy?: Submitter | null;
  /** The email's sender, if they merely forwarded the work. */
  readonly forwarder?: Submitter;
  /** Identifies the work, whether it came as a file or as a link. Empty if there is no work. */
  readonly fingerprint: string;
  /** Null if the submission has a problem, or if the work was discarded to save memory. */
  readonly work: StudentWork | null;
  /** The assignment revision that the work was made with. Absent if the submission has a problem. */
  readonly gradedBy?: Assignment;
}

interface Course {
  readonly assignment: Assignment;
  /** All revisions of the assignment that can be used for grading, including the current one. */
  readonly revisions: readonly Assignment[];
  readonly library: Library;
}

type ParsedWork = { readonly work: StudentWork; readonly gradedBy: Assignment } | SubmissionProblem;

/** Single-challenge submissions name no assignment revision, so this picks the first revision if it is available. */
const revisionForSingleRuns = ({ assignment, revisions }: Course): Assignment =>
  revisions.find((each) => revisionNumber(each) === 1) ?? assignment;

/** Creates an entry that has not been graded yet. */
export function entryOf({ payload, ...origin }: Submission, course: Course): GradeEntry {
  const blank = {
    ...origin,
    by: '',
    fingerprint: '',
    problem: null,
    meantFor: null,
    work: null,
    marks: {},
  };
  if (payload.kind === 'none') return { ...blank, problem: payload.problem };
  const isLink = payload.kind === 'link';
  const found = isLink ? parseLink(payload.link, course) : parseFile(payload.text, course);
  const fields = isLink ? parseQuery(/^\?([^#]*)/.exec(payload.link)?.[1] ?? '') : {};
  const label = tidyName(fields['by'] ?? '');
  if ('work' in found) {
    const { work, gradedBy } = found;
    const relabeledBy = ownerOfLabel(label, work);
    const owner = origin.owner === null ? relabeledBy : withLetters(origin.owner, work);
    const fingerprint = digestOf(writeWork(work)).slice(0, 8);
    return { ...blank, owner, relabeledBy, by: work.by, fingerprint, work, gradedBy };
  }
  const id = fields['challenge'];
  const isAssigned = revisionForSingleRuns(course).tasks.some((task) => task.id === id);
  const by = isLink ? label : tidyName(nameInFile(payload.text));
  return { ...blank, by, problem: found, meantFor: isAssigned ? `challenge:${id}` : null };
}

const asciiOf = (name: string): string => name.normalize('NFC').replace(/\P{ASCII}/gu, '');

/**
 * Completes a sender's name whose letters could not be decoded, if all its ASCII letters are those of the name in the
 * work. Any other name stays as it is, so that the teacher is asked who the sender is.
 */
function withLetters(owner: Submitter, { by }: StudentWork): Submitter {
  const known = asciiOf(owner.name);
  const fits = owner.name.includes(REPLACEMENT) && /[a-z]{2}/i.test(known) && known === asciiOf(by);
  return fits ? { ...owner, name: by } : owner;
}

/** Treats `?by=` as the sender if it differs from the name in the work. Loom writes the same name in both places. */
const ownerOfLabel = (name: string, { by }: StudentWork): Submitter | null =>
  name === '' || nameKey(name) === nameKey(by) ? null : { name, email: '', id: '', saidBy: 'link' };

const notAHandIn = (): SubmissionProblem =>
  readFailure('assignment', () =>
    t('This is an assignment, not a hand-in. Ask the student to press “Save a file to hand in”.'),
  );

function parseLink(link: string, course: Course): ParsedWork {
  if (link.includes(ASSIGNMENT_MARK)) return notAHandIn();
  // A link with only `?by=` is an assignment submission whose fragment was cut off.
  if (/^\?by=[^&#]*$/.test(link))
    return readFailure('cut', () =>
      t('The end of this link is missing. Ask for the hand-in as a file.'),
    );
  const at = link.indexOf(WORK_MARK);
  return at < 0
    ? parseRun(link, course)
    : matchToAssignment(readWorkBody(link.slice(at + WORK_MARK.length)), course);
}

function parseFile(text: string, course: Course): ParsedWork {
  const kind = fileKindOf(text);
  if (kind === 'assignment') return notAHandIn();
  if (text.includes('"loom-work/')) return matchToAssignment(readWorkFile(text), course);
  return kind === 'lesson'
    ? readFailure('nothing', () =>
        t('This is the file of a lesson or a challenge, and has no run.'),
      )
    : parseRun(text, course);
}

function matchToAssignment(
  read: SubmissionRead<{ readonly work: StudentWork }>,
  course: Course,
): ParsedWork {
  if (!read.ok) return read;
  const { work } = read;
  if (work.assignment !== course.assignment.id)
    return { kind: 'other-assignment', assignment: work.assignment ?? '' };
  const revision = revisionNumber(work);
  const gradedBy = course.revisions.find((each) => revisionNumber(each) === revision);
  return gradedBy === undefined ? { kind: 'other-revision', revision } : { work, gradedBy };
}

function readWorkFile(text: string): SubmissionRead<{ readonly work: StudentWork }> {
  try {
    return readWork(JSON.parse(text));
  } catch {
    return damagedFile();
  }
}

/** Reads a single run and matches it to its challenge. A plain recording is matched to every challenge with its seed. */
function parseRun(text: string, course: Course): ParsedWork {
  const read = readHandIn(text);
  if (!read.ok) return read;
  const { challenge, hints, moment } = read.handIn;
  const gradedBy = revisionForSingleRuns(course);
  const ids = gradedBy.tasks
    .filter((task) => task.kind === 'challenge')
    .filter((task) =>
      challenge === null
        ? revisionsOf(task, course.library).some(({ seed }) => seed === moment.recording.seed)
        : task.id === challenge,
    )
    .map(({ id }) => id);
  return ids.length === 0
    ? { kind: 'other-challenge', challenge, hints }
    : { work: workOfHandIn(read.handIn, ids), gradedBy };
}

/** Extracts the student's name from a damaged file. The name is near the start, so it survives truncation. */
function nameInFile(text: string): string {
  try {
    return JSON.parse(/"by":\s*("(?:[^"\\]|\\.){0,400}")/.exec(text)?.[1] ?? '""') as string;
  } catch {
    return '';
  }
}
