// Async commit: the client dies before anything is committed, and the transaction counts all the same.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';

export const txnAsync = defineScene({
  format: 'loom/1',
  id: 'txn-async',
  title: 'Can a transfer be final before its commit record exists?',
  minutes: 5,
  seed: 3,
  ...BANK,
  script: [
    TWO_REGIONS,
    SPLIT,
    {
      id: 'faster',
      do: ['c1: move 10 ann bob async'],
      until: 'op(5).ended',
      within: '10s',
      expect: ['op(5).ok', "txn('A').path == 'async'"],
      highlight: ['client:c1', 'lock:ann', 'lock:bob'],
      say: 'This transfer uses async commit. c1 gets its answer one round trip earlier: as soon as both accounts are locked.',
    },
    {
      id: 'dies',
      do: ['kill c1 at before-answer', 'c1: move 30 ann bob async'],
      until: "!client('c1').up",
      within: '10s',
      expect: ["lock('ann') != null && lock('bob') != null"],
      highlight: ['lock:ann', 'lock:bob'],
      say: 'c1 starts another one. Both accounts are locked, and c1 dies before it gets the answer.',
    },
    {
      id: 'counts',
      ask: {
        question:
          'Neither key has a commit record, and c1 is dead. Now c2 reads ann. What becomes of the transfer?',
        options: [
          {
            id: 'undone',
            text: 'It is undone',
            note: 'There is no commit record',
            why: 'After an ordinary commit it would be undone. But here c1 may have reported success as soon as both locks were there.',
          },
          { id: 'finished', text: 'It is finished', note: 'All keys are locked' },
        ],
        answer: "versions('ann').at(0).value == '60' ? 'finished' : 'undone'",
        rule: 'With async commit, a transaction is committed once all its keys are locked.',
      },
      do: ['c2: begin as C', 'c2: get ann', 'c2: get bob'],
      until: "lock('ann') == null && lock('bob') == null",
      within: '15s',
      highlight: ['client:c2', 'txn:B'],
      title: 'It is finished.',
      say: 'c2 waited until ann’s lock had expired. That lock lists all other keys. c2 asked them, found every lock in place, and committed for c1.',
    },
  ],
});
