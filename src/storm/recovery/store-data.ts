// Reads Regions, locks and values directly from the stores' disks, so that recovery checks rely on no node or projection.

import type { Bytes } from '../../base/bytes.ts';
import { bytesOn, type DiskImage } from '../../tikv/disk.ts';
import { eventsOfBatch, eventsOfDisk } from '../../tikv/mvcc/batch-events.ts';
import type { MvccEvent } from '../../tikv/mvcc/event.ts';
import type { Entry } from '../../tikv/raft/entry.ts';
import { commandOf } from '../../tikv/raftstore/command.ts';
import { regionStatesOn } from '../../tikv/raftstore/engines.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { decodeRawKey, decodeRawValue } from '../../tikv/raftstore/raw-codec.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';

/** A lock or a write record that a transaction left on a key. */
export interface MvccTrace {
  readonly key: Bytes;
  readonly startTs: number;
  readonly kind: 'pessimistic' | 'prewrite' | 'rollback' | 'commit';
  /** The commit timestamp, or 0 for a lock. */
  readonly commitTs: number;
  /** Whether this is a lock that readers run into and therefore resolve. */
  readonly blocksReads?: boolean;
  /** Distinguishes a transaction's locks on the same key. */
  readonly forUpdateTs?: number;
}

/** Returns the locks and write records that an event wrote. A commit record with an overlapped rollback counts as two. */
export function tracesIn(event: MvccEvent): MvccTrace[] {
  if (event.type !== 'mvcc/lock-written' && event.type !== 'mvcc/write-written') return [];
  const { key } = event;
  const startTs = Number(event.startTs);
  if (event.type === 'mvcc/lock-written') {
    const kind = event.lockType === 'Pessimistic' ? 'pessimistic' : 'prewrite';
    const blocksReads = event.lockType === 'Put' || event.lockType === 'Delete';
    const forUpdateTs = Number(event.forUpdateTs);
    return [{ key, startTs, kind, commitTs: 0, blocksReads, forUpdateTs }];
  }
  const kind = event.writeType === 'Rollback' ? 'rollback' : 'commit';
  const commitTs = Number(event.commitTs);
  const traces: MvccTrace[] = [{ key, startTs, kind, commitTs }];
  if (event.overlappedRollback) traces.push({ key, startTs: commitTs, kind: 'rollback', commitTs });
  return traces;
}

/** The Regions that have a replica on this disk. */
export const replicasOn = (disk: DiskImage): Region[] =>
  regionStatesOn(disk).flatMap(({ state, region }) => (state === 'Tombstone' ? [] : [region]));

/** The applied locks and write records on this disk, in these Regions. */
export const tracesOn = (disk: DiskImage, regions = replicasOn(disk)): MvccTrace[] =>
  eventsOfDisk(disk)
    .flatMap(tracesIn)
    .filter(({ key }) => regions.some((region) => regionHolds(region, boundOf('txn', key))));

/** The locks and write records in this disk's Raft logs, applied or not. */
export const tracesInLogs = (disk: DiskImage): MvccTrace[] =>
  (disk.raft_log ?? [])
    .map(([, row]) => row as unknown as Entry)
    .filter(({ data, entryType }) => data !== '' && entryType === 'EntryNormal')
    .flatMap((entry) => eventsOfBatch(commandOf(entry).ops))
    .flatMap(tracesIn);

/** The raw keys that have a value in these Regions. */
export const rawPairsOn = (disk: DiskImage, regions: readonly Region[]): [Bytes, Bytes][] =>
  bytesOn(disk, 'cf_default').flatMap(([encoded, stored]): [Bytes, Bytes][] => {
    const key = decodeRawKey(encoded);
    const value = decodeRawValue(stored);
    const isInRegions = regions.some((region) => regionHolds(region, encoded));
    return key === null || value === null || !isInRegions ? [] : [[key, value]];
  });
