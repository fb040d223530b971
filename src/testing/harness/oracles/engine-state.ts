// Reads the state of a store's replicas directly from its engine, without using the journal or a projection.

import type { Bytes } from '../../../base/bytes.ts';
import { bytesOn, type DiskImage } from '../../../tikv/disk.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { eventsOfBatch, eventsOfDisk } from '../../../tikv/mvcc/batch-events.ts';
import type { MvccEvent } from '../../../tikv/mvcc/event.ts';
import type { Node } from '../../../tikv/node/node.ts';
import type { Entry } from '../../../tikv/raft/entry.ts';
import { commandOf } from '../../../tikv/raftstore/command.ts';
import { regionStatesOn } from '../../../tikv/raftstore/engines.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { decodeRawKey, decodeRawValue } from '../../../tikv/raftstore/raw-codec.ts';
import type { Region } from '../../../tikv/raftstore/region.ts';
import type { Store } from '../../../tikv/raftstore/store.ts';
import {
  applyStateOn,
  committedWritesIn,
  engineLogOf,
  logOn,
  type EngineLog,
} from './engine-log.ts';

export interface EngineKeyState {
  value: Bytes | null;
  commitTs?: number;
  lock?: { readonly startTs: number; readonly isPrimary: boolean };
  /** The value that the key will have if its lock commits. Null means a deletion. */
  next?: Bytes | null;
}

export interface EngineWriteState {
  readonly value: Bytes | null;
  readonly isOnDisk: boolean;
  /** A commit of a transactional key that had no lock. */
  readonly isLockFree?: true;
}

export interface EngineReplicaState {
  readonly role: string;
  readonly term: number;
  /** The replica's Region, or null until its first snapshot. Splits and merges show up here only once they are on disk. */
  readonly range: Region | null;
  readonly isInstalling: boolean;
  /** Whether everything that the replica applied is on disk, either in the data or in the log. */
  readonly isDurable: boolean;
  /** For each encoded key, the newest write that is in the log but not yet applied. */
  readonly pending: ReadonlyMap<Bytes, EngineWriteState>;
  readonly log: EngineLog;
}

export interface EngineRow {
  readonly key: Bytes;
  readonly size: number;
  readonly isCounted: boolean;
}

export interface EngineStoreState {
  readonly replicas: ReadonlyMap<RegionId, EngineReplicaState>;
  /** The source Regions of merges that have not been written to disk yet. */
  readonly leaving: readonly RegionId[];
  /** Indexed by encoded key. */
  readonly keys: ReadonlyMap<Bytes, EngineKeyState>;
  readonly rows: readonly EngineRow[];
}

/** Reads a store's state. For a killed store, it combines the last in-memory state with the log on disk. */
export function engineStateOf(node: Node, disk: DiskImage, hasPower: boolean): EngineStoreState {
  const saved = node.save() as unknown as { disk: DiskImage; store: ReturnType<Store['save']> };
  const { disk: memory, store } = saved;
  const keys = versionsIn(eventsOfDisk(memory));
  for (const [bound, stored] of bytesOn(memory, 'cf_default'))
    if (decodeRawKey(bound) !== null) keys.set(bound, { value: decodeRawValue(stored) });
  const ranges = new Map(
    regionStatesOn(memory).flatMap(({ state, region }) =>
      state === 'Tombstone' ? [] : [[region.id, region]],
    ),
  );
  const replicas = store.peers.map(([id, peer]): [RegionId, EngineReplicaState] => {
    const applied = appliedOn(memory, id);
    const durable = logOn(disk, id);
    const tail = (hasPower ? logOn(memory, id) : durable).filter(({ index }) => index > applied);
    const { role, term } = peer.raft.raft.fields;
    return [
      id,
      {
        role,
        term,
        range: peer.changing?.before ?? ranges.get(id) ?? null,
        isInstalling: peer.installing !== null || peer.raft.raft.unstable.snapshot !== null,
        isDurable: Math.max(appliedOn(disk, id), durable.at(-1)?.index ?? 0) >= applied,
        pending: writesOf(tail, durable, keys),
        log: engineLogOf(id, peer, { memory, disk, hasPower }),
      },
    ];
  });
  const leaving = store.peers.flatMap(([, { changing }]) => {
    const admin = changing && commandOf(changing.entry).admin;
    return admin?.type === 'commit-merge' ? admin.source.id : [];
  });
  return { replicas: new Map(replicas), leaving, keys, rows: rowsOn(memory) };
}

