// Looks up records for a trace or a tree of causes. Each search starts at a place in the journal, so it stays short in a long history.

import { countWhile } from '../../../base/sorted.ts';
import type { Command } from '../../../sim/command.ts';
import type { Violation } from '../../../sim/judges/judge.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { sameId, type RecordId } from '../../../sim/record-id.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import type { EventType as Type, RecordOf } from '../../../sim/judges/record-of.ts';

export type { RecordOf };

/** The records that are kept, by type, oldest first. */
interface Records {
  ofType(type: string): readonly JournalRecord[];
  /** The record at this place in the journal, or null if it is not kept. */
  numbered(n: number): JournalRecord | null;
  /** From this place on, no record of any type is missing. */
  readonly wholeFrom: number;
}

/** The moment that a question is about: its state, and the records that led to it. */
export interface Asked {
  readonly world: World;
  readonly records: Records;
  /** The moment itself, if it is later than the world's last record. A wait has grown up to it. */
  readonly now?: Micros;
  /** The edition that the cluster runs. The default is the newest. */
  readonly edition?: number;
  /** The edition that its history began with. The default is `edition`. */
  readonly firstEdition?: number;
  /** What the judges have found, if the reader knows it. */
  readonly violations?: readonly Violation[];
}

/** The same question, with a world whose time is the moment itself. */
export const atNow = (asked: Asked): Asked =>
  asked.now === undefined ? asked : { ...asked, world: { ...asked.world, at: asked.now } };

/** A store's replica of a Region. */
export interface Member {
  readonly store: NodeId;
  readonly region: RegionId;
}

export const isOf =
  ({ store, region }: Member) =>
  ({ id, event }: { id: { node: NodeId }; event: { region: RegionId } }): boolean =>
    id.node === store && event.region === region;

/** Passes the records whose events have these values. With a `node`, only its own. */
export function having<const Fields extends object>(fields: Fields, node?: NodeId) {
  const names = Object.keys(fields) as (keyof Fields)[];
  return ({ id, event }: { id: RecordId; event: Record<keyof Fields, unknown> }): boolean =>
    (node ?? id.node) === id.node && names.every((name) => event[name] === fields[name]);
}

type Test<T extends Type> = (record: RecordOf<T>) => boolean;

/** A stretch of time, with both ends. */
export interface Span {
  readonly from: Micros;
  readonly to: Micros;
}

export const instantAt = (at: Micros): Span => ({ from: at, to: at });

export const present = ({ world }: Asked): Span => instantAt(world.at);

/** Either a record, and then what came before it, or an instant, and then what came up to it. */
export type Limit = JournalRecord | Micros;

const listOf = <T extends Type>({ records }: Asked, type: T): readonly RecordOf<T>[] =>
  records.ofType(type) as readonly RecordOf<T>[];

const countTo = (list: readonly JournalRecord[], limit: Limit): number =>
  countWhile(list, ({ n, at }) => (typeof limit === 'number' ? at <= limit : n < limit.n));

export function last<T extends Type>(
  asked: Asked,
  type: T,
  limit: Limit,
  test: Test<T> = () => true,
): RecordOf<T> | null {
  const list = listOf(asked, type);
  for (let i = countTo(list, limit) - 1; i >= 0; i--) if (test(list[i]!)) return list[i]!;
  return null;
}

/** The first such record after this one, up to the moment of the question. */
export function next<T extends Type>(
  asked: Asked,
  type: T,
  after: JournalRecord,
  test: Test<T>,
): RecordOf<T> | null {
  const list = listOf(asked, type);
  const end = countTo(list, asked.world.at);
  for (let i = countWhile(list, ({ n }) => n <= after.n); i < end; i++)
    if (test(list[i]!)) return list[i]!;
  return null;
}

export const newest = <T extends Type>(asked: Asked, type: T, test: Test<T>): RecordOf<T> | null =>
  last(asked, type, asked.world.at, test);

export function during<T extends Type>(
  asked: Asked,
  type: T,
  { from, to }: Span,
  test: Test<T> = () => true,
): RecordOf<T>[] {
  const list = listOf(asked, type);
  return list.slice(countTo(list, from - 1), countTo(list, to)).filter(test);
}

/** The records in which a node died during this time, oldest first. */
export const deathsIn = (asked: Asked, node: NodeId, span: Span): JournalRecord[] =>
  (['node/killed', 'node/destroyed', 'node/panicked'] as const)
    .flatMap((type) => during(asked, type, span, ({ event }) => event.node === node))
    .toSorted((a, b) => a.n - b.n);

/** The record of this type with that id. One node's ids ascend, so the search ends as soon as it has passed the id. */
export function withId<T extends Type>(
  asked: Asked,
  type: T,
  limit: Limit,
  id: RecordId | null,
): RecordOf<T> | null {
  if (id === null) return null;
  const found = last(asked, type, limit, (each) => each.id.node === id.node && each.id.n <= id.n);
  return found !== null && sameId(found.id, id) ? found : null;
}

export const lastCommand = (
  asked: Asked,
  limit: Limit,
  test: (command: Command) => boolean,
): RecordOf<'command/given'> | null =>
  last(asked, 'command/given', limit, ({ event }) => test(event.command));

/** The latest of some records. */
export const latest = <R extends JournalRecord>(records: readonly (R | null)[]): R | null =>
  records.reduce((a, b) => (b !== null && (a === null || b.n > a.n) ? b : a), null);

/** For a reader that keeps the journal as one list. */
export function recordsOf(kept: readonly JournalRecord[]): Records {
  const byType = new Map<string, JournalRecord[]>();
  for (const record of kept) {
    const list = byType.get(record.event.type);
    if (list === undefined) byType.set(record.event.type, [record]);
    else list.push(record);
  }
  return {
    ofType: (type) => byType.get(type) ?? [],
    numbered: (n) => kept[n - (kept[0]?.n ?? 0)] ?? null,
    wholeFrom: kept[0]?.n ?? 0,
  };
}
