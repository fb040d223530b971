// A lesson on the client's Region cache. PD fills it on request, and stores correct it by rejecting stale requests.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_ENDED, PD_IS_READY, PUT_JOE, PUT_THE_OTHERS } from './twelve-keys.ts';

const LOOKUPS = "count('pd/region-answered', e => e.to == 'c1')";

export const clientMap = defineScene({
  id: 'client-map',
  title: 'How does a client find its key?',
  minutes: 4,
  seed: 2,
  cluster: { stores: 3, clients: 2 },
  picture: 'client-map',
  script: [
    {
      id: 'empty',
      do: [PUT_JOE, ...PUT_THE_OTHERS].map((line) => `c2: ${line}`),
      until: `${ALL_ENDED} && ${PD_IS_READY}`,
      expect: ["client('c1').cached.length == 0"],
      highlight: ['pd'],
      title: 'PD keeps track of the Regions.',
      say: 'New stores stay idle unless Regions move to them. A separate service plans those moves: [PD](pd), the placement driver. It keeps a directory of all Regions. Split this one, and watch PD.',
    },
    {
      id: 'regions',
      action: { label: 'Split at joe', on: 'region:r1' },
      do: ['split joe'],
      until:
        'stores().filter(s => s.leads.length == 1).length == 2 && operators().length == 0 && quiet()',
      expect: ["client('c1').cached.length == 0"],
      highlight: ['client:c1'],
      title: 'Which leader has ann?',
      say: 'At PD’s request, the two Regions have different leaders. The client c1 is new, so [its map](client:c1) of the Regions is blank. It knows only PD’s address.',
    },
    {
      id: 'lookup',
      action: { label: 'Read ann', on: 'key:ann' },
      do: ['get ann'],
      until: ALL_ENDED,
      within: '5s',
      bind: {
        $first: "key('ann').region",
        $leader: 'leader($first)',
        $old: 'region($first).version',
      },
      expect: [`${LOOKUPS} == 1`, "client('c1').cached.length == 1"],
      highlight: ['pd', 'mark:request'],
      title: 'c1 asks PD for the way.',
      say: '[PD](pd) names ann’s Region and its leader. c1 sends [the read](mark:request) there.',
    },
    {
      id: 'cached',
      ask: {
        question: 'Now c1 reads bob, for the first time. Where does it ask first?',
        options: [
          { id: 'store', text: 'The leader, {{$leader}}' },
          {
            id: 'pd',
            text: 'The directory, PD',
            why: 'c1 remembers, or caches, whole ranges. [bob](key:bob) is in the range that it learned for ann, so [the read](mark:request) skips PD.',
          },
        ],
        answer: `${LOOKUPS} == 1 ? 'store' : 'pd'`,
        rule: 'A client asks PD only when its map has no Region for the key.',
        decidedBy: 'client/cache-covers-key',
      },
      action: { label: 'Read bob', on: 'key:bob' },
      do: ['get bob'],
      until: ALL_ENDED,
      within: '5s',
      highlight: ['key:bob', 'mark:request'],
      title: 'It goes straight to the leader.',
      say: 'c1 remembers, or caches, the whole range, and [bob](key:bob) is in it. Otherwise, every request would queue at PD. But what if that range changes?',
    },
    {
      id: 'split',
      action: { label: 'Split at eve', on: 'key:eve' },
      do: ['split eve'],
      until: "count('pd/split-reported') == 2 && regions().every(r => r.leader != null) && quiet()",
      within: '5s',
      bind: { $new: 'region($first).version', $home: "key('dan').region" },
      expect: ["client('c1').cached.length == 1", '$home != $first', '$new > $old'],
      highlight: ['mark:stale', 'mark:epoch'],
      title: 'c1’s map is out of date.',
      say: 'Each split raises a Region’s counter, its [epoch](mark:epoch). c1 still has [the old range](mark:stale), with epoch {{$old}}.',
    },
    {
      id: 'rejected',
      ask: {
        question: 'c1 writes dan = 95. Who corrects its map?',
        options: [
          {
            id: 'pd',
            text: 'PD',
            note: 'It knows about the split',
            why: 'PD knows, but it never calls a client, and c1 sees no reason to ask. So c1 sends the old epoch, and {{$leader}} [rejects the write](mark:rejection) and returns both new ranges.',
          },
          { id: 'store', text: 'The store', note: 'It gets the write' },
          {
            id: 'nobody',
            text: 'Nobody',
            note: 'The write is lost',
            why: '{{$leader}} notices the old epoch and writes nothing. [Its rejection](mark:rejection) contains both new ranges, so c1 can safely try again.',
          },
        ],
        answer:
          "last('raftstore/request-refused').error.currentRegions.length == 2 ? 'store' : 'nobody'",
        rule: 'An old map is safe, because the store checks every request.',
        decidedBy: { rule: 'raftstore/epoch-current', holds: false },
      },
      action: { label: 'Write dan = 95', on: 'key:dan' },
      do: ['put dan 95'],
      until: "seen('raftstore/request-refused', e => e.error.type == 'EpochNotMatch')",
      within: '5s',
      expect: ["last('raftstore/request-refused').node == $leader", "key('dan').value == '45'"],
      highlight: ['mark:rejection'],
      title: 'The store does.',
      say: 'c1 sends epoch {{$old}}, but {{$leader}} has {{$new}}. So it [rejects the write](mark:rejection), and sends back both new ranges.',
    },
    {
      id: 'retried',
      until: ALL_ENDED,
      within: '5s',
      expect: [
        `${LOOKUPS} == 1`,
        "client('c1').last.attempts == 2",
        "client('c1').cached.length == 2",
        "key('dan').value == '95'",
      ],
      highlight: ['mark:request', 'region:r{{$home}}'],
      title: 'c1 fixes its map and tries again.',
      say: '[The write](mark:request) reaches [Region {{$home}}](region:r{{$home}}). Because clients correct their own maps, PD can move Regions to new stores without telling them.',
    },
  ],
});
