// Finds what is blocking a client, for the cluster picture: another transaction's lock, or a node that does not answer.

import type { Bytes } from '../../../base/bytes.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { operationStatus } from '../../topics/clients/operation-status.ts';
import { pdNode } from '../../topics/cluster/pd-group.ts';
import { canTalk } from '../../topics/cluster/reach.ts';
import { reachesMajority } from '../../topics/cluster/region-map.ts';
import type { Operation } from '../../state/clients.ts';
import type { Flight } from '../../state/messages.ts';
import { versionsOn, type TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { regionStatus } from '../../topics/status/region-status.ts';
import { leaderOfKey, regionOfKey } from '../../topics/transactions/key-lookup.ts';
import { lockedKeys } from '../../topics/transactions/transaction.ts';
import type { WaitLine } from './parts.ts';
import { isAutocommit } from '../../../tikv/client/request.ts';

export interface LockWait {
  readonly client: NodeId;
  readonly key: Bytes;
  readonly holder: TrackedTxn;
  readonly place: Pick<WaitLine, 'node' | 'lock'>;
}

/** Lists all waits for existing locks. Outside a transaction, a wait appears only in the lock holder's `met` list. */
export function lockWaits(world: World): LockWait[] {
  const { list } = world.transactions;
  // Skip an optimistic prewrite that hit a later transaction's lock, because it fails instead of waiting.
  const waiters = list.flatMap(({ client, waits, conflict, pessimistic }) =>
    waits === null || (!pessimistic && conflict?.startTs === waits.lockTs)
      ? []
      : { client, ...waits },
  );
  return list.flatMap((holder) => {
    const readers = holder.met.filter(
      ({ client, op, status }) =>
        (status ?? 'alive') === 'alive' &&
        world.clients[client]?.open.some(
          (each) => each.op === op && (each.request.type === 'read' || isAutocommit(each.request)),
        ),
    );
    const blocked = [...waiters.filter(({ lockTs }) => lockTs === holder.startTs), ...readers];
    return blocked.flatMap(({ client, key }) => {
      const place = lockedKeys(holder).includes(key)
        ? placeOfLock(world, key, holder.startTs)
        : null;
      return place === null ? [] : { client, key, holder, place };
    });
  });
}

/** Finds a store that has this lock, preferring the leader. */
export function placeOfLock(world: World, key: Bytes, startTs: number): LockWait['place'] | null {
  const region = regionOfKey(world, key);
  const node = [leaderOfKey(world, key) ?? '', ...Object.keys(world.transactions.versions)].find(
    (store) => versionsOn(world.transactions, store, key)?.lock?.startTs === startTs,
  );
  return region === null || node === undefined ? null : { node, lock: { region, key } };
}

export const isOutOfReach = (world: World, client: NodeId, node: NodeId): boolean =>
  world.nodes[node]?.status !== 'up' || !canTalk(world, client, node);

/** Finds a store call's request or response if it is held, lost, or waiting at a paused node. */
export function stuckFlight(world: World, client: NodeId, call: number): Flight | undefined {
  const since = world.nodes[client]?.bootedAt ?? 0;
  const matches = ({ kind, from, to, message, sentAt }: Flight): boolean =>
    (kind === 'client' ? from === client : kind === 'client-answer' && to === client) &&
    'id' in message &&
    message.id === call &&
    sentAt >= since;
  return (
    world.flights.find((flight) => flight.heldAt !== null && matches(flight)) ??
    world.losses.findLast(({ flight }) => matches(flight))?.flight ??
    Object.values(world.nodes)
      .flatMap(({ waiting }) => waiting)
      .find(matches)
  );
}

/** The node that is not answering an open operation, or null if the calls are taking no longer than usual. */
export function silentNode(world: World, operation: Operation): NodeId | null {
  const { client, tries = [] } = operation;
  const status = operationStatus(operation);
  if (status.kind === 'retrying')
    return 'node' in status.backoff.error ? status.backoff.error.node : null;
  if (status.kind === 'asking-pd')
    return isOutOfReach(world, client, pdNode(world)) ? pdNode(world) : null;
  // Calls to different Regions run in parallel, so several may be outstanding. Only each key's newest call counts.
  const awaited = [...new Map(tries.map((each) => [each.key, each])).values()];
  const stuck = awaited.find(({ call, store, region, type, isStaleRead, isAnswered, failure }) => {
    if (failure !== undefined) return false;
    if (stuckFlight(world, client, call) !== undefined) return true;
    if (isAnswered) return false;
    if (isOutOfReach(world, client, store)) return true;
    // Stale reads and safe-ts queries need no disk write and no majority, so the checks below do not apply.
    if (isStaleRead || type === 'get-store-safe-ts') return false;
    if (world.nodes[store]?.diskFault.type === 'stuck') return true;
    return (
      world.replicas[store]?.[region]?.role === 'leader' && !reachesMajority(world, region, store)
    );
  });
  return stuck?.store ?? null;
}

/** Finds the node that is not answering a secondary key's commit, which happens after the operation has ended. */
export function silentAfterCommit(world: World, txn: TrackedTxn): NodeId | null {
  const { client } = txn;
  const locked = lockedKeys(txn);
  for (const { call, does, keys } of txn.calls) {
    const key = does === 'commit' ? keys.find((each) => locked.includes(each)) : undefined;
    if (key === undefined) continue;
    const flight = stuckFlight(world, client, call);
    // Skip a message that the user is holding back. It is already labeled as held, and nothing waits for this commit.
    if (flight?.heldAt) continue;
    if (flight !== undefined) return flight.from === client ? flight.to : flight.from;
    const leader = world.clients[client]?.cache[regionOfKey(world, key) ?? 0]?.leader ?? null;
    if (leader !== null && isOutOfReach(world, client, leader)) return leader;
  }
  return null;
}

/** Whether any of these transactional keys is in a Region with no leader that can commit. */
export const lacksLeader = (world: World, keys: readonly Bytes[]): boolean =>
  keys.some(
    (key) => !['led', 'rivals'].includes(regionStatus(world, regionOfKey(world, key) ?? 0).kind),
  );
