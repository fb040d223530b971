// Links, and messages under way.

import { flightSentBy } from '../state/flights.ts';
import type { Command } from '../../sim/command.ts';
import type { NetworkCommand } from '../../sim/commands/network.ts';
import type { RecordId } from '../../sim/record.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { fault, mending, type EventLine } from '../words/event-line.ts';
import { duration, listed, nameIn, namesIn, percent, type WithPds } from '../state/format.ts';
import { strong } from '../words/line.ts';
import { linkKey, type World } from '../state/world.ts';
import { messageLabel } from '../words/message-label.ts';
import { asks, breaks, mends, type Back, type WordsTable } from './table.ts';

export const network: WordsTable<NetworkCommand['type']> = {
  partition: {
    line: ({ groups, oneWay }, world) => {
      const sides = groups.map((group) => namesIn(world, group));
      const how = oneWay
        ? `${sides[0]} can no longer reach ${listed(sides.slice(1))}`
        : sides.join(' | ');
      return fault(groups.flat(), strong('You partitioned the network'), `: ${how}`);
    },
    mark: ({ groups }, world) =>
      breaks(`cut ${groups.map((group) => namesIn(world, group)).join(' | ')}`),
    back: ({ groups, oneWay }, world) => opening(world, partitioned(groups, oneWay), null),
  },
  isolate: {
    line: ({ node }, world) =>
      fault([node], strong(`You cut ${nameIn(world, node)} off`), ' from every other node'),
    mark: ({ node }, world) => breaks(`isolate ${nameIn(world, node)}`),
    back: ({ node }, world) => {
      const others = Object.keys(world.nodes).filter((other) => other !== node);
      return opening(world, partitioned([[node], others], false), node);
    },
  },
  heal: {
    line: ({ node }, world) =>
      node === null
        ? mending('heal', [], strong('You healed the network'))
        : mending('heal', [node], strong(`You healed the links of ${nameIn(world, node)}`)),
    mark: ({ node }, world) => mends(node === null ? 'heal' : `heal ${nameIn(world, node)}`),
    back: ({ node }, { links }) =>
      Object.values(links)
        .filter(({ from, to, cut }) => cut && (node === null || from === node || to === node))
        .map(({ from, to }) => ({ type: 'cut', from, to })),
  },
  latency: {
    line: ({ a, b, latency, jitter }, world) => {
      const give = jitter === 0 ? '' : `, ± ${duration(jitter)}`;
      const what = `You set the latency between ${namesIn(world, [a, b])} to ${duration(latency)}`;
      return fault([a, b], strong(what), give);
    },
    mark: ({ a, b }, world) => breaks(`slow ${nameIn(world, a)}–${nameIn(world, b)}`),
    back: ({ a, b }, world) => [asItWas(world, a, b), asItWas(world, b, a)],
  },
  lag: {
    line: ({ node, latency }, world) =>
      fault(
        [node],
        strong(`You set the latency to and from ${nameIn(world, node)} to ${duration(latency)}`),
      ),
    mark: ({ node }, world) => breaks(`lag ${nameIn(world, node)}`),
    back: ({ node }, world) =>
      Object.keys(world.nodes)
        .filter((other) => other !== node)
        .flatMap((other) => [asItWas(world, node, other), asItWas(world, other, node)]),
  },
  loss: {
    line: ({ a, b, perMillion }, world) => {
      const link = `link between ${namesIn(world, [a, b])}`;
      return perMillion === 0
        ? mending('heal', [a, b], strong(`You made the ${link} reliable again`))
        : fault([a, b], strong(`You made the ${link} lose ${percent(perMillion)} of its messages`));
    },
    mark: ({ a, b, perMillion }, world) =>
      (perMillion === 0 ? mends : breaks)(`loss ${nameIn(world, a)}–${nameIn(world, b)}`),
    back: ({ a, b }, world) => [asItWas(world, a, b), asItWas(world, b, a)],
  },
  cut: {
    line: ({ from, to }, world) =>
      fault([from, to], strong(`You cut the link ${way(world, from, to)}`)),
    mark: ({ from, to }, world) => breaks(`cut ${way(world, from, to)}`),
    back: ({ from, to }, world) => opening(world, [[from, to]], null),
  },
  mend: {
    line: ({ from, to }, world) =>
      mending('heal', [from, to], strong(`You restored the link ${way(world, from, to)}`)),
    mark: ({ from, to }, world) => mends(`mend ${way(world, from, to)}`),
    back: ({ from, to }, world) =>
      world.links[linkKey(from, to)]?.cut === true ? [{ type: 'cut', from, to }] : [],
  },
  link: {
    line: ({ from, to, latency, lossPerMillion }, world) => {
      const loses = lossPerMillion === 0 ? '' : `, losing ${percent(lossPerMillion)}`;
      const what = `You set the link ${way(world, from, to)}`;
      return fault([from, to], strong(what), ` to ${duration(latency)}${loses}`);
    },
    mark: ({ from, to }, world) => breaks(`link ${way(world, from, to)}`),
    back: ({ from, to }, world) => [asItWas(world, from, to)],
  },
  drop: {
    line: ({ message }, world) => messageLine(world, message, 'dropped'),
    mark: () => breaks('drop'),
    back: () => 'The message is lost. Its sender sends it again where the protocol says so.',
  },
  'drop-kind': {
    line: ({ kind, from, to }, world) =>
      fault([], strong(`You dropped any ${kind ?? 'message'} on its way`), ends(world, from, to)),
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
    line: ({ kind, from, to }, world) =>
      fault(
        [],
        strong(`You started to hold back ${kind ?? 'every message'}`),
        ends(world, from, to),
      ),
    mark: ({ kind }) => breaks(`hold ${kind ?? 'all'}`),
    back: (command) => [{ ...command, type: 'release-kind' }],
  },
  'release-kind': {
    line: ({ kind, from, to }, world) =>
      mending('heal', [], strong(`You released ${kind ?? 'every message'}`), ends(world, from, to)),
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

const way = (world: WithPds, from: NodeId, to: NodeId): string =>
  `${nameIn(world, from)} to ${nameIn(world, to)}`;

const ends = (world: World, from: NodeId | null, to: NodeId | null): string =>
  `${from === null ? '' : ` from ${nameIn(world, from)}`}${to === null ? '' : ` to ${nameIn(world, to)}`}`;

function messageLine(world: World, { node, n }: RecordId, done: string, by = ''): EventLine {
  const flight = flightSentBy(world, { node, n });
  if (flight === undefined)
    return fault([node], strong(`You ${done} a message of ${nameIn(world, node)}`));
  const { from, to } = flight;
  const label = messageLabel(flight.message);
  return fault(
    [from, to],
    strong(`You ${done} a message${by}`),
    `: ${label}, ${way(world, from, to)}`,
  );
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
