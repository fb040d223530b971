// Reads a replica's Raft log and timers directly from its engine, and works out what each entry's label must say.

import type { Bytes } from '../../../base/bytes.ts';
import type { DiskImage } from '../../../tikv/disk.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { eventsOfBatch } from '../../../tikv/mvcc/batch-events.ts';
import type { MvccEvent } from '../../../tikv/mvcc/event.ts';
import type { Entry } from '../../../tikv/raft/entry.ts';
import { commandOf } from '../../../tikv/raftstore/command.ts';
import type { RaftApplyState, RaftLocalState } from '../../../tikv/raftstore/engines.ts';
import { decodeRawKey, decodeRawValue } from '../../../tikv/raftstore/raw-codec.ts';
import type { Store } from '../../../tikv/raftstore/store.ts';

type SavedPeer = ReturnType<Store['save']>['peers'][number][1];

/** For a killed store, `term`, `entries` and `last` come from its disk, and the rest is what it knew last. */
export interface EngineLog {
  readonly term: number;
  readonly entries: ReadonlyMap<number, Entry>;
  readonly first: number;
  readonly last: number;
  readonly commit: number;
  readonly applied: number;
  /** The entries that are on disk, as `index term`. */
  readonly durable: ReadonlySet<string>;
  /** The election timer, or null if it is not running. */
  readonly timer: { readonly ticks: number; readonly elapsed: number } | null;
  /** When the leader's lease ends, on its own clock. */
  readonly leaseUntil: Micros | null;
}

export const applyStateOn = (disk: DiskImage, region: RegionId): RaftApplyState | undefined =>
  disk.apply_state?.find(([id]) => id === region)?.[1] as RaftApplyState | undefined;

export const logOn = (disk: DiskImage, region: RegionId): Entry[] =>
  (disk.raft_log ?? [])
    .filter(([key]) => (key as readonly number[])[0] === region)
    .map(([, row]) => row as unknown as Entry);

interface Images {
  readonly memory: DiskImage;
  readonly disk: DiskImage;
  readonly hasPower: boolean;
}

export function engineLogOf(region: RegionId, peer: SavedPeer, images: Images): EngineLog {
  const { memory, disk, hasPower } = images;
  const { fields, unstable, log } = peer.raft.raft;
  const { appliedIndex = 0, truncatedState } = applyStateOn(memory, region) ?? {};
  const first = (truncatedState?.index ?? 0) + 1;
  const durable = logOn(disk, region);
  const stable = logOn(memory, region).filter(({ index }) => index < unstable.offset);
  const held = hasPower ? [...stable, ...unstable.entries] : durable;
  const stored = disk.raft_state?.find(([id]) => id === region)?.[1] as RaftLocalState | undefined;
  const { role, promotable, randomizedElectionTimeout: ticks, electionElapsed: elapsed } = fields;
  const isTicking = role !== 'Leader' && promotable && peer.hibernation.state === 'Ordered';
  const { lease } = peer.reads;
  return {
    // A replica that a split has just created has no Raft state on disk yet, and would start in its log's initial term.
    term: hasPower ? fields.term : (stored?.hardState.term ?? truncatedState?.term ?? 0),
    entries: new Map(held.filter(({ index }) => index >= first).map((it) => [it.index, it])),
    first,
    last: Math.max(first - 1, held.at(-1)?.index ?? 0),
    commit: log.committed,
    applied: appliedIndex,
    durable: new Set(durable.map(({ index, term }) => `${index} ${term}`)),
    timer: isTicking ? { ticks, elapsed } : null,
    leaseUntil: role === 'Leader' && lease?.type === 'valid' ? lease.until : null,
  };
}

const ADMIN_LABELS: Readonly<Record<string, string>> = {
  'change-peer': 'change members',
  'compact-log': 'compact the log',
  'compute-hash': 'hash',
  'verify-hash': 'verify',
  'batch-split': 'split',
  'prepare-merge': 'freeze',
  'commit-merge': 'merge',
  'rollback-merge': 'thaw',
};

/** A short key or value must appear in full. A long one may be clipped, and a binary one escaped. */
const named = (bytes: Bytes): string =>
  /^[\w:-]{1,8}$/.test(bytes) ? bytes : `${/^[\w:-]{0,4}/.exec(bytes)?.[0]}.*`;

function keysPattern(events: readonly { readonly key: Bytes }[]): string {
  const keys = [...new Set(events.map(({ key }) => key))];
  return keys.length === 1 ? named(keys[0]!) : `${keys.length} keys`;
}

interface Write {
  readonly key: Bytes;
  readonly value: Bytes | null;
}

function writesPattern(writes: readonly Write[]): string {
  if (writes.every(({ value }) => value === null)) return `delete ${keysPattern(writes)}`;
  const { key, value } = writes[0]!;
  return writes.length === 1 ? `${named(key)} = ${named(value!)}` : `${writes.length} writes`;
}

/** Lists the versions that an entry creates, or returns null if it creates none or lacks one of their values. */
export function committedWritesIn(events: readonly MvccEvent[]): Write[] | null {
  const longValues = events.filter((event) => event.type === 'mvcc/value-written');
  const writes: Write[] = [];
  for (const event of events) {
    if (event.type !== 'mvcc/write-written' || event.gcFence !== null) continue;
    const { key, writeType, shortValue } = event;
    if (writeType === 'Delete') writes.push({ key, value: null });
    if (writeType !== 'Put') continue;
    const value = shortValue ?? longValues.find((each) => each.key === key)?.value;
    if (value === undefined) return null;
    writes.push({ key, value });
  }
  return writes.length > 0 ? writes : null;
}

function txnPattern(events: readonly MvccEvent[]): string {
  const records = events.filter((event) => event.type === 'mvcc/write-written');
  const commits = records.filter(({ writeType }) => writeType !== 'Rollback');
  const locks = events.filter((event) => event.type === 'mvcc/lock-written');
  const writes = committedWritesIn(events);
  // An entry alone does not tell a second phase from a one-phase commit that releases pessimistic locks.
  if (writes && events.some(({ type }) => type === 'mvcc/lock-removed'))
    return `(commit ${keysPattern(commits)}|${writesPattern(writes)})`;
  if (writes) return writesPattern(writes);
  if (commits.length > 0) return `commit ${keysPattern(commits)}`;
  if (records.length > 0) return `undo ${keysPattern(records)}`;
  // An entry alone does not tell a new lock from one whose min_commit_ts a reader has pushed.
  if (locks.length > 0) return `(lock|push) ${keysPattern(locks)}`;
  const onlyUnlocks = events.every(({ type }) => type === 'mvcc/lock-removed');
  return onlyUnlocks ? `unlock ${keysPattern(events)}` : 'collect garbage';
}

function patternOf(entry: Entry): string {
  if (entry.entryType === 'EntryNormal' && entry.data === '') return 'no-op';
  const { ops, admin } = commandOf(entry);
  if (admin) return ADMIN_LABELS[admin.type] ?? admin.type;
  const events = eventsOfBatch(ops);
  if (events.length > 0) return txnPattern(events);
  if (ops[0]?.type === 'delete-range') return 'delete a range';
  const writes = ops.flatMap((op) =>
    op.type === 'put' ? { key: decodeRawKey(op.key)!, value: decodeRawValue(op.value) } : [],
  );
  return writesPattern(writes);
}

/** Returns the pattern that an entry's label must match in English. */
export const labelPatternOf = (entry: Entry): RegExp => new RegExp(`^${patternOf(entry)}$`, 's');
