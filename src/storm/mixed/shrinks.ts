// Removes voters until a Region has only one, killing leaders in the middle of these changes. Randomized fault tests
// would not otherwise get there: their other membership changes keep two voters, and PD repairs Regions quickly.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { Storm } from '../run/storm-run.ts';

/**
 * How far a change gets before the leader is killed. `commit` is listed twice, because between commit and apply, the
 * followers may know more than the leader has persisted.
 */
const STAGES = ['appended', 'commit', 'commit', 'applied'] as const;

/** The longest pause between two membership changes. It is short so that the changes outpace PD's repairs. */
const PAUSE_MAX: Micros = 500_000;

interface KillTarget {
  readonly node: NodeId;
  readonly region: RegionId;
  readonly stage: (typeof STAGES)[number];
  /** The leader's last index before the change. */
  readonly after: number;
}

export class RegionShrinker {
  readonly #rng: Rng;
  #target: KillTarget | null = null;
  #nextAt: Micros = 0;

  constructor(seed: number) {
    this.#rng = newRng(seed, 'swarm shrinks');
  }

  /** Checks whether the leader has reached the stage at which it should lose power, so the simulation can pause there. */
  isDue(world: World): boolean {
    if (this.#target === null) return false;
    const { node, region, stage, after } = this.#target;
    const replica = world.replicas[node]?.[region];
    if (replica === undefined) return false;
    return (stage === 'appended' ? replica.log.lastIndex : replica[stage]) > after;
  }

  /** Kills the leader if it is time, or else starts the next change. The test driver restarts the store later. */
  async act(storm: Storm): Promise<void> {
    const { conductor, world } = storm;
    if (this.#target !== null && this.isDue(world)) {
      await conductor.give({ type: 'kill', node: this.#target.node });
      this.#target = null;
    } else if (conductor.now >= this.#nextAt) {
      this.#nextAt = conductor.now + between(this.#rng, PAUSE_MAX / 2, PAUSE_MAX);
      this.#target = await this.#shrink(storm);
    }
  }

  /** Removes or demotes a follower in the Region with the fewest followers. Returns when to kill the leader, or null. */
  async #shrink({ conductor, world }: Storm): Promise<KillTarget | null> {
    const rng = this.#rng;
    const [smallest] = Object.values(world.regions)
      .flatMap(({ region: { id: region, peers } }) => {
        const leader = leaderOf(world, region);
        const followers = peers.filter(
          ({ role, storeId }) => role === 'Voter' && storeNode(storeId) !== leader?.store,
        );
        return leader === null || followers.length === 0 ? [] : [{ region, leader, followers }];
      })
      .toSorted((a, b) => a.followers.length - b.followers.length);
    if (smallest === undefined) return null;
    const { region, leader, followers } = smallest;
    const node = leader.store;
    const after = leader.log.lastIndex;
    const change = {
      do: chance(rng, 700_000) ? 'remove-peer' : 'demote',
      store: pick(rng, followers).storeId,
    } as const;
    const request = { type: 'change-peer', changes: [change] } as const;
    await conductor.give({ type: 'admin', node, region, request });
    // Only rarely kill the leader before the last follower is removed. Elections take seconds, so frequent kills would
    // keep the Region from shrinking.
    const shouldKill = chance(rng, followers.length === 1 ? 800_000 : 150_000);
    return shouldKill ? { node, region, stage: pick(rng, STAGES), after } : null;
  }
}
