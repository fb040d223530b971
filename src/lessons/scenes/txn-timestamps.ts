// The start timestamp decides what a transaction reads, and the commit timestamp decides who sees its writes.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, TWO_REGIONS } from './accounts.ts';

export const txnTimestamps = defineScene({
  format: 'loom/1',
  id: 'txn-timestamps',
  title: 'Why does a transaction need two timestamps?',
  minutes: 4,
  seed: 3,
  ...BANK,
  picture: 'versions',
  script: [
    {
      ...TWO_REGIONS,
      highlight: ['key:ann', 'key:bob'],
      title: 'Each account has one version.',
      say: '[ann](key:ann) and [bob](key:bob) have 100 each, so the total is 200. The number after a key is the timestamp at which that version was committed.',
    },
    {
      id: 'moves',
      do: ['c1: begin as A', 'c1: get ann', 'c1: get bob', 'c1: put ann 70', 'c1: put bob 130'],
      until: 'op(9).ended',
      within: '5s',
      bind: { $transfer: "position(txn('A').startTs)" },
      highlight: ['mark:seek'],
      title: 'A transfer starts, and reads.',
      say: 'c1 begins a transfer of 30. PD gives it the start timestamp {{$transfer}}, and it [reads at {{$transfer}}](mark:seek). The new values stay in c1 for now.',
    },
    {
      id: 'begins',
      do: ['c2: begin as B', 'c2: get ann'],
      until: 'op(11).ended',
      within: '5s',
      expect: ["txn('B').startTs > txn('A').startTs", "op(11).value == '100'"],
      bind: { $report: "position(txn('B').startTs)" },
      highlight: ['mark:found'],
      title: 'A report starts a little later.',
      say: 'c2 begins a report, with the start timestamp {{$report}}. It wants to add up both accounts. It reads ann first, and [finds 100](mark:found).',
    },
    {
      id: 'commits',
      do: ['c1: commit'],
      until: "txn('A').phase == 'done'",
      within: '5s',
      expect: ["txn('A').commitTs > txn('B').startTs"],
      bind: { $commit: "position(txn('A').commitTs)" },
      // The `versions` picture would give away the answer to the next question.
      picture: 'locks',
      highlight: ['mark:records'],
      title: 'The transfer commits at a second timestamp.',
      say: 'The transfer (A) started at {{$transfer}}, and the report (B) at {{$report}}. A’s [commit records](mark:records) say {{$commit}}.',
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
            why: 'Then the report would add 100 and 130, and find 230. What counts is when the transfer committed, so the report finds [the older version](mark:found).',
          },
        ],
        answer: "op(13).value == '100' ? 'old' : 'new'",
        rule: 'A transaction reads what was committed before its start timestamp.',
        decidedBy: 'mvcc/version-visible',
      },
      do: ['c2: get bob'],
      until: 'op(13).ended',
      within: '5s',
      expect: ["op(13).value == '100'"],
      highlight: ['mark:found'],
      title: '100, so its total is 200.',
      say: 'A read at {{$report}} skips what was committed at {{$commit}}, and finds [the older version](mark:found). Dated by its start, the transfer would count as older than the report, which would then find a total of 230.',
    },
    {
      id: 'later',
      ask: {
        question: 'c2 begins a new report and reads bob. What does it get?',
        options: [
          {
            id: 'old',
            text: '100',
            why: 'This report began after the transfer was committed, so it [sees 130](mark:found). The start timestamp fixes what a transaction sees.',
          },
          { id: 'new', text: '130' },
        ],
        answer: "op(16).value == '130' ? 'new' : 'old'",
        rule: 'A write is visible to every transaction that starts after its commit timestamp.',
        decidedBy: 'mvcc/version-visible',
      },
      do: ['c2: commit', 'c2: begin as C', 'c2: get bob'],
      until: 'op(16).ended',
      within: '5s',
      expect: ["txn('C').startTs > txn('A').commitTs"],
      highlight: ['mark:found'],
      title: 'Now it gets 130.',
      say: 'The start timestamp fixes what a transaction sees, and the commit timestamp fixes who sees [its writes](mark:found). Drag “Read at” to the left. From which timestamp on does bob have 130?',
    },
  ],
});
