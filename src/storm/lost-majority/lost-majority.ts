// A storm (randomized fault test) that loses a majority at the worst moment: during a merge, replica move, split or
// commit, with a survivor that has fallen behind. The administrator gets one recovery attempt, and usually adds stores
// afterward. It is kept short, because its bugs show up in only a few of thousands of seeds.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { leaderOf, storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import { PD_NODE, storeNode, type Micros, type NodeId, type StoreId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { areAdjacent } from '../../tikv/raftstore/merge.ts';
import { canElect } from '../../tikv/raftstore/recovery.ts';
import { peerOn, regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import { KEYS, LossClients, RAW_CLIENT, TXN_CLIENTS } from './clients.ts';
import { drawLoss, settingsFor, type LossFeature, type LossPlan, type LossMoment } from './plan.ts';
import {
  areDisconnected,
  removalNoticeHolds,
  planWith,
  playStagedLoss,
  releaseRemovalNotices,
  STAGED_LOSS_STORES,
  type StagedLoss,
} from './staged-losses.ts';
import { operationsLeft, servingStores } from '../run/progress.ts';
import {
  certainForecast,
  leftoversOnDisks,
  placementProblems,
  projectionProblems,
  takeForecast,
  recoveryProblem,
  resolvedFinalState,
  unservedKeys,
} from '../recovery/postconditions.ts';
import { RecoveryLedger } from '../recovery/ledger.ts';
import {
  forecastProblems,
  type ForecastSnapshot,
  type RecoveryEvidence,
} from '../recovery/oracle.ts';
import { Storm, type StormViolation, type StormResult } from '../run/storm-run.ts';
import type { ProtocolStep } from '../run/fault-scheduler.ts';
import { joining } from '../mixed/actions.ts';

/** The protocol steps of each operation. The survivor falls behind at one step, and the majority fails at a later one. */
const STEPS: Readonly<Record<LossMoment, readonly ProtocolStep[]>> = {
  merge: [
    'raftstore/admin-proposed',
    'raftstore/merge-prepared',
    'raftstore/merge-catching-up',
    'raftstore/region-merged',
  ],
  move: [
    'raftstore/admin-proposed',
    'raftstore/region-changed',
    'raftstore/snapshot-installed',
    'raftstore/peer-destroyed',
  ],
  split: ['raftstore/split-asked', 'raftstore/admin-proposed', 'raftstore/region-split'],
  commit: ['client/txn-prewriting', 'txn/prewritten', 'client/txn-committing', 'client/txn-ended'],
};

/** The approximate number of steps that each operation takes with three replicas. */
const STEP_COUNTS: Readonly<Record<LossMoment, number>> = {
  merge: 9,
  move: 18,
  split: 5,
  commit: 14,
};

/** The interval between the clients' turns. */
const ROUND: Micros = 40_000;
/**
 * How long the cluster has to settle. This is longer than both the clients' retry period and the delay before a replica
 * asks PD whether it is still a member.
 */
const SETTLE_TIMEOUT: Micros = 45_000_000;
const RECORDS_MAX = 300_000;
/** Only one run in this many is checked by replaying it, because a replay doubles the cost. */
const REPLAYED_ONE_IN = 20;

export interface LossOptions {
  readonly seed: number;
  readonly stores?: number | undefined;
  readonly broken?: readonly string[];
  /** A scripted failure to use instead of the timing and lag drawn from the seed. */
  readonly stagedLoss?: StagedLoss | undefined;
  /** Overrides the plan generated from the seed. */
  readonly plan?: LossPlan;
  /** Skips replaying the recording. */
  readonly isRunOnce?: boolean;
  /** Called with the evidence used to check the recovery, if the test gets that far. */
  readonly onEvidence?: (evidence: RecoveryEvidence) => void;
}

export async function runLostMajority(options: LossOptions): Promise<StormResult> {
  const { seed, stores, broken = [], isRunOnce = seed % REPLAYED_ONE_IN !== 0 } = options;
  const { stagedLoss: staged } = options;
  const plan =
    staged === undefined
      ? (options.plan ?? drawLoss(seed, stores))
      : planWith(staged, drawLoss(seed, STAGED_LOSS_STORES));
  const ledger = new RecoveryLedger();
  const steps = { taken: 0 };
  const watch = (records: readonly JournalRecord[]): void => {
    for (const record of records) {
      ledger.note(record);
      if (STEPS[plan.moment].includes(record.event.type)) steps.taken += 1;
    }
  };
  const cluster = { stores: plan.stores, clients: 3, settings: settingsFor(plan) };
  const config = broken.length > 0 ? { ...cluster, broken } : cluster;
  const storm = await Storm.start(seed, config, watch);
  storm.recordsMax = RECORDS_MAX;
  const loss = new LostMajority(storm, seed, plan, steps);
  await loss.prepare();
  const failed = await (staged === undefined ? loss.strike() : loss.stage(staged));
  await loss.waitForPd(failed);
  const since = storm.conductor.now;
  const forecast = await loss.recover(failed);
  const stuck = await recoveryProblem(storm, since);
  const found = stuck === null ? await loss.judge(ledger, forecast, options.onEvidence) : [stuck];
  return storm.buildResult(found, isRunOnce);
}

class LostMajority {
  readonly #storm: Storm;
  readonly #plan: LossPlan;
  /** Counts the protocol steps taken so far for the kind of operation that the failure will interrupt. */
  readonly #steps: { readonly taken: number };
  readonly #rng: Rng;
  readonly #clients: LossClients;
  readonly #space: KeySpace;
  /** The storm targets the Region that contains this key. */
  readonly #key: string;
  /** The stores that fall behind, and then survive. */
  #survivors: readonly StoreId[] = [];
  /** The number of remaining splits, merges or moves. Each starts when PD has finished the previous one. */
  #changesLeft = 0;
  #changedAt: Micros = 0;

  constructor(storm: Storm, seed: number, plan: LossPlan, steps: { readonly taken: number }) {
    this.#storm = storm;
    this.#plan = plan;
    this.#steps = steps;
    this.#rng = newRng(seed, 'lost majority storm');
    this.#clients = new LossClients(seed, plan.modes);
    this.#space = plan.modes.length > 0 ? 'txn' : 'raw';
    this.#key = pick(this.#rng, KEYS);
  }

  #has(name: LossFeature): boolean {
    return this.#plan.features.includes(name);
  }

  #give(...commands: readonly Command[]): Promise<void> {
    return this.#storm.giveAll(commands);
  }

  #regions(): Region[] {
    return Object.values(this.#storm.world.regions).map(({ region }) => region);
  }

  #targetRegion(): Region {
    const regions = this.#regions();
    const bound = boundOf(this.#space, this.#key);
    return regions.find((region) => regionHolds(region, bound)) ?? pick(this.#rng, regions);
  }

  #leader(): NodeId | null {
    return leaderOf(this.#storm.world, this.#targetRegion().id)?.store ?? null;
  }

  #misplaced(): StormViolation[] {
    return placementProblems(this.#storm.world, this.#plan.replicas, Number(this.#has('learner')));
  }

  #isPdIdle(): boolean {
    return Object.keys(this.#storm.world.pd.operators).length === 0;
  }

  /** Runs the clients until time is up or `isDue` returns true. `stopsAtOnce` checks `isDue` after every input. */
  async #runClients(micros: Micros, isDue = () => false, stopsAtOnce = false): Promise<void> {
    const storm = this.#storm;
    const { conductor } = storm;
    const end = conductor.now + micros;
    while (conductor.now < end && !isDue() && !storm.isCutOff) {
      await this.#clients.work(storm);
      await this.#startNextChange();
      await conductor.advance(
        Math.min(end, conductor.now + ROUND),
        stopsAtOnce ? isDue : undefined,
      );
    }
  }

  #runForSteps(count: number, within: Micros): Promise<void> {
    const due = this.#steps.taken + count;
    return this.#runClients(within, () => this.#steps.taken >= due, true);
  }

  // ---- before the loss -----------------------------------------------------------------------------------------

  /** Makes a few Regions, spreads their leaders and replicas, and writes some data. */
  async prepare(): Promise<void> {
    const { world } = this.#storm;
    const { moment, replicas, stores } = this.#plan;
    const rng = this.#rng;
    const isReady = () =>
      Object.keys(world.pd.regions).length === this.#regions().length &&
      this.#isPdIdle() &&
      this.#misplaced().length === 0;
    const askAndWait = async (request: PdCommand): Promise<void> => {
      await this.#storm.askPd(request);
      await this.#runClients(8_000_000, isReady);
    };
    this.#clients.mayBegin = false;
    await this.#runClients(8_000_000, () => Object.keys(world.pd.regions).length > 0);
    if (this.#has('learner')) {
      const rules = [
        { role: 'voter', count: replicas, constraints: [] },
        { role: 'learner', count: 1, constraints: [] },
      ] as const;
      await askAndWait({
        type: 'set-rules',
        group: 'g',
        rules,
        from: null,
        to: null,
        space: 'raw',
      });
    }
    const splits = between(rng, moment === 'merge' || moment === 'commit' ? 1 : 0, 2);
    if (splits > 0) await askAndWait(this.#splitCommand(splits));
    for (const region of this.#regions()) {
      const store = pick(rng, region.peers).storeId;
      if (stores > replicas && chance(rng, 300_000)) await askAndWait(this.#moveCommand(region));
      else if (chance(rng, 400_000))
        await askAndWait({ type: 'transfer-leader', region: region.id, store });
    }
    this.#clients.mayBegin = true;
    await this.#runClients(between(rng, 300_000, 900_000));
  }

  #splitCommand(count: number): PdCommand {
    const keys = Array.from({ length: count }, () => pick(this.#rng, KEYS.slice(1)));
    const sorted = [...new Set(keys)].toSorted();
    const space = this.#space;
    return { type: 'split-region', region: null, policy: 'usekey', keys: sorted, space };
  }

  #moveCommand(region: Region): PdCommand {
    const rng = this.#rng;
    const { id, peers } = region;
    const free = servingStores(this.#storm.world).filter((store) => !peerOn(region, store));
    const behind = peers.filter(({ storeId }) => this.#survivors.includes(storeId));
    const from = pick(rng, behind.length > 0 && chance(rng, 600_000) ? behind : peers).storeId;
    if (free.length === 0 || chance(rng, 200_000))
      return { type: 'remove-peer', region: id, store: from };
    return { type: 'transfer-peer', region: id, from, to: pick(rng, free) };
  }

  #changeCommand(moment: LossMoment): PdCommand {
    const region = this.#targetRegion();
    const neighbors = this.#regions().filter((other) => areAdjacent(region, other));
    if (moment === 'move') return this.#moveCommand(region);
    if (moment !== 'merge' || neighbors.length === 0) return this.#splitCommand(1);
    const { id: other } = pick(this.#rng, neighbors);
    return chance(this.#rng, 500_000)
      ? { type: 'merge-region', region: region.id, target: other }
      : { type: 'merge-region', region: other, target: region.id };
  }

  async #startNextChange(): Promise<void> {
    const { now } = this.#storm.conductor;
    if (this.#changesLeft === 0 || !this.#isPdIdle() || now < this.#changedAt + 200_000) return;
    const isFirst = this.#changedAt === 0;
    this.#changesLeft -= 1;
    this.#changedAt = now;
    const other = pick<LossMoment>(this.#rng, ['merge', 'move', 'split']);
    const moment = isFirst || chance(this.#rng, 500_000) ? this.#plan.moment : other;
    await this.#storm.askPd(this.#changeCommand(moment));
  }

  // ---- the loss ------------------------------------------------------------------------------------------------

  /** Destroys a majority, and returns those stores. `FEATURES` in plan.ts explains the optional complications. */
  async strike(): Promise<StoreId[]> {
    const { moment } = this.#plan;
    const rng = this.#rng;
    const steps = STEP_COUNTS[moment];
    this.#chooseSurvivors();
    const changes = moment === 'commit' ? 0 : pick(rng, [1, 1, 1, 2, 2, 3]);
    this.#changesLeft = changes;
    await this.#runForSteps(chance(rng, 300_000) ? 0 : between(rng, 1, steps >> 1), 1_500_000);
    await this.#runClients(pick(rng, [0, 0, between(rng, 1, 80_000)]));
    await this.#give(...this.#lagCommands(), ...this.#clientFaults());
    if (this.#has('gc') && this.#space === 'txn') await this.#collectGarbage();
    await this.#runForSteps(between(rng, 1, steps * Math.max(1, changes)), 3_000_000);
    await this.#runClients(pick(rng, [0, 0, between(rng, 1, 120_000), between(rng, 1, 1_500_000)]));
    if (this.#has('far-behind')) await this.#changeMore();
    if (this.#has('healed-first')) {
      await this.#heal(chance(rng, 500_000) ? this.#leader() : null);
      await this.#runClients(between(rng, 20_000, pick(rng, [150_000, 1_500_000])));
    }
    this.#clients.holdsCommits = chance(rng, 300_000);
    this.#changesLeft = 0;
    const restarts = this.#has('applied-ahead') ? await this.#applyAhead() : [];
    const mustFailNow = this.#has('change-in-tail') && (await this.#leaveChangeInTail());
    const failed = this.#chooseDoomed();
    if (this.#has('late-messages') && !mustFailNow) await this.#delayMessages(failed);
    for (const id of failed) await this.#give({ type: 'destroy', node: storeNode(id) });
    await this.#give(...restarts);
    await this.#runClients(between(rng, 0, 200_000));
    return failed;
  }

  /** Lets PD finish a few more changes of any kind, most of them moves. */
  async #changeMore(): Promise<void> {
    const rng = this.#rng;
    this.#changesLeft = 0;
    for (let left = between(rng, 2, 4); left > 0; left--) {
      const moment = pick<LossMoment>(rng, ['move', 'move', 'move', 'split', 'merge']);
      await this.#storm.askPd(this.#changeCommand(moment));
      await this.#runClients(150_000);
      await this.#runClients(2_000_000, () => this.#isPdIdle());
    }
  }

  /**
   * Slows the leader's disk so that it applies entries before they are durable, then kills it and makes it a survivor.
   * Returns the command that restarts it.
   */
  async #applyAhead(): Promise<Command[]> {
    const node = this.#leader();
    if (node === null) return [];
    await this.#give({ type: 'disk', node, fault: { type: 'slow', by: 3_000_000 } });
    await this.#runClients(between(this.#rng, 700_000, 1_200_000));
    await this.#give({ type: 'kill', node }, { type: 'disk', node, fault: { type: 'none' } });
    this.#survivors = [...this.#survivors, this.#storm.world.nodes[node]?.number ?? 0];
    return [{ type: 'restart', node }];
  }

  /** Picks as survivor a follower that has stored a membership change but not applied it. Returns false if there is none. */
  async #leaveChangeInTail(): Promise<boolean> {
    const { world } = this.#storm;
    const { id } = this.#targetRegion();
    const storesWithChange = (): StoreId[] =>
      servingStores(world).filter((store) => {
        const replica = world.replicas[storeNode(store)]?.[id];
        const last = replica?.log.entries.at(-1);
        if (replica === undefined || last === undefined || replica.role === 'leader') return false;
        const isChange = last.content.type === 'admin' && last.content.command === 'change-peer';
        return isChange && last.index > replica.commit;
      });
    await this.#storm.askPd(this.#moveCommand(this.#targetRegion()));
    await this.#runClients(pick(this.#rng, [0, between(this.#rng, 1, 1_200_000)]));
    await this.#runClients(1_000_000, () => storesWithChange().length > 0, true);
    if (storesWithChange().length === 0) return false;
    this.#survivors = [...this.#survivors, pick(this.#rng, storesWithChange())];
    return true;
  }

  /** Lets the stores that are about to fail run a little longer, while holding back their messages to the survivors. */
  async #delayMessages(failed: readonly StoreId[]): Promise<void> {
    const others = servingStores(this.#storm.world).filter((id) => !failed.includes(id));
    for (const from of failed.map(storeNode)) {
      await this.#give({ type: 'hold-kind', kind: 'region-heartbeat', from, to: null });
      for (const to of others.map(storeNode))
        await this.#give({ type: 'hold-kind', kind: null, from, to });
    }
    await this.#give({ type: 'heal', node: null });
    await this.#runClients(between(this.#rng, 300_000, 2_200_000));
  }

  /** Destroys a majority like `strike`, but follows a script instead of random timing. */
  stage(staged: StagedLoss): Promise<StoreId[]> {
    return playStagedLoss(staged, {
      storm: this.#storm,
      rng: this.#rng,
      region: () => this.#targetRegion(),
      runClients: (micros, isDue, isExact) => this.#runClients(micros, isDue, isExact),
      split: () => this.#splitCommand(1),
    });
  }

  /** Chooses the survivors: a minority of the Region's voters, and often its learners. */
  #chooseSurvivors(): void {
    const rng = this.#rng;
    const { peers } = this.#targetRegion();
    const leader = this.#leader();
    const voters = peers.filter(({ role }) => role !== 'Learner').map(({ storeId }) => storeId);
    const leading = voters.filter((id) => storeNode(id) === leader);
    const following = voters.filter((id) => storeNode(id) !== leader);
    const candidates = following.length === 0 ? voters : following;
    const isAhead = this.#plan.lag === 'ahead' && leading.length > 0;
    const first = pick(rng, isAhead ? leading : candidates);
    const second = voters.length >= 5 && chance(rng, 700_000) ? [pick(rng, voters)] : [];
    const learners = peers
      .filter(({ role }) => role === 'Learner' && chance(rng, 600_000))
      .map(({ storeId }) => storeId);
    this.#survivors = [...new Set([first, ...second, ...learners])];
  }

  #lagCommands(): Command[] {
    const stores = storesOf(this.#storm.world);
    const leader = this.#leader() ?? 's1';
    // The first survivor always falls behind. Each of the others does so at random.
    const lagging = this.#survivors.filter((_, i) => i === 0 || chance(this.#rng, 600_000));
    return lagging.map(storeNode).flatMap((node): Command[] => {
      const others = stores.filter((other) => other !== node);
      switch (this.#plan.lag) {
        case 'none':
          return [];
        case 'isolated':
        case 'ahead':
          return [{ type: 'partition', groups: [[node], others], oneWay: false }];
        case 'deaf':
          return [{ type: 'partition', groups: [others, [node]], oneWay: true }];
        case 'cut-from-leader':
          return [{ type: 'cut', from: leader, to: node }];
        case 'down':
          return [{ type: 'kill', node }];
        case 'slow-disk':
          return [{ type: 'disk', node, fault: { type: 'slow', by: 400_000 } }];
      }
    });
  }

  /** Returns commands that kill a client or cut it off from a store, leaving its commit unfinished or undetermined. */
  #clientFaults(): Command[] {
    const rng = this.#rng;
    return TXN_CLIENTS.flatMap((client): Command[] => {
      if (this.#space === 'raw') return [];
      if (this.#has('dying-clients') && chance(rng, 700_000))
        return [{ type: 'kill-at', node: client, step: pick(rng, COMMIT_STEPS) }];
      const store = leaderOf(this.#storm.world, pick(rng, this.#regions()).id)?.store;
      if (store === undefined || chance(rng, 600_000)) return [];
      const from = pick(rng, [client, client, store]);
      return [{ type: 'cut', from, to: from === client ? store : client }];
    });
  }

  /** Runs GC with a safe point just before the oldest open transaction. */
  async #collectGarbage(): Promise<void> {
    await this.#runClients(between(this.#rng, 0, 800_000));
    const { list } = this.#storm.world.transactions;
    // The list is in order of arrival, not of timestamp, so take the minimum over all open transactions.
    const open = list.filter(({ endedAt }) => endedAt === null).map(({ startTs }) => startTs);
    const safePoint = Math.min(list.at(-1)?.startTs ?? 1, ...open) - 1;
    const request = { type: 'gc', safePoint } as const;
    await this.#give({ type: 'request', client: RAW_CLIENT, request });
    // Allow time for GC, which waits two seconds before it deletes anything.
    await this.#runClients(between(this.#rng, 1_500_000, 2_800_000));
  }

  /**
   * Ends the faults that made the survivors lag. If `leader` is given, its links to them are cut again, so they can learn
   * of tombstones from other stores but receive no log entries.
   */
  async #heal(leader: NodeId | null): Promise<void> {
    await this.#give({ type: 'heal', node: null });
    for (const node of this.#survivors.map(storeNode)) {
      if (this.#plan.lag === 'down') await this.#give({ type: 'restart', node });
      if (this.#plan.lag === 'slow-disk')
        await this.#give({ type: 'disk', node, fault: { type: 'none' } });
      if (leader !== null) await this.#give({ type: 'cut', from: leader, to: node });
    }
  }

  /** Chooses the stores to destroy: a majority of the Region and some others. Occasionally no store is spared. */
  #chooseDoomed(): StoreId[] {
    const rng = this.#rng;
    const region = this.#targetRegion();
    const spared = chance(rng, 50_000) ? [] : this.#survivors;
    const others = servingStores(this.#storm.world).filter((id) => !spared.includes(id));
    const doomed = others.filter((id) => chance(rng, peerOn(region, id) ? 850_000 : 250_000));
    for (const id of [...others, ...spared])
      if (canElect(region, doomed) && peerOn(region, id) && !doomed.includes(id)) doomed.push(id);
    return doomed.toSorted((a, b) => a - b);
  }

  /** Stops the clients from beginning new work, and waits until PD shows the failed stores as disconnected. */
  async waitForPd(failed: readonly StoreId[]): Promise<void> {
    const { world } = this.#storm;
    const rng = this.#rng;
    this.#clients.mayBegin = false;
    if (this.#has('late-news')) await this.#give(...removalNoticeHolds(world));
    await this.#heal(null);
    if (this.#has('pd-restarts')) {
      const node = world.pd.group.leader ?? PD_NODE;
      await this.#give({ type: 'kill', node }, { type: 'restart', node });
      if (this.#has('pd-group'))
        await this.#runClients(15_000_000, () => world.pd.group.leader !== null);
    }
    for (const node of TXN_CLIENTS) {
      if (world.clients[node]?.trap !== null)
        await this.#give({ type: 'kill-at', node, step: null });
      if (world.nodes[node]?.status === 'down') await this.#give({ type: 'restart', node });
    }
    if (servingStores(world).length === 0) await this.#give(joining(world));
    const node = storeNode(pick(rng, servingStores(world)));
    if (this.#has('almost-full'))
      await this.#give({ type: 'disk', node, fault: { type: 'almost-full' } });
    if (!this.#has('late-news'))
      await this.#runClients(
        pick(rng, [3_200_000, 3_200_000, 3_200_000, between(rng, 4, 14) * 1_000_000]),
      );
    const isKnown = (id: StoreId): boolean => id in world.pd.stores;
    const isReady = (): boolean =>
      areDisconnected(world, failed) && servingStores(world).every(isKnown);
    await this.#runClients(5_000_000, isReady);
  }

  // ---- the recovery --------------------------------------------------------------------------------------------

  /** Starts the single recovery attempt, and returns the first definite prediction of which data will survive. */
  async recover(failed: readonly StoreId[]): Promise<ForecastSnapshot> {
    const storm = this.#storm;
    const forecast = takeForecast(storm, failed);
    await storm.askPd({ type: 'remove-failed-stores', stores: failed, timeout: 20_000_000 });
    // Sometimes start a read, so that its lock resolution races with the unfinished commits.
    if (this.#space === 'txn' && chance(this.#rng, 500_000)) {
      const request = { type: 'read', keys: KEYS, at: null } as const;
      await this.#give({ type: 'request', client: RAW_CLIENT, request });
    }
    await releaseRemovalNotices(storm, failed);
    return certainForecast(storm, forecast);
  }

  async #refill(): Promise<void> {
    const { world } = this.#storm;
    const { replicas, refill } = this.#plan;
    for (const { id: node, diskFault } of Object.values(world.nodes))
      if (diskFault.type !== 'none')
        await this.#give({ type: 'disk', node, fault: { type: 'none' } });
    const missing = replicas - servingStores(world).length;
    const joins = { enough: missing, 'too-few': missing - 1, none: 0 }[refill];
    for (let i = 0; i < joins; i++) await this.#give(joining(world));
  }

  async judge(
    ledger: RecoveryLedger,
    forecast: ForecastSnapshot,
    onEvidence: LossOptions['onEvidence'],
  ): Promise<StormViolation[]> {
    const storm = this.#storm;
    const { world } = storm;
    this.#clients.holdsCommits = false;
    if (this.#has('late-messages')) await this.#give({ type: 'release', message: null });
    await this.#refill();
    const unsettled = () => [...operationsLeft(world), ...this.#misplaced()];
    const isSettled = () => this.#clients.isDone && this.#isPdIdle() && unsettled().length === 0;
    await this.#runClients(SETTLE_TIMEOUT, () => storm.isSpoiled || isSettled());
    if (storm.isSpoiled) return [];
    const stuck = unsettled();
    const txnKeys = this.#space === 'txn' ? KEYS : [];
    const finalState = await resolvedFinalState(storm, txnKeys);
    if (typeof finalState === 'string') return [...stuck, finalState];
    const evidence = { ledger, snapshot: forecast, finalState };
    onEvidence?.(evidence);
    const forecastErrors = forecastProblems(evidence);
    const leftovers = [...leftoversOnDisks(storm), ...projectionProblems(world, finalState)];
    // Split once more, because only a new split could reuse a Region version that the lost stores had already used.
    await storm.askPd(this.#splitCommand(1));
    await this.#runClients(500_000);
    const unserved = await unservedKeys(storm, KEYS, txnKeys);
    return [...forecastErrors, ...stuck, ...leftovers, ...unserved];
  }
}
