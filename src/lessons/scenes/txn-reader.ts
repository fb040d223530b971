// A lesson in which a reader finds a lock and, instead of waiting, forces the writer to commit after the read timestamp.

import { defineScene } from '../../scenes/scene-format.ts';
import { linesOf } from './race-setup.ts';
import { ACCOUNTS_IN_TABLE, hundredEach } from './table-setup.ts';

export const txnReader = defineScene({
  id: 'txn-reader',
  title: 'What does a reader do at a lock?',
  minutes: 3,
  seed: 3,
  ...ACCOUNTS_IN_TABLE,
  setup: hundredEach('ann', 'bob'),
  script: [
    {
      id: 'writes',
      do: linesOf('c1', ['begin as A', 'put ann 70', 'put bob 130']),
      until: 'settled()',
      within: '5s',
      expect: ['locks().length == 0'],
      highlight: ['key:ann', 'key:bob'],
      title: 'A transfer is ready to commit.',
      say: 'Transaction A moves 30 from [ann](key:ann) to [bob](key:bob). Its commit begins by locking both accounts. We will pause it there.',
    },
    {
      id: 'locked',
      action: { label: 'Let A lock both keys' },
      setup: ['c1: commit --step', 'wait until {settled()}'],
      do: ['c1: continue'],
      until: 'settled()',
      within: '5s',
      expect: ["lock('ann') != null && lock('bob') != null", "!txn('A').committed"],
      highlight: ['lock:ann', 'lock:bob'],
      title: 'Both accounts are locked.',
      say: 'The locks on [ann](lock:ann) and [bob](lock:bob) hold the new values. A may still commit or fail. Its primary, ann, will record which.',
    },
    {
      id: 'reads',
      ask: {
        question: 'Transaction B reads ann, which is locked. What does it get?',
        options: [
          {
            id: 'new',
            text: '70',
            note: 'The value behind the lock',
            why: 'A may still fail, so nobody may read 70 yet. B asks the primary, learns that A has not committed, and [reads 100](mark:newest).',
          },
          {
            id: 'waits',
            text: 'Nothing yet',
            note: 'It has to wait',
            why: 'It doesn’t have to wait. It asks the primary, and makes sure that A commits at a later timestamp. Then it [reads 100](mark:newest).',
          },
          { id: 'old', text: '100', note: 'The value before the lock' },
        ],
        answer:
          "client('c2').open.length > 0 ? 'waits' : client('c2').last.value == '100' ? 'old' : 'new'",
        rule: 'A reader at a lock asks the primary. If that is committed, it reads the new value. If the transaction is still running, it reads the old value, and the commit must get a later timestamp.',
        decidedBy: 'txn/push-min-commit-ts',
      },
      action: { label: 'Let B read ann' },
      do: linesOf('c2', ['begin as B', 'get ann']),
      until: 'settled()',
      within: '2s',
      bind: { $b: "position(txn('B').startTs)" },
      expect: ["client('c2').last.value == '100'", "lock('ann') != null"],
      highlight: ['mark:newest'],
      title: '100, without waiting for A.',
      say: 'B asks the primary, ann, and leaves a note there: A may commit only after timestamp {{$b}}. So [100](mark:newest) is right for B, whatever A does.',
    },
    {
      id: 'released',
      action: { label: 'Let A commit' },
      do: ['c1: continue --all'],
      until: "txn('A').phase == 'done'",
      within: '10s',
      bind: { $commit: "position(txn('A').commitTs)" },
      expect: ['$commit > $b'],
      highlight: ['key:ann'],
      title: 'A commits, with a later timestamp.',
      say: '[ann](key:ann) gets its new version at {{$commit}}. With a timestamp from before {{$b}}, the primary would have refused the commit, and A would have had to get a new one.',
    },
    {
      id: 'still-old',
      ask: {
        question: 'A has committed. B reads ann again. What does it get?',
        options: [
          { id: 'old', text: '100', note: 'The value that it read before' },
          {
            id: 'new',
            text: '70',
            note: 'The newest committed value',
            why: 'A transaction reads everything as of its start. B started at {{$b}}, before A’s commit, so it [reads 100](mark:newest) again.',
          },
        ],
        answer: "client('c2').last.value == '100' ? 'old' : 'new'",
        rule: 'All reads of a transaction see the same moment.',
        // Point to the first read. The second is served from the client's cache, so it never evaluates this rule.
        decidedBy: { rule: 'mvcc/version-visible', step: 'reads' },
      },
      action: { label: 'Let B read ann again' },
      do: ['c2: get ann'],
      until: 'settled()',
      within: '5s',
      highlight: ['mark:newest'],
      title: '100, as before.',
      say: 'B [still reads as of {{$b}}](mark:newest), and the note kept A’s commit out of B’s snapshot. Neither transaction had to wait for the other.',
    },
  ],
});
