// Everything that reads the journal in the conductor's thread. Each history that runs has its own.

import type { Lab } from '../../lab/lab.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { JournalReaders } from '../storage/checkpoints.ts';
import { Activity } from './activity.ts';
import { Judging } from './judging.ts';
import type { Savepoints } from './savepoints.ts';

/** What the readers know, in a checkpoint. */
export interface Known {
  readonly lab: ReturnType<Lab['save']>;
  readonly underWay: Micros;
  readonly judging: ReturnType<Judging['save']>;
}

export class Readers implements JournalReaders<Known> {
  readonly lab: Lab;
  readonly underWay = new Activity();
  readonly judging = new Judging();
  readonly savepoints: Savepoints;

  constructor(lab: Lab, savepoints: Savepoints) {
    this.lab = lab;
    this.savepoints = savepoints;
  }

  /** True if these records violate an invariant. */
  take(records: readonly JournalRecord[]): boolean {
    const { lab, underWay, judging } = this;
    lab.take(records);
    for (const record of records) underWay.add(record);
    return judging.take(records, () => lab.journal.since(0));
  }

  save(): Known {
    return { lab: this.lab.save(), underWay: this.underWay.save(), judging: this.judging.save() };
  }

  load(known: Known): void {
    this.lab.load(known.lab);
    this.underWay.load(known.underWay);
    this.judging.load(known.judging);
  }
}
