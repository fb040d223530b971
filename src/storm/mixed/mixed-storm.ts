// A mixed storm is a fault-injection test whose clients, faults and settings are chosen at random from its seed. After
// the faults end, it checks that the cluster makes progress again.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { openOperations, storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { TxnMode } from '../../tikv/client/request.ts';
import { storeNode, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { BankClientOptions } from '../profiles/bank-client.ts';
import { TXN_STEPS } from '../profiles/bank-storm.ts';
import { BankWorkload } from '../profiles/bank-workload.ts';
import { ReplicaReads } from './replica-reads.ts';
import {
  knownCauseOf,
  playStorm,
  type StormViolation,
  type Storm,
  type StormKind,
  type StormResult,
} from '../run/storm-run.ts';
import { FaultScheduler, type ProtocolStep } from '../run/fault-scheduler.ts';
import { newNemesis, OPEN_MAX, request, unreadable, type Nemesis } from '../profiles/nemesis.ts';
import { FAULT_ACTIONS, forceRetry, spreadOut, zoneOf, type FaultContext } from './actions.ts';
import { BusyStores } from './busy-stores.ts';
import { ALMOST_FULL, waitUntilIdle, makeProgressPossible } from './recovery-phase.ts';
import {
  actionsOf,
  drawMix,
  settingsOf,
  type MixAction,
  type StormFocus,
  type MixFeatureName,
  type StormMix,
} from './mix.ts';
import { MERGE_STEPS, MergeDriver } from './merges.ts';
import { PdRejoinDriver } from './pd-faults.ts';
import { MajorityLoss } from './recovery.ts';
import { StoreReplacement } from './replacement.ts';
import { RegionShrinker } from './shrinks.ts';
import { StaleReads } from './stale-reads.ts';

/**
 * The protocol steps at which the storm injects faults. Once a fault is due, it waits for a `frequent` step. A `rare`
 * step can trigger a fault even when none is due, because faults would otherwise almost never coincide with it.
 */
const STEPS: Readonly<Record<StormFocus, Record<'frequent' | 'rare', readonly ProtocolStep[]>>> = {
  transactions: {
    frequent: [...TXN_STEPS, ...TXN_STEPS.map(() => 'txn/prewritten' as const)],
    rare: ['client/txn-fell-back', 'txn/secondaries-checked'],
  },
  garbage: { frequent: TXN_STEPS, rare: ['pd/safe-point-moved'] },
  placement: {
    frequent: ['raftstore/order-received', 'raft/conf-changed', 'raftstore/peer-created'],
    rare: ['pd/operator-step-finished', 'raft/snapshot-sent'],
  },
  raft: {
    frequent: [
      'raft/voted',
      'raft/conf-changed',
      'raft/read-index-requested',
      'raftstore/region-split',
      'raftstore/hibernated',
      'raftstore/woken',
      'raftstore/snapshot-installing',
    ],
    rare: ['raft/transfer-timeout-now-sent', 'raft/became-leader', 'raftstore/admin-proposed'],
  },
};

/**
 * A follow-up fault may hit the same target this long before the first fault ends. This exposes bugs that appear only as
 * a fault is ending.
 */
const FOLLOW_UP_LEAD: Micros = 50_000;

/**
 * Whether the action cuts network links. Such actions are used just before held messages are released, because a late
 * message does the most harm when its sender cannot receive the answers.
 */
const isCut = (action: MixAction): boolean =>
  ['partitions', 'cut-links', 'cut-off-leaders'].includes(action);

const stopsClient = (action: MixAction): boolean =>
  ['cut-off-clients', 'pd-crashes'].includes(action);

/** How long `#forceRetry` waits for a client to retry. It is longer than the client's timeout. */
const RETRY_WITHIN: Micros = 2_500_000;

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];

/** A storm's record limit. It is several times what the busiest storm needs, yet a runaway one reaches it in seconds. */
const recordsMax = ({ seconds }: StormMix): number => 200_000 + seconds * 10_000;

