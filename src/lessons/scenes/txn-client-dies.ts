// A client dies halfway, before and after the commit point. The next reader undoes the transfer, or finishes it.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';

export const txnClientDies = defineScene({
  format: 'loom/1',
  id: 'txn-client-dies',
  title: 'What if the client dies halfway?',
  minutes: 5,
  seed: 3,
  ...BANK,
  script: [
    TWO_REGIONS,
    SPLIT,
    {
      id: 'dies',
      do: ['kill c1 at before-primary-commit', 'c1: move 30 ann bob'],
      until:
        "!client('c1').up && lock('ann') != null && lock('ann').expired && lock('bob').expired",
      within: '10s',
      highlight: ['client:c1', 'lock:ann', 'lock:bob'],
      say: 'c1 has locked both accounts. Then it dies, and its locks stay behind. Nobody renews them, so after three seconds they have expired.',
    },
    {
      id: 'undone',
      ask: {
        question: 'Now c2 reads bob. What becomes of the transfer?',
        options: [
          { id: 'undone', text: 'It is undone', note: 'Nobody has committed it' },
          {
            id: 'finished',
            text: 'It is finished',
            note: 'Both accounts were ready',
            why: 'They were ready, but ann was never committed. c2 cannot know whether c1 wanted to go on.',
          },
          {
            id: 'stuck',
            text: 'bob stays locked forever',
            why: 'A lock has a lifetime. Once it has expired, a client that meets it may clean up.',
          },
        ],
        answer:
          "lock('bob') != null ? 'stuck' : versions('bob').at(0).value == '100' ? 'undone' : 'finished'",
        rule: 'If the primary is not committed and its lock has expired, the transaction never happened.',
      },
      do: ['c2: begin as B', 'c2: get bob', 'c2: commit'],
      until: "lock('ann') == null && lock('bob') == null",
      within: '10s',
      expect: ["['ann', 'bob'].every(k => versions(k).at(0).value == '100')"],
      highlight: ['client:c2', 'key:ann'],
      title: 'It is undone.',
      say: 'c2 asked ann: not committed, and the lock has expired. So c2 removed both locks, and the total is still 200.',
    },
    {
      id: 'dies-later',
      do: ['restart c1', 'kill c1 at before-secondary-commit', 'c1: move 30 ann bob'],
      until: "!client('c1').up",
      within: '10s',
      expect: ["versions('ann').at(0).value == '70'", "lock('bob') != null"],
      highlight: ['key:ann', 'lock:bob'],
      say: 'c1 is back and tries again. This time it dies a moment later: ann is committed, and bob is still locked.',
    },
    {
      id: 'finished',
      ask: {
        question: 'c2 reads bob again. What happens this time?',
        options: [
          {
            id: 'undone',
            text: 'The transfer is undone',
            note: 'Its client is dead',
            why: 'Too late for that: ann is committed, and another client may already have read her new balance.',
          },
          { id: 'finished', text: 'c2 finishes it', note: 'ann is committed' },
        ],
        answer: "versions('bob').at(0).value == '130' ? 'finished' : 'undone'",
        rule: 'If the primary is committed, the others must follow.',
      },
      do: ['c2: begin as D', 'c2: get bob', 'c2: commit'],
      until: "lock('bob') == null",
      within: '10s',
      expect: ["versions('bob').at(0).value == '130'"],
      highlight: ['client:c2', 'key:bob'],
      title: 'c2 finishes it.',
      say: 'The lock on bob says “ask ann”, and ann is committed. So c2 commits bob, for a client that will never come back.',
    },
  ],
});
