// Chooses the rows that are open when not all of them fit.

import type { Bytes } from '../../../../base/bytes.ts';

/** A row stays open this long, so that it can be read. */
export const OPEN_FOR_MS = 2000;

/** The open rows by their start keys, each with whether it is too new to close. */
export type Opened = ReadonlyMap<Bytes, boolean>;

export interface RowWishes {
  readonly rows: readonly Bytes[];
  readonly room: number;
  /** The viewer or a lesson has asked for these, so they open at once. */
  readonly chosen: readonly Bytes[];
  readonly eventful: readonly Bytes[];
  /** The pointer or the focus is in the rows, so no row may close by itself. */
  readonly isHeld: boolean;
}

export function nextOpened(before: Opened, wishes: RowWishes): Opened {
  const { rows, room, chosen, eventful, isHeld } = wishes;
  const exists = new Set([...rows, ...chosen]);
  const open = [...before.keys()];
  const young = open.filter((row) => isHeld || before.get(row));
  const wanted = new Set([...chosen, ...young, ...eventful, ...open, ...rows]);
  const next = [...wanted].filter((row) => exists.has(row)).slice(0, room);
  if (next.length === before.size && next.every((row) => before.has(row))) return before;
  // A row that only fills the room gives way at once.
  const isNew = (row: Bytes): boolean =>
    before.get(row) ?? (chosen.includes(row) || eventful.includes(row));
  return new Map(next.map((row) => [row, isNew(row)]));
}
