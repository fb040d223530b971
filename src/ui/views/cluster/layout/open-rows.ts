// Chooses which Region rows of the cluster picture are expanded (open) when there is not room for all of them.

import type { Bytes } from '../../../../base/bytes.ts';

/** A row stays open at least this long, so that it can be read. */
export const OPEN_FOR_MS = 2000;

/** Maps each open row's start key to whether it opened too recently to close. */
export type OpenRowMap = ReadonlyMap<Bytes, boolean>;

export interface OpenRowOptions {
  readonly rows: readonly Bytes[];
  readonly maxOpen: number;
  /** The rows that the user or a lesson asked for, which open immediately. */
  readonly chosen: readonly Bytes[];
  /** The rows in which something is happening, most urgent first. */
  readonly eventful: readonly Bytes[];
  /** Whether the rows have the pointer or keyboard focus, in which case none may close automatically. */
  readonly isFrozen: boolean;
}

export function nextOpenRows(before: OpenRowMap, options: OpenRowOptions): OpenRowMap {
  const { rows, maxOpen, chosen, eventful, isFrozen } = options;
  const exists = new Set([...rows, ...chosen]);
  const open = [...before.keys()];
  const locked = open.filter((row) => isFrozen || before.get(row));
  const candidates = new Set([...chosen, ...locked, ...eventful, ...open, ...rows]);
  const next = [...candidates].filter((row) => exists.has(row)).slice(0, maxOpen);
  if (next.length === before.size && next.every((row) => before.has(row))) return before;
  // Only chosen or active rows stay open for a minimum time. A row that merely fills spare space can close at once.
  const isNew = (row: Bytes): boolean =>
    before.get(row) ?? (chosen.includes(row) || eventful.includes(row));
  return new Map(next.map((row) => [row, isNew(row)]));
}
