// Two small Regions become one. PD lines their replicas up, the source freezes, and each store merges its own two.

import { defineScene } from '../../scenes/scene-format.ts';

const KEYS = 'ann bob cal dan dot ed eve gus joe kim max pat ray sam tom uma val zoe'.split(' ');

export const twoBecomeOne = defineScene({
  format: 'loom/1',
  id: 'merge',
  title: 'How do two Regions become one?',
  minutes: 4,
  seed: 2,
  cluster: {
    stores: 4,
    config: {
      'replication.max-replicas': 3,
      'schedule.leader-schedule-limit': 0,
      'schedule.region-schedule-limit': 0,
      'schedule.hot-region-schedule-limit': 0,
      'schedule.split-merge-interval': 1000,
    },
  },
  picture: 'merge',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'keys',
      do: KEYS.map((key) => `put ${key} 1`),
      until: 'ops().every(o => o.ended) && quiet()',
      expect: ['ops().every(o => o.ok)'],
      highlight: ['client:c1'],
      say: 'We start with 18 keys in one Region, from ann to zoe.',
    },
    {
      id: 'four',
      do: ['operator add split-region r1 --keys f --keys k --keys p'],
      until: '1s',
      expect: ['regions().length == 4'],
      highlight: ['store:s1'],
      say: 'We split them at f, k and p. Most keys land in the first Region and the last.',
    },
    {
      id: 'small',
      do: [
        'operator add transfer-peer r1005 s3 s4',
        'transfer-leader r1001 s2',
        'transfer-leader r1 s3',
      ],
      until: '3s',
      expect: ['regions().length == 4', "region('r1005').keys == 2", "region('r1009').keys == 2"],
      highlight: ['region:r1005', 'region:r1009'],
      title: 'Small Regions cost as much as large ones.',
      say: 'R1005 and R1009 hold two keys each. Still, each has a leader, a log and heartbeats. Real clusters get thousands of such Regions when a table is dropped.',
    },
    {
      id: 'line-up',
      do: ['config set max-merge-region-keys 3'],
      until: "seen('raftstore/order-received', e => e.order == 'merge')",
      expect: ["seen('raftstore/snapshot-installed', e => e.node == 's3' && e.region == 1005)"],
      highlight: ['store:s3', 'store:s4'],
      title: 'First, PD lines the replicas up.',
      say: 'PD may now merge Regions with up to 3 keys. A store can merge only what it holds, so PD has moved a replica of R1005 from S4 to S3.',
    },
    {
      id: 'freeze',
      ask: {
        question: 'R1005 is about to go away. What does it do with a write until then?',
        options: [
          {
            id: 'takes',
            text: 'It takes it as usual',
            why: 'R1009 takes over R1005’s log only up to one entry, PrepareMerge. A write after that entry could be lost, so R1005 takes none.',
          },
          {
            id: 'forwards',
            text: 'It hands it to R1009',
            why: 'The keys do not belong to R1009 yet, and the merge can still be rolled back. R1005 rejects the write, and the client tries again.',
          },
          { id: 'rejects', text: 'It rejects it' },
        ],
        answer: "seen('raftstore/request-refused', e => e.region == 1005) ? 'rejects' : 'takes'",
        rule: 'The source of a merge is frozen from PrepareMerge on.',
      },
      do: ['put gus 2'],
      until: "seen('raftstore/request-refused', e => e.region == 1005)",
      within: '2s',
      expect: ["seen('raftstore/merge-prepared')"],
      highlight: ['client:c1', 'region:r1005'],
      title: 'It rejects it.',
      say: 'PrepareMerge is the last entry of R1005 that counts. The client waits a moment and tries again.',
    },
    {
      id: 'take-over',
      do: ['hold MsgAppend to s3', 'hold MsgHeartbeat to s3'],
      until: "count('raftstore/region-merged') == 2",
      within: '900ms',
      expect: ["!seen('raftstore/region-merged', e => e.node == 's3')"],
      highlight: ['store:s3'],
      title: 'Each store merges its own two replicas.',
      say: 'The merge is one entry in R1009’s log. S1 and S2 have applied it. We hold up the messages to S3, so it still has two Regions.',
    },
    {
      id: 'one',
      do: ['release all'],
      until: "count('raftstore/region-merged') == 3 && ops().every(o => o.ended) && quiet()",
      within: '5s',
      expect: ['regions().length == 3', "key('gus').region == 1009", "key('gus').value == '2'"],
      highlight: ['region:r1009'],
      title: 'One Region now holds f to p.',
      say: 'S3 has caught up, and the border at k is gone. The client found R1009, and its write went through.',
    },
  ],
});
