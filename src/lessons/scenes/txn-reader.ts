// A reader that meets a lock does not wait. It forces the writer to commit at a timestamp later than the read's.

import { defineScene } from '../../scenes/scene-format.ts';
import { ACCOUNTS_APART, ALL_DONE, RACE_IN_BANK, startOfC2, WAIT_FOR_C2 } from './race-setup.ts';

export const txnReader = defineScene({
  format: 'loom/1',
  id: 'txn-reader',
  title: 'What does a reader do at a lock?',
  minutes: 4,
  seed: 3,
  ...RACE_IN_BANK,
  show: ['keys', 'timestamps'],
  script: [
    ...ACCOUNTS_APART,
    {
      id: 'locked',
      do: ['hold kv-commit from c1', 'move 30 ann bob'],
      until: "txn('A').phase == 'committing'",
      within: '10s',
      expect: ["lock('ann') != null && lock('bob') != null"],
      highlight: ['lock:ann', 'lock:bob'],
      title: 'A transfer has locked both accounts.',
      say: 'c1 moves 30 from [ann](lock:ann) to [bob](lock:bob) in transaction A. Its commit is on the way, but we hold it up.',
    },
    {
      id: 'reads',
      ask: {
        question: 'c2 reads ann, which is locked. What does it get?',
        options: [
          {
            id: 'new',
            text: '70',
            note: 'The value behind the lock',
            why: 'The transfer may still fail, so nobody may read 70 yet. c2 [asks the primary](mark:ask), learns that c1 is still running, and [reads 100](mark:read).',
          },
          {
            id: 'waits',
            text: 'Nothing yet',
            note: 'It has to wait',
            why: 'It doesn’t have to wait. It [asks the primary](mark:ask), and makes sure that c1 commits at a later timestamp. Then it [reads 100](mark:read).',
          },
          { id: 'old', text: '100', note: 'The value before the lock' },
        ],
        answer: "!op(7).ended ? 'waits' : op(7).value == '100' ? 'old' : 'new'",
        rule: 'A reader at a lock asks the primary. If that is committed, it reads the new value. If the transaction is still running, it reads the old value, and the commit must get a later timestamp.',
        decidedBy: 'txn/push-min-commit-ts',
      },
      do: ['c2: begin as B', 'c2: get ann'],
      until: 'op(7).ended',
      within: '2s',
      expect: ["op(7).value == '100'", "lock('ann') != null"],
      highlight: ['mark:ask', 'mark:read'],
      title: '100, without waiting for c1.',
      say: 'c2 [asks the primary](mark:ask), ann, and leaves a note there: c1 may commit only with a later timestamp. So [100](mark:read) is right for c2, whatever c1 does.',
    },
    {
      id: 'released',
      do: ['release all'],
      until: "txn('A').phase == 'done'",
      within: '10s',
      expect: ["txn('A').commitTs > txn('B').startTs"],
      highlight: ['mark:commit'],
      title: 'c1 commits, with a later timestamp.',
      say: 'The held commit is refused, because its timestamp is earlier than c2’s. So c1 gets a later one, and [commits](mark:commit).',
    },
    {
      id: 'still-old',
      ask: {
        question:
          'c1 has committed. c2 reads ann again, in the same transaction. What does it get?',
        options: [
          { id: 'old', text: '100', note: 'The value that it read before' },
          {
            id: 'new',
            text: '70',
            note: 'The newest committed value',
            why: 'A transaction reads everything as of the moment it began. c2 began before c1’s commit, so it [reads 100](mark:read) again.',
          },
        ],
        answer: "op(8).value == '100' ? 'old' : 'new'",
        rule: 'All reads of a transaction see the same moment.',
        // The client serves the second read from its cache, so the rule was evaluated only for the first.
        decidedBy: { rule: 'mvcc/version-visible', step: 'reads' },
      },
      do: ['c2: get ann'],
      until: 'op(8).ended',
      within: '5s',
      highlight: ['mark:read'],
      title: '100, as before.',
      say: 'Everything that a transaction reads is from one moment. So c2 [reads 100](mark:read) again, and the numbers that it sees always fit together.',
      try: {
        say: 'Drag c2’s start, until it reads 70.',
        from: 'locked',
        handles: [startOfC2(0.5, 1.1)],
        do: [
          'hold kv-commit from c1',
          'move 30 ann bob',
          WAIT_FOR_C2,
          'c2: begin as B',
          'c2: get ann',
          // Hold the commit for as long as the lesson did, no matter when c2 starts.
          'wait until {now >= op(5).started + 1100}',
          'release all',
          `wait until {${ALL_DONE} && locks().length == 0}`,
          'c2: get ann',
          `wait until {${ALL_DONE}}`,
        ],
        goal: {
          when: "op(7).value == '70' && txn('B').startTs > versions('ann').at(0).commitTs",
          say: 'c2’s start timestamp is now later than c1’s commit timestamp, so it sees the transfer.',
        },
      },
    },
  ],
});
