// What the gradebook and Hand-ins have been given. The roster and the teacher's decisions are kept in the browser; hand-ins
// last until the page is left.

import { useEffect } from 'react';
import { create } from 'zustand';
import { ClassCheck, type Checked } from '../../../browser/page/class-check.ts';
import type { Assignment } from '../../../grading/assignment.ts';
import type { Decisions } from '../../../grading/attribution.ts';
import type { Entry } from '../../../grading/entry.ts';
import { collect, type Source, type Submission } from '../../../grading/files/collect.ts';
import { readWorkBody, WORK_MARK } from '../../../grading/work.ts';
import { t } from '../../../language/translate.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { noRoomWords, recall, remember } from '../../platform/memory.ts';
import { showNotice } from '../../platform/notices.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import {
  assignmentNamed,
  carriedAssignment,
  keepAssignment,
  useAssignments,
} from './assignments-store.ts';

interface GradebookState extends Checked {
  readonly assignment: Assignment | null;
  /** As it was pasted; null: not asked yet. Empty: the class is everybody who hands in. */
  readonly roster: string | null;
  /** The roster's columns that the teacher chose for the names; null: Loom finds them. */
  readonly nameColumns: readonly number[] | null;
  readonly decisions: Decisions;
  readonly submissions: readonly Submission[];
  /** Checks the submissions for the view that was open last. */
  readonly check: ClassCheck | null;
  /** How many drops are still being read. */
  readonly reading: number;
  /** How many of the submissions that were added last were there already. */
  readonly repeated: number;
  readonly pastes: number;
}

/** Takes out of what was dropped what is no submission; null if it took this one. */
export type Sift = (submission: Submission) => Submission | null;

const UNCHECKED: Checked = { entries: [], progress: null, questions: new Map() };

const KEY = 'gradebook';

function stored(): Pick<GradebookState, 'assignment' | 'roster' | 'nameColumns' | 'decisions'> {
  const { assignment, roster, nameColumns, decisions } = recall('localStorage', KEY) ?? {};
  const pairs = (Array.isArray(decisions) ? decisions : []).filter(Array.isArray);
  return {
    assignment: assignmentNamed(String(assignment)) ?? useAssignments.getState().all.at(-1) ?? null,
    roster: typeof roster === 'string' ? roster : null,
    nameColumns: Array.isArray(nameColumns) ? nameColumns.map(Number) : null,
    decisions: new Map(pairs.map(([key, student]) => [String(key), String(student)])),
  };
}

export const useGradebook = create<GradebookState>()(() => ({
  ...stored(),
  ...UNCHECKED,
  submissions: [],
  check: null,
  reading: 0,
  repeated: 0,
  pastes: 0,
}));

function store(change: Partial<GradebookState>): void {
  useGradebook.setState(change);
  const { assignment, roster, nameColumns, decisions } = useGradebook.getState();
  const data = { assignment: assignment?.id, roster, nameColumns, decisions: [...decisions] };
  if (!remember('localStorage', KEY, data))
    showNotice({
      topic: 'lesson',
      text: t('The roster is not stored. {reason}', { reason: noRoomWords() }),
    });
}

export const setRoster = (roster: string, nameColumns: readonly number[] | null): void =>
  store({ roster, nameColumns });

/** `student` null takes the decision back. */
export function decide(key: string, student: string | null): void {
  const decisions = new Map(useGradebook.getState().decisions);
  if (student === null) decisions.delete(key);
  else decisions.set(key, student);
  store({ decisions });
}

export function chooseAssignment(id: string): void {
  const assignment = assignmentNamed(id) ?? null;
  if (assignment !== useGradebook.getState().assignment) store({ assignment });
}

/** A file for a class grades its own assignment, unless this browser has the teacher's version. */
export function adoptCarried(): void {
  const read = carriedAssignment();
  if (read?.ok !== true || assignmentNamed(read.assignment.id) !== undefined) return;
  keepAssignment(read.assignment);
  chooseAssignment(read.assignment.id);
}

useAssignments.subscribe(({ all }) => {
  const id = useGradebook.getState().assignment?.id ?? '';
  chooseAssignment((assignmentNamed(id) ?? all.at(-1))?.id ?? '');
});

/** Checks all submissions from the start. */
function checkAgainst(assignment: Assignment | null): void {
  const { check: before, submissions } = useGradebook.getState();
  before?.stop();
  const report = (change: Partial<Checked>) => useGradebook.setState(change);
  const check = assignment && new ClassCheck(assignment, LIBRARY, report);
  useGradebook.setState({ ...UNCHECKED, check });
  check?.add(submissions).catch(reportFailure);
}

/** The submissions that have been checked against this assignment so far. The rest follow. */
export function useEntries(assignment: Assignment | null): readonly Entry[] {
  useEffect(() => {
    if (useGradebook.getState().check?.assignment !== assignment) checkAgainst(assignment);
  }, [assignment]);
  return useGradebook(({ check, entries }) =>
    check?.assignment === assignment ? entries : UNCHECKED.entries,
  );
}

/** The same download, dropped twice, is not two hand-ins. */
const identityOf = ({ path, place, payload }: Submission): string =>
  JSON.stringify([path, place, payload]);

function addSubmissions(added: readonly Submission[]): void {
  const { submissions, check } = useGradebook.getState();
  const known = new Set(submissions.map(identityOf));
  const fresh = added.filter((submission) => !known.has(identityOf(submission)));
  useGradebook.setState({
    submissions: [...submissions, ...fresh],
    repeated: added.length - fresh.length,
  });
  check?.add(fresh).catch(reportFailure);
}

export async function addSources(
  sources: readonly Source[] | Promise<readonly Source[]>,
  sift: Sift = (submission) => submission,
): Promise<void> {
  useGradebook.setState(({ reading }) => ({ reading: reading + 1 }));
  try {
    const added: Submission[] = [];
    for await (const submission of collect(await sources)) added.push(submission);
    addSubmissions(added.flatMap((submission) => sift(submission) ?? []));
  } finally {
    useGradebook.setState(({ reading }) => ({ reading: reading - 1 }));
  }
}

/** Each paste is a place of its own, because an unchanged copy of a classmate's link looks like a second paste. */
export function addPaste(text: string, sift?: Sift): Promise<void> {
  const pastes = useGradebook.getState().pastes + 1;
  useGradebook.setState({ pastes });
  // Untranslated: This stands for a file name, and goes into the saved table.
  return addSources([{ path: `paste ${pastes}`, text }], sift);
}

/** A hand-in whose link was clicked. It says which assignment it is for. */
export function addLink(search: string, hash: string): Promise<void> {
  const read = readWorkBody(hash.slice(WORK_MARK.length));
  const meant = read.ok ? assignmentNamed(read.work.assignment ?? '') : undefined;
  if (meant !== undefined) chooseAssignment(meant.id);
  return addSources([{ path: 'link', text: search + hash }]);
}

export function clearHandIns(): void {
  const { submissions, check } = useGradebook.getState();
  useGradebook.setState({ submissions: [], repeated: 0 });
  checkAgainst(check?.assignment ?? null);
  showNotice({
    topic: 'lesson',
    text: t('Removed all hand-ins.'),
    buttons: [{ label: t('Undo'), run: () => addSubmissions(submissions) }],
  });
}
