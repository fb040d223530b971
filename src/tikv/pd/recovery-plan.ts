// Plans the next stage of an unsafe recovery from the reports of the surviving stores. It is a pure function, so the
// page can ask it what a recovery would do. (PD: pkg/unsaferecovery/unsafe_recovery_controller.go generatePlan)

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { Micros, RegionId, StoreId } from '../ids.ts';
import { areAdjacent } from '../raftstore/merge.ts';
import {
  cancelsOwnRemoval,
  countsComingVoters,
  salvagesKeys,
} from '../raftstore/recovery-rules.ts';
import {
  canElect,
  type Amendment,
  type PeerReport,
  type RecoveryPlan,
  type Salvage,
} from '../raftstore/recovery.ts';
import {
  highestEpoch,
  peerOn,
  regionsOverlap,
  sameEpoch,
  type Peer,
  type Region,
  type RegionEpoch,
} from '../raftstore/region.ts';
import { epochStale } from '../raftstore/rules.ts';

/** How long a recovery may take, unless the command says otherwise. (pd-ctl: 300 s) */
export const RECOVERY_TIMEOUT: Micros = 60_000_000;

export type RecoveryStage =
  | 'CollectReport'
  | 'SalvageKeys'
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

/** The parts of the holes that lie inside `range`, and the others. */
function cutOut(holes: readonly Hole[], range: Hole): { inside: Hole[]; rest: Hole[] } {
  const below = (key: Bytes, endKey: Bytes): boolean => endKey === '' || key < endKey;
  const inside: Hole[] = [];
  const rest: Hole[] = [];
  for (const hole of holes) {
    const startKey = hole.startKey > range.startKey ? hole.startKey : range.startKey;
    const endKey =
      range.endKey !== '' && below(range.endKey, hole.endKey) ? range.endKey : hole.endKey;
    if (!below(startKey, endKey)) {
      rest.push(hole);
      continue;
    }
    inside.push({ startKey, endKey });
    if (startKey !== hole.startKey) rest.push({ startKey: hole.startKey, endKey: startKey });
    if (endKey !== hole.endKey) rest.push({ startKey: endKey, endKey: hole.endKey });
  }
  return { inside, rest };
}

/** Whether this description of the survivor's Region still names its peer. */
const isListed = ({ region, store }: Survivor, described: Region): boolean =>
  peerOn(described, store)?.id === peerOn(region, store)?.id;

/**
 * The survivor with the most complete log. Among equals, a voter comes before a learner. A replica whose removal another
 * survivor has applied is out, because that can no longer be canceled. (selectLeader)
 */
export function bestSurvivor(
  region: Region,
  survivors: readonly Survivor[],
  broken: readonly string[] = [],
): Survivor | undefined {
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
  return survivors
    .filter((one) => one.region.id === region.id)
    .filter((one) => isListed(one, region) || !cancelsOwnRemoval(broken))
    .toSorted(ahead)[0];
}

export interface Tombstone {
  readonly id: RegionId;
  readonly store: StoreId;
  /** The Region as the tombstone describes it, if the store has reported that. */
  readonly region?: Region | undefined;
  /** The store has created an empty peer since. The tombstone still refuses older ones. */
  readonly hasSuccessor?: boolean;
}

/**
 * The stores that this description still counts on, although their replicas were removed. They can never vote. Epochs
 * say nothing here, because a replica that is told of its removal leaves a tombstone with the last epoch that it knew.
 */
export const removedFrom = (region: Region, tombstones: readonly Tombstone[]): StoreId[] =>
  tombstones
    .filter(({ hasSuccessor }) => hasSuccessor !== true)
    .filter(({ id, store }) => id === region.id && peerOn(region, store) !== undefined)
    .map(({ store }) => store);

export interface Planning {
  readonly survivors: readonly Survivor[];
  readonly tombstones: readonly Tombstone[];
  /** The highest version that each Region may have reached in the lost history. */
  readonly versions?: Readonly<Record<RegionId, number>>;
  /** The stores that reported. */
  readonly stores: readonly StoreId[];
  readonly failed: readonly StoreId[];
  readonly newId: () => number | null;
  /** The rules that are switched off. */
  readonly broken?: readonly string[];
}

export interface Planned {
  readonly stage: RecoveryStage;
  /** One for each store that reported, or none if the recovery is finished. */
  readonly plans: readonly StorePlan[];
}

type Reports = Pick<Planning, 'survivors' | 'tombstones' | 'stores' | 'failed' | 'broken'>;

const isLost = (region: Region, { failed, tombstones }: Reports): boolean =>
  !canElect(region, [...failed, ...removedFrom(region, tombstones)]);

/** The newest Regions that need a forced leader. */
export function lostRegions(reports: Reports): Region[] {
  const { survivors, broken } = reports;
  // A forced leader can restart before it has applied the demotion that a learner has, and then still needs a failed voter.
  const isStranded = ({ id }: Region): boolean => {
    const voters = survivors.filter(
      ({ region, store }) => region.id === id && peerOn(region, store)?.role !== 'Learner',
    );
    return voters.length > 0 && voters.every(({ region }) => isLost(region, reports));
  };
  const willBeLost = (region: Region): boolean => {
    const ahead = bestSurvivor(region, survivors, broken)?.ahead;
    return ahead !== undefined && isLost(ahead, reports);
  };
  return newestRegions(survivors).filter(
    (region) => isLost(region, reports) || isStranded(region) || willBeLost(region),
  );
}

