// Resolves the names of nodes and Regions in a console line, and says what exists if a name does not.

import type { Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { ALL_CLIENTS } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import { parseNodeId, type NodeId, type NodeKind } from '../../tikv/ids.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { LineProblem, type Token } from './line-tokens.ts';

export const REGION_NAME = /^r[1-9][0-9]*$/i;

export interface ConsoleNames {
  /** Returns the raw PD timestamp with this rank in issue order, or null if it is too old or was never issued. */
  timestamp?(position: number): number | null;
  /** Returns the default name for the next transaction. */
  nextTransaction?(): string;
  readonly nodes: readonly NodeId[];
  /** The nodes that are running. The default is all of them. */
  readonly running?: readonly NodeId[];
  /** The PD member that the name `pd` refers to. Defaults to the first. */
  readonly pd?: NodeId;
  readonly regions: readonly number[];
  /** Returns the kind that a line without `--raw` or `--txn` gives this key, or a range if it is null. The default is raw. */
  kindOf?(key: Bytes | null): KeySpace;
  /** Whether the client's next request becomes part of a transaction. */
  isInTransaction?(client: NodeId): boolean;
  /** Returns why the command cannot work with the kinds of keys that exist, or null if it can. */
  kindProblem?(command: Command, isKindNamed: boolean): string | null;
  /** Returns the Region that holds this key, or null if there is none yet. */
  regionOf?(key: Bytes): number | null;
  zones?(): ReadonlyMap<string, readonly NodeId[]>;
  /** Evaluates an expression in braces that is used as a name: `kill {leader('r1')}`. */
  value?(expression: string): NameMeant;
}

export type NameMeant = { readonly text: string } | { readonly problem: string };

/** The maximum number of Regions that an error lists. */
const LISTED_MAX = 12;

export function noSuchRegion(word: string, { regions }: ConsoleNames): string {
  if (regions.length === 0) return t('There is no Region {word}. Regions: none yet.', { word });
  const named = series(regions.slice(0, LISTED_MAX).map((id) => `r${id}`));
  const more = regions.length - LISTED_MAX;
  return more > 0
    ? t('There is no Region {word}. Regions: {named} and {more} more.', { word, named, more })
    : t('There is no Region {word}. Regions: {named}.', { word, named });
}

export function resolveName(token: Token, names: ConsoleNames): string {
  const value = names.value?.(token.text);
  if (value === undefined)
    throw new LineProblem(
      t('An expression works only while a cluster is running. Write the name itself.'),
      token,
    );
  if ('problem' in value) throw new LineProblem(value.problem, token);
  return value.text;
}

/** Parses `r2`, `2` or an expression. `remedy` suggests what to write if the word does not look like a Region at all. */
export function parseRegion(
  token: Token,
  names: ConsoleNames,
  remedy?: (text: string) => string,
): number {
  const isExpression = token.type === 'braces' && !REGION_NAME.test(token.text);
  const named = isExpression ? resolveName(token, names) : token.text;
  const number = /^r?([1-9][0-9]*)$/i.exec(named)?.[1];
  if (number !== undefined && names.regions.includes(Number(number))) return Number(number);
  const advice = number === undefined ? remedy?.(named) : null;
  throw new LineProblem(paragraph([noSuchRegion(named, names), advice ?? null]), token);
}

export const isLeader = ({ type, text }: Token, kinds: readonly NodeKind[]): boolean =>
  type === 'word' && text.toLowerCase() === 'leader' && kinds.includes('store');

function leaderNow(region: number, token: Token, names: ConsoleNames): string {
  const value = names.value?.(`leader('r${region}')`);
  if (value !== undefined && 'text' in value) return value.text;
  const store = names.running?.find((node) => parseNodeId(node)?.kind === 'store') ?? 's1';
  throw new LineProblem(
    t('Region {region} has no leader right now. Name a store instead: {store}', { region, store }),
    token,
  );
}

/** Parses a node name: `s1`, `S1`, `1` (if a store is required), `pd` for PD's leader, or `leader` for the leader of `region`. */
export function nodeOf(
  token: Token,
  kinds: readonly NodeKind[],
  names: ConsoleNames,
  region = 1,
): NodeId {
  let typed = token.text;
  if (isLeader(token, kinds)) typed = leaderNow(region, token, names);
  if (token.type === 'braces') typed = resolveName(token, names);
  let id = typed.toLowerCase();
  if (/^\d+$/.test(id) && kinds.includes('store')) id = `s${id}`;
  if (id === 'pd') id = names.pd ?? 'pd1';
  const kind = parseNodeId(id)?.kind;
  if (names.nodes.includes(id) && kind !== undefined && kinds.includes(kind)) return id;
  const wanted = kinds.length === 1 ? kinds[0] : kinds.find((each) => each === kind);
  throw new LineProblem(noSuchNode(typed, wanted, names), token);
}

/** Builds the error for an unknown node, listing the nodes of the intended kind, or all nodes if the kind is unclear. */
function noSuchNode(word: string, kind: NodeKind | undefined, names: ConsoleNames): string {
  if (kind === undefined)
    return t('There is no node {word}. Nodes: {nodes}.', { word, nodes: series(names.nodes) });
  const existing = names.nodes.filter((node) => parseNodeId(node)?.kind === kind);
  const numbers = existing.map((node) => parseNodeId(node)?.number ?? 0);
  const hasNoGap = numbers.every((number, i) => number === (numbers[0] ?? 0) + i);
  const nodes =
    existing.length > 2 && hasNoGap
      ? t('{first} to {last}', { first: existing[0] ?? '', last: existing.at(-1) ?? '' })
      : series(existing);
  if (kind === 'store') return t('There is no store {word}. Stores: {nodes}.', { word, nodes });
  if (kind === 'client')
    return paragraph([
      t('There is no client {word}. Clients: {nodes}.', { word, nodes }),
      ALL_CLIENTS.includes(word) ? t('Add it with: join {word}', { word }) : null,
    ]);
  return t('There is no placement driver {word}. Placement drivers: {nodes}.', { word, nodes });
}
