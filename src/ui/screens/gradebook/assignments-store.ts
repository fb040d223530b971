// Stores the assignments that a teacher has created in this browser, with their solutions. All tabs share them.

import { create } from 'zustand';
import { binaryKind } from '../../../lab/files/binary-kind.ts';
import { peekText, readFileText } from '../../../lab/files/decode.ts';
import { SCENE_BYTES_MAX, sizeProblem } from '../../../lab/recording/limits.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { isSuperseded } from '../../../lessons/plan-copies.ts';
import type { Meeting } from '../../../lessons/plans.ts';
import { assignmentOf } from '../../../lessons/schedule.ts';
import { readText } from '../../../scenes/format-text.ts';
import { readData } from '../../../scenes/file-format.ts';
import { writeAssignmentText } from '../../../grading/assignment-text.ts';
import {
  assignmentFormat,
  assignmentData,
  assignmentTitle,
  fileNameOf,
  keyOf,
  pointsOf,
  readCustomPuzzle,
  revisionNumber,
  storageNameOf,
  TASKS_MAX,
  withheldProblem,
  type Assignment,
  type AssignmentRead,
  type Task,
} from '../../../grading/assignment.ts';
import { readClassAssignment, readOpeningAssignment } from '../../../grading/class-assignment.ts';
import { readCustomExperiment } from '../../../grading/experiment-task.ts';
import { openingAddress } from '../../navigation/page-meta.ts';
import { storedCollection, type CollectionContents } from '../../platform/stored-collection.ts';
import { storageFullWords, parseJson } from '../../platform/web-storage.ts';
import { offerUndo, showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { download } from '../../actions/report-and-save.ts';
import { bytesOfFile } from '../../platform/choose-file.ts';
import { fileKindOf, type FileKind } from '../../../lab/files/file-kind.ts';
import { explainedByKind, SCENE_KINDS } from '../../../lab/files/wrong-kind.ts';
import { peekAtFile, readChosen } from '../../platform/file-text.ts';

const stored = storedCollection<Assignment>('assignment', (text, name) => {
  const read = readData(assignmentFormat(LIBRARY), parseJson(text));
  if (!read.ok) return { ...read, name };
  return { ok: true, value: read.assignment };
});

interface Assignments {
  /** The newest revision of each assignment. */
  readonly all: readonly Assignment[];
  /** Earlier revisions, kept for grading the submissions that were made with them. */
  readonly earlier: readonly Assignment[];
  /** Assignments that this version cannot read. They stay in storage. */
  readonly unreadable: readonly string[];
}

function listOf({ entries, unreadable }: CollectionContents<Assignment>): Assignments {
  const copies = entries.map(({ value }) => value).toReversed();
  return {
    all: copies.filter((copy) => !isSuperseded(copy, copies)),
    earlier: copies.filter((copy) => isSuperseded(copy, copies)),
    unreadable: unreadable.map(({ name, reason }) => `${name}: ${reason}`),
  };
}

export const useAssignments = create<Assignments>()(() => listOf(stored.use.getState()));

stored.use.subscribe((contents) => useAssignments.setState(listOf(contents)));

export const assignmentNamed = (id: string): Assignment | undefined =>
  useAssignments.getState().all.find((each) => each.id === id);

export const storedRevision = (assignment: Assignment): Assignment | undefined =>
  stored.use.getState().entries.find(({ name }) => name === storageNameOf(assignment))?.value;

/** Returns the assignment for a workshop plan, preferring the teacher's edited copy. */
export const usePlanned = (meeting: Meeting): Assignment =>
  useAssignments(({ all }) => all.find(({ id }) => id === meeting.id)) ?? assignmentOf(meeting);

/** Stores an assignment in place of the one with the same id and revision. */
export function storeAssignment(assignment: Assignment): void {
  const text = JSON.stringify(assignmentData(assignment));
  if (stored.put(text, { name: storageNameOf(assignment) }).refusal === null) return askToPersist();
  return showNotice({
    topic: 'lesson',
    text: t('“{title}” is not stored. {reason} Save its file before you close this tab.', {
      title: assignmentTitle(assignment),
      reason: storageFullWords(),
    }),
  });
}

export function removeAssignment(assignment: Assignment): void {
  const name = storageNameOf(assignment);
  stored.remove(stored.use.getState().entries.filter(({ value }) => storageNameOf(value) === name));
  offerUndo(t('Removed “{title}”.', { title: assignmentTitle(assignment) }), () =>
    storeAssignment(assignment),
  );
}

/** Each revision gets its own name, because the teacher needs the earlier files to grade earlier hand-ins. */
export function revisionFileName(assignment: Assignment): string {
  const revision = revisionNumber(assignment);
  return fileNameOf(assignment) + (revision > 1 ? `-revision-${revision}` : '');
}

export function saveAssignment(assignment: Assignment): void {
  const name = `${revisionFileName(assignment)}.yaml`;
  download(writeAssignmentText(assignment), name, 'application/yaml');
}

/** Returns the assignment embedded in this page if it is a copy of Loom saved for a class, and otherwise null. */
export const carriedAssignment = (): AssignmentRead | null =>
  readOpeningAssignment(openingAddress() ?? '', LIBRARY);

/** The kinds of files that an assignment is made of. */
const TASK_FILE_KINDS: readonly FileKind[] = [
  ...SCENE_KINDS,
  'assignment',
  'class-file',
  'exercise',
  'experiment',
  'puzzle',
];

/** Reads a file as text. The type is checked before the size, so that a zip or PDF is rejected for the right reason. */
export async function readAssignmentFile(file: File): Promise<Read<{ readonly text: string }>> {
  const start = await bytesOfFile(file.slice(0, 4096));
  if (binaryKind(start) !== null) return readFileText(start);
  const problem = sizeProblem(
    file.size,
    fileKindOf(peekText(start)) === 'class-file' ? undefined : SCENE_BYTES_MAX,
  );
  if (problem === null) return readChosen(file);
  // A recording is often over the limit, and its size is not what is wrong with it.
  return explainedByKind(await peekAtFile(file), TASK_FILE_KINDS, refuse(problem));
}

const isTaskText = (text: string): boolean => ['experiment', 'puzzle'].includes(fileKindOf(text));

/** Adds a task for each file, replacing any with the same id. Returns null unless every file is an experiment or a puzzle. */
export async function withTaskFiles(
  tasks: readonly Task[],
  files: readonly File[],
): Promise<Read<{ readonly tasks: readonly Task[] }> | null> {
  const texts = (await Promise.all(files.map(readAssignmentFile))).map((read) =>
    read.ok ? read.text : '',
  );
  if (!texts.every(isTaskText)) return null;
  const byKey = new Map(tasks.map((task) => [keyOf(task), task]));
  for (const [i, { name }] of files.entries()) {
    const text = texts[i] ?? '';
    const read =
      fileKindOf(text) === 'puzzle' ? readCustomPuzzle(text) : readCustomExperiment(text);
    if (!read.ok) return refuse(`${name}: ${read.reason}`);
    const { task } = read;
    const withheld = withheldProblem([task]);
    if (withheld !== null) return refuse(`${name}: ${withheld}`);
    const before = byKey.get(keyOf(task)) ?? task;
    const { block } = before;
    byKey.set(keyOf(task), { ...task, points: pointsOf(before), ...(block && { block }) });
  }
  return byKey.size > TASKS_MAX
    ? refuse(t('An assignment has at most {most} tasks. Remove one first.', { most: TASKS_MAX }))
    : { ok: true, tasks: [...byKey.values()] };
}

/** Imports an assignment file together with the files that it refers to, or a file packaged for a class. */
export async function openAssignmentFiles(files: readonly File[]): Promise<AssignmentRead> {
  const texts = new Map<string, string>();
  for (const file of files) {
    const decoded = await readAssignmentFile(file);
    if (!decoded.ok) return refuse(`${file.name}: ${decoded.reason}`);
    texts.set(file.name, decoded.text);
  }
  const [name, text = ''] =
    [...texts].find(([, each]) => fileKindOf(each) === 'assignment') ?? [...texts][0] ?? [];
  const read =
    fileKindOf(text) === 'class-file'
      ? readClassAssignment(text, LIBRARY)
      : readText(
          assignmentFormat(LIBRARY, (path) => texts.get(path.replace(/^.*[/\\]/, '')) ?? null),
          text,
        );
  if (!read.ok) return refuse(`${name}: ${read.reason}`);
  const withheld = withheldProblem(read.assignment.tasks);
  if (withheld !== null) return refuse(`${name}: ${withheld}`);
  const old = storedRevision(read.assignment);
  storeAssignment(read.assignment);
  if (old !== undefined && writeAssignmentText(old) !== writeAssignmentText(read.assignment))
    offerUndo(
      t('This file replaced your stored “{title}”, because both have the id {id}.', {
        title: assignmentTitle(old),
        id: old.id,
      }),
      () => storeAssignment(old),
    );
  return read;
}
