// Checks invariants M7 to M10 and M15: committed versions never change, and reads see the right ones.

import { phrase } from '../../base/phrase.ts';
import { printable } from '../../base/printable.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { isAutocommit } from '../../tikv/client/request.ts';
import { tsOf, type Ts } from '../../tikv/mvcc/timestamp.ts';
import type { RecordId } from '../record-id.ts';
import type { EventOfType } from '../record.ts';
import type { RaftPast } from './raft-past.ts';
import { judgeOf, type Finding, type Judge, evictOldest } from './judge.ts';
import {
  isReadingStatement,
  READER_EVENTS,
  wrongTimestamp,
  type ReadingClient,
} from './read-timestamps.ts';
import { isData, visibleAt, type LockPast } from './txn-past.ts';
import { judgeOfWrites, txnWords } from './txns.ts';

/**
 * Checks that no version is overwritten. A commit may replace a rollback record only if the rollback is unprotected, or
 * the commit record keeps it as a flag.
 */
export const versionStays = (): Judge =>
  judgeOfWrites({
    id: 'inv:M7',
    name: 'version-stays',
    find({ key, ts, startTs, hasRollback, on, txn }, past) {
      const existing = on?.writes.find((write) => write.ts === ts);
      if (existing === undefined || existing.startTs === startTs) return null;
      if (existing.type === 'Rollback' && (!existing.isProtected || hasRollback)) return null;
      return {
        says: phrase('{txn} overwrites the version of {key} at {ts}, which {otherTxn} wrote.', {
          txn: txnWords(past, startTs),
          key: printable(key),
          ts,
          otherTxn: txnWords(past, existing.startTs),
        }),
        facts: {
          key,
          commitTs: ts,
          startTs,
          stood: existing.startTs,
          ...(txn?.unlocked.has(key) === true && { missingLock: true }),
        },
        witnesses: [existing.by],
      };
    },
  });

/** Checks that no transaction overwrites a version committed after its start_ts or, if it is pessimistic, its for_update_ts. */
export const noLostUpdate = (): Judge =>
  judgeOfWrites({
    id: 'inv:M8',
    name: 'no-lost-update',
    find({ key, ts, startTs, type, on, txn }, past) {
      if (type === 'Rollback') return null;
      // Ignore Lock records that GC has removed: they changed no value, and no store can see a conflict with them.
      const newest = on?.writes.findLast(
        (write) => isData(write) || (write.type === 'Lock' && !write.isCollected),
      );
      if (newest === undefined || newest.startTs === startTs) return null;
      if (Math.max(startTs, txn?.forUpdateTs ?? 0) >= newest.ts && ts > startTs) return null;
      const missingLock = txn?.unlocked.has(key) === true;
      const overwrites = phrase(
        '{txn} overwrites {key}, but has not seen what {otherTxn} wrote there.',
        {
          txn: txnWords(past, startTs),
          key: printable(key),
          otherTxn: txnWords(past, newest.startTs),
        },
      );
      return {
        says: missingLock
          ? phrase(
              '{overwrites} It is pessimistic and never locked {key}, so no store checked that key for a conflict.',
              { overwrites, key: printable(key) },
            )
          : overwrites,
        facts: {
          key,
          startTs,
          commitTs: ts,
          missed: newest.ts,
          ...(missingLock && { missingLock }),
        },
        witnesses: [newest.by],
      };
    },
  });

/** Returns the lock as a visible version if the read took its value, or if it committed at or before the read's timestamp. */
function lockedVersion(past: RaftPast, lock: LockPast | null, read: EventOfType<'mvcc/key-read'>) {
  if (lock === null || !isData(lock)) return null;
  const { startTs, type, by } = lock;
  const txn = past.txns.txns.get(startTs);
  const commit = txn?.commit ?? txn?.acknowledged;
  const ts = commit?.ts ?? Infinity;
  // If this lock blocked the read, the client read through it knowing that it had committed. A follower may see an older
  // lock.
  const isRead = read.verdicts.some(
    ({ rule, holds, facts }) =>
      rule === 'mvcc/lock-blocks-read' && holds && facts.lockTs === startTs,
  );
  const readTs = tsOf(read.readTs);
  return isRead || ts <= readTs ? { startTs, type, by, ts: Math.min(ts, readTs) } : null;
}