/** The running stores that have no replica for these peers. One that missed the Region's split still holds the old parent. */
function withoutReplica(
  id: RegionId,
  peers: readonly Peer[],
  { stores, survivors }: Reports,
): StoreId[] {
  return peers
    .map(({ storeId }) => storeId)
    .filter((store) => stores.includes(store))
    .filter((store) => !survivors.some((one) => one.store === store && one.region.id === id));
}

/** The members that a tombstone has outlived: it has a later epoch, or names that peer or a newer one. */
function endedPeers(region: Region, tombstones: readonly Tombstone[]): Peer[] {
  return region.peers.filter(({ id, storeId }) =>
    tombstones.some(
      ({ store, region: last }) =>
        store === storeId &&
        last?.id === region.id &&
        (epochStale(region.epoch, last.epoch) || (peerOn(last, store)?.id ?? 0) >= id),
    ),
  );
}

const votersOf = ({ peers }: Region): Peer[] => peers.filter(({ role }) => role !== 'Learner');

/** The running stores that a forced leader must not wait for, because they cannot answer it. */
function absentFor({ region, ahead, store }: Survivor, reports: Reports): StoreId[] {
  // One that cancels its own removal waits for learners too.
  const isLeaving = ahead !== undefined && peerOn(ahead, store) === undefined;
  const awaited = (isLeaving ? region.peers : votersOf(region)).concat(
    ahead ? votersOf(ahead) : [],
  );
  // A store may hold another peer than the listed one. An older one would be replaced by an empty one, which may never get data.
  const isReplaced = ({ id, storeId }: Peer): boolean =>
    reports.survivors.some(
      (one) =>
        one.store === storeId &&
        one.region.id === region.id &&
        peerOn(one.region, storeId)?.id !== id,
    );
  const replaced = countsComingVoters(reports.broken ?? []) ? awaited.filter(isReplaced) : [];
  const ended = [region, ahead ?? region].flatMap((each) => endedPeers(each, reports.tombstones));
  const gone = replaced.concat(ended).map(({ storeId }) => storeId);
  return [...new Set(withoutReplica(region.id, awaited, reports).concat(gone))];
}

/** Keys that no newest Region holds, and the outdated replica that has the newest data for them. */
export interface Remnant {
  readonly holder: Survivor;
  readonly ranges: readonly Hole[];
  /** Its Region has a majority, which may still bring it the split that it missed, or a forced leader will merge it. */
  readonly mayCatchUp: boolean;
}

/** What outdated replicas hold of the keys between the newest Regions, and the keys that nobody holds. */
export function remnantsOf(reports: Reports): { remnants: Remnant[]; holes: Hole[] } {
  const { survivors, failed, broken = [] } = reports;
  const newest = newestRegions(survivors);
  let holes = holesIn(newest);
  const remnants: Remnant[] = [];
  if (!salvagesKeys(broken)) return { remnants, holes };
  // A survivor that will lead has the split in its log, so its keys get their Regions.
  const chosen = lostRegions(reports).flatMap(
    (region) => bestSurvivor(region, survivors, broken) ?? [],
  );
  for (const { region } of chosen) holes = cutOut(holes, region).rest;
  const newestFirst = survivors.toSorted(
    (a, b) =>
      b.region.epoch.version - a.region.epoch.version ||
      b.lastTerm - a.lastTerm ||
      b.lastIndex - a.lastIndex ||
      a.store - b.store,
  );
  for (const holder of newestFirst) {
    const { inside: ranges, rest } = cutOut(holes, holder.region);
    if (ranges.length === 0) continue;
    holes = rest;
    const region = newest.find(({ id }) => id === holder.region.id) ?? holder.region;
    const absent = withoutReplica(region.id, region.peers, reports);
    const isSource = chosen.some(
      (target) =>
        target.store === holder.store &&
        target.hasCommitMerge &&
        areAdjacent(target.region, holder.region),
    );
    const mayCatchUp =
      isSource || (isListed(holder, region) && canElect(region, failed.concat(absent)));
    remnants.push({ holder, ranges, mayCatchUp });
  }
  return { remnants, holes };
}

