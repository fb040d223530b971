// One submission on its way into the gradebook: whose it is, and the work in it or why there is none.

import type { Owner, Submission } from './files/collect.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { findHandIns } from './hand-in.ts';
import { sourceWords } from './submission.ts';
import { ASSIGNMENT_MARK, isAssignmentText } from './assignment-link.ts';
import type { Assignment } from './assignment.ts';
import { nameKey } from './names.ts';
import { readWork, readWorkBody, tidyName, WORK_MARK, workOfHandIn, type Work } from './work.ts';

export interface Problem {
  readonly kind: keyof typeof PROBLEMS;
  readonly reason: string;
  /** The one task that it was meant for, if it says so. */
  readonly task: string | null;
}

/** For each kind: the words of its cell, and what is said of a student. */
export const PROBLEMS = {
  cut: ['link cut off', '’s link is cut off'],
  damaged: ['damaged', '’s hand-in is damaged'],
  picture: ['a picture', ' sent a picture'],
  nothing: ['no link', ' sent no link'],
  assignment: ['the assignment', ' sent the assignment itself'],
  other: ['other homework', ' handed in something else'],
} as const;

export interface Entry {
  /** The file, and the place in it. */
  readonly source: string;
  /** Who handed it in, as a platform, a form or a mail says, or a link that disagrees with its work. */
  readonly owner: Owner | null;
  /** Whom a changed `?by=` names. That decides if the sender of a mail only passed the link on. */
  readonly relabeledBy?: Owner | null;
  /** The sender of a mail who only passed it on. */
  readonly forwarder?: Owner;
  /** The name on the hand-in; empty if there is none. */
  readonly by: string;
  readonly problem: Problem | null;
}

export function entryOf(
  { path, place, owner, payload }: Submission,
  assignment: Assignment,
): { readonly entry: Entry; readonly work: Work | null } {
  const source = sourceWords({ path, place });
  const text = payload.kind === 'link' ? payload.link : payload.kind === 'file' ? payload.text : '';
  const read = payload.kind === 'none' ? refuse(payload.reason) : workIn(text, assignment);
  if (read.ok) {
    const { work } = read;
    const relabeledBy = payload.kind === 'link' ? ownerOfLink(text, work) : null;
    const entry = { source, owner: owner ?? relabeledBy, relabeledBy, by: work.by, problem: null };
    return { entry, work };
  }
  const id = payload.kind === 'link' ? fieldOf(text, 'challenge') : '';
  const problem: Problem = {
    kind: 'isOther' in read ? 'other' : kindOf(payload.kind, read.reason),
    reason: read.reason,
    task: assignment.tasks.some((task) => task.id === id) ? `challenge:${id}` : null,
  };
  const by = tidyName(payload.kind === 'link' ? fieldOf(text, 'by') : nameInFile(text));
  return { entry: { source, owner, by, problem }, work: null };
}

/** Loom writes the same name before the `#` and into the work, so whoever changed the first one sent the link. */
function ownerOfLink(link: string, { by }: Work): Owner | null {
  const name = tidyName(fieldOf(link, 'by'));
  return name === '' || nameKey(name) === nameKey(by)
    ? null
    : { name, email: '', id: '', saidBy: 'link' };
}

const NO_HAND_IN =
  'This is an assignment, not a hand-in. Ask the student to press “Save a file to hand in”.';

function kindOf(payload: Submission['payload']['kind'], reason: string): Problem['kind'] {
  if (reason === NO_HAND_IN) return 'assignment';
  if (payload === 'link') return reason.startsWith('The end of') ? 'cut' : 'damaged';
  if (reason.includes('a picture')) return 'picture';
  return payload === 'none' && !/cannot be|damaged/.test(reason) ? 'nothing' : 'damaged';
}

const other = (reason: string) => ({ ...refuse(reason), isOther: true });

function workIn(text: string, assignment: Assignment): Read<{ readonly work: Work }> {
  const isFile = !/^[?#]/.test(text);
  if (isFile ? isAssignmentText(text) : text.includes(ASSIGNMENT_MARK)) return refuse(NO_HAND_IN);
  if (!isFile && !text.includes('#'))
    return refuse('The end of this link is missing. Ask for the hand-in as a file.');
  if (!text.includes(isFile ? '"loom-work/' : WORK_MARK)) return runIn(text, assignment);
  const read = isFile
    ? readWorkFile(text)
    : readWorkBody(text.slice(text.indexOf(WORK_MARK) + WORK_MARK.length));
  return !read.ok || read.work.assignment === assignment.id
    ? read
    : other(`This is a hand-in for the assignment ${read.work.assignment}.`);
}

function readWorkFile(text: string): Read<{ readonly work: Work }> {
  try {
    return readWork(JSON.parse(text));
  } catch {
    return refuse('This file is damaged. Ask for it again.');
  }
}

/** The hand-in of a single challenge counts for that task. */
function runIn(text: string, { tasks }: Assignment): Read<{ readonly work: Work }> {
  const [found] = findHandIns(text, '');
  if (!found.ok) return found;
  const { challenge, moment } = found.handIn;
  const task = tasks.find(
    (each) =>
      each.kind === 'challenge' &&
      (challenge === null ? each.scene.seed === moment.recording.seed : each.id === challenge),
  );
  return task === undefined
    ? other(`This is a run of ${challenge ?? 'something'}, which is not in this assignment.`)
    : { ok: true, work: workOfHandIn(found.handIn, task.id) };
}

function fieldOf(link: string, name: string): string {
  const text =
    new RegExp(`^[^#]*?[?&]${name}=([^&#]*)`).exec(link)?.[1]?.replaceAll('+', ' ') ?? '';
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The name comes early in the file, so one that lost its end still has it. */
function nameInFile(text: string): string {
  try {
    return JSON.parse(/"by":\s*("(?:[^"\\]|\\.){0,400}")/.exec(text)?.[1] ?? '""') as string;
  } catch {
    return '';
  }
}
