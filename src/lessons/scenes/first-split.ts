// A lesson in which an oversized Region splits. Each store applies the split from its log, so no data is copied.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from './accounts.ts';

export const firstSplit = defineScene({
  id: 'first-split',
  title: 'What happens when a Region grows too large?',
  minutes: 2,
  seed: 11,
  cluster: { stores: 3, config: STILL_PD },
  picture: 'splits',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'one',
      until: "leader('r1') == 's1' && region('r1').commit == region('r1').lastIndex",
      within: '10s',
      highlight: ['region:r1'],
      title: 'A Region has a size limit.',
      say: 'The more keys [Region 1](region:r1) holds, the more work falls on its leader, S1. Here the limit is just 24 keys. Go past it.',
    },
    {
      id: 'too-large',
      action: { label: 'Write 30 keys', on: 'client:c1' },
      // Skip the four-letter names, because only three letters fit in a key's box on a phone.
      do: ['load names 20/s for 1550ms --except cleo,dora,eric,finn'],
      until: "seen('pd/split-ids-given') && ops().every(o => o.ended)",
      within: '10s',
      expect: ['regions().length == 1', "region('r1').keys == 30"],
      highlight: ['mark:cut'],
      title: 'The leader chooses where to cut.',
      say: 'S1 notices the size, and picks [a key near the middle](mark:cut). Cutting a Region is called a split.',
    },
    {
      id: 'all-cut',
      ask: {
        question: 'The Region becomes two. How much data is copied?',
        options: [
          { id: 'none', text: 'None of the data' },
          {
            id: 'half',
            text: 'Half the data',
            why: 'Each store already has all these keys. One log entry tells it where the new [Region {{$new}}](region:r{{$new}}) ends and [Region 1](region:r1) begins.',
          },
        ],
        answer: "seen('raft/snapshot-sent') ? 'half' : 'none'",
        rule: 'A split changes borders, not data.',
      },
      until: "count('raftstore/region-split') == 3",
      within: '5s',
      bind: { $new: "key('abe').region" },
      expect: ['regions().length == 2', '$new == 1001', "!seen('raft/snapshot-sent')"],
      highlight: ['region:r{{$new}}', 'region:r1'],
      title: 'None. No key leaves its store.',
      say: 'A split is one log entry. It tells each store where the new [Region {{$new}}](region:r{{$new}}) ends and [Region 1](region:r1) begins.',
    },
    {
      id: 'both-led',
      until: 'leader($new) != null && quiet()',
      within: '10s',
      expect: ["store('s1').leads.length == 2"],
      highlight: ['store:s1'],
      title: 'The new Region elects its own leader.',
      say: '[S1](store:s1) wins, so it still gets every request. But S2 could lead Region {{$new}} just as well.',
    },
    {
      id: 'shared',
      action: { label: 'Let S2 lead it', on: 'store:s2' },
      do: ['transfer-leader r1001 s2'],
      until: "leader($new) == 's2' && quiet()",
      within: '10s',
      expect: ["leader(key('dan').region) == 's2'", "leader(key('dee').region) == 's1'"],
      highlight: ['store:s1', 'store:s2'],
      title: 'Two leaders share the work.',
      say: '[S2](store:s2) serves the keys before dee, and [S1](store:s1) the rest: two queues instead of one. Normally, TiKV spreads the leaders by itself.',
    },
  ],
});
