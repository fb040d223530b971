// Two clients write the same key: the second one has to start over, so no update is lost.

import { defineScene } from '../../scenes/scene-format.ts';
import { ACCOUNTS, ALL_DONE, linesOf, RACE_IN_BANK, startOfC2, WAIT_FOR_C2 } from './race-setup.ts';

export const txnSameKey = defineScene({
  format: 'loom/1',
  id: 'txn-same-key',
  title: 'What if two clients write the same key?',
  minutes: 4,
  seed: 3,
  ...RACE_IN_BANK,
  // Withdrawals change the total, so this lesson declares no accounts whose sum must stay the same.
  cluster: { ...RACE_IN_BANK.cluster, accounts: [] },
  script: [
    {
      ...ACCOUNTS,
      highlight: ['key:ann'],
      title: 'One account, two clients.',
      say: 'The account [ann](key:ann) has 100. The clients c1 and c2 each want to withdraw 30 in cash, so 40 should be left.',
    },
    {
      id: 'both-read',
      do: ['c1: begin as A', 'c1: get ann', 'c2: begin as B', 'c2: get ann'],
      until: 'op(6).ended && op(8).ended',
      within: '5s',
      expect: ["op(6).value == '100'", "op(8).value == '100'"],
      highlight: ['mark:reads'],
      title: 'Both read 100.',
      say: 'Each client begins a transaction and [reads 100](mark:reads). Neither knows of the other, so both will write 70.',
    },
    {
      id: 'first',
      do: ['c1: put ann 70', 'c1: commit'],
      until: "txn('A').phase == 'done'",
      within: '5s',
      highlight: ['key:ann'],
      title: 'c1 commits first.',
      say: 'c1 is faster. Its transaction, A, locks [ann](key:ann) and commits, so the account has 70.',
    },
    {
      id: 'second',
      ask: {
        question: 'Now c2 commits its 70, too. What happens?',
        options: [
          {
            id: 'lost',
            text: 'ann has 70',
            note: 'One withdrawal is forgotten',
            why: 'That would be a lost update: the clients took 60, but the balance fell by only 30. The store [notices](mark:refused) that ann changed after c2 began.',
            world: {
              name: 'ann keeps 70',
              script: [
                {
                  id: 'forgotten',
                  do: ['mutate M19 on', 'c2: put ann 70', 'c2: commit'],
                  until: "txn('B').phase == 'done'",
                  within: '10s',
                  expect: ["versions('ann').at(0).value == '70'"],
                  highlight: ['key:ann'],
                  title: 'One withdrawal is forgotten.',
                  say: 'Both clients took 30, and [ann](key:ann) lost only 30. Neither of them got an error.',
                },
              ],
            },
          },
          { id: 'refused', text: 'c2 is rejected', note: 'ann changed since it read' },
        ],
        answer: "txn('B').phase == 'done' ? 'lost' : 'refused'",
        rule: 'A transaction fails if a key that it writes has changed since it began.',
        decidedBy: { rule: 'txn/write-conflict', holds: true },
      },
      do: ['c2: put ann 70', 'c2: commit'],
      until: 'op(12).ended',
      within: '10s',
      expect: ['!op(12).ok', 'locks().length == 0'],
      highlight: ['mark:refused'],
      title: 'c2 is rejected.',
      say: 'ann changed after c2 began, so the 100 that c2 read is out of date. Its [check fails](mark:refused), and it leaves no trace.',
    },
    {
      id: 'again',
      do: ['c2: begin as C', 'c2: get ann', 'c2: put ann 40', 'c2: commit'],
      until: "txn('C').phase == 'done'",
      within: '10s',
      expect: ["op(14).value == '70'", "versions('ann').at(0).value == '40'"],
      highlight: ['mark:read', 'key:ann'],
      title: 'c2 starts over, and both count.',
      say: 'This time c2 [reads 70](mark:read) and writes 40. Now both withdrawals count, and [ann](key:ann) has lost 60.',
      try: {
        say: 'Drag c2’s start to the right, until it gets through at its first attempt.',
        from: 'both-read',
        handles: [startOfC2(0)],
        // Only `move` retries after a conflict, so each withdrawal is modeled as a transfer to the client's wallet.
        do: [
          ...linesOf('c1', ['begin as setup2', 'put wallet1 0', 'put wallet2 0', 'commit']),
          `wait until {${ALL_DONE}}`,
          'c1: move 30 ann wallet1',
          WAIT_FOR_C2,
          'c2: move 30 ann wallet2',
          `wait until {${ALL_DONE}}`,
        ],
        goal: {
          when: "client('c2').last.ok && txns().filter(x => x.client == 'c2').length == 1",
          say: 'c2 began after c1’s commit timestamp. It read 70, and ann did not change again before its check.',
        },
      },
    },
  ],
});
