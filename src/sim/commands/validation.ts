// Defines the state that command validation may read, and the checks that several commands share.

import { parseNodeId, type NodeId, type NodeKind } from '../../tikv/ids.ts';
import type { Settings } from '../../tikv/config.ts';
import type { HoldFilter } from '../network.ts';
import type { RecordId } from '../record-id.ts';
import type { CommandRefusal, NodeTask } from './refusal.ts';
import type { Geography } from '../geography.ts';

export type SimNodeStatus = 'up' | 'paused' | 'down' | 'destroyed';

export type NodeStatuses = ReadonlyMap<NodeId, SimNodeStatus>;

export interface ValidationContext {
  readonly statuses: NodeStatuses;
  /** The only PD member or the PD group's leader, or null if the group has no leader. */
  readonly pdLeader: NodeId | null;
  /** Looks up an in-flight message, or returns null. `raft` is true for Raft messages and false for RPCs. */
  message(id: RecordId): { readonly raft: boolean; readonly held: boolean } | null;
  readonly anyHeld: boolean;
  /** The active hold filters. A matching message is held as soon as it is sent. */
  readonly holds: readonly HoldFilter[];
  readonly geography: Geography;
  /** The current settings, including changes made by commands. */
  readonly settings: Settings;
  readonly firstSettings: Settings;
  readonly broken: readonly string[];
  /** The expressions that a student wrote to replace rules, keyed by rule. */
  readonly written: Readonly<Record<string, string>>;
  readonly edition: number;
}

/** Returns why the node cannot perform the task, or null if it is running and of the right kind. */
export function actorProblem(
  node: NodeId,
  { statuses }: Pick<ValidationContext, 'statuses'>,
  needs: NodeKind,
  task: NodeTask,
): CommandRefusal | null {
  if (parseNodeId(node)?.kind !== needs) return { kind: 'wrong-node-kind', node, needs, task };
  const status = statuses.get(node) ?? 'destroyed';
  return status === 'up' ? null : { kind: `node-${status}`, node, task };
}

/** Returns why PD cannot perform the task, or null if it has a running leader. */
export function pdProblem(
  world: Pick<ValidationContext, 'statuses' | 'pdLeader'>,
  task: NodeTask,
): CommandRefusal | null {
  if (world.pdLeader === null) return { kind: 'no-pd-leader', task };
  return actorProblem(world.pdLeader, world, 'pd', task);
}
