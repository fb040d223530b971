// How far a transaction is, and who holds which key.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { physicalOf, tsOf } from '../../../tikv/mvcc/timestamp.ts';
import { pdNode } from '../cluster/pd-group.ts';
import { instantOn } from '../cluster/questions.ts';
import { versionsNow } from './key-home.ts';
import type { Operation } from '../../state/clients.ts';
import type { LockRow, LockSpan, Transaction, TxnKey } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';

export type TxnState =
  /** It reads, or collects what it will write. */
  | 'open'
  /** Its locks are on their way. */
  | 'locking'
  /** All keys are locked; nothing is committed. */
  | 'locked'
  /** The lock of another transaction is in its way. */
  | 'waiting'
  /** It was refused a lock: the wait would have closed a circle. */
  | 'deadlocked'
  /** The commit is under way, and can still fail. */
  | 'committing'
  /** It can no longer fail, and some of its keys are still locked. */
  | 'committed'
  | 'done'
  | 'failed'
  | 'rolled-back'
  /** Its client had no answer: the primary knows. */
  | 'undetermined'
  /** Its client died before the commit. Whoever meets its locks rolls it back. */
  | 'abandoned';

/** From the keys, not from what the client knows: its answer comes later. */
export function txnState(txn: Transaction): TxnState {
  const { phase, keys, committedAt, endedAt } = txn;
  if (committedAt !== null) return lockedKeys(txn).length > 0 ? 'committed' : 'done';
  if (phase === 'failed') return phase;
  if (keys.some(({ end }) => end === 'rolled-back') && endedAt !== null) return 'rolled-back';
  if (txn.waits !== null) return 'waiting';
  if (isDeadlocked(txn)) return 'deadlocked';
  if (phase === 'committed') return 'done';
  if (phase !== 'prewriting') return phase;
  const isHeld = ([key]: Transaction['buffer'][number]) => lockedKeys(txn).includes(key);
  return txn.buffer.every(isHeld) ? 'locked' : 'locking';
}

/** Until it locks something, or ends. */
export function isDeadlocked({ deadlock, keys, endedAt }: Transaction): boolean {
  if (deadlock === null || endedAt !== null) return false;
  return keys.every(({ lockedAt }) => (lockedAt ?? 0) <= deadlock.at);
}

/** The keys on which its locks still are, as far as any store has applied. */
export const lockedKeys = ({ keys }: Transaction): Bytes[] =>
  keys
    .filter(({ lockedAt, endedAt }) => lockedAt !== null && endedAt === null)
    .map(({ key }) => key);

/** Each time that the transaction held the key, oldest first. */
export const locksIn = ({ earlier = [], lockedAt, expiresAt, endedAt }: TxnKey): LockSpan[] =>
  lockedAt === null ? [] : [...earlier, { lockedAt, expiresAt, endedAt }];

/** Its keys with that end, in the order in which they were locked. */
export const keysEnded = ({ keys }: Transaction, end: TxnKey['end']): Bytes[] =>
  keys.filter((row) => row.end === end).map(({ key }) => key);

/** One key is committed and another is not, for good or ahead of the commit point. That takes a broken rule. */
export const isTorn = (txn: Transaction): boolean =>
  keysEnded(txn, 'committed').length > 0 &&
  (txn.committedAt === null || keysEnded(txn, 'rolled-back').length > 0);

export const txnOf = (world: World, startTs: number | 'max'): Transaction | null =>
  world.transactions.list.findLast((each) => each.startTs === startTs) ?? null;

/** The transactions that a move has begun, oldest first. */
export const attemptsOf = (world: World, { op }: Operation): Transaction[] =>
  world.transactions.list.filter(({ move, lastOp }) => move !== null && lastOp === op);

export interface HeldKey {
  readonly key: Bytes;
  readonly region: RegionId;
  readonly lock: LockRow;
  /** Who holds it; null where that is too old to be known. */
  readonly txn: Transaction | null;
  readonly isExpired: boolean;
  /** Who waits for it, the longest first. */
  readonly waiting: readonly Transaction[];
}

/** Every lock, as the leaders of the Regions have it, in the order of keys. */
export function heldLocks(world: World): HeldKey[] {
  const waits = world.transactions.list.filter((txn) => txn.waits !== null);
  return versionsNow(world).flatMap(({ key, region, lock }) => {
    if (lock === null) return [];
    const txn = txnOf(world, lock.startTs);
    const waiting = waits
      .filter((each) => each.waits?.key === key)
      .toSorted((a, b) => (a.waits?.since ?? 0) - (b.waits?.since ?? 0));
    return [{ key, region, lock, txn, isExpired: expiryOf(world, lock) <= world.at, waiting }];
  });
}

/** When a lock's TTL runs out. PD's timestamps decide that, so it follows PD's clock, and cannot go back with it. */
export function expiryOf(world: World, { startTs, ttl }: Pick<LockRow, 'startTs' | 'ttl'>): Micros {
  const dueMs = physicalOf(tsOf(startTs)) + Number(ttl);
  const due = instantOn(world, pdNode(world), dueMs * 1000);
  return physicalOf(world.pd.timestamp) > dueMs ? Math.min(due, world.at) : due;
}

/** When nothing was left of it; null: its client is at it, or a lock of it is still there. */
export function overAt(txn: Transaction): Micros | null {
  if (txn.endedAt === null || lockedKeys(txn).length > 0) return null;
  return Math.max(txn.endedAt, ...txn.keys.map(({ endedAt }) => endedAt ?? 0));
}
