// Versions of keys as each store has applied them: the rows of LOCK, WRITE and DEFAULT. And the transactions that clients
// have begun. Both are bounded: old ones go, and say so.

import { countWhile } from '../../base/sorted.ts';
import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { ClientTxnEvent } from '../../tikv/client/event.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { CommitPath, MoveRequest } from '../../tikv/client/request.ts';
import type { PlainTs } from '../../tikv/mvcc/timestamp.ts';
import type { RegionTxnEvent } from '../../tikv/txn/message.ts';
import type { Logged } from './txn-log.ts';

type Written<Type extends RegionTxnEvent['type']> = Omit<
  Extract<RegionTxnEvent, { type: Type }>,
  'type' | 'key' | 'region'
>;

export type LockRow = Written<'mvcc/lock-written'>;
export type WriteRow = Written<'mvcc/write-written'>;
export type ValueRow = Written<'mvcc/value-written'>;

export interface KeyVersions {
  readonly key: Bytes;
  readonly region: RegionId;
  readonly lock: LockRow | null;
  /** Newest first. */
  readonly writes: readonly WriteRow[];
  /** Values too long for their records; newest first. */
  readonly values: readonly ValueRow[];
  /** Versions that garbage collection has removed from this store; newest first. */
  readonly collected: readonly CollectedVersion[];
  /** Versions that were too many to keep here; a read below them is not answered. */
  readonly dropped: number;
  readonly changedAt: Micros;
}

export interface CollectedVersion {
  readonly commitTs: PlainTs;
  readonly startTs: PlainTs;
  /** Null: it was a delete. */
  readonly value: Bytes | null;
}

/** It has neither versions nor a lock. */
export const isBare = ({ lock, writes, dropped }: KeyVersions): boolean =>
  lock === null && writes.length === 0 && dropped === 0;

/** A Put or a Delete. The other records of WRITE only mark a rollback, or a lock that changed nothing. */
export const isVersion = ({ writeType }: WriteRow): boolean =>
  writeType === 'Put' || writeType === 'Delete';

export const valueOf = ({ values }: KeyVersions, { startTs, shortValue }: WriteRow): Bytes | null =>
  shortValue ?? values.find((each) => each.startTs === startTs)?.value ?? null;

/** What a read of the newest version finds. Null where that is a delete, or there is none. */
export function newestValue(versions: KeyVersions): Bytes | null {
  const newest = versions.writes.find(isVersion);
  return newest?.writeType === 'Put' ? valueOf(versions, newest) : null;
}

/** A transfer takes whole numbers that are short enough for every sum to be exact. */
export const isBalance = (value: Bytes | null): boolean => /^-?\d{1,15}$/.test(value ?? '');

/** In the order of their last change. */
export type StoreVersions = KeyVersions[];

/** Keys are kept per store and per transaction, and versions per key. */
export const KEYS_KEPT = 512;
export const VERSIONS_KEPT = 48;
export const COLLECTED_KEPT = 12;

export type TxnPhase =
  | 'open'
  | 'prewriting'
  | 'committing'
  | 'committed'
  | 'rolled-back'
  | 'failed'
  | 'undetermined'
  /** Its client lost power: the next client that runs into its locks settles it. */
  | 'abandoned';

