// Defines, validates and executes the commands for clients: reads, writes, transactions and workloads.

import { RATE_MAX, type Load } from '../../tikv/client/load.ts';
import type { OutsideRequest } from '../../tikv/client/outside.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { parseNodeId, storeNode, type NodeId } from '../../tikv/ids.ts';
import { commandNode } from '../ask-node.ts';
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
  /** Starts a workload, which runs until it is stopped or its duration ends. A client runs only one at a time. */
  | { readonly type: 'load'; readonly client: NodeId; readonly load: Load }
  | { readonly type: 'load-stop'; readonly client: NodeId };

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
    nodes: ({ client }) => [client],
    lasts: false,
    fault: null,
    refusal: ({ client, load: { rate, duration } }, world) => {
      const problem = actorProblem(client, world, 'client', 'start-load');
      if (problem !== null) return problem;
      if (!Number.isSafeInteger(rate) || rate < 1 || rate > RATE_MAX)
        return { kind: 'bad-load-rate', most: RATE_MAX };
      const fits = duration === null || (Number.isSafeInteger(duration) && duration >= 1000);
      return fits ? null : { kind: 'load-too-short' };
    },
    carryOut: (sim, command) =>
      commandNode(sim, command, {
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
      commandNode(sim, command, { node: command.client, input: { type: 'load-stop' } }),
  },
};
