// Analyzes the stores' reports during an unsafe recovery. It finds the Regions that have lost their majority, and
// chooses a surviving replica to lead each of them.

import type { RegionId, StoreId } from '../ids.ts';
import { cancelOwnRemoval, countComingVoters } from '../raftstore/recovery-rules.ts';
import { canElect, type PeerReport } from '../raftstore/recovery.ts';
import { epochStale, peerOn, regionsOverlap, type Peer, type Region } from '../raftstore/region.ts';
import { holds, isOn } from '../rules/decide.ts';
import { forceAboveTerms } from './recovery-rules.ts';

export interface Survivor extends PeerReport {
  readonly store: StoreId;
}

/** Returns the newest Region that any survivor knows for each key range, in key order. (PD: buildUpFromReports) */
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

/** Checks whether the survivor's peer is still a member according to `described`, another version of its Region. */
export const isListed = ({ region, store }: Survivor, described: Region): boolean =>
  peerOn(described, store)?.id === peerOn(region, store)?.id;

/**
 * Chooses the survivor with the most complete log, preferring a voter to a learner in a tie. A replica is not eligible
 * if another survivor has applied its removal, because the removal can no longer be canceled. (PD: selectLeader)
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
  const byBestLog = (a: Survivor, b: Survivor): number => {
    const otherRank = rank(b);
    return (
      rank(a)
        .map((value, i) => (otherRank[i] ?? 0) - value)
        .find((gap) => gap !== 0) ?? a.store - b.store
    );
  };
  return survivors
    .filter((one) => one.region.id === region.id)
    .filter((one) => isListed(one, region) || !isOn(cancelOwnRemoval, broken))
    .toSorted(byBestLog)[0];
}

export interface Tombstone {
  readonly id: RegionId;
  readonly store: StoreId;
  /** The Region as the tombstone describes it, if the store has reported that. */
  readonly region?: Region | undefined;
  /**
   * True if the store has since created a new, empty peer of the Region. The tombstone still applies to older peers.
   */
  readonly hasSuccessor?: boolean;
}

/**
 * Returns the stores that the Region still lists as members, but that cannot vote because their replicas were
 * destroyed. Normally a tombstone with any epoch proves this, because a replica may be destroyed before it learns the
 * latest epoch. If the store has since created a new peer, the Region may be listing that one, so the tombstone counts
 * only if `endedPeers` confirms it.
 */
const removedFrom = (region: Region, tombstones: readonly Tombstone[]): StoreId[] =>
  tombstones
    .filter((each) => each.hasSuccessor !== true || endedPeers(region, [each]).length > 0)
    .filter(({ id, store }) => id === region.id && peerOn(region, store) !== undefined)
    .map(({ store }) => store);

export interface Reports {
  readonly survivors: readonly Survivor[];
  readonly tombstones: readonly Tombstone[];
  /** The stores that have sent a report. */
  readonly stores: readonly StoreId[];
  readonly failed: readonly StoreId[];
  /** The rules that are switched off. */
  readonly broken?: readonly string[];
}

export const isLost = (region: Region, { failed, tombstones }: Reports): boolean =>
  !canElect(region, [...failed, ...removedFrom(region, tombstones)]);

/** Returns the Regions that need a forced leader, because they have lost their majority or are about to. */
export function lostRegions(reports: Reports): Region[] {
  const { survivors, broken } = reports;
  // A forced leader may restart before it applies the demotion of the failed voters. It then still lacks a majority,
  // even if a learner has applied the demotion and reports a healthy Region.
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

/**
 * Returns the running stores that should have one of these peers but do not, perhaps because they missed the split that
 * created the Region.
 */
export function withoutReplica(
  id: RegionId,
  peers: readonly Peer[],
  { stores, survivors }: Reports,
): StoreId[] {
  return peers
    .map(({ storeId }) => storeId)
    .filter((store) => stores.includes(store))
    .filter((store) => !survivors.some((one) => one.store === store && one.region.id === id));
}

/**
 * Returns the Region's members that are known to be destroyed. The proof is a tombstone on the member's store that
 * either has a later epoch than the Region, or lists a peer id at least as high as the member's.
 */
export function endedPeers(region: Region, tombstones: readonly Tombstone[]): Peer[] {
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

/** Returns the running stores that a forced leader must not wait for, because they cannot answer it. */
export function absentFor({ region, ahead, store }: Survivor, reports: Reports): StoreId[] {
  // A forced leader normally waits only for voters. If its log contains its own removal, it must cancel that removal,
  // and then it waits for the learners too.
  const isLeaving = ahead !== undefined && peerOn(ahead, store) === undefined;
  const awaited = (isLeaving ? region.peers : votersOf(region)).concat(
    ahead ? votersOf(ahead) : [],
  );
  // A store may hold a different peer from the one that the Region lists, so the forced leader skips that store. If the
  // store's peer is the older one, a message would make the store replace it with an empty peer, which might never
  // receive any data.
  const isReplaced = ({ id, storeId }: Peer): boolean =>
    reports.survivors.some(
      (one) =>
        one.store === storeId &&
        one.region.id === region.id &&
        peerOn(one.region, storeId)?.id !== id,
    );
  const replaced = isOn(countComingVoters, reports.broken ?? []) ? awaited.filter(isReplaced) : [];
  const ended = [region, ahead ?? region].flatMap((each) => endedPeers(each, reports.tombstones));
  const unavailable = replaced.concat(ended).map(({ storeId }) => storeId);
  return [...new Set(withoutReplica(region.id, awaited, reports).concat(unavailable))];
}

/**
 * Returns the highest term among the Region's survivors, or null if the chosen one already has it. Terms can differ
 * widely without pre-vote, because every failed campaign raises a voter's term, and learners get no vote requests.
 */
export function termAbove(chosen: Survivor, { survivors, broken = [] }: Reports): number | null {
  const terms = survivors
    .filter((one) => one.region.id === chosen.region.id)
    .map(({ term }) => term);
  const facts = { highestTerm: Math.max(...terms), chosenTerm: chosen.term };
  return holds(forceAboveTerms, facts, broken) ? facts.highestTerm : null;
}
