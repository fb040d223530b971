// Defines the console commands for network links and in-flight messages.

import { paragraph, t } from '../../language/translate.ts';
import { refusalWords } from '../../projections/topics/commands/refusal-words.ts';
import { suggestion } from '../../projections/state/format.ts';
import type { HoldFilter } from '../../sim/network.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Args } from '../syntax/line-args.ts';
import { nodeOf, parseRegion } from '../syntax/console-names.ts';
import { LineProblem, type Token } from '../syntax/line-tokens.ts';
import { anyNode, toAction, toQuery, type LineAction, type Verb } from './verb.ts';
import {
  emptyZoneWords,
  isZoneNext,
  noSuchZone,
  onNodeOrZone,
  takeZone,
  zoneNamed,
  zonesOf,
} from './zone-args.ts';
import type { LinkTiming } from '../../sim/geography.ts';
import { zonesText } from '../../projections/topics/cluster/zone-words.ts';

export const NETWORK_VERBS: readonly Verb[] = [
  {
    usage: 'partition NODE,NODE|NODE,NODE [--oneway]',
    what: () =>
      paragraph([
        t(
          'Cuts all links between the sides. With --oneway, only what the first side sends is lost.',
        ),
        t('A node that is on neither side, such as a client or PD, still reaches both.'),
        t('zone=east means all nodes in that zone.'),
      ]),
    example: 'partition s1|s2,s3',
    read: partition,
  },
  {
    usage: 'isolate NODE | isolate zone=ZONE',
    what: () =>
      paragraph([
        t('Cuts a node off from all other nodes, including clients and PD.'),
        t(
          'The servers of an isolated zone still reach each other. To reconnect them: heal zone=east',
        ),
      ]),
    example: 'isolate s1',
    read: (args) => onNodeOrZone(args, () => ({ type: 'isolate' })),
  },
  {
    usage: 'heal [NODE] | heal zone=ZONE',
    what: () => t('Repairs all cut links, or those of one node or zone.'),
    example: 'heal',
    read: (args) =>
      args.done
        ? toAction({ type: 'heal', node: null })
        : onNodeOrZone(args, () => ({ type: 'heal' })),
  },
  {
    usage: 'cut FROM TO',
    what: () => t('Cuts one direction of a link.'),
    example: 'cut s1 s2',
    read: (args) => toAction({ type: 'cut', from: anyNode(args), to: anyNode(args) }),
  },
  {
    usage: 'mend FROM TO',
    what: () => t('Repairs one direction of a link.'),
    example: 'mend s1 s2',
    before: ['cut s1 s2'],
    read: (args) => toAction({ type: 'mend', from: anyNode(args), to: anyNode(args) }),
  },
  {
    usage:
      'latency NODE NODE DURATION [jitter DURATION] | latency zone=ZONE zone=ZONE DURATION|default [jitter DURATION]',
    what: () =>
      paragraph([
        t(
          'Sets how long messages take on a link, in both directions. Jitter makes them up to that much faster or slower.',
        ),
        t(
          'Between two zones, or within one, it applies to every link without a latency of its own. As the second zone, zone= alone means the nodes in no zone.',
        ),
      ]),
    example: 'latency s1 s2 40ms jitter 5ms',
    read: (args) =>
      isZoneNext(args)
        ? zoneLatency(args)
        : toAction({ type: 'latency', a: anyNode(args), b: anyNode(args), ...timing(args) }),
  },
  {
    usage: 'zones',
    isFree: true,
    what: () => t('Lists the nodes in each zone, and the latencies between zones.'),
    example: 'zones',
    read: () => toQuery(zonesText),
  },
  {
    usage: 'lag NODE DURATION',
    what: () =>
      t(
        'Sets the latency of all links of a node. A client that is far away holds its locks longer.',
      ),
    example: 'lag c1 200ms',
    read: (args) => toAction({ type: 'lag', node: anyNode(args), latency: args.duration() }),
  },
  {
    usage: 'loss NODE NODE SHARE%',
    what: () => t('Sets how many messages a link loses, in both directions.'),
    example: 'loss s1 s2 10%',
    read: (args) =>
      toAction({ type: 'loss', a: anyNode(args), b: anyNode(args), perMillion: args.share() }),
  },
  {
    usage:
      'link FROM TO DURATION [jitter DURATION] [loss SHARE%] [duplicate SHARE%] [reorder SHARE%]',
    what: () =>
      t(
        'Sets everything about one direction of a link; what you leave out is off. Alone, it makes a link to this moment, like share.',
      ),
    example: 'link s1 s2 40ms jitter 5ms loss 10%',
    read: link,
  },
];

