// Groups transaction attempts into rounds for the Race figure. A round has a lane per client and per contested key.

import { bytesOf, type Bytes } from '../../../../base/bytes.ts';
import { countWhile } from '../../../../base/sorted.ts';
import { idText } from '../../../../sim/record-id.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { series } from '../../../state/format.ts';
import { ordinalOf, type TrackedTxn, type TxnKey } from '../../../state/mvcc.ts';
import type { World } from '../../../state/world.ts';
import { heldLocks, locksIn, txnOf } from '../../../topics/transactions/transaction.ts';
import type { FigureOptions } from '../kit/figure.ts';
import { isRoutineLoss, type FigureRun } from '../kit/run.ts';
import {
  hasSetupName as isSetup,
  type TxnAttempt,
  type AttemptStage,
} from '../../../topics/attempts/attempt.ts';
import { seenBy } from '../../../topics/attempts/accesses.ts';
import { txnHistoryOf } from '../../../topics/attempts/attempts.ts';
import { conflictCause, type ConflictCause } from '../../../topics/transactions/conflict-words.ts';
import { conflictOf } from '../../../topics/attempts/steps.ts';
import { plainWriteOf } from '../../../topics/transactions/plain-writes.ts';
import type { PlainTs } from '../../../../tikv/mvcc/timestamp.ts';

export interface RaceAttempt extends Readonly<TxnAttempt> {
  /** What the figure's summary calls this attempt: the client's name in a lesson, and the transaction's name otherwise. */
  readonly actor: string;
  /** The key on which the attempt failed, and what the other transaction had done to that key. */
  readonly conflict: { readonly key: Bytes; readonly cause: ConflictCause } | null;
  /** A store has applied the commit, or the client knows that the transaction is committed. */
  readonly isCommitted: boolean;
  /** The attempt lost to another transaction in a conflict or a deadlock. */
  readonly isWasted: boolean;
  /** The start and commit timestamps, if the figure shows timestamps. */
  readonly stamps: readonly { readonly stage: AttemptStage; readonly ts: string }[];
}

export interface ClientLane {
  readonly client: NodeId;
  /** The names of the client's two latest transactions in the round. */
  readonly txn: string;
  /** The time at which the client died, or null while it is running. */
  readonly diedAt: Micros | null;
  readonly losses: readonly { readonly at: Micros; readonly what: 'request' | 'answer' }[];
  /** The intervals that the client spends removing its locks in the background after a failure. */
  readonly cleanups: readonly Pick<AttemptStage, 'from' | 'to'>[];
}

export interface LaneLock {
  readonly client: NodeId;
  readonly holder: string;
  readonly startTs: number;
  readonly from: Micros;
  readonly to: Micros | null;
  readonly isPrimary: boolean;
  /** The lock outlived its TTL, and the figure is set to show expiry. */
  readonly isExpired: boolean;
}

export interface KeyValue {
  readonly at: Micros;
  readonly value: Bytes | null;
  /** True if a lock was rolled back at this point, so that the key kept its value. */
  readonly isKept: boolean;
}

export interface KeyLane {
  readonly key: Bytes;
  readonly locks: readonly LaneLock[];
  /** The key's values over time, starting with its value at the start of the round, if known. */
  readonly values: readonly KeyValue[];
}

export interface AttemptRound {
  readonly from: Micros;
  /** The last moment with any activity. */
  readonly to: Micros;
  /** Whether a stage or a lock is still open, in which case `to` is the current time. */
  readonly isGoingOn: boolean;
  readonly attempts: readonly RaceAttempt[];
  readonly clients: readonly ClientLane[];
  readonly keys: readonly KeyLane[];
}

/** A round has room for only this many attempts, and for `KEYS_SHOWN` keys. */
const ATTEMPTS_SHOWN = 8;
const KEYS_SHOWN = 3;
const CLIENTS_SHOWN = { least: 2, most: 4 } as const;

interface Group {
  readonly setup: TxnAttempt | null;
  readonly attempts: TxnAttempt[];
  /** The start time of the next group. */
  limit: Micros;
}

/** Splits the attempts into rounds. A transaction that writes the initial data starts a round, but is not drawn. */
function groupsOf(attempts: readonly TxnAttempt[]): Group[] {
  let group: Group = { setup: null, attempts: [], limit: Infinity };
  const groups = [group];
  for (const attempt of attempts) {
    if (isSetup(attempt) || attempt.isAfterRestart) {
      group.limit = attempt.from;
      group = { setup: isSetup(attempt) ? attempt : null, attempts: [], limit: Infinity };
      groups.push(group);
    }
    if (!isSetup(attempt)) group.attempts.push(attempt);
  }
  return groups;
}

/** Returns the latest round or, with `compare`, the latest two that are not empty. */
export function roundsOf(run: FigureRun, options: FigureOptions): AttemptRound[] {
  // Leave out an external program's transactions, because they overlap and so do not fit into one lane.
  const groups = groupsOf(
    txnHistoryOf(run.world).attempts.filter(({ origin }) => origin !== 'program'),
  );
  const nonEmpty = groups.filter(({ attempts }) => attempts.length > 0);
  const shown =
    options.show.includes('compare') && nonEmpty.length > 0 ? nonEmpty.slice(-2) : groups.slice(-1);
  return shown.map((group) => roundOf(run, options, group));
}

