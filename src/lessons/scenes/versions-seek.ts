// Versions are rows of the ordered map, newest first: one Seek finds the right one, and the safe point says which may go.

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
      title: 'A write never overwrites.',
      say: 'A transaction wrote [ann](key:ann) and [bob](key:bob). It got timestamp {{$first}} from PD, which hands out ever larger numbers. Each value is stored under its key plus that timestamp. Watch what five more writes do.',
    },
    {
      id: 'more',
      do: ['ann 90', 'ann 70', 'bob 80', 'ann 40', 'ann 25'].flatMap((pair) => write(pair)),
      until: SETTLED,
      within: '10s',
      bind: {
        $seen: "position(versions('ann')[2].commitTs)",
        $newer: "position(versions('ann')[1].commitTs)",
      },
      expect: ["versions('ann').length == 5", '$seen < 8 && $newer > 10'],
      highlight: ['key:ann'],
      title: 'Each write adds a version.',
      say: 'The old [versions of ann](key:ann) stay. This is called MVCC. A read has a timestamp too: it sees the data as it was at that moment.',
    },
    {
      id: 'read',
      ask: {
        question: 'What does a read of ann at 10 return?',
        options: [
          {
            id: '25',
            text: '25',
            note: 'It is the newest',
            why: '25 was committed after 10, so this read must not see it. Newer versions sort first, and the [Seek for ann @10](mark:seek) jumps past them.',
          },
          { id: '70', text: '70', note: 'It is the newest up to 10' },
          {
            id: 'nothing',
            text: 'Nothing',
            note: 'There is no ann @10',
            why: 'Seek needs no exact match. It lands on [the next row](mark:found), and because the newest come first, that is the newest version before 10.',
          },
        ],
        answer: "client('c1').last.pairs[0][1]",
        rule: 'A read sees the newest version that was committed at or before its timestamp.',
      },
      do: ['read ann at 10'],
      until: ALL_ENDED,
      within: '5s',
      highlight: ['mark:seek', 'mark:found'],
      title: '70, the version from timestamp {{$seen}}.',
      say: 'Every version is a row of its own, newest first. So one [Seek for ann @10](mark:seek) lands right on [the answer](mark:found).',
    },
    {
      id: 'collect',
      ask: {
        question:
          'Garbage collection frees the space of old versions. It runs up to timestamp 8. Which values of ann does it remove?',
        options: [
          { id: 'two', text: '100 and 90', note: 'Both were replaced before 8' },
          {
            id: 'three',
            text: '100, 90 and 70',
            note: 'All are older than 8',
            why: '70 is older than 8, but nothing replaced it until {{$newer}}. Without it, a read at 10 would find no ann at all. Only [100 and 90](mark:removed) can go.',
          },
          {
            id: 'four',
            text: 'All but 25',
            note: 'Only the newest counts',
            why: 'Reads at [8](mark:safe-point) and later are still allowed, and they must get the same answers as before. They need 70 and 40 as well as 25.',
          },
        ],
        answer:
          "versions('ann').length == 3 ? 'two' : versions('ann').length == 2 ? 'three' : 'four'",
        rule: 'Garbage collection keeps each key’s newest version at or before the safe point. It removes only the older ones.',
      },
      do: ['gc to 8'],
      until: `${ALL_ENDED} && quiet()`,
      within: '10s',
      expect: ["versions('bob').length == 2"],
      highlight: ['mark:safe-point', 'mark:removed'],
      title: 'Only 100 and 90. 70 must stay.',
      say: '8 is now the [safe point](mark:safe-point): no read may be older. No allowed read can see [100 or 90](mark:removed), but a read at 10 still needs 70.',
    },
    {
      id: 'too-old',
      do: ['read ann at 6'],
      until: ALL_ENDED,
      within: '5s',
      expect: ["client('c1').last.ok == false"],
      highlight: ['mark:seek', 'mark:safe-point'],
      title: 'Older reads are rejected.',
      say: '[A read at 6](mark:seek) would need 90, which is gone. An error is better than a wrong answer, so every read older than the [safe point](mark:safe-point) fails.',
    },
    {
      id: 'delete',
      do: ['begin', 'delete bob', 'commit', 'begin', 'get bob', 'commit'],
      until: SETTLED,
      within: '5s',
      bind: { $deleted: "position(versions('bob')[0].commitTs)" },
      expect: ["versions('bob')[0].value == null", "versions('bob').length == 3"],
      highlight: ['mark:found'],
      title: 'A delete is a version too.',
      say: 'Deleting bob added [a row](mark:found). A new read lands on it and finds nothing, but move the read before {{$deleted}} and bob is back. Once the safe point passes the delete, all of bob’s rows can go.',
    },
  ],
});
