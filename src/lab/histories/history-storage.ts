// Stores a cluster's histories (alternative timelines), each as a metadata row plus serialized text. A branch stores only
// its own commands and how many it inherits from its parent.

import { t } from '../../language/translate.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import { readRecording, refuse, type Read } from '../recording/recording-format.ts';

interface HistoryFields {
  readonly key: string;
  /** When it was first stored, in milliseconds since 1970. */
  readonly kept: number;
  /** The number shown to the user. If missing, it is assigned on the next write to storage. */
  readonly number?: number;
  readonly name?: string;
  /** Identifies the set of disks on which this history runs, or last ran. */
  readonly generation?: number;
  /** The parent history, and how many of its commands this one inherits. */
  readonly parent?: { readonly key: string; readonly commands: number };
  /** The time at which this history branched off, and the console line of the command that started it. */
  readonly from?: Micros;
  readonly line?: string;
  /** The console line of the undone command, if this is the history that Undo left behind. */
  readonly undone?: string;
  /** The journal hash at the end of this history. */
  readonly hash?: string;
}

/** An `original` history preserves the file or link that the cluster was opened from, if replaying it gives a different run. */
export type StoredHistory = HistoryFields &
  (
    | { readonly kind: 'earlier' | 'original'; readonly commands: number; readonly until: Micros }
    | { readonly kind: 'unreadable'; readonly problem: string }
  );

export type NumberedHistory = StoredHistory & { readonly number: number };

/** One cluster's history storage, within one transaction. */
export interface HistoryStorage {
  rows(): Promise<readonly StoredHistory[]>;
  text(key: string): Promise<string | null>;
  /** If `text` is omitted, the stored text is unchanged. */
  put(row: StoredHistory, text?: string): Promise<void>;
  delete(key: string): Promise<void>;
}

/** Runs `work` as one transaction. `work` must await only storage calls. */
export type WithStorage = <T>(
  mode: 'read' | 'write',
  work: (storage: HistoryStorage) => Promise<T>,
) => Promise<T>;

export function memoryStorage(): WithStorage {
  const rows = new Map<string, StoredHistory>();
  const texts = new Map<string, string>();
  const storage: HistoryStorage = {
    rows: async () => [...rows.values()],
    text: async (key) => texts.get(key) ?? null,
    async put(row, text) {
      rows.set(row.key, row);
      if (text !== undefined) texts.set(row.key, text);
    },
    async delete(key) {
      rows.delete(key);
      texts.delete(key);
    },
  };
  return (_mode, work) => work(storage);
}

export const nextNumber = (rows: readonly StoredHistory[]): number =>
  Math.max(0, ...rows.map(({ number }) => number ?? 0)) + 1;

/** Returns all rows, sorted by number. Unnumbered rows get the next numbers, oldest first. */
export async function numberedRows(storage: HistoryStorage): Promise<NumberedHistory[]> {
  const rows = (await storage.rows()).toSorted((a, b) => a.kept - b.kept);
  let next = nextNumber(rows);
  return rows
    .map((row) => ({ ...row, number: row.number ?? next++ }))
    .toSorted((a, b) => a.number - b.number);
}

/** Like `numberedRows`, but also stores the new numbers so that later changes cannot renumber the rows. */
export async function storeNumbers(storage: HistoryStorage): Promise<NumberedHistory[]> {
  const missing = (await storage.rows()).filter(({ number }) => number === undefined);
  const rows = await numberedRows(storage);
  for (const row of rows) if (missing.some(({ key }) => key === row.key)) await storage.put(row);
  return rows;
}

/** Stores a history up to the end of `recording`. */
export async function putRecording(
  storage: HistoryStorage,
  { hash: _outdated, ...row }: NumberedHistory,
  recording: Recording,
  hash: string | null,
): Promise<NumberedHistory> {
  const { commands, end } = recording;
  const segment =
    row.parent === undefined ? recording : { commands: commands.slice(row.parent.commands), end };
  const stored = {
    ...row,
    kind: 'earlier' as const,
    commands: commands.length,
    until: end?.at ?? 0,
    ...(hash !== null && { hash }),
  };
  await storage.put(stored, JSON.stringify(segment));
  return stored;
}

/** The stored text of one history, with only the commands that it does not inherit. */
type Segment = { readonly commands: readonly TimedCommand[] };

async function readSegment(storage: HistoryStorage, key: string): Promise<Segment | null> {
  try {
    const segment = JSON.parse((await storage.text(key)) ?? '') as Partial<Segment> | null;
    return Array.isArray(segment?.commands) ? (segment as Segment) : null;
  } catch {
    return null;
  }
}

/** Prepends a parent's shared commands to its child's, and fills in any other fields from the parent. */
const joined = (parent: Segment, shared: number, child: Segment): Segment => ({
  ...parent,
  ...child,
  commands: [...parent.commands.slice(0, Math.max(0, shared)), ...child.commands],
});

/** Reassembles a history's full recording, and validates it like an imported one. */
export async function recordingOn(
  storage: HistoryStorage,
  key: string,
): Promise<Read<{ readonly recording: Recording }>> {
  const rows = new Map((await storage.rows()).map((row) => [row.key, row]));
  let parent = rows.get(key)?.parent;
  let assembled = await readSegment(storage, key);
  while (parent !== undefined && assembled !== null) {
    const row = rows.get(parent.key);
    // Remove each visited row, so that a cycle in damaged data cannot cause an infinite loop.
    rows.delete(parent.key);
    const segment = row === undefined ? null : await readSegment(storage, row.key);
    const inherited = row?.parent?.commands ?? 0;
    assembled = segment === null ? null : joined(segment, parent.commands - inherited, assembled);
    parent = row?.parent && { key: row.parent.key, commands: Math.min(inherited, parent.commands) };
  }
  return assembled === null
    ? refuse(t('Its stored commands cannot be read.'), 'damaged-data')
    : readRecording(assembled);
}

/** Deletes a history, after copying its commands into the branches that inherit them. */
export async function removeFrom(storage: HistoryStorage, key: string): Promise<void> {
  const rows = await storeNumbers(storage);
  const grandparent = rows.find((row) => row.key === key)?.parent;
  const removed = await readSegment(storage, key);
  for (const { parent, ...child } of rows) {
    const segment = parent?.key === key ? await readSegment(storage, child.key) : null;
    if (parent === undefined || segment === null || removed === null) continue;
    const text = JSON.stringify(
      joined(removed, parent.commands - (grandparent?.commands ?? 0), segment),
    );
    const next = grandparent && {
      key: grandparent.key,
      commands: Math.min(grandparent.commands, parent.commands),
    };
    await storage.put({ ...child, ...(next && { parent: next }) }, text);
  }
  await storage.delete(key);
}
