// Types and helpers for ids. As in TiKV, ids are numbers that PD allocates, unique in the cluster and never reused.

import { memoizeByText } from '../base/memoize.ts';

/** A node's network address, such as `s1` (a store), `pd1` (the placement driver) or `c1` (a client). */
export type NodeId = string;
export type NodeKind = 'store' | 'pd' | 'client';

export type StoreId = number;
export type RegionId = number;
export type PeerId = number;
/** Whole microseconds, in virtual time or on a node's clock. */
export type Micros = number;
export const SECOND: Micros = 1_000_000;
/**
 * English text inside an event or a message. The journal's hash covers it, so never reword it once it is released. Put
 * the on-screen wording in `projections`. `journal-sentences.test.ts` pins all such text.
 */
export type FixedText = string;

const PREFIX: readonly [string, NodeKind][] = [
  ['pd', 'pd'],
  ['s', 'store'],
  ['c', 'client'],
];

/** A node's kind and number, or null if the text is not a node's name. */
export const parseNodeId = memoizeByText(
  (text): { readonly kind: NodeKind; readonly number: number } | null => {
    for (const [prefix, kind] of PREFIX) {
      if (!text.startsWith(prefix)) continue;
      const digits = text.slice(prefix.length);
      if (/^[1-9][0-9]{0,3}$/.test(digits)) return { kind, number: Number(digits) };
    }
    return null;
  },
);

const KIND_RANK: Record<NodeKind, number> = { store: 0, pd: 1, client: 2 };

/** Caches ranks, because every input needs one. Only node names are cached, so there are at most 9,999 of each kind. */
const ranks = new Map<NodeId, number>();

const ZERO = '0'.charCodeAt(0);

/** The order of nodes: stores, then PD, then clients, each by number (s2 before s10). */
export function nodeRank(node: NodeId): number {
  const digit = node.charCodeAt(1) - ZERO;
  if (digit >= 1 && digit <= 9 && node === FIRST_STORES[digit]) return digit;
  const known = ranks.get(node);
  if (known !== undefined) return known;
  const parsed = parseNodeId(node);
  if (parsed === null) return 1_000_000;
  const rank = KIND_RANK[parsed.kind] * 10_000 + parsed.number;
  ranks.set(node, rank);
  return rank;
}

/** As literals, these names are interned, so comparing them and looking them up is fast. */
const FIRST_STORES = ['s0', 's1', 's2', 's3', 's4', 's5', 's6', 's7', 's8', 's9'];

export const storeNode = (store: StoreId): NodeId => FIRST_STORES[store] ?? `s${store}`;
/** PD's first member, and the only one unless `pd.members` is greater than 1. */
export const PD_NODE: NodeId = 'pd1';

export const isPdNode = (node: NodeId): boolean => node.startsWith('pd');

const PD_NODES: readonly NodeId[] = [PD_NODE, 'pd2', 'pd3', 'pd4', 'pd5'];

/** The names of PD's members. */
export const pdNodes = (members = 1): NodeId[] => PD_NODES.slice(0, members);
