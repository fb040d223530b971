// Determines which surviving log each key range would continue from after an unsafe recovery. PD's own planner picks the
// survivors. A force leader commits its whole log, so its unapplied entries count too.

import { storeNode, type NodeId, type RegionId, type StoreId } from '../../../tikv/ids.ts';
import { remnantsOf } from '../../../tikv/pd/recovery-remnants.ts';
import {
  bestSurvivor,
  lostRegions,
  newestRegions,
  type Survivor,
} from '../../../tikv/pd/recovery-reports.ts';
import { unknownRegion } from '../../../tikv/raftstore/bootstrap.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { afterPrepare } from '../../../tikv/raftstore/merge.ts';
import { canElect } from '../../../tikv/raftstore/recovery.ts';
import { partsOutside, type Region } from '../../../tikv/raftstore/region.ts';
import { entryAt } from '../../state/log-window.ts';
import type { Replica } from '../../state/raft.ts';
import { isRecovering, lacksWithin, type SurvivingLog } from '../../state/recovery.ts';
import type { World } from '../../state/world.ts';

export interface RecoveredRange {
  readonly region: Region;
  /** Null if no replica is left. */
  readonly store: NodeId | null;
  readonly log: SurvivingLog;
  /** Entries in the surviving log that no replica has applied yet, but that will take effect after the recovery. */
  readonly pending: readonly EntryContent[];
  /** The Region that this one merges into, if that Region's surviving log contains the CommitMerge. */
  readonly mergesInto: RegionId | null;
  /** True if only an outdated replica of `region` has these keys, so PD will create a new Region from its data. */
  readonly isSalvaged: boolean;
  /** Set if the keys exist only on another store, which has not yet received the split that `store` has. */
  readonly holder?: NodeId;
}

/** Checks whether the store is down or still starting, in which case the replica will have only what is on disk. */
export function startsFromDisk({ nodes }: World, { store, since }: Replica): boolean {
  const { status, bootedAt = 0 } = nodes[store] ?? {};
  return status === 'down' || since <= bootedAt;
}

function survivorsOn(world: World, store: StoreId): Survivor[] {
  return Object.values(world.replicas[storeNode(store)] ?? {}).flatMap((replica): Survivor[] => {
    const { described: region, term, log, disk } = replica;
    if (region === null || region.peers.length === 0) return [];
    const isDown = startsFromDisk(world, replica);
    const lastIndex = isDown ? disk.lastIndex : log.lastIndex;
    const lastTerm = entryAt(log, lastIndex)?.term ?? disk.lastTerm;
    const applied = isDown ? Math.min(replica.applied, lastIndex) : replica.applied;
    const position = { term, lastTerm, lastIndex, applied };
    return [{ ...position, store, region, isForced: false, hasCommitMerge: false }];
  });
}

/** Splits and merges bump the Region's epoch version, so later writes in the log have a stale epoch and are rejected. */
const ENDS_EPOCH = ['batch-split', 'prepare-merge', 'commit-merge', 'rollback-merge'];

interface Tail {
  readonly terms: readonly number[];
  readonly pending: readonly EntryContent[];
  /** The source Regions that the unapplied entries merge into the survivor's Region. */
  readonly sources: readonly RegionId[];
}

/** Works out the effects of the entries that the survivor has not applied. */
function tailOf(world: World, { region, store, applied, lastIndex }: Survivor): Tail {
  const { entries = [] } = world.replicas[storeNode(store)]?.[region.id]?.log ?? {};
  const unapplied = entries.filter(({ index }) => index > applied && index <= lastIndex);
  const appliedEntries = world.recovery.applied.filter((entry) => entry.region.id === region.id);
  const lastUntrackedIndex = world.recovery.dropped[region.id]?.index ?? 0;
  const pending: EntryContent[] = [];
  const sources: RegionId[] = [];
  let hasEpochChanged = false;
  for (const { index, term, content } of unapplied) {
    const known = appliedEntries.find((entry) => entry.index === index && entry.term === term);
    const isNew = known === undefined && index > lastUntrackedIndex;
    if (isNew && hasEpochChanged) continue;
    const effect = known?.content ?? content;
    if (isNew) pending.push(effect);
    if (effect.type !== 'admin') continue;
    // A CommitMerge's `detail` names its source Region, as in `r12`.
    if (effect.command === 'commit-merge') sources.push(Number(effect.detail?.slice(1)));
    if (isNew && ENDS_EPOCH.includes(effect.command)) hasEpochChanged = true;
  }
  return { terms: unapplied.map(({ term }) => term), pending, sources };
}

