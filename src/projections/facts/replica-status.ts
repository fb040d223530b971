// A replica's status, derived here once so that every view agrees on it.

import type { Replica, Role } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { isAlive, isPaused } from './questions.ts';

/** How a replica is drawn. An `empty` one was created by a message and still waits for its first snapshot. */
export type ReplicaStatus = Role | 'learner' | 'empty' | 'down';

/** Takes `alive` instead of a world, because the Weave asks this for thousands of replicas in every frame. */
export function replicaStatus(replica: Replica, alive: boolean): ReplicaStatus {
  if (!alive) return 'down';
  if (!replica.initialized) return 'empty';
  if (replica.role !== 'follower') return replica.role;
  return replica.members.learners.includes(replica.peer) ? 'learner' : 'follower';
}

export const asksForVotes = (status: string): boolean =>
  status === 'candidate' || status === 'pre-candidate';

/** The role of a running replica. For a follower, a snapshot or a membership change that is under way says more. */
export function roleWord(replica: Replica): string {
  const status = replicaStatus(replica, true);
  if (status !== 'follower' && status !== 'learner') return status;
  const { members, peer, arriving, installing } = replica;
  if (arriving !== null || installing !== null) return 'snapshot';
  if (status === 'learner') return status;
  if (members.demoting.includes(peer)) return 'leaves';
  return members.outgoing.length > 0 && !members.outgoing.includes(peer) ? 'new voter' : status;
}

/** The status in one word: a store that is down or paused says so instead of its role. */
export function statusWord(world: World, replica: Replica): string {
  if (!isAlive(world, replica.store)) return 'down';
  return isPaused(world, replica.store) ? 'paused' : roleWord(replica);
}

/** The same word for a narrow card or row. */
export const abbreviated = (word: string): string =>
  word === 'pre-candidate' ? 'pre-cand.' : word;

/** How many entries a replica's log is behind the leader's. */
export const lagOf = (replica: Replica, leader: Replica | null): number =>
  leader !== null && replica.initialized
    ? Math.max(0, leader.log.lastIndex - replica.log.lastIndex)
    : 0;
