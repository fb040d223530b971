// Adds a run's turning points to the activity list: a tied election, a refused vote or prewrite, a discarded write, a
// store that has caught up, and locks that are taken or resolved.

import type { Command } from '../../sim/command.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { newestItem, type ReturningStore } from '../state/activity.ts';
import type { Writable } from '../state/copy-on-write.ts';
import type { World } from '../state/world.ts';
import { storesOf } from '../topics/cluster/selectors.ts';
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

/** Call after the store's vote is folded. */
export function noteTie(world: World, at: Micros, store: NodeId, region: RegionId): void {
  const term = world.replicas[store]?.[region]?.term ?? 0;
  // Confirming a tie counts two majorities for each candidate, so skip that for the term's remaining votes.
  if (newestItem(world.history, 'tie', (item) => item.region === region)?.term === term) return;
  const stores = tiedCandidates(world, region, term);
  if (stores.length > 0) putActivity(world, at, { type: 'tie', region, term, stores });
}

/**
 * Notes only refusals because of the candidate's log, since a voter that has already voted is routine. A candidate
 * keeps asking, in every Region, so its newest refusal replaces the previous one.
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

/** Call this before the log is truncated from this index. */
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

/** Filters out what the store has applied, and Regions that it no longer belongs to. */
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

/** Call this before the command is folded. */
export function noteRepair(world: Writable<World>, since: Micros, command: Command): void {
  const fault = faultOf(command);
  if (fault === null || !bringsBack(fault)) return;
  const isStart = fault.kind !== 'cut';
  const all = Object.values(world.regions).map(({ region, applied }) => ({
    region: region.id,
    index: applied,
  }));
  const stores = storesOf(world);
  const back = stores.filter((store) => !isStart || fault.nodes.includes(store));
  const behind = back.flatMap((store): ReturningStore | [] => {
    // After a cut, a store has missed only what was applied on the other side alone.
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

/** An event without entries is a snapshot. */
export function noteReceived(
  world: Writable<World>,
  store: NodeId,
  event: { readonly region: RegionId; readonly entries?: readonly { readonly index: number }[] },
): void {
  if (world.returning.length === 0) return;
  world.returning = world.returning.map((each) => {
    const lack = each.store === store && each.lacks.find(({ region }) => region === event.region);
    if (!lack) return each;
    const missed = event.entries?.filter(({ index }) => index <= lack.index);
    return missed
      ? { ...each, entries: each.entries + missed.length }
      : { ...each, snapshots: each.snapshots + 1 };
  });
}

/** Call after the store has applied an entry or a snapshot. */
export function noteCaughtUp(world: Writable<World>, at: Micros, store: NodeId): void {
  const found = world.returning.find((each) => each.store === store);
  if (found === undefined) return;
  const { lacks, ...got } = found;
  if (stillLacking(world, store, lacks).length > 0) return;
  world.returning = world.returning.filter((each) => each !== found);
  if (got.entries + got.snapshots > 0) putActivity(world, at, { type: 'caught-up', ...got });
}

const isUserOp = ({ deeds: actions }: World, op: number): boolean =>
  actions.list.some((issued) => issued.op === op);

/** Call this after the lock is folded. Pessimistic locks are skipped, because their requests already report them. */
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

/** A load's prewrites are left out. A client retries at a lock, so its newest rejection replaces the previous one. */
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
