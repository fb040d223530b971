// A reader at a lock: it does not wait, it pushes the commit behind its own read.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';

export const txnReader = defineScene({
  format: 'loom/1',
  id: 'txn-reader',
  title: 'What does a reader do at a lock?',
  minutes: 4,
  seed: 3,
  ...BANK,
  script: [
    TWO_REGIONS,
    SPLIT,
    {
      id: 'locked',
      do: ['hold kv-commit from c1', 'move 30 ann bob'],
      until: "txn('A').phase == 'committing'",
      within: '10s',
      expect: ["lock('ann') != null && lock('bob') != null"],
      highlight: ['lock:ann', 'lock:bob'],
      say: 'Transfer A has locked ann and bob. Its commit is on the way, but we hold it up.',
    },
    {
      id: 'reads',
      ask: {
        question: 'c2 reads ann, which is locked. What does it get?',
        options: [
          { id: 'old', text: '100, at once', note: 'The old value' },
          {
            id: 'new',
            text: '70',
            note: 'The value behind the lock',
            why: 'The transfer may still fail, so nobody may read 70 yet.',
          },
          {
            id: 'waits',
            text: 'Nothing yet',
            note: 'It has to wait',
            why: 'It doesn’t have to wait. It makes sure that A commits at a later timestamp than its own read.',
          },
        ],
        answer: "!op(7).ended ? 'waits' : op(7).value == '100' ? 'old' : 'new'",
        rule: 'A reader at a lock asks the primary. If that is committed, it reads the new value. If the transaction is still running, it reads the old value, and the commit must get a later timestamp.',
      },
      do: ['c2: begin as B', 'c2: get ann'],
      until: 'op(7).ended',
      within: '2s',
      expect: ["op(7).value == '100'", "lock('ann') != null"],
      highlight: ['client:c2', 'lock:ann'],
      title: '100, at once.',
      say: 'c2 checked the primary, ann, and pushed A: it can now commit only after this read. So 100 is right for c2, whatever A does.',
    },
    {
      id: 'released',
      do: ['release all'],
      until: "txn('A').phase == 'done'",
      within: '10s',
      expect: ["txn('A').commitTs > txn('B').startTs"],
      highlight: ['key:ann', 'txn:A'],
      say: 'A is committed now, with a timestamp after that of c2’s read. If c2 had begun later, it would have read 70.',
    },
    {
      id: 'still-old',
      ask: {
        question: 'A is committed. c2 reads ann again, in the same transaction. What does it get?',
        options: [
          { id: 'old', text: '100', note: 'As before' },
          {
            id: 'new',
            text: '70',
            note: 'The newest value',
            why: 'A transaction reads everything as of the moment it began. For c2 that was before A.',
          },
        ],
        answer: "op(8).value == '100' ? 'old' : 'new'",
        rule: 'All reads of a transaction see the same moment.',
      },
      do: ['c2: get ann'],
      until: 'op(8).ended',
      within: '5s',
      highlight: ['client:c2'],
      title: '100, as before.',
      say: 'Everything that a transaction reads is from one moment. So the numbers that it sees are always consistent.',
    },
  ],
});
