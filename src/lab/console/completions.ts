// Computes tab completions for a console line: keywords, nodes, keys, Regions, messages, rules, settings and durations,
// each with a short description. It is a pure function of the line and the world state.

import { t } from '../../language/translate.ts';
import { settingDescription } from '../../projections/topics/cluster/setting-words.ts';
import { versionsNow } from '../../projections/topics/transactions/key-lookup.ts';
import { SETTINGS, type SettingName } from '../../tikv/config.ts';
import type { NodeId, NodeKind, RegionId } from '../../tikv/ids.ts';
import { RULE_NAMES } from '../../sim/broken-rules.ts';
import type { NodeState } from '../../projections/state/cluster.ts';
import { leaderOf, openOperations } from '../../projections/topics/cluster/selectors.ts';
import { requestWords } from '../../projections/topics/clients/request-words.ts';
import { nodeName, nodeNames, series, shown } from '../../projections/state/format.ts';
import { brokenWords } from '../../projections/topics/rules/mutation-words.ts';
import { ruleWords } from '../../projections/topics/rules/rule-words.ts';
import type { World } from '../../projections/state/world.ts';
import { readClientPrefix, withoutTools } from './console.ts';
import { eventWords, expressionWords, fieldWords } from '../conditions/expression-words.ts';
import { Args } from '../syntax/line-args.ts';
import type { ConsoleNames } from '../syntax/console-names.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import { messageLabel } from '../../projections/topics/network/message-label.ts';
import { LineProblem, readWords, type Token } from '../syntax/line-tokens.ts';
import { EndOfLine, type ArgSlot } from '../syntax/argument-slot.ts';
import { advisedGroups, verbOf } from './all.ts';
import { consoleNamesIn } from './world-names.ts';
import { MESSAGE_KINDS } from '../verbs/network.ts';
import { serversIn, takesZone, zoneFaultOffer, type NodeFault } from '../commands/zone-fault.ts';
import { zoneNames } from '../../projections/topics/cluster/zone.ts';
import { WORD_MEANINGS } from './word-meanings.ts';
import { whyForbidden } from './forbidden.ts';
import { adviceLimit } from '../../projections/topics/wording/advice.ts';

export interface Completion {
  /** The text at the cursor once the completion is accepted. */
  readonly text: string;
  /** A short description. */
  readonly means: string;
}

export interface Completions {
  /** The character range that a completion replaces. */
  readonly from: number;
  readonly to: number;
  /** The most likely option comes first. */
  readonly options: readonly Completion[];
  /** True if no space should be added after the completion, as inside a list or an expression. */
  readonly open: boolean;
}

const OPTIONS_MAX = 60;