export interface Transaction {
  readonly name: string;
  readonly client: NodeId;
  readonly startTs: number;
  readonly begunAt: Micros;
  /** The operation that runs in it, or ran last. All attempts of a move have the same one. */
  readonly lastOp: number;
  /** The move that it carries out. Null if it is run statement by statement. */
  readonly move: MoveRequest | null;
  readonly phase: TxnPhase;
  /** What it will write, by key; null is a delete. */
  readonly buffer: readonly (readonly [key: Bytes, value: Bytes | null])[];
  /** What stores have answered it, oldest first. */
  readonly reads: readonly TxnRead[];
  /** When it asked for locks, for which keys, and as what: a statement's, or the commit's. */
  readonly asked: readonly TxnAsked[];
  /** The keys that its statements have locked. Its client does not notice if one of those locks is lost. */
  readonly granted?: readonly Bytes[];
  readonly primary: Bytes | null;
  /** What became of its keys, in the order in which they were locked or written. */
  readonly keys: readonly TxnKey[];
  readonly path: CommitPath;
  /** It locks keys before it writes them. */
  readonly pessimistic: boolean;
  /** Each of its statements reads at a fresh timestamp. */
  readonly readCommitted?: true;
  /** Under read committed, the timestamp of its newest reading statement. */
  readonly readTs?: number;
  /** The step at which its commit waits for `continue`. It can wait before its secondaries after it has ended. */
  readonly heldAt?: CommitStep | null;
  /** The lock of another transaction that it has to wait for; null: none. */
  readonly waits: TxnWait | null;
  /** Waits that are over, oldest first. */
  readonly waited: readonly TxnWaited[];
  /** The lock that it was refused, because the wait for it would never have ended; null: none was. */
  readonly deadlock: TxnDeadlock | null;
  /** The change of another transaction that made it fail; null: none did. */
  readonly conflict: TxnConflict | null;
  /** Clients that ran into its locks, and what they did about it; the newest last. */
  readonly met: readonly LockMeeting[];
  /** What a client found when it checked the other keys of this async commit; null: nobody has. */
  readonly checked: 'locked' | 'committed' | 'missing' | null;
  /** The keys whose stores another client has asked about this transaction: the primary, then the secondaries. */
  readonly checkedKeys?: readonly Bytes[];
  /** A store has told another client that it is committed, and that client remembers it. */
  readonly isSeenCommitted: boolean;
  /** For each key, the newest prewrite and the newest commit that its client sent. */
  readonly calls: readonly TxnCall[];
  /** The step of its commit at which its client was killed on purpose; null: it was not. */
  readonly killedAt: CommitStep | null;
  readonly commitTs: number | null;
  /** When its client sent the commit of the primary. */
  readonly committingAt: Micros | null;
  /** From here on it can no longer fail. */
  readonly committedAt: Micros | null;
  /** When its client had the outcome, or died. */
  readonly endedAt: Micros | null;
}

export interface TxnCall {
  readonly call: number;
  readonly does: 'prewrite' | 'commit';
  readonly keys: readonly Bytes[];
  /** The client has received the answer, and it was no refusal. */
  readonly hasSucceeded: boolean;
}

export interface TxnRead {
  readonly key: Bytes;
  readonly at: Micros;
  /** The version that it found; null: none. */
  readonly commitTs: PlainTs | null;
}

/** Times are those of the first store that applied it. */
export interface TxnKey {
  readonly key: Bytes;
  readonly region: RegionId;
  /** Null: it was written without a lock. */
  readonly lockedAt: Micros | null;
  /** From then on others may remove its lock; null: it was written without one. */
  readonly expiresAt: Micros | null;
  /** When its lock was gone. */
  readonly endedAt: Micros | null;
  /** The locks that the transaction had released before it took this one, oldest first. */
  readonly earlier?: readonly LockSpan[];
  /** It has had the lock of a commit, and not only a pessimistic one. */
  readonly isPrewritten?: true;
  /** It was prewritten for an async commit. */
  readonly isAsync?: true;
  /** The min_commit_ts of that prewrite. */
  readonly minCommitTs?: PlainTs;
  /** When garbage collection removed its commit record. */
  readonly collectedAt?: Micros;
  /** `unlocked`: a lock without a change. */
  readonly end: 'committed' | 'rolled-back' | 'unlocked' | null;
}

export interface LockSpan extends Pick<TxnKey, 'expiresAt' | 'endedAt'> {
  readonly lockedAt: Micros;
}

export interface TxnWait {
  readonly key: Bytes;
  /** Who holds the lock. */
  readonly lockTs: number;
  readonly since: Micros;
}

export interface TxnWaited extends TxnWait {
  readonly until: Micros;
}

export interface TxnAsked {
  readonly at: Micros;
  readonly keys: readonly Bytes[];
}

