// Holds the gradebook's state. The roster and the teacher's decisions are saved, but submissions stay only in memory.

import { useEffect } from 'react';
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import { equalPlain } from '../../../base/plain.ts';
import { ClassCheck, type ClassCheckState } from '../../../browser/page/class-check.ts';
import { assignmentOfChallenges, type Assignment } from '../../../grading/assignment.ts';
import type { GradeEntry } from '../../../grading/entry.ts';
import { collect, type Submission } from '../../../grading/files/collect.ts';
import { readWorkBody, WORK_MARK } from '../../../grading/work.ts';
import { t } from '../../../language/translate.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { otherRevisions } from '../../../lessons/plan-copies.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { askEncoding } from '../../platform/file-text.ts';
import { offerUndo, showNotice } from '../../platform/notices.ts';
import { builtInChallenges } from '../../state/library/known-scenes.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import {
  assignmentNamed,
  carriedAssignment,
  storeAssignment,
  storedRevision,
  useAssignments,
} from './assignments-store.ts';
import type { DroppedSource } from './dropped-files.ts';
import {
  lastAssignmentId,
  saveChoice,
  savedClass,
  storedClass,
  type SavedClass,
} from './stored-class.ts';
import { withoutAssignment, withoutChallenge } from './teachers-files.ts';

interface GradebookState extends ClassCheckState, SavedClass {
  readonly assignment: Assignment | null;
  readonly submissions: readonly Submission[];
  /** Checks the submissions against the most recently viewed assignment. */
  readonly check: ClassCheck | null;
  /** The number of dropped or pasted batches that are still being read. */
  readonly reading: number;
  /** Counts pasted texts, to give each one a name. */
  readonly pastes: number;
}

const UNCHECKED: ClassCheckState = { entries: [], progress: null, questions: new Map() };

export const useGradebook = create<GradebookState>()(() => ({
  assignment: assignmentNamed(lastAssignmentId()) ?? useAssignments.getState().all.at(-1) ?? null,
  ...savedClass(),
  ...UNCHECKED,
  submissions: [],
  check: null,
  reading: 0,
  pastes: 0,
}));

/** Whether submissions are still being read or graded, in which case the table may be incomplete. */
export const useBusy = (): boolean =>
  useGradebook(({ progress, reading }) => progress !== null || reading > 0);

// All tabs share the class, but each has its own open assignment. An unchanged part keeps its identity.
storedClass.use.subscribe(() => {
  const shown = useGradebook.getState();
  const { roster, layout, gradeHeadings, decisions } = savedClass();
  useGradebook.setState({
    roster,
    ...(!equalPlain(layout, shown.layout) && { layout }),
    ...(!shallow(gradeHeadings, shown.gradeHeadings) && { gradeHeadings }),
    ...(!shallow(decisions, shown.decisions) && { decisions }),
  });
});

export function chooseAssignment(id: string): void {
  const assignment = assignmentNamed(id) ?? null;
  if (assignment === useGradebook.getState().assignment) return;
  useGradebook.setState({ assignment });
  if (assignment !== null) saveChoice(assignment.id);
}

/** Switches the gradebook to this assignment, and stores it unless the teacher has a copy of that revision. */
export function adoptAssignment(assignment: Assignment): void {
  if (storedRevision(assignment) === undefined) storeAssignment(assignment);
  chooseAssignment(assignment.id);
}

/** Selects the assignment embedded in a class file, unless this browser already has the teacher's version. */
export function adoptEmbeddedAssignment(): void {
  const read = carriedAssignment();
  if (read?.ok && storedRevision(read.assignment) === undefined) adoptAssignment(read.assignment);
}

useAssignments.subscribe(({ all, earlier }, before) => {
  const id = useGradebook.getState().assignment?.id ?? '';
  chooseAssignment((assignmentNamed(id) ?? all.at(-1))?.id ?? '');
  // Regrade if an earlier revision has changed, because submissions made with it are graded against it.
  if (!shallow(earlier, before.earlier))
    checkAgainst(useGradebook.getState().check?.assignment ?? null);
});

/** Caches one assignment per list of custom scenes, because a new assignment object causes all runs to be rechecked. */
const challengeAssignments = new WeakMap<readonly Scene[], Assignment>();

export function singleChallenges(customScenes: readonly Scene[]): Assignment {
  const known = challengeAssignments.get(customScenes);
  if (known !== undefined) return known;
  const custom = customScenes.filter(({ challenge }) => challenge !== null);
  const builtIn = builtInChallenges().filter(({ id }) => !custom.some((scene) => scene.id === id));
  const assignment = assignmentOfChallenges([
    ...custom.map((scene) => ({ scene, isOwn: true })),
    ...builtIn.map((scene) => ({ scene, isOwn: false })),
  ]);
  challengeAssignments.set(customScenes, assignment);
  return assignment;
}

