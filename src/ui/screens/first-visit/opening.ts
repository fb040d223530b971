// Provides the first screen's opening sentence and first kill command, until the narrator and the tour have loaded.

import { isAlive, leaderOf, storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import { sameDataHeadline } from '../../../projections/explanations/narrator/same-data.ts';
import type { World } from '../../../projections/state/world.ts';
import { missingVoterSentence } from '../../../projections/topics/status/outage-words.ts';
import type { Command } from '../../../sim/command.ts';

export interface FirstScreenIntro {
  readonly head: string;
  readonly kill: Command | null;
}

/** Returns the headline and the command that kills the leader. Once the cluster has changed, there is no command. */
export function openingOf(world: World): FirstScreenIntro {
  const stores = storesOf(world);
  const down = stores.filter((store) => !isAlive(world, store));
  const [only, other] = mapRegions(world);
  const node = only && leaderOf(world, only.id)?.store;
  if (node === undefined || other !== undefined || world.timeline.faults.length > 0)
    return { head: down.length === 0 ? '' : missingVoterSentence(world, down), kill: null };
  const head = only?.stores.length === stores.length ? sameDataHeadline(stores.length) : '';
  return { head, kill: { type: 'kill', node } };
}
