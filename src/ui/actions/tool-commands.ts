// Defines the fault tools (Kill, Cut and so on) and the commands that each issues for a target. Using a tool again
// removes its fault.

import { t } from '../../language/translate.ts';
import { duration, percent } from '../../projections/state/format.ts';
import { flightById } from '../../projections/state/flights.ts';
import { isAlive } from '../../projections/topics/cluster/selectors.ts';
import { txnOf } from '../../projections/topics/transactions/transaction.ts';
import { linkKey, newLink, type StableWorld, type World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import type { NodeLoss } from '../../projections/topics/status/cost-words.ts';
import { parseNodeId, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { IconName } from '../components/icon.tsx';
import { isCut, isIsolated, nodeStatusOf } from '../state/cluster/world-queries.ts';
import type { Entity, Tool } from '../state/selection/viewer-store.ts';

type ToolTarget = 'store' | 'link' | 'message';

interface ToolKind {
  readonly word: string;
  readonly icon: IconName;
  /** The keyboard shortcut, as displayed. */
  readonly key?: string;
  /** A one-sentence description. */
  readonly means: string;
}

const SLOW_LINK: Micros = 400_000;
/** Returns a slowed link's latency. Between distant zones, the normal latency may already exceed `SLOW_LINK`. */
export const slowed = (usual: Micros): Micros =>
  usual < SLOW_LINK ? SLOW_LINK : usual + SLOW_LINK;
const LOSS_PER_MILLION = 200_000;
const SLOW_DISK: Micros = 200_000;
export const SKEW: Micros = 250_000;
export const DELAY: Micros = 50_000;

const KINDS: Readonly<Record<Tool, () => ToolKind>> = {
  kill: () => ({
    word: t('Kill'),
    icon: 'kill',
    key: 'K',
    means: t('Cuts its power. Its memory is gone, and its disk stays.'),
  }),
  pause: () => ({
    // The label includes "node", because “Pause” alone means pausing the simulation.
    word: t('Pause node'),
    icon: 'freeze',
    key: 'F',
    means: t('It stays paused until you resume it, and loses nothing.'),
  }),
  cut: () => ({
    word: t('Cut'),
    icon: 'cut',
    key: 'X',
    means: t('Cuts one link, or all links of a node.'),
  }),
  drop: () => ({ word: t('Drop'), icon: 'drop', key: 'D', means: t('The message never arrives.') }),
  restart: () => ({ word: t('Restart'), icon: 'restart', means: t('Starts it from its disk.') }),
  slow: () => ({
    word: t('Slow link'),
    icon: 'slow',
    key: 'S',
    means: t('Each message takes {time}.', { time: duration(SLOW_LINK) }),
  }),
  lossy: () => ({
    word: t('Lossy link'),
    icon: 'lossy',
    key: 'O',
    means: t('The link loses {share} of its messages.', { share: percent(LOSS_PER_MILLION) }),
  }),
  'disk-slow': () => ({
    word: t('Slow disk'),
    icon: 'disk',
    key: 'U',
    means: t('Every sync takes {time} longer.', { time: duration(SLOW_DISK) }),
  }),
  'disk-full': () => ({
    word: t('Full disk'),
    icon: 'disk',
    means: t('The store rejects writes, and its leaders move away.'),
  }),
  'disk-stuck': () => ({
    word: t('Stuck disk'),
    icon: 'disk',
    means: t('No write to the disk finishes.'),
  }),
  'disk-lying': () => ({
    word: t('Lying disk'),
    icon: 'disk',
    means: t('The disk confirms writes too early, so a power cut loses the last half second.'),
  }),
  skew: () => ({
    word: t('Skew clock'),
    icon: 'clock',
    key: 'J',
    means: t('Sets its clock {time} ahead.', { time: duration(SKEW) }),
  }),
  campaign: () => ({
    word: t('Start an election'),
    icon: 'flag',
    key: 'E',
    means: t('The store asks for votes now, without waiting for its election timer.'),
  }),
  retire: () => ({
    word: t('Retire'),
    icon: 'retire',
    means: t('PD moves every replica off the store.'),
  }),
};

export const TOOLS = Object.keys(KINDS) as readonly Tool[];

export const toolKind = (tool: Tool): ToolKind => KINDS[tool]();

const VERBS: Readonly<Partial<Record<Tool, string>>> = {
  slow: 'latency',
  lossy: 'loss',
  retire: 'store',
};

/** The console's verb for what the tool does. */
export const toolVerb = (tool: Tool): string =>
  VERBS[tool] ?? (tool.startsWith('disk-') ? 'disk' : tool);

const TARGETS: Readonly<Partial<Record<Tool, readonly ToolTarget[]>>> = {
  cut: ['store', 'link'],
  drop: ['message'],
  slow: ['link'],
  lossy: ['link'],
};

/** The kinds of target that the tool applies to. */
export const toolTargets = (tool: Tool): readonly ToolTarget[] => TARGETS[tool] ?? ['store'];

/** Returns the commands that a tool issues for a target, or null if the tool does not apply to it. */
export function commandsOf(world: World, tool: Tool, target: Entity): readonly Command[] | null {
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
    case 'region':
      return null;
  }
}

function onNode(
  world: World,
  tool: Tool,
  { node, region }: Extract<Entity, { type: 'node' }>,
): readonly Command[] | null {
  switch (tool) {
    case 'campaign': {
      if (parseNodeId(node)?.kind !== 'store') return null;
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
      return [{ type: nodeStatusOf(world, node) === 'paused' ? 'resume' : 'pause', node }];
    case 'cut':
      return [isIsolated(world, node) ? { type: 'heal', node } : { type: 'isolate', node }];
    case 'disk-slow':
    case 'disk-full':
    case 'disk-stuck':
    case 'disk-lying': {
      const fault = DISK_FAULTS[tool];
      const hasFault = world.nodes[node]?.diskFault.type === fault.type;
      return [{ type: 'disk', node, fault: hasFault ? { type: 'none' } : fault }];
    }
    case 'skew': {
      const clock = world.nodes[node]?.clock;
      const isAccurate = clock === undefined || (clock.offset === 0 && clock.ppm === 0);
      return [{ type: 'skew', node, offset: isAccurate ? SKEW : 0, ppm: 0 }];
    }
    default:
      return null;
  }
}

/** How the tool would take a store or PD out of service. Null for other tools, repairs, and nodes that are already out. */
export function lossOf(world: StableWorld, tool: Tool, store: NodeId): NodeLoss | null {
  const node = world.nodes[store];
  if (node === undefined || node.kind === 'client') return null;
  if (tool === 'retire')
    return node.kind === 'pd' || world.pd.stores[node.number]?.state === 'Offline' ? null : tool;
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

type LinkTarget = Extract<Entity, { type: 'link' }>;

function onLink(world: World, tool: Tool, target: LinkTarget): readonly Command[] | null {
  const { from, to, both } = target;
  const usual = newLink(world, from, to);
  const link = world.links[linkKey(from, to)] ?? usual;
  switch (tool) {
    case 'cut':
      return cutCommands(world, target);
    case 'slow': {
      const slow = slowed(usual.latency);
      const timing = { latency: link.latency >= slow ? usual.latency : slow, jitter: usual.jitter };
      return [
        both ? { type: 'latency', a: from, b: to, ...timing } : linkCommand({ ...link, ...timing }),
      ];
    }
    case 'lossy': {
      const perMillion = link.lossPerMillion > 0 ? 0 : LOSS_PER_MILLION;
      return [
        both
          ? { type: 'loss', a: from, b: to, perMillion }
          : linkCommand({ ...link, lossPerMillion: perMillion }),
      ];
    }
    default:
      return null;
  }
}

/** Cuts the link, or repairs it if it is already cut. A two-way link is repaired only if both directions are cut. */
export function cutCommands(world: World, { from, to, both }: LinkTarget): readonly Command[] {
  const isForwardCut = isCut(world, from, to);
  const isBackwardCut = isCut(world, to, from);
  if (!both) return [{ type: isForwardCut ? 'mend' : 'cut', from, to }];
  if (!isForwardCut || !isBackwardCut)
    return [{ type: 'partition', groups: [[from], [to]], oneWay: false }];
  return [
    { type: 'mend', from, to },
    { type: 'mend', from: to, to: from },
  ];
}

export type LinkCommand = Extract<Command, { type: 'link' }>;

/** Builds the command that sets all of a link's properties. */
export function linkCommand(link: Omit<LinkCommand, 'type'>): LinkCommand {
  const { from, to, latency, jitter } = link;
  const { lossPerMillion, duplicatePerMillion, reorderPerMillion } = link;
  const shares = { lossPerMillion, duplicatePerMillion, reorderPerMillion };
  return { type: 'link', from, to, latency, jitter, ...shares };
}
