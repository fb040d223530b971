// Explains why a store rejected a transaction's step, saying only what can be known from the error and its reason.

import { t } from '../../../language/translate.ts';
import type { PessimisticLockNotFoundReason, PlainTxnError } from '../../../tikv/txn/error.ts';
import { shown } from '../../state/format.ts';
import { conflictKind, isAfterStatement } from './conflict-kind.ts';

/** Explains a rejection in a clause that includes TiKV's error name. Returns null if the name alone says it all. */
export function refusalClause(error: PlainTxnError): string | null {
  const clause = clauseOf(error);
  return clause && t('{clause} ({error})', { clause, error: error.kind });
}

function clauseOf(error: PlainTxnError): string | null {
  const key = 'key' in error ? shown(error.key) : '';
  switch (error.kind) {
    case 'WriteConflict':
      return isAfterStatement(error)
        ? t('another transaction committed {key} after this lock statement got its timestamp', {
            key,
          })
        : CONFLICTS[conflictKind(error)](key);
    case 'PessimisticLockNotFound':
      return MISSING_LOCKS[error.reason](key);
    case 'PessimisticLockRolledBack':
      return CONFLICTS['own-rollback'](key);
    case 'TxnLockNotFound':
      return error.hasNoRecord === true
        ? t('its lock on {key} is gone, and no record says why', { key })
        : t('its lock on {key} is gone', { key });
    case 'AlreadyExist':
      return t('{key} exists already', { key });
    case 'Deadlock':
      return t(
        'waiting for {key} would be a deadlock, because its holder waits {count, plural, =2 {for this transaction} other {for this transaction through others}}',
        { key: shown(error.lockKey), count: error.waitChain.length },
      );
    default:
      return null;
  }
}

const CONFLICTS: Readonly<Record<ReturnType<typeof conflictKind>, (key: string) => string>> = {
  'own-rollback': (key) => t('it was already rolled back on {key}', { key }),
  'own-commit': (key) => t('it had already committed {key}', { key }),
  release: (key) => t('the lock on {key} that it waited for was released', { key }),
  'later-lock': (key) => t('a transaction that began later had locked {key}', { key }),
  rollback: (key) => t('a transaction that began later left a rollback record on {key}', { key }),
  'later-commit': (key) => t('another transaction committed {key} after this one began', { key }),
  commit: (key) => t('another transaction committed {key}', { key }),
};

const MISSING_LOCKS: Readonly<Record<PessimisticLockNotFoundReason, (key: string) => string>> = {
  LockTsMismatch: (key) =>
    t('its lock on {key} is gone, and another transaction has locked the key', { key }),
  LockMissingAmendFail: (key) =>
    t('its lock on {key} is gone, and the key has had a commit or a rollback since it began', {
      key,
    }),
  LockForUpdateTsMismatch: (key) =>
    t('its lock on {key} has a different for_update_ts than it expected', { key }),
  NonLockKeyConflict: (key) =>
    t('it had not locked {key}, and the key has a newer commit', { key }),
};
