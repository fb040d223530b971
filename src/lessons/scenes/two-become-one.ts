// A lesson on merging two small Regions. PD moves their replicas to the same stores, the source Region stops accepting
// writes, and each store merges its two replicas.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from './accounts.ts';
import { delayHandle } from './timer-handles.ts';

const KEYS = 'ann bob cal dan dot ed eve gus joe kim max pat ray sam tom uma val zoe'.split(' ');

export const twoBecomeOne = defineScene({
  id: 'merge',
  title: 'How do two Regions become one?',
  minutes: 4,
  seed: 2,
  cluster: {
    stores: 4,
    config: {
      'replication.max-replicas': 3,
      ...STILL_PD,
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
      picture: 'map',
      highlight: ['region:r1'],
      title: 'One Region holds all the keys.',
      say: 'We start with 18 keys, from ann to zoe. They are all in [Region 1](region:r1).',
    },
    {
      id: 'four',
      do: ['operator add split-region r1 --keys f --keys k --keys p'],
      until: '1s',
      expect: ['regions().length == 4'],
      picture: 'map',
      highlight: ['region:r1005', 'region:r1009'],
      title: 'Splits can leave small Regions.',
      say: 'We split at f, k and p. Only two keys land in [Region 1005](region:r1005), and two in [Region 1009](region:r1009).',
    },
    {
      id: 'small',
      do: [
        'operator add transfer-peer r1005 s3 s4',
        'transfer-leader r1001 s2',
        'transfer-leader r1 s3',
        'get gus',
      ],
      until: '3s',
      expect: ['regions().length == 4', "region('r1005').keys == 2", "region('r1009').keys == 2"],
      picture: 'regions',
      highlight: ['region:r1005', 'region:r1009'],
      title: 'Small Regions cost as much as large ones.',
      say: '[Region 1005](region:r1005) and [Region 1009](region:r1009) each need three replicas, a leader and a log. Real clusters get thousands of such Regions when a table is dropped.',
    },
    {
      id: 'line-up',
      do: ['config set max-merge-region-keys 3'],
      // Wait for step 3 of PD's operator to finish a second time. The first time was during the earlier replica move.
      until: "count('pd/operator-step-finished', e => e.regionId == 1005 && e.step == 3) == 2",
      expect: ["seen('raftstore/snapshot-installed', e => e.node == 's3' && e.region == 1005)"],
      picture: 'regions',
      highlight: ['store:s3', 'store:s4', 'region:r1005', 'region:r1009'],
      title: 'First, PD lines the replicas up.',
      say: 'PD may now merge Regions with up to 3 keys. A store can merge only what it holds, so PD has given [S3](store:s3) a replica of Region 1005, and will remove the one on [S4](store:s4).',
    },
    {
      id: 'order',
      until: '60ms',
      expect: [
        "seen('raftstore/order-received', e => e.order == 'merge')",
        "!seen('raftstore/merge-prepared')",
      ],
      highlight: ['mark:source'],
      title: 'Then PD orders the merge.',
      say: '[Region 1005](mark:source), the source, is to join [Region 1009](mark:target), the target.',
    },
    {
      id: 'freeze',
      ask: {
        question: 'Region 1005 is about to go away. What does it do with a write until then?',
        options: [
          {
            id: 'takes',
            text: 'It accepts it as usual',
            why: 'The target takes over the source’s log only up to one entry, PrepareMerge. A later write could be lost, so the source [freezes](mark:freeze) there and [rejects](mark:rejection) it.',
          },
          { id: 'rejects', text: 'It rejects it' },
          {
            id: 'forwards',
            text: 'It hands it to Region 1009',
            why: 'The keys do not belong to Region 1009 yet, and the merge can still be rolled back. The [frozen](mark:freeze) source [rejects](mark:rejection) the write, and the client tries again.',
          },
        ],
        answer: "seen('raftstore/request-refused', e => e.region == 1005) ? 'rejects' : 'takes'",
        rule: 'The source of a merge is frozen from PrepareMerge on.',
        decidedBy: 'raftstore/merge-freezes-source',
      },
      do: ['put gus 2'],
      until: "seen('raftstore/request-refused', e => e.error.type == 'ProposalInMergingMode')",
      within: '2s',
      expect: ["seen('raftstore/merge-prepared')", "!seen('raftstore/region-merged')"],
      highlight: ['mark:freeze', 'mark:rejection'],
      title: 'It rejects it.',
      say: 'The source [freezes](mark:freeze) at a log entry called PrepareMerge, so that no write gets lost in the handover. It [rejects](mark:rejection) the write, and the client will try again.',
    },
    {
      id: 'take-over',
      do: ['hold MsgAppend to s3', 'hold MsgHeartbeat to s3'],
      until: "count('raftstore/region-merged') == 2",
      within: '900ms',
      expect: ["!seen('raftstore/region-merged', e => e.node == 's3')"],
      show: ['stores'],
      highlight: ['store:s3'],
      title: 'Each store merges its own two replicas.',
      say: 'The merge is one entry in the target’s log. [S1](store:s1) and [S2](store:s2) have applied it, and copied no data. We hold up the messages to [S3](store:s3), so it still has two Regions.',
    },
    {
      id: 'one',
      do: ['release all'],
      until: "count('raftstore/region-merged') == 3 && ops().every(o => o.ended) && quiet()",
      within: '5s',
      expect: ['regions().length == 3', "key('gus').region == 1009", "key('gus').value == '2'"],
      highlight: ['mark:merged'],
      title: 'One Region now holds all four keys.',
      say: 'S3 has caught up, and Region 1005 is gone. c1 found [Region 1009](mark:merged), and its write went through.',
      try: {
        say: 'Drag c1’s write to a moment at which it gets through without a rejection.',
        from: 'order',
        handles: [delayHandle('start:c1', 'c1 writes', { max: 300, step: 30, start: 60 })],
        do: [
          'wait {{$late}}ms',
          'put gus 2',
          "wait until {count('raftstore/region-merged') == 3 && ops().every(o => o.ended)} within 2s",
        ],
        goal: {
          when: "client('c1').last.ok && client('c1').last.attempts == 1",
          say: 'This write reached the log before the freeze, so the merge took it along.',
        },
      },
    },
  ],
});
