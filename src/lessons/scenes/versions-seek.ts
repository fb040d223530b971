// Versions are rows of the ordered map, newest first, so one Seek finds the right one. The safe point decides which
// versions garbage collection may remove.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_ENDED } from './twelve-keys.ts';

const write = (...pairs: readonly string[]): string[] => [
  'begin',
  ...pairs.map((pair) => `put ${pair}`),
  'commit',
];

const SETTLED = `${ALL_ENDED} && locks().length == 0 && quiet()`;

export const versionsSeek = defineScene({
  format: 'loom/1',
  id: 'versions-seek',
  title: 'How does a read find the right version?',
  minutes: 4,
  seed: 2,
  cluster: { stores: 3 },
  picture: 'versions',
  script: [
    {
      id: 'first',
      do: write('ann 100', 'bob 100'),
      until: SETTLED,
      bind: { $first: "position(versions('ann')[0].commitTs)" },
      highlight: ['key:ann', 'key:bob'],
      title: 'A reader needs one moment in time.',
      say: 'Read [ann](key:ann) before a transfer and [bob](key:bob) after it, and you count the money twice. So every value records when it was committed, here @{{$first}}. That is a timestamp: a number from PD that only grows.',
    },
    {
      id: 'more',
      action: { label: 'Make five withdrawals', on: 'key:ann' },
      do: ['ann 90', 'ann 70', 'bob 80', 'ann 40', 'ann 25'].flatMap((pair) => write(pair)),
      until: SETTLED,
      within: '10s',
      bind: {
        $seen: "position(versions('ann')[2].commitTs)",
        $newer: "position(versions('ann')[1].commitTs)",
      },
      expect: ["versions('ann').length == 5", '$seen < 8 && $newer > 10'],
      highlight: ['key:ann'],
      title: 'A transaction never overwrites.',
      say: 'Each withdrawal writes a new row, called a version. [ann](key:ann) now has five, and bob two. A read has a timestamp too.',
    },
    {
      id: 'read',
      ask: {
        question: 'Which value does a read of ann at 10 get?',
        options: [
          {
            id: '25',
            text: '25',
            note: 'It is the current value',
            why: '25 was committed after 10, so this read must not see it. Newer versions sort first, and the [Seek for ann @10](mark:seek) jumps past them.',
          },
          { id: '70', text: '70', note: 'It came before 10' },
          {
            id: 'nothing',
            text: 'None',
            note: 'There is no ann @10',
            why: 'Seek needs no exact match. It lands on [the next row](mark:found), and because the newest come first, that is the newest version before 10.',
          },
        ],
        answer: "client('c1').last.pairs[0][1]",
        rule: 'A read sees the newest version that was committed at or before its timestamp.',
        decidedBy: 'mvcc/version-visible',
      },
      action: { label: 'Read ann at 10' },
      do: ['read ann at 10'],
      until: ALL_ENDED,
      within: '5s',
      highlight: ['mark:seek', 'mark:found'],
      title: '70, the version from timestamp {{$seen}}.',
      say: 'The rows are sorted newest first. So the read [seeks ann @10](mark:seek): it jumps to where that row would be, and takes [the next one](mark:found).',
    },
    {
      id: 'moment',
      expect: ["versions('bob').find(v => position(v.commitTs) <= 10).value == '80'"],
      highlight: ['mark:bars'],
      title: 'One timestamp, one moment for all keys.',
      say: 'Each version is visible for a range of [timestamps](mark:bars). At 10, ann is 70, and a read of bob would get 80, whatever is written later. Drag “Read at 10” until ann is 90.',
    },
    {
      id: 'garbage',
      expect: ["versions('ann').length == 5"],
      highlight: ['key:ann'],
      title: 'Old versions would fill the disk.',
      say: 'So TiKV gives up the distant past, and removes old [rows](key:ann). This is garbage collection.',
    },
    {
      id: 'collect',
      ask: {
        question: 'Which values of ann go, if you collect garbage up to timestamp 8?',
        options: [
          { id: 'two', text: '100 and 90' },
          {
            id: 'three',
            text: '100, 90 and 70',
            why: '8 is now the [safe point](mark:safe-point): reads from there on must still work. 70 is older than 8, but nothing replaced it until {{$newer}}, so a read at 10 needs it.',
          },
          {
            id: 'four',
            text: 'All except 25',
            why: '8 is now the [safe point](mark:safe-point): reads from there on must still work. They need 70 and 40 as well as 25.',
          },
        ],
        answer:
          "versions('ann').length == 3 ? 'two' : versions('ann').length == 2 ? 'three' : 'four'",
        rule: 'Garbage collection removes only what no read from the safe point on can see.',
        decidedBy: 'txn/gc-removes-version',
      },
      action: { label: 'Collect garbage up to 8' },
      do: ['gc to 8'],
      until: `${ALL_ENDED} && quiet()`,
      within: '10s',
      expect: ["versions('bob').length == 2"],
      highlight: ['mark:safe-point', 'mark:removed'],
      title: 'Only 100 and 90 go.',
      say: '8 is now the [safe point](mark:safe-point): reads from there on must still work. They need 70, but never [100 or 90](mark:removed). Now try an older read.',
    },
    {
      id: 'too-old',
      action: { label: 'Read ann at 6', on: 'mark:seek' },
      do: ['read ann at 6'],
      until: ALL_ENDED,
      within: '5s',
      expect: ["client('c1').last.ok == false"],
      highlight: ['mark:seek', 'mark:safe-point'],
      title: 'An error is better than a wrong answer.',
      say: '[A read at 6](mark:seek) would need 90, which is gone. So TiKV rejects every read before the [safe point](mark:safe-point).',
    },
  ],
});