export interface TxnDeadlock {
  readonly at: Micros;
  /** The lock that it was refused, and who holds it. */
  readonly key: Bytes;
  readonly lockTs: number;
  /** Each waits for the next one's lock; the last is the one who was refused. */
  readonly circle: readonly {
    readonly startTs: number;
    readonly lockTs: number;
    readonly key: Bytes;
  }[];
}

export interface LockMeeting {
  readonly client: NodeId;
  readonly op: number;
  readonly key: Bytes;
  readonly at: Micros;
  /** What its primary said of the transaction; null: not asked yet. */
  readonly status: Extract<ClientTxnEvent, { type: 'client/lock-settled' }>['status'] | null;
}

export interface TxnConflict {
  readonly key: Bytes;
  readonly at: Micros;
  /** Who changed the key, or is about to. */
  readonly startTs: PlainTs;
  /** Null: it holds the lock, and will commit later. */
  readonly commitTs: PlainTs | null;
}

/** The newest kept. */
export const TRANSACTIONS_KEPT = 200;
export const READS_KEPT = 64;
/** Of what it asked for, and of its waits. */
export const STEPS_KEPT = 16;
export const MEETINGS_KEPT = 16;

/** A timestamp, and its position among those that PD has issued. */
export interface GivenTimestamp {
  readonly timestamp: number;
  readonly n: number;
}

/** The newest kept. */
export const TIMESTAMPS_KEPT = 2048;

/** What UnsafeDestroyRange has removed from a store, while a power loss could still bring it back. */
export interface DestroyedRows {
  readonly store: NodeId;
  readonly rows: readonly KeyVersions[];
  /** The number of its disk write, once that has begun. */
  readonly write: number | null;
  /** Null until the disk reports the write. A lying disk reports it too early. */
  readonly durableAt: Micros | null;
}

export interface Transactions {
  /** By store. */
  readonly versions: Readonly<Record<NodeId, StoreVersions>>;
  /** Oldest first. */
  readonly destroyed: readonly DestroyedRows[];
  /** Oldest first. */
  readonly list: readonly Transaction[];
  /** Ascending. */
  readonly given: readonly GivenTimestamp[];
  /** Oldest first. */
  readonly log: readonly Logged[];
}

export const newTransactions = (): Transactions => ({
  versions: {},
  destroyed: [],
  list: [],
  given: [],
  log: [],
});

/** What a store has applied of a key; null where that is nothing. */
export function versionsOn(
  { versions }: Transactions,
  store: NodeId,
  key: Bytes,
): KeyVersions | null {
  return versions[store]?.find((each) => each.key === key) ?? null;
}

/** PD's own number of the timestamp at a position. Null if it is too old, or was never issued. */
export const timestampAt = ({ given }: Transactions, position: number): number | null =>
  given.find(({ n }) => n === position)?.timestamp ?? null;

/** The same, but for a position outside those that are known, a timestamp as near as can be. */
export function timestampNear({ given }: Transactions, n: number): number {
  const first = given[0];
  const last = given.at(-1);
  if (first === undefined || last === undefined) return n;
  if (n < first.n) return first.timestamp - (first.n - n);
  if (n > last.n) return last.timestamp + (n - last.n);
  return given[n - first.n]?.timestamp ?? last.timestamp;
}

/**
 * A timestamp's position as a number, for drawings: a commit that a store has timed itself is between two that PD has issued, each such
 * commit at a place of its own.
 */
export function placeOf({ given }: Transactions, ts: PlainTs): number | null {
  if (ts === 'max') return null;
  const at = given[countWhile(given, ({ timestamp }) => timestamp <= ts) - 1];
  if (at === undefined) return null;
  const beyond = ts - at.timestamp;
  return at.n + Math.min(beyond, 1000) / (Math.min(beyond, 1000) + 1);
}

/** This timestamp's position among those PD has issued; `12½` means between the 12th and the 13th. Null if unknown. */
export function ordinalOf({ given }: Transactions, ts: PlainTs): string | null {
  if (ts === 'max') return t('the newest');
  const at = given[countWhile(given, ({ timestamp }) => timestamp <= ts) - 1];
  if (at === undefined) return null;
  return at.timestamp === ts ? `${at.n}` : `${at.n}½`;
}
