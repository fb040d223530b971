// Links each line of the event list to the line that triggered it and to the lines that it triggered. Each record names
// its trigger in `cause`. Records without a line, such as a message's arrival, are followed through.

import { countWhile } from '../../../base/sorted.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { sameId } from '../../../sim/record-id.ts';
import { ownCause } from '../../topics/journal/queue-turns.ts';
import type { ListLine } from '../../topics/wording/line.ts';
import type { RecordNumbers } from './record-numbers.ts';

export interface EventIndex {
  /** Sorted by record number. */
  readonly lines: readonly ListLine[];
  /** The retained part of the journal, without gaps. */
  readonly kept: readonly JournalRecord[];
  readonly numbers: RecordNumbers;
}

/** A search ends after this many steps back, records ahead, or lines found. */
const MAX_STEPS = 24;
const MAX_RECORDS = 6000;
const MAX_LINES = 24;
/** The maximum distance between records of the same input that a search considers. */
const MAX_SIBLINGS = 40;

const recordOf = (kept: EventIndex['kept'], n: number): JournalRecord | undefined =>
  kept[n - (kept[0]?.n ?? 0)];

/** The number of the record that triggered this one, or null if there is none or it has been dropped. */
export function causeNumber({ kept, numbers }: EventIndex, record: JournalRecord): number | null {
  const cause = ownCause(record, (n) => recordOf(kept, n));
  return cause && numbers.of(cause);
}

/** The line that describes a record, or null if there is none. */
export function lineOfRecord(lines: readonly ListLine[], n: number): ListLine | null {
  const line = lines[countWhile(lines, (each) => each.n <= n) - 1];
  if (line === undefined) return null;
  // A heartbeat line's range also contains unrelated records.
  return line.n === n || (line.glyph !== 'heartbeats' && line.lastN >= n) ? line : null;
}

function areSiblings(kept: EventIndex['kept'], a: JournalRecord, b: JournalRecord): boolean {
  if (a.id.node !== b.id.node) return false;
  const [one, other] = [a, b].map((record) => ownCause(record, (n) => recordOf(kept, n)));
  return !!one && !!other && sameId(one, other);
}

/**
 * The line that a record belongs to: its own, or one that its node produced for the same input, such as the vote that a
 * response carries.
 */
function ownerOf({ lines, kept }: EventIndex, record: JournalRecord): ListLine | null {
  const own = lineOfRecord(lines, record.n);
  if (own !== null || record.cause === null) return own;
  const events: ListLine[] = [];
  for (const step of [-1, 1])
    for (let away = 1; away <= MAX_SIBLINGS; away++) {
      const other = recordOf(kept, record.n + step * away);
      if (other?.at !== record.at) break;
      const line = areSiblings(kept, other, record) ? lineOfRecord(lines, other.n) : null;
      if (line !== null) events.push(line);
    }
  const last = events.toSorted((a, b) => a.n - b.n);
  // A message sent after a vote or an election belongs to that event, whatever else the same input caused.
  return last.findLast(({ family }) => family === 'elections') ?? last.at(-1) ?? null;
}

/** The lines of one input form a chain, so this finds the previous one. */
function previousOf(
  { lines, kept }: EventIndex,
  line: ListLine,
  record: JournalRecord,
): ListLine | null {
  for (let n = line.n - 1; n >= line.n - MAX_SIBLINGS; n--) {
    const previous = recordOf(kept, n);
    if (previous?.at !== record.at) return null;
    if (!areSiblings(kept, previous, record)) continue;
    const before = lineOfRecord(lines, n);
    if (before !== null && before !== line) return before;
  }
  return null;
}

/** The line that triggered this one, or null if the trigger has no line or is no longer kept. */
export function triggerOf(events: EventIndex, line: ListLine): ListLine | null {
  const { kept } = events;
  let record = recordOf(kept, line.n);
  const previous = record === undefined ? null : previousOf(events, line, record);
  if (previous !== null) return previous;
  for (let step = 0; step < MAX_STEPS && record?.cause; step++) {
    const n = causeNumber(events, record);
    record = n === null ? undefined : recordOf(kept, n);
    const owner = record === undefined ? null : ownerOf(events, record);
    if (owner !== null && owner !== line) return owner;
  }
  return null;
}

/** The lines that this one triggered directly, in order. */
export function triggeredBy(events: EventIndex, line: ListLine): ListLine[] {
  const { kept } = events;
  const own = recordOf(kept, line.n);
  if (own === undefined) return [];
  const reached = new Set([line.n]);
  const found = new Map<string, ListLine>();
  const from = Math.max(0, line.n - MAX_SIBLINGS - (kept[0]?.n ?? 0));
  for (const record of kept.slice(from, from + MAX_RECORDS)) {
    const cause = causeNumber(events, record);
    const follows = cause !== null && reached.has(cause);
    if (!follows && !areSiblings(kept, record, own)) continue;
    const owner = ownerOf(events, record);
    if (owner === line || (follows && owner === null)) reached.add(record.n);
    // Only an input's first line follows directly. Its other lines follow from that one.
    const input = `${record.id.node} ${cause}`;
    if (owner !== null && owner.n > line.n && !found.has(input)) found.set(input, owner);
    if (found.size === MAX_LINES) break;
  }
  return [...found.values()].toSorted((a, b) => a.n - b.n);
}
