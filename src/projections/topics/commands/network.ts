// Links, and messages under way.

import { rich, t, type Part } from '../../../language/translate.ts';
import type { NetworkCommand } from '../../../sim/commands/network.ts';
import type { RecordId } from '../../../sim/record.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { fault, mending, type EventLine } from '../wording/event-line.ts';
import { duration, listed, nameIn, namesIn, percent, type WithPds } from '../../state/format.ts';
import { messageLabel } from '../network/message-label.ts';
import { asks, breaks, mends, type Telling, type WordsTable } from './table.ts';
import { timingWords, zonePair } from '../cluster/zone-words.ts';

export const network: WordsTable<NetworkCommand['type']> = {
  partition: {
    line: ({ groups, oneWay }, told) => {
      const { actor } = told;
      const sides = groups.map((group) => namesIn(told, group));
      const [first = '', ...others] = sides;
      if (!oneWay && groups.length === 2 && groups.flat().length === 2) {
        const ends = listed(sides);
        const link = rich('<strong>{actor} cut the link</strong> between {ends}', { actor, ends });
        return fault(groups.flat(), link);
      }
      const parts = oneWay
        ? rich(
            '<strong>{actor} partitioned the network</strong>: {first} can no longer reach {others}',
            { actor, first, others: listed(others) },
          )
        : rich('<strong>{actor} partitioned the network</strong>: {sides}', {
            actor,
            sides: sides.join(' | '),
          });
      return fault(groups.flat(), parts);
    },
    mark: ({ groups }, world) =>
      breaks(t('cut {sides}', { sides: groups.map((group) => namesIn(world, group)).join(' | ') })),
  },
  isolate: {
    line: ({ node }, told) =>
      fault(
        [node],
        rich('<strong>{actor} cut {node} off</strong> from every other node', {
          actor: told.actor,
          node: nameIn(told, node),
        }),
      ),
    mark: ({ node }, world) => breaks(t('isolate {node}', { node: nameIn(world, node) })),
  },
  heal: {
    line: ({ node }, told) => {
      const { actor } = told;
      return node === null
        ? mending('heal', [], rich('<strong>{actor} healed the network</strong>', { actor }))
        : mending(
            'heal',
            [node],
            rich('<strong>{actor} healed the links of {node}</strong>', {
              actor,
              node: nameIn(told, node),
            }),
          );
    },
    mark: ({ node }, world) =>
      mends(node === null ? t('heal') : t('heal {node}', { node: nameIn(world, node) })),
  },
  latency: {
    line: ({ a, b, latency, jitter }, told) => {
      if (told.restoresLinks)
        return mending(
          'heal',
          [a, b],
          rich(
            '<strong>{actor} restored the latency between {nodes}</strong> to its normal {latency}',
            { actor: told.actor, nodes: namesIn(told, [a, b]), latency: duration(latency) },
          ),
        );
      const deed = t('{actor} set the latency between {nodes} to {latency}', {
        actor: told.actor,
        nodes: namesIn(told, [a, b]),
        latency: duration(latency),
      });
      const parts =
        jitter === 0
          ? rich('<strong>{deed}</strong>', { deed })
          : rich('<strong>{deed}</strong>, ± {jitter}', { deed, jitter: duration(jitter) });
      return fault([a, b], parts);
    },
    mark: ({ a, b }, world) =>
      world.restoresLinks
        ? mends(t('mend {link}', { link: bothWays(world, a, b) }))
        : breaks(t('slow {link}', { link: bothWays(world, a, b) })),
  },
  distance: {
    line: ({ a, b, timing }, { actor }) => {
      const zones = zonePair(a, b);
      const parts =
        timing === null
          ? rich('<strong>{actor} reset the latency</strong> {zones}', { actor, zones })
          : rich('<strong>{actor} set the latency {zones} to {time}</strong>', {
              actor,
              zones,
              time: timingWords(timing),
            });
      return mending('start', [], parts);
    },
    mark: ({ a, b }) => asks(t('latency {a}–{b}', { a, b: b ?? t('No zone') })),
  },
  lag: {
    line: ({ node, latency }, told) => {
      const { actor } = told;
      const name = nameIn(told, node);
      const time = duration(latency);
      return told.restoresLinks
        ? mending(
            'heal',
            [node],
            rich(
              '<strong>{actor} restored the latency to and from {node}</strong> to its normal {latency}',
              { actor, node: name, latency: time },
            ),
          )
        : fault(
            [node],
            rich('<strong>{actor} set the latency to and from {node} to {latency}</strong>', {
              actor,
              node: name,
              latency: time,
            }),
          );
    },
    mark: ({ node }, world) =>
      world.restoresLinks
        ? mends(t('heal {node}', { node: nameIn(world, node) }))
        : breaks(t('lag {node}', { node: nameIn(world, node) })),
  },
  loss: {
    line: ({ a, b, perMillion }, told) => {
      const { actor } = told;
      const nodes = namesIn(told, [a, b]);
      return perMillion === 0
        ? mending(
            'heal',
            [a, b],
            rich('<strong>{actor} made the link between {nodes} reliable again</strong>', {
              actor,
              nodes,
            }),
          )
        : fault(
            [a, b],
            rich(
              '<strong>{actor} made the link between {nodes} lose {share} of its messages</strong>',
              { actor, nodes, share: percent(perMillion) },
            ),
          );
    },
    mark: ({ a, b, perMillion }, world) =>
      (perMillion === 0 ? mends : breaks)(t('loss {link}', { link: bothWays(world, a, b) })),
  },
  cut: {
    line: ({ from, to }, told) =>
      fault(
        [from, to],
        rich('<strong>{actor} cut the link {link}</strong>', {
          actor: told.actor,
          link: way(told, from, to),
        }),
      ),
    mark: ({ from, to }, world) => breaks(t('cut {link}', { link: way(world, from, to) })),
  },
  mend: {
    line: ({ from, to }, told) =>
      mending(
        'heal',
        [from, to],
        rich('<strong>{actor} restored the link {link}</strong>', {
          actor: told.actor,
          link: way(told, from, to),
        }),
      ),
    mark: ({ from, to }, world) => mends(t('mend {link}', { link: way(world, from, to) })),
  },
  link: {
    line: ({ from, to, latency: micros, lossPerMillion }, told) => {
      const { actor } = told;
      const link = way(told, from, to);
      const latency = duration(micros);
      if (told.restoresLinks)
        return mending(
          'heal',
          [from, to],
          rich('<strong>{actor} restored the link {link}</strong> to its normal {latency}', {
            actor,
            link,
            latency,
          }),
        );
      const parts =
        lossPerMillion === 0
          ? rich('<strong>{actor} set the link {link}</strong> to {latency}', {
              actor,
              link,
              latency,
            })
          : rich('<strong>{actor} set the link {link}</strong> to {latency}, losing {share}', {
              actor,
              link,
              latency,
              share: percent(lossPerMillion),
            });
      return fault([from, to], parts);
    },
    mark: ({ from, to }, world) =>
      world.restoresLinks
        ? mends(t('mend {link}', { link: way(world, from, to) }))
        : breaks(t('link {link}', { link: way(world, from, to) })),
  },
  drop: {
    line: ({ message: sent }, told) =>
      messageLine(sent, told, (actor, message) =>
        t('{actor} dropped {message}', { actor, message }),
      ),
    mark: () => breaks(t('drop')),
  },
  'drop-kind': {
    line: (command, told) => {
      const { actor } = told;
      const { kind } = command;
      const deed =
        kind === null
          ? t('{actor} dropped any message on its way', { actor })
          : t('{actor} dropped any {kind} on its way', { actor, kind });
      return fault([], withEnds(deed, command, told));
    },
    mark: ({ kind }) => breaks(kind === null ? t('drop all') : t('drop {kind}', { kind })),
  },
  duplicate: {
    line: ({ message: sent }, told) =>
      messageLine(sent, told, (actor, message) =>
        t('{actor} duplicated {message}', { actor, message }),
      ),
    mark: () => breaks(t('duplicate')),
  },
  delay: {
    line: ({ message: sent, by }, told) =>
      messageLine(sent, told, (actor, message) =>
        told.flight === null
          ? t('{actor} delayed {message}', { actor, message })
          : t('{actor} delayed {message} by {delay}', { actor, message, delay: duration(by) }),
      ),
    mark: () => breaks(t('delay')),
  },
  deliver: {
    line: ({ message: sent }, told) =>
      messageLine(sent, told, (actor, message) =>
        t('{actor} delivered {message}', { actor, message }),
      ),
    mark: () => asks(t('deliver')),
  },
  hold: {
    line: ({ message: sent }, told) =>
      messageLine(sent, told, (actor, message) =>
        t('{actor} held back {message}', { actor, message }),
      ),
    mark: () => breaks(t('hold')),
  },
  'hold-kind': {
    line: (command, told) => {
      const messages = command.kind ?? t('every message');
      const deed = t('{actor} started to hold back {messages}', { actor: told.actor, messages });
      return fault([], withEnds(deed, command, told));
    },
    mark: ({ kind }) => breaks(kind === null ? t('hold all') : t('hold {kind}', { kind })),
  },
  'release-kind': {
    line: (command, told) => {
      const messages = command.kind ?? t('every message');
      const deed = t('{actor} released {messages}', { actor: told.actor, messages });
      return mending('heal', [], withEnds(deed, command, told));
    },
    mark: () => mends(t('release')),
  },
  release: {
    line: ({ message: sent }, told) =>
      sent === null
        ? mending(
            'heal',
            [],
            rich('<strong>{actor} released every held message</strong>', { actor: told.actor }),
          )
        : messageLine(sent, told, (actor, message) =>
            t('{actor} released {message}', { actor, message }),
          ),
    mark: () => mends(t('release')),
  },
};

