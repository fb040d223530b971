// Narrates what came of a change to one of Tune's controls.

import type { Micros } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { hasLoad } from '../../topics/cluster/selectors.ts';
import { missingStores } from './cluster-problems.ts';
import type { Narration } from './narration.ts';
import { lastChange, OUTCOME_TIME, type TuneChange, type TuneStory } from './tune-change.ts';
import { regionSizeStory } from './tuned-region-size.ts';
import { replicasStory } from './tuned-replicas.ts';
import { delayStory, timeoutStory } from './tuned-timing.ts';
import { narrateToppling } from './toppling.ts';

type Teller = (world: World, at: Micros, change: TuneChange) => TuneStory | null;

const STORIES: Readonly<Record<TuneChange['control'], Teller>> = {
  replicas: replicasStory,
  delay: delayStory,
  timeout: timeoutStory,
  'region-size': regionSizeStory,
};

/** Returns null if Tune has nothing to say, or if the user has moved on to something else. */
export function narrateTuning(world: World, at: Micros): Narration | null {
  const toppling = narrateToppling(world, at);
  if (toppling !== null) return toppling;
  const change = lastChange(world);
  // The write that follows a new delay is what measures it.
  if (change === null || (change.isFollowed && change.control !== 'delay')) return null;
  const story = STORIES[change.control](world, at, change);
  if (story === null) return null;
  // An outcome stays for good only where nothing else will happen.
  const hasNews = hasLoad(world) || missingStores(world).length > 0;
  return hasNews && at >= story.settledAt + OUTCOME_TIME ? null : story.narration;
}
