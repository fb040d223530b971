// Holds the assignment that a student has open, and the worksheet that records their work. Each student name has its own
// worksheet, because the tasks' random seeds are derived from the name.

import { create } from 'zustand';
import { digestOf } from '../../../base/hash.ts';
import { equalPlain } from '../../../base/plain.ts';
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
  withWork,
  type ScoreSheet,
  type TaskProgress,
} from '../../../grading/score-sheet.ts';
import { tidyName, type TaskWork } from '../../../grading/work.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { isPackaged } from '../../navigation/navigate.ts';
import type { RouteTo } from '../../navigation/route.ts';
import { assignments } from '../../state/library/joined-assignments.ts';
import { BROWSER, ownerOf } from '../../state/lesson/owners.ts';
import { canStore, readText, storageFullWords, writeText } from '../../platform/web-storage.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { findApi, Lms } from './lms.ts';
import { exercisesIn, noteAssignment } from '../../state/library/unsolved-rules.ts';
import {
  byTask,
  mergedTasks,
  sheetName,
  sheetOf,
  storedSheets,
  withTasks,
} from './stored-sheets.ts';
import { moveDrafts, restoreDrafts } from './task-drafts.ts';

/** The result of a report to the learning platform (LMS). `heard` means that it was accepted. */
export type LmsStatus = 'heard' | 'refused' | 'missing' | 'finished';

interface Homework {
  readonly assignment: Assignment | null;
  /** The encoded assignment, exactly as it appears in the link. */
  readonly body: string;
  /** The record of the student's work on this assignment, or null until the student has entered a name. */
  readonly sheet: ScoreSheet | null;
  /** Identifies the student and the assignment in the names of their drafts. */
  readonly owner: string;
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
  owner: BROWSER,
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

/** Identifies a student within an assignment. A learning platform's id tells namesakes apart. */
const studentKey = (by: string): string =>
  lms?.studentId ? `lms-${digestOf(lms.studentId)}` : nameKey(by);

const sheetNameOf = (assignment: Assignment, { work }: ScoreSheet): string =>
  sheetName(assignment, studentKey(work.by));

/** Each tab remembers its own student, so that a reload never switches to someone who signed in elsewhere. */
const tabKey = (assignment: Assignment): string => `student.${storageNameOf(assignment)}`;

export function loadHomework(body: string): Done {
  if (useHomework.getState().body === body && body !== '') return { ok: true };
  const read = readAssignmentBody(body, LIBRARY);
  if (!read.ok) return read;
  const { assignment } = read;
  useHomework.setState({ assignment, body, sheet: null });
  if (isPackaged()) connectToLms(assignment);
  if (lms !== null) return { ok: true };
  const joined = assignments.use
    .getState()
    .entries.find(({ name }) => name === storageNameOf(assignment));
  const by = joined && (readText('sessionStorage', tabKey(assignment)) ?? joined.value.by);
  openSheet(assignment, by ? sheetOf(assignment, by) : null, true);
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

function openSheet(assignment: Assignment, sheet: ScoreSheet | null, isReturning = false): void {
  const { title } = assignment;
  const { body, platform } = useHomework.getState();
  const by = sheet?.work.by ?? '';
  const owner = ownerOf(assignment.id, studentKey(by));
  const isStored = canStore() && storedSheets.isStored(sheetName(assignment, studentKey(by)));
  useHomework.setState({ sheet, owner, isStored });
  noteAssignment(assignment, body, owner);
  if (sheet !== null) restoreDrafts(assignment, sheet, owner, isReturning);
  if (platform !== null || lms !== null) return;
  writeText('sessionStorage', tabKey(assignment), by);
  const exercises = exercisesIn(assignment);
  assignments.put(JSON.stringify({ title, body, by, exercises }), {
    name: storageNameOf(assignment),
  });
}

/** Previews the result of `correctName` without changing anything. */
export const renamingTo = (assignment: Assignment, sheet: ScoreSheet, name: string): Renaming =>
  renaming(assignment, sheet, sheetOf(assignment, tidyName(name)));

export function correctName(name: string): void {
  const { assignment, sheet, owner } = useHomework.getState();
  if (assignment === null || sheet === null) return;
  const { renamed, left, taken } = renamingTo(assignment, sheet, name);
  const from = sheetNameOf(assignment, sheet);
  const to = sheetNameOf(assignment, renamed);
  const moving = assignment.tasks.filter((task) => !taken.includes(task));
  if (from !== to) moveDrafts(moving, owner, ownerOf(assignment.id, nameKey(renamed.work.by)));
  storedSheets.change(to, byTask(renamed));
  openSheet(assignment, sheetOf(assignment, renamed.work.by));
  // Remove the work from the old name's sheet only after it has been stored under the new name.
  if (from === to || !storedSheets.isStored(to)) return;
  const staying = left === null ? {} : byTask(left);
  const moved = Object.keys(byTask(sheet)).filter((key) => !(key in staying));
  storedSheets.removeFields(from, moved);
}

/**
 * Returns a learner's work in this browser, on this revision and earlier ones. It holds the runs that are too large for
 * the LMS to store. Releases up to 1.1.0 stored it under the learner's name.
 */
function localSheet(assignment: Assignment, by: string): ScoreSheet {
  let sheet = emptySheet(assignment, by);
  for (const student of [nameKey(by), studentKey(by)])
    for (let revision = 1; revision <= revisionNumber(assignment); revision++) {
      const tasks = storedSheets.get(sheetName({ ...assignment, revision }, student));
      sheet = withTasks(assignment, sheet, tasks ?? {});
    }
  return sheet;
}

/** Connects to the LMS and loads the student's sheet. The LMS's copy wins, because a teacher may have reset the attempt. */
function connectToLms(assignment: Assignment): void {
  lms = Lms.open(findApi());
  if (lms === null) return useHomework.setState({ platform: 'missing' });
  // Untranslated: The seeds are derived from the name, so it must be the same in every language.
  const by = tidyName(lms.student) || 'Student';
  const resumed = lms.resume(assignment, localSheet(assignment, by));
  openSheet(assignment, resumed ?? emptySheet(assignment, by), resumed !== null);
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
  if (equalPlain(sheet, before)) return;
  useHomework.setState({ sheet });
  reportToLms();
  const name = sheetNameOf(assignment, sheet);
  storedSheets.change(name, { [keyOf(task)]: byTask(sheet)[keyOf(task)] });
  if (storedSheets.isStored(name)) askToPersist();
  else if (useHomework.getState().platform !== 'heard')
    showNotice({ topic: 'progress', text: notStoredWords() });
}

export const notStoredWords = (): string =>
  t('Your work is not stored. {reason} Hand it in before you close this tab.', {
    reason: storageFullWords(),
  });

// Keep the open worksheet up to date with what other tabs store for the same student.
storedSheets.use.subscribe((records, before) => {
  const { assignment, sheet } = useHomework.getState();
  if (assignment === null || sheet === null) return;
  const name = sheetNameOf(assignment, sheet);
  useHomework.setState({ isStored: storedSheets.isStored(name) });
  // A learning platform's worksheet takes only new work, so that an attempt that the teacher has reset stays empty.
  const added = Object.entries(records.get(name) ?? {}).filter(
    ([key, task]) => !equalPlain(task, before.get(name)?.[key]),
  );
  const updated =
    lms === null
      ? sheetOf(assignment, sheet.work.by)
      : withTasks(assignment, sheet, mergedTasks(byTask(sheet), Object.fromEntries(added)));
  if (equalPlain(updated, sheet)) return;
  useHomework.setState({ sheet: updated });
  reportToLms();
});
