// A client finds Regions in a cached map. PD fills it on request, and stores correct it by rejecting stale requests.

import { defineScene } from '../../scenes/scene-format.ts';
import { ALL_ENDED, PD_IS_READY, PUT_JOE, PUT_THE_OTHERS } from './twelve-keys.ts';

const LOOKUPS = "count('pd/region-answered', e => e.to == 'c1')";

export const clientMap = defineScene({
  format: 'loom/1',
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
      highlight: ['pd', 'client:c1'],
      title: 'PD knows where every Region is.',
      say: '[PD](pd), the placement driver, is a service beside the stores that keeps a directory of Regions. A new client knows only PD’s address, so [c1’s map](client:c1) is empty. Let’s cut the keys into three Regions.',
    },
    {
      id: 'regions',
      do: ['operator add split-region r1 --keys eve --keys joe'],
      until: 'stores().every(s => s.leads.length == 1) && operators().length == 0 && quiet()',
      expect: ["client('c1').cached.length == 0"],
      highlight: ['mark:epoch'],
      title: 'Three Regions, three leaders.',
      say: 'Each leader reports its Region’s range to PD, along with its [epoch](mark:epoch): a number that goes up with every split. To read ann, c1 must find out which store to ask.',
    },
    {
      id: 'lookup',
      do: ['get ann'],
      until: ALL_ENDED,
      within: '5s',
      bind: { $first: "key('ann').region" },
      expect: [`${LOOKUPS} == 1`, "client('c1').cached.length == 1"],
      highlight: ['pd', 'mark:request'],
      title: 'The first request starts at PD.',
      say: 'c1 asked [PD](pd) about ann, and got the range, epoch and leader of Region {{$first}}. It cached that answer, then sent [its read](mark:request) to the leader.',
    },
    {
      id: 'cached',
      ask: {
        question: 'Now c1 reads bob, for the first time. Where does it ask first?',
        options: [
          { id: 'store', text: 'The leader', note: 'Of Region {{$first}}' },
          {
            id: 'pd',
            text: 'PD',
            note: 'bob is a new key',
            why: 'c1 caches ranges, not keys. [bob](key:bob) falls in the range that it learned for ann, so one answer from PD serves every key in that Region.',
          },
        ],
        answer: `${LOOKUPS} == 1 ? 'store' : 'pd'`,
        rule: 'A client asks PD only when its map has no Region for the key. Data never passes through PD.',
      },
      do: ['get bob'],
      until: ALL_ENDED,
      within: '5s',
      highlight: ['key:bob', 'mark:request'],
      title: 'It goes straight to the leader.',
      say: '[bob](key:bob) falls in the range that c1 already knows, so [the read](mark:request) skips PD. If every request had to ask PD first, PD would limit the speed of the whole cluster.',
    },
    {
      id: 'filled',
      do: ['get gus', 'get tom'],
      until: ALL_ENDED,
      within: '5s',
      bind: { $old: "region('r1').version" },
      expect: [`${LOOKUPS} == 3`, "client('c1').cached.length == 3"],
      highlight: ['client:c1', 'region:r1'],
      title: 'Now the two maps match.',
      say: 'c1 read gus and tom, and asked PD once for each. But [its map](client:c1) is only a copy. Watch what happens to it when [Region 1](region:r1) splits at pam.',
    },
    {
      id: 'split',
      do: ['split pam'],
      until: "count('pd/split-reported') == 2 && regions().every(r => r.leader != null) && quiet()",
      within: '5s',
      bind: { $new: "region('r1').version", $home: "key('max').region", $leader: "leader('r1')" },
      expect: ["client('c1').cached.length == 3", '$home != 1'],
      highlight: ['mark:stale'],
      title: 'Region 1 has split.',
      say: 'PD knows, but c1 still has [the old range](mark:stale).',
    },
    {
      id: 'rejected',
      ask: {
        question: 'c1 writes max = 95. Who corrects its map?',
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
        rule: 'A stale map is safe, because the store checks every request. PD answers a client only when asked.',
      },
      do: ['put max 95'],
      until: "seen('raftstore/request-refused', e => e.error.type == 'EpochNotMatch')",
      within: '5s',
      expect: ["last('raftstore/request-refused').node == $leader", "key('max').value == '90'"],
      highlight: ['mark:rejection'],
      title: 'The store does, by rejecting the write.',
      say: 'c1 sent epoch {{$old}}, but the split has raised Region 1’s epoch to {{$new}}. So {{$leader}} [rejects the write](mark:rejection) and sends back both new ranges.',
    },
    {
      id: 'retried',
      until: ALL_ENDED,
      within: '5s',
      expect: [
        `${LOOKUPS} == 3`,
        "client('c1').last.attempts == 2",
        "client('c1').cached.length == 4",
        "key('max').value == '95'",
      ],
      highlight: ['mark:request', 'region:r{{$home}}'],
      title: 'c1 fixes its map and tries again.',
      say: 'The two new ranges replace the old one, and [the write](mark:request) goes to [Region {{$home}}](region:r{{$home}}). The program that wrote max noticed only a short delay.',
    },
  ],
});
