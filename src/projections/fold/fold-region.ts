// Tracks a replica's life: creation, log compaction, snapshots, membership changes, splits, leases and removal.

import { splitCause } from '../state/cluster.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { RaftstoreEvent } from '../../tikv/raftstore/event.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { newestTerm } from '../topics/cluster/selectors.ts';
import { splitData } from './fold-data.ts';
import { markSplit } from './fold-timeline.ts';
import { compactLog, emptyLog } from '../state/log-window.ts';
import { membersOf, noMembers } from '../state/membership.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import type { Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';

/** Saves the replica, replacing any replica that its store already has for this Region. */
export function putReplica(world: World, replica: Replica): void {
  const { store, region } = replica;
  const all = own(world, world, 'replicas');
  all[store] ??= {};
  own(world, all, store)[region] = replica;
}

/** Creates a follower replica with an empty log. */
export function newReplica(store: NodeId, region: number, peer: number): Replica {
  return {
    store,
    region,
    peer,
    described: null,
    role: 'follower',
    since: 0,
    initialized: false,
    term: 0,
    vote: 0,
    votedFor: null,
    leaderId: 0,
    leader: null,
    timer: null,
    sleep: { asleep: false, since: 0 },
    campaign: null,
    members: noMembers(),
    log: emptyLog(1),
    persistedIndex: 0,
    commit: 0,
    applied: 0,
    disk: { term: 0, vote: 0, lastIndex: 0, lastTerm: 0 },
    hardStates: [],
    progress: [],
    heardAt: null,
    lease: null,
    safeTs: 0,
    round: null,
    arriving: null,
    installing: null,
  };
}

/** Whether `a` has a newer epoch than `b`. Both must describe the same Region. */
export const isNewer = (a: Region, b: Region): boolean =>
  a.epoch.version > b.epoch.version || a.epoch.confVer > b.epoch.confVer;

export function destroyReplica(world: World, store: NodeId, region: number): void {
  const all = own(world, world, 'replicas');
  const { [region]: _gone, ...others } = all[store] ?? {};
  all[store] = others;
}

/** Removes the replicas that a power loss wiped out because they never reached the disk. */
export function forgetReplicas(world: World, store: NodeId, known: readonly RegionId[]): void {
  for (const { region } of Object.values(world.replicas[store] ?? {}))
    if (!known.includes(region)) destroyReplica(world, store, region);
}

export function foldReplica(
  world: World,
  at: Micros,
  replica: Writable<Replica>,
  event: RaftstoreEvent,
): void {
  switch (event.type) {
    case 'raftstore/log-compacted':
      return compactLog(own(world, replica, 'log'), event.firstIndex);
    case 'raftstore/merge-prepared':
    case 'raftstore/merge-rolled-back':
    case 'raftstore/region-merged':
    case 'raftstore/region-changed': {
      replica.described = event.to;
      if (event.type === 'raftstore/merge-prepared') replica.mergingInto = event.target.id;
      if (event.type === 'raftstore/merge-rolled-back') replica.mergingInto = undefined;
      const known = world.regions[event.region];
      if (known !== undefined && isNewer(event.to, known.region))
        own(world, world, 'regions')[event.region] = { ...known, region: event.to };
      const members = event.to.peers.map(({ id }) => id);
      replica.progress = replica.progress.filter(({ peer }) => members.includes(peer));
      return;
    }
    case 'raftstore/split-asked': {
      const known = world.regions[event.region];
      if (known === undefined) return;
      const splitAsked = {
        keys: event.keys,
        version: known.region.epoch.version,
        term: newestTerm(world, event.region),
        size: event.size,
        count: event.count,
        ...(event.why === 'load' && { byLoad: true as const }),
        ...((event.why === 'size' || event.why === 'keys') && { isFull: true as const }),
      };
      own(world, world, 'regions')[event.region] = { ...known, splitAsked };
      return;
    }
    case 'raftstore/region-split': {
      const known = world.regions[event.region];
      const part = event.regions.find(({ id }) => id === event.region);
      if (part === undefined) return;
      replica.described = part;
      if (known === undefined || !isNewer(part, known.region)) return;
      splitData(world, known, event.regions);
      markSplit(world, at, event, splitCause(known, event.regions));
      return;
    }
    case 'raftstore/lease-changed':
      replica.lease =
        event.state === 'none' || event.until === null
          ? null
          : { state: event.state, until: event.until };
      return;
    case 'raftstore/snapshot-receiving': {
      const { index, chunk, chunks } = event;
      replica.arriving = chunk === chunks ? null : { index, chunk, chunks };
      return;
    }
    case 'raftstore/snapshot-broken':
      if (event.side === 'receiver') replica.arriving = null;
      return;
    case 'raftstore/snapshot-installing':
      replica.installing = { stage: event.stage, index: event.index };
      return;
    case 'raftstore/snapshot-installed':
      replica.members = membersOf(event.to);
      return installSnapshot(world, replica, event);
    default:
      return;
  }
}

function installSnapshot(
  world: World,
  replica: Writable<Replica>,
  { index, term, to }: Extract<RaftstoreEvent, { type: 'raftstore/snapshot-installed' }>,
): void {
  replica.installing = null;
  if (replica.mergingInto !== undefined) replica.mergingInto = undefined;
  replica.described = to;
  if (replica.log.lastIndex <= index) replica.log = emptyLog(index + 1);
  else compactLog(own(world, replica, 'log'), index + 1);
  replica.commit = Math.max(replica.commit, index);
  replica.applied = Math.max(replica.applied, index);
  replica.persistedIndex = Math.max(replica.persistedIndex, index);
  if (replica.disk.lastIndex < index)
    replica.disk = { ...replica.disk, lastIndex: index, lastTerm: term };
}
