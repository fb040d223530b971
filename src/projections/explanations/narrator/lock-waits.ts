// Narrates a transaction that is blocked by another transaction's lock: what it waits for and what will end the wait,
// or the deadlock that it ran into.

import { paragraph, t } from '../../../language/translate.ts';
import { listedClauses, shown } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { hasLeftLocks } from '../../topics/transactions/left-behind.ts';
import { stepAround } from '../../topics/clients/step-requests.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import { nameWord, txnName } from '../../topics/transactions/txn-words.ts';
import { narrating, type Narration } from './narration.ts';
import { plainWriteOf } from '../../topics/transactions/plain-writes.ts';

const waitClause = (world: World, startTs: number, lockTs: number, key: string): string =>
  t('{txn} waits for {holder}’s lock on {key}', {
    txn: txnName(world, startTs),
    holder: txnName(world, lockTs),
    key: shown(key),
  });

export function lockWait(world: World, txn: TrackedTxn): Narration {
  const { startTs } = txn;
  const { key = '', lockTs = 0 } = txn.waits ?? {};
  const writer = plainWriteOf(world, lockTs)?.client;
  if (writer !== undefined)
    return narrating('lock-wait', 'wait', [{ type: 'met', startTs, key, holder: lockTs }])(
      t('{txn} waits for {client}’s write of {key}.', {
        txn: nameWord(txn.name),
        client: writer,
        key: shown(key),
      }),
      t('The write may belong to its snapshot, so it has to know how that write ends.'),
    );
  const holder = txnOf(world, lockTs);
  const areReaders =
    stepAround(world, txn.lastOp)?.does === 'read' &&
    holder?.phase === 'open' &&
    holder.buffer.every(([each]) => each !== key);
  return narrating('lock-wait', 'wait', [{ type: 'met', startTs, key, holder: lockTs }])(
    t('{clause}.', { clause: waitClause(world, startTs, lockTs, key) }),
    holder &&
      paragraph([
        waitEnd(world, nameWord(txn.name), holder),
        areReaders
          ? t(
              'These locks are exclusive. With a textbook’s shared locks, both would read, and then deadlock if both wrote.',
            )
          : null,
      ]),
  );
}

/** Explains what will end the wait of `txn` for a lock that `other` holds. */
export function waitEnd(world: World, txn: string, other: TrackedTxn): string {
  const { path, committedAt, heldAt, pessimistic } = other;
  const holder = nameWord(other.name);
  // Exclude async commit, which looks unfinished to others until its primary is committed or its lock expires.
  if (committedAt !== null && path !== 'async')
    return t('{holder} is already committed. {txn} finds that out when it asks the primary.', {
      holder,
      txn,
    });
  if (hasLeftLocks(world, other))
    return t(
      '{holder} lost its client, so only time can help: {txn} clears the lock once it expires.',
      { holder, txn },
    );
  return heldAt && !pessimistic
    ? t('The wait ends when {holder} finishes its commit, or when the lock expires.', { holder })
    : t('The wait ends when {holder} commits or rolls back.', { holder });
}

export function deadlocked(world: World, { name, deadlock }: TrackedTxn): Narration {
  const txn = nameWord(name);
  const { circle = [], key = '', lockTs = 0 } = deadlock ?? {};
  const waits = circle
    .slice(0, -1)
    .map((each) => waitClause(world, each.startTs, each.lockTs, each.key));
  return narrating('deadlock', 'rest')(
    t('It is a deadlock, so {txn} has to give way.', { txn }),
    t(
      '{waits}, so {txn} may not wait for {holder}’s on {key}. {txn} should roll back, which frees its locks.',
      { waits: listedClauses(waits), txn, holder: txnName(world, lockTs), key: shown(key) },
    ),
  );
}
