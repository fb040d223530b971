// Plans the next stage of an unsafe recovery from the reports of the surviving stores. It is a pure function, so the UI
// can also use it to preview a recovery. (PD: pkg/unsaferecovery/unsafe_recovery_controller.go generatePlan)

import { must } from '../../base/assert.ts';
import type { Micros, RegionId, StoreId } from '../ids.ts';
import type { Amendment, RecoveryPlan, Salvage } from '../raftstore/recovery.ts';
import {
  epochStale,
  highestEpoch,
  peerOn,
  regionsOverlap,
  sameEpoch,
  type Bounds,
  type Region,
  type RegionEpoch,
} from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import { remnantsOf, type Remnant } from './recovery-remnants.ts';
import {
  absentFor,
  bestSurvivor,
  endedPeers,
  isLost,
  lostRegions,
  newestRegions,
  termAbove,
  type Reports,
  type Survivor,
  type Tombstone,
} from './recovery-reports.ts';
import { outrankMissedSplit } from './recovery-rules.ts';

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

export interface StorePlan extends RecoveryPlan {
  readonly store: StoreId;
}

export interface Planning extends Reports {
  /** The highest version that each Region may have reached before the stores failed, even if no survivor saw it. */
  readonly versions?: Readonly<Record<RegionId, number>>;
  readonly newId: () => number | null;
}

export interface Planned {
  readonly stage: RecoveryStage;
  /** There is one plan for each store that reported, and none once the recovery is finished. */
  readonly plans: readonly StorePlan[];
}

/** Returns the first stage that still has work to do, or the reason why the recovery cannot continue. */
export function nextStage(planning: Planning): Planned | string {
  const { survivors, stores, broken } = planning;
  const stage = (name: RecoveryStage, planOf: (store: StoreId) => RecoveryPlan): Planned => ({
    stage: name,
    plans: stores.map((store) => ({ store, ...planOf(store) })),
  });
  // Salvaging comes first, because a forced leader's snapshot would overwrite an outdated replica's data.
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
      const onStore = chosen.filter((one) => one.store === store);
      const removed = onStore
        .map((one) => [one.region.id, absentFor(one, planning)] as const)
        .filter(([, gone]) => gone.length > 0);
      const terms = onStore.flatMap((one) => {
        const term = termAbove(one, planning);
        return term === null ? [] : [[one.region.id, term] as const];
      });
      return {
        force: idsOn(store, chosen),
        ...(removed.length > 0 && { removed }),
        ...(terms.length > 0 && { terms }),
      };
    };
  const lost = lostRegions(planning);
  const forced = survivors.filter(({ isForced }) => isForced);
  const chosen = lost
    .filter(({ id }) => !forced.some(({ region }) => region.id === id))
    .flatMap((region) => bestSurvivor(region, survivors, broken) ?? []);
  // Merge targets get their forced leaders first, so that a source cannot roll back a merge that its target is going to
  // commit.
  const merging = chosen.filter(({ hasCommitMerge }) => hasCommitMerge);
  if (merging.length > 0) return stage('ForceLeaderForCommitMerge', forcing(merging));
  if (chosen.length > 0) return stage('ForceLeader', forcing(chosen));
  // Some keys exist only on outdated replicas that may still catch up. PD must not destroy or create anything yet, so
  // it sends a plan with nothing to salvage, which just makes the stores report again.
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

/**
 * Returns the Region's epoch, raised if necessary so that it does not look stale. The result is above any later epoch
 * found in a tombstone of this Region or an overlapping one.
 */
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

/**
 * Log entries lost in a recovery may already have raised the Region's epoch or destroyed some of its members. Returns the
 * amendment that accounts for those effects, or null if none is needed.
 */
function amendmentOf(region: Region, { tombstones, versions = {} }: Planning): Amendment | null {
  let floor = epochAbove(region, tombstones);
  // A client may have cached a version that only the failed stores reached, so the Region skips past it. If a later
  // split reused that version for a different key range, the client's outdated requests would pass the epoch check.
  const possible = versions[region.id] ?? 0;
  if (possible > region.epoch.version)
    floor = highestEpoch(floor, { confVer: 0, version: possible + 1 });
  const gone = endedPeers(region, tombstones).map(({ id }) => id);
  return sameEpoch(floor, region.epoch) && gone.length === 0
    ? null
    : { region: region.id, floor, gone };
}

const NO_IDS = 'PD has no ids left on its disk';

/** Creates a Region with a single voter. Returns null if PD has no ids left. */
function newRegion(
  range: Bounds,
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
  const { survivors, versions = {}, broken = [] } = planning;
  const missed = isOn(outrankMissedSplit, broken)
    ? [...survivors.map(({ region }) => region.epoch.version), ...Object.values(versions)]
    : [];
  const salvages: Salvage[] = [];
  for (const { holder, ranges } of remnants) {
    const { region: from, store } = holder;
    const regions = ranges.map((range) =>
      newRegion(range, store, Math.max(from.epoch.version, ...missed) + 1, planning),
    );
    if (!regions.every((region) => region !== null)) return null;
    salvages.push({ from, regions });
  }
  return salvages;
}

function emptyRegions(holes: readonly Bounds[], planning: Planning): Region[] | string {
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
