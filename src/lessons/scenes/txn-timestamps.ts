// Two timestamps: one decides what a transaction reads, the other who reads what it wrote.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, TWO_REGIONS } from './accounts.ts';

export const txnTimestamps = defineScene({
  format: 'loom/1',
  id: 'txn-timestamps',
  title: 'Why does a transaction need two timestamps?',
  minutes: 4,
  seed: 3,
  ...BANK,
  script: [
    TWO_REGIONS,
    {
      id: 'moves',
      do: ['c1: begin as A', 'c1: get ann', 'c1: get bob', 'c1: put ann 70', 'c1: put bob 130'],
      until: 'op(9).ended',
      within: '5s',
      highlight: ['client:c1'],
      say: 'c1 begins a transfer of 30, transaction A. PD, which hands out all timestamps, gives it a start timestamp. The new values stay in c1 for now.',
    },
    {
      id: 'begins',
      do: ['c2: begin as B', 'c2: get ann'],
      until: 'op(11).ended',
      within: '5s',
      expect: ["txn('B').startTs > txn('A').startTs", "op(11).value == '100'"],
      highlight: ['client:c2'],
      say: 'Then c2 begins a report, transaction B, with a later start timestamp. It wants to add up both accounts, and reads ann first: 100.',
    },
    {
      id: 'commits',
      do: ['c1: commit'],
      until: "txn('A').phase == 'done'",
      within: '5s',
      expect: ["txn('A').commitTs > txn('B').startTs"],
      highlight: ['client:c1', 'txn:A'],
      say: 'Now the transfer commits, with a second timestamp from PD. So the order is: the transfer starts, the report starts, the transfer commits.',
    },
    {
      id: 'reads',
      ask: {
        question: 'The report has read 100 for ann. What does it read for bob?',
        options: [
          { id: 'old', text: '100', note: 'The transfer committed after it began' },
          {
            id: 'new',
            text: '130',
            note: 'The transfer began before it did',
            why: 'Then the report would add 100 and 130, and find 230. That is why the start timestamp is not enough: what counts is when the transfer committed.',
          },
        ],
        answer: "op(13).value == '100' ? 'old' : 'new'",
        rule: 'A transaction reads what was committed before its start timestamp.',
      },
      do: ['c2: get bob'],
      until: 'op(13).ended',
      within: '5s',
      expect: ["op(13).value == '100'"],
      highlight: ['client:c2'],
      title: '100, so its total is 200.',
      say: 'That is why one timestamp is not enough. With only its start, the transfer would count as older than the report, which would add 100 and 130 and find 230.',
    },
    {
      id: 'later',
      ask: {
        question: 'c2 begins a new report and reads bob. What does it get?',
        options: [
          {
            id: 'old',
            text: 'Still 100',
            why: 'This report began after the transfer was committed, so it sees 130.',
          },
          { id: 'new', text: '130' },
        ],
        answer: "op(16).value == '130' ? 'new' : 'old'",
        rule: 'A write is visible to every transaction that starts after its commit timestamp.',
      },
      do: ['c2: commit', 'c2: begin as C', 'c2: get bob'],
      until: 'op(16).ended',
      within: '5s',
      expect: ["txn('C').startTs > txn('A').commitTs"],
      highlight: ['client:c2'],
      title: 'Now it gets 130.',
      say: 'A transaction needs one timestamp before it reads, to fix what it sees. It needs another after it has locked its keys, to fix who sees its writes.',
    },
  ],
});
