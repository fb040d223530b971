// Two pessimistic transactions wait for each other, and the store that sees the circle refuses the last one.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, TWO_REGIONS } from './accounts.ts';

export const txnDeadlock = defineScene({
  format: 'loom/1',
  id: 'txn-deadlock',
  title: 'What if two clients wait for each other?',
  minutes: 4,
  seed: 3,
  ...BANK,
  script: [
    TWO_REGIONS,
    {
      id: 'one-each',
      do: [
        'c1: begin pessimistic as A',
        'c1: lock ann',
        'c2: begin pessimistic as B',
        'c2: lock bob',
      ],
      until: 'op(6).ended && op(8).ended',
      within: '5s',
      expect: ["lock('ann').txn == 'A'", "lock('bob').txn == 'B'"],
      highlight: ['lock:ann', 'lock:bob'],
      say: 'These transactions lock each account before they touch it. A has locked ann, and B has locked bob.',
    },
    {
      id: 'waits',
      do: ['c1: lock bob'],
      until: "txn('A').waits == 'B'",
      within: '5s',
      highlight: ['client:c1', 'lock:bob'],
      say: 'Now A wants bob, too. B holds the lock, so A waits.',
    },
    {
      id: 'circle',
      ask: {
        question: 'B wants ann, which A has locked. What happens?',
        options: [
          {
            id: 'both-wait',
            text: 'Both wait forever',
            why: 'They would. But one store tracks who waits for whom, and it sees the cycle at once.',
          },
          { id: 'b-fails', text: 'B is refused', note: 'It completed the cycle' },
          {
            id: 'a-fails',
            text: 'A is refused',
            note: 'It has waited longer',
            why: 'A’s wait was harmless until B asked. The request that completes the cycle is rejected.',
          },
        ],
        answer:
          "op(10).ended && !op(10).ok ? 'b-fails' : op(9).ended && !op(9).ok ? 'a-fails' : 'both-wait'",
        rule: 'A request that would create a cycle of waiting transactions is rejected.',
      },
      do: ['c2: lock ann'],
      until: "seen('txn/deadlock-found') && op(10).ended",
      within: '5s',
      highlight: ['client:c2'],
      title: 'B is refused.',
      say: 'The leader of the first Region keeps track of who waits for whom. B’s request would create a cycle, so it fails at once.',
    },
    {
      id: 'goes-on',
      do: ['c2: rollback'],
      until: 'op(9).ended',
      within: '10s',
      expect: ['op(9).ok', "lock('bob').txn == 'A'"],
      highlight: ['client:c1', 'lock:bob'],
      say: 'B gives up and releases bob. A gets the lock and goes on. B can start over.',
    },
  ],
});
