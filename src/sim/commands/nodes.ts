// Commands for nodes, disks and clocks, plus the crash reports issued by hosts (the workers that run the nodes).

import type { CommitStep } from '../../tikv/client/commit-step.ts';
import {
  isPdNode,
  parseNodeId,
  PD_NODE,
  storeNode,
  type NodeId,
  type Micros,
} from '../../tikv/ids.ts';
import type { NodeCommand } from '../../tikv/node/command.ts';
import type { StoreLabel } from '../../tikv/pd/message.ts';
import type { DiskFullness } from '../../tikv/raftstore/message.ts';
import { runOnNode, commandKey, commandNode, commandNodes } from '../ask-node.ts';
import { PPM_MAX, setClock } from '../clock.ts';
import { CLIENTS_MAX, STORE_NUMBER_MAX, STORES_AT_ONCE } from '../cluster-config.ts';
import { usageOn, type DiskFault } from '../disk.ts';
import type { RunRequest, RunResult } from '../host.ts';
import type { InputKey } from '../input-key.ts';
import { mergeResult } from '../record-step.ts';
import {
  cutPower,
  destroyNode,
  joinNode,
  killNode,
  restartNode,
  runKept,
  type MissedNodes,
  type NodeCrash,
} from '../node-lifecycle.ts';
import type { Simulation, WorldNode } from '../simulation.ts';
import type { CommandRefusal } from './refusal.ts';
import { actorProblem, type NodeStatuses } from './validation.ts';
import { neverRefused, journaled, type CommandTable } from './table.ts';
import { withLabels } from '../geography.ts';
import { onNodes } from './fault.ts';

export type NodesCommand =
  /** Simulates a power loss. Memory and unsynced writes are lost, and the rest of the disk survives. */
  | { readonly type: 'kill'; readonly node: NodeId }
  /** Kills a client when its next commit reaches `step`. A null `step` cancels the pending kill. */
  | { readonly type: 'kill-at'; readonly node: NodeId; readonly step: CommitStep | null }
  /** Restarts a killed node from its disk. */
  | { readonly type: 'restart'; readonly node: NodeId; readonly missed?: MissedNodes }
  /** Freezes a node like SIGSTOP: it processes nothing and incoming messages queue up, but its clock keeps running. */
  | { readonly type: 'pause'; readonly node: NodeId }
  | { readonly type: 'resume'; readonly node: NodeId }
  /** Kills a node and permanently erases its disk. */
  | { readonly type: 'destroy'; readonly node: NodeId }
  | { readonly type: 'disk'; readonly node: NodeId; readonly fault: DiskFault }
  /** Shifts the node's clock by `offset` from virtual time, and makes it drift by `ppm` parts per million. */
  | { readonly type: 'skew'; readonly node: NodeId; readonly offset: Micros; readonly ppm: number }
  /** Adds a client, or a store with an empty disk and a number that has never been used. */
  | {
      readonly type: 'join';
      readonly node: NodeId;
      readonly labels: readonly StoreLabel[];
      readonly missed?: MissedNodes;
    }
  /** Sets the location labels of a client or PD member. Stores are labeled through PD instead. */
  | {
      readonly type: 'label';
      readonly node: NodeId;
      readonly labels: readonly StoreLabel[];
      readonly missed?: MissedNodes;
    }
  /**
   * The browser tab was closed or crashed, so every node lost power. `kept` gives each node's last input that reached its
   * disk, which may be later than this command.
   */
  | {
      readonly type: 'power-cut';
      readonly kept: readonly (readonly [NodeId, InputKey])[];
      readonly missed?: MissedNodes;
    }
  | NodeCrash;

type CommandOf<Type extends NodesCommand['type']> = Extract<NodesCommand, { readonly type: Type }>;

