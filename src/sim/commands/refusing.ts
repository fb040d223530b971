// What a command's check may read, and the refusals that several commands share. A refusal is a sentence that names the
// problem and a remedy.

import { parseNodeId, type NodeId } from '../../tikv/ids.ts';
import type { Settings } from '../../tikv/config.ts';
import type { Hold } from '../network.ts';
import type { RecordId } from '../record-id.ts';

export type NodeStatus = 'up' | 'paused' | 'down' | 'destroyed';

/** The nodes of the cluster and how they are. */
export type NodeStatuses = ReadonlyMap<NodeId, NodeStatus>;

export interface Refusing {
  readonly statuses: NodeStatuses;
  /** A lone PD, or a group's leader; null: the group has none. */
  readonly pdLeader: NodeId | null;
  /** Looks up a message in flight, or returns null. `raft` distinguishes Raft messages from calls. */
  message(id: RecordId): { readonly raft: boolean; readonly held: boolean } | null;
  readonly anyHeld: boolean;
  /** What is held as soon as it is sent. */
  readonly holds: readonly Hold[];
  /** As commands have left them. */
  readonly settings: Settings;
  readonly broken: readonly string[];
  readonly written: Readonly<Record<string, string>>;
  readonly edition: number;
}

export const nameOf = (node: NodeId): string => node.toUpperCase();

/** Null: the node is up, and of the kind that can do this. */
export function actorProblem(
  node: NodeId,
  { statuses }: Refusing,
  kind: 'client' | 'store' | 'pd',
  act: string,
): string | null {
  if (parseNodeId(node)?.kind !== kind)
    return `${nameOf(node)} is not a ${kind}. Only a ${kind} can ${act}.`;
  const status = statuses.get(node);
  if (status === 'up') return null;
  const way =
    status === 'paused'
      ? ` Resume it with: resume ${node}`
      : status === 'down'
        ? ` Start it with: restart ${node}`
        : '';
  return `${nameOf(node)} is ${status}, so it cannot ${act}.${way}`;
}

/** Null: PD has a leader that runs. */
export function pdProblem(world: Refusing, act: string): string | null {
  if (world.pdLeader !== null) return actorProblem(world.pdLeader, world, 'pd', act);
  return `PD has no leader, so it cannot ${act}. A majority of its members elects one within seconds: wait until {pdLeader()}`;
}
