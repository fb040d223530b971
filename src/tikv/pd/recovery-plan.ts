// Plans the next stage of an unsafe recovery from the reports of the surviving stores. It is a pure function, so the
// page can ask it what a recovery would do. (PD: pkg/unsaferecovery/unsafe_recovery_controller.go generatePlan)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, RegionId, StoreId } from '../ids.ts';
import { canElect, type PeerReport, type RecoveryPlan } from '../raftstore/recovery.ts';
import { peerOn, regionsOverlap, type Region } from '../raftstore/region.ts';

/** How long a recovery may take, unless the command says otherwise. (pd-ctl: 300 s) */
export const RECOVERY_TIMEOUT: Micros = 60_000_000;

export type RecoveryStage =
  | 'CollectReport'
  | 'ForceLeaderForCommitMerge'
  | 'ForceLeader'
  | 'DemoteFailedVoter'
  | 'CreateEmptyRegion'
  | 'ExitForceLeader'
  | 'Finished'
  | 'Failed';

export interface Survivor extends PeerReport {
  readonly store: StoreId;
}

export interface StorePlan extends RecoveryPlan {
  readonly store: StoreId;
}

export interface Hole {
  readonly startKey: Bytes;
  readonly endKey: Bytes;
}

/** The newest description of each key range that a survivor knows, in key order. (buildUpFromReports) */
export function newestRegions(survivors: readonly Survivor[]): Region[] {
  const newestFirst = survivors
    .map(({ region }) => region)
    .toSorted((a, b) => b.epoch.version - a.epoch.version || b.epoch.confVer - a.epoch.confVer);
  const kept: Region[] = [];
  for (const region of newestFirst)
    if (!kept.some((other) => other.id === region.id || regionsOverlap(other, region)))
      kept.push(region);
  return kept.toSorted((a, b) => (a.startKey < b.startKey ? -1 : 1));
}

/** The key ranges that none of these Regions holds. */
export function holesIn(regions: readonly Region[]): Hole[] {
  const holes: Hole[] = [];
  let startKey = '';
  for (const region of regions) {
    if (region.startKey !== startKey) holes.push({ startKey, endKey: region.startKey });
    startKey = region.endKey;
  }
  return regions.length > 0 && startKey === '' ? holes : [...holes, { startKey, endKey: '' }];
}

/** The survivor with the most complete log. Among equals, a voter comes before a learner. (selectLeader) */
export function bestSurvivor(region: Region, survivors: readonly Survivor[]): Survivor | undefined {
  const rank = (one: Survivor): number[] => {
    const role = peerOn(one.region, one.store)?.role;
    const votes = role === 'Voter' || role === 'IncomingVoter';
    return [one.lastTerm, Math.max(one.lastIndex, one.applied), one.lastIndex, Number(votes)];
  };
  const ahead = (a: Survivor, b: Survivor): number => {
    const theirs = rank(b);
    return (
      rank(a)
        .map((value, i) => (theirs[i] ?? 0) - value)
        .find((gap) => gap !== 0) ?? a.store - b.store
    );
  };
  return survivors.filter((one) => one.region.id === region.id).toSorted(ahead)[0];
}

export interface Tombstone {
  readonly id: RegionId;
  readonly store: StoreId;
}

/**
 * The stores that this description still counts on, although their replicas were removed. They can never vote. Epochs
 * say nothing here, because a replica that is told of its removal leaves a tombstone with the last epoch that it knew.
 */
export const removedFrom = (region: Region, tombstones: readonly Tombstone[]): StoreId[] =>
  tombstones
    .filter(({ id, store }) => id === region.id && peerOn(region, store) !== undefined)
    .map(({ store }) => store);

export interface Planning {
  readonly survivors: readonly Survivor[];
  readonly tombstones: readonly Tombstone[];
  /** The stores that reported. */
  readonly stores: readonly StoreId[];
  readonly failed: readonly StoreId[];
  readonly newId: () => number | null;
}

export interface Planned {
  readonly stage: RecoveryStage;
  /** One for each store that reported, or none if the recovery is finished. */
  readonly plans: readonly StorePlan[];
}