export const nodes: CommandTable<NodesCommand> = {
  kill: {
    nodes: ({ node }) => [node],
    lasts: true,
    fault: ({ node }) => onNodes('break', 'power', node),
    refusal: ({ node }, { statuses }) => downProblem(node, statuses, 'kill'),
    carryOut: journaled((sim, { node }, { cause }) =>
      killNode(sim, sim.node(node), { why: 'command', cause }),
    ),
  },
  'kill-at': {
    nodes: ({ node }) => [node],
    lasts: false,
    fault: ({ node, step }) => onNodes(step === null ? 'repair' : 'break', 'trap', node),
    refusal: ({ node }, world) =>
      parseNodeId(node)?.kind === 'client'
        ? actorProblem(node, world, 'client', 'commit')
        : { kind: 'no-commit-steps', node },
    carryOut(sim, command) {
      const { node, step } = command;
      return commandNode(sim, command, { node, input: { type: 'kill-at', step } });
    },
  },
  restart: {
    nodes: ({ node }) => [node],
    lasts: true,
    fault: ({ node }) => onNodes('repair', 'power', node),
    refusal: ({ node }, { statuses }) => restartProblem(node, statuses),
    carryOut: journaled((sim, { node }, { cause }) => restartNode(sim, sim.node(node), cause)),
  },
  pause: {
    nodes: ({ node }) => [node],
    lasts: false,
    fault: ({ node }) => onNodes('break', 'pause', node),
    refusal: ({ node }, { statuses }) =>
      statuses.get(node) === 'paused'
        ? { kind: 'already-paused', node }
        : downProblem(node, statuses, 'pause'),
    carryOut: pauseOrResume,
  },
  resume: {
    nodes: ({ node }) => [node],
    lasts: false,
    fault: ({ node }) => onNodes('repair', 'pause', node),
    refusal: ({ node }, { statuses }) =>
      statuses.get(node) === 'paused' ? null : { kind: 'not-paused', node },
    carryOut: pauseOrResume,
  },
  destroy: {
    nodes: ({ node }) => [node],
    lasts: true,
    fault: ({ node }) => onNodes('break', 'power', node),
    refusal: ({ node }, { statuses }) =>
      statuses.get(node) === 'destroyed' ? { kind: 'already-destroyed', node } : null,
    carryOut: journaled((sim, { node }, { cause }) => destroyNode(sim, sim.node(node), cause)),
  },
  join: {
    // The joining node does not exist yet.
    nodes: () => [],
    lasts: true,
    fault: null,
    refusal: (command, { statuses }) =>
      joinProblem(command, statuses) ?? labelsProblem(command.labels),
    carryOut: journaled((sim, command, { cause }) => joinNode(sim, command, cause)),
  },
  label: {
    nodes: ({ node }) => [node],
    lasts: false,
    fault: null,
    refusal: ({ node, labels }) =>
      parseNodeId(node)?.kind === 'store' ? { kind: 'labeled-by-pd', node } : labelsProblem(labels),
    async carryOut(sim, command) {
      const { node, labels } = command;
      sim.node(node).labels = labels;
      sim.network.geography = withLabels(sim.network.geography, node, labels);
      const input = { type: 'set-labels', labels } as const;
      return commandNodes(sim, command, isPdNode(node) ? [] : [[node, input]]);
    },
  },
  disk: {
    nodes: ({ node }) => [node],
    lasts: true,
    fault: ({ node, fault }) => onNodes(fault.type === 'none' ? 'repair' : 'break', 'disk', node),
    refusal: (command, { statuses }) => diskProblem(command, statuses),
    async carryOut(sim, command) {
      const { node: id, fault } = command;
      const node = sim.node(id);
      const result = await notifyHost(node, { type: 'disk', at: sim.now, fault });
      const usageResult = await notifyDiskUsage(sim, node, usageOn(fault));
      const cause = sim.emit({ type: 'command/given', command, op: null }, null);
      node.diskFault = fault;
      sim.emit({ type: 'disk/fault-set', node: id, fault }, cause);
      for (const answer of [result, usageResult])
        if (answer !== null) mergeResult(sim, node, answer);
      return null;
    },
  },
  skew: {
    nodes: ({ node }) => [node],
    lasts: true,
    fault: ({ node, offset, ppm }) =>
      onNodes(offset === 0 && ppm === 0 ? 'repair' : 'break', 'clock', node),
    refusal: ({ offset, ppm }) => {
      if (!Number.isSafeInteger(offset) || Math.abs(offset) > 3_600_000_000)
        return { kind: 'bad-clock-offset' };
      return Number.isSafeInteger(ppm) && Math.abs(ppm) <= PPM_MAX
        ? null
        : { kind: 'bad-clock-drift' };
    },
    async carryOut(sim, command) {
      const { node: id, offset, ppm } = command;
      const node = sim.node(id);
      const result = await notifyHost(node, { type: 'skew', at: sim.now, offset, ppm });
      const cause = sim.emit({ type: 'command/given', command, op: null }, null);
      setClock(node.clock, sim.now, { offset, ppm });
      sim.emit({ type: 'node/clock-set', node: id, offset, ppm }, cause);
      if (result !== null) mergeResult(sim, node, result);
      return null;
    },
  },
  'power-cut': {
    nodes: ({ kept }) => kept.map(([node]) => node),
    lasts: false,
    fault: () => onNodes('break', 'power-cut'),
    refusal: neverRefused,
    carryOut: journaled((sim, { kept }, { cause, options }) =>
      cutPower(sim, kept, { cause, swap: options.swap }),
    ),
  },
  crash: {
    nodes: ({ node }) => [node],
    lasts: true,
    fault: ({ node }) => onNodes('break', 'power', node),
    refusal: ({ node }, { statuses }) => downProblem(node, statuses, 'kill'),
    carryOut: journaled(async (sim, { node: id, kept }, { cause }) => {
      const node = sim.node(id);
      if (kept !== null) await runKept(sim, node, kept);
      await killNode(sim, node, { why: 'crash', cause });
    }),
  },
};

// ---- Validation ----

function downProblem(
  node: NodeId,
  nodes: NodeStatuses,
  fault: 'kill' | 'pause',
): CommandRefusal | null {
  const status = nodes.get(node);
  const isDestroyed = status === 'destroyed';
  return isDestroyed || status === 'down' ? { kind: 'no-power', node, isDestroyed, fault } : null;
}

