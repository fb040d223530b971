// Compares the outcomes of two histories, and says what would have been different, the most important thing first.

import type { Bytes } from '../../base/bytes.ts';
import { hasManyRegions, leaderOf, openOperations } from '../../projections/facts/questions.ts';
import {
  commas,
  counted,
  duration,
  listed,
  nodeName,
  plural,
  shown,
} from '../../projections/state/format.ts';
import { brokenWords } from '../../projections/words/broken-words.ts';
import { requestWords } from '../../projections/words/request-words.ts';
import type { ClientResult } from '../../tikv/client/request.ts';
import type { Micros } from '../../tikv/ids.ts';
import { isPartial, keyPairs, type KeyPair } from './data.ts';
import type { Asked, Outcome } from './outcome.ts';

export interface Verdict {
  /** What became of the data, and the most important other difference. */
  readonly sentence: string;
  /** The remaining differences, one sentence each. */
  readonly more: readonly string[];
}

/** An operation of your run, and the same one in the other history. Null: it was refused there. */
type Twins = readonly [yours: Asked, other: Asked | null];

const NAMED = 3;
/** Latency is random, so any change moves all later waits a little. Smaller differences than this are not news. */
const NOTICEABLE: Micros = 50_000;

/** `removed` is the id of the operation that the change leaves out, if any. */
export function verdictOf(yours: Outcome, other: Outcome, removed: string | null): Verdict {
  const others = new Map(other.operations.map((asked) => [asked.id, asked]));
  const twins = yours.operations
    .map((asked): Twins => [asked, others.get(asked.id) ?? null])
    .filter(([{ id }, twin]) => twin !== null || removed === null || !id.startsWith(`${removed} `));
  // Once a rule is broken, replicas may disagree, and no single value of a raw key is the true one.
  const isSound = yours.broken.length + other.broken.length === 0;
  const keys = keyPairs(yours.world, other.world).filter(({ space }) => isSound || space === 'txn');
  const data = dataClause(keys.filter((pair) => pair.yours.value !== pair.other.value));
  const rules = ruleClauses(yours, other);
  const rest = [
    ...few(twins.flatMap(answerClause), 'more operation', 'would have ended differently'),
    ...lockClauses(keys),
    ...waitClauses(twins),
    ...loadClauses(yours, other),
    ...electionClauses(yours, other),
  ];
  const [first, ...more] = [...rules, ...(data === null ? [] : [data]), ...rest];
  if (first === undefined) {
    const isUnsettled =
      openOperations(yours.world).length > 0 || keys.some((pair) => pair.yours.locked);
    const words = isUnsettled
      ? 'So far it would have made no difference, but a request or a lock is still open. Run longer to see how it ends.'
      : 'It would have made no difference.';
    return { sentence: words, more: jitter(twins) };
  }
  if (data !== null || !isSound) return { sentence: sentence(first), more: more.map(sentence) };
  const what = isPartial(yours.world, other.world) ? 'The most recently written data' : 'The data';
  return { sentence: `${what} would be the same. But ${first}.`, more: more.map(sentence) };
}

/** Keys and clients keep their case, so only Loom's own words get a capital. */
const sentence = (clause: string): string =>
  `${clause.replace(/^(?:there would|the rule|no new) /, (word) => word.replace(/^./, (first) => first.toUpperCase()))}.`;

function few(clauses: readonly string[], what: string, would: string): string[] {
  const left = clauses.length - NAMED;
  return [...clauses.slice(0, NAMED), ...(left > 0 ? [`${plural(left, what)} ${would}`] : [])];
}

function ruleClauses({ broken: yours }: Outcome, { broken: other }: Outcome): string[] {
  const clause = (names: readonly string[], would: string, where: string): string[] => {
    const [name] = names;
    if (name === undefined) return [];
    const others = names.length > 1 ? ` and ${plural(names.length - 1, 'other')}` : '';
    const harm = brokenWords(name).replace(/^[A-Z](?![A-Z])/, (first) => first.toLowerCase());
    return [`the rule ${name}${others} ${would}${harm === name ? '' : `${where} ${harm}`}`];
  };
  const broken = other.filter((name) => !yours.includes(name));
  const held = yours.filter((name) => !other.includes(name));
  return [
    ...clause(broken, 'would have been broken', ':'),
    ...clause(held, 'would have held', '. In your run,'),
  ];
}

function dataClause(pairs: readonly KeyPair[]): string | null {
  if (pairs.length === 0) return null;
  const named = pairs.length > NAMED ? pairs.slice(0, NAMED - 1) : pairs;
  const each = named.map(({ name, yours: { value: was }, other: { value } }) => {
    if (value === null) return `${name} would not exist`;
    return `${name} would be ${shown(value)} instead of ${was === null ? 'missing' : shown(was)}`;
  });
  const left = pairs.length - named.length;
  return listed([...each, ...(left > 0 ? [`${commas(left)} more keys would differ`] : [])]);
}

function lockClauses(pairs: readonly KeyPair[]): string[] {
  return [true, false].flatMap((locked) => {
    const keys = pairs
      .filter(({ yours, other }) => other.locked === locked && yours.locked !== locked)
      .map(({ name }) => name);
    const named = keys.length > NAMED ? plural(keys.length, 'key') : listed(keys);
    return keys.length === 0 ? [] : [`${named} would ${locked ? 'still' : 'not'} be locked`];
  });
}

