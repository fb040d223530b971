// What comes next for a transaction, and why.

import { paragraph, t } from '../../../language/translate.ts';
import { lockedKeys, txnOf, txnState } from './transaction.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { nodeName, shown } from '../../state/format.ts';
import { keysWord, tsWord, txnName } from './txn-words.ts';

/** One sentence or two. Null means that nothing comes next. */
export function txnNextWords(world: World, txn: Transaction): string | null {
  const { name, buffer, client, conflict, startTs } = txn;
  const primary = shown(txn.primary ?? '');
  const isAsync = txn.path === 'async';
  switch (txnState(txn)) {
    case 'open':
      if (lockedKeys(txn).length > 0) return t('It keeps its locks until it ends.');
      return buffer.length === 0
        ? t('It reads every key as of timestamp {ts}.', { ts: tsWord(world, startTs) })
        : t('Its writes stay in {client} until it commits.', { client: nodeName(client) });
    case 'locking':
      if (txn.path === '1pc')
        return t('One request writes and commits all its keys, without locks.');
      return isAsync
        ? t('It is committed as soon as all its keys are locked.')
        : t('It locks all its keys before it commits any of them.');
    case 'locked':
      if (txn.path !== '2pc') return t('It is committed as soon as all its prewrites are stored.');
      return t('Nothing is committed yet. It gets its commit timestamp from PD.');
    case 'committing':
      return t('{txn} is committed when a majority of stores has the commit of {primary}.', {
        txn: name,
        primary,
      });
    case 'waiting':
      return waitingWords(world, txn);
    case 'deadlocked': {
      const { lockTs = 0, key = '' } = txn.deadlock ?? {};
      return t(
        '{holder} holds {key} and waits for {txn}, so this wait would never end. Roll {txn} back, and {holder} goes on.',
        { holder: txnName(world, lockTs), key: shown(key), txn: name },
      );
    }
    case 'committed': {
      const keys = keysWord(lockedKeys(txn));
      const count = lockedKeys(txn).length;
      return paragraph([
        t('{txn} can no longer fail.', { txn: name }),
        isAsync
          ? t(
              '{keys} {count, plural, one {is} other {are}} still locked, and a client that meets the lock checks all its keys.',
              { keys, count },
            )
          : t(
              '{keys} {count, plural, one {is} other {are}} still locked, and a client that meets the lock asks {primary}.',
              { keys, count, primary },
            ),
      ]);
    }
    case 'failed':
      if (conflict === null) return null;
      return t(
        '{writer} changed {key} after {txn} began. If {txn} wrote too, that change would be lost.',
        { writer: txnName(world, conflict.startTs), key: shown(conflict.key), txn: name },
      );
    case 'abandoned':
    case 'undetermined':
      return isAsync
        ? t(
            'A client that meets an expired lock checks all its keys. If all are locked it commits them, and otherwise it rolls them back.',
          )
        : t(
            'A client that meets one of its locks asks the primary, and then commits or rolls back the key.',
          );
    default:
      return null;
  }
}

/** An optimistic transaction that meets a lock at its commit has lost already, if the holder commits. */
function waitingWords(world: World, { name, waits, phase }: Transaction): string | null {
  if (waits === null) return null;
  const holder = txnName(world, waits.lockTs);
  const key = shown(waits.key);
  const mayLose = phase === 'prewriting' && txnOf(world, waits.lockTs)?.endedAt === null;
  return mayLose
    ? t('If {holder} commits, {key} has changed since {txn} began, and {txn} has to start over.', {
        holder,
        key,
        txn: name,
      })
    : t("{txn} goes on when {holder}'s lock on {key} is gone.", { txn: name, holder, key });
}
