// Lists the cluster's active faults, each with the commands that repair it. The list is derived from the world alone.

import type { Command } from '../../../sim/command.ts';
import type { DiskFault } from '../../../sim/disk.ts';
import type { HoldFilter } from '../../../sim/network.ts';
import { nodeRank, type NodeId } from '../../../tikv/ids.ts';
import type { LinkState, NodeState } from '../../state/cluster.ts';
import { flightCount } from '../../state/flights.ts';
import { linkKey, newLink, type World } from '../../state/world.ts';
import { behaveAlike } from './link.ts';
import { faultOf } from '../../../sim/commands/all.ts';
import { bringsBack } from '../../../sim/commands/fault.ts';
import { hasCuts } from '../cluster/reach.ts';

/** One direction of a link, or both if they are in the same state. */
export type LinkPair = readonly [link: LinkState, back?: LinkState];

/** A `trap` is a client that is set to die in its next commit. A `hold` is a filter that holds messages back. */
export type Fault =
  | { readonly type: 'down' | 'destroyed' | 'paused' | 'trap' | 'isolated'; readonly node: NodeId }
  | {
      readonly type: 'disk';
      readonly node: NodeId;
      readonly fault: Exclude<DiskFault, { type: 'none' }>;
    }
  | { readonly type: 'skew'; readonly node: NodeId; readonly offset: number; readonly ppm: number }
  | { readonly type: 'cut' | 'link'; readonly pair: LinkPair }
  | { readonly type: 'many-cuts' | 'many-links' | 'held'; readonly count: number }
  | { readonly type: 'hold'; readonly hold: HoldFilter };

export interface ActiveFault {
  /** A key that stays the same for as long as the same fault persists. */
  readonly key: string;
  readonly fault: Fault;
  /** The commands that repair the fault, in order. Empty if it cannot be repaired. */
  readonly mend: readonly Command[];
}

function active(fault: Fault, ...repair: Command[]): ActiveFault {
  return { key: [fault.type, ...keyParts(fault)].join(' '), fault, mend: repair };
}

function keyParts(fault: Fault): (string | null)[] {
  if ('node' in fault) return [fault.node];
  if ('hold' in fault) return [fault.hold.kind, fault.hold.from, fault.hold.to];
  return 'pair' in fault ? linksOf(fault.pair).map(({ from, to }) => linkKey(from, to)) : [];
}

const linksOf = (pair: LinkPair): LinkState[] => pair.filter((link) => link !== undefined);

/** If more links than this are broken, they are merged into one item. */
const LINKS_LISTED = 4;

/** Lists node faults, then link faults, then held messages, regardless of the order in which they occurred. */
export function activeFaults(world: World): ActiveFault[] {
  const nodes = Object.values(world.nodes).toSorted((a, b) => nodeRank(a.id) - nodeRank(b.id));
  return [
    ...nodes.flatMap(nodeFaults),
    ...traps(world),
    ...cuts(world, nodes),
    ...changedLinks(world),
    ...heldMessages(world),
  ];
}

/** The commands that repair everything: links first, so that restarted nodes can talk. */
export function repairAll(world: World): Command[] {
  const faults = activeFaults(world);
  const commands: Command[] = [];
  if (hasCuts(world)) commands.push({ type: 'heal', node: null });
  for (const link of Object.values(world.links))
    if (link.changed) commands.push(resetLink(world, link));
  if (isHolding(world)) commands.push({ type: 'release', message: null });
  const nodeRepairs = faults
    .flatMap(({ mend }) => mend)
    .filter((each) => faultOf(each)?.links.length === 0);
  const starts = nodeRepairs.filter((command) => bringsBack(faultOf(command)));
  // Repair disks and clocks before restarting their nodes.
  return [...commands, ...nodeRepairs.filter((command) => !starts.includes(command)), ...starts];
}

