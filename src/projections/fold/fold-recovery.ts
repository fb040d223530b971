// Applies an unsafe recovery to the `World`. Forcing a leader or recreating a Region reverts its keys to what survived.

import type { Bytes } from '../../base/bytes.ts';
import type { EventOfType } from '../../sim/record.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../tikv/raftstore/bootstrap.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { covers, mergedVersion } from '../../tikv/raftstore/merge.ts';
import type { RecoveryEvent } from '../../tikv/raftstore/recovery.ts';
import {
  partsOutside,
  regionHolds,
  regionsOverlap,
  type Region,
} from '../../tikv/raftstore/region.ts';
import { own, ownReplica, type Writable } from '../state/copy-on-write.ts';
import {
  isRecovering,
  lacksWithin,
  writesIn,
  LOSSES_KEPT,
  type AppliedEntry,
  type SurvivingLog,
} from '../state/recovery.ts';
import type { LogEntry } from '../state/raft.ts';
import { TXN_KEYS } from '../state/stored.ts';
import type { World } from '../state/world.ts';
import { setTombstone } from './fold-data.ts';
import { foldDestroyed } from './fold-mvcc.ts';
import { addGap } from './stored-rows.ts';

export function foldRecoveryStage(
  world: World,
  at: Micros,
  { stage, failed, plans, error }: EventOfType<'pd/recovery-stage'>,
): void {
  const recovery = own(world, world, 'recovery');
  const ongoingRun = stage === 'CollectReport' ? null : recovery.run;
  const stages = [...(ongoingRun?.stages ?? []), { at, stage, plans, error }];
  recovery.run = { failed, stages, isForgotten: false, lost: ongoingRun?.lost ?? [] };
  if (ongoingRun === null) recovery.salvageable = {};
  // Forget the lost entries once the recovery has reverted all their keys, so that a later recovery does not count them
  // as lost again.
  if (stage === 'Finished' && ongoingRun !== null)
    recovery.applied = except(recovery.applied, ongoingRun.lost);
  // A failed store never starts again, so the versions on its disk no longer count.
  if (ongoingRun === null)
    for (const store of failed.map(storeNode)) {
      if (store in world.transactions.versions) addGap(world, store, TXN_KEYS);
      foldDestroyed(world, store);
    }
}

const entryKey = ({ region, index, at }: AppliedEntry): string => `${region.id} ${index} ${at}`;

function except(entries: readonly AppliedEntry[], others: readonly AppliedEntry[]): AppliedEntry[] {
  const keys = new Set(others.map(entryKey));
  return entries.filter((entry) => !keys.has(entryKey(entry)));
}

/** Marks a running recovery as forgotten, because PD does not remember it after a restart. */
export function forgetRecovery(world: World): void {
  const { run } = world.recovery;
  if (run !== null && isRecovering(world.recovery))
    own(world, world, 'recovery').run = { ...run, isForgotten: true };
}

export function foldForced(world: World, store: NodeId, region: RegionId): void {
  const replica = ownReplica(world, store, region);
  if (replica !== undefined) replica.forcedTerm = replica.term;
}

/** Saves an outdated replica's unapplied entries for later salvage. Call this before the replica is removed. */
export function foldOutdated(world: World, store: NodeId, region: RegionId): void {
  const replica = world.replicas[store]?.[region];
  if (replica === undefined || !isRecovering(world.recovery)) return;
  const { applied, salvageable } = world.recovery;
  const isNew = ({ index, term }: LogEntry): boolean =>
    index > replica.applied &&
    !applied.some(
      (each) => each.region.id === region && each.index === index && each.term === term,
    );
  const contents = replica.log.entries.filter(isNew).map(({ content }) => content);
  own(world, world, 'recovery').salvageable = { ...salvageable, [`${store} ${region}`]: contents };
}

type LossEvent = Extract<RecoveryEvent, { described: Region }>;

export function foldLoss(world: Writable<World>, store: NodeId, event: LossEvent): void {
  const { described: region } = event;
  const known = world.regions[region.id];
  if (event.type === 'raftstore/members-edited') {
    if (known !== undefined) own(world, world, 'regions')[region.id] = { ...known, region };
    return;
  }
  // Stop tracking stores that are catching up on this Region. New entries will reuse the missed indexes, so applying
  // them would be mistaken for catching up.
  world.returning = world.returning.filter(({ lacks }) =>
    lacks.every((lack) => lack.region !== region.id),
  );
  const mergeSources = Object.values(world.replicas[store] ?? {})
    .flatMap(({ described }) => described ?? [])
    .filter((other) => other.id !== region.id && other.peers.length > 0 && covers(region, other));
  const isMerging = event.type === 'raftstore/leader-forced' && mergeSources.length > 0;
  for (const part of isMerging ? unclaimedParts(world, region, mergeSources) : [region])
    revertToSurvivor(world, part, { store, event, sources: mergeSources });
}

/**
 * Returns the parts of a merge target that no newer surviving Region covers. PD forces the merge to finish anyway, but
 * the newer Region keeps its keys, and the remaining keys are salvaged afterward.
 */
function unclaimedParts(world: World, target: Region, sources: readonly Region[]): Region[] {
  const version = mergedVersion([target, ...sources]);
  const failed = world.recovery.run?.failed.map(storeNode) ?? [];
  const newerRegions = Object.entries(world.replicas)
    .flatMap(([store, replicas]) => (failed.includes(store) ? [] : Object.values(replicas)))
    .flatMap(({ described }) => described ?? [])
    .filter((other) => other.epoch.version > version && regionsOverlap(other, target));
  if (newerRegions.length === 0) return [target];
  // Give the parts the post-merge version now, so that applying the merge does not widen them again.
  return partsOutside({ ...target, epoch: { ...target.epoch, version } }, newerRegions);
}

