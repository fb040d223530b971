// Tracks each store's data rows as it applies entries, installs snapshots and restarts. Loom keeps limited history, so
// it may not know every row: a store's `gaps` are the key ranges where it may have rows that are not tracked here.
// A Region is `whole` if Loom saw its entire history. `described` is the Region (range, epoch) as one replica knows it.

import type { EventOfType } from '../../sim/record.ts';
import { storeNode, type Micros, type NodeId } from '../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../tikv/raftstore/bootstrap.ts';
import { boundsOf } from '../../tikv/raftstore/key-space.ts';
import { covers } from '../../tikv/raftstore/merge.ts';
import { regionHolds, regionsOverlap, type Region } from '../../tikv/raftstore/region.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import { entryAt } from '../state/log-window.ts';
import type { Replica } from '../state/raft.ts';
import { writesIn } from '../state/recovery.ts';
import {
  boundOfRow,
  rawRowsIn,
  TXN_KEYS,
  type StoredRow,
  type SnapshotRows,
} from '../state/stored.ts';
import type { World } from '../state/world.ts';
import { addGap, changeRow, noValue, noVersions, ownStored, storeRow } from './stored-rows.ts';

const SNAPSHOTS_PER_PEER = 8;
/** How long to keep a snapshot that no current member needs, because a removed peer may still install it. */
const SNAPSHOT_TTL: Micros = 60_000_000;

/** Applies an entry's raw writes to the store's rows. If the entry is unknown, the replica's range becomes a gap. */
export function foldApplied(
  world: World,
  replica: Replica,
  { region, index, term, refused }: EventOfType<'raftstore/applied'>,
): void {
  const { store, log, described } = replica;
  if (refused === true || described === null) return;
  // A replica that is catching up may get more entries than the `World` keeps of its log. In that case, look in
  // `recovery.applied`, which lists the recently applied entries of all Regions.
  const entry =
    entryAt(log, index) ??
    world.recovery.applied.findLast(
      (each) =>
        each.index === index &&
        each.term === term &&
        each.region.id === region &&
        world.regions[region]?.whole,
    );
  const content = entry?.content;
  if (content === undefined || content.type === 'delete-range') {
    const range = content === undefined ? described : boundsOf(content.space, content);
    for (const { key } of rawRowsIn(ownStored(world, store).raw, range))
      changeRow(world, replica, index, noValue(key));
    if (content === undefined) addGap(world, store, range);
  } else
    for (const [key, value] of writesIn(content))
      changeRow(world, replica, index, { key, value, changedAt: world.at });
}

const rowsOf = (world: World, store: NodeId, region: Region): StoredRow[] => [
  ...rawRowsIn(ownStored(world, store).raw, region),
  ...(world.transactions.versions[store] ?? []).filter((row) =>
    regionHolds(region, boundOfRow(row)),
  ),
];

const emptyRow = (row: StoredRow): StoredRow => ('lock' in row ? noVersions : noValue)(row.key);

/** Saves the rows of a snapshot for peer `to`, because the journal does not list them when it is installed. */
export function foldGenerated(
  world: Writable<World>,
  store: NodeId,
  { region, to, index }: EventOfType<'raftstore/snapshot-generated'>,
): void {
  const described = world.replicas[store]?.[region]?.described;
  if (!described) return;
  const { at, snapshots, regions, replicas } = world;
  // If there are too many snapshots, drop one from the middle, because a hung store resumes with one of the oldest or
  // one of the newest.
  const earlier = snapshots.filter((each) => each.to === to);
  const evicted = earlier.length < SNAPSHOTS_PER_PEER ? null : earlier[SNAPSHOTS_PER_PEER / 2];
  const kept = snapshots.filter(
    (each) =>
      each !== evicted &&
      (each.at > at - SNAPSHOT_TTL ||
        regions[each.region]?.region.peers.some(
          ({ storeId }) => (replicas[storeNode(storeId)]?.[each.region]?.applied ?? 0) < each.index,
        )),
  );
  const { gaps, forgotten } = ownStored(world, store);
  // `forgotten` is the newest entry whose changes Loom can no longer revert. The rows at an earlier index are unknown.
  if (index < (forgotten[region] ?? 0)) return;
  const rows = rowsOf(world, store, described);
  world.snapshots = [...kept, { region, to, index, at, rows, gaps }];
}

/** Finds a replica's snapshot by index, because a snapshot may go to a different peer than the one it was made for. */
const snapshotOf = ({ snapshots }: World, { region, applied }: Replica): SnapshotRows | undefined =>
  snapshots.findLast((each) => each.region === region && each.index === applied);

/** Replaces the replica's rows with those of the snapshot at its applied index. */
function install(world: World, replica: Replica, region: Region): void {
  const { store, applied } = replica;
  const { rows, gaps } = snapshotOf(world, replica) ?? { rows: [], gaps: [region] };
  const stored = ownStored(world, store);
  stored.gaps = stored.gaps.filter((gap) => !covers(region, gap));
  delete own(world, stored, 'forgotten')[region.id];
  for (const gap of gaps) if (regionsOverlap(gap, region)) addGap(world, store, gap);
  for (const row of [...rowsOf(world, store, region).map(emptyRow), ...rows])
    changeRow(world, replica, applied, row);
}

/** Replaces a store's rows with those of an installed snapshot. Must be called after the replica's state is updated. */
export function foldInstalled(world: Writable<World>, store: NodeId, region: Region): void {
  const replica = world.replicas[store]?.[region.id];
  if (replica === undefined) return;
  install(world, replica, region);
  const installedSnapshot = snapshotOf(world, replica);
  world.snapshots = world.snapshots.filter((each) => each !== installedSnapshot);
}

/**
 * Reverts the row changes lost in a crash. This happens on restart, because only then does the store report how much
 * reached its disk. `old` is the replica's previous state.
 */
export function foldRestarted(
  world: World,
  store: NodeId,
  { region, peer, applied }: EventOfType<'raftstore/peer-started'>,
  old: Replica | undefined,
): void {
  // The applied index went up, so the store must have installed a snapshot and crashed before reporting it.
  if (applied > (old?.applied ?? applied) && applied > RAFT_INIT_LOG_INDEX)
    return install(world, world.replicas[store]![region.id]!, region);
  const changes = own(world, ownStored(world, store), 'changes');
  for (let i = changes.length - 1; i >= 0; i--) {
    const change = changes[i]!;
    if (change.peer === peer && change.index <= applied) return;
    // Also revert newer Regions' changes to these keys, because a disk that fakes syncs can lose a split or a merge.
    const isFromNewerRegion =
      change.region.epoch.version > region.epoch.version &&
      regionHolds(region, boundOfRow(change.before));
    if (change.peer !== peer && !isFromNewerRegion) continue;
    storeRow(world, store, change.before);
    changes.splice(i, 1);
  }
}

/** Adds a Region that unsafe recovery created here. The journal does not say which transactional rows it salvaged. */
export function foldRecovered(
  world: World,
  store: NodeId,
  { type, described }: EventOfType<'raftstore/region-recreated' | 'raftstore/region-salvaged'>,
): void {
  const regionState = world.regions[described.id];
  for (const row of rowsOf(world, store, described)) storeRow(world, store, emptyRow(row));
  if (type === 'raftstore/region-recreated') return;
  if (!regionState?.whole || regionsOverlap(described, TXN_KEYS)) addGap(world, store, described);
  for (const [key, value] of regionState?.whole ? regionState.data : [])
    storeRow(world, store, { key, value, changedAt: 0 });
}
