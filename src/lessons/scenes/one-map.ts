// TiKV is one ordered map: each key belongs to one Region, and Seek and Next read across all of them.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_ENDED, FOUR_REGIONS, PD_IS_READY, PUT_JOE, PUT_THE_OTHERS } from './twelve-keys.ts';

const LEADERS_ARE_SPREAD =
  'stores().every(s => s.leads.length >= 1) && operators().length == 0 && quiet()';

export const oneMap = defineScene({
  format: 'loom/1',
  id: 'one-map',
  title: 'Where is a key kept?',
  minutes: 3,
  seed: 2,
  cluster: { stores: 3 },
  picture: 'map',
  script: [
    {
      id: 'empty',
      until: PD_IS_READY,
      highlight: ['region:r1'],
      title: 'TiKV is one big map.',
      say: 'A store’s data is a map from keys to values, and both are just bytes. [This map](region:r1) is still empty. Next, a client writes tom, ann, eve and eight more keys, in no particular order.',
    },
    {
      id: 'writes',
      do: PUT_THE_OTHERS,
      until: ALL_ENDED,
      within: '5s',
      expect: ['ops().every(o => o.ok)'],
      highlight: ['key:eve', 'key:pam'],
      title: 'The map keeps its keys sorted.',
      say: 'Keys are compared byte by byte. A real map is too big for one computer, so TiKV cuts it into ranges called Regions. Let’s cut this one at [eve](key:eve), joe and [pam](key:pam).',
    },
    {
      ...FOUR_REGIONS,
      until: `regions().length == 4 && ${LEADERS_ARE_SPREAD}`,
      within: '30s',
      bind: { $before: "key('ivy').region", $after: "key('kim').region" },
      highlight: ['region:r{{$before}}', 'region:r{{$after}}'],
      title: 'Each Region has its own leader.',
      say: '[Region {{$before}}](region:r{{$before}}) ends at joe, and [Region {{$after}}](region:r{{$after}}) starts there.',
    },
    {
      id: 'border',
      ask: {
        question: 'You write joe. Which Region holds it?',
        options: [
          {
            id: 'before',
            text: 'Region {{$before}}',
            note: 'It ends at joe',
            why: 'A range stops just short of its end key. Region {{$before}} holds ivy, and it would hold jod, but [joe](key:joe) is the first key of the next Region.',
          },
          { id: 'after', text: 'Region {{$after}}', note: 'It starts at joe' },
          {
            id: 'both',
            text: 'Both',
            note: 'joe is on the border',
            why: 'Then two leaders could accept different values for [joe](key:joe). Ranges never overlap: each includes its start key and leaves out its end key.',
          },
        ],
        answer: "key('joe').region == $after ? 'after' : 'before'",
        rule: 'Every key belongs to exactly one Region: the one whose range contains it.',
      },
      do: [PUT_JOE],
      until: ALL_ENDED,
      within: '5s',
      highlight: ['key:joe'],
      title: 'Region {{$after}} holds joe.',
      say: 'A range includes its start key, here [joe](key:joe), and leaves out its end key. So neighboring Regions fit together with no gap and no overlap.',
    },
    {
      id: 'seek',
      ask: {
        question:
          'To read keys in order, you first seek a place to start. You seek fay, which nobody wrote. What do you get?',
        options: [
          {
            id: 'nothing',
            text: 'Nothing',
            note: 'There is no such key',
            why: 'A get of fay would find nothing. [Seek](mark:seek) asks for a place in the order instead: the first key at or after fay.',
          },
          {
            id: 'eve',
            text: 'eve',
            note: 'The key before it',
            why: '[Seek](mark:seek) looks forward: it jumps to the first key at or after fay. eve sorts before fay, so it is left behind.',
          },
          { id: 'gus', text: 'gus', note: 'The key after it' },
        ],
        answer: "client('c1').last.pairs[0][0]",
        rule: 'A scan reads keys in order: one Seek, and then Next, again and again.',
      },
      do: ['scan fay limit 4'],
      until: ALL_ENDED,
      within: '5s',
      expect: ["client('c1').last.pairs.length == 4"],
      highlight: ['mark:seek', 'key:gus'],
      title: 'You get gus, the next key in order.',
      say: '[Seek](mark:seek) jumps to the first key at or after fay, which is [gus](key:gus). Then each call of Next walks on by one key.',
    },
    {
      id: 'stores',
      bind: { $first: 'leader($before)', $second: 'leader($after)' },
      expect: [
        '$first != $second',
        "count('raftstore/read-served') == 2",
        "first('raftstore/read-served').node == $first",
        "last('raftstore/read-served').node == $second",
      ],
      highlight: ['mark:asked'],
      title: 'This scan asked two stores.',
      say: 'A scan asks the [leader of each Region](mark:asked) that it crosses, one after the other: {{$first}} for gus and ivy, then {{$second}} for joe and kim. If one store led both Regions, it would get both requests.',
    },
    {
      id: 'try',
      highlight: ['mark:seek'],
      title: 'Now seek a key yourself.',
      say: 'Drag [Seek](mark:seek), or type any key into it, then call Next. Can you make one scan ask all three stores? Try Zoe, too: a capital Z sorts before every lowercase letter.',
    },
  ],
});
