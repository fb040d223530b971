// A lesson that runs an audit during a transfer in three ways. Reading the newest values gives a wrong total, and locking
// makes the audit wait. Reading old versions is correct without waiting, and one Seek finds each version.

import { defineScene } from '../../scenes/scene-format.ts';
import { ACCOUNTS_IN_TABLE, newestStamp, ALL_FINISHED } from './table-setup.ts';

const transfer = (ann: number, bob: number): string[] => [
  'begin as transfer',
  `put ann ${ann}`,
  `put bob ${bob}`,
  'commit',
];

export const versionsSeek = defineScene({
  id: 'versions-seek',
  title: 'Why keep old versions?',
  minutes: 5,
  seed: 2,
  ...ACCOUNTS_IN_TABLE,
  show: ['newest'],
  script: [
    {
      id: 'first',
      do: ['c2: begin read-committed as audit', 'c2: get ann', ...transfer(70, 130)],
      until: ALL_FINISHED,
      expect: ["client('c2').last.value == '100'", "key('bob').value == '130'"],
      highlight: ['client:c2'],
      title: 'An audit should find 200.',
      say: 'The audit adds up both accounts, and has [read ann](client:c2). Then a transfer of 30 to bob committed. Suppose that each read gets the newest committed value. That mode is called read committed.',
    },
    {
      id: 'miscount',
      action: { label: 'Let the audit read bob' },
      do: ['c2: get bob', 'c2: commit'],
      until: ALL_FINISHED,
      expect: ["ops('c2').at(-2).value == '130'"],
      highlight: ['key:bob'],
      title: 'The audit counts 230.',
      say: 'It read ann before the transfer and [bob](key:bob) after it, so it counted 30 twice. Would locks help?',
    },
    {
      id: 'waits',
      action: { label: 'Try it with locks' },
      do: [
        'begin pessimistic as transfer',
        'lock ann',
        'put ann 40',
        'c2: begin pessimistic as audit',
        'c2: lock ann',
      ],
      until: "txn('audit').waits == 'transfer' && client('c1').open.length == 0",
      highlight: ['lock:ann'],
      title: 'Locks make the audit wait.',
      say: 'Now both lock each key before they read it. Locking early is called pessimistic. A second transfer is under way, and the audit waits for [the transfer’s lock](lock:ann).',
    },
    {
      id: 'freed',
      action: { label: 'Finish the transfer' },
      do: ['lock bob', 'put bob 160', 'commit', 'c2: lock bob', 'c2: commit'],
      until: ALL_FINISHED,
      expect: ["key('ann').value == '40' && key('bob').value == '160'"],
      highlight: ['mark:newest'],
      title: 'The audit counts 200, but it waited.',
      say: 'And until an audit [ends](mark:newest), its own locks hold up every transfer. An audit of a whole bank would stop the bank.',
    },
    {
      id: 'again',
      action: { label: 'Try it with versions' },
      do: ['c2: begin as audit', 'c2: get ann', ...transfer(10, 190)],
      until: ALL_FINISHED,
      bind: { $start: "position(txn('audit').startTs)", $commit: newestStamp('bob') },
      expect: ["client('c2').last.value == '40'"],
      highlight: ['key:bob'],
      title: 'A commit keeps the old value.',
      say: 'It adds a version, so [bob](key:bob) has both 160 and 190. The audit, now an optimistic transaction, started at timestamp {{$start}}. A third transfer committed at {{$commit}}.',
    },
    {
      id: 'snapshot',
      ask: {
        question: 'The audit has read 40 for ann. What does it get for bob?',
        options: [
          {
            id: 'new',
            text: '190',
            note: 'It is the newest value',
            why: 'That would count 230 again. A transaction reads its snapshot: the versions from before its start. This is snapshot isolation. Keeping several versions is called MVCC.',
          },
          { id: 'old', text: '160', note: 'It was there at the start' },
          {
            id: 'error',
            text: 'An error',
            note: 'bob has changed meanwhile',
            why: '160 is still there. A transaction reads its snapshot: the versions from before its start. This is snapshot isolation. Keeping several versions is called MVCC.',
          },
        ],
        answer:
          "!client('c2').last.ok ? 'error' : client('c2').last.value == '160' ? 'old' : 'new'",
        rule: 'A transaction reads what was committed before its start timestamp.',
        decidedBy: 'mvcc/version-visible',
      },
      action: { label: 'Let the audit read bob' },
      do: ['c2: get bob'],
      until: ALL_FINISHED,
      highlight: ['mark:newest'],
      title: '160. It counts 200, and nobody waits.',
      say: '[The audit](mark:newest) reads its transaction’s snapshot: the versions from before its start. This is snapshot isolation. Keeping several versions is called MVCC, multi-version concurrency control.',
    },
    {
      id: 'rows',
      picture: 'versions',
      bind: {
        $older: "position(versions('ann').at(2).commitTs)",
        $asked: '$older + 1',
        $newer: "position(versions('ann').at(1).commitTs)",
      },
      expect: ["versions('ann').at(2).value == '70'", '$asked < $newer'],
      highlight: ['key:ann'],
      title: 'On disk, each version is a row.',
      say: 'The rows of [ann](key:ann) are sorted newest first. The second audit locked both keys without changing them. That left the rows “was locked”, which hold no value, so reads skip them.',
    },
    {
      id: 'seek',
      picture: 'versions',
      ask: {
        question: 'Which value does a read of ann at timestamp {{$asked}} get?',
        options: [
          {
            id: '40',
            text: '40',
            note: 'It is the first one after',
            why: '40 was committed at {{$newer}}, so this read must not see it. Newer versions sort first, and the [Seek](mark:seek) jumps past them to [70](mark:found).',
          },
          {
            id: 'nothing',
            text: 'None',
            note: 'No row has that timestamp',
            why: '[Seek](mark:seek) needs no exact match. It lands on [the next row](mark:found), and because the newest come first, that is the newest version before {{$asked}}.',
          },
          { id: '70', text: '70', note: 'It came just before' },
        ],
        answer: "client('c1').last.pairs[0][1]",
        rule: 'Versions are sorted newest first, so one Seek finds the right one.',
        decidedBy: 'mvcc/version-visible',
      },
      action: { label: 'Read ann at {{$asked}}' },
      do: ['read ann at 10'],
      until: ALL_FINISHED,
      within: '5s',
      expect: ['$asked == 10'],
      highlight: ['mark:seek', 'mark:found', 'mark:bars'],
      title: '70. One Seek finds it.',
      say: 'A read at {{$asked}} [seeks ann @{{$asked}}](mark:seek): it jumps to where that row would be, and takes [the next one](mark:found). Drag “Read at” along the [timestamps](mark:bars). The two balances at any timestamp add up to 200.',
    },
  ],
});
