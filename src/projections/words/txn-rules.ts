// The rules of versions, locks and transactions in words.

import type { RuleWords } from './rule-entry.ts';

export const TXN_RULES: Readonly<Record<string, RuleWords>> = {
  'mvcc/lock-blocks-read': {
    rule: 'A read must not pass the lock of a transaction that could still commit before it.',
    found: (f, holds) =>
      holds
        ? `lock ${f('lockTs')} is older than the read at ${f('readTs')}`
        : `lock ${f('lockTs')} does not block the read at ${f('readTs')}`,
  },
  'txn/write-conflict': {
    rule: 'A transaction must not overwrite a version that was committed after it began.',
    found: (f, holds) =>
      holds
        ? `a version was committed at ${f('conflictCommitTs')}, after it began at ${f('ts')}`
        : `the newest version, ${f('conflictCommitTs')}, is older than ${f('ts')}`,
  },
  'txn/self-rolled-back': {
    rule: 'A transaction that was rolled back on a key cannot write there again.',
    found: (_, holds) => (holds ? 'it was rolled back here' : 'it was not rolled back here'),
  },
  'txn/lock-expired': {
    rule: 'Other transactions may remove a lock once its time to live is over.',
    found: (_, holds) => (holds ? 'the lock has expired' : 'the lock has not expired'),
  },
  'txn/own-lock-stands': {
    rule: 'A transaction commits a key only while it holds the lock on it.',
    found: (_, holds) => (holds ? 'it holds the lock' : 'its lock is gone'),
  },
  'txn/rollback-protected': {
    rule: 'The rollback of a primary leaves a record, so that a late commit cannot miss it.',
    found: (_, holds) => (holds ? 'the record is protected' : 'the record is not protected'),
  },
  'txn/commit-ts-expired': {
    rule: 'A commit below the lock’s min_commit_ts is rejected, because a reader was promised not to see it.',
    found: (f) =>
      `its commit_ts is ${f('commitTs')}, and the lock requires ${f('minCommitTs')} or later`,
  },
  'txn/push-min-commit-ts': {
    rule: 'A reader may push a lock’s min_commit_ts beyond its own timestamp, and then read past the lock.',
    found: (_, holds) => (holds ? 'it was pushed' : 'it was not pushed'),
  },
  'txn/rollback-leaves-mark': {
    rule: 'The rollback of a key without a lock leaves a record, so that a late prewrite is refused there.',
    found: (_, holds) => (holds ? 'it leaves a record' : 'it leaves no record'),
  },
  'txn/min-commit-ts-above-reads': {
    rule: 'A store computes a commit_ts above every timestamp that it has read at, so that no answer becomes wrong.',
    found: (f, holds) =>
      holds ? `reads have gone up to ${f('maxTs')}` : `it ignores the reads up to ${f('maxTs')}`,
  },
  'txn/max-ts-synced': {
    rule: 'A new leader gets a timestamp from PD before it computes any commit_ts.',
    found: (_, holds) => (holds ? 'PD has answered' : 'PD has not answered yet'),
  },
  'txn/primary-first': {
    rule: 'A client commits the primary first, because its record decides the fate of all the other keys.',
    found: (_, holds) => (holds ? 'the primary comes first' : 'the primary is not committed yet'),
  },
  'txn/commit-ts-after-prewrite': {
    rule: 'A client takes its commit_ts only after every key is locked, so that no read can have missed it.',
    found: (f) => `${f('prewritten')} of ${f('keys')} keys are locked`,
  },
  'txn/primary-decides': {
    rule: 'A client asks a lock’s primary before it resolves the lock, because only the primary knows what became of the transaction.',
    found: (_, holds) => (holds ? 'the primary has answered' : 'nobody has asked the primary'),
  },
  'txn/resolved-before-gc': {
    rule: 'Versions are collected only after every lock up to the safe point is resolved, because a lock may still need its primary’s record.',
    found: (f) => `locks that are left: ${f('locksLeft')}`,
  },
  'txn/safe-point-behind-readers': {
    rule: 'The safe point stays behind every transaction that is still reading.',
    found: (f) =>
      `the safe point is ${f('safePoint')}, and the oldest reader began at ${f('oldestReader')}`,
  },
};
