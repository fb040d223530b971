// Formats node names, numbers, times and lists consistently across the UI.

import type { Bytes } from '../../base/bytes.ts';
import { clipped, printable } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import { isPdNode, PD_NODE, type Micros, type NodeId } from '../../tikv/ids.ts';

/** The non-breaking space between a number and its unit. */
const NBSP = '\u00a0';

/** Returns `S1`, `PD` or `c1`. Use `nameIn` if the node may be the first member of a PD group. */
export function nodeName(node: NodeId): string {
  if (node.startsWith('pd')) return node === PD_NODE ? 'PD' : node.toUpperCase();
  return node.startsWith('s') ? `S${node.slice(1)}` : node;
}

/** The part of a world that is needed to name its nodes. */
export interface WithPds {
  readonly settings: { readonly 'pd.members'?: number };
}

export const LONE_PD: WithPds = { settings: {} };

/** Like `nodeName`, but returns `PD1` if PD has several members. */
export const nameIn = (world: WithPds, node: NodeId): string =>
  node === PD_NODE && (world.settings['pd.members'] ?? 1) > 1 ? 'PD1' : nodeName(node);

/** Like `nameIn`, for a picture that has only a list of its nodes. */
export const nameAmong = (nodes: readonly NodeId[], node: NodeId): string =>
  node === PD_NODE && nodes.some((each) => each !== node && isPdNode(each))
    ? 'PD1'
    : nodeName(node);

export const namesIn = (world: WithPds, nodes: readonly NodeId[]): string =>
  listed(nodes.map((node) => nameIn(world, node)));

/** Returns `Store 1`, `PD` or `Client c1`, for text aimed at beginners. */
export function longName(node: NodeId): string {
  if (node.startsWith('pd')) return nodeName(node);
  return node.startsWith('s')
    ? t('Store {id}', { id: node.slice(1) })
    : t('Client {name}', { name: node });
}

/** Joins items as in `S1, S2 and S3`. */
export function listed(items: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const last = items.at(-1) ?? '';
  if (items.length < 2) return last;
  const others = series(items.slice(0, -1));
  return conjunction === 'and'
    ? t('{others} and {last}', { others, last })
    : t('{others} or {last}', { others, last });
}

/** Joins whole clauses as in `S4 is down and S2 is cut off`. Some languages join them differently from nouns. */
export function listedClauses(clauses: readonly string[]): string {
  const [first = '', ...rest] = clauses;
  const last = rest.pop();
  if (last === undefined) return first;
  const others = rest.reduce(
    (before, next) => t('{before}, {next} (context: clauses)', { before, next }),
    first,
  );
  return t('{others} and {last} (context: clauses)', { others, last });
}

/** Joins items as in `S1, S2, S3`. */
export function series([first = '', ...rest]: readonly string[]): string {
  return rest.reduce((before, next) => t('{before}, {next}', { before, next }), first);
}

/** Suggests the word that was probably meant, or else lists all valid words. */
export const suggestion = (near: string | null, words: readonly string[]): string =>
  near === null
    ? t('Use one of: {words}.', { words: series(words) })
    : t('Did you mean `{word}`?', { word: near });

export const nodeNames = (nodes: readonly NodeId[]): string => listed(nodes.map(nodeName));

/** Formats a time in seconds with three decimals, as the clocks show it: `13.705`. */
export function clock(at: Micros): string {
  const ms = Math.floor(at / 1000);
  return `${commas(Math.floor(ms / 1000))}.${String(ms % 1000).padStart(3, '0')}`;
}

export const HUNDREDTH: Micros = 10_000;

/** A moment in seconds, rounded to two decimals: `86.05`. */
export function shortClock(at: Micros): string {
  const hundredths = Math.round(at / HUNDREDTH);
  return `${commas(Math.floor(hundredths / 100))}.${String(hundredths % 100).padStart(2, '0')}`;
}

/** Formats a time as `1.05 s`. The “Why?” and “What if” views and the timeline all use this, so that they agree. */
export const seconds = (micros: Micros): string => `${shortClock(micros)}${NBSP}s`;

/** Formats how long something took, as `seconds` does, but never rounds it to `0.00 s`. */
export const timeTaken = (micros: Micros): string =>
  2 * micros < HUNDREDTH ? duration(micros) : seconds(micros);

/** Formats a duration, such as `430 ms`, `1.2 s` or `2 min 5 s`. */
export function duration(micros: Micros): string {
  const ms = Math.max(0, Math.round(micros / 1000));
  if (ms < 1) return `${Math.max(0, Math.round(micros))}${NBSP}µs`;
  if (ms < 1000) return `${ms}${NBSP}ms`;
  const tenths = Math.round(ms / 100);
  if (tenths < 1200) return `${Math.floor(tenths / 10)}.${tenths % 10}${NBSP}s`;
  const wholeSeconds = Math.round(ms / 1000);
  const minutes = `${Math.floor(wholeSeconds / 60)}${NBSP}min`;
  return wholeSeconds % 60 === 0 ? minutes : `${minutes} ${wholeSeconds % 60}${NBSP}s`;
}

/** Adds thousands separators, as in `12,405`. */
export function commas(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Spells out small counts for use in sentences. */
export const counted = (value: number): string =>
  t(
    '{value, plural, =0 {no} =1 {one} =2 {two} =3 {three} =4 {four} =5 {five} =6 {six} =7 {seven} other {#}}',
    { value },
  );

export const capital = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);

/** Formats a count with its noun, such as `1 heartbeat` or `116 heartbeats`. */
export const plural = (count: number, one: string, many = `${one}s`): string =>
  `${commas(count)} ${count === 1 ? one : many}`;

const LONGEST = 24;

/** Formats a key or value for display, as printable text of limited length. */
export function shown(bytes: Bytes): string {
  const text = printable(bytes);
  if (text === '') return t('(empty)');
  return clipped(text, LONGEST);
}

export const valueWord = (value: Bytes | null): string =>
  value === null ? t('not found') : shown(value);

/** Formats a range of entries, such as `entry 12` or `entries 12 to 14`. */
export const entriesWord = (from: number, to: number): string =>
  from === to ? t('entry {index}', { index: from }) : t('entries {from} to {to}', { from, to });

/** Formats parts per million as a percentage, so 100 becomes `0.01%`. */
export function percent(perMillion: number): string {
  const text = (perMillion / 10_000).toFixed(4).replace(/\.?0+$/, '');
  return `${text}%`;
}

/** Appends a period, unless the text already ends in sentence punctuation. */
export const withPeriod = (text: string): string =>
  /[.?!。？！]$/.test(text) ? text : t('{text}.', { text });
