// Finds the log entries that changed a key or its lock, from what the replicas applied. A request that was answered may have
// changed nothing, and one that was never answered may have, so the clients' records cannot tell.

import { isInRange, type Bytes } from '../../base/bytes.ts';
import { countWhile } from '../../base/sorted.ts';
import type { JournalRecord, LoomEvent } from '../../sim/record.ts';
import { outsideCall } from '../../tikv/client/outside.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import type { PlainTs } from '../../tikv/mvcc/timestamp.ts';
import { RAFT_INIT_LOG_INDEX } from '../../tikv/raftstore/bootstrap.ts';
import type { DescribedEntry, EntryContent } from '../../tikv/raftstore/event.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { regionHolds } from '../../tikv/raftstore/region.ts';
import { during, having, last, type Asked, type RecordOf } from '../journal/search.ts';
import type { LostEntry } from '../state/clients.ts';
import type { LockRow } from '../state/mvcc.ts';
import { writesIn } from '../state/recovery.ts';
import { callId, type Sent } from '../trace/calls.ts';
import { isWhole } from './cause.ts';
import { operationOfCall } from './requests.ts';

/** The record with which the first replica reported an entry as applied. */
export type Applied = RecordOf<'raftstore/applied'>;

export interface KeyWrite {
  readonly applied: Applied;
  /** Null stands for a delete. It is undefined for a long value whose record is no longer kept. */
  readonly value: Bytes | null | undefined;
  /** The transaction whose version this is. */
  readonly startTs: PlainTs | null;
  readonly isRange: boolean;
}

export interface LockChange {
  readonly applied: Applied;
  /** The lock that the entry left on the key. */
  readonly lock: LockRow | null;
}

/** The records of a type up to the moment in question, oldest first. */
export function soFar<T extends LoomEvent['type']>(
  asked: Asked,
  type: T,
  test?: (record: RecordOf<T>) => boolean,
): RecordOf<T>[] {
  const { at, records } = asked.world;
  return during(asked, type, { from: 0, to: at }, test).filter(({ n }) => n < records);
}

/** Oldest first. A write of the same value counts, but a deleted range only if the key had a value. */
export function writesOf(asked: Asked, space: KeySpace, key: Bytes): KeyWrite[] {
  let hasValue = false;
  return eachOnce(space === 'raw' ? rawWrites(asked, key) : txnWrites(asked, key)).filter(
    ({ applied, value, isRange }) => {
      const isChange = hasValue || !isRange;
      if (lossOf(asked, applied, { space, key }) === null) hasValue = value !== null;
      return isChange;
    },
  );
}

function rawWrites(asked: Asked, key: Bytes): KeyWrite[] {
  const byDigest = new Map<number, DescribedEntry>();
  for (const { event } of soFar(asked, 'raftstore/entries-taken'))
    for (const entry of event.entries)
      if (rawValueIn(entry.content, key) !== undefined) byDigest.set(entry.digest, entry);
  return soFar(asked, 'raftstore/applied', ({ event }) => event.refused !== true).flatMap(
    (applied) => {
      const content = byDigest.get(applied.event.digest)?.content;
      if (content === undefined) return [];
      const isRange = content.type === 'delete-range';
      return [{ applied, value: rawValueIn(content, key), startTs: null, isRange }];
    },
  );
}

/** Undefined if the entry leaves the key alone. A compare-and-swap gets an entry only if it matched, and that is a put. */
function rawValueIn(content: EntryContent, key: Bytes): Bytes | null | undefined {
  if (content.type !== 'delete-range')
    return writesIn(content).findLast(([each]) => each === key)?.[1];
  return content.space === 'raw' && isInRange(key, content) ? null : undefined;
}

function txnWrites(asked: Asked, key: Bytes): KeyWrite[] {
  // Only a rollback sets a fence, when it writes an old version again because their timestamps collide.
  const rows = soFar(asked, 'mvcc/write-written', having({ key, gcFence: null }));
  const versions = rows.filter(({ event }) => ['Put', 'Delete'].includes(event.writeType));
  const values = soFar(asked, 'mvcc/value-written', having({ key }));
  const long = new Map(values.map(({ event }) => [event.startTs, event.value]));
  return withEntries(asked, [...versions, ...rangeDeletes(asked, key)], ({ event }) => {
    if (event.type === 'mvcc/range-deleted') return { value: null, startTs: null, isRange: true };
    const { writeType, shortValue, startTs } = event;
    const value = writeType === 'Put' ? (shortValue ?? long.get(startTs)) : null;
    return { value, startTs, isRange: false };
  });
}

/** Oldest first. A heartbeat or a reader's push writes a lock again, so not every one of these takes it. */
export function lockChangesOf(asked: Asked, key: Bytes): LockChange[] {
  const records = [
    ...soFar(asked, 'mvcc/lock-written', having({ key })),
    ...soFar(asked, 'mvcc/lock-removed', having({ key })),
    ...rangeDeletes(asked, key),
  ];
  const changes = withEntries(asked, records, ({ event }) => ({
    lock: event.type === 'mvcc/lock-written' ? event : null,
  }));
  return eachOnce(changes);
}

const rangeDeletes = (asked: Asked, key: Bytes): RecordOf<'mvcc/range-deleted'>[] =>
  soFar(asked, 'mvcc/range-deleted', ({ event }) => isInRange(key, event));