/** Reverts the keys of `region` to the surviving replica's data, and records the entries that are lost as a result. */
function revertToSurvivor(
  world: World,
  region: Region,
  { store, event, sources }: { store: NodeId; event: LossEvent; sources: readonly Region[] },
): void {
  const regionState = world.regions[region.id];
  const survivor = survivorIn(event);
  // A merge source's entries are never lost, whatever their version, because the survivor's CommitMerge carries them.
  const isCarried = ({ region: origin }: AppliedEntry): boolean =>
    event.type === 'raftstore/leader-forced' &&
    origin.id !== region.id &&
    sources.some(
      (each) => regionsOverlap(each, origin) && origin.epoch.version <= each.epoch.version,
    );
  const isLost = (entry: AppliedEntry) => lacksWithin(region, survivor, entry) && !isCarried(entry);
  const lost = world.recovery.applied.filter(isLost);
  const areAllLossesKnown = !Object.values(world.recovery.dropped).some((entry) =>
    lacksWithin(region, survivor, entry),
  );
  // Match by ID as well as by range. After a lost merge and split, the Region with this ID may not overlap `region`.
  const affectedRegions = Object.values(world.regions).filter(
    (part) => part === regionState || regionsOverlap(part.region, region),
  );
  const holds = (key: Bytes) => regionHolds(region, boundOf('raw', key));
  const isInside = ([key]: readonly [Bytes, unknown]) => holds(key);
  const pairs = [...world.recovery.unplaced, ...affectedRegions.flatMap((part) => part.data)];
  const data = new Map<Bytes, Bytes | null>(pairs.filter(isInside));
  const put = (key: Bytes, value: Bytes | null, isTombstone: boolean): void => {
    data.set(key, value);
    setTombstone(world, key, isTombstone);
  };
  // Undo the lost entries, newest first. An entry's `before` holds the previous values of the keys that it changed.
  for (const { before, tombstones } of lost.toReversed()) {
    for (const [key, value] of before.filter(isInside)) put(key, value, false);
    for (const key of tombstones.filter(holds)) put(key, null, true);
  }
  // A Region that is created empty has no tombstones either, not even those that are older than the tracked entries.
  if (survivor === null) for (const key of world.rawTombstones.filter(holds)) put(key, null, false);
  if (event.type === 'raftstore/region-salvaged') {
    const contents = world.recovery.salvageable[`${store} ${event.from.id}`] ?? [];
    for (const [key, value] of contents.flatMap(writesIn).filter(isInside))
      put(key, value, value === null);
  }
  const regions = own(world, world, 'regions');
  // Shrink or remove the overlapping Regions. Keys left without a Region stay `unplaced` until theirs is recovered.
  let unplaced = pairs.filter((pair) => !isInside(pair));
  for (const part of affectedRegions) {
    delete regions[part.region.id];
    if (covers(region, part.region) || part.region.id === region.id) continue;
    const remainder = withoutRange(part.region, region);
    const stays = ([key]: readonly [Bytes, Bytes]) => regionHolds(remainder, boundOf('raw', key));
    regions[remainder.id] = { ...part, region: remainder, data: part.data.filter(stays) };
    unplaced = unplaced.filter((pair) => !stays(pair));
  }
  const firstLost = lost.find((entry) => entry.region.id === region.id)?.index ?? Infinity;
  const lastIndex =
    event.type === 'raftstore/leader-forced'
      ? event.applied + event.tail.length
      : RAFT_INIT_LOG_INDEX;
  regions[region.id] = {
    region,
    applied: Math.min(regionState?.applied ?? lastIndex, lastIndex, firstLost - 1),
    data: [...(survivor === null ? [] : data)]
      .flatMap(([key, value]) => (value === null ? [] : [[key, value] as const]))
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
    whole: survivor === null || (areAllLossesKnown && affectedRegions.every(({ whole }) => whole)),
  };
  const recovery = own(world, world, 'recovery');
  recovery.unplaced = unplaced;
  recovery.applied = recovery.applied.flatMap((entry) => {
    if (!isLost(entry)) return [entry];
    // A merged Region's entry may also cover keys that another surviving replica has not reverted yet. Remove this
    // replica's keys from the entry, because it may be made a force leader again.
    const before = entry.before.filter((pair) => !isInside(pair));
    const isFullyReverted =
      covers(region, entry.region) || (entry.region.id === region.id && before.length === 0);
    const tombstones = entry.tombstones.filter((key) => !holds(key));
    return isFullyReverted ? [] : [{ ...entry, before, tombstones }];
  });
  const loss = { at: world.at, keys: region, entries: lost };
  if (lost.length > 0) recovery.losses = [...recovery.losses, loss].slice(-LOSSES_KEPT);
  const { run } = recovery;
  if (run !== null) recovery.run = { ...run, lost: [...run.lost, ...except(lost, run.lost)] };
}

function survivorIn(event: LossEvent): SurvivingLog {
  if (event.type === 'raftstore/leader-forced')
    return { region: event.described, applied: event.applied, tail: event.tail };
  return event.type === 'raftstore/region-salvaged'
    ? { region: event.from, applied: event.applied, tail: event.tail }
    : null;
}

/** Returns `region` minus the range of `taken`. The rest exists until its own survivor becomes a force leader. */
const withoutRange = (region: Region, taken: Region): Region =>
  region.startKey < taken.startKey
    ? { ...region, endKey: taken.startKey }
    : { ...region, startKey: taken.endKey };
