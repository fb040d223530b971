// Scripts majority losses that need several exact steps in a row, which random timing hits in too few seeds. The seed
// still chooses the clients, features, Regions and stores.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { between, pick, type Rng } from '../../base/rng.ts';
import { leaderOf, replicasOf } from '../../projections/topics/cluster/selectors.ts';
import type { Replica } from '../../projections/state/raft.ts';
import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import { microsOf } from '../../tikv/config.ts';
import { storeNode, type Micros, type StoreId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import type { RequestedChange } from '../../tikv/raftstore/admin-command.ts';
import { peerOn, type Region } from '../../tikv/raftstore/region.ts';
import type { LossPlan } from './plan.ts';
import { servingStores } from '../run/progress.ts';
import type { Storm } from '../run/storm-run.ts';

export type StagedLoss =
  | 'own-removal'
  | 'passing-voter'
  | 'missed-removal'
  | 'lost-half'
  | 'forgotten-split'
  | 'late-tombstone';

/** Staged losses move replicas, so they need spare stores. */
export const STAGED_LOSS_STORES = 5;

/** The parts of the running test that a scripted failure needs. */
export interface LossContext {
  readonly storm: Storm;
  readonly rng: Rng;
  /** Returns the current state of the storm's target Region. */
  region(): Region;
  /** Lets the clients work until the time is up or `isDue` returns true. */
  runClients(micros: Micros, isDue?: () => boolean, isExact?: boolean): Promise<void>;
  split(): PdCommand;
}

/** Each function takes the follower that will survive, and returns the stores that will die. */
const STAGED_LOSSES: Readonly<
  Record<StagedLoss, (context: LossContext, survivor: StoreId) => Promise<StoreId[]>>
> = {
  // The survivor has stored the entry that removes it, but has not applied it.
  async 'own-removal'(context, survivor) {
    const doomed = othersIn(context.region(), survivor);
    await changeUntilStored(context, { do: 'remove-peer', store: survivor }, survivor);
    return doomed;
  },
  // The survivor's log adds a voter that the other replicas have since removed.
  async 'passing-voter'(context, survivor) {
    const doomed = othersIn(context.region(), survivor);
    const store = freeStore(context, context.region());
    await changeUntilStored(context, { do: 'add-peer', store }, survivor);
    await kill(context, survivor);
    await context.runClients(1_000_000, () => peerOn(context.region(), store) !== undefined);
    await context.runClients(between(context.rng, 300_000, 900_000));
    await runOperator(context, { type: 'remove-peer', region: context.region().id, store });
    return doomed;
  },
  // The survivor misses its own removal, and the recovery starts so late that the survivor checks with PD first.
  async 'missed-removal'(context, survivor) {
    const region = context.region();
    await kill(context, survivor);
    const to = freeStore(context, region);
    await runOperator(context, { type: 'transfer-peer', region: region.id, from: survivor, to });
    return othersIn(context.region(), survivor);
  },
  // The survivor misses a split, and another store has only the new half.
  async 'lost-half'(context, survivor) {
    const { world } = context.storm;
    const known = Object.keys(world.regions);
    await kill(context, survivor);
    await runOperator(context, context.split());
    const half = Object.entries(world.regions).find(([id]) => !known.includes(id))?.[1].region;
    if (half !== undefined) {
      const to = freeStore(context, half);
      await runOperator(context, { type: 'transfer-peer', region: half.id, from: survivor, to });
    }
    return othersIn(half ?? context.region(), survivor);
  },
  // The survivor misses a split that a client has cached, and that no heartbeat reports.
  async 'forgotten-split'(context, survivor) {
    const { storm } = context;
    await kill(context, survivor);
    const heartbeats = { kind: 'region-heartbeat', from: null, to: null };
    await storm.conductor.give({ type: 'hold-kind', ...heartbeats });
    await runOperator(context, context.split());
    await storm.ask('c1', [{ type: 'scan', from: '', to: '', limit: 1000 }]);
    return othersIn(context.region(), survivor);
  },
  // The survivor misses its own removal, and a replica that is removed later leaves a tombstone on another store.
  async 'late-tombstone'(context, survivor) {
    const region = context.region();
    const free = servingStores(context.storm.world).filter((id) => !peerOn(region, id));
    await kill(context, survivor);
    for (const [i, from] of [survivor, pick(context.rng, othersIn(region, survivor))].entries()) {
      const to = free[i] ?? from;
      await runOperator(context, { type: 'transfer-peer', region: region.id, from, to });
    }
    return othersIn(context.region(), survivor);
  },
};

/** Adjusts a random plan so that it meets the requirements of a scripted failure. */
export function planWith(staged: StagedLoss, plan: LossPlan): LossPlan {
  if (staged !== 'forgotten-split') return { ...plan, replicas: 3 };
  return { ...plan, replicas: 3, modes: [], features: [...plan.features, 'pd-restarts'] };
}

/** Runs a failure script, then destroys and returns the stores that the script selects. */
export async function playStagedLoss(staged: StagedLoss, context: LossContext): Promise<StoreId[]> {
  const { conductor, world, breaches } = context.storm;
  const region = context.region();
  const leader = leaderOf(world, region.id)?.store;
  const followers = region.peers.filter(({ storeId }) => storeNode(storeId) !== leader);
  const survivor = pick(context.rng, followers.length > 0 ? followers : region.peers).storeId;
  const doomed = await STAGED_LOSSES[staged](context, survivor);
  for (const id of doomed) await conductor.give({ type: 'destroy', node: storeNode(id) });
  await conductor.give({ type: 'restart', node: storeNode(survivor) });
  if (staged === 'missed-removal' || staged === 'late-tombstone') {
    if (staged === 'missed-removal') await waitForPdCheck(context);
    else await deliverRemovalLate(context, doomed);
    // Check here that a replica survives, because the later data-loss forecast would not treat its loss as a bug.
    if (!replicasOf(world, region.id).some(({ store }) => world.nodes[store]?.status === 'up'))
      breaches.push(
        `recovery:last-copy: S${survivor} deleted the last replica of Region ${region.id}`,
      );
  }
  return doomed.toSorted((a, b) => a - b);
}

/** Waits long enough for the leaderless survivor to ask PD whether it is still a member. */
async function waitForPdCheck(context: LossContext): Promise<void> {
  const { settings } = context.storm.world;
  const delay =
    settings['raftstore.max-leader-missing-duration'] +
    2 * settings['raftstore.peer-stale-state-check-interval'];
  await context.runClients(microsOf(delay));
}

/** Delivers the survivor's removal notice at the earliest moment at which a recovery could begin. */
async function deliverRemovalLate(context: LossContext, failed: readonly StoreId[]): Promise<void> {
  const { world } = context.storm;
  await context.storm.giveAll(removalNoticeHolds(world));
  await context.runClients(5_000_000, () => areDisconnected(world, failed));
  await releaseRemovalNotices(context.storm, failed);
  await context.runClients(300_000);
}

export const areDisconnected = ({ pd }: World, failed: readonly StoreId[]): boolean =>
  failed.every((id) => pd.stores[id]?.state !== 'Up');

/** Returns commands that hold all messages from other stores to any store that does not know its replica was removed. */
export function removalNoticeHolds(world: World): Command[] {
  const isRemoved = ({ region, peer }: Replica): boolean =>
    world.regions[region]?.region.peers.some(({ id }) => id === peer) !== true;
  const stores = servingStores(world).map(storeNode);
  const to = stores.find((store) => Object.values(world.replicas[store] ?? {}).some(isRemoved));
  if (to === undefined) return [];
  return stores
    .filter((from) => from !== to)
    .map((from) => ({ type: 'hold-kind', kind: null, from, to }));
}

/** Releases the held messages from nodes that have not failed. */
export async function releaseRemovalNotices(
  { conductor, world }: Storm,
  failed: readonly StoreId[],
): Promise<void> {
  for (const { kind, from, to } of world.holds.slice())
    if (!failed.some((id) => storeNode(id) === from))
      await conductor.give({ type: 'release-kind', kind, from, to });
}

const othersIn = ({ peers }: Region, survivor: StoreId): StoreId[] =>
  peers.map(({ storeId }) => storeId).filter((id) => id !== survivor);

const kill = ({ storm }: LossContext, store: StoreId) =>
  storm.conductor.give({ type: 'kill', node: storeNode(store) });

/** A store without a replica of the Region, if there is one. */
function freeStore({ storm, rng }: LossContext, region: Region): StoreId {
  const stores = servingStores(storm.world);
  const free = stores.filter((id) => peerOn(region, id) === undefined);
  return pick(rng, free.length > 0 ? free : stores);
}

/** Adds a PD operator and waits until it has finished. */
async function runOperator(context: LossContext, request: PdCommand): Promise<void> {
  const { world } = context.storm;
  await context.storm.askPd(request);
  await context.runClients(4_000_000, () => Object.keys(world.pd.operators).length === 0);
  await context.runClients(between(context.rng, 100_000, 400_000));
}

/** Has the leader propose a change, and stops time as soon as `store` has the entry on its disk. */
async function changeUntilStored(
  context: LossContext,
  change: RequestedChange,
  store: StoreId,
): Promise<void> {
  const { conductor, world } = context.storm;
  const region = context.region().id;
  const node = leaderOf(world, region)?.store ?? storeNode(store);
  const request = { type: 'change-peer', changes: [change] } as const;
  await conductor.give({ type: 'admin', node, region, request });
  const isStored = (): boolean => {
    const replica = world.replicas[storeNode(store)]?.[region];
    if (replica === undefined) return true;
    return replica.log.entries.some(
      ({ index, content }) =>
        content.type === 'admin' && index > replica.applied && index <= replica.persistedIndex,
    );
  };
  await context.runClients(1_000_000, isStored, true);
}