/** A store reports the rows of an entry just before it reports the entry as applied. */
function withEntries<Row extends JournalRecord, Effect>(
  asked: Asked,
  rows: readonly Row[],
  effectOf: (row: Row) => Effect,
): (Effect & { applied: Applied })[] {
  const all = asked.records.ofType('raftstore/applied') as readonly Applied[];
  return rows
    .toSorted((a, b) => a.n - b.n)
    .flatMap((row) => {
      const next = countWhile(all, ({ n }) => n < row.n);
      // The entries before the oldest one that is kept are unknown.
      if (next === 0) return [];
      for (let i = next; all[i]?.at === row.at; i++)
        if (all[i]!.id.node === row.id.node) return [{ ...effectOf(row), applied: all[i]! }];
      return [];
    });
}

/** Every replica applies an entry, and does so again after a restart. Only the first time changes the key. */
function eachOnce<Change extends { applied: Applied }>(changes: readonly Change[]): Change[] {
  const newest = new Map<RegionId, Applied['event']>();
  return changes.filter(({ applied: { event } }) => {
    const seen = newest.get(event.region);
    if (seen && (event.term - seen.term || event.index - seen.index) <= 0) return false;
    newest.set(event.region, event);
    return true;
  });
}

/** Null unless an unsafe recovery took back what the entry did to this key. */
export function lossOf(
  { world }: Asked,
  { event: { region, index, term } }: Applied,
  name: { space: KeySpace; key: Bytes },
): LostEntry | null {
  const bound = boundOf(name.space, name.key);
  const loss = world.recovery.losses.find(
    ({ keys, entries }) =>
      regionHolds(keys, bound) &&
      entries.some(
        (each) => each.region.id === region && each.index === index && each.term === term,
      ),
  );
  return loss === undefined ? null : { region, index, at: loss.at };
}

const proposalOf = (asked: Asked, { at, event: { region, index, term } }: Applied) =>
  last(asked, 'raftstore/proposed', at, having({ region, index, term }));

interface Call {
  readonly client: NodeId;
  readonly op: number;
  readonly does: string;
}

/** The call that became this entry: who sent it, for which operation, and its type. Null if that is no longer kept. */
export function callBehind(asked: Asked, applied: Applied): Call | null {
  const proposed = proposalOf(asked, applied);
  if (proposed === null) return null;
  const { client, request } = proposed.event;
  const isCall = (sent: Sent): boolean => sent.id.node === client && callId(sent) === request;
  const message = last(asked, 'network/sent', proposed, isCall)?.event.message;
  if (message === undefined || !('request' in message)) return null;
  const outside = request - outsideCall(0);
  const op = outside >= 0 ? outside : operationOfCall(asked, client, request, proposed);
  return op === null ? null : { client, op, does: message.request.type };
}

/** Messages are the first records to go. An operation is still certain if it is the only one that asked for this. */
export function onlyOperation(records: readonly { event: { op: number } }[]): number | null {
  const ops = new Set(records.map(({ event }) => event.op));
  return ops.size === 1 ? (records[0]?.event.op ?? null) : null;
}

/** What a request wants the key to hold. Undefined if it leaves the key alone. */
export function wantedBy(request: ClientRequest, key: Bytes): Bytes | null | undefined {
  if (request.type === 'batch-put') return request.pairs.findLast(([each]) => each === key)?.[1];
  if (request.type === 'batch-delete') return request.keys.includes(key) ? null : undefined;
  if (request.type === 'delete-range') return isInRange(key, request) ? null : undefined;
  if (!('key' in request) || request.key !== key) return undefined;
  return 'value' in request ? request.value : request.type.endsWith('delete') ? null : undefined;
}

/** The operation behind a write whose messages are no longer kept, if that is certain. */
export function onlyAsker(
  asked: Asked,
  key: Bytes,
  { applied, value, startTs }: KeyWrite,
): number | null {
  if (startTs !== null)
    return onlyOperation(soFar(asked, 'client/txn-prewriting', having({ startTs })));
  const client = proposalOf(asked, applied)?.event.client;
  const started = soFar(
    asked,
    'client/op-started',
    ({ n, id }) => id.node === client && n < applied.n,
  );
  return onlyOperation(started.filter(({ event }) => wantedBy(event.request, key) === value));
}

/** Whether the records show what became of every entry that names the key, back to the cluster's empty disks. */
export function isOnRecord(asked: Asked, space: KeySpace, key: Bytes): boolean {
  if (!isWhole(asked) || soFar(asked, 'raftstore/store-bootstrapped').length === 0) return false;
  // Each type of record is dropped from its oldest on, and the frequent types first.
  const taken = soFar(asked, 'raftstore/entries-taken');
  if (taken[0]?.at !== soFar(asked, 'raft/became-leader')[0]?.at) return false;
  const named = taken
    .flatMap(({ event }) => event.entries)
    .filter(({ content }) =>
      space === 'raw'
        ? writesIn(content).some(([each]) => each === key)
        : content.type === 'txn' && content.does === 'commit' && content.keys.includes(key),
    );
  const applied = soFar(asked, 'raftstore/applied').filter(({ event }) => event.refused !== true);
  const [first] = applied;
  const isFromStart =
    !first ||
    (first.event.region === taken[0]?.event.region &&
      first.event.index === RAFT_INIT_LOG_INDEX + 1);
  // An entry that commits only a Lock record names the key too.
  const rows = soFar(asked, 'mvcc/write-written', having({ key }));
  const seen = withEntries(asked, rows, () => ({})).map((row) => row.applied.event.digest);
  const ran = new Set(applied.map(({ event }) => event.digest));
  return named.every(({ digest }) => isFromStart && (!ran.has(digest) || seen.includes(digest)));
}
