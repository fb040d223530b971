// Reads the stores' reports for an unsafe recovery: which Regions have lost their majority, and which survivor leads each.

import type { RegionId, StoreId } from '../ids.ts';
import { cancelOwnRemoval, countComingVoters } from '../raftstore/recovery-rules.ts';
import { canElect, type PeerReport } from '../raftstore/recovery.ts';
import { epochStale, peerOn, regionsOverlap, type Peer, type Region } from '../raftstore/region.ts';
import { decide, isOn } from '../rules/decide.ts';
import { forceAboveTerms } from './recovery-rules.ts';

export interface Survivor extends PeerReport {
  readonly store: StoreId;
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

/** Whether this description of the survivor's Region still names its peer. */
export const isListed = ({ region, store }: Survivor, described: Region): boolean =>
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
    .filter((one) => isListed(one, region) || !isOn(cancelOwnRemoval, broken))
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
 * The stores that this description still counts on, although their replicas were removed. They can never vote. A
 * tombstone counts whatever its epoch, because a replica that is told of its removal leaves the last epoch that it knew.
 * Only if the store has an empty peer again must the tombstone show that this is not the listed one.
 */
const removedFrom = (region: Region, tombstones: readonly Tombstone[]): StoreId[] =>
  tombstones
    .filter((each) => each.hasSuccessor !== true || endedPeers(region, [each]).length > 0)
    .filter(({ id, store }) => id === region.id && peerOn(region, store) !== undefined)
    .map(({ store }) => store);

export interface Reports {
  readonly survivors: readonly Survivor[];
  readonly tombstones: readonly Tombstone[];
  /** The stores that reported. */
  readonly stores: readonly StoreId[];
  readonly failed: readonly StoreId[];
  /** The rules that are switched off. */
  readonly broken?: readonly string[];
}

export const isLost = (region: Region, { failed, tombstones }: Reports): boolean =>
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

/** The members that a tombstone has outlived: it has a later epoch, or names that peer or a newer one. */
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

/** The running stores that a forced leader must not wait for, because they cannot answer it. */
export function absentFor({ region, ahead, store }: Survivor, reports: Reports): StoreId[] {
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
  const replaced = isOn(countComingVoters, reports.broken ?? []) ? awaited.filter(isReplaced) : [];
  const ended = [region, ahead ?? region].flatMap((each) => endedPeers(each, reports.tombstones));
  const gone = replaced.concat(ended).map(({ storeId }) => storeId);
  return [...new Set(withoutReplica(region.id, awaited, reports).concat(gone))];
}

/**
 * The highest term among the survivors of this one's Region, or null if it has that term itself. Without pre-vote, a voter
 * raises its term with every hopeless campaign, and a learner never hears of it.
 */
export function termAbove(chosen: Survivor, { survivors, broken = [] }: Reports): number | null {
  const terms = survivors
    .filter((one) => one.region.id === chosen.region.id)
    .map(({ term }) => term);
  const facts = { highestTerm: Math.max(...terms), chosenTerm: chosen.term };
  return decide(forceAboveTerms, facts, broken).holds ? facts.highestTerm : null;
}
