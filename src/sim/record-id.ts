// A record's id: its node, and its number among that node's records. It is the same in every host, and is known before
// the merge.

import type { NodeId } from '../tikv/ids.ts';

/** The conductor's own records: commands, the network, the life of nodes. */
export const WORLD = 'world';

export interface RecordId {
  readonly node: NodeId | typeof WORLD;
  readonly n: number;
}

export const sameId = (a: RecordId, b: RecordId): boolean => a.n === b.n && a.node === b.node;

export const idText = ({ node, n }: RecordId): string => `${node}#${n}`;