const way = (world: WithPds, from: NodeId, to: NodeId): string =>
  t('{from} to {to}', { from: nameIn(world, from), to: nameIn(world, to) });

const bothWays = (world: WithPds, a: NodeId, b: NodeId): string =>
  `${nameIn(world, a)}–${nameIn(world, b)}`;

interface Ends {
  readonly from: NodeId | null;
  readonly to: NodeId | null;
}

/** Adds the sender and the receiver, if the command names them, to a clause such as `You released every message`. */
function withEnds(deed: string, ends: Ends, world: WithPds): Part[] {
  const from = ends.from && nameIn(world, ends.from);
  const to = ends.to && nameIn(world, ends.to);
  if (from === null)
    return to === null
      ? rich('<strong>{deed}</strong>', { deed })
      : rich('<strong>{deed}</strong> to {to}', { deed, to });
  return to === null
    ? rich('<strong>{deed}</strong> from {from}', { deed, from })
    : rich('<strong>{deed}</strong> from {from} to {to}', { deed, from, to });
}

function messageLine(
  sent: RecordId,
  told: Telling,
  deedOf: (actor: string, message: string) => string,
): EventLine {
  const { actor, flight } = told;
  if (flight === null) {
    const deed = deedOf(actor, t('a message of {node}', { node: nameIn(told, sent.node) }));
    return fault([sent.node], rich('<strong>{deed}</strong>', { deed }));
  }
  const { from, to, message } = flight;
  const parts = rich('<strong>{deed}</strong>: {label}, {link}', {
    deed: deedOf(actor, t('a message')),
    label: messageLabel(message),
    link: way(told, from, to),
  });
  return fault([from, to], parts);
}
