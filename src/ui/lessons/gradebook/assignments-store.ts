// The assignments that a teacher has set in this browser, with their solutions. All tabs share them.

import { create } from 'zustand';
import { decodeText } from '../../../lab/files/decode.ts';
import { SCENE_BYTES_MAX, sizeProblem } from '../../../lab/recording/limits.ts';
import { refuse } from '../../../lab/recording/recording-format.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { isAssignmentText } from '../../../grading/assignment-link.ts';
import { readAssignmentText, writeAssignmentText } from '../../../grading/assignment-text.ts';
import {
  assignmentData,
  fileNameOf,
  isStudentsCopy,
  readAssignment,
  type Assignment,
  type AssignmentRead,
} from '../../../grading/assignment.ts';
import { studentsCopyWords } from '../../../scenes/for-students.ts';
import { storedCollection, type Contents } from '../../platform/stored-collection.ts';
import { NO_ROOM, parseJson } from '../../platform/memory.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { offerFile } from '../../actions/say-done.ts';

const stored = storedCollection<Assignment>('assignment', (text, name) => {
  const read = readAssignment(parseJson(text), LIBRARY);
  return read.ok ? { ok: true, value: read.assignment } : { ...read, name };
});

interface Assignments {
  readonly all: readonly Assignment[];
  /** What this version cannot read. It stays in storage. */
  readonly unreadable: readonly string[];
}

const listOf = ({ entries, unreadable }: Contents<Assignment>): Assignments => ({
  all: entries.map(({ value }) => value).toReversed(),
  unreadable: unreadable.map(({ name, reason }) => `${name}: ${reason}`),
});

export const useAssignments = create<Assignments>()(() => listOf(stored.use.getState()));

stored.use.subscribe((contents) => useAssignments.setState(listOf(contents)));

export const assignmentNamed = (id: string): Assignment | undefined =>
  useAssignments.getState().all.find((each) => each.id === id);

/** Stores it in place of the one with its id. */
export function keepAssignment(assignment: Assignment): void {
  const text = JSON.stringify(assignmentData(assignment));
  if (stored.put(text, { name: assignment.id }).refusal === null) return askToPersist();
  return showNotice({
    topic: 'lesson',
    text: `“${assignment.title}” is not stored. ${NO_ROOM} Save its file before you close this tab.`,
  });
}

export function removeAssignment(assignment: Assignment): void {
  stored.remove(stored.use.getState().entries.filter(({ value }) => value.id === assignment.id));
  showNotice({
    topic: 'lesson',
    text: `Removed “${assignment.title}”.`,
    buttons: [{ label: 'Undo', run: () => keepAssignment(assignment) }],
  });
}

export const saveAssignment = (assignment: Assignment): void =>
  offerFile(writeAssignmentText(assignment), `${fileNameOf(assignment)}.yaml`, 'application/yaml');

/** An assignment's file, chosen together with the files of the scenes and exercises that it names. */
export async function openAssignmentFiles(files: readonly File[]): Promise<AssignmentRead> {
  const texts = new Map<string, string>();
  for (const file of files) {
    const problem = sizeProblem(file.size, SCENE_BYTES_MAX);
    if (problem !== null) return refuse(`${file.name}: ${problem}`);
    texts.set(file.name, decodeText(new Uint8Array(await file.arrayBuffer())).text);
  }
  const [name, text] = [...texts].find(([, each]) => isAssignmentText(each)) ?? [...texts][0] ?? [];
  const read = readAssignmentText(
    text ?? '',
    LIBRARY,
    (path) => texts.get(path.replace(/^.*[/\\]/, '')) ?? null,
  );
  if (!read.ok) return refuse(`${name}: ${read.reason}`);
  if (isStudentsCopy(read.assignment)) return refuse(`${name}: ${studentsCopyWords()}`);
  const old = assignmentNamed(read.assignment.id);
  keepAssignment(read.assignment);
  if (old !== undefined && writeAssignmentText(old) !== writeAssignmentText(read.assignment))
    showNotice({
      topic: 'lesson',
      text: `This file replaced your stored “${old.title}”, because both have the id ${old.id}.`,
      buttons: [{ label: 'Undo', run: () => keepAssignment(old) }],
    });
  return read;
}
