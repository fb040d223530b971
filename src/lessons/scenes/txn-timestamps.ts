// A lesson on timestamps. The start timestamp decides what a transaction reads, and the commit timestamp decides who sees
// its writes. The safe point decides which versions garbage collection may remove.

import { defineScene } from '../../scenes/scene-format.ts';
import { linesOf } from './race-setup.ts';
import { ACCOUNTS_IN_TABLE, hundredEach } from './table-setup.ts';

/** Returns an expression for the commit timestamp of one of bob's versions, where index 0 is the newest. */
const commitOf = (index: number): string => `position(versions('bob')[${index}].commitTs)`;

export const txnTimestamps = defineScene({
  id: 'txn-timestamps',
  title: 'Who sees a version, and for how long?',
  minutes: 5,
  seed: 3,
  ...ACCOUNTS_IN_TABLE,
  // Declare no accounts, because deposits change the total and would fail the check that it stays constant.
  cluster: { ...ACCOUNTS_IN_TABLE.cluster, accounts: [] },
  setup: hundredEach('bob'),
  script: [
    {
      id: 'moves',
      do: linesOf('c1', ['begin as A', 'get bob', 'put bob 130']),
      until: 'settled()',
      within: '5s',
      bind: { $a: "position(txn('A').startTs)" },
      expect: ["versions('bob').length == 1"],
      highlight: ['mark:newest'],
      title: 'A transaction gets one timestamp when it starts.',
      say: 'Transaction A deposits 30. It starts at {{$a}}, and needs that timestamp to read bob. [Its write](mark:newest) is not sent until it commits.',
    },
    {
      id: 'begins',
      action: { label: 'Let B start' },
      do: ['c2: begin as B'],
      until: 'settled()',
      within: '5s',
      bind: { $b: "position(txn('B').startTs)" },
      expect: ['$a < $b'],
      highlight: ['txn:B'],
      title: 'B starts a little later.',
      say: '[B starts at {{$b}}](txn:B). That fixes B’s snapshot: the data that it will see, whenever it reads.',
    },
    {
      id: 'commits',
      action: { label: 'Let A commit 130' },
      do: ['c1: commit'],
      until: 'settled()',
      within: '5s',
      bind: { $commit: "position(txn('A').commitTs)" },
      expect: ['$b < $commit'],
      highlight: ['mark:newest'],
      title: 'A gets a second timestamp when it commits.',
      say: 'A started at {{$a}}, and B at {{$b}}. Then A asked PD again, and [committed at {{$commit}}](mark:newest).',
    },
    {
      id: 'reads',
      ask: {
        question: 'B reads bob now. What does it get?',
        options: [
          { id: 'old', text: '100', note: 'A committed after B started' },
          {
            id: 'new',
            text: '130',
            note: 'A started before B did',
            why: 'Then B would have read 100 a moment ago, and 130 now: B’s snapshot would change. So a version has its commit timestamp, and B [reads the older one](mark:newest).',
          },
        ],
        answer: "client('c2').last.value == '100' ? 'old' : 'new'",
        rule: 'A transaction reads what was committed before its start timestamp.',
        decidedBy: 'mvcc/version-visible',
      },
      action: { label: 'Let B read bob' },
      do: ['c2: get bob'],
      until: 'settled()',
      within: '5s',
      expect: ["client('c2').last.value == '100'"],
      highlight: ['mark:newest'],
      title: '100. That is why A needs both timestamps.',
      say: 'B [skips the version @{{$commit}}](mark:newest). If that version had A’s start timestamp, {{$a}}, it would appear in B’s snapshot after B had started.',
    },
    {
      id: 'later',
      ask: {
        question: 'A new transaction, C, starts and reads bob. What does it get?',
        options: [
          {
            id: 'old',
            text: '100',
            why: 'C started after A committed, so it [reads 130](mark:newest). Only B still sees 100, because its start timestamp is older.',
          },
          { id: 'new', text: '130' },
        ],
        answer: "client('c1').last.value == '130' ? 'new' : 'old'",
        rule: 'A write is visible to every transaction that starts after its commit timestamp.',
        decidedBy: 'mvcc/version-visible',
      },
      action: { label: 'Let C read bob' },
      do: linesOf('c1', ['begin as C', 'get bob']),
      until: 'settled()',
      within: '5s',
      expect: ["txn('C').startTs > txn('A').commitTs"],
      highlight: ['mark:newest'],
      title: '130, because C started later.',
      say: 'The start timestamp decides what a transaction sees. The commit timestamp decides who sees its writes: [C does](mark:newest), and B does not. So TiKV keeps both versions.',
    },
    {
      id: 'garbage',
      action: { label: 'Deposit three times' },
      do: [
        'c2: commit',
        'c1: commit',
        ...[150, 170, 190].flatMap((value) => ['begin', `put bob ${value}`, 'commit']),
      ],
      until: 'settled() && locks().length == 0 && quiet()',
      within: '10s',
      bind: { $newer: commitOf(1) },
      expect: ["versions('bob').length == 5", `${commitOf(2)} == 9`, '$newer > 10'],
      picture: 'versions',
      highlight: ['key:bob'],
      title: 'Old versions would fill the disk.',
      say: 'Here are the five versions of [bob](key:bob) as rows on disk, newest first. TiKV gives up the distant past, and removes old rows. This is garbage collection.',
    },
    {
      id: 'collect',
      ask: {
        question: 'Which values of bob go, if you collect garbage up to timestamp 10?',
        options: [
          {
            id: 'three',
            text: '100, 130 and 150',
            why: '10 is now the [safe point](mark:safe-point): reads from there on must still work. 150 is older, but nothing replaced it until {{$newer}}, so a read at 10 needs it.',
          },
          {
            id: 'four',
            text: 'All except 190',
            why: '10 is now the [safe point](mark:safe-point): reads from there on must still work. They need 150 and 170 as well as 190.',
          },
          { id: 'two', text: '100 and 130' },
        ],
        answer:
          "versions('bob').length == 3 ? 'two' : versions('bob').length == 2 ? 'three' : 'four'",
        rule: 'Garbage collection removes only what no read from the safe point on can see.',
        decidedBy: 'txn/gc-removes-version',
      },
      action: { label: 'Collect garbage up to 10' },
      do: ['gc to 10', 'read bob at 10'],
      until: 'settled() && quiet()',
      within: '10s',
      expect: ["versions('bob').at(-1).value == '150'"],
      picture: 'versions',
      highlight: ['mark:safe-point', 'mark:removed'],
      title: 'Only 100 and 130 go.',
      say: '10 is now the [safe point](mark:safe-point): reads from there on must still work. They need 150, but never [100 or 130](mark:removed). Now try an older read.',
    },
    {
      id: 'too-old',
      action: { label: 'Read bob at 7' },
      do: ['read bob at 7'],
      until: 'settled()',
      within: '5s',
      expect: ["client('c1').last.ok == false", '$commit <= 7'],
      picture: 'versions',
      highlight: ['mark:seek', 'mark:safe-point'],
      title: 'An error is better than a wrong answer.',
      say: '[A read at 7](mark:seek) would need 130, which is gone. So TiKV rejects every read before the [safe point](mark:safe-point).',
    },
  ],
});