function nodeFaults({ id: node, status, incarnation, diskFault, clock }: NodeState): ActiveFault[] {
  const found: ActiveFault[] = [];
  // A node that has never started is not broken.
  if (status === 'down' && incarnation > 0)
    found.push(active({ type: 'down', node }, { type: 'restart', node }));
  if (status === 'destroyed') found.push(active({ type: 'destroyed', node }));
  if (status === 'paused') found.push(active({ type: 'paused', node }, { type: 'resume', node }));
  if (diskFault.type !== 'none')
    found.push(
      active(
        { type: 'disk', node, fault: diskFault },
        { type: 'disk', node, fault: { type: 'none' } },
      ),
    );
  const { offset, ppm } = clock;
  if (offset !== 0 || ppm !== 0)
    found.push(
      active({ type: 'skew', node, offset, ppm }, { type: 'skew', node, offset: 0, ppm: 0 }),
    );
  return found;
}

const traps = (world: World): ActiveFault[] =>
  Object.values(world.clients)
    .filter(({ trap }) => trap !== null)
    .map(({ node }) => active({ type: 'trap', node }, { type: 'kill-at', node, step: null }));

function cuts(world: World, nodes: readonly NodeState[]): ActiveFault[] {
  const isCut = (from: NodeId, to: NodeId) => world.links[linkKey(from, to)]?.cut === true;
  const ids = nodes.map(({ id }) => id);
  const alone = ids.filter((node) =>
    ids.every((other) => other === node || (isCut(node, other) && isCut(other, node))),
  );
  const isolated = alone.map((node) => active({ type: 'isolated', node }, { type: 'heal', node }));
  const others = Object.values(world.links).filter(
    (link) => link.cut && !alone.includes(link.from) && !alone.includes(link.to),
  );
  const pairs = inPairs(others);
  const repair = ({ from, to }: LinkState): Command => ({ type: 'mend', from, to });
  const cutLinks =
    pairs.length > LINKS_LISTED
      ? [active({ type: 'many-cuts', count: others.length }, { type: 'heal', node: null })]
      : pairs.map((pair) => active({ type: 'cut', pair }, ...linksOf(pair).map(repair)));
  return [...isolated, ...cutLinks];
}

function inPairs(links: readonly LinkState[]): LinkPair[] {
  const pairs: [link: LinkState, back?: LinkState][] = [];
  for (const link of links) {
    const pair = pairs.find(
      ([first]) =>
        first.from === link.to && first.to === link.from && (link.cut || behaveAlike(first, link)),
    );
    if (pair === undefined) pairs.push([link]);
    else pair[1] = link;
  }
  return pairs;
}

function resetLink(world: World, { from, to }: LinkState): Command {
  const { latency, jitter } = newLink(world, from, to);
  const reliable = { lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
  return { type: 'link', from, to, latency, jitter, ...reliable };
}

function changedLinks(world: World): ActiveFault[] {
  const pairs = inPairs(Object.values(world.links).filter((link) => link.changed && !link.cut));
  const reset = (pair: LinkPair): Command[] => linksOf(pair).map((link) => resetLink(world, link));
  return pairs.length > LINKS_LISTED
    ? [active({ type: 'many-links', count: pairs.length }, ...pairs.flatMap(reset))]
    : pairs.map((pair) => active({ type: 'link', pair }, ...reset(pair)));
}

export const isHolding = (world: World): boolean =>
  world.holds.length > 0 || flightCount(world, 'held') > 0;

function heldMessages(world: World): ActiveFault[] {
  const releaseAll: Command = { type: 'release', message: null };
  const count = flightCount(world, 'held');
  if (count > 0 && world.holds.length === 0) return [active({ type: 'held', count }, releaseAll)];
  return world.holds.map((hold) => {
    const holdsAll = hold.kind === null && hold.from === null && hold.to === null;
    const release: Command = holdsAll ? releaseAll : { type: 'release-kind', ...hold };
    return active({ type: 'hold', hold }, release);
  });
}