export function snapshotRead(): Judge {
  const clients = new Map<NodeId, ReadingClient>();
  return judgeOf({
    id: 'inv:M9',
    name: 'snapshot-read',
    reads: ['mvcc/key-read', ...READER_EVENTS],
    skipsReplication: true,
    memory: { clients },
    find: (record, past) =>
      record.event.type === 'mvcc/key-read'
        ? wrongVersion(record.event, past)
        : wrongTimestamp(clients, record, past),
  });
}

function wrongVersion(event: EventOfType<'mvcc/key-read'>, past: RaftPast): Finding | null {
  const { key, readTs, found } = event;
  const known = past.txns.keys.get(key);
  if (known === undefined || readTs === 'max' || past.txns.madeUp.has(readTs)) return null;
  // Skip reads below the safe point. Their versions may have been collected, and the client discards the result.
  if (readTs < past.txns.safePoint) return null;
  const visible = lockedVersion(past, known.lock, event) ?? visibleAt(known, readTs);
  if (visible === null) return futureVersion(event, past);
  const startTs = event.startTs === null ? null : tsOf(event.startTs);
  if (startTs === (visible.type === 'Put' ? visible.startTs : null)) return null;

  return {
    says: found
      ? phrase(
          'A read of {key} at {readTs} returns what {txn} wrote, and misses what {otherTxn} committed at {ts}.',
          {
            key: printable(key),
            readTs,
            txn: txnWords(past, startTs ?? 0),
            otherTxn: txnWords(past, visible.startTs),
            ts: visible.ts,
          },
        )
      : phrase(
          'A read of {key} at {readTs} finds no version, and misses what {txn} committed at {ts}.',
          { key: printable(key), readTs, txn: txnWords(past, visible.startTs), ts: visible.ts },
        ),
    facts: { key, readTs, returned: startTs, visible: visible.startTs, commitTs: visible.ts },
    witnesses: [visible.by],
  };
}

/** Reports a read that returned a version committed after its timestamp. This works even if no older version is tracked. */
function futureVersion(read: EventOfType<'mvcc/key-read'>, past: RaftPast): Finding | null {
  const { key, readTs } = read;
  if (read.startTs === null) return null;
  const startTs = tsOf(read.startTs);
  const commit = past.txns.txns.get(startTs)?.commit;
  const ts = tsOf(read.commitTs ?? commit?.ts ?? 0);
  if (ts <= tsOf(readTs)) return null;
  return {
    says: phrase('A read of {key} at {readTs} returns what {txn} committed later, at {ts}.', {
      key: printable(key),
      readTs,
      txn: txnWords(past, startTs),
      ts,
    }),
    facts: { key, readTs, returned: startTs, commitTs: ts },
    witnesses: [commit?.by],
  };
}

export const commitAfterReads = (): Judge =>
  judgeOfWrites({
    id: 'inv:M10',
    name: 'commit-after-reads',
    find({ key, ts, startTs, type, on }, past) {
      if (on === undefined || !isData({ type })) return null;
      const isWrong = (returned: Ts | null): boolean => {
        if (returned === startTs || (returned === null && type === 'Delete')) return false;
        // The read is fine if it returned a later version.
        return !on.writes.some((write) => write.startTs === returned && write.ts > ts);
      };
      const read = on.reads.find((one) => one.readTs >= ts && isWrong(one.startTs));
      if (read === undefined) return null;
      return {
        says: phrase(
          '{txn} commits {key} at {ts}. A read at {readTs} has already returned another version.',
          { txn: txnWords(past, startTs), key: printable(key), ts, readTs: read.readTs },
        ),
        facts: { key, startTs, commitTs: ts, readTs: read.readTs, returned: read.startTs },
        witnesses: [read.by],
      };
    },
  });

/** The maximum number of transactions to track while they wait for a start timestamp. The oldest is evicted first. */
const BEGINS_MAX = 1000;

interface Acknowledged {
  readonly ts: Ts;
  readonly by: RecordId;
}

/** Returns the commit timestamp that a store's response reports to an external program, or 0 if it reports no commit. */
function commitTsIn({ answer }: EventOfType<'client/outside-answered'>): Ts {
  if (answer.type !== 'txn-response' || !answer.result.ok) return 0;
  const { response } = answer.result;
  if (response.type === 'prewrite') return tsOf(response.onePcCommitTs);
  return response.type === 'commit' ? tsOf(response.commitTs) : 0;
}

