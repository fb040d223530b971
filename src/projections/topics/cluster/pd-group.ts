// Looks up PD's members and their leader. A single PD counts as a group of one, and is the leader whenever it is running.

import { PD_NODE, pdNodes, type NodeId } from '../../../tikv/ids.ts';
import type { StableWorld } from '../../state/world.ts';

type PdWorld = Pick<StableWorld, 'nodes' | 'pd' | 'settings'>;

export const isPdGroup = ({ settings }: Pick<PdWorld, 'settings'>): boolean =>
  settings['pd.members'] > 1;

export const pdMembers = ({ settings }: Pick<PdWorld, 'settings'>): NodeId[] =>
  pdNodes(settings['pd.members']);

/** Returns the member that is currently serving, or null if none is. */
export function pdLeader(world: PdWorld): NodeId | null {
  const leader = isPdGroup(world) ? world.pd.group.leader : PD_NODE;
  return leader !== null && world.nodes[leader]?.status === 'up' ? leader : null;
}

/** Returns the member that represents PD: its leader, or else the one that led last. */
export const pdNode = ({ pd }: Pick<PdWorld, 'pd'>): NodeId => pd.group.last ?? PD_NODE;

export type MemberRole = 'leader' | 'follower' | 'candidate' | 'elected';

/** Returns a PD member's role. `elected` means that it has won the Raft election but is not serving as PD's leader. */
export function memberRole({ pd: { group } }: Pick<PdWorld, 'pd'>, member: NodeId): MemberRole {
  if (group.leader === member) return 'leader';
  const role = group.roles[member]?.role ?? 'Follower';
  if (role === 'Leader') return 'elected';
  return role === 'Follower' ? 'follower' : 'candidate';
}