/** The first stage that still has something to do, or the reason why there is no way on. */
export function nextStage({
  survivors,
  tombstones,
  stores,
  failed,
  newId,
}: Planning): Planned | string {
  const newest = newestRegions(survivors);
  const isLost = (region: Region) =>
    !canElect(region, [...failed, ...removedFrom(region, tombstones)]);
  // A voter whose store has missed the Region's split cannot answer either, while the old parent holds its keys there.
  const withoutReplica = ({ id, peers }: Region): StoreId[] =>
    peers
      .filter(({ role, storeId }) => role !== 'Learner' && stores.includes(storeId))
      .map(({ storeId }) => storeId)
      .filter((store) => !survivors.some((one) => one.store === store && one.region.id === id));
  const forcing =
    (chosen: readonly Survivor[]) =>
    (store: StoreId): RecoveryPlan => {
      const removed = chosen
        .filter((one) => one.store === store)
        .map(({ region }) => [region.id, withoutReplica(region)] as const)
        .filter(([, gone]) => gone.length > 0);
      return { force: idsOn(store, chosen), ...(removed.length > 0 && { removed }) };
    };
  // A forced leader can restart before it has applied the demotion that a learner has, and then still needs a failed voter.
  const isStranded = ({ id }: Region): boolean => {
    const voters = survivors.filter(
      ({ region, store }) => region.id === id && peerOn(region, store)?.role !== 'Learner',
    );
    return voters.length > 0 && voters.every(({ region }) => isLost(region));
  };
  const lost = newest.filter((region) => isLost(region) || isStranded(region));
  const forced = survivors.filter(({ isForced }) => isForced);
  const stage = (name: RecoveryStage, planOf: (store: StoreId) => RecoveryPlan): Planned => ({
    stage: name,
    plans: stores.map((store) => ({ store, ...planOf(store) })),
  });
  const chosen = lost
    .filter(({ id }) => !forced.some(({ region }) => region.id === id))
    .flatMap((region) => bestSurvivor(region, survivors) ?? []);
  // A merge that its target will commit must not be rolled back by its source.
  const merging = chosen.filter(({ hasCommitMerge }) => hasCommitMerge);
  if (merging.length > 0) return stage('ForceLeaderForCommitMerge', forcing(merging));
  if (chosen.length > 0) return stage('ForceLeader', forcing(chosen));
  const demoting = forced.filter(({ region }) => lost.some(({ id }) => id === region.id));
  const stale = survivors.filter(
    ({ region }) => !newest.some(({ id }) => id === region.id) && isLost(region),
  );
  if (demoting.length + stale.length > 0)
    return stage('DemoteFailedVoter', (store) => ({
      demote: idsOn(store, demoting),
      bury: idsOn(store, stale),
    }));
  const empty = emptyRegions(holesIn(newest), { survivors, stores, newId });
  if (typeof empty === 'string') return empty;
  if (empty.length > 0)
    return stage('CreateEmptyRegion', (store) => ({
      create: empty.filter((region) => peerOn(region, store)),
    }));
  return forced.length > 0
    ? stage('ExitForceLeader', () => ({}))
    : { stage: 'Finished', plans: [] };
}

const idsOn = (store: StoreId, survivors: readonly Survivor[]): RegionId[] =>
  survivors.filter((one) => one.store === store).map(({ region }) => region.id);

function emptyRegions(
  holes: readonly Hole[],
  { survivors, stores, newId }: Pick<Planning, 'survivors' | 'stores' | 'newId'>,
): Region[] | string {
  const regions: Region[] = [];
  for (const [i, hole] of holes.entries()) {
    const id = newId();
    const peerId = newId();
    const storeId = stores[i % stores.length];
    if (id === null || peerId === null || storeId === undefined)
      return 'PD has no ids left on its disk';
    const peers = [{ id: peerId, storeId, role: 'Voter' } as const];
    const region = { id, ...hole, epoch: { confVer: 1, version: 1 }, peers };
    const other = survivors.find((one) => regionsOverlap(one.region, region));
    if (other !== undefined)
      return `S${other.store} has an old replica of Region ${other.region.id} with keys that no newer Region holds`;
    regions.push(region);
  }
  return regions;
}
