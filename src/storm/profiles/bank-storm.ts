// Runs a bank storm, a randomized fault test in which clients move money between accounts while Regions split and move,
// and clients, stores and PD lose power at any protocol step.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { must } from '../../base/assert.ts';
import { below, between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { PD_NODE, type Micros, type NodeId } from '../../tikv/ids.ts';
import { storesOf } from '../../projections/topics/cluster/selectors.ts';
import { BankWorkload } from './bank-workload.ts';
import { HeldCommits } from './held-commits.ts';
import { profileConfigOf, type StormProfile } from './profiles.ts';
import type { StormViolation, Storm, StormKind } from '../run/storm-run.ts';
import { FaultScheduler } from '../run/fault-scheduler.ts';
import { fault, newNemesis, type Nemesis } from './nemesis.ts';
import { crash, crashInCommit, hold, pause, type FaultSteps } from '../run/fault-steps.ts';

/** The protocol steps at which a fault may be injected: transaction steps, GC and splits. */
export const TXN_STEPS = [
  'client/txn-begun',
  'mvcc/key-read',
  'txn/keys-locked',
  'txn/lock-wait-started',
  'txn/ttl-extended',
  'client/txn-prewriting',
  'client/txn-fell-back',
  'mvcc/lock-written',
  'txn/prewritten',
  'client/txn-committing',
  'mvcc/write-written',
  'txn/committed',
  'client/txn-ended',
  'client/txn-cleaning',
  'client/lock-met',
  'txn/status-checked',
  'txn/secondaries-checked',
  'txn/locks-resolved',
  'pd/safe-point-moved',
  'txn/versions-collected',
  'raftstore/region-split',
] as const;

/** The steps that faults target when clients pause mid-commit: the pauses, and what other clients do in the meantime. */
const HELD_STEPS = [
  'client/commit-held',
  'client/commit-continued',
  'client/read-ts-chosen',
  'txn/ttl-extended',
  'txn/secondaries-checked',
  'txn/locks-resolved',
  'raftstore/region-split',
] as const;

/** The RPCs that may be held back, so that they arrive too late. */
export const HELD_CALLS = [
  'kv-prewrite',
  'kv-commit',
  'kv-check-txn-status',
  'kv-rollback',
  'kv-acquire-pessimistic-lock',
];

interface Plan {
  readonly seed: number;
  readonly profile: StormProfile;
  readonly seconds: number;
}

export class BankStorm implements StormKind {
  readonly cluster: ClusterConfig;
  readonly #plan: Plan;
  readonly #nemesis: Nemesis;
  readonly #rng: Rng;
  readonly #workload: BankWorkload;
  readonly #heldCommits: HeldCommits;
  readonly #faults = new FaultScheduler();

  /** Whether to skip the replay check. It runs only for every fourth seed. */
  readonly isRunOnce: boolean;

  constructor(plan: Plan, cluster: ClusterConfig) {
    this.#plan = plan;
    this.isRunOnce = plan.seed % 4 !== 0;
    this.#nemesis = newNemesis(plan.seed, plan.profile);
    this.#rng = newRng(plan.seed, `${plan.profile} storm`);
    this.#heldCommits = new HeldCommits(plan.seed);
    const { seed, profile } = plan;
    const accounts = this.#nemesis.keys;
    this.cluster = { ...cluster, accounts };
    const habits = must(profileConfigOf(profile).habits, 'what clients do');
    this.#workload = new BankWorkload({ seed, accounts, habits, clients: cluster.clients });
  }

  readonly watch = (records: readonly JournalRecord[]): void => {
    for (const record of records) {
      this.#faults.note(record);
      this.#workload.note(record);
      this.#heldCommits.note(record);
    }
  };

  isOver({ conductor }: Storm): boolean {
    return conductor.now >= this.#plan.seconds * 1_000_000;
  }

  async act(storm: Storm): Promise<void> {
    const { conductor, world } = storm;
    const rng = this.#rng;
    const workload = this.#workload;
    const faults = this.#faults;
    if (workload.clients.length === 0) await workload.open(storm);
    await workload.work(storm);
    await this.#heldCommits.continueDue(storm, false);
    const reachedStep = await faults.advance(conductor, conductor.now + between(rng, 1, 40_000));
    if (reachedStep !== null) await this.#strike(storm, reachedStep.id.node);
    // Pick a new step for `faults.advance` to stop at. Do so often, because some steps do not occur for a long time.
    if (chance(rng, 60_000))
      faults.wanted = [pick(rng, this.#plan.profile === 'held' ? HELD_STEPS : TXN_STEPS)];
    if (below(rng, 100) < profileConfigOf(this.#plan.profile).faults)
      await conductor.give(fault(this.#nemesis, world));
    for (const { id, status } of Object.values(world.nodes))
      if (status === 'down' && !faults.isStruck(id))
        this.#endLater(conductor.now, id, { type: 'restart', node: id });
    await faults.endDue(conductor);
    storm.breaches.push(...workload.wrong.splice(0));
  }

  readonly finish = async (storm: Storm): Promise<void> => {
    await this.#workload.finish(storm);
    await this.#heldCommits.continueDue(storm, true);
  };

  afterwards(storm: Storm): Promise<readonly StormViolation[]> {
    return this.#workload.afterwards(storm);
  }

  /**
   * Kills or pauses either the node that reached the target step, or a random store or PD. A client or its RPCs may be
   * paused for longer than the lock TTL. At least half of the stores stay up.
   */
  async #strike({ conductor, world }: Storm, nodeAtStep: NodeId): Promise<void> {
    const rng = this.#rng;
    const stores = storesOf(world);
    const node = chance(rng, 700_000) ? nodeAtStep : pick(rng, [PD_NODE, ...stores]);
    const unavailable = stores.filter((id) => world.nodes[id]?.status !== 'up');
    if (stores.includes(node) && (unavailable.length + 1) * 2 > stores.length) return;
    const [begin, end = []] = pick(rng, this.#faultOptions(node, stores));
    for (const command of begin) {
      if (command.type === 'kill-at') this.#workload.trapped.add(command.node);
      if (!(await conductor.give(command)).ok) return;
    }
    for (const command of end) this.#endLater(conductor.now, node, command);
  }

  #faultOptions(node: NodeId, stores: readonly NodeId[]): readonly FaultSteps[] {
    const rng = this.#rng;
    const { profile } = this.#plan;
    const kind = pick(rng, profile === 'late' ? ['kv-prewrite', 'kv-commit'] : HELD_CALLS);
    const to = pick(rng, stores);
    // Hold calls to only one store, so that the others see the transaction continue.
    if (profile === 'late') return [hold(kind, null, to)];
    if (profile === 'garbage') return [crashInCommit(rng, pick(rng, this.#workload.clients))];
    if (!isClient(node)) return [crash(node), pause(node)];
    const heldCalls = hold(kind, node, chance(rng, 500_000) ? null : to);
    // By the time a client's step is seen here, its messages are already sent, so only `crashInCommit` stops it mid-step.
    return [crash(node), pause(node), heldCalls, crashInCommit(rng, node)];
  }

  #endLater(now: Micros, node: NodeId, command: Command): void {
    const at = now + between(this.#rng, 1, isClient(node) ? 120 : 40) * 100_000;
    this.#faults.endAt(at, node, command);
  }
}

const isClient = (node: NodeId): boolean => node.startsWith('c');
