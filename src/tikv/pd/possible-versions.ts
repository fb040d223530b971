// The highest version that each Region may have reached. PD takes part in every split and merge beforehand, so it knows
// this even if the stores die before they report the result. An unsafe recovery raises the version above it.

import type { RegionId } from '../ids.ts';
import { afterCommit, afterPrepare, afterRollback } from '../raftstore/merge.ts';
import type { Region } from '../raftstore/region.ts';
import type { MergeStep } from './operator.ts';

export type PossibleVersions = Record<RegionId, number>;

/** The Region has this version, or may get it by splitting `splits` times. */
export function noteVersion(versions: PossibleVersions, { id, epoch }: Region, splits = 0): void {
  versions[id] = Math.max(versions[id] ?? 0, epoch.version + splits);
}

/** A merge raises the target's version if it commits, and the source's if it is rolled back. */
export function noteMerge(versions: PossibleVersions, { from, to }: MergeStep): void {
  const frozen = afterPrepare(from);
  noteVersion(versions, afterCommit(to, frozen));
  noteVersion(versions, afterRollback(frozen));
}
