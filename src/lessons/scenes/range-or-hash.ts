// A lesson on range and hash partitioning. Ranges make scans cheap but concentrate increasing keys, and hashing does
// the opposite. The script drives the range-partitioned cluster, and the picture repeats its requests on a hashed one.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_ENDED, PD_IS_READY, PUT_JOE, PUT_THE_OTHERS } from './twelve-keys.ts';

const SALES = Array.from({ length: 12 }, (_, i) => `put sale${String(i + 1).padStart(2, '0')} 1`);

export const rangeOrHash = defineScene({
  id: 'range-or-hash',
  title: 'Why ranges, and not a hash?',
  minutes: 3,
  seed: 2,
  cluster: { stores: 3 },
  picture: 'range-or-hash',
  script: [
    {
      id: 'writes',
      do: [PUT_JOE, ...PUT_THE_OTHERS],
      until: PD_IS_READY,
      expect: ['ops().every(o => o.ok)'],
      highlight: ['mark:range', 'mark:hash'],
      title: 'Two ways to divide a map.',
      say: 'These two clusters hold the same twelve keys, and each is about to divide them among four Regions. One uses [ranges](mark:range), as TiKV does. The other uses a [hash](mark:hash) of each key.',
    },
    {
      id: 'regions',
      do: ['operator add split-region r1 --keys eve --keys joe --keys pam'],
      until: 'regions().length == 4 && quiet()',
      within: '5s',
      highlight: ['key:joe'],
      title: 'Both have four Regions.',
      say: 'In both clusters, a get of one key, such as [joe](key:joe), asks just one Region.',
    },
    {
      id: 'scan',
      ask: {
        question: 'With a hash, how many Regions must you ask to scan from joe up to pam?',
        options: [
          {
            id: 'one',
            text: 'One',
            note: 'The one that holds joe',
            why: 'That works with ranges. But the hash of joe says nothing about the keys after it: kim and max are in [other Regions](mark:asked).',
          },
          {
            id: 'three',
            text: 'Three',
            note: 'One for each key',
            why: 'Before the scan, you don’t know which keys exist. So [every Region](mark:asked) has to be asked, even the one with no match, because it might have held one.',
          },
          { id: 'all', text: 'Four', note: 'Any might hold a match' },
        ],
        answer: "regions().length == 4 ? 'all' : 'one'",
        rule: 'A scan must ask every Region that could hold a key in its range.',
      },
      do: ['scan joe pam'],
      until: ALL_ENDED,
      within: '5s',
      expect: ["client('c1').last.pairs.length == 3", "count('raftstore/read-served') == 1"],
      highlight: ['mark:asked'],
      title: 'All four. With ranges, just one.',
      say: 'Ranges keep neighbors together, so a scan knows [which Regions to ask](mark:asked). A hash scatters them, so any Region might hold a match.',
    },
    {
      id: 'sales',
      ask: {
        question: 'You write sale01 to sale12. With ranges, how many Regions share that work?',
        options: [
          { id: 'one', text: 'One', note: 'The keys are neighbors' },
          {
            id: 'all',
            text: 'Four',
            note: 'The Regions take turns',
            why: 'Regions don’t take turns: the key alone picks the Region. All twelve keys sort between pam and tom, so they share [one range](mark:busiest).',
          },
        ],
        answer: "key('sale01').region == key('sale12').region ? 'one' : 'all'",
        rule: 'Ranges make scans cheap, and a hash spreads writes. To spread growing keys in TiKV, start them with a hash or a random prefix.',
      },
      do: SALES,
      until: ALL_ENDED,
      within: '5s',
      highlight: ['mark:busiest'],
      title: 'One. That is the price of ranges.',
      say: 'Keys that only grow, like order numbers, are neighbors too. [One Region](mark:busiest) gets every new write, while the hash spreads them out.',
    },
    {
      id: 'try',
      highlight: ['mark:scan'],
      title: 'Now try your own scan.',
      say: 'Change the first or the last key of [either scan](mark:scan), and both clusters run it. Point at a key to find it in the other cluster.',
    },
  ],
});