/** Checks whether the event starts a read or transaction at the current time, rather than at an explicit past timestamp. */
function beginsNow(event: EventOfType<'client/op-started' | 'client/outside-sent'>): boolean {
  if (event.type === 'client/outside-sent')
    return event.message.type === 'pd-request' && event.message.call.type === 'tso';
  const { request } = event;
  if (isReadingStatement(request) || isAutocommit(request)) return true;
  return request.type === 'move' || (request.type === 'begin' && !('at' in request));
}

function startTsIn(
  event: EventOfType<
    | 'client/txn-begun'
    | 'client/autocommit-begun'
    | 'client/read-ts-chosen'
    | 'client/op-ended'
    | 'client/outside-answered'
  >,
): Ts | null {
  if (event.type === 'client/op-ended') return null;
  if (event.type === 'client/read-ts-chosen') return event.readTs;
  if (event.type !== 'client/outside-answered') return event.startTs;
  const { answer } = event;
  if (answer.type !== 'pd-response' || answer.answer.type !== 'tso') return null;
  return answer.answer.timestamp - answer.answer.count + 1;
}

const staleStatement = (
  { startTs, readTs }: EventOfType<'client/read-ts-chosen'>,
  { ts, by }: Acknowledged,
  past: RaftPast,
): Finding => ({
  says: phrase(
    '{txn} reads at {readTs}, before the commit at {ts} that was already acknowledged.',
    { txn: txnWords(past, startTs), readTs, ts },
  ),
  facts: { startTs, readTs, acknowledged: ts },
  witnesses: [by],
});

/** Checks that a transaction or a read-committed statement sees every commit that was acknowledged before it began. */
export function seesAcknowledged(): Judge {
  const begins = new Map<string, Acknowledged>();
  const memory = { begins, newest: null as Acknowledged | null };
  const acknowledge = (ts: Ts, by: RecordId): void => {
    if (ts > (memory.newest?.ts ?? 0)) memory.newest = { ts, by };
  };
  return judgeOf({
    id: 'inv:M15',
    name: 'sees-acknowledged',
    reads: [
      'client/op-started',
      'client/op-ended',
      'client/read-ts-chosen',
      'client/txn-begun',
      'client/txn-ended',
      'client/autocommit-begun',
      'client/autocommit-ended',
      'client/outside-sent',
      'client/outside-answered',
    ],
    memory,
    find({ event, id }, past) {
      const { issued, madeUp } = past.txns;
      if (event.type === 'client/txn-ended' || event.type === 'client/autocommit-ended') {
        const ts = event.commitTs ?? 0;
        // Ignore a commit_ts that is ahead of PD because an external program read at a made-up future timestamp.
        if (ts <= issued + 1 || madeUp.size === 0) acknowledge(ts, id);
        return null;
      }
      const begin = `${id.node} ${event.op}`;
      if (event.type === 'client/op-started' || event.type === 'client/outside-sent') {
        if (!beginsNow(event) || memory.newest === null) return null;
        begins.set(begin, memory.newest);
        evictOldest(begins, BEGINS_MAX);
        return null;
      }
      // The cluster guarantees nothing for a commit at a future timestamp that an external program made up.
      if (event.type === 'client/outside-answered' && commitTsIn(event) <= issued + 1)
        acknowledge(commitTsIn(event), id);
      const before = begins.get(begin);
      const startTs = startTsIn(event);
      begins.delete(begin);
      if (before === undefined || startTs === null || before.ts <= startTs) return null;
      if (event.type === 'client/read-ts-chosen') return staleStatement(event, before, past);

      return {
        says:
          'name' in event
            ? phrase(
                '{client}’s transaction {name} begins at {startTs}, before the commit at {ts} that was already acknowledged.',
                { client: id.node, name: event.name, startTs, ts: before.ts },
              )
            : phrase(
                '{client}’s next transaction begins at {startTs}, before the commit at {ts} that was already acknowledged.',
                { client: id.node, startTs, ts: before.ts },
              ),
        facts: { client: id.node, startTs, acknowledged: before.ts },
        witnesses: [before.by],
      };
    },
  });
}
