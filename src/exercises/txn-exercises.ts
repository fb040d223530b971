// The three exercises on transactions. PD never issues a timestamp twice, so two different ones are never equal here.

import type { Exercise } from './exercise.ts';
import { count, countOrNull, flag, kinds, upTo } from './fact-kinds.ts';

const TIMESTAMPS = [...upTo(9), 40];

const CONFLICT: Exercise = {
  name: 'conflict',
  number: 8,
  rule: 'conflict',
  source: 'TiKV',
  picture: 'transactions',
  title: 'Is this a write conflict?',
  intro:
    'Your transaction read a snapshot as of its start, and now wants to write a key. Another transaction has committed the newest version of that key.',
  prompt: 'Abort with a write conflict if',
  facts: [
    count('myStart', 'your start timestamp', TIMESTAMPS),
    count('theirStart', 'the other transaction’s start timestamp', TIMESTAMPS),
    count('theirCommit', 'its commit timestamp', TIMESTAMPS),
  ],
  possible: 'theirStart < theirCommit && myStart != theirStart && myStart != theirCommit',
  answer: 'theirCommit > myStart',
  hints: [
    'Which versions does your snapshot contain?',
    'A version becomes visible when its transaction commits, not when it starts.',
  ],
  example: { myStart: 4, theirStart: 2, theirCommit: 6 },
  table: {
    caption: 'What your rule says, by when you started.',
    rows: kinds({ 'you started': 'true' }),
    columns: kinds({
      'before them': 'myStart < theirStart',
      'while they ran': 'theirStart < myStart && myStart < theirCommit',
      'after their commit': 'theirCommit < myStart',
    }),
  },
  mistakes: [
    {
      when: 'theirCommit > myStart',
      unsafe: true,
      cost: 'Your snapshot does not contain their write, so yours would overwrite an update that you never saw.',
      think: 'Did your snapshot contain their write?',
    },
    {
      when: 'true',
      cost: 'Your snapshot contains their write, so the transaction is aborted for nothing.',
      think: 'They committed before you started. What could you have missed?',
    },
  ],
};

const LOCK: Exercise = {
  name: 'lock',
  number: 9,
  rule: 'lock',
  source: 'TiKV',
  picture: 'lock',
  title: 'Must a reader stop at this lock?',
  intro:
    'A lock marks a write whose outcome this key does not know yet. A reader that stops asks the transaction’s primary key. One that passes reads the older version.',
  prompt: 'Stop at the lock if',
  facts: [
    count('lockStart', 'the start timestamp of the lock’s transaction', TIMESTAMPS),
    count('readAt', 'the timestamp of your snapshot', TIMESTAMPS),
    flag('expired', 'whether the lock has outlived its time to live'),
  ],
  possible: 'lockStart != readAt',
  answer: 'lockStart <= readAt',
  hints: [
    'Could the lock’s transaction get a commit timestamp below readAt?',
    'A client can die after its commit, and leave locks behind.',
  ],
  example: { lockStart: 3, readAt: 6, expired: false },
  table: {
    caption: 'What your rule says to each kind of lock.',
    rows: kinds({ 'live lock': '!expired', 'expired lock': 'expired' }),
    columns: kinds({
      'before your snapshot': 'lockStart < readAt',
      'after your snapshot': 'lockStart > readAt',
    }),
  },
  mistakes: [
    {
      when: 'lockStart > readAt',
      cost: 'This transaction started after your snapshot, so you can never see its write. Stopping only makes the read slower.',
      think: 'Can a transaction commit before it starts?',
    },
    {
      when: 'expired',
      unsafe: true,
      cost: 'The client may have died after it committed its primary key. A reader that passes sees half of the transaction.',
      think: 'The lock’s client is gone. Does that tell you whether it committed?',
    },
    {
      when: 'true',
      unsafe: true,
      cost: 'This transaction may commit below your timestamp. A reader that passes misses a write that belongs in its snapshot.',
      think: 'The lock is older than your snapshot. What do you know about its commit timestamp?',
    },
  ],
};

const COMMIT_KEY: Exercise = {
  name: 'commit-key',
  number: 10,
  rule: 'commit-key',
  source: 'TiKV',
  picture: 'own-lock',
  title: 'Can I commit this key?',
  intro:
    'Your transaction locked this key, and now its commit arrives. If you were slow, another client may have rolled you back in the meantime.',
  prompt: 'Commit the key if',
  facts: [
    countOrNull('lockStart', 'the start timestamp in the key’s lock, or null', TIMESTAMPS),
    count('myStart', 'your start timestamp', TIMESTAMPS),
  ],
  possible: 'true',
  answer: 'lockStart == myStart',
  hints: ['What does a rollback do to your lock?', 'A lock on the key is not always your lock.'],
  example: { lockStart: 6, myStart: 3 },
  table: {
    caption: 'What your rule says to each kind of lock.',
    rows: kinds({ 'the key has': 'true' }),
    columns: kinds({
      'no lock': 'lockStart == null',
      'an older lock': 'lockStart < myStart',
      'your lock': 'lockStart == myStart',
      'a newer lock': 'lockStart > myStart',
    }),
  },
  mistakes: [
    {
      when: 'lockStart == null',
      unsafe: true,
      cost: 'Your lock is gone, so you may have been rolled back. Committing now would undo a decision that others rely on.',
      think: 'Who could have removed your lock, and what did they tell their reader?',
    },
    {
      when: 'lockStart != myStart',
      unsafe: true,
      cost: 'This lock belongs to another transaction, so yours is gone and may have been rolled back.',
      think: 'There is a lock on the key. How do you know whose it is?',
    },
    {
      when: 'true',
      cost: 'This is your own lock. If it cannot be committed, the transaction can never finish.',
      think: 'What does the key look like when nothing has gone wrong?',
    },
  ],
};

export const TXN_EXERCISES = [CONFLICT, LOCK, COMMIT_KEY];
