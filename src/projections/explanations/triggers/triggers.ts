// Links each line of the event list to the line that triggered it and to the lines that it triggered. Each record names
// its trigger in `cause`. Records without a line, such as a message's arrival, are followed through.

import { countWhile } from '../../../base/sorted.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { sameId } from '../../../sim/record-id.ts';
import { ownCause } from '../../topics/journal/turns.ts';
import type { Line } from '../../topics/wording/line.ts';
import type { RecordNumbers } from './record-numbers.ts';

export interface EventIndex {
  /** Sorted by record number. */
  readonly lines: readonly Line[];
  /** The retained part of the journal, without gaps. */
  readonly kept: readonly JournalRecord[];
  readonly numbers: RecordNumbers;
}

/** A search ends after this many steps back, records ahead, or lines found. */
const STEPS = 24;
const AHEAD = 6000;
const MOST = 24;
/** The maximum distance between records of the same input that a search considers. */
const SIBLINGS = 40;

const recordOf = (kept: EventIndex['kept'], n: number): JournalRecord | undefined =>
  kept[n - (kept[0]?.n ?? 0)];

/** The number of the record that triggered this one, or null if there is none or it has been dropped. */
export function causeNumber({ kept, numbers }: EventIndex, record: JournalRecord): number | null {
  const cause = ownCause(record, (n) => recordOf(kept, n));
  return cause && numbers.of(cause);
}

/** The line that describes a record, or null if there is none. */
export function lineOfRecord(lines: readonly Line[], n: number): Line | null {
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
function ownerOf({ lines, kept }: EventIndex, record: JournalRecord): Line | null {
  const own = lineOfRecord(lines, record.n);
  if (own !== null || record.cause === null) return own;
  const told: Line[] = [];
  for (const step of [-1, 1])
    for (let away = 1; away <= SIBLINGS; away++) {
      const other = recordOf(kept, record.n + step * away);
      if (other?.at !== record.at) break;
      const line = areSiblings(kept, other, record) ? lineOfRecord(lines, other.n) : null;
      if (line !== null) told.push(line);
    }
  const last = told.toSorted((a, b) => a.n - b.n);
  // A message sent after a vote or an election belongs to that event, whatever else the same input caused.
  return last.findLast(({ family }) => family === 'elections') ?? last.at(-1) ?? null;
}

/** The lines of one input form a chain, so this finds the previous one. */
function previousOf({ lines, kept }: EventIndex, line: Line, record: JournalRecord): Line | null {
  for (let n = line.n - 1; n >= line.n - SIBLINGS; n--) {
    const previous = recordOf(kept, n);
    if (previous?.at !== record.at) return null;
    if (!areSiblings(kept, previous, record)) continue;
    const before = lineOfRecord(lines, n);
    if (before !== null && before !== line) return before;
  }
  return null;
}

/** The line that triggered this one, or null if the trigger has no line or is no longer kept. */
export function triggerOf(told: EventIndex, line: Line): Line | null {
  const { kept } = told;
  let record = recordOf(kept, line.n);
  const previous = record === undefined ? null : previousOf(told, line, record);
  if (previous !== null) return previous;
  for (let step = 0; step < STEPS && record?.cause; step++) {
    const n = causeNumber(told, record);
    record = n === null ? undefined : recordOf(kept, n);
    const owner = record === undefined ? null : ownerOf(told, record);
    if (owner !== null && owner !== line) return owner;
  }
  return null;
}

/** The lines that this one triggered directly, in order. */
export function triggeredBy(told: EventIndex, line: Line): Line[] {
  const { kept } = told;
  const own = recordOf(kept, line.n);
  if (own === undefined) return [];
  const reached = new Set([line.n]);
  const found = new Map<string, Line>();
  const from = Math.max(0, line.n - SIBLINGS - (kept[0]?.n ?? 0));
  for (const record of kept.slice(from, from + AHEAD)) {
    const cause = causeNumber(told, record);
    const follows = cause !== null && reached.has(cause);
    if (!follows && !areSiblings(kept, record, own)) continue;
    const owner = ownerOf(told, record);
    if (owner === line || (follows && owner === null)) reached.add(record.n);
    // Only an input's first line follows directly. Its other lines follow from that one.
    const input = `${record.id.node} ${cause}`;
    if (owner !== null && owner.n > line.n && !found.has(input)) found.set(input, owner);
    if (found.size === MOST) break;
  }
  return [...found.values()].toSorted((a, b) => a.n - b.n);
}
