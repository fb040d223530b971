// Two pessimistic transactions wait for each other. The deadlock detector rejects the request that closes the cycle.

import { defineScene } from '../../scenes/scene-format.ts';
import { ACCOUNTS, linesOf, RACE_IN_BANK, startOfC2, WAIT_FOR_C2 } from './race-setup.ts';

export const txnDeadlock = defineScene({
  format: 'loom/1',
  id: 'txn-deadlock',
  title: 'What if two clients wait for each other?',
  minutes: 4,
  seed: 3,
  ...RACE_IN_BANK,
  show: ['keys'],
  script: [
    {
      ...ACCOUNTS,
      title: 'Two clients need both accounts.',
      say: 'c1 and c2 each need [ann](key:ann) and [bob](key:bob). They use pessimistic locking: each locks an account before it touches it, and waits if the lock is taken.',
    },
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
      title: 'Each gets one lock.',
      say: 'They lock in opposite orders. c1’s transaction A [locks ann](lock:ann) first, and c2’s transaction B [locks bob](lock:bob) first.',
    },
    {
      id: 'waits',
      do: ['c1: lock bob'],
      until: "txn('A').waits == 'B'",
      within: '5s',
      highlight: ['lock:bob', 'mark:wait'],
      title: 'c1 waits for c2.',
      say: 'Now c1 wants bob, too. c2’s transaction B holds that [pessimistic lock](lock:bob), so c1 waits.',
    },
    {
      id: 'circle',
      ask: {
        question: 'c2 wants ann, which c1 has locked. What happens?',
        options: [
          {
            id: 'both-wait',
            text: 'Both wait forever',
            note: 'Neither lets go',
            why: 'They would. But one store tracks who waits for whom, and it sees the cycle at once. So c2 is [refused](mark:refused).',
          },
          {
            id: 'a-fails',
            text: 'c1 is refused',
            note: 'It asked first',
            why: 'c1’s wait was harmless until c2 asked. The request that completes the cycle is [refused](mark:refused).',
          },
          { id: 'b-fails', text: 'c2 is refused', note: 'It asked last' },
        ],
        answer:
          "op(10).ended && !op(10).ok ? 'b-fails' : op(9).ended && !op(9).ok ? 'a-fails' : 'both-wait'",
        rule: 'A request that would create a cycle of waiting transactions is rejected.',
        decidedBy: 'txn/deadlock',
      },
      do: ['c2: lock ann'],
      until: "seen('txn/deadlock-found') && op(10).ended",
      within: '5s',
      highlight: ['mark:refused'],
      title: 'c2 is refused.',
      say: 'Each would wait for the other forever, which is a deadlock. One store keeps track of who waits for whom, so the request that would close the cycle is [refused](mark:refused) at once.',
      try: {
        say: 'Drag c2’s start to the right, until the deadlock turns into a plain wait.',
        from: 'one-each',
        handles: [startOfC2(0, 0.8)],
        do: [
          ...linesOf('c1', ['begin pessimistic as A', 'lock ann', 'lock bob', 'commit']),
          WAIT_FOR_C2,
          ...linesOf('c2', ['begin pessimistic as B', 'lock bob', 'lock ann']),
          "wait until {client('c2').open.length == 0}",
          '{{$finish}}',
          "wait until {client('c2').open.length == 0}",
        ],
        // After a deadlock, do nothing, so that the picture keeps showing it. Otherwise, c2 commits.
        bind: { $finish: "seen('txn/deadlock-found') ? 'wait 0ms' : 'c2: commit'" },
        goal: {
          when: "!seen('txn/deadlock-found') && seen('txn/lock-wait-started')",
          say: 'c1 got both locks first. c2 waits while it holds nothing, so there is no cycle.',
        },
      },
    },
    {
      id: 'goes-on',
      do: ['c2: rollback'],
      until: 'op(9).ended',
      within: '10s',
      expect: ['op(9).ok', "lock('bob').txn == 'A'"],
      highlight: ['mark:wait'],
      title: 'c2 gives up, and c1 goes on.',
      say: 'c2 releases bob, so [c1’s wait](mark:wait) ends, and it gets the lock. c2 can start over. Clients that always lock their keys in the same order never deadlock.',
    },
  ],
});