/** Builds the reports that the surviving stores would send to PD. */
function reportsOf(world: World, failed: readonly StoreId[]) {
  const stores = Object.values(world.nodes)
    .filter(({ kind, status }) => kind === 'store' && status !== 'destroyed')
    .map(({ number }) => number)
    .filter((store) => !failed.includes(store));
  const survivors = stores.flatMap((store) => survivorsOn(world, store));
  // A voter whose store has no replica of the Region was either removed or cannot get its data without a leader.
  const tombstones = newestRegions(survivors).flatMap(({ id }) =>
    stores
      .filter((store) => world.replicas[storeNode(store)]?.[id] === undefined)
      .map((store) => ({ id, store })),
  );
  return { survivors, tombstones, stores, failed, broken: world.broken };
}

/** The key ranges that a recovery has to bring back, in key order. */
export function recoveredRangesOf(world: World, failed: readonly StoreId[]): RecoveredRange[] {
  const reports = reportsOf(world, failed);
  const newest = newestRegions(reports.survivors);
  const lost = lostRegions(reports);
  const plans = isRecovering(world.recovery) ? world.recovery.run?.stages.at(-1)?.plans : [];
  // For each Region, find the survivor that will lead it (`best`) and the effects of its unapplied entries (`tail`).
  const leaders = newest.flatMap((region) => {
    // If PD has already chosen the force leader, keep that choice, even if another survivor's log has grown since.
    const forced = plans?.find(({ force }) => force?.includes(region.id))?.store;
    const candidates = reports.survivors.filter(({ store }) => store === (forced ?? store));
    const best = bestSurvivor(region, candidates, world.broken);
    return best === undefined ? [] : [{ region, best, tail: tailOf(world, best) }];
  });
  /**
   * Builds a range that continues from this survivor's log. `logRegion` gives the id of the Region whose log covers the
   * keys, and the last epoch version in which they received surviving writes.
   */
  const rangeFrom = (
    { best, tail }: (typeof leaders)[number],
    region: Region,
    logRegion: Region,
  ): RecoveredRange => ({
    region,
    store: storeNode(best.store),
    log: { region: logRegion, applied: best.applied, tail: tail.terms },
    pending: tail.pending,
    mergesInto: null,
    isSalvaged: false,
  });
  const ledRanges = leaders.map((choice): RecoveredRange => {
    const { region } = choice;
    const target = leaders.find(({ tail }) => tail.sources.includes(region.id));
    if (target === undefined) return rangeFrom(choice, region, region);
    // CommitMerge carries the source's log up to PrepareMerge. After that, the source's keys depend on the target's log.
    const { id } = target.region;
    return { ...rangeFrom(target, region, { ...afterPrepare(region), id }), mergesInto: id };
  });
  const damaged = ledRanges.filter(
    (range) => lost.some(({ id }) => id === range.region.id) || isOutrun(world, range, failed),
  );
  // Of the keys that no up-to-date Region covers, `remnants` still exist on an outdated replica, and `holes` are gone.
  const { remnants, holes } = remnantsOf(reports);
  const salvaged = remnants.flatMap(({ holder, ranges, mayCatchUp }) =>
    ranges.map((range): RecoveredRange => {
      const region = { ...holder.region, ...range };
      const leader = leaders.find((each) => each.region.id === region.id);
      if (mayCatchUp && leader !== undefined)
        return { ...rangeFrom(leader, region, holder.region), holder: storeNode(holder.store) };
      const choice = { region, best: holder, tail: tailOf(world, holder) };
      return { ...rangeFrom(choice, region, holder.region), isSalvaged: true };
    }),
  );
  const empty = holes.map((hole): RecoveredRange => {
    const region = { ...unknownRegion(0), ...hole };
    return { region, store: null, log: null, pending: [], mergesInto: null, isSalvaged: false };
  });
  // Any keys not covered above still belong to a chosen survivor, which has yet to apply the split that moves them.
  const covered = [...ledRanges, ...salvaged, ...empty].map(({ region }) => region);
  const unsplit = leaders.flatMap((choice) =>
    partsOutside(choice.best.region, covered).map((part) =>
      rangeFrom(choice, part, choice.best.region),
    ),
  );
  return [...damaged, ...salvaged, ...unsplit, ...empty].toSorted((a, b) =>
    a.region.startKey < b.region.startKey ? -1 : 1,
  );
}

/**
 * Checks whether the Region has moved on without the survivors: its latest membership has no majority left, or it has
 * applied entries that they lack.
 */
function isOutrun(
  world: World,
  { region, log }: RecoveredRange,
  failed: readonly StoreId[],
): boolean {
  const current = world.regions[region.id]?.region;
  return (
    (current !== undefined && !canElect(current, failed)) ||
    world.recovery.applied.some((entry) => lacksWithin(region, log, entry))
  );
}
