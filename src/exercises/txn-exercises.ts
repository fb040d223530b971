// Defines the three built-in transaction exercises. In each one, a student writes one of TiKV's rules as an expression.
// PD never issues a timestamp twice, so test cases exclude ties.
// Untranslated file: every string that is not a message is an expression.

import { t } from '../language/translate.ts';
import type { Exercise } from './exercise.ts';
import { countFact, countOrNullFact, flagFact, upTo } from './fact-kinds.ts';

const TIMESTAMPS = [...upTo(9), 40];

const conflict = (): Exercise => ({
  name: 'conflict',
  number: 8,
  rule: 'conflict',
  source: 'TiKV',
  picture: 'transactions',
  title: t('Is this a write conflict?'),
  intro: t(
    'Your transaction read a snapshot as of its start, and now wants to write a key. Another transaction has committed the newest version of that key.',
  ),
  prompt: t('Abort with a write conflict if'),
  facts: [
    countFact('myStart', t('your start timestamp'), TIMESTAMPS),
    countFact('theirStart', t('the other transaction’s start timestamp'), TIMESTAMPS),
    countFact('theirCommit', t('its commit timestamp'), TIMESTAMPS),
  ],
  possible: 'theirStart < theirCommit && myStart != theirStart && myStart != theirCommit',
  answer: 'theirCommit > myStart',
  hints: [
    t('Which versions does your snapshot contain?'),
    t('A version becomes visible when its transaction commits, not when it starts.'),
  ],
  example: { myStart: 4, theirStart: 2, theirCommit: 6 },
  table: {
    caption: t('What your rule says, by when you started.'),
    rows: [{ label: t('you started'), when: 'true' }],
    columns: [
      { label: t('before them'), when: 'myStart < theirStart' },
      { label: t('while they ran'), when: 'theirStart < myStart && myStart < theirCommit' },
      { label: t('after their commit'), when: 'theirCommit < myStart' },
    ],
  },
  mistakes: [
    {
      when: 'theirCommit > myStart',
      unsafe: true,
      cost: t(
        'Your snapshot does not contain their write, so yours would overwrite an update that you never saw.',
      ),
      think: t('From which timestamp on is their write visible?'),
    },
    {
      when: 'true',
      cost: t('Your snapshot contains their write, so the transaction is aborted for nothing.'),
      think: t('They committed before you started. What could you have missed?'),
    },
  ],
});

const lock = (): Exercise => ({
  name: 'lock',
  number: 9,
  rule: 'lock',
  source: 'TiKV',
  picture: 'lock',
  title: t('Must a reader stop at this lock?'),
  intro: t(
    'A lock marks a write whose outcome this key does not know yet. A reader that stops asks the transaction’s primary key. One that passes reads the older version.',
  ),
  prompt: t('Stop at the lock if'),
  facts: [
    countFact('lockStart', t('the start timestamp of the lock’s transaction'), TIMESTAMPS),
    countFact('readAt', t('the timestamp of your snapshot'), TIMESTAMPS),
    flagFact('expired', t('whether the lock has outlived its time to live')),
  ],
  possible: 'lockStart != readAt',
  answer: 'lockStart <= readAt',
  hints: [
    t('Could the lock’s transaction get a commit timestamp below readAt?'),
    t('A client can die after its commit, and leave locks behind.'),
  ],
  example: { lockStart: 3, readAt: 6, expired: false },
  table: {
    caption: t('What your rule says to each kind of lock.'),
    rows: [
      { label: t('live lock'), when: '!expired' },
      { label: t('expired lock'), when: 'expired' },
    ],
    columns: [
      { label: t('before your snapshot'), when: 'lockStart < readAt' },
      { label: t('after your snapshot'), when: 'lockStart > readAt' },
    ],
  },
  mistakes: [
    {
      when: 'lockStart > readAt',
      cost: t(
        'This transaction started after your snapshot, so you can never see its write. Stopping only makes the read slower.',
      ),
      think: t('Can a transaction commit before it starts?'),
    },
    {
      when: 'expired',
      unsafe: true,
      cost: t(
        'The client may have died after it committed its primary key. A reader that passes sees half of the transaction.',
      ),
      think: t('The lock’s client is gone. Does that tell you whether it committed?'),
    },
    {
      when: 'true',
      unsafe: true,
      cost: t(
        'This transaction may commit below your timestamp. A reader that passes misses a write that belongs in its snapshot.',
      ),
      think: t(
        'The lock is older than your snapshot. What do you know about its commit timestamp?',
      ),
    },
  ],
});

const commitKey = (): Exercise => ({
  name: 'commit-key',
  number: 10,
  rule: 'commit-key',
  source: 'TiKV',
  picture: 'own-lock',
  title: t('Can I commit this key?'),
  intro: t(
    'Your transaction locked this key, and now its commit arrives. If you were slow, another client may have rolled you back in the meantime.',
  ),
  prompt: t('Commit the key if'),
  facts: [
    countOrNullFact('lockStart', t('the start timestamp in the key’s lock, or null'), TIMESTAMPS),
    countFact('myStart', t('your start timestamp'), TIMESTAMPS),
  ],
  possible: 'true',
  answer: 'lockStart == myStart',
  hints: [
    t('What does a rollback do to your lock?'),
    t('A lock on the key is not always your lock.'),
  ],
  example: { lockStart: 6, myStart: 3 },
  table: {
    caption: t('What your rule says to each kind of lock.'),
    rows: [{ label: t('the key has'), when: 'true' }],
    columns: [
      { label: t('no lock'), when: 'lockStart == null' },
      { label: t('an older lock'), when: 'lockStart < myStart' },
      { label: t('your lock'), when: 'lockStart == myStart' },
      { label: t('a newer lock'), when: 'lockStart > myStart' },
    ],
  },
  mistakes: [
    {
      when: 'lockStart == null',
      unsafe: true,
      cost: t(
        'Your lock is gone, so you may have been rolled back. Committing now would undo a decision that others rely on.',
      ),
      think: t('Who could have removed your lock, and what did they tell their reader?'),
    },
    {
      when: 'lockStart != myStart',
      unsafe: true,
      cost: t(
        'This lock belongs to another transaction, so yours is gone and may have been rolled back.',
      ),
      think: t('There is a lock on the key. How do you know whose it is?'),
    },
    {
      when: 'true',
      cost: t(
        'This is your own lock. If it cannot be committed, the transaction can never finish.',
      ),
      think: t('What does the key look like when nothing has gone wrong?'),
    },
  ],
});

export const txnExercises = (): Exercise[] => [conflict(), lock(), commitKey()];
