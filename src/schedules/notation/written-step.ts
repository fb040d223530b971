// Defines a schedule's step as its text has it. The answers on paper are about these steps, which say more than a run
// can use: a textbook's locks and unlocks, and the version that a read names.

import type { Bytes } from '../../base/bytes.ts';
import type { ScheduleStep } from './schedule.ts';

/** A textbook's step that only takes or releases a lock. Loom's own `l1(x)` is not one, because it also reads. */
export type LockUse = 'shared' | 'exclusive' | 'unlock';

export interface WrittenStep {
  readonly step: ScheduleStep;
  /** How answers quote the step, such as `w1(x)`, `r2(x0)` or `sl1(x)`. */
  readonly name: string;
  readonly lock?: LockUse;
  /** The name with a version number that the text has for the step's key. */
  readonly versionName?: Bytes;
  /** For a read that names a version, the index of the step that wrote it, or −1 for the start value. */
  readonly version?: number;
  /** Whether this is a commit that the text leaves out. */
  readonly isImplied?: true;
}