const timing = (args: Args): LinkTiming => ({
  latency: args.duration(),
  jitter: args.has('jitter') ? args.duration() : 0,
});

function zoneLatency(args: Args): LineAction {
  const a = takeZone(args);
  const b = args.has('zone=') ? null : takeZone(args);
  const action = toAction({
    type: 'distance',
    a,
    b,
    timing: args.has('default') ? null : timing(args),
  });
  const empty = [a, b ?? a].find((zone) => !zonesOf(args).includes(zone));
  return empty === undefined ? action : { ...action, note: emptyZoneWords(empty) };
}

function partition(args: Args): LineAction {
  const oneWay = args.flag('oneway');
  const rest = args.rest({ type: 'node', kinds: ['store', 'pd', 'client'], many: true });
  const first = rest[0];
  if (first === undefined) args.take('sides');
  const groups: NodeId[][] = [[]];
  const queue = rest.flatMap(splitAtSeparators);
  for (let piece = queue.shift(); piece !== undefined; piece = queue.shift()) {
    const zone = zoneNamed(piece.text, args);
    if (piece.text === '|') groups.push([]);
    else if (zone !== null) {
      // When a lesson is validated there is no cluster yet, so assume that any node could be in the zone.
      const nodes = args.names.zones ? args.names.zones().get(zone) : args.names.nodes;
      if (nodes === undefined) throw noSuchZone(zone, args, piece);
      groups.at(-1)?.push(...nodes);
    } else if (piece.text !== ',') {
      // Handles `leader of r2`.
      const [, named] = queue[0]?.text === 'of' ? queue.splice(0, 2) : [];
      const region = named === undefined ? 1 : parseRegion(named, args.names);
      groups.at(-1)?.push(nodeOf(piece, ['store', 'pd', 'client'], args.names, region));
    }
  }
  if (groups.length < 2 || groups.some((group) => group.length === 0))
    throw new LineProblem(refusalWords({ kind: 'too-few-sides' }), first ?? null);
  return toAction({ type: 'partition', groups, oneWay });
}

/** Splits `s1,s2|s3` into tokens, each with its position. */
function splitAtSeparators(token: Token): Token[] {
  return [...token.text.matchAll(/[|,]|[^|,]+/g)].map((match) => {
    const from = token.from + match.index;
    return { ...token, text: match[0], from, to: from + match[0].length };
  });
}