/** Returns the completions for the cursor's position in a console line. */
export function completions(line: string, cursor: number, world: World): Completions {
  const before = line.slice(0, cursor);
  const inBraces = /\{([^}]*)$/.exec(before) ?? /\buntil\s+((?!.*\bwithin\b)[^{]*)$/i.exec(before);
  if (inBraces !== null) return expressionAt(inBraces[1] ?? '', cursor, world);
  // The word that is being typed. For `s1,s2|s`, only the part after the last separator.
  const typed = /[^\s]*$/.exec(before)?.[0] ?? '';
  const expected = expectedAt(before.slice(0, before.length - typed.length), world);
  const isList = expected.some((slot) => slot.type === 'change' || ('many' in slot && slot.many));
  const piece = isList ? typed.replace(/^.*[,|]/, '') : typed.replace(/^(c\d+:)/i, '');
  const words = expected.flatMap((slot) => completionsOf(slot, world, before));
  const start = before.slice(0, cursor - piece.length);
  const options = distinct(words).filter(
    ({ text }) => matches(text, piece) && whyForbidden(world, { line: start + text }) === null,
  );
  return {
    from: cursor - piece.length,
    to: cursor,
    options: options.slice(0, OPTIONS_MAX),
    open: isList,
  };
}

/** Checks whether `text` or one of its segments starts with `typed`, so that `balance` matches `client.…-balance`. */
function matches(text: string, typed: string): boolean {
  const all = text.toLowerCase();
  const part = typed.toLowerCase();
  const isPrefixOf = (word: string): boolean => word.startsWith(part);
  return isPrefixOf(all) || (part.length > 1 && all.split(/[./-]/).some(isPrefixOf));
}

function distinct(options: readonly Completion[]): Completion[] {
  const seen = new Set<string>();
  return options.filter(({ text }) => !seen.has(text) && seen.add(text));
}

/** Returns the kinds of argument that may follow the text before the cursor. */
export function expectedAt(before: string, world: World): ArgSlot[] {
  const expected: ArgSlot[] = [];
  try {
    const tokens: Token[] = [...readWords(withoutTools(before)).tokens];
    const names = namesOf(world);
    const client = readClientPrefix(tokens, names);
    const [word, ...rest] = tokens;
    if (word === undefined) return [{ type: 'verb' }];
    const verb = verbOf(word.text.toLowerCase());
    if (verb === null) return [];
    const options = { end: before.length, usage: verb.usage, names, wants: expected };
    verb.read(new Args(rest, options), client);
  } catch (error) {
    // A word before the cursor is invalid, so nothing can be predicted after it.
    if (error instanceof LineProblem) return [];
    if (!(error instanceof EndOfLine)) throw error;
  }
  return withVerb(before, expected);
}

/** Tags node arguments with the command's verb, so that completion offers only nodes that the command can act on. */
function withVerb(before: string, expected: readonly ArgSlot[]): ArgSlot[] {
  const word = verbOf(/^\s*(?:c\d+\s*:\s*)?(\S+)/i.exec(before)?.[1]?.toLowerCase() ?? '')?.word;
  return expected.map((slot) =>
    slot.type === 'node' && word !== undefined ? { ...slot, word } : slot,
  );
}

/** Returns a name resolver for parsing a line without running it. Expressions in braces yield a placeholder store. */
export function namesOf(world: World): ConsoleNames {
  return {
    ...consoleNamesIn(world),
    value: (expression) => {
      const region = Number(/^\s*leader\('?r?(\d+)'?\)\s*$/.exec(expression)?.[1] ?? 1);
      return { text: leaderOf(world, region)?.store ?? 's1' };
    },
  };
}

type Completer = (world: World) => readonly Completion[];

/** Returns the completions for one expected argument. `before` is the line up to that argument. */
export function completionsOf(slot: ArgSlot, world: World, before: string): readonly Completion[] {
  switch (slot.type) {
    case 'words':
      return slot.words.map((text) => ({
        text,
        means: slot.means?.(text) ?? WORD_MEANINGS[text]?.() ?? '',
      }));
    case 'option':
      return [
        { text: `--${slot.name}`, means: WORD_MEANINGS[`--${slot.name}`]?.() ?? t('an option') },
      ];
    case 'node':
      return [...nodesFor(slot, world, before), ...zonesFor(slot, world)];
    case 'change':
      return storeNodes(world).flatMap(({ id }) => [
        { text: `+${id}`, means: t('{store} becomes a voter', { store: nodeName(id) }) },
        { text: `-${id}`, means: t('{store} becomes a learner', { store: nodeName(id) }) },
      ]);
    case 'free':
      return [];
    default:
      return OPTIONS[slot.type](world);
  }
}

const OPTIONS: Readonly<
  Record<Exclude<ArgSlot['type'], 'words' | 'option' | 'node' | 'change' | 'free'>, Completer>
> = {
  region: (world) =>
    Object.values(world.regions).map(({ region }) => ({
      text: `r${region.id}`,
      means: describeRegion(world, region.id),
    })),
  key: keyOptions,
  duration: () => [
    { text: '10ms', means: t('a short distance') },
    { text: '50ms', means: t('a long distance') },
    { text: '200ms', means: t('a fifth of a second') },
    { text: '1s', means: t('one second') },
    { text: '1500ms', means: t('about one election timeout') },
    { text: '10s', means: t('ten seconds') },
  ],
  share: () =>
    ['1%', '10%', '50%', '100%'].map((text) => ({ text, means: t('of the messages on a link') })),
  message: messageOptions,
  'message-kind': (world) => [
    { text: 'all', means: t('every message sent from now on') },
    ...MESSAGE_KINDS.map((text) => ({ text, means: describeKind(text) })),
    ...messageOptions(world),
  ],
  transaction: (world) =>
    world.transactions.list
      .filter(({ phase }) => phase === 'open')
      .map(({ name, client }) => ({ text: name, means: t('opened by {client}', { client }) })),
  rule: () =>
    (adviceLimit()?.rules ?? RULE_NAMES).map((text) => ({
      text: text.replace(/^mut:/, ''),
      means: describeRule(text),
    })),
  setting: (world) =>
    (Object.keys(SETTINGS) as SettingName[]).map((text) => ({
      text,
      means: t('{value}. {description}', {
        value: world.settings[text],
        description: settingDescription(text),
      }),
    })),
  operation: (world) =>
    openOperations(world).map(({ op, client, request }) => ({
      text: `${op}`,
      means: t('{client} asked to {operation}', { client, operation: requestWords(request) }),
    })),
  subject: (world) => [
    ...Object.values(world.nodes)
      .filter(({ kind }) => kind !== 'pd' || 'pd2' in world.nodes)
      .map((node) => ({ text: node.id, means: describeNode(world, node) })),
    ...keyOptions(world),
  ],
  expression: () => [
    { text: '{', means: t('a condition, such as {example}', { example: "{leader('r1')}" }) },
  ],
  verb: () =>
    advisedGroups()
      .flatMap(({ verbs }) => verbs)
      .map(({ word, what }) => ({ text: word, means: what() })),
};

const describeRule = (rule: string): string =>
  rule.startsWith('mut:') ? brokenWords(rule) : ruleWords(rule);

const storeNodes = (world: World): NodeState[] =>
  Object.values(world.nodes).filter(({ kind }) => kind === 'store');

const hasCut = (world: World, node: NodeId): boolean =>
  Object.values(world.links).some(({ from, to, cut }) => cut && (from === node || to === node));

/** Which nodes each verb can currently act on. Unlisted verbs can act on any node. */
const CAN_ACT_ON: Readonly<Record<string, (node: NodeState, world: World) => boolean>> = {
  kill: ({ status }) => status === 'up' || status === 'paused',
  restart: ({ status }) => status === 'down' || status === 'destroyed',
  pause: ({ status }) => status === 'up',
  resume: ({ status }) => status === 'paused',
  destroy: ({ status }) => status !== 'destroyed',
  campaign: ({ status }) => status === 'up',
  snapshot: ({ status }) => status === 'up',
  heal: ({ id }, world) => hasCut(world, id),
  mend: ({ id }, world) => hasCut(world, id),
};

function nodesFor(
  slot: Extract<ArgSlot, { type: 'node' }> & { word?: string },
  world: World,
  before: string,
): Completion[] {
  const canActOn = CAN_ACT_ON[slot.word ?? ''] ?? (() => true);
  // A node that the line already names is not offered again, except after `at`.
  const named = new Set((before.toLowerCase().match(/\b(?:s|c|pd)\d*\b/g) ?? []).map(asNode));
  const allowsRepeat = /\bat\s+$/i.test(before);
  const found = Object.values(world.nodes)
    .filter(({ kind, id }) => slot.kinds.includes(kind) && (allowsRepeat || !named.has(id)))
    .filter((node) => canActOn(node, world));
  const leader = found.find(({ id }) => id === leaderOf(world, 1)?.store);
  // Do not offer `leader` if the line already contains that word, as in `transfer-leader`, where it would be pointless.
  const offersLeader = leader !== undefined && !before.includes('leader');
  return [
    ...found.map((node) => ({ text: node.id, means: describeNode(world, node) })),
    ...(offersLeader
      ? [{ text: 'leader', means: t('{store}, the leader of r1', { store: nodeName(leader.id) }) }]
      : []),
  ];
}

/** Returns the zones that the verb can act on now. */
function zonesFor({ word = '' }: { type: 'node'; word?: string }, world: World): Completion[] {
  if (!takesZone(word)) return [];
  const fault: NodeFault =
    word === 'disk' ? { type: word, fault: { type: 'none' } } : { type: word };
  return zoneNames(world)
    .filter((zone) => zoneFaultOffer(world, { zone, fault }).ok)
    .map((zone) => ({ text: `zone=${zone}`, means: nodeNames(serversIn(world, zone)) }));
}

const asNode = (text: string): NodeId => (text === 'pd' ? 'pd1' : text);

const KIND_WORDS: Readonly<Record<NodeKind, () => string>> = {
  store: () => t('store'),
  pd: () => t('placement driver'),
  client: () => t('client'),
};

const STATUS_WORDS: Readonly<Record<NodeState['status'], () => string>> = {
  up: () => t('up'),
  paused: () => t('paused'),
  down: () => t('down'),
  destroyed: () => t('destroyed'),
};

function describeNode(world: World, { id, kind, status }: NodeState): string {
  const leads = Object.keys(world.regions)
    .filter((region) => status === 'up' && leaderOf(world, Number(region))?.store === id)
    .map((region) => `r${region}`);
  const role =
    leads.length === 0 ? [] : [t('leader of {regions}', { regions: series(leads.slice(0, 4)) })];
  return series([KIND_WORDS[kind](), STATUS_WORDS[status](), ...role]);
}

function describeRegion(world: World, id: RegionId): string {
  const leader = leaderOf(world, id);
  return leader === null
    ? t('Region without a leader')
    : t('Region; {store} is the leader in term {term}', {
        store: nodeName(leader.store),
        term: leader.term,
      });
}

function keyOptions(world: World): Completion[] {
  const raw = Object.values(world.regions).flatMap(({ data }) =>
    data.map(([key, value]) => ({ text: wordOf(key), means: `= ${shown(value)}` })),
  );
  const versions = versionsNow(world).map(({ key, lock, writes }) => ({
    text: wordOf(key),
    means:
      lock === null
        ? t('{count, plural, one {# version} other {# versions}}', { count: writes.length })
        : t('locked'),
  }));
  const written = world.transactions.list.flatMap(({ buffer, name }) =>
    buffer.map(([key]) => ({ text: wordOf(key), means: t('in {txn}', { txn: name }) })),
  );
  return [...raw, ...versions, ...written];
}

function messageOptions(world: World): Completion[] {
  return world.flights
    .filter(({ twinOf }) => twinOf === null)
    .map(({ id, message, from, to }) => ({
      text: id,
      means: t('{label}, {from} to {to}', {
        label: messageLabel(message),
        from: nodeName(from),
        to: nodeName(to),
      }),
    }));
}

function describeKind(kind: string): string {
  if (kind.startsWith('Msg')) return t('a Raft message');
  return kind.startsWith('raw-') ? t('a client request') : t('a request or a response');
}

/** Returns completions for the keys that need no quoting. */
const plainKeys: Completer = (world) =>
  keyOptions(world).filter(({ text }) => !text.startsWith("'"));

/** Completions for each function's quoted argument. Other functions take an event name. */
const QUOTED: Readonly<Record<string, Completer>> = {
  txn: (world) =>
    world.transactions.list
      .map(({ name, client }) => ({ text: name, means: t('of {client}', { client }) }))
      .toReversed(),
  key: plainKeys,
  lock: plainKeys,
  versions: plainKeys,
};

/** Completes inside an expression: functions, the fields of their results, and quoted names. */
function expressionAt(text: string, cursor: number, world: World): Completions {
  const [, call = '', name] = /(\w*)\(\s*'([^']*)$/.exec(text) ?? [];
  const [, target, field] = /(\w+\([^()]*\)(?:\.\w+)*)\.([a-z]*)$/i.exec(text) ?? [];
  const typed = name ?? field ?? /[a-z]*$/i.exec(text)?.[0] ?? '';
  const candidates = (): readonly Completion[] => {
    if (name !== undefined) return QUOTED[call]?.(world) ?? eventWords();
    return target === undefined ? expressionWords(world) : fieldWords(target, world);
  };
  const options = distinct(candidates())
    .filter((word) => matches(word.text, typed))
    .slice(0, OPTIONS_MAX);
  return { from: cursor - typed.length, to: cursor, options, open: true };
}
