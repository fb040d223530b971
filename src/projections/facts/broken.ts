// What is broken right now, thing by thing, each with the commands that mend it. Derived from the world alone.

import type { Command } from '../../sim/command.ts';
import type { Hold, LinkProperties } from '../../sim/network.ts';
import { nodeRank, type NodeId } from '../../tikv/ids.ts';
import type { LinkState, NodeState } from '../state/cluster.ts';
import { flightCount } from '../state/flights.ts';
import { newLink } from '../state/world.ts';
import { duration, nameIn, percent, plural } from '../state/format.ts';
import { linkKey, type World } from '../state/world.ts';

export interface Broken {
  /** The same as long as the same thing is broken in the same way. */
  readonly key: string;
  /** `S2 is down`: a few words. */
  readonly words: string;
  /** What mending it is called: `Restart S2`. */
  readonly mending: string;
  /** In order; none where nothing mends it. */
  readonly mend: readonly Command[];
}

/** More broken links than these are one item. */
const LINKS_APART = 4;

/** Nodes, then links, then what is held; the same order whatever came first. */
export function brokenThings(world: World): Broken[] {
  const nodes = Object.values(world.nodes).toSorted((a, b) => nodeRank(a.id) - nodeRank(b.id));
  return [
    ...nodes.flatMap((node) => ofNode(world, node)),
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
  const ofNodes = things.flatMap((thing) => thing.mend).filter(isOfNode);
  // A disk and a clock are whole before their node goes on.
  return [...commands, ...ofNodes.filter(isRepair), ...ofNodes.filter((each) => !isRepair(each))];
}

const isRepair = ({ type }: Command): boolean =>
  type === 'disk' || type === 'skew' || type === 'kill-at';

const isOfNode = (command: Command): boolean =>
  isRepair(command) || command.type === 'restart' || command.type === 'resume';

function ofNode(world: World, node: NodeState): Broken[] {
  const { id } = node;
  const me = nameIn(world, id);
  const found: Broken[] = [];
  const add = (what: string, words: string, mending: string, mend: readonly Command[]) =>
    found.push({ key: `${what} ${id}`, words, mending, mend });
  // Before its first life a node is not broken, only not there yet.
  if (node.status === 'down' && node.incarnation > 0)
    add('down', `${me} is down`, `Restart ${me}`, [{ type: 'restart', node: id }]);
  if (node.status === 'destroyed') add('destroyed', `${me} lost its disk`, '', []);
  if (node.status === 'paused')
    add('paused', `${me} is paused`, `Resume ${me}`, [{ type: 'resume', node: id }]);
  if (node.diskFault.type !== 'none')
    add('disk', diskWords(world, node), `Repair the disk of ${me}`, [
      { type: 'disk', node: id, fault: { type: 'none' } },
    ]);
  const { offset, ppm } = node.clock;
  if (offset !== 0 || ppm !== 0)
    add('skew', clockWords(world, node), `Correct the clock of ${me}`, [
      { type: 'skew', node: id, offset: 0, ppm: 0 },
    ]);
  return found;
}

/** Clients that will be killed in their next commit. */
const traps = (world: World): Broken[] =>
  Object.values(world.clients)
    .filter(({ trap }) => trap !== null)
    .map(({ node }) => ({
      key: `trap ${node}`,
      words: `${nameIn(world, node)} dies in its next commit`,
      mending: `Spare ${nameIn(world, node)}`,
      mend: [{ type: 'kill-at', node, step: null }],
    }));

const DISK_FAULTS = {
  none: 'works',
  stuck: 'is stuck',
  'almost-full': 'is almost full',
  full: 'is full',
  lying: 'lies',
} as const;

function diskWords(world: World, { id, diskFault }: NodeState): string {
  const disk = `disk of ${nameIn(world, id)}`;
  return diskFault.type === 'slow'
    ? `${disk} is ${duration(diskFault.by)} slower`
    : `${disk} ${DISK_FAULTS[diskFault.type]}`;
}

function clockWords(world: World, { id, clock: { offset, ppm } }: NodeState): string {
  const parts: string[] = [];
  if (offset !== 0) parts.push(`${duration(Math.abs(offset))} ${offset < 0 ? 'behind' : 'ahead'}`);
  if (ppm !== 0)
    parts.push(`${ppm < 0 ? 'losing' : 'gaining'} ${duration(Math.abs(ppm))} a second`);
  return `clock of ${nameIn(world, id)} is ${parts.join(' and ')}`;
}

function cuts(world: World, nodes: readonly NodeState[]): Broken[] {
  const isCut = (from: NodeId, to: NodeId) => world.links[linkKey(from, to)]?.cut === true;
  const alone = nodes.filter((node) =>
    nodes.every(
      (other) => other === node || (isCut(node.id, other.id) && isCut(other.id, node.id)),
    ),
  );
  const ids = alone.map((node) => node.id);
  const found: Broken[] = ids.map((node) => ({
    key: `isolated ${node}`,
    words: `${nameIn(world, node)} is cut off`,
    mending: `Heal the links of ${nameIn(world, node)}`,
    mend: [{ type: 'heal', node }],
  }));
  const others = Object.values(world.links).filter(
    (link) => link.cut && !ids.includes(link.from) && !ids.includes(link.to),
  );
  const pairs = inPairs(others);
  if (pairs.length > LINKS_APART)
    return [
      ...found,
      {
        key: 'cuts',
        words: `${plural(others.length, 'link')} cut`,
        mending: 'Heal the network',
        mend: [{ type: 'heal', node: null }],
      },
    ];
  return [
    ...found,
    ...pairs.map((links) => ({
      key: `cut ${wayWords(world, links)}`,
      words: `${wayWords(world, links)} cut`,
      mending: `Restore ${wayWords(world, links)}`,
      mend: links.map(({ from, to }) => ({ type: 'mend', from, to }) as const),
    })),
  ];
}

/** A link and its way back are one item if both are in the same state. */
function inPairs(links: readonly LinkState[]): LinkState[][] {
  const pairs: LinkState[][] = [];
  for (const link of links) {
    const back = pairs.find(
      ([first, second]) =>
        first !== undefined &&
        second === undefined &&
        first.from === link.to &&
        first.to === link.from &&
        (link.cut || linkWords(first) === linkWords(link)),
    );
    if (back === undefined) pairs.push([link]);
    else back.push(link);
  }
  return pairs;
}

/** `S1 to S2`, or `S1–S2` for both ways. */
function wayWords(world: World, [link, back]: readonly LinkState[]): string {
  if (link === undefined) return '';
  const from = nameIn(world, link.from);
  const to = nameIn(world, link.to);
  return back === undefined ? `${from} to ${to}` : `${from}–${to}`;
}

/** `400 ms, 20% lost`. */
export const linkWords = (link: LinkProperties): string =>
  [timingWords(link), ...lossWords(link)].join(', ');

const timingWords = ({ latency, jitter }: LinkProperties): string =>
  jitter === 0 ? duration(latency) : `${duration(latency)} ± ${duration(jitter)}`;

function lossWords(link: LinkProperties): string[] {
  const shares = [
    [link.lossPerMillion, 'lost'],
    [link.duplicatePerMillion, 'duplicated'],
    [link.reorderPerMillion, 'reordered'],
  ] as const;
  return shares.flatMap(([share, what]) => (share === 0 ? [] : [`${percent(share)} ${what}`]));
}

function asUsual(world: World, { from, to }: LinkState): Command {
  const { latency, jitter } = newLink(world, from, to);
  const faithful = { lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
  return { type: 'link', from, to, latency, jitter, ...faithful };
}

function changed(world: World): Broken[] {
  const pairs = inPairs(Object.values(world.links).filter((link) => link.changed && !link.cut));
  const item = (key: string, words: string, way: string, links: readonly LinkState[]): Broken => ({
    key: `link ${key}`,
    words,
    mending: `Reset ${way}`,
    mend: links.map((link) => asUsual(world, link)),
  });
  if (pairs.length > LINKS_APART)
    return [item('many', `${plural(pairs.length, 'link')} changed`, 'these links', pairs.flat())];
  return pairs.map((links) => {
    const way = wayWords(world, links);
    const quality = links[0] === undefined ? '' : qualityWords(world, links[0]);
    return item(way, `${way} ${quality}`, way, links);
  });
}

/** What differs from the cluster's settings. */
function qualityWords(world: World, link: LinkState): string {
  const usual = newLink(world, link.from, link.to);
  const timing = link.latency !== usual.latency || link.jitter !== usual.jitter;
  return timing ? linkWords(link) : lossWords(link).join(', ');
}

export const isHolding = (world: World): boolean =>
  world.holds.length > 0 || flightCount(world, 'held') > 0;

/** Whose messages are held: `hold MsgHeartbeat from S1`. */
export function holdWords(world: World, { kind, from, to }: Hold): string {
  const ends = `${from === null ? '' : ` from ${nameIn(world, from)}`}${to === null ? '' : ` to ${nameIn(world, to)}`}`;
  return `${kind ?? 'every message'}${ends}`;
}

function held(world: World): Broken[] {
  const rules = world.holds.map((hold): Broken => {
    const words = holdWords(world, hold);
    const whole = hold.kind === null && hold.from === null && hold.to === null;
    return {
      key: `hold ${words}`,
      words: `hold: ${words}`,
      mending: `Release ${words}`,
      mend: [whole ? { type: 'release', message: null } : { type: 'release-kind', ...hold }],
    };
  });
  const byHand = flightCount(world, 'held');
  if (byHand === 0 || world.holds.length > 0) return rules;
  return [
    {
      key: 'held',
      words: `${plural(byHand, 'message')} held`,
      mending: 'Release all',
      mend: [{ type: 'release', message: null }],
    },
  ];
}
