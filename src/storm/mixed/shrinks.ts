// Removes voters until a Region has only one, killing leaders in the middle of these changes. A storm's other membership
// changes keep at least two voters, and PD repairs a Region long before random faults would shrink it that far.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { Storm } from '../run/storm-run.ts';

/** How far the leader gets with a change before losing power. Between the last two, other peers may know more than its disk. */
const STAGES = ['appended', 'commit', 'commit', 'applied'] as const;

/** The longest time between two changes. They have to come faster than PD's repairs. */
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
  #aim: KillTarget | null = null;
  #nextAt: Micros = 0;

  constructor(seed: number) {
    this.#rng = newRng(seed, 'swarm shrinks');
  }

  /** Whether the leader has just reached the stage at which it is to lose power. Time has to stop there. */
  isDue(world: World): boolean {
    if (this.#aim === null) return false;
    const { node, region, stage, after } = this.#aim;
    const replica = world.replicas[node]?.[region];
    if (replica === undefined) return false;
    return (stage === 'appended' ? replica.log.lastIndex : replica[stage]) > after;
  }

  /** Kills the leader if that is due, or else begins the next change. The storm restarts the store as it does any other. */
  async act(storm: Storm): Promise<void> {
    const { conductor, world } = storm;
    if (this.#aim !== null && this.isDue(world)) {
      await conductor.give({ type: 'kill', node: this.#aim.node });
      this.#aim = null;
    } else if (conductor.now >= this.#nextAt) {
      this.#nextAt = conductor.now + between(this.#rng, PAUSE_MAX / 2, PAUSE_MAX);
      this.#aim = await this.#shrink(storm);
    }
  }

  /** Removes or demotes a follower of the Region that has the fewest left. Returns null if the leader is spared. */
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
    // An election takes seconds, so a Region whose leader died at every step would seldom get small.
    const shouldKill = chance(rng, followers.length === 1 ? 800_000 : 150_000);
    return shouldKill ? { node, region, stage: pick(rng, STAGES), after } : null;
  }
}
