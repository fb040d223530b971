// What the gradebook has been given. The roster and the teacher's decisions are kept in the browser; hand-ins last until the
// page is left.

import { create } from 'zustand';
import { startJudges } from '../../../browser/page/judge-pool.ts';
import { collect, type Source, type Submission } from '../../../grading/files/collect.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import type { Assignment } from '../../../grading/assignment.ts';
import { entryOf } from '../../../grading/entry.ts';
import type { Marked } from '../../../grading/gradebook.ts';
import { Marker, type Question } from '../../../grading/marks.ts';
import { readWorkBody, WORK_MARK, type Work } from '../../../grading/work.ts';
import { NO_ROOM, recall, remember } from '../../session/memory.ts';
import { showNote } from '../../session/page-notes.ts';
import { reportFailure } from '../../session/viewer-store.ts';
import { assignmentNamed, useAssignments } from './assignments-store.ts';

export interface Graded extends Marked {
  readonly work: Work | null;
}

interface GradebookState {
  readonly assignment: Assignment | null;
  /** As it was pasted; null: not asked yet. Empty: the class is everybody who hands in. */
  readonly roster: string | null;
  /** For the key of an unknown name, its student. */
  readonly decisions: ReadonlyMap<string, string>;
  readonly submissions: readonly Submission[];
  /** One for each submission that has been checked. */
  readonly entries: readonly Graded[];
  /** Null: nothing is being read or checked. */
  readonly progress: { readonly done: number; readonly of: number } | null;
  /** By the id of their lesson. */
  readonly questions: ReadonlyMap<string, readonly Question[]>;
}

const KEY = 'gradebook';

function stored(): Pick<GradebookState, 'assignment' | 'roster' | 'decisions'> {
  const { assignment, roster, decisions } = recall('localStorage', KEY) ?? {};
  const pairs = (Array.isArray(decisions) ? decisions : []).filter(Array.isArray);
  return {
    assignment: assignmentNamed(String(assignment)) ?? useAssignments.getState().all.at(-1) ?? null,
    roster: typeof roster === 'string' ? roster : null,
    decisions: new Map(pairs.map(([key, student]) => [String(key), String(student)])),
  };
}

export const useGradebook = create<GradebookState>()(() => ({
  ...stored(),
  submissions: [],
  entries: [],
  progress: null,
  questions: new Map(),
}));

function store(change: Partial<GradebookState>): void {
  useGradebook.setState(change);
  const { assignment, roster, decisions } = useGradebook.getState();
  const data = { assignment: assignment?.id, roster, decisions: [...decisions] };
  if (!remember('localStorage', KEY, data))
    showNote({ topic: 'lesson', text: `The roster is not stored. ${NO_ROOM}` });
}

export const setRoster = (roster: string): void => store({ roster });

/** `student` null takes the decision back. */
export function decide(key: string, student: string | null): void {
  const decisions = new Map(useGradebook.getState().decisions);
  if (student === null) decisions.delete(key);
  else decisions.set(key, student);
  store({ decisions });
}

let stopChecking = (): void => undefined;
/** It remembers the rules that it has judged, until the assignment changes. */
let marker: Marker | null = null;
let pool = startJudges();

export function chooseAssignment(id: string): void {
  const assignment = assignmentNamed(id) ?? null;
  if (assignment === useGradebook.getState().assignment) return;
  stopChecking();
  marker = null;
  store({ assignment, entries: [], questions: new Map() });
  check();
}

useAssignments.subscribe(({ all }) => {
  const id = useGradebook.getState().assignment?.id ?? '';
  chooseAssignment((assignmentNamed(id) ?? all.at(-1))?.id ?? '');
});

export async function addSources(sources: readonly Source[]): Promise<void> {
  useGradebook.setState(({ progress }) => ({ progress: progress ?? { done: 0, of: 0 } }));
  const added: Submission[] = [];
  for await (const submission of collect(sources)) added.push(submission);
  // The same download, dropped twice, is not two hand-ins.
  const identity = ({ path, place, payload }: Submission) => JSON.stringify([path, place, payload]);
  const { submissions } = useGradebook.getState();
  const known = new Set(submissions.map(identity));
  const fresh = added.filter((submission) => !known.has(identity(submission)));
  stopChecking();
  useGradebook.setState({ submissions: [...submissions, ...fresh] });
  check();
}

/** A hand-in whose link was clicked. It says which assignment it is for. */
export function addLink(search: string, hash: string): Promise<void> {
  const read = readWorkBody(hash.slice(WORK_MARK.length));
  const meant = read.ok ? assignmentNamed(read.work.assignment ?? '') : undefined;
  if (meant !== undefined) chooseAssignment(meant.id);
  return addSources([{ path: 'link', text: search + hash }]);
}

export function clearHandIns(): void {
  stopChecking();
  const { submissions } = useGradebook.getState();
  useGradebook.setState({ submissions: [], entries: [], progress: null });
  const undo = (): void => {
    stopChecking();
    useGradebook.setState((now) => ({ submissions: [...now.submissions, ...submissions] }));
    check();
  };
  showNote({
    topic: 'lesson',
    text: 'Removed all hand-ins.',
    actions: [{ label: 'Undo', run: undo }],
  });
}

/** The table is built again for each batch, so batches are rare. */
const BATCH_MS = 1500;

/** Checks the submissions that have no entry yet. */
function check(): void {
  const { assignment, submissions, entries: before } = useGradebook.getState();
  if (assignment === null || submissions.length === before.length)
    return useGradebook.setState({ progress: null });
  pool = startJudges();
  const { size, end } = pool;
  const marking = (marker ??= new Marker(assignment, LIBRARY, {
    run: (...args) => pool.judges.run(...args),
    rule: (...args) => pool.judges.rule(...args),
    questions: (...args) => pool.judges.questions(...args),
  }));
  const entries: (Graded | undefined)[] = [...before];
  let next = before.length;
  let done = before.length;
  let shownMs = performance.now();
  let isStopped = false;
  stopChecking = () => {
    isStopped = true;
    // What it was judging has failed, and must not be remembered.
    marker = null;
    end();
  };
  const show = (): void => {
    const gap = entries.findIndex((entry) => entry === undefined);
    useGradebook.setState({ entries: entries.slice(0, gap < 0 ? undefined : gap) as Graded[] });
    shownMs = performance.now();
  };
  const lane = async (): Promise<void> => {
    for (
      let i = next++, one = submissions[i];
      one !== undefined;
      i = next++, one = submissions[i]
    ) {
      const { entry, work } = entryOf(one, assignment);
      entries[i] = { ...entry, work, marks: work === null ? {} : await marking.mark(work) };
      if (isStopped) return;
      useGradebook.setState({ progress: { done: ++done, of: submissions.length } });
      if (performance.now() - shownMs > BATCH_MS) show();
    }
  };
  const finish = async (): Promise<void> => {
    const questions = new Map<string, readonly Question[]>();
    for (const task of assignment.tasks)
      if (task.kind === 'lesson')
        questions.set(task.id, await marking.questions(task.scene).catch(() => []));
    if (isStopped) return;
    end();
    stopChecking = () => undefined;
    show();
    useGradebook.setState({ progress: null, questions });
  };
  useGradebook.setState({ progress: { done, of: submissions.length } });
  return void Promise.all(Array.from({ length: size }, lane))
    .then(finish)
    .catch(reportFailure);
}
