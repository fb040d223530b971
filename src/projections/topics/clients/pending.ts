// Matches a client's pending calls to the locks that block it.

import type { NodeId } from '../../../tikv/ids.ts';
import { keysOf } from '../../../tikv/txn/request.ts';
import type { BlockingLock, PendingWork, PendingCall } from '../../state/clients.ts';
import type { World } from '../../state/world.ts';

const NOTHING: PendingWork = { calls: [], backoffs: [], locks: [], active: null };

export const pendingOf = (world: World, client: NodeId): PendingWork =>
  world.clients[client]?.pending ?? NOTHING;

/** Whether the call tries to access the locked key, on behalf of the operation that encountered the lock. */
export function accessesLockedKey(
  { op, request }: PendingCall,
  { by, key }: BlockingLock,
): boolean {
  if (request === null || op !== by.op) return false;
  switch (request.type) {
    case 'get':
      return request.key === key;
    case 'batch-get':
      return request.keys.includes(key);
    case 'scan':
      return true;
    case 'prewrite':
    case 'acquire-pessimistic-lock':
      return keysOf(request).includes(key);
    default:
      return false;
  }
}

/** Whether the call only checks that the lock is still there, or that its transaction is still running. */
export const polls = (call: PendingCall, lock: BlockingLock): boolean =>
  call.request?.type === 'check-txn-status'
    ? call.request.lockTs === lock.lockTs
    : accessesLockedKey(call, lock);