/** Runs the seed's storm, but skips the replay that checks its recording. */
export function runSwarmOnce(
  seed: number,
  broken: readonly string[],
  mix = drawMix(seed),
): Promise<StormResult> {
  const kind = new SwarmStorm(seed, mix, broken);
  kind.isRunOnce = true;
  return playStorm(seed, kind);
}

export const runSwarm = (
  seed: number,
  mix: StormMix,
  broken: readonly string[] = [],
): Promise<StormResult> => playStorm(seed, new SwarmStorm(seed, mix, broken));

export class SwarmStorm implements StormKind {
  readonly cluster: ClusterConfig;
  readonly recordsMax: number;
  isRunOnce = false;
  readonly #mix: StormMix;
  readonly #rng: Rng;
  readonly #faults = new FaultScheduler();
  // Each of the following is null unless the mix includes its feature.
  /** Drives the clients that run bank transactions. */
  readonly #bank: BankWorkload | null;
  /** Removes voters until a Region has only one. */
  readonly #shrinker: RegionShrinker | null;
  /** Keeps splitting and merging Regions. */
  readonly #merges: MergeDriver | null;
  /** Cuts off PD's leader until another member takes over. */
  readonly #pdRejoins: PdRejoinDriver | null;
  /** Kills a majority for good, then runs unsafe recovery. */
  readonly #majorityLoss: MajorityLoss | null;
  /** Replaces all the other stores while one is down. */
  readonly #replacement: StoreReplacement | null;
  /** The store whose disk stays almost full. */
  readonly #fullStore: NodeId | null;
  /** Sends stale reads, and checks that safe-ts catches up. */
  readonly #staleReads: StaleReads | null;
  /** Keeps the stores busy with varying traffic. */
  readonly #busy: BusyStores | null;

