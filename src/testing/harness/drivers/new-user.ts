// Simulates a new user's first session without a page: the initial cluster, and the tour's button.

import { dialectOf, MEANINGS, type Meanings } from '../../../lab/dialects/meanings.ts';
import { must } from '../../../base/assert.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { firstWrites } from '../../../lab/sample-data/sample-writes.ts';
import { startInMemory, type InMemory } from '../../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { Histories } from '../../../lab/histories/histories.ts';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import { type Tour, tourOf } from '../../../projections/explanations/actions/tour.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { keysIn } from '../../../projections/pictures/cluster/replica-keys.ts';
import { replayOn } from '../../../sim/replay.ts';

/** Starts the cluster that a new user sees, with the sample keys written. */
export async function firstVisit(
  seed: number,
  onRecords: InMemory['onRecords'] = () => undefined,
  meanings: Meanings = MEANINGS.current,
): Promise<ClusterLab> {
  const dialect = dialectOf(meanings, { isTransactional: true });
  const lab = await startInMemory({
    seed,
    cluster: { settings: meanings.pageSettings },
    dialect,
    onRecords,
  });
  await replayOn(lab.conductor, await firstWrites(lab.conductor.recording(), dialect), {});
  return lab;
}

export const tourNow = ({ world, conductor }: ClusterLab): Tour =>
  tourOf(world, narrate(world, conductor.now).pace === 'rest');

/** Presses the guided tour's next button. Returns null if the current step issues no command. */
export async function pressNext(lab: ClusterLab): Promise<RunAnswer | null> {
  const { step } = tourNow(lab);
  if (step.type === 'command') return lab.give(step.command);
  return step.type === 'try' ? lab.run(printTry(step.request)) : null;
}

/** Undoes the newest action, as the page's Undo does. */
export const undoNewest = ({ histories }: ClusterLab): ReturnType<Histories['undo']> =>
  must(histories instanceof Histories ? histories : null, 'histories').undo();

/** The keys in the order in which the picture draws them, including those that only a dead store has. */
export const drawnKeys = ({ world }: ClusterLab): string[] =>
  keysIn(world, { startKey: '', endKey: '' }).map(({ key }) => key);
