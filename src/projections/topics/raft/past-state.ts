// Reconstructs a replica's role, membership and state at an earlier time from the journal.

import type { JournalRecord } from '../../../sim/record.ts';
import { storeNode, type Micros, type PeerId, type RegionId } from '../../../tikv/ids.ts';
import type { Region } from '../../../tikv/raftstore/region.ts';
import { ROLE_AFTER, type ReplicaState, type Role } from '../../state/raft.ts';
import { termSpans } from '../cluster/selectors.ts';
import { having, isOf, last, latest } from '../journal/search.ts';
import type { Query, Limit, ReplicaRef, RecordOf } from '../journal/search.ts';
import { stateFrom } from '../cluster/replica-state.ts';
import { peerName } from '../cluster/region.ts';
import { nodeName } from '../../state/format.ts';

type RoleChange = keyof typeof ROLE_AFTER;
const ROLE_CHANGES = Object.keys(ROLE_AFTER) as RoleChange[];

/** Returns the journal record of the replica's last role change before `limit`. */
export const lastRole = (
  query: Query,
  member: ReplicaRef,
  limit: Limit,
): RecordOf<RoleChange> | null =>
  latest(ROLE_CHANGES.map((type) => last(query, type, limit, isOf(member))));

export const lastStart = (
  query: Query,
  { store, region }: ReplicaRef,
  limit: Limit,
): RecordOf<'raftstore/peer-started'> | null =>
  last(
    query,
    'raftstore/peer-started',
    limit,
    ({ id, event }) => id.node === store && event.region.id === region,
  );

const isAfter = (record: JournalRecord | null, ...others: (JournalRecord | null)[]): boolean =>
  record !== null && latest([record, ...others]) === record;

/** Returns the Region's metadata as this store knew it at `limit`, or the current metadata if the records were discarded. */
export function regionAt(query: Query, member: ReplicaRef, limit: Limit): Region | undefined {
  const known = latest(
    (['raftstore/region-changed', 'raftstore/snapshot-installed'] as const).map((type) =>
      last(query, type, limit, isOf(member)),
    ),
  );
  const started = lastStart(query, member, limit);
  if (isAfter(started, known)) return started?.event.region;
  return known?.event.to ?? query.world.regions[member.region]?.region;
}

/** Like `peerName`, but also finds the store of a peer that has since been removed or merged away. */
export function pastPeerName(query: Query, region: RegionId, peer: PeerId): string {
  const started = last(
    query,
    'raftstore/peer-started',
    query.world.at,
    ({ event }) => event.peer === peer && event.region.id === region,
  );
  return started === null ? peerName(query.world, region, peer) : nodeName(started.id.node);
}

/** A replica's state at time `at`: just before journal record `n`, or after all events at that time if `n` is null. */
export interface PastState extends ReplicaRef {
  readonly state: ReplicaState;
  readonly at: Micros;
  readonly n: number | null;
}

const LIFECYCLE = ['node/booted', 'node/killed', 'node/destroyed', 'node/panicked'] as const;
const PEER_LIFECYCLE = ['raftstore/peer-created', 'raftstore/peer-destroyed'] as const;

export function stateAt(query: Query, member: ReplicaRef, limit: Limit): PastState {
  const { store, region } = member;
  const { at, n } = typeof limit === 'number' ? { at: limit, n: null } : limit;
  const isOurs = isOf(member);
  const lifecycleEvent = latest(
    LIFECYCLE.map((type) => last(query, type, limit, having({ node: store }))),
  );
  const opened = last(query, 'raftstore/store-started', limit, having({}, store));
  const started = lastStart(query, member, limit);
  const [created = null, destroyed = null] = PEER_LIFECYCLE.map((type) =>
    last(query, type, limit, isOurs),
  );
  const origin = latest([started, created]);
  // The replica may have been created before the oldest record that the journal still holds.
  const isOld =
    origin === null && destroyed === null && (lifecycleEvent?.n ?? -1) < query.records.completeFrom;
  const current = query.world.replicas[store]?.[region];
  const exists = isOld ? current !== undefined : isAfter(origin, destroyed, lifecycleEvent);
  const change = lastRole(query, member, limit);
  const role = change === null ? roleOnTimeline(query, member, at) : ROLE_AFTER[change.event.type];
  // A restarted or recreated replica is a follower, whatever role it had before.
  const isRoleCurrent = change === null || isAfter(change, lifecycleEvent, destroyed);
  const currentRole = isRoleCurrent ? role : 'follower';
  const transfer = last(query, 'raft/transfer-started', limit, isOurs);
  const peers = regionAt(query, member, limit)?.peers ?? [];
  const state = stateFrom({
    isDown: lifecycleEvent !== null && lifecycleEvent.event.type !== 'node/booted',
    isStarting: isAfter(lifecycleEvent, opened),
    role: exists ? currentRole : null,
    hasData: isOld ? current?.initialized === true : origin === started && peers.length > 0,
    isLearner: peers.some((peer) => storeNode(peer.storeId) === store && peer.role === 'Learner'),
    isTransferring: isAfter(transfer, change, last(query, 'raft/transfer-aborted', limit, isOurs)),
  });
  return { store, region, state, at, n };
}

/** Looks up the role in the timeline's term history, for when the journal has already discarded the election. */
function roleOnTimeline({ world }: Query, { store, region }: ReplicaRef, at: Micros): Role {
  const hasLed = termSpans(world, region).some(
    ({ leader, leaderFrom, leaderTo }) =>
      leader === store && (leaderFrom ?? at) < at && at < (leaderTo ?? Infinity),
  );
  return hasLed ? 'leader' : 'follower';
}

/** Returns the state of the store that wrote this record, at the time it wrote it. */
export const stateAtRecord = (
  query: Query,
  record: JournalRecord & { readonly event: { readonly region: RegionId } },
): PastState => stateAt(query, { store: record.id.node, region: record.event.region }, record);
