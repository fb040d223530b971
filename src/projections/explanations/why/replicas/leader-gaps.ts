// Finds the periods in which a Region had no working leader.

import { t } from '../../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import { regionsOverlap } from '../../../../tikv/raftstore/region.ts';
import { leaderOf } from '../../../topics/cluster/questions.ts';
import {
  during,
  having,
  isOf,
  last,
  newest,
  type Asked,
  type Span,
} from '../../../topics/journal/search.ts';
import { isWhole, outcome, type Cause } from '../answer/cause.ts';
import {
  election,
  electionTimeout,
  lastElection,
  leaderLost,
  leadership,
  ledUntil,
  splitOff,
  type Won,
} from '../causes/elections.ts';
import { noMajority } from '../causes/majority.ts';
import { mergeCause, mergesOf } from '../causes/scheduling.ts';
import { outages } from '../causes/obstacles.ts';
import { whyRecovering } from '../causes/recovery.ts';
import { commandOf, disturbances, nodesNamed } from '../blame/suspects.ts';
import { treeOf } from '../answer/chain.ts';

export interface LeaderGap extends Span {
  readonly region: RegionId;
  /**
   * How the gap began. `vacant` means that the Region had no leader. `disabled` means that a fault hit the leader, and
   * `alone` that faults hit its followers.
   */
  readonly kind: 'vacant' | 'disabled' | 'alone';
  /** The store that led before the gap. */
  readonly leader: NodeId | null;
  /** The election that ended the gap, or null if the gap is still open. */
  readonly next: Won | null;
  readonly causes: readonly Cause[];
}

/** Returns the periods without a working leader that overlap `span`, oldest first. */
export function leaderGaps(asked: Asked, region: RegionId, span: Span): LeaderGap[] {
  const since = { from: span.from + 1, to: asked.world.at };
  const later = during(asked, 'raft/became-leader', since, having({ region }));
  const end = regionEnd(asked, region)?.record.at ?? Infinity;
  return [lastElection(asked, region, span.from), ...later]
    .flatMap((won, i) => {
      if (won !== null && won.at > span.to) return [];
      const next = later[i] ?? null;
      return (won === null ? firstGap(asked, region, next) : gapAfter(asked, won, next)) ?? [];
    })
    .map((gap) => ({ ...gap, to: Math.min(gap.to, end) }))
    .filter(({ from, to }) => from < span.to && to >= span.from && from < to);
}

/**
 * Finds the merge or unsafe recovery that removed a Region. Returns null if the Region still exists, or if the journal
 * has no record of its removal.
 */
export function regionEnd(asked: Asked, region: RegionId): Cause | null {
  if (asked.world.regions[region] !== undefined) return null;
  const to = asked.world.at;
  const birth = splitOff(asked, region, to);
  const since = { from: lastElection(asked, region, to)?.at ?? birth?.at ?? 0, to };
  const [merged] = mergesOf(asked, region, to);
  if (merged !== undefined) return mergeCause(asked, merged);
  const keys =
    birth?.event.regions.find(({ id }) => id === region) ??
    newest(asked, 'raftstore/peer-started', ({ event }) => event.region.id === region)?.event
      .region;
  const [taken] = (
    ['raftstore/leader-forced', 'raftstore/region-recreated', 'raftstore/region-salvaged'] as const
  )
    .flatMap((type) => during(asked, type, since, ({ event }) => event.region !== region))
    .filter(({ event }) => keys !== undefined && regionsOverlap(event.described, keys))
    .toSorted((a, b) => a.n - b.n);
  if (taken === undefined) return null;
  const heir = taken.event.region;
  const effect = t(
    'the unsafe recovery gave up Region {region}, and gave its keys to Region {heir}',
    { region, heir },
  );
  return outcome(['fact', region], taken, effect, () => whyRecovering(asked, taken));
}

function firstGap(asked: Asked, region: RegionId, next: Won | null): LeaderGap | null {
  const { world } = asked;
  if (next === null && leaderOf(world, region) !== null) return null;
  const to = next?.at ?? world.at;
  const split = splitOff(asked, region, to);
  const starts = during(asked, 'raftstore/peer-started', { from: 0, to });
  const made = split ?? starts.find(({ event }) => event.region.id === region);
  // If the journal has dropped its oldest records, the Region may have had a leader whose election was among them.
  if (made === undefined || (split === null && !isWhole(asked))) return null;
  const causes = next === null ? leadership(asked, region, to) : [election(asked, next)];
  return { region, kind: 'vacant', leader: null, from: made.at, to, next, causes };
}

function gapAfter(asked: Asked, won: Won, next: Won | null): LeaderGap | null {
  const { region } = won.event;
  const leader = won.id.node;
  const to = next?.at ?? asked.world.at;
  const end = ledUntil(asked, won, to) ?? next?.at;
  if (end === undefined) return null;
  const causes =
    next === null
      ? leadership(asked, region, to)
      : [election(asked, next), ...leaderLost(asked, won, { from: end, to: end })];
  const gap = { region, leader, to, next, causes };
  const faults = disablers(asked, won, end, causes);
  if (faults.length === 0) return { ...gap, kind: 'vacant', from: end };
  // A leader may keep committing for a while over a slow or lossy link. The gap cannot start before its last commit.
  const worked = last(asked, 'raft/committed', end, isOf({ store: leader, region }))?.at ?? 0;
  const from = Math.max(won.at, worked, ...faults.map(({ record }) => record.at));
  const isOwn = faults.some((fault) => nodesNamed(commandOf(fault)).includes(leader));
  return { ...gap, kind: isOwn ? 'disabled' : 'alone', from };
}

/** The faults among these causes that kept a leader from working before it lost its leadership. */
function disablers(asked: Asked, won: Won, end: Micros, causes: readonly Cause[]): Cause[] {
  const member = { store: won.id.node, region: won.event.region };
  const before = { from: Math.max(won.at, end - electionTimeout(asked)), to: end - 1 };
  const inForce = [
    ...outages(asked, member.store, { ...before, from: before.to }),
    ...noMajority(asked, member, before, 'answers'),
  ];
  const blamed = new Set(treeOf(causes).map(({ cause }) => cause.record));
  return disturbances(treeOf(inForce)).flatMap(({ cause }) =>
    blamed.has(cause.record) ? cause : [],
  );
}