function roundOf(run: FigureRun, options: FigureOptions, group: Group): AttemptRound {
  const { world, records, now } = run;
  const attempts = group.attempts
    .slice(-ATTEMPTS_SHOWN)
    .map((each) => raceAttemptOf(world, each, options));
  const from = attempts[0]?.from ?? now;
  const span = { from, limit: group.limit, now, options };
  const keys = keysShown(world, attempts, group.setup, options).map((key) => ({
    key,
    locks: locksOn(world, key, span),
  }));
  const during = records.slice(
    countWhile(records, ({ at }) => at < from),
    countWhile(records, ({ at }) => at < group.limit),
  );
  const clients = clientsShown(world, attempts).map((client) => {
    const names = new Set(attempts.flatMap((each) => (each.client === client && each.name) || []));
    return { ...clientLane(client, during, keys), txn: series([...names].slice(-2)) };
  });
  const ends = [
    ...attempts.flatMap(({ stages, to }) => [to ?? from, ...stages.map((stage) => stage.to)]),
    ...keys.flatMap(({ locks }) => locks.map(({ to }) => to)),
  ];
  const to = Math.max(from, ...ends.map((end) => end ?? Math.min(now, group.limit)));
  const lanes = keys.map((lane) => ({ ...lane, values: valuesOf(run, lane.key, span, to) }));
  const isGoingOn = ends.includes(null) && to === now;
  return { from, to, isGoingOn, attempts, clients, keys: lanes };
}

function raceAttemptOf(
  world: World,
  attempt: TxnAttempt,
  { show, isUnscripted }: FigureOptions,
): RaceAttempt {
  const txn = attempt.startTs === null ? null : txnOf(world, attempt.startTs);
  const hasFailed = attempt.end === 'failed' || attempt.end === 'rolled-back';
  const error = txn?.conflict ? conflictOf(world, attempt) : null;
  const conflict = error && { key: error.key, cause: conflictCause(world, error) };
  const lastWork = attempt.stages.findLast(({ does }) => does !== 'held');
  const isDecided =
    ['commit', 'one-phase'].includes(lastWork?.does ?? '') && (txn?.committedAt ?? null) !== null;
  const stamps = (show.includes('timestamps') ? attempt.stages : []).flatMap((stage, i) => {
    const timestamp = stage.commitTs ?? (i === 0 ? attempt.startTs : null);
    const ts = timestamp === null ? null : ordinalOf(world.transactions, timestamp);
    return ts === null ? [] : [{ stage, ts }];
  });
  return {
    ...attempt,
    actor: isUnscripted && attempt.name !== '' ? attempt.name : attempt.client,
    stamps,
    conflict,
    isCommitted: attempt.end === 'committed' || isDecided,
    isWasted: hasFailed && (conflict !== null || isDeadlocked(attempt)),
  };
}

export const isDeadlocked = ({ stages }: Readonly<TxnAttempt>): boolean =>
  stages.some(({ trouble }) => trouble === 'deadlock');

const touchedBy = ({ stages, writes }: Readonly<TxnAttempt>): Bytes[] => [
  ...stages.flatMap(({ keys, values }) => [...keys, ...values.map(([key]) => key)]),
  ...writes.map(([key]) => key),
];

/** Picks the keys that get a lane, preferring highlighted keys and keys that several clients use. */
function keysShown(
  world: World,
  attempts: readonly RaceAttempt[],
  setup: TxnAttempt | null,
  { show, highlight, isUnscripted }: FigureOptions,
): Bytes[] {
  const touched = attempts.flatMap(touchedBy);
  const defaultKeys = touched.length === 0 && setup !== null ? touchedBy(setup) : touched;
  const named = highlight.flatMap((ref) => /^(?:key|lock):(.+)$/.exec(ref)?.[1] ?? []).map(bytesOf);
  const uses = (attempt: RaceAttempt, key: Bytes): boolean =>
    touchedBy(attempt).includes(key) ||
    attempt.steps.some((step) => seenBy(step, [key]).length > 0);
  const usersOf = (key: Bytes): Set<NodeId> =>
    new Set(attempts.filter((each) => uses(each, key)).map(({ client }) => client));
  const written = attempts.flatMap(({ writes }) => writes.map(([key]) => key));
  const contested = [...new Set([...written, ...touched])].filter((key) => usersOf(key).size > 1);
  const setupKeys = setup === null ? [] : touchedBy(setup);
  const others = show.includes('keys') ? [...defaultKeys, ...setupKeys] : [];
  const locked = heldLocks(world).flatMap(({ key }) => (touched.includes(key) ? key : []));
  const newest = isUnscripted ? [...locked, ...attempts.toReversed().flatMap(touchedBy)] : [];
  const wanted = [...new Set([...named, ...newest, ...contested, ...others])];
  return (wanted.length > 0 ? wanted.slice(0, KEYS_SHOWN) : defaultKeys.slice(0, 1)).toSorted();
}