function link(args: Args): LineAction {
  if (args.done) return { type: 'link', at: null };
  const from = anyNode(args);
  const to = anyNode(args);
  const latency = args.duration();
  const quality = { jitter: 0, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
  while (!args.done) {
    const word = args.oneOf(['jitter', 'loss', 'duplicate', 'reorder'], 'link-property');
    if (word === 'jitter') quality.jitter = args.duration();
    else quality[`${word}PerMillion`] = args.share();
  }
  return toAction({ type: 'link', from, to, latency, ...quality });
}

type MessageVerb = 'duplicate' | 'deliver';

const messageVerb = (word: MessageVerb, what: () => string): Verb => ({
  usage: `${word} MESSAGE`,
  what,
  example: `${word} s1#42`,
  read: (args) => toAction({ type: word, message: args.message() }),
});

export const MESSAGE_VERBS: readonly Verb[] = [
  {
    usage: 'drop MESSAGE | drop all|KIND [from NODE] [to NODE]',
    what: () => t('Drops a message in flight. With a kind, it does the same as discard.'),
    example: 'drop s1#42',
    read: readMessageOrKind('drop'),
  },
  {
    usage: 'discard all|KIND [from NODE] [to NODE]',
    what: () =>
      t(
        'Drops every message of a kind that is in flight or held now. To lose the next one, hold its kind first.',
      ),
    example: 'discard kv-commit from c1',
    read: (args) => {
      const what = args.take('message-kind', { type: 'words', words: ['all', ...MESSAGE_KINDS] });
      return toAction({ type: 'drop-kind', ...readFilter(what, args) });
    },
  },
  messageVerb('duplicate', () => t('Sends a second copy of a Raft message in flight.')),
  messageVerb('deliver', () => t('Delivers a message in flight now.')),
  {
    usage: 'delay MESSAGE DURATION',
    what: () => t('Makes a message in flight arrive later.'),
    example: 'delay s1#42 50ms',
    read: (args) => toAction({ type: 'delay', message: args.message(), by: args.duration() }),
  },
  {
    usage: 'hold MESSAGE | hold all|KIND [from NODE] [to NODE]',
    what: () => t('Holds one message in flight, or every message of a kind from now on.'),
    example: 'hold MsgAppend from s1',
    read: readMessageOrKind('hold'),
  },
  {
    usage: 'release MESSAGE | release all | release all|KIND [from NODE] [to NODE]',
    what: () => t('Releases one held message, all of them, or those of a kind.'),
    example: 'release all',
    before: ['hold all'],
    read: release,
  },
];

/** Returns a parser for a command that takes either one message ID or a filter by message kind. */
function readMessageOrKind(type: 'hold' | 'drop'): Verb['read'] {
  return (args) => {
    const what = args.take('message-or-kind', {
      type: type === 'drop' ? 'message' : 'message-kind',
    });
    if (isMessage(what)) return toAction({ type, message: args.messageOf(what) });
    return toAction({ type: `${type}-kind`, ...readFilter(what, args) });
  };
}

/** Whether the token is a message id, or an expression that evaluates to one. */
const isMessage = ({ type, text }: Token): boolean => type === 'braces' || /[#\d]/.test(text);

function release(args: Args): LineAction {
  const what = args.take('message-or-kind', { type: 'message-kind' });
  if (isMessage(what)) return toAction({ type: 'release', message: args.messageOf(what) });
  const rule = readFilter(what, args);
  const isAll = rule.kind === null && rule.from === null && rule.to === null;
  return toAction(isAll ? { type: 'release', message: null } : { type: 'release-kind', ...rule });
}

function readFilter(what: Token, args: Args): HoldFilter {
  const kind = what.text.toLowerCase() === 'all' ? null : messageKind(what);
  const from = args.has('from') ? anyNode(args) : null;
  const to = args.has('to') ? anyNode(args) : null;
  return { kind, from, to };
}

function messageKind(token: Token): string {
  const normalized = (text: string): string => text.toLowerCase().replaceAll('-', '');
  const known = MESSAGE_KINDS.find((kind) => normalized(kind) === normalized(token.text));
  if (known !== undefined) return known;
  const unknown = t('Unknown message kind `{word}`.', { word: token.text });
  throw new LineProblem(paragraph([unknown, suggestion(null, MESSAGE_KINDS)]), token);
}

/** The message kinds: raft-rs's message types, client and PD requests, and their responses. */
export const MESSAGE_KINDS: readonly string[] = [
  'MsgAppend',
  'MsgAppendResponse',
  'MsgHeartbeat',
  'MsgHeartbeatResponse',
  'MsgRequestVote',
  'MsgRequestVoteResponse',
  'MsgRequestPreVote',
  'MsgRequestPreVoteResponse',
  'snapshot-chunk',
  'snapshot-answer',
  'MsgTimeoutNow',
  'MsgReadIndex',
  'MsgReadIndexResp',
  'raw-get',
  'raw-put',
  'raw-delete',
  'raw-scan',
  'raw-cas',
  'raw-batch-get',
  'raw-batch-put',
  'raw-batch-delete',
  'raw-delete-range',
  'raw-checksum',
  'kv-response',
  'kv-get',
  'kv-scan',
  'kv-prewrite',
  'kv-commit',
  'kv-rollback',
  'kv-check-txn-status',
  'kv-resolve-lock',
  'kv-resolve-lock-lite',
  'kv-acquire-pessimistic-lock',
  'kv-pessimistic-rollback',
  'kv-unsafe-destroy-range',
  'kv-batch-get',
  'kv-get-store-safe-ts',
  'txn-response',
  'check-leader',
  'check-leader-response',
  'health-check',
  'health-check-response',
  'get-region',
  'region-heartbeat',
  'store-heartbeat',
  'tso',
  'pd-response',
  'pd-raft',
];
