// Narrates a commit that is paused between two steps: its current state, and what a crash at this point would mean.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { primaryOf } from '../../topics/bank/account-words.ts';
import { keysOrCount } from '../../topics/clients/request-words.ts';
import { keysEnded, lockedKeys } from '../../topics/transactions/transaction.ts';
import { nameWord, tsWord } from '../../topics/transactions/txn-words.ts';
import { asyncReason } from './dead-clients.ts';
import { narrating, type Narration } from './narration.ts';

const narrateHeld = narrating('held', 'rest');

export function heldCommit(world: World, at: Micros, held: TrackedTxn): Narration {
  const { client, heldAt, pessimistic } = held;
  const txn = nameWord(held.name);
  if (held.committedAt !== null) return pastCommitPoint(world, held);
  if (keysEnded(held, 'rolled-back').length > 0)
    return narrateHeld(
      t('{txn} is rolled back, but {client} has not heard.', { txn, client }),
      t('Another client found its lock expired. The commit can only fail now.'),
    );
  if (heldAt === 'before-locks')
    return narrateHeld(
      t('{txn} is about to commit.', { txn }),
      t(
        'No store has its writes yet. If {client} died now, {count, plural, =0 {{txn} would leave no trace} other {its locks would expire, and nothing would change}}.',
        { client, txn, count: lockedKeys(held).length },
      ),
    );
  const keys = keysOrCount(held.keys.filter((row) => row.isPrewritten).map(({ key }) => key));
  const isExpired = held.keys.every(({ expiresAt }) => at >= (expiresAt ?? 0));
  return narrateHeld(
    t(
      '{txn} {pessimistic, select, true {prewrote} other {locked}} {keys}, but {isAll, select, true {is not committed} other {not the rest yet}}.',
      { txn, pessimistic, keys, isAll: heldAt !== 'between-locks' },
    ),
    paragraph([
      held.path === 'async'
        ? asyncReason()
        : t('Committing {primary}, the primary, will decide it.', { primary: primaryOf(held) }),
      isExpired
        ? t('Its lock has expired, so the next client that meets it rolls {txn} back.', { txn })
        : t(
            'If {client} died now{pessimistic, select, true {} other { or waited too long}}, its lock would expire, and another client could roll {txn} back.',
            { client, pessimistic, txn },
          ),
    ]),
  );
}

function pastCommitPoint(world: World, held: TrackedTxn): Narration {
  const { client, path, commitTs } = held;
  const txn = nameWord(held.name);
  const locked = lockedKeys(held).toSorted();
  const keys = keysOrCount(locked);
  const count = locked.length;
  return narrateHeld(
    held.heldAt === 'before-answer'
      ? t('{txn} is committed, but {client} has not heard.', { txn, client })
      : t(
          '{txn} is committed{count, plural, =0 {} one {, but {keys} is still locked} other {, but {keys} are still locked}}.',
          { txn, keys, count },
        ),
    paragraph([
      path === 'async' || commitTs === null
        ? asyncReason()
        : t('{primary}, the primary, was committed at {ts}.', {
            primary: primaryOf(held),
            ts: tsWord(world, commitTs),
          }),
      t(
        'If {client} died now, {count, plural, =0 {{txn} would stay committed} other {the next client to meet a lock would finish {txn}}}.',
        { client, txn, count },
      ),
    ]),
  );
}
