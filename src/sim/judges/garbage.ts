// M14: what is collected is garbage. Readers of whom PD knows, locks and later reads need none of it.

import { textOf, type Bytes } from '../../base/bytes.ts';
import { PD_NODE, type Micros, type NodeId } from '../../tikv/ids.ts';
import { tsOf, type Ts } from '../../tikv/mvcc/timestamp.ts';
import type { RecordId } from '../record-id.ts';
import type { Chronicle } from './chronicle.ts';
import { called, judgeOf, type Finding, type Judge } from './judge.ts';
import type { RecordOf } from './record-of.ts';
import { isData, type KeyPast, type Told } from './txn-past.ts';
import { txnWords } from './txns.ts';

/** PD counts on a reader for so long after its report. */
const READER_GOOD_FOR: Micros = 15_000_000;

interface Reader {
  readonly startTs: Ts;
  readonly at: Micros;
  readonly by: RecordId;
}

/** A lock from before the safe point, when clients were told of it. */
interface OldLock {
  readonly key: Bytes;
  readonly startTs: Ts;
}

const newMemory = () => ({
  /** The newest report of each client, until PD has answered it; without a timestamp it reads no more. */
  reports: new Map<NodeId, { readonly call: number; readonly startTs: Ts | null }>(),
  readers: new Map<NodeId, Reader>(),
  txnSafePoint: 0,
  locks: [] as readonly OldLock[],
  /** The latest safe point that a person has named: it may disturb readers. */
  named: 0,
});
type Memory = ReturnType<typeof newMemory>;

export function onlyGarbage(): Judge {
  const memory = newMemory();
  return judgeOf({
    id: 'inv:M14',
    name: 'only-garbage',
    says: 'Garbage collection removes nothing that a reader or a lock still needs.',
    reads: [
      'client/op-started',
      'network/sent',
      'node/booted',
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
        case 'node/booted':
          if (event.node === PD_NODE) memory.readers.clear();
          return null;
        case 'pd/safe-point-moved':
          return (
            disturbedReader(memory, record as RecordOf<'pd/safe-point-moved'>) ??
            leftLock(memory, event, past)
          );
        case 'mvcc/write-removed': {
          const { region, key } = event;
          return past.isFirst(region, record.id.node) ? neededVersion(event, past, key) : null;
        }
      }
    },
  });
}

/** PD knows of a reader once it has answered the report. */
function noteReport(memory: Memory, { event, id, at }: RecordOf<'network/sent'>): void {
  const { from, to, message } = event;
  if (message.type === 'pd-request' && message.call.type === 'report-min-start-ts')
    memory.reports.set(from, { call: message.id, startTs: message.call.startTs });
  if (message.type !== 'pd-response') return;
  const report = memory.reports.get(to);
  if (report?.call !== message.id) return;
  memory.reports.delete(to);
  const { startTs } = report;
  if (startTs === null) memory.readers.delete(to);
  else memory.readers.set(to, { startTs, at, by: id });
}

function disturbedReader(
  memory: Memory,
  { event, at }: RecordOf<'pd/safe-point-moved'>,
): Finding | null {
  const { txnSafePoint: safePoint } = event;
  if (safePoint <= Math.max(memory.txnSafePoint, memory.named)) return null;
  for (const [client, reader] of memory.readers) {
    if (reader.startTs > safePoint || at - reader.at >= READER_GOOD_FOR) continue;
    return {
      text: `The safe point moves to ${safePoint}, and ${called(client)} still reads at ${reader.startTs}.`,
      facts: { safePoint, client, readTs: reader.startTs },
      witnesses: [reader.by],
    };
  }
  return null;
}

function leftLock(
  memory: Memory,
  { txnSafePoint, gcSafePoint }: Told<'pd/safe-point-moved'>,
  past: Chronicle,
): Finding | null {
  const { keys } = past.txns;
  if (txnSafePoint > memory.txnSafePoint) {
    memory.txnSafePoint = txnSafePoint;
    memory.locks = [...keys].flatMap(([key, { lock }]) =>
      lock !== null && lock.type !== 'Pessimistic' && lock.startTs <= txnSafePoint
        ? [{ key, startTs: lock.startTs }]
        : [],
    );
  }
  if (gcSafePoint <= past.txns.safePoint) return null;
  const left = memory.locks.find(({ key, startTs }) => keys.get(key)?.lock?.startTs === startTs);
  if (left === undefined) return null;
  const { key, startTs } = left;
  return {
    text: `Versions up to ${gcSafePoint} may go, and ${txnWords(past, startTs)} still has a lock on ${textOf(key)}.`,
    facts: { safePoint: gcSafePoint, key, startTs },
    witnesses: [keys.get(key)?.lock?.by],
  };
}

/** Reads at the safe point and later find what they found before. Rollbacks also go where a newer one takes their place. */
function neededVersion(
  event: Told<'mvcc/write-removed'>,
  { txns: { keys, safePoint } }: Chronicle,
  key: Bytes,
): Finding | null {
  const ts = tsOf(event.commitTs);
  const on: KeyPast | undefined = keys.get(key);
  const gone = on?.writes.find((write) => write.ts === ts);
  if (on === undefined || gone === undefined || gone.type === 'Rollback') return null;
  const isHidden = on.writes.some((one) => isData(one) && one.ts > ts && one.ts <= safePoint);
  if (ts <= safePoint && (isHidden || gone.type !== 'Put')) return null;
  return {
    text: `The version of ${textOf(key)} at ${ts} is removed. Reads from ${Math.max(ts, safePoint)} on need it.`,
    facts: { key, commitTs: ts, safePoint },
    witnesses: [gone.by],
  };
}