/** Picks the clients that get a lane. Idle clients fill up the minimum, so that lanes stay put when they start. */
function clientsShown(world: World, attempts: readonly RaceAttempt[]): NodeId[] {
  const acting = [...new Set(attempts.map(({ client }) => client))].slice(-CLIENTS_SHOWN.most);
  const all = [...new Set([...acting, ...Object.keys(world.clients)])];
  return all.slice(0, Math.max(CLIENTS_SHOWN.least, acting.length)).toSorted();
}

function clientLane(
  client: NodeId,
  records: readonly JournalRecord[],
  keys: readonly Pick<KeyLane, 'locks'>[],
): Omit<ClientLane, 'txn'> {
  let diedAt: Micros | null = null;
  const losses: ClientLane['losses'][number][] = [];
  const cleanups: ClientLane['cleanups'][number][] = [];
  const routine = new Set(records.filter(isRoutineLoss).map(({ id }) => idText(id)));
  for (const { at, id, event } of records) {
    if (event.type === 'node/killed' && event.node === client) diedAt = at;
    else if (event.type === 'network/lost' && event.reason !== 'receiver-down') {
      if (routine.has(idText(event.sent))) continue;
      if (event.to === client) losses.push({ at, what: 'answer' });
      else if (event.sent.node === client) losses.push({ at, what: 'request' });
    } else if (event.type === 'client/txn-cleaning' && id.node === client) {
      const { startTs, commitTs } = event;
      const txnLocks = keys.flatMap(({ locks }) =>
        locks.filter((lock) => lock.startTs === startTs),
      );
      const end = Math.max(...txnLocks.map(({ to }) => to ?? Infinity));
      if (commitTs === null && end > at)
        cleanups.push({ from: at, to: end === Infinity ? null : end });
    }
  }
  return { client, diedAt, losses, cleanups };
}

interface Span {
  readonly from: Micros;
  readonly limit: Micros;
  readonly now: Micros;
  readonly options: FigureOptions;
}

const rowsOf = (world: World, key: Bytes) =>
  world.transactions.list.flatMap((txn) =>
    txn.keys.filter((row) => row.key === key).map((row) => ({ txn, row })),
  );

function locksOn(world: World, key: Bytes, { from, limit, now, options }: Span): LaneLock[] {
  const lockSpans = rowsOf(world, key).flatMap(({ txn, row }) =>
    locksIn(row).map((span) => ({ txn, ...span })),
  );
  const locks = lockSpans.flatMap(({ txn, lockedAt, endedAt, expiresAt }): LaneLock[] => {
    if (isSetup(txn) || lockedAt >= limit || (endedAt ?? Infinity) <= from) return [];
    const isExpired =
      options.show.includes('expiry') && expiresAt !== null && expiresAt <= (endedAt ?? now);
    const { client, name: holder, startTs, primary } = txn;
    const isPrimary = primary === key;
    return [{ client, holder, startTs, from: lockedAt, to: endedAt, isPrimary, isExpired }];
  });
  return locks.toSorted((a, b) => a.from - b.from);
}

/** Returns the values that plain writes gave a key, each at the time when the first replica applied it. */
function plainValuesOf({ world, records }: FigureRun, key: Bytes): KeyChange[] {
  const changes = new Map<PlainTs, KeyChange>();
  for (const { at, event } of records) {
    if (event.type !== 'mvcc/write-written' || !event.isAutocommit || event.key !== key) continue;
    const { startTs, writeType, shortValue } = event;
    const value = writeType === 'Put' ? (shortValue ?? plainWriteOf(world, startTs)?.value) : null;
    if (value !== undefined && !changes.has(startTs)) changes.set(startTs, { at, value });
  }
  return [...changes.values()];
}

function valuesOf(run: FigureRun, key: Bytes, { from, limit }: Span, to: Micros): KeyValue[] {
  let values: KeyValue[] = [];
  const ends = [
    ...rowsOf(run.world, key).flatMap(({ txn, row }) => endOf(txn, row)),
    ...plainValuesOf(run, key).filter(({ at }) => at <= to),
  ].toSorted((a, b) => a.at - b.at);
  for (const { at, value } of ends.filter((each) => each.at < limit)) {
    const before = values.at(-1);
    if (value !== undefined && at <= from) values = [{ at: from, value, isKept: false }];
    else if (value !== undefined) values.push({ at, value, isKept: false });
    else if (before !== undefined && at > from) values.push({ ...before, at, isKept: true });
  }
  return values;
}

interface KeyChange {
  readonly at: Micros;
  readonly value?: Bytes | null;
}

/** Returns the value that a transaction left on a key. The value is absent if the write was rolled back. */
function endOf(txn: TrackedTxn, row: TxnKey): KeyChange[] {
  const write = txn.buffer.find(([key]) => key === row.key);
  if (write === undefined || row.endedAt === null) return [];
  if (row.end === 'committed')
    return [{ at: isSetup(txn) ? txn.begunAt : row.endedAt, value: write[1] }];
  return row.end === 'rolled-back' && row.lockedAt !== null ? [{ at: row.endedAt }] : [];
}
