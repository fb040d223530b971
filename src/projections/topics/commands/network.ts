// Defines the event list text and short labels for the commands that act on links and in-flight messages.

import { rich, t, type TextPart } from '../../../language/translate.ts';
import type { LinkPattern } from '../../../sim/commands/fault.ts';
import type { NetworkCommand } from '../../../sim/commands/network.ts';
import type { RecordId } from '../../../sim/record.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { duration, listed, nameIn, namesIn, percent, type WithPds } from '../../state/format.ts';
import { messageLabel } from '../network/message-label.ts';
import {
  linkName,
  type CommandLine,
  LINE_ONLY,
  type LineFacts,
  type WordsTable,
} from './words-table.ts';
import { timingWords, zonePair } from '../cluster/zone-words.ts';

export const networkCommands: WordsTable<NetworkCommand['type']> = {
  partition: {
    line: ({ groups, oneWay }, facts) => {
      const { actor } = facts;
      const sides = groups.map((group) => namesIn(facts, group));
      const [first = '', ...others] = sides;
      if (!oneWay && groups.length === 2 && groups.flat().length === 2) {
        const ends = listed(sides);
        return rich('<strong>{actor} cut the link</strong> between {ends}', { actor, ends });
      }
      if (oneWay)
        return rich(
          '<strong>{actor} partitioned the network</strong>: {first} can no longer reach {others}',
          { actor, first, others: listed(others) },
        );
      return groups.length === 2
        ? rich('<strong>{actor} cut {nodes} off</strong> from {others}', {
            actor,
            nodes: first,
            others: listed(others),
          })
        : rich('<strong>{actor} partitioned the network</strong> into {count} groups: {sides}', {
            actor,
            count: groups.length,
            sides: sides.join('; '),
          });
    },
    mark: ({ groups }, world) =>
      t('cut {sides}', { sides: groups.map((group) => namesIn(world, group)).join(' | ') }),
    icon: 'cut',
    clause: ({ groups, oneWay }, facts) => {
      if (groups.length > 2) return null;
      const sides = oneWay ? groups : groups.toSorted((a, b) => a.length - b.length);
      const [nodes = '', others = ''] = sides.map((side) => namesIn(facts, side));
      return t('{actor} cut {nodes} off from {others}', { actor: facts.actor, nodes, others });
    },
    button: () => t('Split the network'),
    whatIf: null,
  },
  isolate: {
    line: (_, { actor, node }) =>
      rich('<strong>{actor} cut {node} off</strong> from every other node', { actor, node }),
    mark: (_, { node }) => t('cut off {node}', { node }),
    icon: 'cut',
    clause: (_, { actor, node }) => t('{actor} cut off {node}', { actor, node }),
    button: ({ node }, world) => t('Cut off {name}', { name: nameIn(world, node) }),
    whatIf: (_, { isYou, node }) => ({
      noun: t('the cut'),
      does: t('{isYou, select, true {cut off} other {cuts off}} {node}', { isYou, node }),
      done: t('cut off {node} (context: past participle)', { node }),
    }),
  },
  heal: {
    line: (command, { actor, node }) =>
      command.node === null
        ? rich('<strong>{actor} healed the network</strong>', { actor })
        : rich('<strong>{actor} healed the links of {node}</strong>', { actor, node }),
    mark: (command, { node }) => (command.node === null ? t('heal') : t('heal {node}', { node })),
    icon: 'heal',
    clause: null,
    button: () => t('Heal the network'),
    whatIf: null,
  },
  latency: {
    line: ({ a, b, latency: micros, jitter }, facts) => {
      const { actor } = facts;
      const nodes = namesIn(facts, [a, b]);
      const latency = duration(micros);
      if (facts.restoresLinks)
        return rich(
          '<strong>{actor} restored the latency between {nodes}</strong> to its normal {latency}',
          { actor, nodes, latency },
        );
      const action = t('{actor} set the latency between {nodes} to {latency}', {
        actor,
        nodes,
        latency,
      });
      return jitter === 0
        ? rich('<strong>{action}</strong>', { action })
        : rich('<strong>{action}</strong>, ± {jitter}', { action, jitter: duration(jitter) });
    },
    mark: ({ a, b }, world) =>
      world.restoresLinks
        ? t('mend {link}', { link: bothWays(world, a, b) })
        : t('slow {link}', { link: bothWays(world, a, b) }),
    icon: 'slow',
    clause: 'bold',
    button: null,
    whatIf: null,
  },
  distance: {
    line: ({ a, b, timing }, { actor }) => {
      const zones = zonePair(a, b);
      return timing === null
        ? rich('<strong>{actor} reset the latency</strong> {zones}', { actor, zones })
        : rich('<strong>{actor} set the latency {zones} to {time}</strong>', {
            actor,
            zones,
            time: timingWords(timing),
          });
    },
    mark: ({ a, b }) => t('latency {a}–{b}', { a, b: b ?? t('No zone') }),
    icon: 'slow',
    ...LINE_ONLY,
  },
  lag: {
    line: ({ latency }, { actor, node, restoresLinks }) => {
      const time = duration(latency);
      return restoresLinks
        ? rich(
            '<strong>{actor} restored the latency to and from {node}</strong> to its normal {latency}',
            { actor, node, latency: time },
          )
        : rich('<strong>{actor} set the latency to and from {node} to {latency}</strong>', {
            actor,
            node,
            latency: time,
          });
    },
    mark: (_, { node, restoresLinks }) =>
      restoresLinks ? t('heal {node}', { node }) : t('lag {node}', { node }),
    icon: 'slow',
    ...LINE_ONLY,
  },
  loss: {
    line: ({ a, b, perMillion }, facts) => {
      const { actor } = facts;
      const nodes = namesIn(facts, [a, b]);
      return perMillion === 0
        ? rich('<strong>{actor} made the link between {nodes} reliable again</strong>', {
            actor,
            nodes,
          })
        : rich(
            '<strong>{actor} made the link between {nodes} lose {share} of its messages</strong>',
            { actor, nodes, share: percent(perMillion) },
          );
    },
    mark: ({ a, b }, world) => t('loss {link}', { link: bothWays(world, a, b) }),
    icon: null,
    ...LINE_ONLY,
  },
  cut: {
    line: (_, { actor, link }) =>
      rich('<strong>{actor} cut the link {link}</strong>', { actor, link }),
    mark: (_, { link }) => t('cut {link}', { link }),
    icon: 'cut',
    clause: ({ from, to }, facts) =>
      t('{actor} cut the link from {from} to {to}', {
        actor: facts.actor,
        from: nameIn(facts, from),
        to: nameIn(facts, to),
      }),
    button: null,
    whatIf: null,
  },
  mend: {
    line: (_, { actor, link }) =>
      rich('<strong>{actor} restored the link {link}</strong>', { actor, link }),
    mark: (_, { link }) => t('mend {link}', { link }),
    icon: 'heal',
    ...LINE_ONLY,
  },
  link: {
    line: ({ latency: micros, lossPerMillion }, { actor, link, restoresLinks }) => {
      const latency = duration(micros);
      if (restoresLinks)
        return rich('<strong>{actor} restored the link {link}</strong> to its normal {latency}', {
          actor,
          link,
          latency,
        });
      return lossPerMillion === 0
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
    },
    mark: (_, { link, restoresLinks }) =>
      restoresLinks ? t('mend {link}', { link }) : t('link {link}', { link }),
    icon: 'slow',
    ...LINE_ONLY,
  },
  drop: {
    line: lineAbout((actor, message) => t('{actor} dropped {message}', { actor, message })),
    mark: () => t('drop'),
    icon: null,
    clause: 'bold',
    button: null,
    whatIf: null,
  },
  'drop-kind': {
    line: (command, facts) => {
      const { actor } = facts;
      const { kind } = command;
      const clause =
        kind === null
          ? t('{actor} dropped any message on its way', { actor })
          : t('{actor} dropped any {kind} on its way', { actor, kind });
      return withEnds(clause, command, facts);
    },
    mark: ({ kind }) => (kind === null ? t('drop all') : t('drop {kind}', { kind })),
    icon: null,
    ...LINE_ONLY,
  },
  duplicate: {
    line: lineAbout((actor, message) => t('{actor} duplicated {message}', { actor, message })),
    mark: () => t('duplicate'),
    icon: null,
    ...LINE_ONLY,
  },
  delay: {
    line: ({ message: sent, by }, facts) =>
      messageLine(sent, facts, (actor, message) =>
        facts.flight === null
          ? t('{actor} delayed {message}', { actor, message })
          : t('{actor} delayed {message} by {delay}', { actor, message, delay: duration(by) }),
      ),
    mark: () => t('delay'),
    icon: null,
    ...LINE_ONLY,
  },
  deliver: {
    line: lineAbout((actor, message) => t('{actor} delivered {message}', { actor, message })),
    mark: () => t('deliver'),
    icon: null,
    ...LINE_ONLY,
  },
  hold: {
    line: lineAbout((actor, message) => t('{actor} held back {message}', { actor, message })),
    mark: () => t('hold'),
    icon: null,
    ...LINE_ONLY,
  },
  'hold-kind': {
    line: (command, facts) => {
      const messages = command.kind ?? t('every message');
      const clause = t('{actor} started to hold back {messages}', { actor: facts.actor, messages });
      return withEnds(clause, command, facts);
    },
    mark: ({ kind }) => (kind === null ? t('hold all') : t('hold {kind}', { kind })),
    icon: null,
    ...LINE_ONLY,
  },
  'release-kind': {
    line: (command, facts) => {
      const messages = command.kind ?? t('every message');
      const clause = t('{actor} released {messages}', { actor: facts.actor, messages });
      return withEnds(clause, command, facts);
    },
    mark: () => t('release'),
    icon: null,
    ...LINE_ONLY,
  },
  release: {
    line: ({ message: sent }, facts) =>
      sent === null
        ? rich('<strong>{actor} released every held message</strong>', { actor: facts.actor })
        : messageLine(sent, facts, (actor, message) =>
            t('{actor} released {message}', { actor, message }),
          ),
    mark: () => t('release'),
    icon: null,
    ...LINE_ONLY,
  },
};

