// One submission on its way into the gradebook: whose it is, and the work in it or why there is none.

import { digestOf } from '../base/hash.ts';
import { t } from '../language/translate.ts';
import { ASSIGNMENT_MARK, isAssignmentText } from './assignment-link.ts';
import { revisionNumber, revisionsOf, type Assignment, type Library } from './assignment.ts';
import type { Marks, Problem } from './diagnosis.ts';
import type { Owner, Submission } from './files/collect.ts';
import { unread, type Reading } from './files/unread.ts';
import { damagedFile, fieldsOf, readHandIn } from './hand-in.ts';
import { nameKey } from './names.ts';
import {
  readWork,
  readWorkBody,
  tidyName,
  WORK_MARK,
  workOfHandIn,
  writeWork,
  type Work,
} from './work.ts';

export interface Entry extends Omit<Submission, 'payload'>, Marks {
  /** Who handed it in, as a platform, a form or a mail says, or a link that disagrees with its work. */
  readonly owner: Owner | null;
  /** Whom a changed `?by=` names. That decides if the sender of a mail only passed the link on. */
  readonly relabeledBy?: Owner | null;
  /** The sender of a mail who only passed it on. */
  readonly forwarder?: Owner;
  /** It is the same for the file and the link of one hand-in, and empty if there is no work. */
  readonly fingerprint: string;
  /** Null if it has a problem, or if the work was let go to save memory. */
  readonly work: Work | null;
  /** The work was made with this revision of the assignment. A submission with a problem has none. */
  readonly gradedBy?: Assignment;
}

interface Course {
  readonly assignment: Assignment;
  /** These are all the revisions of the assignment that can grade work, including its own. */
  readonly revisions: readonly Assignment[];
  readonly library: Library;
}

type Found = { readonly work: Work; readonly gradedBy: Assignment } | Problem;

/** The hand-in of a single challenge names no revision, so it belongs to the first one if that is known. */
const forSingleRuns = ({ assignment, revisions }: Course): Assignment =>
  revisions.find((each) => revisionNumber(each) === 1) ?? assignment;

export const isSceneText = (text: string): boolean => /^script ?:|"script" ?:/im.test(text);

/** The entry has no marks yet. */
export function entryOf({ payload, ...origin }: Submission, course: Course): Entry {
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
  const found = isLink ? inLink(payload.link, course) : inFile(payload.text, course);
  const fields = isLink ? fieldsOf(/^\?([^#]*)/.exec(payload.link)?.[1] ?? '') : {};
  const label = tidyName(fields['by'] ?? '');
  if ('work' in found) {
    const { work, gradedBy } = found;
    const relabeledBy = ownerOfLabel(label, work);
    const owner = origin.owner ?? relabeledBy;
    const fingerprint = digestOf(writeWork(work)).slice(0, 8);
    return { ...blank, owner, relabeledBy, by: work.by, fingerprint, work, gradedBy };
  }
  const id = fields['challenge'];
  const isAssigned = forSingleRuns(course).tasks.some((task) => task.id === id);
  const by = isLink ? label : tidyName(nameInFile(payload.text));
  return { ...blank, by, problem: found, meantFor: isAssigned ? `challenge:${id}` : null };
}

/** Loom writes the same name before the `#` and into the work, so a changed first one names the link's sender. */
const ownerOfLabel = (name: string, { by }: Work): Owner | null =>
  name === '' || nameKey(name) === nameKey(by) ? null : { name, email: '', id: '', saidBy: 'link' };

const assignmentItself = (): Problem =>
  unread('assignment', () =>
    t('This is an assignment, not a hand-in. Ask the student to press “Save a file to hand in”.'),
  );

function inLink(link: string, course: Course): Found {
  if (link.includes(ASSIGNMENT_MARK)) return assignmentItself();
  // Only the link for a whole assignment has nothing but a name before its `#`.
  if (/^\?by=[^&#]*$/.test(link))
    return unread('cut', () =>
      t('The end of this link is missing. Ask for the hand-in as a file.'),
    );
  const at = link.indexOf(WORK_MARK);
  return at < 0
    ? runIn(link, course)
    : ifAssigned(readWorkBody(link.slice(at + WORK_MARK.length)), course);
}

function inFile(text: string, course: Course): Found {
  if (isAssignmentText(text)) return assignmentItself();
  if (text.includes('"loom-work/')) return ifAssigned(readWorkFile(text), course);
  return isSceneText(text)
    ? unread('nothing', () => t('This is the file of a lesson or a challenge, and has no run.'))
    : runIn(text, course);
}

function ifAssigned(read: Reading<{ readonly work: Work }>, course: Course): Found {
  if (!read.ok) return read;
  const { work } = read;
  if (work.assignment !== course.assignment.id)
    return { kind: 'other-assignment', assignment: work.assignment ?? '' };
  const revision = revisionNumber(work);
  const gradedBy = course.revisions.find((each) => revisionNumber(each) === revision);
  return gradedBy === undefined ? { kind: 'other-revision', revision } : { work, gradedBy };
}

function readWorkFile(text: string): Reading<{ readonly work: Work }> {
  try {
    return readWork(JSON.parse(text));
  } catch {
    return damagedFile();
  }
}

/** The hand-in of a single challenge counts for that task. A plain recording is tried on those with its seed. */
function runIn(text: string, course: Course): Found {
  const read = readHandIn(text);
  if (!read.ok) return read;
  const { challenge, hints, moment } = read.handIn;
  const gradedBy = forSingleRuns(course);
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

/** The name comes early in the file, so one that lost its end still has it. */
function nameInFile(text: string): string {
  try {
    return JSON.parse(/"by":\s*("(?:[^"\\]|\\.){0,400}")/.exec(text)?.[1] ?? '""') as string;
  } catch {
    return '';
  }
}
