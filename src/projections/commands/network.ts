// Links, and messages under way.

import { flightSentBy } from '../state/flights.ts';
import type { Command } from '../../sim/command.ts';
import type { NetworkCommand } from '../../sim/commands/network.ts';
import type { RecordId } from '../../sim/record.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { fault, mending, type EventLine } from '../words/event-line.ts';
import { duration, listed, nodeName, nodeNames, percent } from '../state/format.ts';
import { strong } from '../words/line.ts';
import { linkKey, type World } from '../state/world.ts';
import { asks, breaks, mends, type Back, type WordsTable } from './table.ts';

export const network: WordsTable<NetworkCommand['type']> = {
  partition: {
    line: ({ groups, oneWay }) => {
      const sides = groups.map((group) => nodeNames(group));
      const how = oneWay
        ? `${sides[0]} can no longer reach ${listed(sides.slice(1))}`
        : sides.join(' | ');
      return fault(groups.flat(), strong('You partitioned the network'), `: ${how}`);
    },
    mark: ({ groups }) => breaks(`cut ${groups.map((group) => nodeNames(group)).join(' | ')}`),
    back: ({ groups, oneWay }, world) => opening(world, partitioned(groups, oneWay), null),
  },
  isolate: {
    line: ({ node }) =>
      fault([node], strong(`You cut ${nodeName(node)} off`), ' from every other node'),
    mark: ({ node }) => breaks(`isolate ${nodeName(node)}`),
    back: ({ node }, world) => {
      const others = Object.keys(world.nodes).filter((other) => other !== node);
      return opening(world, partitioned([[node], others], false), node);
    },
  },
  heal: {
    line: ({ node }) =>
      node === null
        ? mending('heal', [], strong('You healed the network'))
        : mending('heal', [node], strong(`You healed the links of ${nodeName(node)}`)),
    mark: ({ node }) => mends(node === null ? 'heal' : `heal ${nodeName(node)}`),
    back: ({ node }, { links }) =>
      Object.values(links)
        .filter(({ from, to, cut }) => cut && (node === null || from === node || to === node))
        .map(({ from, to }) => ({ type: 'cut', from, to })),
  },
  latency: {
    line: ({ a, b, latency, jitter }) => {
      const give = jitter === 0 ? '' : `, ± ${duration(jitter)}`;
      const what = `You set the latency between ${nodeNames([a, b])} to ${duration(latency)}`;
      return fault([a, b], strong(what), give);
    },
    mark: ({ a, b }) => breaks(`slow ${nodeName(a)}–${nodeName(b)}`),
    back: ({ a, b }, world) => [asItWas(world, a, b), asItWas(world, b, a)],
  },
  lag: {
    line: ({ node, latency }) =>
      fault(
        [node],
        strong(`You set the latency to and from ${nodeName(node)} to ${duration(latency)}`),
      ),
    mark: ({ node }) => breaks(`lag ${nodeName(node)}`),
    back: ({ node }, world) =>
      Object.keys(world.nodes)
        .filter((other) => other !== node)
        .flatMap((other) => [asItWas(world, node, other), asItWas(world, other, node)]),
  },
  loss: {
    line: ({ a, b, perMillion }) => {
      const link = `link between ${nodeNames([a, b])}`;
      return perMillion === 0
        ? mending('heal', [a, b], strong(`You made the ${link} reliable again`))
        : fault([a, b], strong(`You made the ${link} lose ${percent(perMillion)} of its messages`));
    },
    mark: ({ a, b, perMillion }) =>
      (perMillion === 0 ? mends : breaks)(`loss ${nodeName(a)}–${nodeName(b)}`),
    back: ({ a, b }, world) => [asItWas(world, a, b), asItWas(world, b, a)],
  },
  cut: {
    line: ({ from, to }) => fault([from, to], strong(`You cut the link ${way(from, to)}`)),
    mark: ({ from, to }) => breaks(`cut ${way(from, to)}`),
    back: ({ from, to }, world) => opening(world, [[from, to]], null),
  },
  mend: {
    line: ({ from, to }) =>
      mending('heal', [from, to], strong(`You restored the link ${way(from, to)}`)),
    mark: ({ from, to }) => mends(`mend ${way(from, to)}`),
    back: ({ from, to }, world) =>
      world.links[linkKey(from, to)]?.cut === true ? [{ type: 'cut', from, to }] : [],
  },
  link: {
    line: ({ from, to, latency, lossPerMillion }) => {
      const loses = lossPerMillion === 0 ? '' : `, losing ${percent(lossPerMillion)}`;
      const what = `You set the link ${way(from, to)}`;
      return fault([from, to], strong(what), ` to ${duration(latency)}${loses}`);
    },
    mark: ({ from, to }) => breaks(`link ${way(from, to)}`),
    back: ({ from, to }, world) => [asItWas(world, from, to)],
  },
  drop: {
    line: ({ message }, world) => messageLine(world, message, 'dropped'),
    mark: () => breaks('drop'),
    back: () => 'The message is lost. Its sender sends it again where the protocol says so.',
  },
  'drop-kind': {
    line: ({ kind, from, to }) =>
      fault([], strong(`You dropped any ${kind ?? 'message'} on its way`), ends(from, to)),
    mark: ({ kind }) => breaks(`drop ${kind ?? 'all'}`),
    back: () => 'The messages are lost. Their senders send them again where the protocol says so.',
  },
  duplicate: {
    line: ({ message }, world) => messageLine(world, message, 'duplicated'),
    mark: () => breaks('duplicate'),
    back: onItsWay,
  },
  delay: {
    line: ({ message, by }, world) => messageLine(world, message, 'delayed', ` by ${duration(by)}`),
    mark: () => breaks('delay'),
    back: onItsWay,
  },
  deliver: {
    line: ({ message }, world) => messageLine(world, message, 'delivered'),
    mark: () => asks('deliver'),
    back: onItsWay,
  },
  hold: {
    line: ({ message }, world) => messageLine(world, message, 'held back'),
    mark: () => breaks('hold'),
    back: ({ message }) => [{ type: 'release', message }],
  },
  'hold-kind': {
    line: ({ kind, from, to }) =>
      fault([], strong(`You started to hold back ${kind ?? 'every message'}`), ends(from, to)),
    mark: ({ kind }) => breaks(`hold ${kind ?? 'all'}`),
    back: (command) => [{ ...command, type: 'release-kind' }],
  },
  'release-kind': {
    line: ({ kind, from, to }) =>
      mending('heal', [], strong(`You released ${kind ?? 'every message'}`), ends(from, to)),
    mark: () => mends('release'),
    back: (command) => [{ ...command, type: 'hold-kind' }],
  },
  release: {
    line: ({ message }, world) =>
      message === null
        ? mending('heal', [], strong('You released every held message'))
        : messageLine(world, message, 'released'),
    mark: () => mends('release'),
    back: onItsWay,
  },
};

