// Plans a fault or a repair for a whole zone, such as `kill zone=west`. It issues the ordinary commands for the zone's
// nodes, so recordings and the engine need not know about it.

import { t } from '../../language/translate.ts';
import {
  simplePlan,
  unavailable,
  type ActionOffer,
  type TryRequest,
} from '../../projections/explanations/actions/offer.ts';
import { offerOf } from '../../projections/explanations/actions/offers.ts';
import type { NodeState } from '../../projections/state/cluster.ts';
import { series } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { isPdGroup } from '../../projections/topics/cluster/pd-group.ts';
import { nodesIn } from '../../projections/topics/cluster/zone.ts';
import type { Command } from '../../sim/command.ts';
import type { DiskFault } from '../../sim/disk.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { printCommand } from './print-command.ts';

/** The verbs that need nothing but a node or a zone. */
export type PlainFault = 'kill' | 'restart' | 'pause' | 'resume' | 'destroy' | 'isolate' | 'heal';

/** A node's command without the node. */
export type NodeFault =
  | { readonly type: PlainFault }
  | { readonly type: 'disk'; readonly fault: DiskFault };

export interface ZoneFault {
  readonly type: 'zone-fault';
  readonly zone: string;
  readonly fault: NodeFault;
}

/** What a console line asks for if its commands are known only when it runs. */
export type PlannedRequest = TryRequest | ZoneFault;

export const planOf = (world: World, request: PlannedRequest): ActionOffer =>
  request.type === 'zone-fault' ? zoneFaultOffer(world, request) : offerOf(world, request);

/**
 * Returns the nodes that fail with a zone. Clients are spared, because they show what the cluster can still do. So is a
 * single PD, which represents a group that would outlive the zone.
 */
export const serversIn = (world: World, zone: string): NodeId[] =>
  nodesIn(world, zone).filter((node) => {
    const kind = world.nodes[node]?.kind;
    return kind === 'store' || (kind === 'pd' && isPdGroup(world));
  });

interface Targets {
  readonly includes: (node: NodeState, world: World) => boolean;
  /** Says that the zone has no such node. */
  readonly none: (zone: string) => string;
}

const noneRunning = (zone: string): string => t('No server in zone {zone} is running.', { zone });

const TARGETS: Readonly<Record<Exclude<NodeFault['type'], 'isolate'>, Targets>> = {
  kill: { includes: ({ status }) => status === 'up' || status === 'paused', none: noneRunning },
  restart: {
    includes: ({ status }) => status === 'down',
    none: (zone) => t('No server in zone {zone} is down with its disk intact.', { zone }),
  },
  pause: { includes: ({ status }) => status === 'up', none: noneRunning },
  resume: {
    includes: ({ status }) => status === 'paused',
    none: (zone) => t('No server in zone {zone} is paused.', { zone }),
  },
  destroy: {
    includes: ({ status }) => status !== 'destroyed',
    none: (zone) => t('Every server in zone {zone} is already destroyed.', { zone }),
  },
  // Only a store's disk can fill up, so every disk fault is limited to stores.
  disk: {
    includes: ({ kind, status }) => kind === 'store' && status !== 'destroyed',
    none: (zone) => t('No store in zone {zone} has a disk.', { zone }),
  },
  heal: {
    includes: ({ id }, { links }) =>
      Object.values(links).some(({ from, to, cut }) => cut && (from === id || to === id)),
    none: (zone) => t('No link of zone {zone} is cut.', { zone }),
  },
};

export const takesZone = (verb: string): verb is NodeFault['type'] =>
  verb === 'isolate' || Object.hasOwn(TARGETS, verb);

export function zoneFaultOffer(
  world: World,
  { zone, fault }: Omit<ZoneFault, 'type'>,
): ActionOffer {
  const servers = serversIn(world, zone);
  if (servers.length === 0) return unavailable(t('Zone {zone} has no store.', { zone }));
  if (fault.type === 'isolate') return planWith([isolationOf(world, zone)]);
  const { includes, none } = TARGETS[fault.type];
  const commands = Object.values(world.nodes)
    .filter((node) => servers.includes(node.id) && includes(node, world))
    .map(({ id }): Command => ({ ...fault, node: id }));
  return commands.length === 0 ? unavailable(none(zone)) : planWith(commands);
}

const planWith = (commands: readonly Command[]): ActionOffer =>
  simplePlan(series(commands.map(printCommand)), commands);

/** Returns the command that cuts a zone's servers off from all other nodes. The links within the zone stay. */
export function isolationOf(world: World, zone: string): Command {
  const servers = serversIn(world, zone);
  const others = Object.keys(world.nodes).filter((node) => !servers.includes(node));
  return { type: 'partition', groups: [servers, others], oneWay: false };
}
