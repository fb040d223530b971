// Words the cluster's present state as the page's headline does.

import type { Wording } from '../../projections/explanations/narrator/narration.ts';
import { narrateTraffic } from '../../projections/explanations/narrator/traffic.ts';
import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { LabCore } from '../core/lab-core.ts';

export const headlineOf = ({ world, conductor }: LabCore): Wording =>
  headlineAt(world, conductor.now);

/** Returns a function that words the present state, in the language of the time when it is called. */
export function keptHeadline({ world, conductor: { now } }: LabCore): () => Wording {
  const kept = keepWorld(world);
  return () => headlineAt(kept, now);
}

function headlineAt(world: World, now: Micros): Wording {
  const { what, then } = narrateTraffic(world, now, []);
  return { what, then };
}
