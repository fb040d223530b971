// Defines a journal record's id: its node and a per-node sequence number. The id is the same in every host, and is known
// before results are merged.

import type { NodeId } from '../tikv/ids.ts';

/** The node name used for records that the simulator itself writes: commands, network events and node lifecycle. */
export const WORLD = 'world';

export interface RecordId {
  readonly node: NodeId | typeof WORLD;
  readonly n: number;
}

export const sameId = (a: RecordId, b: RecordId): boolean => a.n === b.n && a.node === b.node;

export const idText = ({ node, n }: RecordId): string => `${node}#${n}`;
