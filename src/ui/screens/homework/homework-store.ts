// Holds the assignment that a student has open, and the worksheet that records their work. Each student name has its own
// worksheet, because the tasks' random seeds are derived from the name.

import { create } from 'zustand';
import type { Done } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { readAssignmentBody } from '../../../grading/assignment-link.ts';
import {
  assignmentTitle,
  keyOf,
  revisionNumber,
  storageNameOf,
  type Assignment,
  type Task,
} from '../../../grading/assignment.ts';
import { nameKey } from '../../../grading/names.ts';
import { renaming, type Renaming } from '../../../grading/rename.ts';
import {
  emptySheet,
  fittedSheet,
  readSheet,
  withWork,
  writeSheet,
  type ScoreSheet,
  type TaskProgress,
} from '../../../grading/score-sheet.ts';
import { tidyName, type TaskWork } from '../../../grading/work.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { isPackaged } from '../../navigation/navigate.ts';
import type { RouteTo } from '../../navigation/route.ts';
import { assignments } from '../../state/library/joined-assignments.ts';
import {
  canStore,
  removeLocal,
  itemsOf,
  storageFullWords,
  parseJson,
  readLocal,
  watchOtherTabs,
  writeText,
} from '../../platform/web-storage.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { findApi, Lms } from './lms.ts';
import { exercisesIn, noteAssignment } from '../../state/library/unsolved-rules.ts';

/** The result of a report to the learning platform (LMS). `heard` means that it was accepted. */
export type LmsStatus = 'heard' | 'refused' | 'missing' | 'finished';

interface Homework {
  readonly assignment: Assignment | null;
  /** The encoded assignment, exactly as it appears in the link. */
  readonly body: string;
  /** The record of the student's work on this assignment, or null until the student has entered a name. */
  readonly sheet: ScoreSheet | null;
  /** The most recently opened task, which the task list scrolls back to. */
  readonly lastOpened: Task | null;
  /** Whether the worksheet is saved in the browser, and so survives closing this tab. */
  readonly isStored: boolean;
  /** The result of the last report, or null if this page is not a SCORM package. */
  readonly platform: LmsStatus | null;
}

export const useHomework = create<Homework>()(() => ({
  assignment: null,
  body: '',
  sheet: null,
  lastOpened: null,
  isStored: false,
  platform: null,
}));

/** Returns the task with this key, if the assignment encoded in `body` is open and the student has entered a name. */
export const useTask = (body: string, key: string): Task | undefined =>
  useHomework((homework) =>
    homework.body === body && homework.sheet !== null
      ? homework.assignment?.tasks.find((task) => keyOf(task) === key)
      : undefined,
  );

let lms: Lms | null = null;

/** Sheets that the browser refused to store, by storage key. They are kept in memory until this tab closes. */
const unstored = new Map<string, ScoreSheet>();

const sheetKey = (assignment: Assignment, student: string): string =>
  `sheet.${storageNameOf(assignment)}.${nameKey(student)}`;

function savedSheet(assignment: Assignment, student: string): ScoreSheet | null {
  const key = sheetKey(assignment, student);
  const sheet = unstored.get(key) ?? readSheet(readLocal('localStorage', key));
  return sheet && fittedSheet(assignment, sheet);
}

/**
 * Returns the student's most recent worksheet in this browser. One from an older revision still matters, because it holds
 * runs that are too large for the LMS to store.
 */
function latestSheet(assignment: Assignment, student: string): ScoreSheet | null {
  for (let revision = revisionNumber(assignment); revision > 0; revision--) {
    const sheet = savedSheet({ ...assignment, revision }, student);
    if (sheet !== null) return sheet;
  }
  return null;
}

function sheetOf(assignment: Assignment, by: string): ScoreSheet {
  const sheet = savedSheet(assignment, by) ?? emptySheet(assignment, by);
  return { ...sheet, work: { ...sheet.work, by } };
}

function storeSheet(assignment: Assignment, sheet: ScoreSheet): boolean {
  const key = sheetKey(assignment, sheet.work.by);
  const isStored = writeText('localStorage', key, writeSheet(sheet));
  if (isStored) unstored.delete(key);
  else unstored.set(key, sheet);
  if (sheet === useHomework.getState().sheet) useHomework.setState({ isStored });
  return isStored;
}

function sheetsFor(id: string): (ScoreSheet | null)[] {
  const stored = itemsOf(`sheet.${id}`).filter(({ key }) => !unstored.has(key));
  return [
    ...stored.map(({ text }) => readSheet(parseJson(text))),
    ...[...unstored].flatMap(([key, sheet]) => (key.startsWith(`sheet.${id}.`) ? [sheet] : [])),
  ];
}

export const namesWithWork = (assignment: Assignment): string[] =>
  sheetsFor(storageNameOf(assignment))
    .flatMap((sheet) => sheet?.work ?? [])
    .filter((work) => assignment.tasks.some((task) => keyOf(task) in work.tasks))
    .map(({ by }) => by)
    .toSorted();

