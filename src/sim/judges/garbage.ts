// Checks invariant M14: garbage collection removes nothing that a lock, a later read or an open transaction needs.

import { phrase } from '../../base/phrase.ts';
import type { Bytes } from '../../base/bytes.ts';
import { printable } from '../../base/printable.ts';
import { PD_NODE, type Micros, type NodeId } from '../../tikv/ids.ts';
import { tsOf, type Ts } from '../../tikv/mvcc/timestamp.ts';
import { READER_GOOD_FOR } from '../../tikv/pd/gc-state.ts';
import { newClock, readClock, setClock, setRate, steadyClock } from '../clock.ts';
import type { RecordId } from '../record-id.ts';
import type { EventOfType } from '../record.ts';
import type { RaftPast } from './raft-past.ts';
import { nodeLabel, judgeOf, type Finding, type Judge, evictOldest } from './judge.ts';
import type { RecordOf } from './record-of.ts';
import { isData } from './txn-past.ts';
import { txnWords } from './txns.ts';

/** How many of the clients' min start_ts reports to remember, since the network may deliver them late or twice. */
const REPORTS_MAX = 256;

/** A client's open transaction. */
interface Reader {
  readonly startTs: Ts;
  readonly by: RecordId;
  /** When PD last accepted a report of this transaction's start_ts, by PD's clock. */
  heardAt: Micros;
  /** When the client last sent such a report to PD. */
  triedAt: Micros;
  /** Whether the client has been paused or had its clock changed since that report. */
  isStalled: boolean;
}

/** A lock older than the transaction safe point that still existed when that safe point advanced. */
interface OldLock {
  readonly key: Bytes;
  readonly startTs: Ts;
  /** The safe point of the first GC round that had to resolve this lock. An earlier, overlapping round may have missed it. */
  readonly round: Ts;
}

const newMemory = () => ({
  /** The reported start timestamps by client and call. Null means that the client has stopped reading. */
  reports: new Map<string, Ts | null>(),
  pdClock: newClock(),
  /** The PD leader, whose monotonic clock serves as the reference, and each node's clock drift. */
  pdLeader: null as NodeId | null,
  drifts: new Map<NodeId, number>(),
  readers: new Map<NodeId, Reader>(),
  txnSafePoint: 0,
  locks: [] as readonly OldLock[],
  /** The highest safe point that the user has set explicitly. Such a safe point may advance past open transactions. */
  named: 0,
});
type Memory = ReturnType<typeof newMemory>;

export function onlyGarbage(): Judge {
  const memory = newMemory();
  return judgeOf({
    id: 'inv:M14',
    name: 'only-garbage',
    reads: [
      'client/op-started',
      'network/sent',
      'client/txn-begun',
      'client/txn-ended',
      'node/killed',
      'node/destroyed',
      'node/paused',
      'node/clock-set',
      'pd/became-leader',
      'pd/safe-point-moved',
      'mvcc/write-removed',
    ],
    skipsReplication: true,
    memory,
    find(record, past) {
      const { event } = record;
      switch (event.type) {
        case 'client/op-started':
          if (event.request.type === 'gc')
            memory.named = Math.max(memory.named, event.request.safePoint ?? 0);
          return null;
        case 'network/sent':
          noteReport(memory, record as RecordOf<'network/sent'>);
          return null;
        case 'client/txn-begun':
          trackReader(memory, record as RecordOf<'client/txn-begun'>);
          return null;
        case 'client/txn-ended':
        case 'node/killed':
        case 'node/destroyed':
          memory.readers.delete('node' in event ? event.node : record.id.node);
          return null;
        case 'node/paused':
          markStalled(memory, event.node);
          return null;
        case 'node/clock-set':
          markStalled(memory, event.node);
          memory.drifts.set(event.node, event.ppm);
          if (event.node === memory.pdLeader) setRate(memory.pdClock, record.at, event.ppm);
          else if (event.node === PD_NODE && memory.pdLeader === null)
            setClock(memory.pdClock, record.at, event);
          return null;
        case 'pd/became-leader':
          for (const reader of memory.readers.values()) reader.heardAt = -Infinity;
          memory.pdLeader = record.id.node;
          memory.pdClock = steadyClock(record.at, memory.drifts.get(record.id.node) ?? 0);
          return null;
        case 'pd/safe-point-moved':
          return (
            overtakenReader(memory, record as RecordOf<'pd/safe-point-moved'>) ??
            leftoverLock(memory, event, past)
          );
        case 'mvcc/write-removed': {
          const { region, key } = event;
          return past.isFirst(region, record.id.node) ? neededVersion(event, past, key) : null;
        }
      }
    },
  });
}

function trackReader(
  { readers }: Memory,
  { event: { startTs }, id }: RecordOf<'client/txn-begun'>,
): void {
  const never = -Infinity;
  readers.set(id.node, { startTs, by: id, heardAt: never, triedAt: never, isStalled: false });
}

