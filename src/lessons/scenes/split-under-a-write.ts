// A lesson in which a Region splits while a write is in flight. The store rejects the write and returns the new Regions.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from './accounts.ts';

export const splitUnderAWrite = defineScene({
  id: 'split-under-a-write',
  title: 'What if a Region splits during a write?',
  minutes: 4,
  seed: 14,
  cluster: { stores: 3, config: STILL_PD },
  picture: 'client-map',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'learned',
      do: ['put ann 1', 'put zoe 1'],
      until: 'op(1).ended && op(2).ended',
      within: '10s',
      bind: { $version: "region('r1').version" },
      expect: ["leader('r1') == 's1'", "client('c1').cached.length == 1"],
      highlight: ['client:c1', 'mark:epoch'],
      title: 'c1 knows the only Region.',
      say: 'One Region holds ann and zoe. [c1’s map](client:c1) has its range, its leader and its [epoch](mark:epoch), which is {{$version}}. Every split raises the epoch.',
    },
    {
      id: 'on-its-way',
      do: ['hold all from c1 to s1', 'put ann 2'],
      until: "messages().some(m => m.from == 'c1' && m.to == 's1')",
      within: '2s',
      expect: ['!op(3).ended'],
      highlight: ['mark:request'],
      title: 'A write is on its way.',
      say: 'c1 writes ann again. [The request](mark:request) names Region 1 and epoch {{$version}}. We hold it on the wire.',
    },
    {
      id: 'cut',
      do: ['split m'],
      until:
        "count('raftstore/region-split') == 3 && regions().length == 2 && regions().every(r => r.leader == 's1')",
      within: '1500ms',
      bind: {
        $new: 'regions().map(r => r.id).find(id => id != 1)',
        $now: "region('r1').version",
        $cut: 'now',
      },
      expect: ["key('ann').region == $new", "key('zoe').region == 1", '$now == $version + 1'],
      highlight: ['key:ann', 'mark:epoch'],
      title: 'Meanwhile, the Region splits.',
      say: 'All three stores cut it at m. [ann](key:ann) now belongs to Region {{$new}}, and both Regions have [epoch {{$now}}](mark:epoch).',
    },
    {
      id: 'refused',
      ask: {
        question:
          'The write arrives with the old epoch. S1 leads both Regions. What does it do with the write?',
        options: [
          {
            id: 'yes',
            text: 'It accepts it',
            note: 'It is responsible either way',
            why: 'It leads both, but each has a log of its own. The request names Region 1, which no longer holds ann. Only [this rejection](mark:rejection) keeps the write out of the wrong log.',
          },
          { id: 'no', text: 'It rejects it', note: 'The epoch is out of date' },
        ],
        answer: "key('ann').value == '2' ? 'yes' : 'no'",
        rule: 'A store rejects every request that names an old epoch of its Region.',
        decidedBy: { rule: 'raftstore/epoch-current', holds: false },
      },
      do: ['release all'],
      until: "seen('raftstore/request-refused', e => e.error.type == 'EpochNotMatch')",
      within: '2s',
      bind: { $error: "last('raftstore/request-refused').error.type" },
      expect: [
        "$error == 'EpochNotMatch'",
        "key('ann').value == '1'",
        "last('raftstore/request-refused').node == 's1'",
        "last('raftstore/request-refused').error.currentRegions.length == 2",
      ],
      highlight: ['mark:rejection'],
      title: 'S1 rejects it: the epoch is out of date.',
      say: 'S1 is the leader of both Regions and still [rejects the write](mark:rejection), with {{$error}}. Otherwise it could end up in the log of the wrong Region.',
    },
    {
      id: 'told',
      until: "client('c1').cached.length == 2",
      within: '2s',
      expect: [
        "client('c1').cached.some(r => r.region == $new)",
        "!seen('pd/region-answered', e => e.t > $cut)",
      ],
      highlight: ['mark:rejection', 'client:c1'],
      title: 'The rejection repairs c1’s map.',
      say: '[The rejection](mark:rejection) contains both Regions. They replace the old one in [c1’s map](client:c1), without a request to PD.',
    },
    {
      id: 'written',
      until: 'op(3).ended',
      within: '5s',
      bind: { $attempts: 'op(3).attempts', $value: "key('ann').value" },
      expect: ['op(3).ok', '$attempts == 2', "$value == '2'", "key('ann').region == $new"],
      highlight: ['mark:request', 'region:r{{$new}}'],
      title: 'The second attempt succeeds.',
      say: 'c1 sends [the same write](mark:request) to [Region {{$new}}](region:r{{$new}}), and ann is {{$value}}. It took {{$attempts}} attempts, and the program that wrote ann noticed nothing.',
    },
  ],
});