// ---- words ---------------------------------------------------------------------------------------------------

const way = (from: NodeId, to: NodeId): string => `${nodeName(from)} to ${nodeName(to)}`;

const ends = (from: NodeId | null, to: NodeId | null): string =>
  `${from === null ? '' : ` from ${nodeName(from)}`}${to === null ? '' : ` to ${nodeName(to)}`}`;

function messageLine(world: World, { node, n }: RecordId, done: string, by = ''): EventLine {
  const flight = flightSentBy(world, { node, n });
  if (flight === undefined)
    return fault([node], strong(`You ${done} a message of ${nodeName(node)}`));
  const { from, to, label } = flight;
  return fault([from, to], strong(`You ${done} a message${by}`), `: ${label}, ${way(from, to)}`);
}

// ---- back ----------------------------------------------------------------------------------------------------

type Way = readonly [from: NodeId, to: NodeId];

function partitioned(groups: readonly (readonly NodeId[])[], oneWay: boolean): Way[] {
  const ways: Way[] = [];
  groups.forEach((group, i) => {
    const others = groups.flatMap((other, j) => (j === i || (oneWay && i > 0) ? [] : other));
    for (const from of group) for (const to of others) ways.push([from, to]);
  });
  return ways;
}

/** Opens what these ways close; in one command where nothing else was cut. */
function opening(world: World, ways: readonly Way[], node: NodeId | null): Command[] {
  const links = Object.values(world.links).filter((link) => link.cut);
  const fresh = ways.filter(([from, to]) => world.links[linkKey(from, to)]?.cut === false);
  if (fresh.length > 1 && links.length === 0) return [{ type: 'heal', node }];
  return fresh.map(([from, to]) => ({ type: 'mend', from, to }));
}

function asItWas(world: World, from: NodeId, to: NodeId): Command {
  const link = world.links[linkKey(from, to)];
  const { latency = 0, jitter = 0, lossPerMillion = 0 } = link ?? {};
  const { duplicatePerMillion = 0, reorderPerMillion = 0 } = link ?? {};
  const faithful = { lossPerMillion, duplicatePerMillion, reorderPerMillion };
  return { type: 'link', from, to, latency, jitter, ...faithful };
}

function onItsWay(): Back {
  return 'The message is already on its way and cannot be called back.';
}
