// A lesson on async commit. The client dies before writing any commit record, but the transaction is still committed.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';

export const txnAsync = defineScene({
  id: 'txn-async',
  title: 'Can a transfer be final before its commit record exists?',
  minutes: 5,
  seed: 3,
  ...BANK,
  picture: 'locks',
  script: [
    {
      ...TWO_REGIONS,
      highlight: ['mark:records'],
      title: 'A finished transaction leaves commit records.',
      say: 'One transaction has given ann and bob 100 each. It locked both keys, and then replaced each lock with a [commit record](mark:records).',
    },
    {
      ...SPLIT,
      highlight: ['key:ann', 'key:bob'],
      title: 'The accounts are in two Regions.',
      say: '[ann](key:ann) and [bob](key:bob) are in different Regions now. No single log entry can change both.',
    },
    {
      id: 'faster',
      do: ['c1: move 10 ann bob async'],
      until: 'op(5).ended',
      within: '10s',
      expect: ['op(5).ok', "txn('A').path == 'async'"],
      highlight: ['lock:ann', 'lock:bob'],
      title: 'Async commit answers one phase earlier.',
      say: 'c1 moves 10 from ann to bob, with async commit. It gets its answer as soon as [ann](lock:ann) and [bob](lock:bob) are locked. The commit records follow in the background.',
    },
    {
      id: 'dies',
      do: ['kill c1 at before-answer', 'c1: move 30 ann bob async'],
      until: "!client('c1').up",
      within: '10s',
      expect: ["lock('ann') != null && lock('bob') != null"],
      highlight: ['lock:ann', 'lock:bob'],
      title: 'c1 dies with both keys locked.',
      say: 'Its second transfer, of 30, got as far as the locks on [ann](lock:ann) and [bob](lock:bob).',
    },
    {
      id: 'counts',
      ask: {
        question:
          'Neither key has a commit record. Now c2 reads ann. What becomes of the transfer?',
        options: [
          { id: 'finished', text: 'It is finished', note: 'All keys are locked' },
          {
            id: 'undone',
            text: 'It is undone',
            note: 'There is no commit record',
            why: 'After an ordinary commit it would be undone. But here c1 may have reported success as soon as both locks were there. c2 [found both](mark:checks), so it had to commit.',
          },
        ],
        answer: "versions('ann').at(0).value == '60' ? 'finished' : 'undone'",
        rule: 'With async commit, a transaction is committed once all its keys are locked.',
        decidedBy: 'txn/async-all-locked',
      },
      do: ['c2: begin as C', 'c2: get ann', 'c2: get bob'],
      until: "lock('ann') == null && lock('bob') == null",
      within: '15s',
      highlight: ['mark:checks'],
      title: 'It is finished.',
      say: 'c2 waited until ann’s lock had expired. That lock lists all other keys. c2 asked them, [found every lock in place](mark:checks), and committed for c1.',
    },
  ],
});
