// A challenge in which a confirmed transfer is lost, and the student must work out which rule the stores ignored.

import { defineScene } from '../../scenes/scene-format.ts';

import { BANK } from '../scenes/accounts.ts';
import { ACCOUNTS } from '../scenes/race-setup.ts';

export const caseWrongTotal = defineScene({
  id: 'case-wrong-total',
  title: 'The case of the forgotten transfer',
  minutes: 6,
  seed: 3,
  ...BANK,
  cluster: { ...BANK.cluster, mutations: ['M19'] },
  script: [
    ACCOUNTS,
    {
      id: 'two-transfers',
      do: ['c1: move 30 ann bob', 'c2: move 50 ann bob'],
      until:
        "client('c1').open.length == 0 && client('c2').open.length == 0 && locks().length == 0",
      within: '20s',
      expect: ['op(5).ok && op(6).ok', "seen('client/lock-met', e => e.node == 'c2')"],
      highlight: ['client:c1', 'client:c2', 'key:ann'],
      say: 'c1 moves 30 from ann to bob, and c2 moves 50, at the same moment. Both transfers succeed.',
    },
    {
      id: 'who',
      ask: {
        question: 'They moved 80 in total, but ann has more than 20 left. What went wrong?',
        options: [
          {
            id: 'locks',
            text: 'A transfer ignored ann’s lock',
            why: 'c2 met the locks of c1 and waited, as it should. Look at what each of them had read before.',
          },
          { id: 'stale', text: 'A transfer missed a change to ann' },
          {
            id: 'primary',
            text: 'A transfer committed only bob',
            why: 'In both transfers ann and bob changed together. But one of them used an old balance.',
          },
        ],
        answer: "versions('ann').length >= 3 ? 'stale' : 'primary'",
        rule: 'A transaction fails if a key that it writes has changed since it began.',
        decidedBy: { rule: 'txn/write-conflict', step: 'two-transfers' },
      },
      do: ['c2: read ann bob'],
      until: 'op(7).ended',
      within: '5s',
      expect: ["versions('ann').at(0).value == '50'"],
      picture: 'race',
      highlight: ['key:ann'],
      title: 'One transfer was forgotten.',
      say: 'Both read ann = 100. The second overwrote the result of the first, as if the first had never happened.',
    },
  ],
});
