// Defines, validates and executes the commands for clients: reads, writes, transactions and workloads.

import { isRequestsLoad, RATE_MAX, type Load } from '../../tikv/client/load.ts';
import type { OutsideRequest } from '../../tikv/client/outside.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { parseNodeId, storeNode, type NodeId } from '../../tikv/ids.ts';
import { commandNode, commandNodes } from '../ask-node.ts';
import type { MissedNodes } from '../node-lifecycle.ts';
import type { Simulation } from '../simulation.ts';
import type { CommandRefusal } from './refusal.ts';
import { actorProblem } from './validation.ts';
import type { CommandTable } from './table.ts';

export type ClientsCommand =
  /** Starts an operation on a client. */
  | { readonly type: 'request'; readonly client: NodeId; readonly request: ClientRequest }
  /** Resumes a client's paused step-by-step commit, up to the next step or to the end. */
  | { readonly type: 'continue-commit'; readonly client: NodeId; readonly toEnd: boolean }
  /** Forwards one request from an external program through a client. */
  | ({ readonly type: 'outside'; readonly client: NodeId } & OutsideRequest)
  | LoadCommand;

type LoadCommand = { readonly client: NodeId; readonly missed?: MissedNodes } &
  /**
   * Starts a workload, which runs until it is stopped or its duration ends. A client runs only one at a time, and a
   * cluster only one that clients share.
   */
  (
    | { readonly type: 'load'; readonly load: Load }
    /** Stops the client's workload or, with `isShared`, the shared workload on all its clients. */
    | { readonly type: 'load-stop'; readonly isShared?: true }
  );

/** Returns the clients on which a command starts a load. */
export const clientsOfLoad = ({
  client,
  load,
}: LoadCommand & { type: 'load' }): readonly NodeId[] => load.clients ?? [client];

/** Gives a shared load to its clients, and takes any earlier one from the others. */
function shareLoad(sim: Simulation, command: LoadCommand, load: Load | null): Promise<null> {
  const clients = [...sim.nodes.keys()].filter((node) => parseNodeId(node)?.kind === 'client');
  return commandNodes(
    sim,
    command,
    clients.map((node) => [
      node,
      load?.clients?.includes(node) ? { type: 'load', load } : { type: 'load-leave' },
    ]),
  );
}

function contradictionIn(request: ClientRequest): CommandRefusal | null {
  if (request.type === 'move' && request.from === request.to) return { kind: 'same-account' };
  if (request.type !== 'begin' || request.readCommitted !== true) return null;
  return request.pessimistic && request.at === undefined ? null : { kind: 'bad-read-committed' };
}

export const clientCommands: CommandTable<ClientsCommand> = {
  request: {
    nodes: ({ client, request }) =>
      request.type === 'read' && request.read?.type === 'stale' && request.read.store !== null
        ? [client, storeNode(request.read.store)]
        : [client],
    lasts: false,
    fault: null,
    refusal: ({ client, request }, world) =>
      contradictionIn(request) ?? actorProblem(client, world, 'client', 'request'),
    async carryOut(sim, command) {
      const { client: node, request } = command;
      const op = sim.ops + 1;
      await commandNode(sim, command, { node, op, input: { type: 'request', op, request } });
      sim.ops = op;
      return op;
    },
  },
  'continue-commit': {
    nodes: ({ client }) => [client],
    lasts: false,
    fault: null,
    refusal: ({ client }, world) => actorProblem(client, world, 'client', 'continue-commit'),
    carryOut(sim, command) {
      const { type, client: node, toEnd } = command;
      return commandNode(sim, command, { node, input: { type, toEnd } });
    },
  },
  outside: {
    nodes: ({ client, to }) => [client, to],
    lasts: false,
    fault: null,
    refusal: ({ client, to, message }, world) => {
      const isForPd = message.type === 'pd-request';
      if (parseNodeId(to)?.kind !== (isForPd ? 'pd' : 'store'))
        return { kind: 'wrong-receiver', request: message.type, to, isForPd };
      return actorProblem(client, world, 'client', 'pass-on');
    },
    async carryOut(sim, command) {
      const { client: node, to, rpc, message } = command;
      // The request gets an operation number so that events can identify it, but it has no outcome to wait for.
      const op = sim.ops + 1;
      const request = { to, rpc, message };
      await commandNode(sim, command, { node, input: { type: 'outside', op, request } });
      sim.ops = op;
      return null;
    },
  },
  load: {
    nodes: clientsOfLoad,
    lasts: false,
    fault: null,
    refusal: (command, world) => {
      const [problem] = clientsOfLoad(command).flatMap(
        (client) => actorProblem(client, world, 'client', 'start-load') ?? [],
      );
      if (problem !== undefined) return problem;
      const { rate, duration } = command.load;
      if (!Number.isSafeInteger(rate) || rate < 1 || rate > RATE_MAX)
        return { kind: 'bad-load-rate', most: RATE_MAX };
      const fits = duration === null || (Number.isSafeInteger(duration) && duration >= 1000);
      return fits ? null : { kind: 'load-too-short' };
    },
    carryOut: (sim, command) =>
      isRequestsLoad(command.load)
        ? shareLoad(sim, command, command.load)
        : commandNode(sim, command, {
            node: command.client,
            input: { type: 'load', load: command.load },
          }),
  },
  'load-stop': {
    nodes: ({ client }) => [client],
    lasts: false,
    fault: null,
    refusal: ({ client }, world) => actorProblem(client, world, 'client', 'stop-load'),
    carryOut: (sim, command) =>
      command.isShared
        ? shareLoad(sim, command, null)
        : commandNode(sim, command, { node: command.client, input: { type: 'load-stop' } }),
  },
};
