// Narrates the locks that a dead client left behind, and what a reader concludes from them.

import { t } from '../../../language/translate.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { primaryOf } from '../../topics/bank/account-words.ts';
import { capital, listed, shown } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { operation } from '../../topics/cluster/selectors.ts';
import { versionsOfKey } from '../../topics/transactions/key-lookup.ts';
import {
  asksPrimary,
  ignoresLocks,
  missesCommit,
  skipsPrimary,
} from '../../topics/transactions/read-at.ts';
import { keysEnded, lockedKeys } from '../../topics/transactions/transaction.ts';
import { keysWord, nameWord } from '../../topics/transactions/txn-words.ts';
import { narrating, type Narration } from './narration.ts';

export const asyncReason = (): string =>
  t('With async commit, a transaction is committed once all its keys are locked.');

/** Says that a client died, or that it “lost power” if the page was reloaded, since it is then running again. */
export const clientDied = (world: World, client: NodeId, since: Micros): string =>
  world.deeds.list.some(({ at, command }) => at >= since && command.type === 'power-cut')
    ? t('{client} lost power', { client })
    : t('{client} died', { client });

export function leftBehind(world: World, at: Micros, txn: TrackedTxn): Narration {
  const { client, begunAt } = txn;
  const name = txn.move ? t('the transfer') : nameWord(txn.name);
  const narrateAs = narrating('abandoned', 'rest', [
    { type: 'died', node: client, since: begunAt },
  ]);
  return narrateAs(
    abandonedHeadline(txn, name, clientDied(world, client, begunAt)),
    abandonedReason(world, at, txn, name),
  );
}

function abandonedHeadline(txn: TrackedTxn, name: string, death: string): string {
  const locked = lockedKeys(txn).toSorted();
  if (txn.committedAt !== null) {
    if (locked.length > 0) return t('{death} after the commit point.', { death });
    const reader = txn.met.findLast(({ status }) => status === 'committed')?.client;
    if (reader === undefined) return t('{death}, but {txn} is complete.', { death, txn: name });
    return reader === txn.client
      ? t('A read finished {txn}.', { txn: name })
      : t('{reader} finished {txn} in {client}’s place.', {
          reader,
          txn: name,
          client: txn.client,
        });
  }
  if (txn.keys.length === 0) return t('{death} before anything was locked.', { death });
  return locked.length === 0 || keysEnded(txn, 'rolled-back').length > 0
    ? t('{txn} is undone.', { txn: txn.move ? capital(name) : name })
    : t('{death} and left {keys} locked.', { death, keys: keysWord(locked) });
}

function abandonedReason(world: World, at: Micros, txn: TrackedTxn, name: string): string {
  const { client, path } = txn;
  const primary = primaryOf(txn);
  const [lockedKey] = lockedKeys(txn);
  const isCommitted = txn.committedAt !== null;
  if (txn.keys.length === 0)
    return txn.asked.length === 0 || txn.killedAt === 'before-locks'
      ? t('No store has locked anything, so there is nothing to undo.')
      : t('A request that has reached the leader may still take effect.');
  if (lockedKey !== undefined && ignoresLocks(world, lockedKey))
    return t('Reads ignore locks now, so no reader will clean up after {client}.', { client });
  if (path === '1pc' && isCommitted)
    return t('One log entry committed all its keys, so nothing is left to clean up.');
  if (path === 'async' && lockedKey !== undefined)
    return asksPrimary(world)
      ? asyncReason()
      : t(
          'Readers no longer ask the primary, so the result depends on which lock they find expired first.',
        );
  if (path === 'async')
    return isCommitted
      ? t('Every key was locked, so {txn} was committed.', { txn: name })
      : t('With async commit, every key has to be locked. One was not, so {txn} never happened.', {
          txn: name,
        });
  if (isCommitted)
    return lockedKey === undefined
      ? t('{primary} was committed, so the rest had to follow.', { primary })
      : t('{primary} is committed, so {key} must follow: the next reader finishes {txn}.', {
          primary,
          key: shown(lockedKey),
          txn: name,
        });
  if (lockedKey === undefined || keysEnded(txn, 'rolled-back').length > 0)
    return t('{primary} was never committed, so {txn} never happened.', { primary, txn: name });
  if (txn.keys.every(({ isPrewritten }) => !isPrewritten))
    return t(
      '{txn} had only locked, so nothing has changed. Readers pass such a lock, and a writer clears it once it expires.',
      { txn: nameWord(txn.name) },
    );
  if (txn.committingAt !== null && txn.killedAt === null)
    return t(
      '{client} had already sent the commit of {primary}. Unless that gets through, a reader will undo {txn}.',
      { client, primary, txn: name },
    );
  const isExpired = txn.keys.every(({ expiresAt }) => at >= (expiresAt ?? 0));
  const passers = openPassers(world, txn);
  if (passers.length > 0)
    return t(
      '{primary} is not committed{isExpired, select, true {, and the lock has expired} other {}}. {readers} {count, plural, one {has} other {have}} read past the lock, and will not check it again. {isExpired, select, true {A} other {Once it expires, a}} new reader undoes {txn}.',
      { primary, isExpired, readers: listed(passers), count: passers.length, txn: name },
    );
  return isExpired
    ? t('{primary} was never committed, and the lock has expired. The next reader undoes {txn}.', {
        primary,
        txn: name,
      })
    : t(
        '{primary} is not committed, so nothing has changed. Once the lock expires, a reader undoes {txn}.',
        { primary, txn: name },
      );
}

/** Names the open transactions that have read past this one's locks. Their snapshots remember that, and never ask again. */
function openPassers(world: World, { met }: TrackedTxn): string[] {
  const starts = met.flatMap(({ op, status }) =>
    status === 'pushed' ? (operation(world, op)?.txnTs ?? []) : [],
  );
  return world.transactions.list.flatMap(({ startTs, endedAt, readCommitted, name }) =>
    endedAt === null && !readCommitted && starts.includes(startTs) ? nameWord(name) : [],
  );
}

/** Explains how a disabled safety rule would make a read miss part of this committed transaction, or returns null. */
export function misreadReason(world: World, txn: TrackedTxn): string | null {
  for (const locked of lockedKeys(txn)) {
    const versions = versionsOfKey(world, locked);
    if (!versions?.lock || !missesCommit(world, versions, Number.MAX_SAFE_INTEGER)) continue;
    const key = shown(locked);
    return skipsPrimary(world, locked, versions.lock)
      ? t(
          'Readers no longer ask the primary. The next one rolls back {key}, although {txn} is committed.',
          { key, txn: nameWord(txn.name) },
        )
      : t(
          'Reads ignore locks now. A read takes the old value of {key}, although {txn} is committed.',
          { key, txn: nameWord(txn.name) },
        );
  }
  return null;
}
