// What one cell of All Regions shows: a replica of a Region on a store, as plain data. Pure.

import { t } from '../../../language/translate.ts';
import { entryState, lastIndexOf, type EntryState } from '../../../projections/raft/entry.ts';
import { votersFor, votesOf } from '../../../projections/raft/vote.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import {
  lagOf,
  replicaStatus,
  type ReplicaStatus,
} from '../../../projections/raft/replica-status.ts';
import { isAlive, isPaused } from '../../../projections/cluster/questions.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import {
  reaches,
  reachesMajority,
  type MappedRegion,
} from '../../../projections/cluster/region-map.ts';
import { commas, nodeName, series } from '../../../projections/state/format.ts';
import type { StableWorld, World } from '../../../projections/state/world.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { standingWord } from '../../../projections/raft/replica-words.ts';
import type { Level } from './detail-levels.ts';
import { storeStatus } from '../../../projections/cluster/store-status.ts';

export type CellModel = NonNullable<ReturnType<typeof cellModel>>;

/** Entries on the strip. */
export const STRIP = 5;

/** Once for a Region: what its cells have in common. */
export interface RegionSight {
  readonly mapped: MappedRegion;
  readonly replicas: ReadonlyMap<NodeId, Replica>;
  readonly leader: Replica | null;
  /** The newest entry anywhere. */
  readonly last: number;
}

export function sightOf(world: StableWorld, mapped: MappedRegion): RegionSight {
  const replicas = new Map<NodeId, Replica>();
  let leader: Replica | null = null;
  let last = 0;
  for (const store in world.replicas) {
    const replica = world.replicas[store]?.[mapped.id];
    if (replica === undefined) continue;
    replicas.set(store, replica);
    last = Math.max(last, lastIndexOf(world, replica));
    if (isAlive(world, store) && replica.role === 'leader' && replica.term > (leader?.term ?? -1))
      leader = replica;
  }
  return { mapped, replicas, leader, last: Math.max(last, youngEnd(replicas)) };
}

/** A young log stands at the left of its strip, behind its compacted block. */
function youngEnd(replicas: ReadonlyMap<NodeId, Replica>): number {
  let first = 0;
  for (const { log, initialized } of replicas.values())
    if (initialized) first = Math.max(first, log.firstIndex);
  return first === 0 ? 0 : first + STRIP - 2;
}

/** Null where the store has nothing of the Region. */
export function cellModel(world: World, sight: RegionSight, store: NodeId, level: Level) {
  const replica = sight.replicas.get(store);
  if (replica === undefined) return null;
  const alive = isAlive(world, store);
  const look = replicaStatus(replica, alive);
  const log = lastIndexOf(world, replica);
  // A tone or a stripe has no room for more.
  const words = level <= 1;
  return {
    store,
    look,
    paused: isPaused(world, store),
    /** It is the source of a merge, and has applied PrepareMerge. */
    frozen: replica.mergingInto !== undefined,
    term: alive ? replica.term : replica.disk.term,
    log,
    /** Entries behind the leader. */
    lag: alive ? lagOf(replica, sight.leader) : 0,
    /** The last entries of the Region, oldest first. */
    strip: words ? stripOf(world, replica, sight.last) : [],
    votes: alive && words ? votesOf(world, replica) : null,
    /** The last line, where no votes stand: `log 24`, `voted S1`, `no quorum`, `S1 is down`. */
    note: alive && words ? noteOf(world, replica) : '',
    /** Of one that is down: the term in which it was the leader. */
    led: !alive && replica.role === 'leader' ? replica.term : null,
  };
}

const stripOf = (world: World, replica: Replica, last: number): EntryState[] =>
  Array.from({ length: STRIP }, (_, i) => entryState(world, replica, last - STRIP + 1 + i));

const CHANGES: Readonly<Record<string, (index: string) => string>> = {
  'batch-split': (index) => t('log {index}, split', { index }),
  'prepare-merge': (index) => t('log {index}, freeze', { index }),
  'commit-merge': (index) => t('log {index}, merge', { index }),
};

function noteOf(world: World, replica: Replica): string {
  if (!replica.initialized) return t('no data yet');
  if (replica.arriving !== null || replica.installing !== null) return t('snapshot');
  const last = entryAt(replica.log, replica.log.lastIndex);
  const change = last?.content.type === 'admin' ? CHANGES[last.content.command] : undefined;
  const index = commas(replica.log.lastIndex);
  const log = change?.(index) ?? t('log {index}', { index });
  if (replica.mergingInto !== undefined) return t('no reads or writes');
  if (replica.role === 'leader')
    return reachesMajority(world, replica.region, replica.store) ? log : t('no quorum');
  if (replica.leader === null)
    return replica.votedFor === null || replica.votedFor === replica.store
      ? log
      : t('voted {store}', { store: nodeName(replica.votedFor) });
  return reaches(world, replica.store, replica.leader) ? log : unheardWords(world, replica.leader);
}

/** Why a follower hears nothing from the store that it takes for its leader. */
function unheardWords(world: World, store: NodeId): string {
  const leader = nodeName(store);
  const { kind } = storeStatus(world, store);
  if (kind === 'paused') return t('{leader} is paused', { leader });
  if (kind === 'down' || kind === 'destroyed') return t('{leader} is down', { leader });
  return t('cut from {leader}', { leader });
}

/** The cell in words; null where the store has nothing of the Region. */
export function cellSays(world: StableWorld, sight: RegionSight, store: NodeId): string | null {
  const replica = sight.replicas.get(store);
  if (replica === undefined) return null;
  const alive = isAlive(world, store);
  const status = replicaStatus(replica, alive);
  const role = status === 'empty' ? t('empty replica') : standingWord(status);
  const parts = [
    t('Store {id}', { id: store.slice(1) }),
    t('{role} of Region {region}', { role, region: sight.mapped.id }),
  ];
  if (isPaused(world, store)) parts.push(t('paused'));
  if (replica.mergingInto !== undefined)
    parts.push(t('frozen to merge into Region {region}', { region: replica.mergingInto }));
  parts.push(t('term {term}', { term: commas(alive ? replica.term : replica.disk.term) }));
  parts.push(t('log to {index}', { index: commas(lastIndexOf(world, replica)) }));
  if (!alive) return series(parts);
  parts.push(t('commit {index}', { index: commas(replica.commit) }));
  const lag = lagOf(replica, sight.leader);
  if (lag > 0) parts.push(t('{lag} behind', { lag: commas(lag) }));
  const { campaign } = replica;
  if (campaign !== null)
    parts.push(
      t('{count} of {all} votes', {
        count: votersFor(campaign).length,
        all: campaign.votes.length,
      }),
    );
  return series(parts);
}

/** The word in the first line of a cell. */
export const roleWord = (status: ReplicaStatus): string =>
  status === 'pre-candidate'
    ? t('pre-c.')
    : t(
        '{status, select, leader {lead} follower {follow} candidate {cand.} learner {learn.} down {down} other {new}}',
        { status },
      );
