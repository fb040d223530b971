// Determines a store's state with respect to a Region. Explanations rely on this because request and error names can
// mislead: a leader also serves replica reads, a leader returns NotLeader during a transfer, and a store returns
// RegionNotFound until it has started.

import type { Replica, ReplicaState, Role } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import type { ServedPath } from '../../state/clients.ts';
import type { RegionError } from '../../../tikv/raftstore/message.ts';

/** The inputs to `stateFrom`. They come from the `World` for the present, and from the journal for the past. */
interface StateFacts {
  readonly isDown: boolean;
  readonly isStarting: boolean;
  /** The replica's Raft role, or null if the store has no replica. */
  readonly role: Role | null;
  readonly hasData: boolean;
  readonly isLearner: boolean;
  readonly isTransferring: boolean;
}

export function stateFrom(facts: StateFacts): ReplicaState {
  if (facts.isDown) return 'down';
  if (facts.isStarting) return 'starting';
  if (facts.role === null) return 'absent';
  if (facts.role === 'leader') return facts.isTransferring ? 'transferring' : 'leader';
  if (facts.role !== 'follower') return 'candidate';
  if (!facts.hasData) return 'empty';
  return facts.isLearner ? 'learner' : 'follower';
}

export function stateIn(
  { nodes, replicas }: World,
  { store, region }: Pick<Replica, 'store' | 'region'>,
): ReplicaState {
  const node = nodes[store];
  const replica = replicas[store]?.[region];
  const peer = replica?.described?.peers.find(({ id }) => id === replica.peer);
  return stateFrom({
    isDown: node?.status !== 'up' && node?.status !== 'paused',
    isStarting: node?.isStarting === true,
    role: replica?.role ?? null,
    hasData: replica?.initialized === true,
    isLearner: peer?.role === 'Learner',
    isTransferring: replica?.isTransferring === true,
  });
}

export const isLeading = (state: ReplicaState | undefined): boolean =>
  state === 'leader' || state === 'transferring';

export type ReadMethod = 'stale' | 'local' | 'confirmed' | 'follower' | 'learner';

/** Returns how a store verified that it could serve a read. */
export function readMethodOf(path: ServedPath, state: ReplicaState): ReadMethod {
  if (path === 'stale' || path === 'local') return path;
  if (path === 'read-index' || isLeading(state)) return 'confirmed';
  return state === 'learner' ? state : 'follower';
}

/** Checks whether EpochNotMatch means that the store missed a split or merge. `version` is the client's epoch version. */
export const hasOlderEpoch = (error: RegionError, version: number): boolean =>
  error.type === 'EpochNotMatch' && (error.currentRegions[0]?.epoch.version ?? version) < version;
