// Commands for elections, timers and individual replicas.

import { storeNode, type NodeId, type Micros, type RegionId } from '../../tikv/ids.ts';
import type { AdminRequest } from '../../tikv/raftstore/admin-command.ts';
import { commandNode, commandNodes } from '../ask-node.ts';
import type { MissedNodes } from '../node-lifecycle.ts';
import type { CommandRefusal } from './refusal.ts';
import { actorProblem, type NodeStatuses } from './validation.ts';
import type { CommandTable } from './table.ts';
import { onNodes } from './fault.ts';

export type ReplicaCommand =
  | { readonly type: 'campaign'; readonly node: NodeId; readonly region: RegionId }
  /** Sends an admin request to a store's peer, such as a membership change, leader transfer or log operation. */
  | {
      readonly type: 'admin';
      readonly node: NodeId;
      readonly region: RegionId;
      readonly request: AdminRequest;
    }
  /** Sets the election timeout of each listed store. It applies until Raft next picks a random timeout for that store. */
  | {
      readonly type: 'set-timer';
      readonly region: RegionId;
      readonly timers: readonly (readonly [NodeId, Micros])[];
      readonly missed?: MissedNodes;
    };

export const raftCommands: CommandTable<ReplicaCommand> = {
  campaign: {
    nodes: ({ node }) => [node],
    lasts: false,
    fault: ({ node }) => onNodes('steer', 'election', node),
    refusal: ({ node }, world) => actorProblem(node, world, 'store', 'campaign'),
    carryOut(sim, command) {
      const { node, region: regionId } = command;
      return commandNode(sim, command, { node, input: { type: 'campaign', regionId } });
    },
  },
  admin: {
    nodes: ({ node }) => [node],
    lasts: false,
    fault: null,
    refusal: ({ node, request }, world) =>
      actorProblem(node, world, 'store', 'admin') ?? unknownStoreProblem(request, world.statuses),
    carryOut(sim, command) {
      const { node, region: regionId, request } = command;
      return commandNode(sim, command, { node, input: { type: 'admin', regionId, request } });
    },
  },
  'set-timer': {
    nodes: ({ timers }) => timers.map(([node]) => node),
    lasts: false,
    fault: ({ timers }) => onNodes('steer', 'election', ...timers.map(([node]) => node)),
    refusal: ({ timers }, world) => {
      if (timers.length === 0) return { kind: 'no-timer' };
      for (const [node, timeout] of timers) {
        if (!Number.isSafeInteger(timeout) || timeout < 1000 || timeout > 600_000_000)
          return { kind: 'bad-timer' };
        const problem = actorProblem(node, world, 'store', 'set-timer');
        if (problem !== null) return problem;
      }
      return null;
    },
    async carryOut(sim, command) {
      const { region: regionId, timers } = command;
      const inputOf = ([node, timeout]: readonly [NodeId, number]) =>
        [node, { type: 'set-timer', regionId, timeout }] as const;
      return commandNodes(sim, command, timers.map(inputOf));
    },
  },
};

function storesNamedIn(request: AdminRequest): number[] {
  if (request.type === 'transfer-leader') return [request.to];
  return request.type === 'change-peer' ? request.changes.map(({ store }) => store) : [];
}

function unknownStoreProblem(request: AdminRequest, nodes: NodeStatuses): CommandRefusal | null {
  const unknown = storesNamedIn(request).find((store) => !nodes.has(storeNode(store)));
  return unknown === undefined ? null : { kind: 'no-such-store', node: storeNode(unknown) };
}