const bothWays = (world: WithPds, a: NodeId, b: NodeId): string =>
  `${nameIn(world, a)}–${nameIn(world, b)}`;

/** Adds the sender and the receiver, if the command names them, to a clause such as `You released every message`. */
function withEnds(action: string, ends: LinkPattern, world: WithPds): TextPart[] {
  const from = ends.from && nameIn(world, ends.from);
  const to = ends.to && nameIn(world, ends.to);
  if (from === null)
    return to === null
      ? rich('<strong>{action}</strong>', { action })
      : rich('<strong>{action}</strong> to {to}', { action, to });
  return to === null
    ? rich('<strong>{action}</strong> from {from}', { action, from })
    : rich('<strong>{action}</strong> from {from} to {to}', { action, from, to });
}

type MessageClause = (actor: string, message: string) => string;

/** Creates the `line` function for a command whose only argument is a message. */
function lineAbout(clauseOf: MessageClause) {
  return (command: { readonly message: RecordId }, facts: LineFacts): CommandLine =>
    messageLine(command.message, facts, clauseOf);
}

function messageLine(sent: RecordId, facts: LineFacts, clauseOf: MessageClause): CommandLine {
  const { actor, flight } = facts;
  if (flight === null) {
    const clause = clauseOf(actor, t('a message of {node}', { node: nameIn(facts, sent.node) }));
    return { parts: rich('<strong>{action}</strong>', { action: clause }), nodes: [sent.node] };
  }
  const { from, to, message } = flight;
  const parts = rich('<strong>{action}</strong>: {label}, {link}', {
    action: clauseOf(actor, t('a message')),
    label: messageLabel(message),
    link: linkName(facts, from, to),
  });
  return { parts, nodes: [from, to] };
}
