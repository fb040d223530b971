// TiKV is one ordered map: each key belongs to one Region, and Seek and Next read across all of them.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_ENDED, FOUR_REGIONS, PD_IS_READY, PUT_JOE, PUT_THE_OTHERS } from './twelve-keys.ts';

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
      title: 'TiKV is one big map.',
      say: 'TiKV maps keys to values, and both are just bytes. This map is still empty. Next, a client writes tom, ann, eve and eight more keys, in no particular order.',
    },
    {
      id: 'writes',
      do: PUT_THE_OTHERS,
      until: ALL_ENDED,
      within: '5s',
      expect: ['ops().every(o => o.ok)'],
      title: 'The map keeps its keys sorted.',
      say: 'Keys are compared byte by byte. A real map is too big for one computer, so TiKV cuts it into ranges called Regions. Let’s cut this one at eve, joe and pam.',
    },
    {
      ...FOUR_REGIONS,
      bind: { $before: "key('ivy').region", $after: "key('kim').region" },
      say: 'The map now has four Regions. Region {{$before}} ends at joe, and Region {{$after}} starts there.',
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
            why: 'A range stops just short of its end key. Region {{$before}} holds ivy, and it would hold jod, but joe is the first key of the next Region.',
          },
          { id: 'after', text: 'Region {{$after}}', note: 'It starts at joe' },
          {
            id: 'both',
            text: 'Both',
            note: 'joe is on the border',
            why: 'Then two leaders could accept different values for joe. Ranges never overlap: each includes its start key and leaves out its end key.',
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
      say: 'A range includes its start key and leaves out its end key. So neighboring Regions fit together with no gap and no overlap.',
    },
    {
      id: 'seek',
      ask: {
        question: 'You seek fay, but nobody ever wrote that key. What do you get?',
        options: [
          {
            id: 'nothing',
            text: 'Nothing',
            note: 'There is no such key',
            why: 'A get of fay would find nothing. Seek asks for a place in the order instead: the first key at or after fay.',
          },
          {
            id: 'eve',
            text: 'eve',
            note: 'The key before it',
            why: 'Seek looks forward: it jumps to the first key at or after fay. eve sorts before fay, so it is left behind.',
          },
          { id: 'gus', text: 'gus', note: 'The key after it' },
        ],
        answer: "client('c1').last.pairs[0][0]",
        rule: 'A scan is one Seek and then Next, again and again. At the end of a Region, the client asks the next Region.',
      },
      do: ['scan fay limit 4'],
      until: ALL_ENDED,
      within: '5s',
      expect: ["client('c1').last.pairs.length == 4"],
      title: 'You get gus, the next key in order.',
      say: 'The map is sorted by the bytes of its keys. Seek jumps to the first key at or after fay, and Next walks on.',
    },
    {
      id: 'try',
      title: 'Now seek a key yourself.',
      say: 'Drag Seek, or type any key into it, then call Next. Try Zoe with a capital Z: its first byte is smaller than that of any lowercase letter.',
    },
  ],
});
