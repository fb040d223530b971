// The loss of a majority in a mixed storm. Stores die for good in the middle of it, and the administrator tries to
// recover while the other faults go on. Once they have ended, recovery has to succeed.

import { between, luck, newRng, pick, type Rng } from '../base/rng.ts';
import { leaderOf, storesOf } from '../projections/facts/questions.ts';
import { isRecovering } from '../projections/state/recovery.ts';
import type { World } from '../projections/state/world.ts';
import type { Command } from '../sim/command.ts';
import { storeNode, type Micros, type NodeId } from '../tikv/ids.ts';
import type { Breach, Storm } from './storm-run.ts';
import { joining } from './swarm-actions.ts';

/** A survivor may turn out to be a removed replica, which only the next attempt knows. */
const ATTEMPTS_MAX = 4;

export class Disaster {
  readonly #rng: Rng;
  /** The storm's list of stores that stay down. */
  readonly #lost: NodeId[];
  #dueAt: Micros;
  hasStruck = false;
  /** A recovery has lost a part of a transaction, so the bank's total proves nothing anymore. */
  hasTorn = false;

  constructor(seed: number, lost: NodeId[]) {
    this.#rng = newRng(seed, 'disaster');
    this.#lost = lost;
    this.#dueAt = between(this.#rng, 3_500_000, 9_000_000);
  }

  async act({ conductor, world }: Storm): Promise<void> {
    this.#look(world);
    if (conductor.now < this.#dueAt) return;
    this.#dueAt = conductor.now + between(this.#rng, 500_000, 3_500_000);
    if (this.hasStruck) return void (await conductor.give(this.#recover(world)));
    this.hasStruck = true;
    const { region } = pick(this.#rng, Object.values(world.regions));
    const voters = region.peers
      .filter(({ role }) => role !== 'Learner')
      .map(({ storeId }) => storeNode(storeId));
    // The replica that is furthest behind has most to lose.
    const applied = (node: NodeId) => world.replicas[node]?.[region.id]?.applied ?? 0;
    const spared = luck(this.#rng, 100_000) ? 0 : Math.floor(voters.length / 2);
    const doomed = voters.toSorted((a, b) => applied(a) - applied(b)).slice(spared);
    this.#lost.push(...doomed.filter((node) => !this.#lost.includes(node)));
    for (const node of doomed) await conductor.give({ type: 'kill', node });
    if (storesOf(world).every((node) => this.#lost.includes(node)))
      await conductor.give(joining(world));
  }

  #look({ recovery: { run } }: World): void {
    this.hasTorn ||=
      run !== null &&
      (run.lost.some(({ content }) => content.type === 'txn') ||
        run.stages.some(({ stage }) => stage === 'CreateEmptyRegion'));
  }

  #recover({ nodes, pd }: World): Command {
    const lost = this.#lost.map((node) => nodes[node]?.number ?? 0);
    // PD refuses the whole command for one store that it does not list.
    const stores = lost.filter((id) => Object.values(pd.stores).some((store) => store.id === id));
    return { type: 'pd', request: { type: 'remove-failed-stores', stores, timeout: 15_000_000 } };
  }

  /** Recovers in the calm, until every Region has a leader. Null, or what is stuck. */
  async recover(storm: Storm): Promise<Breach | null> {
    const { conductor, world } = storm;
    const isLed = () =>
      Object.values(world.regions).every(({ region }) => leaderOf(world, region.id) !== null);
    const waitForEnd = async () => {
      await conductor.advance(conductor.now + 500_000);
      await storm.settle('', () => !isRecovering(world.recovery));
      this.#look(world);
    };
    await waitForEnd();
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      await conductor.give(this.#recover(world));
      await waitForEnd();
      await conductor.advance(conductor.now + 4_000_000);
      if (world.recovery.run?.stages.at(-1)?.stage === 'Finished' && isLed()) return null;
    }
    const why = world.recovery.run?.stages.at(-1)?.error ?? 'a Region has no leader';
    return `progress:recovery: after ${ATTEMPTS_MAX} attempts, ${why}`;
  }
}
