// The administrator of a mixed storm that drew `merges`. It splits and merges Regions all the time, because a fault shows
// something only in the fraction of a second that a merge takes.

import { between, luck, newRng, pick, type Rng } from '../base/rng.ts';
import { leaderOf } from '../projections/facts/questions.ts';
import type { Command } from '../sim/command.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { Micros, RegionId } from '../tikv/ids.ts';
import { boundOf } from '../tikv/raftstore/key-space.ts';
import type { Step } from './storm-strikes.ts';
import { BLOWS, type Scene } from './swarm-actions.ts';

/** The storm strikes right after these. */
export const MERGE_STEPS: readonly Step[] = [
  'raftstore/order-received',
  'raftstore/admin-proposed',
  'raftstore/merge-prepared',
  'raftstore/merge-catching-up',
  'raftstore/region-merged',
];

export class Merges {
  readonly #rng: Rng;
  #nextAt: Micros = 0;
  /** The target of a merge that has just been proposed. */
  #target: RegionId | null = null;

  constructor(seed: number) {
    this.#rng = newRng(seed, 'merges');
  }

  note({ event }: JournalRecord): void {
    if (event.type === 'raftstore/admin-proposed' && event.command === 'prepare-merge')
      this.#target = Number(event.detail.replace(/\D/g, ''));
  }

  /** What to give now. */
  due(now: Micros, sceneOf: () => Scene): readonly Command[] {
    const [rng, target] = [this.#rng, this.#target];
    this.#target = null;
    if (target !== null && luck(rng, 250_000)) return changeOf({ ...sceneOf(), rng }, target);
    if (now < this.#nextAt) return [];
    this.#nextAt = now + between(rng, 200_000, 900_000);
    const scene = { ...sceneOf(), rng };
    const isFew = Object.keys(scene.world.regions).length <= between(rng, 1, 3);
    return BLOWS[isFew ? 'splits' : 'merges'](scene)[0];
  }
}

/** Splits the target behind PD's back, which races with CommitMerge. */
function changeOf({ world, rng, keys, spaces, store }: Scene, region: RegionId): Command[] {
  const space = pick(rng, spaces);
  const bounds = keys.map((key) => boundOf(space, key)).filter(() => luck(rng, 500_000));
  if (bounds.length === 0) return [];
  const node = leaderOf(world, region)?.store ?? store;
  return [
    { type: 'admin', node, region, request: { type: 'split', policy: 'usekey', keys: bounds } },
  ];
}
