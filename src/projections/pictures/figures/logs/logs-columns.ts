// Chooses the columns of the Logs figure, and what each replica has in them. The most informative entries get their own
// column, and the entries between them share one.

import { isAlive } from '../../../topics/cluster/selectors.ts';
import { raftFlightsOf } from '../../../state/flights.ts';
import { outcomesAt, type EntryOutcome, type RegionLogs } from './entry-outcome.ts';
import { isSameEntry, rememberedAt, type FigureEntry, type ReplicaLog } from './replica-logs.ts';

export type LogsCell =
  /** One entry. It is `gone` if it was only in memory during a power cut, and `wiped` if its disk was destroyed. */
  | {
      readonly kind: 'disk' | 'memory' | 'gone' | 'wiped' | 'lost' | 'coming' | 'held';
      readonly entry: FigureEntry;
    }
  /** Several entries share the column. `term` is null if their terms differ. */
  | { readonly kind: 'several'; readonly count: number; readonly term: number | null }
  | { readonly kind: 'compacted' };

export interface LogsColumn {
  readonly from: number;
  readonly to: number;
  /** One cell for each row. */
  readonly cells: readonly (LogsCell | null)[];
  /** The entry's outcome, or null if several entries share the column. */
  readonly outcome: EntryOutcome | null;
}

export interface ColumnOptions {
  /** The earliest index that any log can have. */
  readonly start: number;
  readonly end: number;
  /** The index of an entry that must get its own column. */
  readonly focus: number | null;
  readonly lost: FigureEntry | null;
}

/** The indexes at which a column begins, most informative first. */
function columnStarts(
  { logs }: RegionLogs,
  { start, end, focus }: ColumnOptions,
  maxColumns: number,
): number[] {
  const kept = logs.filter(({ last }) => last > 0);
  const shortest = Math.max(start, Math.min(end, ...kept.map(({ last }) => last)));
  const compacted = Math.max(start, ...kept.map(({ first }) => first));
  const oldest = Math.max(start, Math.min(end, ...kept.map(({ first }) => first)));
  const newest = Array.from({ length: maxColumns }, (_, i) => end - i).filter(
    (index) => index >= oldest,
  );
  return [
    ...(focus === null ? [] : [focus, focus + 1]),
    shortest,
    shortest + 1,
    ...(compacted > shortest ? [compacted] : []),
    ...newest,
    // One column represents everything that all logs have compacted.
    ...(oldest > start && oldest <= shortest ? [start] : []),
  ].filter((index) => index >= start && index <= end);
}

function inFlightCell(
  { world, region }: RegionLogs,
  log: ReplicaLog,
  index: number,
): LogsCell | null {
  for (const { to, from, message, doomed, heldAt } of raftFlightsOf(world, region)) {
    if (to !== log.store || doomed !== null || message.type !== 'raft') continue;
    // Skip a held message from a dead store, because it would only be a distraction.
    if (message.message.msgType !== 'MsgAppend' || (heldAt !== null && !isAlive(world, from)))
      continue;
    const sent = message.message.entries.find((each) => each.index === index);
    const sender = world.replicas[from]?.[region];
    const entry = sender === undefined ? null : rememberedAt({ ...log, replica: sender }, index);
    if (entry !== null && entry.term === sent?.term)
      return { kind: heldAt === null ? 'coming' : 'held', entry };
  }
  return null;
}

function cellAt(
  group: RegionLogs,
  log: ReplicaLog,
  index: number,
  lost: FigureEntry | null,
): LogsCell | null {
  if (index < log.first) return { kind: 'compacted' };
  const entry = rememberedAt(log, index);
  if (entry === null) return log.isDestroyed ? null : inFlightCell(group, log, index);
  if (log.isDestroyed) return { kind: isSameEntry(entry, lost) ? 'lost' : 'wiped', entry };
  if (index > log.last) return { kind: 'gone', entry };
  return { kind: index > log.lastOnDisk ? 'memory' : 'disk', entry };
}

function sharedCell(log: ReplicaLog, from: number, to: number): LogsCell | null {
  if (to < log.first) return { kind: 'compacted' };
  const first = Math.max(from, log.first);
  const last = Math.min(to, log.last);
  if (last < first) return null;
  const [a, b] = [first, last].map((index) => rememberedAt(log, index)?.term ?? null);
  return { kind: 'several', count: last - first + 1, term: a === b ? (a ?? null) : null };
}

/** Builds the columns. Only the logs in `rows` get cells, but each entry's outcome depends on the whole Raft group. */
export function logColumnsOf(
  group: RegionLogs,
  rows: readonly ReplicaLog[],
  options: ColumnOptions,
  maxColumns: number,
): LogsColumn[] {
  const ranked = [...new Set(columnStarts(group, options, maxColumns))];
  const starts = ranked.slice(0, maxColumns).toSorted((a, b) => a - b);
  return starts.map((from, i) => {
    const to = (starts[i + 1] ?? options.end + 1) - 1;
    const cells = rows.map((log) =>
      from === to ? cellAt(group, log, from, options.lost) : sharedCell(log, from, to),
    );
    return { from, to, cells, outcome: from === to ? (outcomesAt(group, from)[0] ?? null) : null };
  });
}