const ENDINGS = {
  ok: ['would have succeeded', 'succeeding'],
  failed: ['would have failed', 'failing'],
  undetermined: ['would have ended with an unknown outcome', 'ending with an unknown outcome'],
  abandoned: ['would have died with the client', 'dying with the client'],
  open: ['would still be waiting', 'still waiting'],
  refused: ['would not have been possible', ''],
} as const;

export function endingOf(asked: Asked | null): keyof typeof ENDINGS {
  if (asked === null) return 'refused';
  const { outcome } = asked;
  return outcome === null ? 'open' : outcome === 'abandoned' ? outcome : outcome.status;
}

/** What a successful operation found, without timestamps, which differ after any change. Null if it reads nothing. */
function foundBy(result: ClientResult, show: (bytes: Bytes) => string): string | null {
  const value = (bytes: Bytes | null): string => (bytes === null ? 'nothing' : show(bytes));
  const pairs = (all: readonly (readonly [Bytes, Bytes | null])[]): string =>
    listed(all.map(([key, each]) => `${show(key)} = ${value(each)}`)) || 'nothing';
  if (result.type === 'get') return value(result.value);
  if (result.type === 'cas') return value(result.previous);
  if (result.type === 'lock') return pairs(result.values);
  return 'pairs' in result ? pairs(result.pairs) : null;
}

const found = (asked: Asked | null, show: (bytes: Bytes) => string): string | null =>
  typeof asked?.outcome === 'object' && asked.outcome?.status === 'ok'
    ? foundBy(asked.outcome.result, show)
    : null;

const LONGEST_ANSWER = 60;

function answerClause([yours, other]: Twins): string[] {
  const subject = `${yours.client}’s request to ${requestWords(yours.request)}`;
  const was = endingOf(yours);
  const would = endingOf(other);
  if (would === 'refused') return [`${subject} ${ENDINGS.refused[0]}`];
  if (was !== would) return [`${subject} ${ENDINGS[would][0]} instead of ${ENDINGS[was][1]}`];
  if (found(yours, JSON.stringify) === found(other, JSON.stringify)) return [];
  const before = found(yours, shown);
  const after = found(other, shown);
  const isShort = before !== after && `${before}${after}`.length <= 2 * LONGEST_ANSWER;
  return [
    `${subject} would have found ${isShort ? `${after} instead of ${before}` : 'other data'}`,
  ];
}

/** `0.12 s`. Both waits have the same unit, so that they compare at a glance. */
export const seconds = (micros: Micros): string => `${(micros / 1e6).toFixed(2)}\u00a0s`;

/** The waits of the operations that got the same kind of answer in both histories, the largest difference first. */
function waitsOf(twins: readonly Twins[]) {
  return twins
    .flatMap(([yours, other]) => {
      if (other === null || yours.endedAt === null || other.endedAt === null) return [];
      if (endingOf(yours) !== endingOf(other) || yours.outcome === 'abandoned') return [];
      const was = yours.endedAt - yours.startedAt;
      const would = other.endedAt - other.startedAt;
      return [{ asked: yours, was, would, by: Math.abs(would - was) }];
    })
    .toSorted((a, b) => b.by - a.by);
}

function waitClauses(twins: readonly Twins[]): string[] {
  const clauses = waitsOf(twins)
    .filter(({ by }) => by >= NOTICEABLE)
    .map(({ asked: { client, request }, was, would }) => {
      const wait = `${would < was ? 'only ' : ''}${seconds(would)}`;
      return `${client} would have waited ${wait} to ${requestWords(request)}, not ${seconds(was)}`;
    });
  return few(clauses, 'more wait', 'would have changed');
}

function jitter(twins: readonly Twins[]): string[] {
  const by = waitsOf(twins)[0]?.by ?? 0;
  return by < 1000 ? [] : [`No wait would have changed by more than ${duration(by)}.`];
}

function loadClauses({ load: yours }: Outcome, { load: other }: Outcome): string[] {
  const clause = (what: string, was: number, would: number): string[] =>
    was === would
      ? []
      : [`${plural(would, 'workload operation')} would have ${what}, not ${commas(was)}`];
  return [
    ...clause('failed or ended with an unknown outcome', yours.other, other.other),
    ...clause('succeeded', yours.ok, other.ok),
  ];
}

function electionClauses(yours: Outcome, other: Outcome): string[] {
  const clauses: string[] = [];
  const was = yours.elections;
  const would = other.elections;
  const leaders = `${counted(would)} ${would > 1 ? 'leaders' : 'leader'}`;
  if (was !== would)
    clauses.push(
      would === 0
        ? 'no new leader would have been elected'
        : `there would have been ${leaders} elected instead of ${was === 0 ? 'none' : counted(was)}`,
    );
  if (hasManyRegions(yours.world) || hasManyRegions(other.world)) return clauses;
  const [before, after] = [yours, other].map(({ world }) => {
    const [region] = Object.keys(world.regions);
    const store = region === undefined ? undefined : leaderOf(world, Number(region))?.store;
    return store === undefined ? null : nodeName(store);
  });
  if (before === after) return clauses;
  if (after === null) return [...clauses, 'there would be no leader'];
  return [...clauses, `${after} would be the leader${before === null ? '' : `, not ${before}`}`];
}