const appliedOn = (disk: DiskImage, region: RegionId): number =>
  applyStateOn(disk, region)?.appliedIndex ?? 0;

/** Lists the rows of all column families. A split check counts raw keys and commit records toward its key limit. */
const rowsOn = (disk: DiskImage): EngineRow[] =>
  (['cf_default', 'cf_lock', 'cf_write'] as const).flatMap((family) =>
    bytesOn(disk, family).map(([key, value]) => ({
      key,
      size: key.length + value.length,
      isCounted: family === 'cf_write' || decodeRawKey(key) !== null,
    })),
  );

/** Returns each transactional key's newest committed value and its lock, by encoded key. */
function versionsIn(events: readonly MvccEvent[]): Map<Bytes, EngineKeyState> {
  const keys = new Map<Bytes, EngineKeyState>();
  const longValues = new Map<string, Bytes>();
  for (const event of events)
    if (event.type === 'mvcc/value-written')
      longValues.set(`${event.startTs} ${event.key}`, event.value);
  for (const event of events) {
    if (event.type !== 'mvcc/lock-written' && event.type !== 'mvcc/write-written') continue;
    const bound = boundOf('txn', event.key);
    const keyState = keys.get(bound) ?? { value: null };
    keys.set(bound, keyState);
    const changeType = 'lockType' in event ? event.lockType : event.writeType;
    const value =
      changeType === 'Put'
        ? (event.shortValue ?? longValues.get(`${event.startTs} ${event.key}`) ?? null)
        : null;
    if ('lockType' in event)
      keyState.lock = { startTs: Number(event.startTs), isPrimary: event.primary === event.key };
    if (changeType !== 'Put' && changeType !== 'Delete') continue;
    if ('lockType' in event) keyState.next = value;
    else if (Number(event.commitTs) > (keyState.commitTs ?? 0))
      Object.assign(keyState, { value, commitTs: event.commitTs });
  }
  return keys;
}

/** Returns the newest write to each key in `tail`, the unapplied entries. `durable` is the log on disk. */
function writesOf(
  tail: readonly Entry[],
  durable: readonly Entry[],
  keys: EngineStoreState['keys'],
): Map<Bytes, EngineWriteState> {
  const writes = new Map<Bytes, EngineWriteState>();
  for (const entry of tail) {
    if (entry.data === '' || entry.entryType !== 'EntryNormal') continue;
    const isOnDisk = durable.some(
      ({ index, term }) => index === entry.index && term === entry.term,
    );
    const { ops } = commandOf(entry);
    for (const op of ops) {
      const bounds =
        op.type === 'delete-range'
          ? [...keys.keys(), ...writes.keys()].filter(
              (key) => key >= op.from && (op.to === null || key < op.to),
            )
          : [op.key];
      for (const bound of bounds.filter((each) => decodeRawKey(each) !== null))
        writes.set(bound, { value: op.type === 'put' ? decodeRawValue(op.value) : null, isOnDisk });
    }
    const unlocks = eventsOfBatch(ops).some(({ type }) => type === 'mvcc/lock-removed');
    for (const { key, value } of committedWritesIn(eventsOfBatch(ops)) ?? [])
      writes.set(boundOf('txn', key), { value, isOnDisk, ...(!unlocks && { isLockFree: true }) });
    for (const [bound, { next }] of versionsIn(eventsOfBatch(ops))) {
      const known = writes.get(bound);
      // An entry that only renews a lock omits a long value, so keep the value that is already known.
      const isRenewal =
        next === null &&
        eventsOfBatch(ops).some(
          (each) =>
            'lockType' in each && each.lockType === 'Put' && boundOf('txn', each.key) === bound,
        );
      if (next !== undefined && !(isRenewal && known)) writes.set(bound, { value: next, isOnDisk });
    }
  }
  return writes;
}
