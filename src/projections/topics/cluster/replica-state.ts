// What a store is to a Region. Sentences go by this, because the name of a request or an error can mislead: a leader serves
// replica reads, answers NotLeader during a transfer, and a store answers RegionNotFound until it has started.

import type { Replica, ReplicaState, Role } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import type { ServedPath } from '../../state/clients.ts';
import type { RegionError } from '../../../tikv/raftstore/message.ts';

/** The world has these for the present, and the journal for the past. */
interface StateFacts {
  readonly isDown: boolean;
  readonly isStarting: boolean;
  /** Null without a replica. */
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
  const own = replica?.described?.peers.find(({ id }) => id === replica.peer);
  return stateFrom({
    isDown: node?.status !== 'up' && node?.status !== 'paused',
    isStarting: node?.isStarting === true,
    role: replica?.role ?? null,
    hasData: replica?.initialized === true,
    isLearner: own?.role === 'Learner',
    isTransferring: replica?.isTransferring === true,
  });
}

export const isLeading = (state: ReplicaState | undefined): boolean =>
  state === 'leader' || state === 'transferring';

export type ReadWay = 'stale' | 'local' | 'confirmed' | 'follower' | 'learner';

/** How a store knew that it could answer a read. */
export function readWay(path: ServedPath, state: ReplicaState): ReadWay {
  if (path === 'stale' || path === 'local') return path;
  if (path === 'read-index' || isLeading(state)) return 'confirmed';
  return state === 'learner' ? state : 'follower';
}

/** Whether it was the store that had missed a split or a merge, and not the client that asked with this version. */
export const hasOlderEpoch = (error: RegionError, version: number): boolean =>
  error.type === 'EpochNotMatch' && (error.currentRegions[0]?.epoch.version ?? version) < version;