export function loadHomework(body: string): Done {
  if (useHomework.getState().body === body && body !== '') return { ok: true };
  const read = readAssignmentBody(body, LIBRARY);
  if (!read.ok) return read;
  const { assignment } = read;
  useHomework.setState({ assignment, body, sheet: null });
  noteAssignment(assignment, body);
  if (isPackaged()) connectToLms(assignment);
  const lastJoined = assignments.use
    .getState()
    .entries.find(({ name }) => name === storageNameOf(assignment));
  if (lms === null) signInAs(lastJoined?.value.by ?? '');
  return { ok: true };
}

/** The title of the route's assignment or task, or null if the link cannot be read. */
export function homeworkTitle(route: RouteTo<'assignment' | 'task'>): string | null {
  const { body, assignment: open } = useHomework.getState();
  const read = body === route.body ? null : readAssignmentBody(route.body, LIBRARY);
  if (read?.ok === false) return null;
  const assignment = read?.assignment ?? open;
  const task = assignment?.tasks.find((each) => 'task' in route && keyOf(each) === route.task);
  return task === undefined ? assignment && assignmentTitle(assignment) : taskTitle(task);
}

/** Loads the work saved under this student name. An empty name signs the student out, so the page asks for a name. */
export function signInAs(name: string): void {
  const { assignment } = useHomework.getState();
  const by = tidyName(name);
  if (assignment !== null) openSheet(assignment, by === '' ? null : sheetOf(assignment, by));
}

function openSheet(assignment: Assignment, sheet: ScoreSheet | null): void {
  const { title } = assignment;
  const { body, platform } = useHomework.getState();
  const by = sheet?.work.by ?? '';
  useHomework.setState({ sheet, isStored: canStore() && !unstored.has(sheetKey(assignment, by)) });
  const exercises = exercisesIn(assignment);
  if (platform === null)
    assignments.put(JSON.stringify({ title, body, by, exercises }), {
      name: storageNameOf(assignment),
    });
}

/** Previews the result of `correctName` without changing anything. */
export const renamingTo = (assignment: Assignment, sheet: ScoreSheet, name: string): Renaming =>
  renaming(assignment, sheet, sheetOf(assignment, tidyName(name)));

export function correctName(name: string): void {
  const { assignment, sheet } = useHomework.getState();
  if (assignment === null || sheet === null) return;
  const { renamed, left } = renamingTo(assignment, sheet, name);
  const oldKey = sheetKey(assignment, sheet.work.by);
  openSheet(assignment, renamed);
  // Remove the work from the old name's sheet only after it has been stored under the new name.
  if (!storeSheet(assignment, renamed) || oldKey === sheetKey(assignment, renamed.work.by)) return;
  unstored.delete(oldKey);
  if (left === null) removeLocal(oldKey);
  else storeSheet(assignment, left);
}

/** Connects to the LMS and loads the student's sheet. The LMS's copy wins, because a teacher may have reset the attempt. */
function connectToLms(assignment: Assignment): void {
  lms = Lms.open(findApi());
  if (lms === null) return useHomework.setState({ platform: 'missing' });
  // Untranslated: The seeds are derived from the name, so it must be the same in every language.
  const by = tidyName(lms.student) || 'Student';
  const sheet = lms.resume(assignment, latestSheet(assignment, by)) ?? emptySheet(assignment, by);
  useHomework.setState({ sheet });
  reportToLms();
  addEventListener('pagehide', ({ persisted }) => {
    reportToLms();
    // Keep the LMS session open if the page enters the back/forward cache, because a closed session cannot be reopened.
    if (!persisted) lms?.close();
  });
  // The platform may have ended the session while the page was cached. Report again, so that the student finds out
  // before doing more work.
  addEventListener('pageshow', ({ persisted }) => persisted && reportToLms());
}

/** Sends the student's status and score to the learning platform (LMS), if the page is connected to one. */
export function reportToLms(finishes = false): void {
  const { assignment, sheet, platform } = useHomework.getState();
  if (lms === null || assignment === null || sheet === null || platform === 'finished') return;
  const isAccepted = lms.report(assignment, sheet, finishes);
  const status = finishes ? 'finished' : 'heard';
  useHomework.setState({ platform: isAccepted ? status : 'refused' });
  if (isAccepted && finishes) lms.close();
}

/** Saves the work for a task, unless the sheet already has a better result. */
export function saveWork(task: Task, work: TaskWork, progress: TaskProgress): void {
  const { assignment, sheet: before } = useHomework.getState();
  if (assignment === null || before === null) return;
  const sheet = withWork(before, keyOf(task), work, progress);
  if (sheet === before) return;
  useHomework.setState({ sheet });
  reportToLms();
  if (storeSheet(assignment, sheet)) askToPersist();
  else if (useHomework.getState().platform !== 'heard')
    showNotice({ topic: 'progress', text: notStoredWords() });
}

export const notStoredWords = (): string =>
  t('Your work is not stored. {reason} Hand it in before you close this tab.', {
    reason: storageFullWords(),
  });

// Reload the sheet when another tab changes it. Otherwise this tab's next save would overwrite that tab's work.
watchOtherTabs('sheet.', () => {
  const { assignment, sheet, platform } = useHomework.getState();
  if (assignment === null || sheet === null || platform !== null) return;
  useHomework.setState({ sheet: savedSheet(assignment, sheet.work.by) ?? sheet });
});