/** The first stage that still has something to do, or the reason why there is no way on. */
export function nextStage(planning: Planning): Planned | string {
  const { survivors, stores, broken } = planning;
  const stage = (name: RecoveryStage, planOf: (store: StoreId) => RecoveryPlan): Planned => ({
    stage: name,
    plans: stores.map((store) => ({ store, ...planOf(store) })),
  });
  // This comes first, because a forced leader's snapshot would replace an outdated replica's data.
  const { remnants, holes } = remnantsOf(planning);
  const stuck = remnants.filter(({ mayCatchUp }) => !mayCatchUp);
  const salvaged = salvagesOf(stuck, planning);
  if (salvaged === null) return NO_IDS;
  const salvaging = stage('SalvageKeys', (store) => ({
    force: [],
    salvage: salvaged.filter(({ regions }) => regions.some((region) => peerOn(region, store))),
  }));
  if (stuck.length > 0) return salvaging;
  const forcing =
    (chosen: readonly Survivor[]) =>
    (store: StoreId): RecoveryPlan => {
      const removed = chosen
        .filter((one) => one.store === store)
        .map((one) => [one.region.id, absentFor(one, planning)] as const)
        .filter(([, gone]) => gone.length > 0);
      return { force: idsOn(store, chosen), ...(removed.length > 0 && { removed }) };
    };
  const lost = lostRegions(planning);
  const forced = survivors.filter(({ isForced }) => isForced);
  const chosen = lost
    .filter(({ id }) => !forced.some(({ region }) => region.id === id))
    .flatMap((region) => bestSurvivor(region, survivors, broken) ?? []);
  // A merge that its target will commit must not be rolled back by its source.
  const merging = chosen.filter(({ hasCommitMerge }) => hasCommitMerge);
  if (merging.length > 0) return stage('ForceLeaderForCommitMerge', forcing(merging));
  if (chosen.length > 0) return stage('ForceLeader', forcing(chosen));
  // Nothing is destroyed or created until these replicas have caught up, so PD asks again.
  if (remnants.length > 0) return salvaging;
  const newest = newestRegions(survivors);
  const demoting = forced.filter(({ region }) => lost.some(({ id }) => id === region.id));
  const stale = survivors.filter(
    ({ region }) => !newest.some(({ id }) => id === region.id) && isLost(region, planning),
  );
  if (demoting.length + stale.length > 0)
    return stage('DemoteFailedVoter', (store) => {
      const amends = demoting
        .filter((one) => one.store === store)
        .flatMap(({ region }) => amendmentOf(region, planning) ?? []);
      return {
        demote: idsOn(store, demoting),
        bury: idsOn(store, stale),
        ...(amends.length > 0 && { amends }),
      };
    });
  const empty = emptyRegions(holes, planning);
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

/** The Region's epoch, raised above every later one that a tombstone has for it or for its keys. */
function epochAbove(region: Region, tombstones: readonly Tombstone[]): RegionEpoch {
  let { epoch } = region;
  for (const other of tombstones.flatMap((each) => each.region ?? [])) {
    const { confVer, version } = other.epoch;
    if (other.id === region.id && epochStale(region.epoch, other.epoch))
      epoch = highestEpoch(epoch, {
        confVer: confVer + 1,
        version: version > region.epoch.version ? version + 1 : 0,
      });
    else if (version > region.epoch.version && regionsOverlap(other, region))
      epoch = highestEpoch(epoch, { confVer: 0, version: version + 1 });
  }
  return epoch;
}

/** Null if the lost history has left nothing in the Region's way. */
function amendmentOf(region: Region, { tombstones, versions = {} }: Planning): Amendment | null {
  let floor = epochAbove(region, tombstones);
  // Clients may have cached a lost version. If a later split used it again, stores would accept it for other keys.
  const possible = versions[region.id] ?? 0;
  if (possible > region.epoch.version)
    floor = highestEpoch(floor, { confVer: 0, version: possible + 1 });
  const gone = endedPeers(region, tombstones).map(({ id }) => id);
  return sameEpoch(floor, region.epoch) && gone.length === 0
    ? null
    : { region: region.id, floor, gone };
}

const NO_IDS = 'PD has no ids left on its disk';

/** A Region with one voter. Null if PD has no ids left. */
function newRegion(
  range: Hole,
  storeId: StoreId,
  version: number,
  { newId, tombstones }: Planning,
): Region | null {
  const id = newId();
  const peerId = newId();
  if (id === null || peerId === null) return null;
  const peers = [{ id: peerId, storeId, role: 'Voter' } as const];
  const region = { id, ...range, epoch: { confVer: 1, version }, peers };
  return { ...region, epoch: epochAbove(region, tombstones) };
}

function salvagesOf(remnants: readonly Remnant[], planning: Planning): Salvage[] | null {
  const salvages: Salvage[] = [];
  for (const { holder, ranges } of remnants) {
    const { region: from, store } = holder;
    const regions = ranges.map((range) =>
      newRegion(range, store, from.epoch.version + 1, planning),
    );
    if (!regions.every((region) => region !== null)) return null;
    salvages.push({ from, regions });
  }
  return salvages;
}

function emptyRegions(holes: readonly Hole[], planning: Planning): Region[] | string {
  const { survivors, stores } = planning;
  const regions: Region[] = [];
  for (const [i, hole] of holes.entries()) {
    const region = newRegion(
      hole,
      must(stores[i % stores.length], 'a surviving store'),
      1,
      planning,
    );
    if (region === null) return NO_IDS;
    const other = survivors.find((one) => regionsOverlap(one.region, region));
    if (other !== undefined)
      return `S${other.store} has an old replica of Region ${other.region.id} with keys that no newer Region holds`;
    regions.push(region);
  }
  return regions;
}
