// A lesson on TiKV as a single ordered map. Each key belongs to one Region, and Seek and Next read across Regions.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_ENDED, PD_IS_READY, PUT_JOE, PUT_THE_OTHERS } from './twelve-keys.ts';

const LEADERS_ARE_SPREAD =
  'stores().every(s => s.leads.length >= 1) && operators().length == 0 && quiet()';

const SEEK_KEYS = 'ann bob dan eve fay gus ivy joe kim max pam tom zoe'.split(' ');

export const oneMap = defineScene({
  id: 'one-map',
  title: 'Where is a key kept?',
  minutes: 4,
  seed: 2,
  cluster: { stores: 3 },
  picture: 'map',
  script: [
    {
      id: 'writes',
      do: PUT_THE_OTHERS,
      until: `${ALL_ENDED} && ${PD_IS_READY}`,
      expect: ['ops().every(o => o.ok)'],
      highlight: ['key:ann'],
      title: 'TiKV is one sorted map.',
      say: 'Each value is stored under a name such as [ann](key:ann), its key. The keys stay in order, as in a dictionary.',
    },
    {
      id: 'one-leader',
      bind: { $only: "leader('r1')" },
      expect: ['regions().length == 1', 'ops().every(o => o.to == $only)'],
      highlight: ['mark:range'],
      title: 'One leader gets every request.',
      say: 'A range of keys with its own log and leader is a Region. [This one](mark:range) covers all keys, so heavy traffic would queue up at {{$only}}.',
    },
    {
      id: 'regions',
      action: { label: 'Cut it into three', on: 'region:r1' },
      // Split at keys that do not exist yet. An existing key on a boundary would give away the next answer.
      do: ['operator add split-region r1 --keys eli --keys joe'],
      until: `regions().length == 3 && ${LEADERS_ARE_SPREAD}`,
      bind: { $before: "key('ivy').region", $after: "key('kim').region" },
      highlight: ['region:r{{$before}}', 'region:r{{$after}}'],
      title: 'Three leaders share the work.',
      say: 'Any key can be a border, stored or not. [Region {{$before}}](region:r{{$before}}) and [Region {{$after}}](region:r{{$after}}) meet at joe.',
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
            why: 'A range stops just short of its end (the hollow dot). So [joe](key:joe) is the first key of the next Region.',
          },
          { id: 'after', text: 'Region {{$after}}', note: 'It starts at joe' },
          {
            id: 'both',
            text: 'Both Regions',
            note: 'They meet at joe',
            why: 'Then two leaders could accept different values for [joe](key:joe). A range includes its start (the filled dot), but not its end (the hollow dot).',
          },
        ],
        answer: "key('joe').region == $after ? 'after' : 'before'",
        rule: 'Every key belongs to exactly one Region.',
        decidedBy: 'raftstore/key-in-region',
      },
      action: { label: 'Write joe = 30' },
      do: [PUT_JOE],
      until: ALL_ENDED,
      within: '5s',
      highlight: ['key:joe'],
      title: 'Region {{$after}} holds joe.',
      say: 'A range includes its start, here [joe](key:joe) (the filled dot), but not its end (the hollow dot).',
    },
    {
      id: 'seek',
      ask: {
        question:
          'A scan reads keys in order. You start one at fay, which nobody wrote. What comes first?',
        options: [
          {
            id: 'nothing',
            text: 'Nothing',
            note: 'No such key',
            why: 'A scan needs only a place in the order. [Seek](mark:seek) finds the first key at or after fay, and each Next moves one key on.',
          },
          {
            id: 'eve',
            text: 'eve',
            note: 'The key before it',
            why: 'eve sorts before fay, so it is left behind. [Seek](mark:seek) finds the first key at or after fay, and each Next moves one key on.',
          },
          { id: 'gus', text: 'gus', note: 'The key after it' },
        ],
        answer: "client('c1').last.pairs[0][0]",
        rule: 'A scan starts at the first key at or after the one that you seek.',
      },
      action: { label: 'Scan four keys from fay' },
      do: ['scan fay limit 4'],
      until: ALL_ENDED,
      within: '5s',
      expect: ["client('c1').last.pairs.length == 4"],
      highlight: ['mark:seek', 'key:gus'],
      title: 'You get gus.',
      say: 'From fay, a scan jumps to [gus](key:gus). That jump is called [Seek](mark:seek). Each Next then moves one key on.',
    },
    {
      id: 'stores',
      expect: [
        "count('raftstore/read-served') == 2",
        "first('raftstore/read-served').node == leader($before)",
        "last('raftstore/read-served').node == leader($after)",
      ],
      highlight: ['mark:asked'],
      title: 'A scan can cross borders.',
      say: 'It asks only [the leaders](mark:asked) of the Regions on its way.',
      try: {
        say: 'Make one scan ask all three stores. Drag Seek, then press Call Next.',
        from: 'seek',
        handles: [
          { name: '$from', on: 'seek', values: SEEK_KEYS, start: 'fay', label: '{{$from}}' },
          {
            name: '$keys',
            on: 'next',
            values: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12],
            start: 4,
            label: '{{$keys}}',
          },
        ],
        do: ['scan {{$from}} limit {{$keys}}', `wait until {${ALL_ENDED}} within 5s`],
        goal: {
          when: "stores().every(s => seen('raftstore/read-served', e => e.node == s.id))",
          say: 'Three leaders answered, and the client still saw one sorted map.',
        },
      },
    },
  ],
});