function markStalled({ readers }: Memory, node: NodeId): void {
  const reader = readers.get(node);
  if (reader !== undefined) reader.isStalled = true;
}

/** Tracks the clients' min start_ts reports. A report counts as received once PD has responded to it. */
function noteReport(memory: Memory, { event, at }: RecordOf<'network/sent'>): void {
  const { from, to, message } = event;
  const { reports, readers, pdClock } = memory;
  if (message.type === 'pd-request') {
    // Forget any earlier call with this id, because a restarted client reuses call ids.
    const call = `${from} ${message.id}`;
    reports.delete(call);
    if (message.call.type === 'report-min-start-ts') reports.set(call, message.call.startTs);
    const reader = readers.get(from);
    if (reader !== undefined && reader.startTs === reports.get(call)) {
      reader.triedAt = at;
      reader.isStalled = false;
    }
    evictOldest(reports, REPORTS_MAX);
  }
  if (message.type !== 'pd-response' || message.answer.type !== 'gc-state') return;
  const reader = readers.get(to);
  if (reader !== undefined && reader.startTs === reports.get(`${to} ${message.id}`))
    reader.heardAt = readClock(pdClock, at);
}

/**
 * Reports a safe point that advances past an open transaction. That is allowed only if PD has no recent report from the
 * client, and the client either tried to send one or was stalled.
 */
function overtakenReader(
  memory: Memory,
  { event, at }: RecordOf<'pd/safe-point-moved'>,
): Finding | null {
  const { txnSafePoint: safePoint } = event;
  if (safePoint <= Math.max(memory.txnSafePoint, memory.named)) return null;
  const now = readClock(memory.pdClock, at);
  for (const [client, reader] of memory.readers) {
    if (reader.startTs > safePoint || reader.startTs <= memory.txnSafePoint) continue;
    const isExcusable = reader.isStalled || at - reader.triedAt < READER_GOOD_FOR;
    if (isExcusable && now - reader.heardAt >= READER_GOOD_FOR) continue;
    return {
      says: phrase('The safe point moves to {safePoint}, and {client} still reads at {startTs}.', {
        safePoint,
        client: nodeLabel(client),
        startTs: reader.startTs,
      }),
      facts: { safePoint, client, readTs: reader.startTs },
      witnesses: [reader.by],
    };
  }
  return null;
}

function leftoverLock(
  memory: Memory,
  { txnSafePoint, gcSafePoint }: EventOfType<'pd/safe-point-moved'>,
  past: RaftPast,
): Finding | null {
  const { keys } = past.txns;
  if (txnSafePoint > memory.txnSafePoint) {
    memory.txnSafePoint = txnSafePoint;
    const before = new Map(memory.locks.map((old) => [old.key, old]));
    memory.locks = [...keys].flatMap(([key, { lock }]) => {
      if (lock === null || lock.type === 'Pessimistic' || lock.startTs > txnSafePoint) return [];
      const old = before.get(key);
      const { startTs } = lock;
      return old?.startTs === startTs ? old : { key, startTs, round: txnSafePoint };
    });
  }
  if (gcSafePoint <= past.txns.safePoint) return null;
  const leftover = memory.locks.find(
    ({ key, startTs, round }) => round <= gcSafePoint && keys.get(key)?.lock?.startTs === startTs,
  );
  if (leftover === undefined) return null;
  const { key, startTs } = leftover;
  return {
    says: phrase('Versions up to {gcSafePoint} may go, and {txn} still has a lock on {key}.', {
      gcSafePoint,
      txn: txnWords(past, startTs),
      key: printable(key),
    }),
    facts: { safePoint: gcSafePoint, key, startTs },
    witnesses: [keys.get(key)?.lock?.by],
  };
}

/** Reports the removal of a version that reads at or after the safe point still need. Rollback records are exempt. */
function neededVersion(
  event: EventOfType<'mvcc/write-removed'>,
  { txns: { keys, safePoint } }: RaftPast,
  key: Bytes,
): Finding | null {
  const ts = tsOf(event.commitTs);
  const history = keys.get(key);
  const removed = history?.writes.find((write) => write.ts === ts);
  if (history === undefined || removed === undefined || removed.type === 'Rollback') return null;
  const isHidden = history.writes.some(
    (write) => isData(write) && write.ts > ts && write.ts <= safePoint,
  );
  if (ts <= safePoint && (isHidden || removed.type !== 'Put')) return null;
  return {
    says: phrase('The version of {key} at {ts} is removed. Reads from {from} on need it.', {
      key: printable(key),
      ts,
      from: Math.max(ts, safePoint),
    }),
    facts: { key, commitTs: ts, safePoint },
    witnesses: [removed.by],
  };
}
