// Links each line of the event list to the line that triggered it and to the lines that it triggered. The links follow
// each journal record's `cause`, passing through records that have no line, such as a message's arrival.

import { countWhile } from '../../../base/sorted.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { sameId } from '../../../sim/record-id.ts';
import { actualCause } from '../../topics/journal/queue-turns.ts';
import type { ListLine } from '../../topics/wording/line.ts';
import type { RecordNumbers } from './record-numbers.ts';

export interface EventIndex {
  /** The event list's lines, sorted by record number. */
  readonly lines: readonly ListLine[];
  /** The retained part of the journal, without gaps. */
  readonly kept: readonly JournalRecord[];
  readonly numbers: RecordNumbers;
}

/** Search limits: the number of causes to follow backward, records to scan forward, and lines to return. */
const MAX_STEPS = 24;
const MAX_RECORDS = 6000;
const MAX_LINES = 24;
/** How far to search in each direction for sibling records, which one node wrote while handling the same input. */
const MAX_SIBLINGS = 40;

const recordOf = (kept: EventIndex['kept'], n: number): JournalRecord | undefined =>
  kept[n - (kept[0]?.n ?? 0)];

/** The number of the record that triggered this one, or null if there is none or it has been dropped. */
export function causeNumber({ kept, numbers }: EventIndex, record: JournalRecord): number | null {
  const cause = actualCause(record, (n) => recordOf(kept, n));
  return cause && numbers.of(cause);
}

/** The line that describes a record, or null if there is none. */
export function lineOfRecord(lines: readonly ListLine[], n: number): ListLine | null {
  const line = lines[countWhile(lines, (each) => each.n <= n) - 1];
  if (line === undefined) return null;
  // Ignore the record range of a heartbeat line, because unrelated records fall inside it.
  return line.n === n || (line.glyph !== 'heartbeats' && line.lastN >= n) ? line : null;
}

function areSiblings(kept: EventIndex['kept'], a: JournalRecord, b: JournalRecord): boolean {
  if (a.id.node !== b.id.node) return false;
  const causeOfA = actualCause(a, (n) => recordOf(kept, n));
  const causeOfB = actualCause(b, (n) => recordOf(kept, n));
  return !!causeOfA && !!causeOfB && sameId(causeOfA, causeOfB);
}

/**
 * Returns the record's line. If it has none, returns a line that the same node produced while handling the same input.
 * For example, a vote response maps to the vote.
 */
function nearestLineOf({ lines, kept }: EventIndex, record: JournalRecord): ListLine | null {
  const own = lineOfRecord(lines, record.n);
  if (own !== null || record.cause === null) return own;
  const siblingLines: ListLine[] = [];
  for (const step of [-1, 1])
    for (let offset = 1; offset <= MAX_SIBLINGS; offset++) {
      const other = recordOf(kept, record.n + step * offset);
      if (other?.at !== record.at) break;
      const line = areSiblings(kept, other, record) ? lineOfRecord(lines, other.n) : null;
      if (line !== null) siblingLines.push(line);
    }
  const sorted = siblingLines.toSorted((a, b) => a.n - b.n);
  // Prefer an election line, because a message sent after a vote or an election is a result of that event.
  return sorted.findLast(({ family }) => family === 'elections') ?? sorted.at(-1) ?? null;
}

/** Returns the previous line that the same node produced for the same input, which counts as this line's trigger. */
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
    const owner = record === undefined ? null : nearestLineOf(events, record);
    if (owner !== null && owner !== line) return owner;
  }
  return null;
}

/** The lines that this one triggered directly, in order. */
export function triggeredBy(events: EventIndex, line: ListLine): ListLine[] {
  const { kept } = events;
  const lineRecord = recordOf(kept, line.n);
  if (lineRecord === undefined) return [];
  const reached = new Set([line.n]);
  const found = new Map<string, ListLine>();
  const from = Math.max(0, line.n - MAX_SIBLINGS - (kept[0]?.n ?? 0));
  for (const record of kept.slice(from, from + MAX_RECORDS)) {
    const cause = causeNumber(events, record);
    const follows = cause !== null && reached.has(cause);
    if (!follows && !areSiblings(kept, record, lineRecord)) continue;
    const owner = nearestLineOf(events, record);
    if (owner === line || (follows && owner === null)) reached.add(record.n);
    // If a node produced several lines for one input, list only the first, which counts as the trigger of the rest.
    const input = `${record.id.node} ${cause}`;
    if (owner !== null && owner.n > line.n && !found.has(input)) found.set(input, owner);
    if (found.size === MAX_LINES) break;
  }
  return [...found.values()].toSorted((a, b) => a.n - b.n);
}
