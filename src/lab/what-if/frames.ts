// Captures both histories of a “What if” comparison as sequences of cluster snapshots, so that the page can animate
// them without processing the journal.

import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { World } from '../../projections/state/world.ts';
import { hasLoad } from '../../projections/topics/cluster/selectors.ts';
import type { Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { WhatIfChange } from '../verbs/verb.ts';
import { forkOf } from './change.ts';
import type { HistoryOutcome } from './outcome.ts';
import { whatIf, type WhatIfComparison, type WhatIfSide, type WhatIfOptions } from './what-if.ts';

export interface WorldFrame {
  readonly at: Micros;
  readonly world: World;
}

/** Snapshots of one history, from shortly before the two diverge to the end of the run. */
export type HistoryFrames = Pick<HistoryOutcome, 'world' | 'operations'> & {
  readonly frames: readonly WorldFrame[];
};

export type PlayableWhatIf = WhatIfComparison &
  Readonly<Record<WhatIfSide, HistoryFrames>> & {
    /** The recording of the changed history. */
    readonly recording: Recording;
  };

/** How long before the histories diverge the frames begin. */
const LEAD: Micros = 1_000_000;
const SHORTEST_STEP: Micros = 10_000;

/** Returns the interval between frames. To limit memory use, it grows with cluster size and time since the divergence. */
function stepAt(at: Micros, fork: Micros, world: World): Micros {
  const regions = Object.keys(world.regions).length;
  const coarseness = Math.min(20, 1 + regions / 10 + (hasLoad(world) ? 2 : 0));
  return Math.round(Math.max(SHORTEST_STEP, (at - fork) / 100) * coarseness);
}

export async function playableWhatIf(
  recording: Recording,
  change: WhatIfChange,
  options: Pick<WhatIfOptions, 'perspective' | 'onProgress'> = {},
): Promise<PlayableWhatIf> {
  const fork = forkOf(recording, change);
  const from = Math.max(0, fork - LEAD);
  const frames: Record<WhatIfSide, WorldFrame[]> = { yours: [], other: [] };
  const due = { yours: from, other: from };
  const { yours, other, ...compared } = await whatIf(recording, change, {
    ...options,
    onRecord(side, { at }, world) {
      if (at <= due[side]) return;
      frames[side].push({ at: Math.max(from, world.at), world: keepWorld(world) });
      // Always capture a frame exactly where the histories diverge, so that the change does not appear late.
      const next = Math.max(at, due[side] + stepAt(at, fork, world));
      due[side] = due[side] < fork ? Math.max(at, Math.min(next, fork)) : next;
    },
  });
  const withFrames = (side: WhatIfSide, { world, operations }: HistoryOutcome): HistoryFrames => ({
    world,
    operations,
    frames: [...frames[side], { at: Math.max(from, world.at), world }],
  });
  return {
    ...compared,
    yours: withFrames('yours', yours),
    other: withFrames('other', other),
    recording: other.rebased.recording,
  };
}
