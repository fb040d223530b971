// Replaces all the other stores while one store is down, during a randomized fault test. When that store returns, none of
// its former peers is left to tell it what happened to its Regions.

import { newRng, pick } from '../../base/rng.ts';
import { storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { isTombstone } from '../run/progress.ts';
import type { Storm } from '../run/storm-run.ts';
import type { FaultScheduler } from '../run/fault-scheduler.ts';
import { joining } from './actions.ts';
import { isNeeded } from './recovery-phase.ts';

/** When the replacement starts. By then, earlier actions have created a few Regions. */
const BEGINS_AT = 5_000_000;
const NEW_STORES = 3;

export class StoreReplacement {
  readonly #seed: number;
  /** The old stores that are still running. Null until the replacement has begun. */
  #leaving: readonly NodeId[] | null = null;

  constructor(seed: number) {
    this.#seed = seed;
  }

  async act(storm: Storm, faults: FaultScheduler): Promise<void> {
    const { conductor, world } = storm;
    if (conductor.now < BEGINS_AT) return;
    this.#leaving ??= await this.#begin(storm, faults);
    const isEmpty = (node: NodeId) => isTombstone(world, node) && !isNeeded(world, node);
    const node = this.#leaving.find(isEmpty);
    if (node !== undefined) {
      this.#leaving = this.#leaving.filter((other) => other !== node);
      await conductor.give({ type: 'destroy', node });
    }
    // PD refuses to delete a store until enough new ones have registered.
    const serving = Object.values(world.pd.stores).filter(({ state }) => state === 'Up');
    const next = serving.find(({ node: each }) => this.#leaving?.includes(each));
    if (next !== undefined && serving.length > (world.pd.maxReplicas ?? 0))
      await storm.askPd({ type: 'delete-store', store: next.id });
  }

  async #begin({ conductor, world }: Storm, faults: FaultScheduler): Promise<NodeId[]> {
    const stores = storesOf(world);
    const node = pick(newRng(this.#seed, 'replacement'), stores);
    await conductor.give({ type: 'kill', node });
    faults.endAt(Infinity, node, { type: 'restart', node });
    for (let i = 0; i < NEW_STORES; i++) await conductor.give(joining(world));
    return stores.filter((other) => other !== node);
  }
}