/** Discards the current results and regrades all submissions against `assignment`. */
function checkAgainst(assignment: Assignment | null): void {
  const { check: before, submissions } = useGradebook.getState();
  before?.stop();
  const report = (change: Partial<ClassCheckState>) => useGradebook.setState(change);
  const { earlier } = useAssignments.getState();
  const check =
    assignment && new ClassCheck(assignment, LIBRARY, report, otherRevisions(assignment, earlier));
  useGradebook.setState({ ...UNCHECKED, check, submissions: [] });
  addSubmissions(submissions);
}

/** The submissions checked against this assignment so far. The list grows as checking continues. */
export function useEntries(assignment: Assignment): readonly GradeEntry[] {
  useEffect(() => {
    if (useGradebook.getState().check?.assignment !== assignment) checkAgainst(assignment);
  }, [assignment]);
  return useGradebook(({ check, entries }) =>
    check?.assignment === assignment ? entries : UNCHECKED.entries,
  );
}

/** Identifies a submission, so that a file that is dropped twice counts only once. */
const identityOf = ({ path, place, payload }: Submission): string =>
  JSON.stringify([path, place, payload]);

/** Drops what a new reading of the same file corrects, as when the teacher has now chosen its encoding. */
function dropCorrected(incoming: readonly Submission[]): void {
  const { submissions, check } = useGradebook.getState();
  const paths = new Set(incoming.map(({ path }) => path));
  const owners = new Map(incoming.map((each) => [identityOf(each), each.owner]));
  const kept = submissions.filter((old) => {
    if (!paths.has(old.path)) return true;
    const owner = owners.get(identityOf(old));
    const isFailedFile = old.payload.kind === 'none' && old.place.length === 0;
    return owner === undefined ? !isFailedFile : equalPlain(owner, old.owner);
  });
  if (kept.length === submissions.length) return;
  useGradebook.setState({ submissions: kept });
  checkAgainst(check?.assignment ?? null);
}

function addSubmissions(incoming: readonly Submission[]): void {
  const { submissions, check, assignment } = useGradebook.getState();
  // An assignment embeds its challenges, so challenge files matter only when grading individual challenges.
  const added = check?.assignment === assignment ? incoming : incoming.flatMap(withoutChallenge);
  const known = new Set(submissions.map(identityOf));
  const fresh = added.filter((submission) => !known.has(identityOf(submission)));
  useGradebook.setState({ submissions: [...submissions, ...fresh] });
  check?.add(fresh).catch(reportFailure);
  if (fresh.length < added.length)
    showNotice({
      text: t(
        '{count, plural, one {# submission was} other {# submissions were}} in the table already, from a file of the same name.',
        { count: added.length - fresh.length },
      ),
    });
}

const encodingAdvice = (): string => t('Or add it again and choose its encoding.');

export async function addSources(
  sources: readonly DroppedSource[] | Promise<readonly DroppedSource[]>,
): Promise<void> {
  useGradebook.setState(({ reading }) => ({ reading: reading + 1 }));
  try {
    const added: Submission[] = [];
    const handedIn = await withoutAssignment(await sources);
    for await (const submission of collect(handedIn, askEncoding, encodingAdvice))
      added.push(submission);
    dropCorrected(added);
    addSubmissions(added);
  } finally {
    useGradebook.setState(({ reading }) => ({ reading: reading - 1 }));
  }
}

/** Each paste gets its own path. Otherwise an exact copy of a classmate's link would look like a repeated paste. */
export function addPaste(text: string): Promise<void> {
  const pastes = useGradebook.getState().pastes + 1;
  useGradebook.setState({ pastes });
  // Untranslated: This serves as a file name and appears in the saved table.
  return addSources([{ path: `paste ${pastes}`, text }]);
}

/** Adds a submission that was opened from a link, and switches to its assignment. */
export function addLink(search: string, hash: string): Promise<void> {
  const read = readWorkBody(hash.slice(WORK_MARK.length));
  const target = read.ok ? assignmentNamed(read.work.assignment ?? '') : undefined;
  if (target !== undefined) chooseAssignment(target.id);
  return addSources([{ path: 'link', text: search + hash }]);
}

export function clearHandIns(): void {
  const { submissions, check } = useGradebook.getState();
  useGradebook.setState({ submissions: [] });
  checkAgainst(check?.assignment ?? null);
  offerUndo(t('Removed all hand-ins.'), () => addSubmissions(submissions));
}
