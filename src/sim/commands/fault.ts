// Describes what a command breaks or repairs. Code that classifies commands reads this instead of the command type, so
// that equivalent commands, such as `isolate s3` and the matching partition, are always treated alike.

import type { NodeId } from '../../tikv/ids.ts';
import type { LinkTiming } from '../geography.ts';

export type FaultKind =
  /** A node loses or regains power. */
  | 'power'
  /** Every node loses power and restarts immediately. */
  | 'power-cut'
  | 'pause'
  | 'disk'
  | 'clock'
  /** A client will be killed at a chosen step of its next commit. */
  | 'trap'
  | 'cut'
  | 'latency'
  | 'loss'
  /** Sets a link's latency, jitter and fault rates all at once. */
  | 'link'
  /** A message in flight is dropped, duplicated or delayed. */
  | 'message'
  | 'hold'
  | 'election'
  | 'rule';

/** Selects links by their direction. Null matches any node. */
export interface LinkPattern {
  readonly from: NodeId | null;
  readonly to: NodeId | null;
}

export interface CommandFault {
  readonly kind: FaultKind;
  /** `steer` forces an outcome that could also have happened by chance, such as which store starts an election. */
  readonly does: 'break' | 'repair' | 'steer';
  /** The nodes that the fault affects. Network faults use `links` instead. */
  readonly nodes: readonly NodeId[];
  readonly links: readonly LinkPattern[];
  /** Set if the command changes only latency and jitter. Restoring the cluster's normal timing then counts as a repair. */
  readonly timing?: LinkTiming;
}

type FaultEffect = CommandFault['does'];

export const onNodes = (does: FaultEffect, kind: FaultKind, ...nodes: NodeId[]): CommandFault => ({
  kind,
  does,
  nodes,
  links: [],
});

export const onLinks = (
  does: FaultEffect,
  kind: FaultKind,
  ...links: LinkPattern[]
): CommandFault => ({
  kind,
  does,
  nodes: [],
  links,
});

export const bothWays = (a: NodeId | null, b: NodeId | null): LinkPattern[] => [
  { from: a, to: b },
  { from: b, to: a },
];

/** Whether the fault acts on this link, or on any of the links that this pattern selects. */
export const hitsLink = ({ links }: CommandFault, { from, to }: LinkPattern): boolean =>
  links.some((link) => canBeSame(link.from, from) && canBeSame(link.to, to));

/** Whether the fault acts on every link that this pattern selects. */
export const coversLink = ({ links }: CommandFault, { from, to }: LinkPattern): boolean =>
  links.some((link) => (link.from ?? from) === from && (link.to ?? to) === to);

/** Whether the fault acts on this node or on one of its links. */
export const hitsNode = (fault: CommandFault, node: NodeId): boolean =>
  fault.kind === 'power-cut' ||
  fault.nodes.includes(node) ||
  bothWays(node, null).some((link) => hitsLink(fault, link));

const canBeSame = (a: NodeId | null, b: NodeId | null): boolean =>
  a === null || b === null || a === b;

/** Expands the fault's link patterns into the concrete links between these nodes. */
export function linksAmong(
  { links }: CommandFault,
  nodes: readonly NodeId[],
): { from: NodeId; to: NodeId }[] {
  const ends = (node: NodeId | null): readonly NodeId[] => (node === null ? nodes : [node]);
  return links
    .flatMap((link) => ends(link.from).flatMap((from) => ends(link.to).map((to) => ({ from, to }))))
    .filter(({ from, to }) => from !== to);
}

/** The nodes that a fault targets. For a link fault, they are those on the most links, such as a partition's minority. */
export function targetsOf({ nodes, links }: Pick<CommandFault, 'nodes' | 'links'>): NodeId[] {
  const counts = new Map<NodeId, number>();
  for (const node of [...nodes, ...links.flatMap(({ from, to }) => [from, to])])
    if (node !== null) counts.set(node, (counts.get(node) ?? 0) + 1);
  const most = Math.max(...counts.values());
  return [...counts.keys()].filter((node) => counts.get(node) === most);
}

/** Returns the single node that the fault targets, or null if there are several or none. */
export function soleTargetOf(fault: Pick<CommandFault, 'nodes' | 'links'>): NodeId | null {
  const [node = null, ...others] = targetsOf(fault);
  return others.length === 0 ? node : null;
}

/** Whether the fault can take a node out of service or return it to service. */
export const affectsService = (fault: CommandFault | null): boolean =>
  fault !== null && ['power', 'power-cut', 'pause', 'disk', 'cut'].includes(fault.kind);

/** Whether this repair brings back a stopped or isolated node. A disk repair does not count: the node was reachable. */
export const bringsBack = (fault: CommandFault | null): boolean =>
  affectsService(fault) && fault?.does === 'repair' && fault.kind !== 'disk';
