// A Region that is too large becomes two. The split is a log entry that each store applies itself, so no key is copied.

import { defineScene } from '../../scenes/scene-format.ts';

export const firstSplit = defineScene({
  format: 'loom/1',
  id: 'first-split',
  title: 'What happens when a Region grows too large?',
  minutes: 3,
  seed: 11,
  cluster: {
    stores: 3,
    config: { 'schedule.leader-schedule-limit': 0, 'schedule.region-schedule-limit': 0 },
  },
  picture: 'splits',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'one',
      until: "leader('r1') != null && region('r1').commit == region('r1').lastIndex",
      within: '10s',
      bind: { $leader: "leader('r1')" },
      highlight: ['store:{{$leader}}'],
      say: 'One Region covers all keys: one log, one leader, three replicas. {{$leader}} is the leader, and the Region is still empty.',
    },
    {
      id: 'fills',
      do: ['load append 20/s for 2s'],
      until: "region('r1').keys >= 20",
      within: '10s',
      bind: { $keys: "region('r1').keys" },
      highlight: ['client:c1', 'store:{{$leader}}'],
      say: 'A client writes one key after another. There are {{$keys}} by now, and every write went through {{$leader}}.',
    },
    {
      id: 'too-large',
      until: "seen('pd/split-ids-given')",
      within: '10s',
      bind: { $full: "region('r1').keys", $found: "last('raftstore/split-asked').count" },
      expect: ['regions().length == 1', '$full > 24'],
      highlight: ['store:{{$leader}}'],
      say: '{{$leader}} checks the size now and then. It found {{$found}} keys, so it chose where to cut. The limit is 24 keys here; in TiKV it is 384 MB.',
    },
    {
      id: 'first-cut',
      until: "seen('raftstore/region-split')",
      within: '5s',
      bind: {
        $first: "first('raftstore/region-split').node",
        $new: 'regions().map(r => r.id).find(id => id != 1)',
      },
      expect: ["count('raftstore/region-split') == 1"],
      highlight: ['store:{{$first}}'],
      say: 'The split is a log entry, like any write. {{$first}} has applied it and now has two Regions. The other stores still have one.',
    },
    {
      id: 'all-cut',
      ask: {
        question: 'The Region becomes two. How much data is copied?',
        options: [
          { id: 'none', text: 'None' },
          {
            id: 'half',
            text: 'Half the data',
            note: 'The new Region needs its keys',
            why: 'Each store already has all these keys. It only draws a border between them.',
          },
        ],
        answer: "seen('raft/snapshot-sent') ? 'half' : 'none'",
        rule: 'A split changes borders, not data.',
      },
      until: "count('raftstore/region-split') == 3",
      within: '5s',
      expect: [
        'regions().length == 2',
        "key('log000000').region == $new",
        "!seen('raft/snapshot-sent')",
      ],
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      title: 'None.',
      say: 'Each store splits its own replica when it applies that entry, so no key is copied. The first part is the new Region {{$new}}, and the last part keeps the old id.',
    },
    {
      id: 'both-led',
      until: "leader($new) != null && leader('r1') != null",
      within: '10s',
      bind: { $led: 'leader($new)' },
      expect: ['$led == $leader'],
      highlight: ['store:{{$led}}'],
      say: 'The new Region elects a leader of its own. {{$led}} asked for votes at once, because it was the leader before the split.',
    },
    {
      id: 'learned',
      until: "ops().every(o => o.ended) && client('c1').cached.length == 2",
      within: '20s',
      expect: [
        'ops().every(o => o.ok)',
        "seen('raftstore/request-refused', e => e.error.type == 'EpochNotMatch')",
      ],
      highlight: ['client:c1'],
      say: 'The client knew only the old Region. A store rejected its request and sent the new borders along, so the client tried again. No write was lost.',
    },
  ],
});