const storesAmong = (nodes: NodeStatuses): NodeId[] =>
  [...nodes.keys()].filter((id) => parseNodeId(id)?.kind === 'store');

/** Returns the next store id: one more than the highest store number ever used. */
export const nextStore = (stores: readonly NodeId[]): NodeId =>
  storeNode(Math.max(0, ...stores.map((id) => parseNodeId(id)?.number ?? 0)) + 1);

function restartProblem(node: NodeId, nodes: NodeStatuses): CommandRefusal | null {
  const status = nodes.get(node);
  if (status === 'down') return null;
  // No other node depends on a client's disk, so a client can restart with an empty one.
  if (status === 'destroyed' && parseNodeId(node)?.kind === 'client') return null;
  if (status === 'destroyed' && isPdNode(node) && nodes.has('pd2'))
    return { kind: 'member-disk-lost', node };
  if (status === 'destroyed' && node === PD_NODE) return { kind: 'pd-disk-lost' };
  if (status === 'destroyed')
    return { kind: 'store-disk-lost', node, next: nextStore(storesAmong(nodes)) };
  return { kind: status === 'paused' ? 'not-down' : 'already-running', node };
}

/** Returns the next client's id, or null if the cluster already has the maximum number. */
export function nextClient(nodes: readonly NodeId[]): NodeId | null {
  const clients = nodes.filter((id) => parseNodeId(id)?.kind === 'client').length;
  return clients < CLIENTS_MAX ? `c${clients + 1}` : null;
}

function joinProblem(command: CommandOf<'join'>, nodes: NodeStatuses): CommandRefusal | null {
  const kind = parseNodeId(command.node)?.kind;
  if (kind === 'store') return storeJoinProblem(command, nodes);
  if (kind !== 'client') return { kind: 'cannot-join', node: command.node };
  const next = nextClient([...nodes.keys()]);
  if (next === null) return { kind: 'too-many-clients', most: CLIENTS_MAX };
  return command.node === next ? null : { kind: 'client-out-of-turn', next };
}

function storeJoinProblem({ node }: CommandOf<'join'>, nodes: NodeStatuses): CommandRefusal | null {
  const number = parseNodeId(node)?.number ?? 0;
  const stores = storesAmong(nodes);
  if (nodes.has(node)) return { kind: 'store-number-taken', node, next: nextStore(stores) };
  if (number > STORE_NUMBER_MAX)
    return { kind: 'store-number-too-high', number, most: STORE_NUMBER_MAX };
  const present = stores.filter((id) => nodes.get(id) !== 'destroyed').length;
  return present >= STORES_AT_ONCE ? { kind: 'too-many-stores', most: STORES_AT_ONCE } : null;
}

function labelsProblem(labels: readonly StoreLabel[]): CommandRefusal | null {
  const keys = labels.map(({ key }) => key);
  const repeated = keys.find((key, i) => keys.indexOf(key) !== i);
  return repeated === undefined ? null : { kind: 'label-twice', label: repeated };
}

function diskProblem(
  { node, fault }: CommandOf<'disk'>,
  nodes: NodeStatuses,
): CommandRefusal | null {
  if (nodes.get(node) === 'destroyed') return { kind: 'no-disk', node };
  if (usageOn(fault) !== 'Normal' && parseNodeId(node)?.kind !== 'store')
    return { kind: 'no-user-data', node };
  if (fault.type !== 'slow') return null;
  return Number.isSafeInteger(fault.by) && fault.by > 0 && fault.by <= 60_000_000
    ? null
    : { kind: 'bad-disk-delay' };
}

// ---- Execution ----

async function pauseOrResume(
  sim: Simulation,
  command: CommandOf<'pause' | 'resume'>,
): Promise<null> {
  const node = sim.node(command.node);
  const arrivals = node.waiting;
  const isPause = command.type === 'pause';
  const request: RunRequest = isPause
    ? { type: 'pause' }
    : { type: 'resume', key: commandKey(sim, node), arrivals };
  const result = await runOnNode(node, request);
  const cause = sim.emit({ type: 'command/given', command, op: null }, null);
  node.status = isPause ? 'paused' : 'up';
  node.waiting = [];
  sim.emit({ type: isPause ? 'node/paused' : 'node/resumed', node: node.id }, cause);
  mergeResult(sim, node, result);
  return null;
}

/** Tells a running node's host about a change to its disk or clock. Resolves to null if the node is down. */
const notifyHost = (node: WorldNode, request: RunRequest): Promise<RunResult | null> =>
  node.host === null ? Promise.resolve(null) : runOnNode(node, request);

/** Notifies a store that its disk usage level has changed. Returns null if it has not. */
async function notifyDiskUsage(
  sim: Simulation,
  node: WorldNode,
  usage: DiskFullness,
): Promise<RunResult | null> {
  if (node.host === null || usage === usageOn(node.diskFault)) return null;
  const key = commandKey(sim, node);
  const cause = sim.nextWorldRecord();
  const command: NodeCommand = { type: 'disk-usage', usage };
  const result = await runOnNode(node, { type: 'command', key, command, cause });
  node.commands += 1;
  return result;
}