  readonly #rawNemesis: Nemesis;
  readonly #rawClients: readonly NodeId[];
  readonly #replicaReads = new ReplicaReads();
  readonly #misrouted: StormViolation[] = [];
  readonly #lost: NodeId[] = [];
  /** The time at which fault injection ends. It is null until the clients have started. */
  #endsAt: Micros | null = null;
  #nextFaultAt: Micros = 0;
  #lastFaultAt: Micros = 0;
  #followUps: {
    readonly at: Micros;
    readonly context: FaultContext;
    readonly actions: readonly MixAction[];
  }[] = [];
  #retry: { readonly context: FaultContext; readonly until: Micros } | null = null;
  /** The earliest time at which a new fault may end. `#forceRetry` raises it so that faults outlast a client's retries. */
  #noEndBefore: Micros = 0;
  #faultsEndedAt: Micros = 0;

  constructor(seed: number, mix: StormMix, broken: readonly string[]) {
    const { stores, clients } = mix;
    this.#mix = mix;
    this.#rng = newRng(seed, 'swarm storm');
    this.recordsMax = recordsMax(mix);
    this.#shrinker = this.#has('shrinking-regions') ? new RegionShrinker(seed) : null;
    this.#merges = this.#has('merges') ? new MergeDriver(seed) : null;
    this.#pdRejoins = this.#has('pd-comebacks') ? new PdRejoinDriver(seed) : null;
    this.#majorityLoss = this.#has('lost-majority') ? new MajorityLoss(seed, this.#lost) : null;
    this.#replacement = this.#has('replaced-stores') ? new StoreReplacement(seed) : null;
    this.#staleReads = this.#has('resolved-ts') ? new StaleReads(seed, KEYS) : null;
    this.#busy = this.#has('traffic') ? new BusyStores(seed, `c${clients}`) : null;
    const full = storeNode(between(newRng(seed, 'full disk'), 1, stores));
    this.#fullStore = this.#has('lasting-full-disk') ? full : null;
    // To test follower reads, use the `elections` profile, whose clients send some of their reads to followers.
    const profile = this.#has('follower-reads') ? 'elections' : 'calm';
    this.#rawNemesis = { ...newNemesis(seed, profile), keys: KEYS };
    const options = bankOptionsOf(mix);
    const bankClients = options === null ? 0 : Math.max(1, clients - Number(this.#has('raw')));
    this.#bank =
      options && new BankWorkload({ seed, accounts: KEYS, habits: options, clients: bankClients });
    this.#rawClients = Array.from(
      { length: clients - bankClients },
      (_, i) => `c${bankClients + i + 1}`,
    );
    this.cluster = {
      stores,
      clients,
      settings: settingsOf(mix),
      ...(options === null ? {} : { accounts: KEYS }),
      ...(broken.length === 0 ? {} : { broken }),
    };
  }

  readonly #has = (name: MixFeatureName): boolean => this.#mix.drawn.includes(name);

  readonly knownCause = knownCauseOf;

  readonly watch = (records: readonly JournalRecord[]): void => {
    for (const record of records) {
      this.#faults.note(record);
      this.#bank?.note(record);
      this.#merges?.note(record);
      this.#majorityLoss?.note(record);
      this.#staleReads?.note(record);
      const wrong = this.#replicaReads.find(record);
      if (wrong !== null) this.#misrouted.push(wrong);
    }
  };

  isOver({ conductor, isSpoiled }: Storm): boolean {
    return isSpoiled || conductor.now >= (this.#endsAt ?? Infinity);
  }

  async act(storm: Storm): Promise<void> {
    const { conductor, world } = storm;
    const rng = this.#rng;
    const faults = this.#faults;
    const shrinker = this.#shrinker;
    if (this.#endsAt === null) await this.#begin(storm);
    await this.#bank?.work(storm);
    await this.#busy?.act(storm);
    if (this.#has('stale-reads')) await this.#staleReads?.act(storm);
    if (this.#rawClients.length > 0 && chance(rng, 80_000) && canSendMore(world))
      await conductor.give(request(this.#rawNemesis, world, this.#rawClients));
    const reached = await faults.advance(
      conductor,
      conductor.now + between(rng, 1, 40_000),
      shrinker === null ? undefined : () => shrinker.isDue(world),
    );
    await shrinker?.act(storm);
    await this.#replacement?.act(storm, faults);
    await this.#majorityLoss?.act(storm);
    await storm.giveAll(this.#merges?.due(conductor.now, () => this.#contextAt(world, null)) ?? []);
    await storm.giveAll(this.#pdRejoins?.due(conductor.now, world) ?? []);
    if (!(await this.#forceRetry(storm, reached))) await this.#strikeIfDue(storm, reached);
    // Schedule a restart for each node that is down, unless the end of its fault is already scheduled (`isStruck`).
    for (const { id: node, status } of Object.values(world.nodes))
      if (status === 'down' && !faults.isStruck(node) && !this.#lost.includes(node))
        faults.endAt(this.#drawEnd(storm), node, { type: 'restart', node });
    await faults.endDue(conductor);
    for (const node of this.#lost)
      if (world.nodes[node]?.status !== 'down') await conductor.give({ type: 'kill', node });
    storm.breaches.push(...this.#misrouted.splice(0));
    // An unsafe recovery may legitimately lose a payment and change the bank's total. Only the final disk state shows
    // whether that happened, so after a recovery, defer reporting wrong totals until the test ends.
    if (this.#majorityLoss?.hasRecovered !== true)
      storm.breaches.push(...(this.#bank?.wrong.splice(0) ?? []));
  }

  async #strikeIfDue(storm: Storm, reached: JournalRecord | null): Promise<void> {
    const { conductor, world } = storm;
    const rng = this.#rng;
    const faults = this.#faults;
    // Inject faults if a targeted protocol step has occurred, or if the next injection is overdue by `pace`.
    if (reached !== null || conductor.now >= this.#nextFaultAt + this.#mix.pace)
      await this.#injectFaults(storm, this.#contextAt(world, reached));
    const due = this.#followUps.filter(({ at }) => conductor.now >= at - FOLLOW_UP_LEAD);
    this.#followUps = this.#followUps.filter((followUp) => !due.includes(followUp));
    for (const { context, actions } of due) await this.#injectFaults(storm, context, actions);
    // Choose the protocol steps at which the next `faults.advance` will stop.
    const { frequent, rare } = STEPS[this.#mix.focus];
    faults.wanted = [
      ...(conductor.now >= this.#nextFaultAt ? [pick(rng, frequent)] : []),
      ...(conductor.now >= this.#lastFaultAt + 30_000
        ? rare.filter(() => chance(rng, 300_000))
        : []),
      ...(this.#merges === null ? [] : [pick(rng, MERGE_STEPS)]),
    ];
  }

  /**
   * Forces a client to retry a prewrite, and injects more faults during the retry. Returns true while this is in
   * progress, so that the caller postpones its regular faults.
   */
  async #forceRetry(storm: Storm, reached: JournalRecord | null): Promise<boolean> {
    const { conductor, world } = storm;
    const retry = this.#retry;
    if (retry === null) {
      if (!this.#has('hounded-retries') || reached?.event.type !== 'txn/prewritten') return false;
      if (Object.keys(world.regions).length >= KEYS.length || chance(this.#rng, 300_000))
        return false;
      const context = this.#contextAt(world, reached);
      await storm.giveAll(forceRetry(context));
      this.#retry = { context, until: conductor.now + RETRY_WITHIN };
    } else if (reached?.id.node === retry.context.client) {
      this.#retry = null;
      this.#noEndBefore = conductor.now + between(this.#rng, 1, 5) * 1_000_000;
      await this.#injectFaults(storm, retry.context, actionsOf(this.#mix).filter(stopsClient));
    } else if (conductor.now >= retry.until) this.#retry = null;
    this.#faults.wanted =
      this.#retry === null ? [] : ['client/region-invalidated', 'client/txn-fell-back'];
    return true;
  }

  async #begin(storm: Storm): Promise<void> {
    const { conductor } = storm;
    await conductor.advance(2_000_000);
    if (this.#has('zones')) await storm.giveAll(spreadOut(storm.world));
    if (this.#has('placement-rules') || this.#has('zones'))
      for (let store = 1; store <= this.#mix.stores; store++)
        await storm.askPd({ type: 'label-store', store, labels: zoneOf(store) });
    await this.#bank?.open(storm);
    if (this.#fullStore !== null)
      await conductor.give({ type: 'disk', node: this.#fullStore, fault: ALMOST_FULL });
    this.#nextFaultAt = conductor.now;
    this.#endsAt = conductor.now + this.#mix.seconds * 1_000_000;
  }

  /** Applies one to three random actions at once, all to the same target. */
  async #injectFaults(
    storm: Storm,
    context: FaultContext,
    actions: readonly MixAction[] = actionsOf(this.#mix),
  ): Promise<void> {
    const { conductor } = storm;
    const rng = this.#rng;
    this.#lastFaultAt = conductor.now;
    this.#nextFaultAt = conductor.now + between(rng, 0, this.#mix.pace);
    for (let left = actions.length === 0 ? 0 : between(rng, 1, 3); left > 0; left--) {
      const [begin, end = [], duration] = FAULT_ACTIONS[pick(rng, actions)](context);
      for (const command of begin)
        if ((await conductor.give(command)).ok && command.type === 'kill-at')
          this.#bank?.trapped.add(command.node);
      const at = duration === undefined ? this.#drawEnd(storm) : conductor.now + duration;
      for (const command of end) this.#faults.endAt(at, null, command);
      if (duration !== undefined) {
        // This fault has a fixed duration. Other faults could cut it short, so postpone the next ones until it ends.
        this.#followUps.push({ at, context, actions: actions.filter(isCut) });
        this.#nextFaultAt = this.#lastFaultAt = at;
        return;
      }
      if (end.length > 0 && chance(rng, 150_000)) this.#followUps.push({ at, context, actions });
    }
  }

  /** Draws the time at which a fault ends. Most faults end before a timeout expires, but some outlast every timeout. */
  #drawEnd({ conductor }: Storm): Micros {
    const most = pick(this.#rng, [500_000, 2_000_000, 2_000_000, 6_000_000]);
    return Math.max(this.#noEndBefore, conductor.now + between(this.#rng, 1000, most));
  }

  /**
   * Picks the store, Region and client that the next faults will target. It prefers the node and the Region of the
   * triggering record (`step`), and a client that is waiting for that node.
   */
  #contextAt(world: World, step: JournalRecord | null): FaultContext {
    const rng = this.#rng;
    const stores = storesOf(world);
    const node = step?.id.node ?? '';
    const open = openOperations(world);
    const waiting = open.filter(({ client, to }) => client === node || to === node);
    const committing = waiting.filter(
      ({ request: { type } }) => type === 'commit' || type === 'move',
    );
    const operations = [committing, waiting].find((some) => some.length > 0) ?? open;
    const operation = operations.length === 0 ? null : pick(rng, operations);
    const regions = Object.values(world.regions).map(({ region }) => region.id);
    return {
      world,
      rng,
      has: this.#has,
      keys: KEYS,
      lost: this.#lost,
      spaces: [
        ...(this.#bank === null ? [] : (['txn'] as const)),
        ...(this.#rawClients.length === 0 ? [] : (['raw'] as const)),
      ],
      store: stores.includes(node) && chance(rng, 700_000) ? node : pick(rng, stores),
      client: operation?.client ?? pick(rng, Object.keys(world.clients)),
      region: regionOf(step) ?? pick(rng, regions.length === 0 ? [1] : regions),
    };
  }

  readonly clear = async (storm: Storm): Promise<void> => {
    this.#faults.wanted = [];
    await makeProgressPossible(storm, {
      lost: this.#lost,
      disaster: this.#majorityLoss,
      full: this.#fullStore,
    });
    for (const [node, { trap }] of Object.entries(storm.world.clients))
      if (trap !== null) await storm.conductor.give({ type: 'kill-at', node, step: null });
    this.#faultsEndedAt = storm.conductor.now;
  };

  readonly finish = async (storm: Storm): Promise<void> => this.#bank?.finish(storm);

  async afterwards(storm: Storm): Promise<readonly StormViolation[]> {
    const stuck = await waitUntilIdle(storm, this.#faultsEndedAt);
    if (stuck.length > 0) return stuck;
    const audit = await this.#majorityLoss?.audit(storm);
    if (audit?.hasTorn === true) this.#bank?.skipBalanceChecks();
    return [
      ...(audit?.breaches ?? []),
      ...((await this.#bank?.afterwards(storm)) ?? []),
      ...((await this.#staleReads?.afterwards(storm)) ?? []),
      ...(this.#rawClients.length === 0 ? [] : await unreadable(storm, KEYS)),
      ...((await this.#busy?.afterwards(storm)) ?? []),
    ];
  }
}

const canSendMore = (world: World): boolean =>
  openOperations(world).filter(({ op }) => !isLoadOp(op)).length < OPEN_MAX;

function regionOf(step: JournalRecord | null): number | null {
  const event = step?.event ?? {};
  const region = 'regionId' in event ? event.regionId : 'region' in event ? event.region : null;
  return typeof region === 'number' ? region : null;
}

/** The transaction modes and workload settings of the bank's clients, or null if the mix has no transactions. */
function bankOptionsOf({ drawn, stores }: StormMix): BankClientOptions | null {
  const has = (name: MixFeatureName) => drawn.includes(name);
  const optimistic: TxnMode[] = [
    ...(has('2pc') ? [{}] : []),
    ...(has('async') ? [{ asyncCommit: true } as const] : []),
    ...(has('1pc') ? [{ onePc: true } as const] : []),
    ...(has('1pc') && has('async') ? [{ onePc: true, asyncCommit: true } as const] : []),
  ];
  const locking = (optimistic.length === 0 ? [{}] : optimistic).map(
    (mode) => ({ ...mode, pessimistic: true }) as const,
  );
  const modes = [...optimistic, ...(has('pessimistic') ? locking : [])];
  if (modes.length === 0) return null;
  return {
    modes,
    sumPercent: 8,
    hotSpotPercent: 0,
    writesUnlockedKey: has('unlocked-keys'),
    gcPercent: has('gc') ? 12 : 0,
    pastSumPercent: has('old-reads') ? 15 : 0,
    idlePercent: has('long-transactions') ? 25 : 0,
    ...(has('follower-reads') ? { replicas: stores } : {}),
  };
}
