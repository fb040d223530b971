// A lesson on write conflicts. Two clients change one key, and the second commit fails and is retried, so no update is lost.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_DONE, linesOf, startOfC2, WAIT_FOR_C2 } from './race-setup.ts';
import { ACCOUNTS_IN_TABLE, hundredEach, newestStamp, ALL_FINISHED } from './table-setup.ts';

export const txnSameKey = defineScene({
  id: 'txn-same-key',
  title: 'What if two clients write the same key?',
  minutes: 4,
  seed: 3,
  ...ACCOUNTS_IN_TABLE,
  // Declare no accounts, because deposits change the total and would fail the check that it stays constant.
  cluster: { ...ACCOUNTS_IN_TABLE.cluster, accounts: [] },
  setup: hundredEach('ann'),
  script: [
    {
      id: 'accounts',
      do: ['c1: begin as A', 'c2: begin as B'],
      until: ALL_FINISHED,
      highlight: ['key:ann'],
      title: 'Two deposits, one account.',
      say: '[ann](key:ann) has 100. The transactions A and B have just started. A pays in 10 and B pays in 50, so she should end with 160.',
    },
    {
      id: 'both-read',
      action: { label: 'Let both read ann' },
      do: ['c1: get ann', 'c2: get ann'],
      until: ALL_FINISHED,
      bind: { $start: "position(txn('B').startTs)" },
      expect: ["client('c1').last.value == '100' && client('c2').last.value == '100'"],
      highlight: ['key:ann'],
      title: 'Both read 100.',
      say: 'Each transaction reads its snapshot. Both are optimistic, which is TiKV’s default, so neither locks [ann](key:ann) before its commit.',
    },
    {
      id: 'first',
      action: { label: 'Let A commit 110' },
      do: ['c1: put ann 110', 'c1: commit'],
      until: ALL_FINISHED,
      bind: { $commit: newestStamp('ann') },
      expect: ["key('ann').value == '110'"],
      highlight: ['key:ann'],
      title: 'A commits first.',
      say: '[ann](key:ann) has 110 from timestamp {{$commit}} on. B’s snapshot from timestamp {{$start}} still says 100, so B computes 150.',
    },
    {
      id: 'second',
      ask: {
        question: 'Now B writes 150 and commits. What happens?',
        options: [
          { id: 'refused', text: 'B is rejected', note: 'ann changed meanwhile' },
          {
            id: 'lost',
            text: 'ann has 150',
            note: 'The last write wins',
            why: 'That would be a lost update: A’s 10 would be gone. The store compares timestamps. ann was written at {{$commit}}, after B’s start at {{$start}}, so [B’s commit](mark:newest) is rejected.',
            world: {
              name: 'ann gets 150',
              script: [
                {
                  id: 'forgotten',
                  do: ['mutate M19 on', 'c2: put ann 150', 'c2: commit'],
                  until: ALL_FINISHED,
                  within: '10s',
                  expect: ["key('ann').value == '150'"],
                  highlight: ['key:ann'],
                  title: 'One deposit is forgotten.',
                  say: 'The clients paid in 60, but [ann](key:ann) gained only 50. Neither of them got an error.',
                },
              ],
            },
          },
        ],
        answer: "txn('B').phase == 'done' ? 'lost' : 'refused'",
        rule: 'An optimistic transaction fails if a key that it writes has changed since it began.',
        decidedBy: { rule: 'txn/write-conflict', holds: true },
      },
      action: { label: 'Let B commit 150' },
      do: ['c2: put ann 150', 'c2: commit'],
      until: ALL_FINISHED,
      within: '10s',
      expect: ["!client('c2').last.ok", '$commit > $start'],
      highlight: ['mark:newest'],
      title: 'B is rejected.',
      say: 'The store compares timestamps. ann was written at {{$commit}}, after B’s start at {{$start}}, so the 100 that B read is out of date. This is a [write conflict](mark:newest), and it prevents a lost update.',
    },
    {
      id: 'again',
      action: { label: 'Start B’s deposit over' },
      do: ['c2: begin as C', 'c2: get ann', 'c2: put ann 160', 'c2: commit'],
      until: ALL_FINISHED,
      within: '10s',
      expect: ["ops('c2').at(-3).value == '110'", "key('ann').value == '160'"],
      highlight: ['key:ann'],
      title: 'Now both deposits count.',
      say: 'B’s client, c2, tries again in transaction C, with a new snapshot. It reads 110, and [ann](key:ann) ends with 160.',
    },
    {
      id: 'in-time',
      picture: 'race',
      highlight: ['mark:refused'],
      title: 'A conflict costs time.',
      say: 'Here are the same deposits by client, with time going to the right. If c2 starts too soon after c1, its [first attempt](mark:refused) fails, and it does its work twice.',
      try: {
        say: 'Drag c2’s start to the right, until it gets through at its first attempt.',
        from: 'accounts',
        handles: [startOfC2(0)],
        // Only `move` retries after a conflict, so each deposit is modeled as a transfer from the client's wallet.
        do: [
          ...linesOf('c1', ['begin as setup2', 'put wallet1 10', 'put wallet2 50', 'commit']),
          `wait until {${ALL_DONE}}`,
          'c1: move 10 wallet1 ann',
          WAIT_FOR_C2,
          'c2: move 50 wallet2 ann',
          `wait until {${ALL_DONE}}`,
        ],
        goal: {
          when: "client('c2').last.ok && txns().filter(x => x.client == 'c2').length == 1",
          say: 'c2 began after c1’s commit timestamp. It read 110, and ann did not change again before its check.',
        },
      },
    },
  ],
});
