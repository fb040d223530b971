// A replica's status, derived here once so that every view agrees on it.

import type { Replica, Role } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { storeStatus } from '../cluster/store-status.ts';

/** How a replica is drawn. An `empty` replica was created by an incoming message and is still waiting for its first snapshot. */
export type ReplicaStatus = Role | 'learner' | 'empty' | 'down';

/** Takes `alive` instead of a world, because the cluster picture calls this for thousands of replicas in every frame. */
export function replicaStatus(replica: Replica, alive: boolean): ReplicaStatus {
  if (!alive) return 'down';
  if (!replica.initialized) return 'empty';
  if (replica.role !== 'follower') return replica.role;
  return replica.members.learners.includes(replica.peer) ? 'learner' : 'follower';
}

export const asksForVotes = (status: string): boolean =>
  status === 'candidate' || status === 'pre-candidate';

/** The status shown on a replica's card, which distinguishes more cases than the drawing does. */
export type DetailedStatus = ReplicaStatus | 'snapshot' | 'leaving' | 'new-voter' | 'paused';

/** Returns a running replica's role, unless it is a follower in the middle of a snapshot or membership change. */
export function roleOf(replica: Replica): DetailedStatus {
  const status = replicaStatus(replica, true);
  if (status !== 'follower' && status !== 'learner') return status;
  const { members, peer, arriving, installing } = replica;
  if (arriving !== null || installing !== null) return 'snapshot';
  if (status === 'learner') return status;
  if (members.demoting.includes(peer)) return 'leaving';
  return members.outgoing.length > 0 && !members.outgoing.includes(peer) ? 'new-voter' : status;
}

/** Returns `down` or `paused` if the replica's store is in that state, and otherwise the replica's role. */
export function detailedStatusOf(world: World, replica: Replica): DetailedStatus {
  const { kind } = storeStatus(world, replica.store);
  if (kind === 'down' || kind === 'destroyed') return 'down';
  return kind === 'paused' ? kind : roleOf(replica);
}
