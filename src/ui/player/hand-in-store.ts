// The runs that a teacher has put in, with their grades as they come. They are kept until the page is left.

import { create } from 'zustand';
import { gradeAll } from '../../browser/page/replays.ts';
import type { Source, Submission } from '../../grading/files/collect.ts';
import type { Grade } from '../../grading/grade.ts';
import type { FoundHandIn } from '../../grading/hand-in.ts';
import { handInOf, isSceneText } from '../../grading/submission.ts';
import { knownChallenges } from './known-scenes.ts';
import { keepScene, useOwnScenes, wouldReplace } from './own-scenes.ts';
import { reportFailure } from '../session/viewer-store.ts';

export interface HandedIn {
  readonly found: FoundHandIn;
  /** Null: it is still being replayed. */
  readonly grade: Grade | null;
}

interface HandIns {
  readonly runs: readonly HandedIn[];
  /** The title of the challenge whose file was added last. */
  readonly taken: string | null;
  /** How many of the submissions that were added last were in the table already. */
  readonly repeated: number;
  /** How many drops are still being read. */
  readonly reading: number;
}

export const useHandIns = create<HandIns>()(() => ({
  runs: [],
  taken: null,
  repeated: 0,
  reading: 0,
}));

let stop = new AbortController();
let pastes = 0;

/** Each paste is a place of its own, because an unchanged copy of a classmate's link looks like a second paste. */
export const pasted = (text: string): Source => ({ path: `paste ${++pastes}`, text });

/** Adds and grades all submissions in these sources. What is there already from the same place is not added again. */
export async function addHandIns(
  sources: readonly Source[] | Promise<readonly Source[]>,
): Promise<void> {
  useHandIns.setState(({ reading }) => ({ reading: reading + 1 }));
  try {
    const { collect } = await import('../../grading/files/collect.ts');
    const all: HandedIn[] = [];
    for await (const submission of collect(await sources)) {
      const left = await withoutChallenge(submission);
      if (left !== null) all.push({ found: handInOf(left), grade: null });
    }
    const before = useHandIns.getState().runs;
    const known = new Set(before.map(keyOf));
    const added = all.filter((run) => !known.has(keyOf(run)));
    useHandIns.setState({ runs: [...before, ...added], repeated: all.length - added.length });
    gradeRuns(added);
  } finally {
    useHandIns.setState(({ reading }) => ({ reading: reading - 1 }));
  }
}

/** A challenge's own file is no submission: it is kept, to judge them. One that a student handed in is never kept. */
async function withoutChallenge(submission: Submission): Promise<Submission | null> {
  const { payload, owner } = submission;
  if (payload.kind !== 'file' || owner !== null || !isSceneText(payload.text)) return submission;
  const refused = (reason: string): Submission => ({
    ...submission,
    payload: { kind: 'none', reason },
  });
  const { readSceneText } = await import('../../scenes/scene-text.ts');
  const read = readSceneText(payload.text);
  if (!read.ok) return refused(read.reason);
  // The file may be a learner's, with easier goals.
  if (wouldReplace(read.scene))
    return refused(
      `This file differs from your challenge ${read.scene.id}, so it is ignored. To use it instead, open it under Lessons.`,
    );
  keepScene(read.scene);
  useHandIns.setState({ taken: read.scene.title });
  return null;
}

// A challenge that is new or changed judges its runs again.
useOwnScenes.subscribe(({ scenes }, before) => {
  const fresh = scenes.filter(
    (scene) => scene.challenge !== null && !before.scenes.includes(scene),
  );
  const isStale = ({ found }: HandedIn) =>
    found.ok && fresh.some(({ id }) => id === (found.handIn.challenge ?? id));
  const runs = useHandIns
    .getState()
    .runs.map((run) => (isStale(run) ? { ...run, grade: null } : run));
  useHandIns.setState({ runs });
  gradeRuns(runs.filter(isStale));
});

/** The table is redrawn at most this often, however many grades arrive. */
const SHOW_MS = 250;

function gradeRuns(runs: readonly HandedIn[]): void {
  const arrived = new Map<HandedIn | undefined, Grade>();
  const show = () => {
    if (arrived.size === 0) return;
    const graded = useHandIns.getState().runs.map((run) => {
      const grade = arrived.get(run);
      return grade === undefined ? run : { ...run, grade };
    });
    arrived.clear();
    useHandIns.setState({ runs: graded });
  };
  const timer = setInterval(show, SHOW_MS);
  void gradeAll(
    runs.map(({ found }) => found),
    knownChallenges(),
    { told: (index, grade) => void arrived.set(runs[index], grade), signal: stop.signal },
  )
    .catch(reportFailure)
    .finally(() => {
      clearInterval(timer);
      show();
    });
}

const keyOf = ({ found }: HandedIn): string => JSON.stringify(found);

export function clearHandIns(): void {
  stop.abort();
  stop = new AbortController();
  pastes = 0;
  useHandIns.setState({ runs: [], repeated: 0 });
}
