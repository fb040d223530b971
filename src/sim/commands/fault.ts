// What a command breaks or repairs, as data. Code that classifies commands reads this instead of their types, so two
// commands with the same effect, such as `isolate s3` and the equal partition, are the same fault everywhere.

import type { NodeId } from '../../tikv/ids.ts';
import type { LinkTiming } from '../geography.ts';

export type FaultKind =
  /** A node loses or regains its power. */
  | 'power'
  /** Every node loses its power, and starts again at once. */
  | 'power-cut'
  | 'pause'
  | 'disk'
  | 'clock'
  /** A client is set to die in its next commit. */
  | 'trap'
  | 'cut'
  | 'latency'
  | 'loss'
  /** All properties of a link at once, apart from whether it is cut. */
  | 'link'
  /** A message in flight is dropped, duplicated or delayed. */
  | 'message'
  | 'hold'
  | 'election'
  | 'rule';

/** Selects links by their direction. Null stands for any node. */
export interface LinkPattern {
  readonly from: NodeId | null;
  readonly to: NodeId | null;
}

export interface CommandFault {
  readonly kind: FaultKind;
  /** To steer is to decide what chance could have decided, such as who starts an election. */
  readonly does: 'break' | 'repair' | 'steer';
  /** The nodes that it acts on. A fault of the network has `links` instead. */
  readonly nodes: readonly NodeId[];
  readonly links: readonly LinkPattern[];
  /** Present if it sets only its links' timing. That is a repair if the timing is normal, which only the cluster knows. */
  readonly timing?: LinkTiming;
}

type Does = CommandFault['does'];

export const onNodes = (does: Does, kind: FaultKind, ...nodes: NodeId[]): CommandFault => ({
  kind,
  does,
  nodes,
  links: [],
});

export const onLinks = (does: Does, kind: FaultKind, ...links: LinkPattern[]): CommandFault => ({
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

/** Whether the fault acts on this node or on one of its links. */
export const hitsNode = (fault: CommandFault, node: NodeId): boolean =>
  fault.kind === 'power-cut' ||
  fault.nodes.includes(node) ||
  bothWays(node, null).some((link) => hitsLink(fault, link));

const canBeSame = (a: NodeId | null, b: NodeId | null): boolean =>
  a === null || b === null || a === b;

/** Lists the fault's links in a cluster of these nodes. */
export function linksAmong(
  { links }: CommandFault,
  nodes: readonly NodeId[],
): { from: NodeId; to: NodeId }[] {
  const ends = (node: NodeId | null): readonly NodeId[] => (node === null ? nodes : [node]);
  return links
    .flatMap((link) => ends(link.from).flatMap((from) => ends(link.to).map((to) => ({ from, to }))))
    .filter(({ from, to }) => from !== to);
}

/** The nodes that a fault is aimed at. For links, they are the ends that occur most: the smaller side of a partition. */
export function targetsOf({ nodes, links }: Pick<CommandFault, 'nodes' | 'links'>): NodeId[] {
  const counts = new Map<NodeId, number>();
  for (const node of [...nodes, ...links.flatMap(({ from, to }) => [from, to])])
    if (node !== null) counts.set(node, (counts.get(node) ?? 0) + 1);
  const most = Math.max(...counts.values());
  return [...counts.keys()].filter((node) => counts.get(node) === most);
}

/** Null if the fault is aimed at several nodes, or at none. */
export function soleTargetOf(fault: Pick<CommandFault, 'nodes' | 'links'>): NodeId | null {
  const [node = null, ...others] = targetsOf(fault);
  return others.length === 0 ? node : null;
}

/** Whether it can take a node out of service, or put it back. */
export const affectsService = (fault: CommandFault | null): boolean =>
  fault !== null && ['power', 'power-cut', 'pause', 'disk', 'cut'].includes(fault.kind);

/** Whether it brings back a node that was stopped or cut off. A node with a bad disk was never away. */
export const bringsBack = (fault: CommandFault | null): boolean =>
  affectsService(fault) && fault?.does === 'repair' && fault.kind !== 'disk';
