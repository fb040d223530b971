// Why a replica cannot acknowledge new entries yet: it first needs a snapshot, or the entries that it missed.

import { t } from '../../language/translate.ts';
import { storeNode, type Micros, type NodeId, type PeerId } from '../../tikv/ids.ts';
import {
  during,
  isOf,
  last,
  latest,
  type Asked,
  type Member,
  type RecordOf,
  type Span,
} from '../journal/search.ts';
import { duration, nodeName } from '../state/format.ts';
import type { Replica } from '../state/raft.ts';
import { asSentence } from '../wording/line.ts';
import { cause, type Cause } from './cause.ts';
import {
  cuts,
  diskTroubles,
  FULL_DISK,
  outages,
  regionOf,
  silence,
  SLOW_DISK,
  type Awaited,
} from './obstacles.ts';
import { whyOrdered } from './scheduling.ts';

type Growth = RecordOf<'raft/appended' | 'raftstore/snapshot-installed'>;

/** The last time that a replica's log grew. */
export const lastGrowth = (asked: Asked, member: Member, at: Micros): Growth | null =>
  latest<Growth>([
    last(asked, 'raft/appended', at, isOf(member)),
    last(asked, 'raftstore/snapshot-installed', at, isOf(member)),
  ]);

/** The end of a replica's log at that time, or 0 if that is not on record. */
export function lastIndexAt(asked: Asked, member: Member, at: Micros): number {
  const event = lastGrowth(asked, member, at)?.event;
  return (event?.type === 'raft/appended' ? event.entries.at(-1)?.index : event?.index) ?? 0;
}

/** Says so if, as its leader saw it, a follower was catching up during this time. One that is cut off or down is not. */
export function catchingUp(
  asked: Asked,
  leader: Member,
  follower: Pick<Replica, 'store' | 'peer'>,
  span: Span,
): Cause[] {
  const { peer } = follower;
  const member = { store: follower.store, region: leader.region };
  const isOurs = (each: RecordOf<'raft/progress-changed'>): boolean =>
    isOf(leader)(each) && each.event.peer === peer;
  const stalled = [
    last(asked, 'raft/progress-changed', span.from, isOurs),
    ...during(asked, 'raft/progress-changed', span, isOurs),
  ].find((each) => each !== null && (each.event.state !== 'Replicate' || each.event.paused));
  if (!stalled || isAway(asked, leader.store, member.store, span.to)) return [];
  const wanted = snapshotWanted(asked, member, peer, span);
  // A new leader probes every follower, also one that lacks nothing.
  const committed = last(asked, 'raft/committed', span.from, isOf(leader))?.event.index ?? 0;
  if (wanted === null && lastIndexAt(asked, member, span.from) >= committed) return [];
  const store = nodeName(member.store);
  const because = (): Cause[] => {
    const wait = { from: wanted?.at ?? span.from, to: span.to };
    const awaited = wanted === null ? ofRegion(member) : ofSnapshot(member);
    const held = [
      ...silence(asked, leader.store, member.store, { ...wait, awaited }),
      ...diskTroubles(asked, member.store, wait, [...SLOW_DISK, ...FULL_DISK]),
    ];
    return held.length > 0 ? held : whyBehind(asked, member, leader.store, span.from);
  };
  if (wanted === null) {
    const sentence = t('{store} first had to catch up on the entries that it had missed.', {
      store,
    });
    return [cause(['behind', member.store], stalled, sentence, because)];
  }
  const until = installedAt(asked, member, { from: wanted.at, to: span.to });
  const effect = t(
    '{store} {isOver, select, true {waited} other {has waited}} {time} for a snapshot',
    {
      store,
      isOver: until < asked.world.at,
      time: duration(until - wanted.at),
    },
  );
  return [
    {
      ...cause(['snapshot-wait', member.store], wanted, asSentence(effect), because),
      gist: { effect },
    },
  ];
}

function isAway(asked: Asked, leader: NodeId, store: NodeId, at: Micros): boolean {
  const instant = { from: at, to: at };
  const ways = [
    { from: leader, to: store },
    { from: store, to: leader },
  ];
  const isCut = ways.some((way) => cuts(asked, way, instant).length > 0);
  return isCut || outages(asked, store, instant).length > 0;
}

/** When a leader first set about the snapshot that a follower still lacked as this time began. */
function snapshotWanted(
  asked: Asked,
  member: Member,
  peer: PeerId,
  span: Span,
): RecordOf<'raft/snapshot-postponed' | 'raft/snapshot-sent'> | null {
  const since = { from: (lastGrowth(asked, member, span.from)?.at ?? -1) + 1, to: span.to };
  const isFor = ({ event }: { event: { region: number; to: number } }): boolean =>
    event.region === member.region && event.to === peer;
  const begun = during(asked, 'raft/snapshot-postponed', since, isFor).find(
    ({ event }) => event.reason === 'not-ready',
  );
  return begun ?? during(asked, 'raft/snapshot-sent', since, isFor)[0] ?? null;
}

const installedAt = (asked: Asked, member: Member, span: Span): Micros =>
  during(asked, 'raftstore/snapshot-installed', span, isOf(member))[0]?.at ?? span.to;

const ofRegion =
  ({ region }: Member): Awaited =>
  ({ event }) =>
    regionOf(event.message) === region;

const ofSnapshot =
  ({ region }: Member): Awaited =>
  ({ event: { message } }) =>
    regionOf(message) === region &&
    (message.type !== 'raft' || message.extra?.startsWith('snapshot') === true);

/** Why a replica lacked entries: it is new, or it missed them. */
export function whyBehind(
  asked: Asked,
  member: Member,
  leader: NodeId | null,
  at: Micros,
): Cause[] {
  const { store, region } = member;
  const had = lastGrowth(asked, member, at - 1);
  const added = membershipChange(asked, member, at);
  if (had === null && added !== null)
    return [
      cause(
        ['behind', store],
        added,
        t('{store} had just been given a replica, which starts empty.', { store: nodeName(store) }),
        () => whyOrdered(asked, region, added),
      ),
    ];
  if (leader === null || leader === store) return [];
  const span = { from: had?.at ?? 0, to: at };
  const missed = [
    ...silence(asked, leader, store, { ...span, awaited: ofRegion(member) }),
    ...diskTroubles(asked, store, span, SLOW_DISK),
  ];
  const sentence = t('{store} had fallen behind.', { store: nodeName(store) });
  return missed
    .slice(0, 1)
    .map(({ record }) => cause(['behind', store], record, sentence, () => missed));
}

/** The change that gave a store its replica, or took it away if it has none by then, as the first replica applied it. */
export function membershipChange(
  asked: Asked,
  { store, region }: Member,
  at: Micros,
): RecordOf<'raftstore/region-changed'> | null {
  const changes = during(
    asked,
    'raftstore/region-changed',
    { from: 0, to: at },
    ({ event }) => event.region === region,
  ).toSorted((a, b) => a.event.index - b.event.index);
  const has = changes.map(({ event }) =>
    event.to.peers.some(({ storeId }) => storeNode(storeId) === store),
  );
  return changes[has.lastIndexOf(!has.at(-1)) + 1] ?? null;
}
