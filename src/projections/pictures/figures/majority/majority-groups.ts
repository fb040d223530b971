// Finds the two groups that the Majority figure outlines: who saved the last write, and who elected the leader.

import type { JournalRecord } from '../../../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import { leaderOf, replicasOf } from '../../../topics/cluster/selectors.ts';
import { mapRegions, regionAt } from '../../../topics/cluster/region-map.ts';
import type { LogEntry, Replica } from '../../../state/raft.ts';
import type { World } from '../../../state/world.ts';
import type { FigureRun } from '../kit/run.ts';
import { hidesValue, putIn, type EntryPut } from '../kit/entry-put.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';

export interface LoggedPut extends EntryPut {
  readonly index: number;
  readonly term: number;
}

export interface SavedGroup extends LoggedPut {
  /** The stores that had the write on disk when it was committed. */
  readonly stores: readonly NodeId[];
  /** The time from proposal to commit. */
  readonly took: Micros;
  /** The index of the commit in the run's records. */
  readonly recordIndex: number;
}

export interface ElectingGroup {
  readonly leader: NodeId;
  /** The leader itself, and the stores whose votes it had received when it won. */
  readonly stores: readonly NodeId[];
  readonly recordIndex: number;
}

/** Returns the Region's newest put, ignoring keys that a split has since moved, or a transaction has changed. */
export function lastPut(world: World, region: RegionId, isCommitted: boolean): LoggedPut | null {
  const regions = mapRegions(world);
  const replicas = replicasOf(world, region);
  const isOutdated = (put: EntryPut, index: number): boolean =>
    replicas.some(({ log, commit }) =>
      log.entries.some(
        (each) => each.index > index && each.index <= commit && hidesValue(each.content, put),
      ),
    );
  const isPutInRegion = ({ index, content }: LogEntry): boolean => {
    const put = putIn(content);
    return (
      put !== null &&
      regionAt(regions, boundOf(put.space, put.key)) === region &&
      !isOutdated(put, index)
    );
  };
  const newestOn = ({ log, commit }: Replica) =>
    log.entries.findLast(
      (entry) => (!isCommitted || entry.index <= commit) && isPutInRegion(entry),
    );
  const [newest] = replicas
    .flatMap((replica) => newestOn(replica) ?? [])
    .toSorted((a, b) => b.term - a.term || b.index - a.index);
  if (newest === undefined) return null;
  const put = putIn(newest.content);
  return put && { ...put, index: newest.index, term: newest.term };
}

/** Finds the stores that had a write on disk when it was committed. Null if the journal no longer has the write. */
export function savedOf(
  { records }: FigureRun,
  region: RegionId,
  put: LoggedPut,
): SavedGroup | null {
  const from = records.findLastIndex(
    ({ event }) =>
      event.type === 'raftstore/proposed' &&
      event.region === region &&
      event.index === put.index &&
      event.term === put.term,
  );
  const proposed = records[from];
  if (proposed === undefined) return null;
  const onDisk: { store: NodeId; term: number }[] = [];
  for (let recordIndex = from; recordIndex < records.length; recordIndex++) {
    const { event, id, at } = records[recordIndex] ?? proposed;
    if (event.type !== 'raft/persisted' && event.type !== 'raft/committed') continue;
    if (event.region !== region || event.index < put.index) continue;
    if (event.type === 'raft/persisted') {
      onDisk.push({ store: id.node, term: event.term });
      continue;
    }
    // Count only logs that end in the write's or the commit's term. Any other may have a different entry at this index.
    const matching = onDisk.filter(({ term }) => term === put.term || term === event.term);
    const stores = [...new Set(matching.map(({ store }) => store))].toSorted();
    return { ...put, stores, took: at - proposed.at, recordIndex };
  }
  return null;
}

/** Finds the stores that elected the current leader. Returns null while the Region has no leader. */
export function electedOf({ world, records }: FigureRun, region: RegionId): ElectingGroup | null {
  const leader = leaderOf(world, region);
  if (leader === null) return null;
  const isLeaderEvent = ({ id, event }: JournalRecord, type: string): boolean =>
    event.type === type && id.node === leader.store && 'region' in event && event.region === region;
  const recordIndex = records.findLastIndex((record) =>
    isLeaderEvent(record, 'raft/became-leader'),
  );
  const from = records.findLastIndex((record) => isLeaderEvent(record, 'raft/became-candidate'));
  if (from < 0 || recordIndex < from) return null;
  const peers = records
    .slice(from, recordIndex)
    .filter((record) => isLeaderEvent(record, 'raft/vote-received'))
    .flatMap(({ event }) =>
      event.type === 'raft/vote-received' && event.granted && !event.pre ? [event.from] : [],
    );
  const stores = replicasOf(world, region)
    .filter(({ peer }) => peer === leader.peer || peers.includes(peer))
    .map(({ store }) => store);
  return { leader: leader.store, stores, recordIndex };
}
