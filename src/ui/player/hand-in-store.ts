// The runs that a teacher has put in, with their grades as they come. They are kept until the page is left.

import { create } from 'zustand';
import { gradeAll } from '../../browser/page/replays.ts';
import type { Grade } from '../../scenes/grade.ts';
import { findHandIns, type FoundHandIn } from '../../scenes/hand-in.ts';
import { knownChallenges } from './known-scenes.ts';
import { keepScene, useOwnScenes, wouldReplace } from './own-scenes.ts';
import { reportFailure } from '../session/viewer-store.ts';

export interface HandedIn {
  readonly found: FoundHandIn;
  /** The file that it came from, or "pasted". */
  readonly source: string;
  /** Null: it is still being replayed. */
  readonly grade: Grade | null;
}

interface HandIns {
  readonly runs: readonly HandedIn[];
  /** The title of the challenge whose file was added last. */
  readonly taken: string | null;
}

export const useHandIns = create<HandIns>()(() => ({ runs: [], taken: null }));

let stop = new AbortController();

/** Adds all hand-ins of these texts, and grades them. A run that is there already is not added again. */
export async function addHandIns(
  texts: readonly {
    readonly name: string;
    readonly text: string;
    readonly problem?: string | null;
  }[],
): Promise<void> {
  const all: HandedIn[] = [];
  for (const { name, text, problem = null } of texts) {
    const runs: FoundHandIn[] =
      problem === null ? await take(text, name) : [{ ok: false, reason: problem, by: name }];
    for (const found of runs) all.push({ found, source: name, grade: null });
  }
  const before = useHandIns.getState().runs;
  const known = new Set(before.map(keyOf));
  const added: HandedIn[] = [];
  for (const run of all) {
    if (!known.has(keyOf(run))) added.push(run);
    known.add(keyOf(run));
  }
  useHandIns.setState({ runs: [...before, ...added] });
  gradeRuns(added);
}

/** The runs in a text. A challenge's own file has none: it is kept, to judge them. */
async function take(text: string, name: string): Promise<FoundHandIn[]> {
  if (!/^script:|"script":/m.test(text))
    return findHandIns(text, name.replace(/(?:\.loom)?\.\w+$/, ''));
  const { readSceneText } = await import('../../scenes/scene-text.ts');
  const read = readSceneText(text);
  if (!read.ok) return [{ ...read, by: name }];
  // The file may be a learner's, with easier goals.
  if (wouldReplace(read.scene)) {
    const reason = `This file differs from your challenge ${read.scene.id}, so it is ignored. To use it instead, open it under Lessons.`;
    return [{ ok: false, reason, by: name }];
  }
  keepScene(read.scene);
  useHandIns.setState({ taken: read.scene.title });
  return [];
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

function gradeRuns(runs: readonly HandedIn[]): void {
  void gradeAll(
    runs.map(({ found }) => found),
    knownChallenges(),
    { told: (index, grade) => note(runs[index], grade), signal: stop.signal },
  ).catch(reportFailure);
}

const keyOf = ({ found, source }: HandedIn): string =>
  found.ok
    ? JSON.stringify([found.by, found.handIn.challenge, found.handIn.moment])
    : JSON.stringify([found.by, found.reason, source]);

const note = (graded: HandedIn | undefined, grade: Grade): void =>
  useHandIns.setState(({ runs }) => ({
    runs: runs.map((run) => (run === graded ? { ...run, grade } : run)),
  }));

export function clearHandIns(): void {
  stop.abort();
  stop = new AbortController();
  useHandIns.setState({ runs: [] });
}
