// What each tool is, and the commands that it is when it is pointed at something. A second touch takes the fault away
// again. The same commands stand on the menus of the targets.

import { flightById } from '../../../projections/state/flights.ts';
import { isAlive } from '../../../projections/cluster/questions.ts';
import { txnOf } from '../../../projections/transactions/transaction.ts';
import { newLink } from '../../../projections/state/world.ts';
import { linkKey, type StableWorld, type World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import type { Loss } from '../../../projections/status/cost-words.ts';
import { parseNodeId, type Micros, type NodeId } from '../../../tikv/ids.ts';
import type { IconName } from '../../kit/icon.tsx';
import { isCut, isIsolated, statusOf } from '../../world/readings.ts';
import type { Target, Tool } from '../../viewer/viewer-store.ts';

type ToolTarget = 'store' | 'link' | 'message';

export interface ToolKind {
  readonly tool: Tool;
  readonly word: string;
  readonly icon: IconName;
  /** As it is shown. */
  readonly key?: string;
  readonly means: string;
  /** What it is pointed at, where that is not a store. */
  readonly on?: readonly ToolTarget[];
}

export const SLOW_LINK: Micros = 400_000;
export const LOSS = 200_000;
export const SLOW_DISK: Micros = 200_000;
export const SKEW: Micros = 250_000;
export const DELAY: Micros = 50_000;

export const TOOLS: readonly ToolKind[] = [
  {
    tool: 'kill',
    word: 'Kill',
    icon: 'kill',
    key: 'K',
    means: 'Cut a store’s power. Its memory is gone, its disk stays',
  },
  {
    tool: 'pause',
    word: 'Pause',
    icon: 'freeze',
    key: 'F',
    means: 'Freeze a store: it processes nothing, but loses nothing. Use it again to resume',
  },
  {
    tool: 'cut',
    word: 'Cut',
    icon: 'cut',
    key: 'X',
    means:
      'Cut a link in both directions, or cut a store off from all others. Use it again to undo',
    on: ['store', 'link'],
  },
  {
    tool: 'drop',
    word: 'Drop',
    icon: 'drop',
    key: 'D',
    means: 'Drop a message in flight. Its menu can also duplicate, delay, hold or deliver it',
    on: ['message'],
  },
  {
    tool: 'restart',
    word: 'Restart',
    icon: 'restart',
    means: 'Start a store from its disk. The R key starts the one that is down',
  },
  {
    tool: 'slow',
    word: 'Slow link',
    icon: 'slow',
    key: 'S',
    means: 'Make messages on a link take 400 ms, both ways. Use it again to undo',
    on: ['link'],
  },
  {
    tool: 'lossy',
    word: 'Lossy link',
    icon: 'lossy',
    key: 'O',
    means: 'Make a link lose 20% of its messages, both ways. Use it again to undo',
    on: ['link'],
  },
  {
    tool: 'disk-slow',
    word: 'Slow disk',
    icon: 'disk',
    key: 'U',
    means: 'Make every fsync take 200 ms longer. Use it again to undo',
  },
  {
    tool: 'disk-full',
    word: 'Full disk',
    icon: 'disk',
    means:
      'Fill a store’s disk: it rejects writes, and its leaders move away. Use it again to undo',
  },
  {
    tool: 'disk-stuck',
    word: 'Stuck disk',
    icon: 'disk',
    means: 'Stop all writes to a disk. Use it again to undo',
  },
  {
    tool: 'disk-lying',
    word: 'Lying disk',
    icon: 'disk',
    means: 'Make a disk report writes as durable too early: a power cut loses the last half second',
  },
  {
    tool: 'skew',
    word: 'Skew clock',
    icon: 'clock',
    key: 'J',
    means: 'Set a store’s clock 250 ms ahead. Use it again to undo',
  },
  {
    tool: 'campaign',
    word: 'Start election',
    icon: 'target',
    means: 'Make a store ask for votes now, without waiting for its election timer',
  },
  {
    tool: 'retire',
    word: 'Retire',
    icon: 'retire',
    means: 'Have PD move every replica off a store. Use it again to keep the store',
  },
];

export const toolKind = (tool: Tool) => ({
  on: ['store'] as readonly ToolTarget[],
  ...(TOOLS.find((kind) => kind.tool === tool) as ToolKind),
});

/** The commands of a tool at a target; null: it cannot be pointed there. */
export function commandsOf(world: World, tool: Tool, target: Target): readonly Command[] | null {
  switch (target.type) {
    case 'node':
      return onNode(world, tool, target);
    case 'link':
      return onLink(world, tool, target);
    case 'transaction': {
      const txn = txnOf(world, target.startTs);
      if (txn === null || tool === 'campaign') return null;
      return onNode(world, tool, { type: 'node', node: txn.client });
    }
    case 'message': {
      const flight = flightById(world, target.id);
      if (tool !== 'drop' || flight === undefined) return null;
      return [{ type: 'drop', message: flight.sent }];
    }
    case 'key':
      return null;
  }
}

function onNode(
  world: World,
  tool: Tool,
  { node, region }: Extract<Target, { type: 'node' }>,
): readonly Command[] | null {
  switch (tool) {
    case 'campaign': {
      const [first] = Object.keys(world.replicas[node] ?? {}).map(Number);
      return [{ type: tool, node, region: region ?? first ?? 1 }];
    }
    case 'retire': {
      const id = parseNodeId(node);
      if (id?.kind !== 'store') return null;
      const isLeaving = world.pd.stores[id.number]?.state === 'Offline';
      const type = isLeaving ? 'cancel-delete-store' : 'delete-store';
      return [{ type: 'pd', request: { type, store: id.number } }];
    }
    case 'kill':
    case 'restart':
      return [{ type: tool, node }];
    case 'pause':
      return [{ type: statusOf(world, node) === 'paused' ? 'resume' : 'pause', node }];
    case 'cut':
      return [isIsolated(world, node) ? { type: 'heal', node } : { type: 'isolate', node }];
    case 'disk-slow':
    case 'disk-full':
    case 'disk-stuck':
    case 'disk-lying': {
      const fault = DISK_FAULTS[tool];
      const has = world.nodes[node]?.diskFault.type === fault.type;
      return [{ type: 'disk', node, fault: has ? { type: 'none' } : fault }];
    }
    case 'skew': {
      const clock = world.nodes[node]?.clock;
      const right = clock === undefined || (clock.offset === 0 && clock.ppm === 0);
      return [{ type: 'skew', node, offset: right ? SKEW : 0, ppm: 0 }];
    }
    default:
      return null;
  }
}

/** How the tool would take this store away. Null where it would not: it is another tool, it would undo a fault, or the store is down. */
export function lossOf(world: StableWorld, tool: Tool, store: NodeId): Loss | null {
  const node = world.nodes[store];
  if (node?.kind !== 'store') return null;
  if (tool === 'retire') return world.pd.stores[node.number]?.state === 'Offline' ? null : tool;
  if (tool === 'kill') return isAlive(world, store) ? tool : null;
  if (tool === 'pause') return node.status === 'up' ? tool : null;
  return tool === 'cut' && !isIsolated(world, store) ? tool : null;
}

const DISK_FAULTS = {
  'disk-slow': { type: 'slow', by: SLOW_DISK },
  'disk-full': { type: 'full' },
  'disk-stuck': { type: 'stuck' },
  'disk-lying': { type: 'lying' },
} as const;

type LinkTarget = Extract<Target, { type: 'link' }>;

function onLink(world: World, tool: Tool, target: LinkTarget): readonly Command[] | null {
  const { from, to, both } = target;
  const link = world.links[linkKey(from, to)] ?? newLink(world, from, to);
  const usual = newLink(world, from, to);
  switch (tool) {
    case 'cut':
      return cutCommands(world, target);
    case 'slow': {
      const isSlow = link.latency >= SLOW_LINK;
      const timing = isSlow
        ? { latency: usual.latency, jitter: usual.jitter }
        : { latency: SLOW_LINK, jitter: usual.jitter };
      return [
        both ? { type: 'latency', a: from, b: to, ...timing } : wholeLink({ ...link, ...timing }),
      ];
    }
    case 'lossy': {
      const perMillion = link.lossPerMillion > 0 ? 0 : LOSS;
      return [
        both
          ? { type: 'loss', a: from, b: to, perMillion }
          : wholeLink({ ...link, lossPerMillion: perMillion }),
      ];
    }
    default:
      return null;
  }
}

/** Cuts the link, or mends it where it is cut. Both ways: cut where anything is still open. */
export function cutCommands(world: World, { from, to, both }: LinkTarget): readonly Command[] {
  const there = isCut(world, from, to);
  const back = isCut(world, to, from);
  if (!both) return [{ type: there ? 'mend' : 'cut', from, to }];
  if (!there || !back) return [{ type: 'partition', groups: [[from], [to]], oneWay: false }];
  return [
    { type: 'mend', from, to },
    { type: 'mend', from: to, to: from },
  ];
}

export type LinkCommand = Extract<Command, { type: 'link' }>;

/** The command that makes a link what it says. */
export function wholeLink(link: Omit<LinkCommand, 'type'>): LinkCommand {
  const { from, to, latency, jitter } = link;
  const { lossPerMillion, duplicatePerMillion, reorderPerMillion } = link;
  const shares = { lossPerMillion, duplicatePerMillion, reorderPerMillion };
  return { type: 'link', from, to, latency, jitter, ...shares };
}
