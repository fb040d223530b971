// Two clients write the same key: the second one has to start over, so no update is lost.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, TWO_REGIONS } from './accounts.ts';

export const txnSameKey = defineScene({
  format: 'loom/1',
  id: 'txn-same-key',
  title: 'What if two clients write the same key?',
  minutes: 4,
  seed: 3,
  ...BANK,
  script: [
    {
      ...TWO_REGIONS,
      say: 'ann and bob have 100 each. This time the money goes out as cash, so the total will fall.',
    },
    {
      id: 'both-read',
      do: ['c1: begin as A', 'c1: get ann', 'c2: begin as B', 'c2: get ann'],
      until: 'op(6).ended && op(8).ended',
      within: '5s',
      expect: ["op(6).value == '100'", "op(8).value == '100'"],
      highlight: ['client:c1', 'client:c2'],
      say: 'Two clients want to withdraw 30 from ann. Both read 100, so both will write 70.',
    },
    {
      id: 'first',
      do: ['c1: put ann 70', 'c1: commit'],
      until: "txn('A').phase == 'done'",
      within: '5s',
      highlight: ['client:c1', 'key:ann'],
      say: 'c1 is faster. Its transaction A is committed, and ann has 70.',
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
            why: 'That would be a lost update: the clients took 60, but the balance fell by only 30. The store notices that ann changed after B began.',
            world: {
              name: 'ann keeps 70',
              script: [
                {
                  id: 'forgotten',
                  do: ['mutate M19 on', 'c2: put ann 70', 'c2: commit'],
                  until: "txn('B').phase == 'done'",
                  within: '10s',
                  expect: ["versions('ann').at(0).value == '70'"],
                  title: 'One withdrawal is forgotten.',
                  say: 'Both clients took 30, and ann lost only 30. Neither of them got an error.',
                },
              ],
            },
          },
          { id: 'refused', text: 'c2 is rejected', note: 'ann changed since it read' },
        ],
        answer: "txn('B').phase == 'done' ? 'lost' : 'refused'",
        rule: 'A transaction fails if a key that it writes has changed since it began.',
      },
      do: ['c2: put ann 70', 'c2: commit'],
      until: 'op(12).ended',
      within: '10s',
      expect: ['!op(12).ok', 'locks().length == 0'],
      highlight: ['client:c2', 'key:ann'],
      title: 'c2 is rejected.',
      say: 'ann changed after B began, so what B read is out of date. B leaves no trace.',
    },
    {
      id: 'again',
      do: ['c2: begin as C', 'c2: get ann', 'c2: put ann 40', 'c2: commit'],
      until: "txn('C').phase == 'done'",
      within: '10s',
      expect: ["op(14).value == '70'", "versions('ann').at(0).value == '40'"],
      highlight: ['client:c2', 'txn:C'],
      say: 'So c2 starts over: it reads 70 and writes 40. Now both withdrawals count, and 60 has left the bank.',
    },
  ],
});
