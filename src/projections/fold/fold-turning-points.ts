// Adds a run's key moments to the activity list: a tied election, a rejected vote or prewrite, a discarded write, a
// store that has caught up, and locks that are taken or resolved.

import type { Command } from '../../sim/command.ts';
import { storeNode, type Micros, type NodeId, type PeerId, type RegionId } from '../../tikv/ids.ts';
import {
  newestItem,
  newestTie,
  snapshotNeedOf,
  tiesOf,
  type CatchUpNeed,
  type ReplacedEntries,
  type ReturningStore,
} from '../state/activity.ts';
import type { Writable } from '../state/copy-on-write.ts';
import type { LogEntry, Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { stateIn } from '../topics/cluster/replica-state.ts';
import { hasManyRegions, storesOf, termSpans } from '../topics/cluster/selectors.ts';
import { canTalk } from '../topics/cluster/reach.ts';
import { strandedOn } from '../topics/raft/succession.ts';
import { tiedCandidates } from '../topics/raft/vote.ts';
import { lockedKeys, txnOf } from '../topics/transactions/transaction.ts';
import { putActivity, mergeableItem } from './fold-activity.ts';
import { hasLeftLocks } from '../topics/transactions/left-behind.ts';
import type { EventOfType } from '../../sim/record.ts';
import { storeOfPeer } from '../topics/cluster/region.ts';
import { isRefusedForLog } from '../topics/raft/refused-vote.ts';
import { faultOf } from '../../sim/commands/all.ts';
import { bringsBack } from '../../sim/commands/fault.ts';

/** Adds a tied election to the activity list. Must be called after the store's vote is applied to the `World`. */
export function noteTie(world: World, at: Micros, store: NodeId, region: RegionId): void {
  const term = world.replicas[store]?.[region]?.term ?? 0;
  // Return early if this term's tie is already listed, because checking for a tie is expensive.
  if (newestTie(world.history, (tie) => tie.region === region)?.term === term) return;
  const stores = tiedCandidates(world, region, term);
  if (stores.length === 0) return;
  // Under a short election timeout, ties never end, and would otherwise push everything else out of the list.
  const earlier = mergeableItem(world, 'tie');
  const others = earlier ? tiesOf(earlier).filter((tie) => tie.region !== region) : [];
  const isOnlyRegion = !hasManyRegions(world);
  putActivity(world, at, { type: 'tie', region, term, stores, others, isOnlyRegion }, earlier);
}

/**
 * Lists a vote that was refused because the candidate's log is behind. Other refusals are routine. A candidate keeps
 * retrying in every Region, so only its latest refusal is kept.
 */
export function noteRefusedVote(
  world: World,
  at: Micros,
  store: NodeId,
  event: EventOfType<'raft/voted'>,
): void {
  const candidate = storeOfPeer(world.regions[event.region]?.region, event.candidate);
  if (candidate === null || !isRefusedForLog(event)) return;
  const earlier = mergeableItem(world, 'vote-refused', (item) => item.candidate === candidate);
  putActivity(world, at, { type: 'vote-refused', store, candidate, pre: event.pre }, earlier);
}

/** Lists an uncommitted write that a log truncation discards. Must be called before the log is truncated. */
export function noteDiscarded(
  world: World,
  at: Micros,
  store: NodeId,
  { region, from }: { readonly region: RegionId; readonly from: number },
): void {
  const replica = world.replicas[store]?.[region];
  const stranded = replica && strandedOn(world, replica);
  if (stranded && stranded.index >= from)
    putActivity(world, at, { type: 'discarded', ...stranded });
}

/** Returns the entries in `lacks` that the store has not applied yet, for Regions that it still belongs to. */
const stillLacking = (
  world: World,
  store: NodeId,
  lacks: ReturningStore['lacks'],
): ReturningStore['lacks'] =>
  lacks.filter(
    ({ region, index }) =>
      (world.replicas[store]?.[region]?.applied ?? 0) < index &&
      world.regions[region]?.region.peers.some(({ storeId }) => storeNode(storeId) === store),
  );

/** Records what each store must catch up on after a restart or a healed link. Call before applying the command. */
export function noteRepair(world: Writable<World>, since: Micros, command: Command): void {
  const fault = faultOf(command);
  if (fault === null || !bringsBack(fault)) return;
  const isStart = fault.kind !== 'cut';
  const all = Object.values(world.regions).map(({ region, applied }) => ({
    region: region.id,
    index: applied,
  }));
  const stores = storesOf(world);
  const returned = stores.filter((store) => !isStart || fault.nodes.includes(store));
  const behind = returned.flatMap((store): ReturningStore | [] => {
    // After a partition, count an entry as missed only if no store on this side has applied it.
    const isMissed = ({ region, index }: ReturningStore['lacks'][number]): boolean =>
      isStart ||
      stores.every(
        (other) =>
          !canTalk(world, store, other) || (world.replicas[other]?.[region]?.applied ?? 0) < index,
      );
    const lacks = stillLacking(world, store, all).filter(isMissed);
    return lacks.length === 0 ? [] : { store, since, lacks, entries: 0, snapshots: 0 };
  });
  const others = world.returning.filter(({ store }) =>
    behind.every((each) => each.store !== store),
  );
  world.returning = [...others, ...behind];
}

/** The maximum length of `World.snapshotNeeds`. The oldest is dropped first. */
const NEEDS_KEPT = 64;

/** Notes why a leader turns to a snapshot, from the two logs as they are now. Either may have changed when it arrives. */
export function noteSnapshotNeed(
  world: Writable<World>,
  leader: NodeId,
  { region, to }: { readonly region: RegionId; readonly to: PeerId },
): void {
  const sender = world.replicas[leader]?.[region];
  const store = storeOfPeer(sender?.described ?? world.regions[region]?.region, to);
  if (sender === undefined || store === null) return;
  const place = { store, region, at: world.at, record: world.records - 1 };
  const state = stateIn(world, place);
  const { firstIndex } = sender.log;
  const lastIndex = world.replicas[store]?.[region]?.log.lastIndex ?? Infinity;
  let need: CatchUpNeed = { ...place, type: 'snapshot' };
  if (state === 'absent' || state === 'empty') need = { ...place, type: 'new' };
  else if (state !== 'down' && state !== 'starting' && lastIndex + 1 < firstIndex)
    need = { ...place, type: 'compacted', lastIndex, firstIndex };
  const replaced = conflictsWith(world, sender, world.replicas[store]?.[region]);
  if (replaced !== null) need = { ...need, replaced };
  const earlier = snapshotNeedOf(world.snapshotNeeds, store, region);
  const others = world.snapshotNeeds.filter((each) => each !== earlier);
  world.snapshotNeeds = [...others, need].slice(-NEEDS_KEPT);
}

const rangeOf = (entries: readonly LogEntry[], { commit }: Replica): ReplacedEntries | null =>
  entries[0] === undefined
    ? null
    : {
        from: entries[0].index,
        to: entries[0].index + entries.length - 1,
        isUncommitted: entries[0].index > commit,
      };

/** Returns a replica's entries from an older term at the indexes that the leader has filled, or will fill, in its own. */
function conflictsWith(world: World, leader: Replica, replica?: Replica): ReplacedEntries | null {
  const inherited = termSpans(world, leader.region).find(
    ({ term }) => term === leader.term,
  )?.inherited;
  if (replica === undefined || inherited === undefined) return null;
  const { entries } = replica.log;
  return rangeOf(
    entries.filter(({ index, term }) => index > inherited && term < leader.term),
    replica,
  );
}

/** Returns the entries that a replica has just deleted to make room for the entry at `from`. */
function deletedFor(world: World, from: number, replica?: Replica): ReplacedEntries | null {
  const removed = replica?.log.removed;
  return replica && removed?.at === world.at && removed.from === from
    ? rangeOf(removed.entries, replica)
    : null;
}

/** Counts what a store receives while it catches up after a fault. An event without `entries` is a snapshot. */
export function noteReceived(
  world: Writable<World>,
  store: NodeId,
  event: { readonly region: RegionId; readonly entries?: readonly { readonly index: number }[] },
): void {
  if (world.returning.length === 0) return;
  // A replaced leader that does not know it yet appends entries of its own, which catch nothing up.
  if (event.entries && world.replicas[store]?.[event.region]?.role === 'leader') return;
  world.returning = world.returning.map((each) => {
    const lack = each.store === store && each.lacks.find(({ region }) => region === event.region);
    if (!lack) return each;
    const missed = event.entries?.filter(({ index }) => index <= lack.index);
    const place = { store, region: event.region, at: world.at, record: world.records - 1 };
    if (missed === undefined) {
      const need: CatchUpNeed = snapshotNeedOf(world.snapshotNeeds, store, event.region) ?? {
        ...place,
        type: 'snapshot',
      };
      return { ...each, ...(each.snapshots === 0 && { need }), snapshots: each.snapshots + 1 };
    }
    if (missed[0] === undefined) return each;
    const from = missed[0].index;
    const replaced = deletedFor(world, from, world.replicas[store]?.[event.region]);
    const first: CatchUpNeed = { ...place, type: 'entries', from, ...(replaced && { replaced }) };
    // With several Regions, a replaced entry says more than one that was only missing.
    const isTelling = replaced !== null && each.need?.type === 'entries' && !each.need.replaced;
    const need = isTelling ? first : (each.need ?? first);
    return { ...each, need, entries: each.entries + missed.length };
  });
}

/** Reports that a store has caught up after a fault. Call this after the store has applied an entry or a snapshot. */
export function noteCaughtUp(world: Writable<World>, at: Micros, store: NodeId): void {
  const found = world.returning.find((each) => each.store === store);
  if (found === undefined) return;
  const { lacks, ...received } = found;
  if (stillLacking(world, store, lacks).length > 0) return;
  world.returning = world.returning.filter((each) => each !== found);
  if (received.entries + received.snapshots > 0)
    putActivity(world, at, { type: 'caught-up', ...received });
}

const isUserOp = ({ deeds }: World, op: number): boolean =>
  deeds.list.some((issued) => issued.op === op);

/** Lists a transaction's prewrite locks once they are in the `World`. A pessimistic lock is listed by its request. */
export function noteLocked(world: World, at: Micros, startTs: number): void {
  const txn = txnOf(world, startTs);
  if (txn?.phase !== 'prewriting' || txn.pessimistic || txn.keys.length < txn.buffer.length) return;
  const { client } = txn;
  if (!isUserOp(world, world.clients[client]?.open[0]?.op ?? -1)) return;
  if (newestItem(world.history, 'locked', (item) => item.startTs === startTs)) return;
  const keys = lockedKeys(txn).toSorted();
  if (keys.length > 0)
    putActivity(world, at, { type: 'locked', client, txn: txn.name, startTs, keys });
}

/**
 * Lists a rejected prewrite, unless a workload sent it. A blocked client retries, so only the newest rejection is kept.
 */
export function noteRejectedPrewrite(
  world: World,
  at: Micros,
  store: NodeId,
  { startTs, keys }: EventOfType<'txn/prewrite-rejected'>,
): void {
  const client = txnOf(world, startTs)?.client;
  if (client === undefined || !isUserOp(world, world.clients[client]?.open[0]?.op ?? -1)) return;
  const earlier = mergeableItem(world, 'prewrite-rejected', (item) => item.client === client);
  putActivity(world, at, { type: 'prewrite-rejected', store, client, keys }, earlier);
}

export function noteSettled(
  world: World,
  at: Micros,
  client: NodeId,
  { op, key, lockTs, status }: EventOfType<'client/lock-settled'>,
): void {
  if (status === 'alive' || status === 'unlocked' || !isUserOp(world, op)) return;
  const holder = txnOf(world, lockTs);
  if (holder !== null && hasLeftLocks(world, holder))
    putActivity(world, at, { type: 'lock-settled', client, key, status });
}
