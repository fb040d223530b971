// Bundles the consumers of the event journal in the simulation thread: the lab (which tracks cluster state), the activity
// tracker and the invariant checkers. Each running history has its own set.

import type { LabCore } from '../../lab/core/lab-core.ts';
import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { JournalReaders } from '../storage/checkpoints.ts';
import { Activity } from './activity.ts';
import type { Judging } from './judging.ts';
import type { Savepoints } from './savepoints.ts';

/** The readers' state, as saved in a checkpoint. */
export interface ReadersState {
  readonly lab: ReturnType<LabCore['save']>;
  /** The virtual time at which the last in-flight message or write completes. */
  readonly underWay: Micros;
  readonly judging: ReturnType<Judging['save']>;
}

export class Readers implements JournalReaders<ReadersState> {
  readonly lab: LabCore;
  /** Tracks whether any message or disk write is in flight. */
  readonly underWay = new Activity();
  readonly judging: Judging;
  readonly savepoints: Savepoints;

  constructor(lab: LabCore, savepoints: Savepoints, judging: Judging) {
    this.lab = lab;
    this.savepoints = savepoints;
    this.judging = judging;
  }

  /** Passes records to every reader. Returns true if they violate an invariant. */
  take(records: readonly JournalRecord[]): boolean {
    const { lab, underWay, judging } = this;
    lab.take(records);
    for (const record of records) underWay.add(record);
    return judging.take(records, () => lab.journal.since(0));
  }

  /** Saves the readers' state. The cluster state, which is the bulk of it, shares unchanged parts with other savepoints. */
  save(): ReadersState {
    return {
      lab: { ...this.lab.save(), world: keepWorld(this.lab.world) },
      underWay: this.underWay.save(),
      judging: structuredClone(this.judging.save()),
    };
  }

  load(state: ReadersState): void {
    this.lab.load(state.lab);
    // Make the loaded state copy-on-write, so that later changes do not modify the savepoint.
    keepWorld(this.lab.world);
    this.underWay.load(state.underWay);
    this.judging.load(structuredClone(state.judging));
  }
}
