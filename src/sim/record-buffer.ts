// Holds journal records together with their total weight, for whoever keeps only the newest. A few records carry large
// values or whole snapshots, so a limit on their count would not limit their memory.

import { sizeOf } from '../base/size.ts';
import type { JournalRecord, LoomEvent } from './record.ts';

const KIB = 1024;

/** Whether an event is known to be small. These are most of a journal, and measuring them would slow down every run. */
function isSmall(event: LoomEvent): boolean {
  switch (event.type) {
    case 'network/delivered':
    case 'disk/write-started':
    case 'disk/durable':
    case 'raft/timeout-set':
    case 'raft/progress-changed':
    case 'raft/committed':
    case 'raft/persisted':
    case 'raftstore/persisted':
    case 'raftstore/applied':
      return true;
    case 'network/sent': {
      if (event.message.type !== 'raft') return false;
      const { msgType, entries } = event.message.message;
      return msgType !== 'MsgSnapshot' && entries.length === 0;
    }
    default:
      return false;
  }
}

/** A record's size in KiB, rounded up. An ordinary record therefore weighs 1. */
export const weightOf = ({ event }: JournalRecord): number =>
  isSmall(event) ? 1 : Math.ceil(sizeOf(event) / KIB);

export class RecordBuffer {
  #records: JournalRecord[] = [];
  /** The weights above 1, by record number. */
  readonly #heavy = new Map<number, number>();
  #weight = 0;

  /** The records, oldest first. The array grows in place, and is replaced when records are dropped. */
  get records(): readonly JournalRecord[] {
    return this.#records;
  }

  get weight(): number {
    return this.#weight;
  }

  push(record: JournalRecord, weight: number): void {
    this.#records.push(record);
    this.#weight += weight;
    if (weight > 1) this.#heavy.set(record.n, weight);
  }

  /** Removes and returns the oldest records, until they weigh `weight`. It copies all the others, so call it seldom. */
  drop(weight: number): JournalRecord[] {
    const rest = Math.max(0, this.#weight - weight);
    let count = 0;
    while (this.#weight > rest) {
      const { n } = this.#records[count++]!;
      this.#weight -= this.#heavy.get(n) ?? 1;
      this.#heavy.delete(n);
    }
    const dropped = this.#records.slice(0, count);
    this.#records = this.#records.slice(count);
    return dropped;
  }

  /** Returns a new buffer with the records whose number is below `end`. */
  before(end: number): RecordBuffer {
    const earlier = new RecordBuffer();
    for (const record of this.#records)
      if (record.n < end) earlier.push(record, this.#heavy.get(record.n) ?? 1);
    return earlier;
  }
}
