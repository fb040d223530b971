// The times in which a Region had no leader, or none that could work.

import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { leaderOf } from '../cluster/questions.ts';
import type { Cause } from './cause.ts';
import { election, electionTimeout, lastElection, leaderLost, leadership } from './elections.ts';
import { noMajority } from './majority.ts';
import { outages, stopsOf } from './obstacles.ts';
import { during, isOf, last, type Asked, type RecordOf, type Span } from '../journal/search.ts';
import { commandOf, disturbances, nodesNamed, suspectsIn } from './suspects.ts';

type Won = RecordOf<'raft/became-leader'>;

export interface LeaderGap extends Span {
  readonly region: RegionId;
  /** At first a leader may still have been in office, but `disabled` itself or `alone` because its followers were. */
  readonly kind: 'vacant' | 'disabled' | 'alone';
  /** The leader before it. */
  readonly leader: NodeId | null;
  /** The election that ended it, or null while it lasts. */
  readonly next: Won | null;
  readonly causes: readonly Cause[];
}

/** The gaps that overlap this time, oldest first. */
export function leaderGaps(asked: Asked, region: RegionId, span: Span): LeaderGap[] {
  const later = during(
    asked,
    'raft/became-leader',
    { from: span.from + 1, to: asked.world.at },
    ({ event }) => event.region === region,
  );
  return [lastElection(asked, region, span.from), ...later]
    .flatMap((won, i) => {
      if (won !== null && won.at > span.to) return [];
      const next = later[i] ?? null;
      return (won === null ? firstGap(asked, region, next) : gapAfter(asked, won, next)) ?? [];
    })
    .filter(({ from, to }) => from < span.to && to >= span.from && from < to);
}

function firstGap(asked: Asked, region: RegionId, next: Won | null): LeaderGap | null {
  const { world } = asked;
  if (next === null && leaderOf(world, region) !== null) return null;
  const to = next?.at ?? world.at;
  const split = last(asked, 'raftstore/region-split', to, ({ event }) =>
    event.regions.some(({ id }) => id === region && id !== event.region),
  );
  // Without the start of the history, an earlier leader may simply no longer be on record.
  if (split === null && asked.records.ofType('world/started').length === 0) return null;
  const causes = next === null ? leadership(asked, region, to) : [election(asked, next)];
  return { region, kind: 'vacant', leader: null, from: split?.at ?? 0, to, next, causes };
}

/** When the winner of an election died or stepped down, if it did by then. */
function officeEnd(asked: Asked, won: Won, to: Micros): Micros | null {
  const member = { store: won.id.node, region: won.event.region };
  const term = { from: won.at, to };
  const ends = [
    ...stopsOf(asked, member.store, term).filter(({ event }) => event.type !== 'node/paused'),
    ...during(asked, 'raft/became-follower', term, isOf(member)),
  ].filter(({ n }) => n > won.n);
  return ends.length === 0 ? null : Math.min(...ends.map(({ at }) => at));
}

function gapAfter(asked: Asked, won: Won, next: Won | null): LeaderGap | null {
  const { region } = won.event;
  const leader = won.id.node;
  const to = next?.at ?? asked.world.at;
  const end = officeEnd(asked, won, to) ?? next?.at;
  if (end === undefined) return null;
  const causes =
    next === null
      ? leadership(asked, region, to)
      : [election(asked, next), ...leaderLost(asked, won, { from: end, to: end })];
  const gap = { region, leader, to, next, causes };
  const faults = disablers(asked, won, end, causes);
  if (faults.length === 0) return { ...gap, kind: 'vacant', from: end };
  // A slow or lossy link may let the leader work for a while yet.
  const worked = last(asked, 'raft/committed', end, isOf({ store: leader, region }))?.at ?? 0;
  const from = Math.max(won.at, worked, ...faults.map(({ record }) => record.at));
  const isOwn = faults.some((fault) => nodesNamed(commandOf(fault)).includes(leader));
  return { ...gap, kind: isOwn ? 'disabled' : 'alone', from };
}

/** The faults among these causes that kept a leader from working before it lost its office. */
function disablers(asked: Asked, won: Won, end: Micros, causes: readonly Cause[]): Cause[] {
  const member = { store: won.id.node, region: won.event.region };
  const before = { from: Math.max(won.at, end - electionTimeout(asked)), to: end - 1 };
  const inForce = disturbances(
    suspectsIn([
      ...outages(asked, member.store, { ...before, from: before.to }),
      ...noMajority(asked, member, before, 'answers'),
    ]),
  );
  const blamed = new Set(suspectsIn(causes).map(({ cause }) => cause.record));
  return inForce.map(({ cause }) => cause).filter(({ record }) => blamed.has(record));
}
