// Tracks the highest version that each Region may have reached. Every split and merge goes through PD first, so PD knows
// this even if the stores die before reporting the result. An unsafe recovery gives the Region an even higher version.

import type { RegionId } from '../ids.ts';
import { afterCommit, afterPrepare, afterRollback } from '../raftstore/merge.ts';
import type { Region } from '../raftstore/region.ts';
import type { MergeStep } from './operator.ts';

export type PossibleVersions = Record<RegionId, number>;

/** Records the highest version that the Region can have after `splits` more splits. */
export function noteVersion(versions: PossibleVersions, { id, epoch }: Region, splits = 0): void {
  versions[id] = Math.max(versions[id] ?? 0, epoch.version + splits);
}

/** Records the versions that a merge may produce: the target's if it commits, and the source's if it is rolled back. */
export function noteMerge(versions: PossibleVersions, { from, to }: MergeStep): void {
  const frozen = afterPrepare(from);
  noteVersion(versions, afterCommit(to, frozen));
  noteVersion(versions, afterRollback(frozen));
}

/**
 * Estimates each Region's highest possible version after PD has lost its disk or forgotten which splits and merges it
 * approved. A merge starts only from versions reported to PD, and every later split consumed ids. So no version can
 * exceed the highest known one by more than the number of ids allocated.
 */
export function estimatedVersions(
  versions: PossibleVersions,
  regions: readonly Region[],
  ids: number,
): PossibleVersions {
  const known = [...Object.values(versions), ...regions.map(({ epoch }) => epoch.version)];
  const highest = known.reduce((a, b) => Math.max(a, b), 0);
  return Object.fromEntries(regions.map(({ id }) => [id, highest + ids]));
}
