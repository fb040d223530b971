// Collects the first few event list lines that a command caused, directly or indirectly. Each journal record is
// examined once as it arrives, and the search stops after a few lines or a time limit.

import type { Micros } from '../../../tikv/ids.ts';
import { causeNumber, lineOfRecord, type EventIndex } from './triggers.ts';
import type { ListLine } from '../../topics/wording/line.ts';

/** The maximum number of lines to collect, besides the command's own. */
const MAX_LINES = 3;
/** The search stops after this many records, or this much virtual time after the command. */
const MAX_RECORDS = 6000;
const MAX_TIME: Micros = 10_000_000;

export class Consequences {
  /** The line for the command itself or for the client request that it started, or null if there is none. */
  commandLine: ListLine | null = null;
  /** The lines that followed from the command, oldest first. */
  readonly lines: ListLine[] = [];
  /** Whether the search has ended. */
  done = false;
  readonly #first: number;
  #next: number;
  #startedAt: Micros | null = null;
  /** The numbers of the command's record and of the records found to follow from it. */
  readonly #reached = new Set<number>();

  /** `n` is the number of the `command/given` record. */
  constructor(n: number) {
    this.#first = n;
    this.#next = n;
  }

  /** Scans the records that arrived since the last call, and returns true if it found a line. */
  scan(index: EventIndex): boolean {
    const { kept } = index;
    const before = this.lines.length + (this.commandLine === null ? 0 : 1);
    const first = kept[0]?.n ?? 0;
    if (this.#next < first) this.done = true;
    while (!this.done) {
      const record = kept[this.#next - first];
      if (record === undefined) break;
      this.#next += 1;
      this.#startedAt ??= record.at;
      const cause = causeNumber(index, record);
      const follows = cause !== null && this.#reached.has(cause);
      if (follows || record.n === this.#first) this.#collect(index, record.n);
      const late = record.at - this.#startedAt > MAX_TIME || this.#next - this.#first > MAX_RECORDS;
      if (late || this.lines.length === MAX_LINES) this.done = true;
    }
    return this.lines.length + (this.commandLine === null ? 0 : 1) > before;
  }

  #collect({ lines, kept }: EventIndex, n: number): void {
    this.#reached.add(n);
    const line = lineOfRecord(lines, n);
    // Ignore heartbeat lines, because they summarize messages that have other causes too.
    if (line === null || line.glyph === 'heartbeats' || line.glyph === 'overdue') return;
    const { event } = kept[n - (kept[0]?.n ?? 0)] ?? {};
    const isOwn = event?.type === 'command/given' || event?.type === 'client/op-started';
    if (isOwn && this.commandLine === null && this.lines.length === 0) this.commandLine = line;
    else if (this.lines.at(-1) !== line) this.lines.push(line);
  }
}
