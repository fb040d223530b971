// Lists the cluster's active faults, each with the commands that repair it. The list is derived from the world alone.

import type { Command } from '../../../sim/command.ts';
import type { DiskFault } from '../../../sim/disk.ts';
import type { Hold } from '../../../sim/network.ts';
import { nodeRank, type NodeId } from '../../../tikv/ids.ts';
import type { LinkState, NodeState } from '../../state/cluster.ts';
import { flightCount } from '../../state/flights.ts';
import { newLink } from '../../state/world.ts';
import { linkKey, type World } from '../../state/world.ts';
import { behaveAlike } from './link.ts';
import { faultOf } from '../../../sim/commands/all.ts';
import { bringsBack } from '../../../sim/commands/fault.ts';

/** One direction of a link, or both if they are in the same state. */
export type LinkPair = readonly [link: LinkState, back?: LinkState];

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
  | { readonly type: 'hold'; readonly hold: Hold };

export interface Broken {
  /** A key that stays the same for as long as the same fault persists. */
  readonly key: string;
  readonly fault: Fault;
  /** The commands that repair the fault, in order. Empty if it cannot be repaired. */
  readonly mend: readonly Command[];
}

function broken(fault: Fault, ...mend: Command[]): Broken {
  return { key: [fault.type, ...placeOf(fault)].join(' '), fault, mend };
}

function placeOf(fault: Fault): (string | null)[] {
  if ('node' in fault) return [fault.node];
  if ('hold' in fault) return [fault.hold.kind, fault.hold.from, fault.hold.to];
  return 'pair' in fault ? linksOf(fault.pair).map(({ from, to }) => linkKey(from, to)) : [];
}

const linksOf = (pair: LinkPair): LinkState[] => pair.filter((link) => link !== undefined);

/** If more links than this are broken, they are merged into one item. */
const LINKS_APART = 4;

/** Lists node faults, then link faults, then held messages, regardless of the order in which they occurred. */
export function brokenThings(world: World): Broken[] {
  const nodes = Object.values(world.nodes).toSorted((a, b) => nodeRank(a.id) - nodeRank(b.id));
  return [
    ...nodes.flatMap(ofNode),
    ...traps(world),
    ...cuts(world, nodes),
    ...changed(world),
    ...held(world),
  ];
}

/** The commands that repair everything: links first, so that restarted nodes can talk. */
export function mendAll(world: World): Command[] {
  const things = brokenThings(world);
  const commands: Command[] = [];
  if (Object.values(world.links).some((link) => link.cut))
    commands.push({ type: 'heal', node: null });
  for (const link of Object.values(world.links))
    if (link.changed) commands.push(asUsual(world, link));
  if (isHolding(world)) commands.push({ type: 'release', message: null });
  const ofNodes = things
    .flatMap(({ mend }) => mend)
    .filter((each) => faultOf(each)?.links.length === 0);
  const starts = ofNodes.filter((command) => bringsBack(faultOf(command)));
  // A disk and a clock are repaired before their node runs again.
  return [...commands, ...ofNodes.filter((command) => !starts.includes(command)), ...starts];
}

function ofNode({ id: node, status, incarnation, diskFault, clock }: NodeState): Broken[] {
  const found: Broken[] = [];
  // A node that has never started is not broken.
  if (status === 'down' && incarnation > 0)
    found.push(broken({ type: 'down', node }, { type: 'restart', node }));
  if (status === 'destroyed') found.push(broken({ type: 'destroyed', node }));
  if (status === 'paused') found.push(broken({ type: 'paused', node }, { type: 'resume', node }));
  if (diskFault.type !== 'none')
    found.push(
      broken(
        { type: 'disk', node, fault: diskFault },
        { type: 'disk', node, fault: { type: 'none' } },
      ),
    );
  const { offset, ppm } = clock;
  if (offset !== 0 || ppm !== 0)
    found.push(
      broken({ type: 'skew', node, offset, ppm }, { type: 'skew', node, offset: 0, ppm: 0 }),
    );
  return found;
}

/** Clients that will be killed in their next commit. */
const traps = (world: World): Broken[] =>
  Object.values(world.clients)
    .filter(({ trap }) => trap !== null)
    .map(({ node }) => broken({ type: 'trap', node }, { type: 'kill-at', node, step: null }));

function cuts(world: World, nodes: readonly NodeState[]): Broken[] {
  const isCut = (from: NodeId, to: NodeId) => world.links[linkKey(from, to)]?.cut === true;
  const ids = nodes.map(({ id }) => id);
  const alone = ids.filter((node) =>
    ids.every((other) => other === node || (isCut(node, other) && isCut(other, node))),
  );
  const isolated = alone.map((node) => broken({ type: 'isolated', node }, { type: 'heal', node }));
  const others = Object.values(world.links).filter(
    (link) => link.cut && !alone.includes(link.from) && !alone.includes(link.to),
  );
  const pairs = inPairs(others);
  if (pairs.length > LINKS_APART)
    return [
      ...isolated,
      broken({ type: 'many-cuts', count: others.length }, { type: 'heal', node: null }),
    ];
  const mend = ({ from, to }: LinkState): Command => ({ type: 'mend', from, to });
  return [
    ...isolated,
    ...pairs.map((pair) => broken({ type: 'cut', pair }, ...linksOf(pair).map(mend))),
  ];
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

function asUsual(world: World, { from, to }: LinkState): Command {
  const { latency, jitter } = newLink(world, from, to);
  const faithful = { lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
  return { type: 'link', from, to, latency, jitter, ...faithful };
}

function changed(world: World): Broken[] {
  const pairs = inPairs(Object.values(world.links).filter((link) => link.changed && !link.cut));
  const reset = (pair: LinkPair): Command[] => linksOf(pair).map((link) => asUsual(world, link));
  return pairs.length > LINKS_APART
    ? [broken({ type: 'many-links', count: pairs.length }, ...pairs.flatMap(reset))]
    : pairs.map((pair) => broken({ type: 'link', pair }, ...reset(pair)));
}

export const isHolding = (world: World): boolean =>
  world.holds.length > 0 || flightCount(world, 'held') > 0;

function held(world: World): Broken[] {
  const releaseAll: Command = { type: 'release', message: null };
  const count = flightCount(world, 'held');
  if (count > 0 && world.holds.length === 0) return [broken({ type: 'held', count }, releaseAll)];
  return world.holds.map((hold) => {
    const holdsAll = hold.kind === null && hold.from === null && hold.to === null;
    return broken(
      { type: 'hold', hold },
      holdsAll ? releaseAll : { type: 'release-kind', ...hold },
    );
  });
}
