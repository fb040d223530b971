// What a command's check may read, and the refusals that several commands share.

import { parseNodeId, type NodeId, type NodeKind } from '../../tikv/ids.ts';
import type { Settings } from '../../tikv/config.ts';
import type { Hold } from '../network.ts';
import type { RecordId } from '../record-id.ts';
import type { Refusal, Task } from './refusal.ts';
import type { Geography } from '../geography.ts';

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
  readonly geography: Geography;
  /** As commands have left them. */
  readonly settings: Settings;
  readonly broken: readonly string[];
  readonly written: Readonly<Record<string, string>>;
  readonly edition: number;
}

/** Null if the node is up, and of the kind that can do the task. */
export function actorProblem(
  node: NodeId,
  { statuses }: Refusing,
  needs: NodeKind,
  task: Task,
): Refusal | null {
  if (parseNodeId(node)?.kind !== needs) return { kind: 'wrong-node-kind', node, needs, task };
  const status = statuses.get(node) ?? 'destroyed';
  return status === 'up' ? null : { kind: `node-${status}`, node, task };
}

/** Null if PD has a leader that runs. */
export function pdProblem(world: Refusing, task: Task): Refusal | null {
  if (world.pdLeader === null) return { kind: 'no-pd-leader', task };
  return actorProblem(world.pdLeader, world, 'pd', task);
}
