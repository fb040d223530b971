// The sentences that state each MVCC and transaction rule, and that describe the result of checking it.

import { t } from '../../../language/translate.ts';
import type { RuleWords } from './rule-entry.ts';

export const TXN_RULES: Readonly<Record<string, RuleWords>> = {
  'mvcc/lock-blocks-read': {
    rule: () =>
      t('A read must not pass the lock of a transaction that could still commit before it.'),
    found: (f, holds) => {
      const lockTs = f('lockTs');
      const readTs = f('readTs');
      if (readTs === 'TS_MAX')
        return t(
          '{holds, select, true {the read asks for the latest value, and the owner of lock {lockTs} may already have committed} other {lock {lockTs} does not block a read of the latest value}}',
          { holds, lockTs },
        );
      return holds
        ? t('lock {lockTs} is older than the read at {readTs}', { lockTs, readTs })
        : t('lock {lockTs} does not block the read at {readTs}', { lockTs, readTs });
    },
  },
  'txn/lock-blocks-write': {
    rule: () => t('A transaction cannot lock or write a key that another has locked.'),
    found: (f) =>
      t('the lock’s owner began at {lockTs}, and the writer at {startTs}', {
        lockTs: f('lockTs'),
        startTs: f('startTs'),
      }),
  },
  'txn/write-conflict': {
    rule: () =>
      t(
        'A transaction must not overwrite a version that was committed after it began. For a pessimistic lock, the timestamp of the lock statement counts instead.',
      ),
    found: (f, holds) =>
      holds
        ? t(
            'a version was committed at {conflictCommitTs}, after {isLocking, select, true {its lock statement’s timestamp, {ts}} other {it began at {ts}}}',
            { isLocking: f('isLocking'), conflictCommitTs: f('conflictCommitTs'), ts: f('ts') },
          )
        : t('the newest version, {conflictCommitTs}, is older than {ts}', {
            conflictCommitTs: f('conflictCommitTs'),
            ts: f('ts'),
          }),
  },
  'txn/self-rolled-back': {
    rule: () => t('A transaction that was rolled back on a key cannot write there again.'),
    found: (_, holds) => (holds ? t('it was rolled back here') : t('it was not rolled back here')),
  },
  'txn/lock-expired': {
    rule: () => t('Other transactions may remove a lock once its time to live is over.'),
    found: (_, holds) => (holds ? t('the lock has expired') : t('the lock has not expired')),
  },
  'txn/own-lock-stands': {
    rule: () => t('A transaction commits a key only while it holds the lock on it.'),
    found: (_, holds) => (holds ? t('it holds the lock') : t('its lock is gone')),
  },
  'txn/rollback-protected': {
    rule: () =>
      t('The rollback of a primary leaves a record, so that a late commit cannot miss it.'),
    found: (_, holds) => (holds ? t('the record is protected') : t('the record is not protected')),
  },
  'txn/commit-ts-expired': {
    rule: () =>
      t(
        'A commit below the lock’s min_commit_ts is rejected, because a reader was promised not to see it.',
      ),
    found: (f) =>
      t('its commit_ts is {commitTs}, and the lock requires {minCommitTs} or later', {
        commitTs: f('commitTs'),
        minCommitTs: f('minCommitTs'),
      }),
  },
  'txn/push-min-commit-ts': {
    rule: () =>
      t(
        'A reader may push a lock’s min_commit_ts beyond its own timestamp, and then read past the lock.',
      ),
    found: (_, holds) => (holds ? t('it was pushed') : t('it was not pushed')),
  },
  'txn/rollback-leaves-mark': {
    rule: () =>
      t(
        'The rollback of a key without a lock leaves a record, so that a late prewrite is refused there.',
      ),
    found: (_, holds) => (holds ? t('it leaves a record') : t('it leaves no record')),
  },
  'txn/min-commit-ts-above-reads': {
    rule: () =>
      t(
        'A store computes a commit_ts above every timestamp that it has read at, so that no answer becomes wrong.',
      ),
    found: (f, holds) =>
      holds
        ? t('reads have gone up to {maxTs}', { maxTs: f('maxTs') })
        : t('it ignores the reads up to {maxTs}', { maxTs: f('maxTs') }),
  },
  'txn/max-ts-synced': {
    rule: () => t('A new leader gets a timestamp from PD before it computes any commit_ts.'),
    found: (_, holds) => (holds ? t('PD has answered') : t('PD has not answered yet')),
  },
  'txn/primary-first': {
    rule: () => t('A client commits the primary first.'),
    found: (_, holds) =>
      holds
        ? t('the primary comes first')
        : t('the primary was not committed yet, so the other keys had to wait'),
  },
  'txn/commit-ts-after-prewrite': {
    rule: () => t('A client takes its commit_ts only after every key is locked.'),
    found: (f, holds) =>
      t(
        '{prewritten} of {keys} keys were locked{holds, select, true {} other {, so it was too early to take a commit_ts}}',
        { prewritten: f('prewritten'), keys: f('keys'), holds },
      ),
  },
  'txn/primary-decides': {
    rule: () => t('A client asks a lock’s primary before it resolves the lock.'),
    found: (_, holds) =>
      holds ? t('the primary has answered') : t('nobody has asked the primary'),
  },
  'mvcc/version-visible': {
    rule: () => t('A read sees only versions that were committed at or before its timestamp.'),
    found: (f) =>
      f('readTs') === 'TS_MAX'
        ? t('the version was committed at {commitTs}, and the read asks for the latest value', {
            commitTs: f('commitTs'),
          })
        : t('the version was committed at {commitTs}, and the reader’s snapshot is at {readTs}', {
            commitTs: f('commitTs'),
            readTs: f('readTs'),
          }),
  },
  'mvcc/gc-fence-passed': () =>
    t(
      'A read ignores a record once its GC fence is reached, because a newer version replaced the record at that timestamp.',
    ),
  'txn/amend-allowed': () =>
    t(
      'A prewrite may continue without its lost pessimistic lock only if nobody has written the key since the transaction began.',
    ),
  'txn/deadlock': {
    rule: () =>
      t('A transaction must not wait for one that is waiting for it, directly or through others.'),
    found: (_, holds) =>
      holds
        ? t('the chain of waits led back to the transaction that was about to wait')
        : t('the chain of waits led to a different transaction'),
  },
  'txn/async-all-locked': () => t('An async commit is committed once all its keys are locked.'),
  'txn/gc-removes-version': () =>
    t(
      'Garbage collection keeps each key’s value at the safe point and removes its older versions.',
    ),
  'txn/resolved-before-gc': {
    rule: () =>
      t(
        'Versions are collected only after every lock up to the safe point is resolved, because a lock may still need its primary’s record.',
      ),
    found: (f) => t('locks that are left: {locksLeft}', { locksLeft: f('locksLeft') }),
  },
  'txn/safe-point-behind-readers': {
    rule: () => t('The safe point stays behind every transaction that is still reading.'),
    found: (f) =>
      t('the safe point is {safePoint}, and the oldest reader began at {oldestReader}', {
        safePoint: f('safePoint'),
        oldestReader: f('oldestReader'),
      }),
  },
};
