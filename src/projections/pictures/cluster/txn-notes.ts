// Builds the notes on a large key tile, which describe the key's transaction from that replica's lock and versions.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { isVersion, type KeyVersions, type LockRow } from '../../state/mvcc.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';
import { versionsOfKey } from '../../topics/transactions/key-lookup.ts';
import { settledRead } from '../../topics/transactions/read-at.ts';
import { expiryOf, txnOf } from '../../topics/transactions/transaction.ts';
import { txnLabel } from '../../topics/transactions/txn-words.ts';
import { isAlive } from '../../topics/cluster/selectors.ts';
import { clipBytes } from './entry-label.ts';
import type { WriteOutcome } from './write-outcome.ts';
import type { KeyState } from './parts.ts';
import { pendingOn, rowOn, pendingValueIn } from './store-keys.ts';

/** The notes on a key's tile. Each list holds alternative wordings, longest first. */
export interface TxnNotes {
  /** Set if the lock is in the replica's log but not yet applied. */
  readonly isLockLogged?: true;
  /**
   * Whether to mark the key as the primary. After the commit point, only replicas that have the commit are marked, until
   * the next transaction writes.
   */
  readonly decides: boolean;
  /** The key's role in the transaction. */
  readonly role: readonly string[];
  /** The transaction's effect on the key so far. */
  readonly news: readonly string[];
  /** Set if the lock was left behind after the commit point, so that a reader gets the pending value. */
  readonly isNextRead?: boolean;
}

const NO_NOTES: TxnNotes = { decides: false, role: [], news: [] };

export function txnNotes(
  world: World,
  now: Micros,
  replica: Replica,
  tile: MapKey & { readonly state: KeyState; readonly outcome: WriteOutcome | null },
): TxnNotes {
  const { space, state, outcome } = tile;
  const row = space === 'txn' ? rowOn(world, replica.store, tile) : undefined;
  if (row === undefined || !('lock' in row)) return NO_NOTES;
  if (state === 'locked' && row.lock !== null) {
    const { key, lock } = row;
    const isPrimary = lock.primary === key;
    if (outcome !== null) return { ...NO_NOTES, news: [t('about to unlock'), t('unlocking')] };
    const role = lockRole(lock, isPrimary);
    return { decides: isPrimary, role, ...lockStatus(world, now, row, lock) };
  }
  if (state === 'undone') return { ...NO_NOTES, news: [t('rolled back')] };
  if (state === 'memory' || state === 'disk') return pendingNotes(world, replica, row.key);
  return state === 'committed' || state === 'applied' ? commitNotes(world, row, state) : NO_NOTES;
}

/** The notes for a write that is logged but not applied. Only a prewrite places a lock. */
function pendingNotes(world: World, replica: Replica, key: Bytes): TxnNotes {
  const content = pendingOn(world, replica).txn.get(key)?.entry.content;
  if (content?.type !== 'txn' || content.does !== 'prewrite')
    return { ...NO_NOTES, news: [t('not applied yet')] };
  const news = [t('has the lock in its log'), t('lock in the log')];
  return { ...NO_NOTES, isLockLogged: true, news };
}

const decidingRole = (): string[] => [
  t('primary: decides for all'),
  t('primary: decides'),
  t('primary'),
];

function lockRole(lock: LockRow, isPrimary: boolean): string[] {
  if (isPrimary)
    return lock.useAsyncCommit ? [t('its lock lists all keys'), t('primary')] : decidingRole();
  const primary = clipBytes(lock.primary);
  return [t('lock says: ask {primary}', { primary }), t('ask {primary}', { primary })];
}

/** Describes a lock. Its TTL is mentioned only once the lock has expired or its client has abandoned it. */
function lockStatus(
  world: World,
  now: Micros,
  row: KeyVersions,
  lock: LockRow,
): Pick<TxnNotes, 'news' | 'isNextRead'> {
  const txn = txnLabel(world, Number(lock.startTs));
  const owner = txnOf(world, lock.startTs);
  const locked = t('locked by {txn}', { txn });
  const isAbandoned =
    owner === null ||
    !isAlive(world, owner.client) ||
    ['abandoned', 'undetermined'].includes(owner.phase);
  const seconds = Math.ceil((expiryOf(world, lock) - now) / SECOND);
  if (seconds > 0 && !isAbandoned) return { news: [locked] };
  // Readers never see a lock that remains only on a lagging replica.
  const isVisible = versionsOfKey(world, row.key)?.lock?.startTs === lock.startTs;
  // Past the commit point, a reader commits the key immediately, so the TTL no longer matters.
  const read =
    isVisible && owner?.committedAt && !lock.useAsyncCommit
      ? settledRead(world, row, Number.MAX_SAFE_INTEGER).value
      : null;
  if (read !== null && read === pendingValueIn(row)) {
    const counts = t('counts as {value}', { value: clipBytes(read) });
    return { news: [`${locked} · ${counts}`, counts], isNextRead: true };
  }
  const expiry = seconds > 0 ? t('expires in {seconds} s', { seconds }) : t('expired');
  const short = seconds > 0 ? [t('{seconds} s left', { seconds })] : [];
  return { news: [`${locked} · ${expiry}`, expiry, ...short] };
}

function commitNotes(world: World, { key, writes }: KeyVersions, state: KeyState): TxnNotes {
  const [newest, before] = writes.filter(isVersion);
  if (before === undefined) return NO_NOTES;
  const txn = world.transactions.list.findLast(({ keys }) => keys.length > 0);
  const isPrimary = txn?.primary === key && txn.startTs === newest?.startTs;
  if (state === 'applied') return { ...NO_NOTES, decides: isPrimary };
  const was = before.shortValue ? [t('was {value}', { value: clipBytes(before.shortValue) })] : [];
  return {
    decides: isPrimary,
    role: isPrimary && txn.path === '2pc' && txn.keys.length > 1 ? decidingRole() : [],
    news: [[t('committed'), ...was].join(' · '), ...was],
  };
}
