// Finds the keys that no surviving Region holds in an unsafe recovery, and the outdated replicas that still have them.

import { areAdjacent } from '../raftstore/merge.ts';
import { canElect } from '../raftstore/recovery.ts';
import { partsOutside, regionsOverlap, type Bounds } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import {
  bestSurvivor,
  isListed,
  lostRegions,
  newestRegions,
  withoutReplica,
  type Reports,
  type Survivor,
} from './recovery-reports.ts';
import { salvageKeys } from './recovery-rules.ts';

export const ALL_KEYS: Bounds = { startKey: '', endKey: '' };

const without = (holes: readonly Bounds[], taken: Bounds): Bounds[] =>
  holes.flatMap((hole) => partsOutside(hole, [taken]));

/** Returns the keys that two overlapping ranges have in common. */
const intersection = (a: Bounds, b: Bounds): Bounds => ({
  startKey: a.startKey > b.startKey ? a.startKey : b.startKey,
  endKey: b.endKey === '' || (a.endKey !== '' && a.endKey < b.endKey) ? a.endKey : b.endKey,
});

/** Key ranges that no up-to-date Region covers, and the outdated replica that has the newest data for them. */
export interface Remnant {
  readonly holder: Survivor;
  readonly ranges: readonly Bounds[];
  /**
   * True if the replica may still catch up, either because its Region has a majority that can send it the missed split,
   * or because a forced leader will merge it.
   */
  readonly mayCatchUp: boolean;
}

/**
 * Finds the key ranges that none of the newest Regions covers. Such a range is a remnant if an outdated replica still
 * has its data, and a hole otherwise.
 */
export function remnantsOf(reports: Reports): { remnants: Remnant[]; holes: Bounds[] } {
  const { survivors, failed, broken = [] } = reports;
  const newest = newestRegions(survivors);
  let holes = partsOutside(ALL_KEYS, newest);
  const remnants: Remnant[] = [];
  if (!isOn(salvageKeys, broken)) return { remnants, holes };
  // A replica chosen as a forced leader may still hold the missing keys, because it has not applied a split yet. Applying
  // the split will create the missing Regions, so those keys do not need to be salvaged.
  const chosen = lostRegions(reports).flatMap(
    (region) => bestSurvivor(region, survivors, broken) ?? [],
  );
  for (const { region } of chosen) holes = without(holes, region);
  const newestFirst = survivors.toSorted(
    (a, b) =>
      b.region.epoch.version - a.region.epoch.version ||
      b.lastTerm - a.lastTerm ||
      b.lastIndex - a.lastIndex ||
      a.store - b.store,
  );
  for (const holder of newestFirst) {
    const ranges = holes
      .filter((hole) => regionsOverlap(hole, holder.region))
      .map((hole) => intersection(hole, holder.region));
    if (ranges.length === 0) continue;
    holes = without(holes, holder.region);
    const region = newest.find(({ id }) => id === holder.region.id) ?? holder.region;
    const absent = withoutReplica(region.id, region.peers, reports);
    const isSource = chosen.some(
      (target) =>
        target.store === holder.store &&
        target.hasCommitMerge &&
        areAdjacent(target.region, holder.region),
    );
    const mayCatchUp =
      isSource || (isListed(holder, region) && canElect(region, failed.concat(absent)));
    remnants.push({ holder, ranges, mayCatchUp });
  }
  return { remnants, holes };
}
