// Determines a Region's status: who leads it and whether it can commit. Every view uses this result, so they all agree.

import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Campaign, Replica } from '../../state/raft.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld } from '../../state/world.ts';
import { shortfallsOf, type Availability } from './availability.ts';
import { candidatesOf, isAlive, leadersOf, termSpans } from '../cluster/selectors.ts';
import { mapRegions, reachesMajority } from '../cluster/region-map.ts';

/** What keeps a leader from working. `cut-off` means that it cannot reach a majority, in one or both directions. */
export type Impairment = 'paused' | 'cut-off' | 'disk-stuck' | 'disk-full' | 'disk-almost-full';

export interface CandidateReplica extends Replica {
  readonly campaign: Campaign;
}

/** The status of a Region. If several apply, the one listed first wins. */
export type RegionStatus =
  /** The cluster has no Region yet. */
  | { readonly kind: 'starting' }
  /** The Region does not exist: it was merged away, lost in a recovery, or not created yet. */
  | { readonly kind: 'absent'; readonly mergedInto: RegionId | null }
  /** An unsafe recovery has appointed a force leader, which needs no majority and serves no requests. */
  | { readonly kind: 'forced'; readonly leader: Replica }
  /** No store can reach a majority of working voters. A leader may not have noticed yet. */
  | {
      readonly kind: 'no-majority';
      readonly availability: Availability;
      /** The voters whose stores are up or paused. */
      readonly alive: readonly NodeId[];
      readonly leader: Replica | null;
    }
  /** `candidates` is sorted by term, highest first. `leader` is the old leader, if it has not stepped down yet. */
  | {
      readonly kind: 'electing';
      readonly candidates: readonly [CandidateReplica, ...CandidateReplica[]];
      readonly leader: Replica | null;
    }
  /** A majority could elect a leader, but no voter has started an election yet. */
  | { readonly kind: 'leaderless' }
  | { readonly kind: 'impaired'; readonly leader: Replica; readonly impairment: Impairment }
  /** Other replicas also believe that they are the leader. Their terms are older, unless a safety rule is switched off. */
  | {
      readonly kind: 'rivals';
      readonly leader: Replica;
      readonly rivals: readonly [Replica, ...Replica[]];
      readonly isSameTerm: boolean;
    }
  | { readonly kind: 'led'; readonly leader: Replica };

export type StatusOfKind<Kind extends RegionStatus['kind']> = Extract<RegionStatus, { kind: Kind }>;

/** Cached, because several views query hundreds of Regions in every frame. */
const knownStatuses = untilChange(() => new Map<RegionId, RegionStatus>());

export function regionStatus(world: StableWorld, region: RegionId): RegionStatus {
  const known = knownStatuses(world);
  const status = known.get(region) ?? diagnose(world, region);
  known.set(region, status);
  return status;
}

function diagnose(world: StableWorld, region: RegionId): RegionStatus {
  if (world.regions[region] === undefined) return missingStatus(world, region);
  const [leader = null, rival, ...moreRivals] = leadersOf(world, region);
  if (leader !== null && leader.forcedTerm === leader.term) return { kind: 'forced', leader };
  const availability = shortfallsOf(world).stopped.find((each) => each.region.id === region);
  if (availability !== undefined) {
    const alive = availability.voters.filter((store) => isAlive(world, store));
    return { kind: 'no-majority', availability, alive, leader };
  }
  const impairment = leader === null ? null : impairmentOf(world, leader);
  const isReachable = leader !== null && impairment !== 'paused' && impairment !== 'cut-off';
  const [candidate, ...moreCandidates] = runningCandidates(world, region).filter(
    (each) => !isReachable || threatens(world, each, leader),
  );
  if (candidate !== undefined)
    return { kind: 'electing', candidates: [candidate, ...moreCandidates], leader };
  if (leader === null) return { kind: 'leaderless' };
  // Two leaders in the same term is the more serious problem, so report that rather than an impaired leader.
  const isSameTerm = rival?.term === leader.term;
  if (impairment !== null && !isSameTerm) return { kind: 'impaired', leader, impairment };
  if (rival === undefined) return { kind: 'led', leader };
  return { kind: 'rivals', leader, rivals: [rival, ...moreRivals], isSameTerm };
}

function missingStatus(world: StableWorld, region: RegionId): RegionStatus {
  if (mapRegions(world).length === 0) return { kind: 'starting' };
  const merge = world.timeline.merges.findLast(
    ({ source, mergedAt }) => source.id === region && mergedAt !== null,
  );
  return { kind: 'absent', mergedInto: merge?.target.id ?? null };
}

const isFaultFree = untilChange(
  (world) =>
    Object.values(world.links).every(({ cut }) => !cut) &&
    Object.values(world.nodes).every(
      ({ kind, status, diskFault }) =>
        kind !== 'store' || (status === 'up' && diskFault.type === 'none'),
    ),
);

function impairmentOf(world: StableWorld, { store, region }: Replica): Impairment | null {
  if (isFaultFree(world)) return null;
  const { status, diskFault } = world.nodes[store] ?? {};
  if (status === 'paused') return 'paused';
  if (!reachesMajority(world, region, store)) return 'cut-off';
  const fault = diskFault?.type;
  return fault === 'stuck' || fault === 'full' || fault === 'almost-full' ? `disk-${fault}` : null;
}

/** Returns the candidates that can actually campaign, leaving out those that are paused or no longer members. */
function runningCandidates(world: StableWorld, region: RegionId): CandidateReplica[] {
  const peers = world.regions[region]?.region.peers ?? [];
  return candidatesOf(world, region).filter(
    (replica): replica is CandidateReplica =>
      world.nodes[replica.store]?.status === 'up' && peers.some(({ id }) => id === replica.peer),
  );
}

/** Whether a candidate can unseat a healthy leader: it is past pre-vote, has a higher term and reaches a majority. */
const threatens = (world: StableWorld, candidate: CandidateReplica, leader: Replica): boolean =>
  candidate.campaign.kind === 'vote' &&
  candidate.campaign.term > leader.term &&
  reachesMajority(world, candidate.region, candidate.store);

/** Returns the Region's most recent leader and when its leadership ended, or null if there has never been one. */
export function lastLeadership(
  world: StableWorld,
  region: RegionId,
): { readonly store: NodeId; readonly endedAt: Micros } | null {
  const spans = termSpans(world, region);
  const store = spans.findLast(({ leader }) => leader !== null)?.leader ?? null;
  if (store === null) return null;
  return { store, endedAt: Math.max(...spans.map(({ leaderTo }) => leaderTo ?? 0)) };
}
