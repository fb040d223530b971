// How names, numbers, times and lists are written, everywhere on the screen.

import type { Bytes } from '../../base/bytes.ts';
import { clipped, printable } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import { isPdNode, PD_NODE, type Micros, type NodeId } from '../../tikv/ids.ts';

/** Between a number and its unit. */
const NBSP = '\u00a0';

/** `S1`, `PD`, `c1`. Use `nameIn` where the node may be the first member of a PD group. */
export function nodeName(node: NodeId): string {
  if (node.startsWith('pd')) return node === PD_NODE ? 'PD' : node.toUpperCase();
  return node.startsWith('s') ? `S${node.slice(1)}` : node;
}

/** Enough of a world to name its nodes. */
export interface WithPds {
  readonly settings: { readonly 'pd.members'?: number };
}

export const LONE_PD: WithPds = { settings: {} };

/** The same as `nodeName`, but `PD1` where PD has several members. */
export const nameIn = (world: WithPds, node: NodeId): string =>
  node === PD_NODE && (world.settings['pd.members'] ?? 1) > 1 ? 'PD1' : nodeName(node);

/** The same, for a picture that has only a list of its nodes. */
export const nameAmong = (nodes: readonly NodeId[], node: NodeId): string =>
  node === PD_NODE && nodes.some((each) => each !== node && isPdNode(each))
    ? 'PD1'
    : nodeName(node);

export const namesIn = (world: WithPds, nodes: readonly NodeId[]): string =>
  listed(nodes.map((node) => nameIn(world, node)));

/** `Store 1`, `PD`, `Client c1`: in sentences for those who begin. */
export function longName(node: NodeId): string {
  if (node.startsWith('pd')) return nodeName(node);
  return node.startsWith('s')
    ? t('Store {id}', { id: node.slice(1) })
    : t('Client {name}', { name: node });
}

/** `S1, S2 and S3`. */
export function listed(items: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  const last = items.at(-1) ?? '';
  if (items.length < 2) return last;
  const others = series(items.slice(0, -1));
  return conjunction === 'and'
    ? t('{others} and {last}', { others, last })
    : t('{others} or {last}', { others, last });
}

/** `S1, S2, S3`. */
export function series([first = '', ...rest]: readonly string[]): string {
  return rest.reduce((before, next) => t('{before}, {next}', { before, next }), first);
}

/** Offers the word that was probably meant, or else all that would work. */
export const suggestion = (near: string | null, words: readonly string[]): string =>
  near === null
    ? t('Use one of: {words}.', { words: series(words) })
    : t('Did you mean `{word}`?', { word: near });

export const nodeNames = (nodes: readonly NodeId[]): string => listed(nodes.map(nodeName));

/** `13.705`: seconds with three decimals, as clocks show them. */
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

/** `1.05 s`: a time in Why, in What if and on the timeline, which must agree. */
export const seconds = (micros: Micros): string => `${shortClock(micros)}${NBSP}s`;

/** `430 ms`, `1.2 s`, `2 min 5 s`: how long something takes. */
export function duration(micros: Micros): string {
  const ms = Math.max(0, Math.round(micros / 1000));
  if (ms < 1) return `${Math.max(0, Math.round(micros))}${NBSP}µs`;
  if (ms < 1000) return `${ms}${NBSP}ms`;
  const tenths = Math.round(ms / 100);
  if (tenths < 1200) return `${Math.floor(tenths / 10)}.${tenths % 10}${NBSP}s`;
  const whole = Math.round(ms / 1000);
  const minutes = `${Math.floor(whole / 60)}${NBSP}min`;
  return whole % 60 === 0 ? minutes : `${minutes} ${whole % 60}${NBSP}s`;
}

/** `12,405`. */
export function commas(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Small counts in sentences are words. */
export const counted = (value: number): string =>
  t(
    '{value, plural, =0 {no} =1 {one} =2 {two} =3 {three} =4 {four} =5 {five} =6 {six} =7 {seven} other {#}}',
    { value },
  );

export const capital = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);

/** `1 heartbeat`, `116 heartbeats`. */
export const plural = (count: number, one: string, many = `${one}s`): string =>
  `${commas(count)} ${count === 1 ? one : many}`;

const LONGEST = 24;

/** A key or a value as it is shown: text, and not too long. */
export function shown(bytes: Bytes): string {
  const text = printable(bytes);
  if (text === '') return t('(empty)');
  return clipped(text, LONGEST);
}

export const valueWord = (value: Bytes | null): string =>
  value === null ? t('not found') : shown(value);

/** `entry 12`, `entries 12 to 14`. */
export const entriesWord = (from: number, to: number): string =>
  from === to ? t('entry {index}', { index: from }) : t('entries {from} to {to}', { from, to });

/** 1 of every 10,000: `0.01%`. */
export function percent(perMillion: number): string {
  const text = (perMillion / 10_000).toFixed(4).replace(/\.?0+$/, '');
  return `${text}%`;
}

/** With a full stop, unless it has an end already. */
export const withStop = (text: string): string =>
  /[.?!。？！]$/.test(text) ? text : t('{text}.', { text });
