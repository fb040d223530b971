// Tracks the highest version that each Region may have reached. PD is involved in every split and merge beforehand, so it
// knows this even if the stores die before they report the result. An unsafe recovery raises the version above it.

import type { RegionId } from '../ids.ts';
import { afterCommit, afterPrepare, afterRollback } from '../raftstore/merge.ts';
import type { Region } from '../raftstore/region.ts';
import type { MergeStep } from './operator.ts';

export type PossibleVersions = Record<RegionId, number>;

/** Records that the Region has its current version, or may raise it by splitting `splits` times. */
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
 * Estimates the highest possible versions for a PD that has forgotten the splits and merges that it allowed, or has lost
 * its disk. A merge starts only from versions reported to PD, and every later split used ids. So no version can be ahead
 * by more than the number of ids allocated.
 */
export function beyondMemory(
  versions: PossibleVersions,
  regions: readonly Region[],
  ids: number,
): PossibleVersions {
  const known = [...Object.values(versions), ...regions.map(({ epoch }) => epoch.version)];
  const highest = known.reduce((a, b) => Math.max(a, b), 0);
  return Object.fromEntries(regions.map(({ id }) => [id, highest + ids]));
}
