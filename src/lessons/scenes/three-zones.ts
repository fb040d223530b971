// A lesson on three zones. PD puts one replica in each, a write waits for the nearest other zone, and then a zone fails.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from './accounts.ts';
import { powerOf, thenWrite } from './store-power.ts';

/** The one-way latency between each pair of stores, in milliseconds. */
const DISTANCES: readonly (readonly [string, string, number])[] = [
  ['s1', 's2', 1],
  ['s3', 's4', 1],
  ['s1', 's3', 20],
  ['s1', 's4', 20],
  ['s2', 's3', 20],
  ['s2', 's4', 20],
  ['s1', 's5', 80],
  ['s2', 's5', 80],
  ['s3', 's5', 80],
  ['s4', 's5', 80],
];
const LINKS = DISTANCES.flatMap(([a, b, ms]) => [
  { latency: { from: a, to: b, ms } },
  { latency: { from: b, to: a, ms } },
]);
/** An expression for the time, in milliseconds, that the leader S1 took to commit its latest proposal. */
const TOOK =
  "(last('raft/committed', e => e.node == 's1').t - last('raftstore/proposed', e => e.node == 's1').t)";
const COMMITTED_AFTER = `${TOOK} - ${TOOK} % 1`;

export const threeZones = defineScene({
  id: 'three-zones',
  title: 'How much does distance slow a write?',
  minutes: 4,
  seed: 17,
  cluster: { stores: 5, config: { 'replication.max-replicas': 3, ...STILL_PD } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }, ...LINKS],
  picture: 'zones',
  script: [
    {
      id: 'distances',
      do: ['put ann 1'],
      until: "op(1).ended && stores().every(s => s.pd == 'Up')",
      within: '10s',
      expect: [
        "leader('r1') == 's1'",
        "region('r1').stores.every(s => ['s1', 's2', 's3'].includes(s))",
        "link('s1', 's3').latency == 20",
        "link('s1', 's5').latency == 80",
      ],
      highlight: ['store:s1', 'store:s2'],
      title: 'Two of three replicas share one place.',
      say: 'Five stores are in three places, called zones. [S1](store:s1) and [S2](store:s2) are in the same one, S3 and S4 are 20 ms away, and S5 is 80 ms away. One power cut could take two replicas.',
    },
    {
      id: 'labels',
      do: [
        'store label s1 zone=z1',
        'store label s2 zone=z1',
        'store label s3 zone=z2',
        'store label s4 zone=z2',
        'store label s5 zone=z3',
      ],
      until: "seen('pd/operator-created')",
      within: '20s',
      bind: {
        $from: "'s' + last('pd/operator-created').operator.reason.from",
        $to: "'s' + last('pd/operator-created').operator.reason.to",
      },
      expect: ["operators().every(o => o.desc == 'move-to-better-location')", "$to == 's5'"],
      highlight: ['pd', 'store:{{$to}}'],
      title: 'Labels tell PD where the stores are.',
      say: 'We label each store with its zone. [PD](pd) at once orders a move from {{$from}} to [{{$to}}](store:{{$to}}), whose zone has no replica.',
    },
    {
      id: 'spread',
      until: 'operators().length == 0',
      within: '40s',
      expect: [
        "last('pd/operator-ended').status == 'SUCCESS'",
        "leader('r1') == 's1'",
        "region('r1').stores.every(s => ['s1', 's3', 's5'].includes(s))",
      ],
      highlight: ['store:s1', 'store:s3', 'store:s5'],
      title: 'Each zone has one replica.',
      say: 'The three replicas are now on [S1](store:s1), [S3](store:s3) and [S5](store:s5). No zone holds a majority, so the Region survives the loss of any one zone.',
    },
    {
      id: 'nearest',
      ask: {
        question: 'S3 is 20 ms away from S1, and S5 is 80 ms away. How long does a write take?',
        options: [
          { id: 'near', text: 'About 50 ms', note: 'To S3 and back' },
          {
            id: 'far',
            text: 'About 170 ms',
            note: 'To S5 and back',
            why: '[S1](store:s1) and [S3](store:s3) are a majority of three. So S1 does not have to wait for S5.',
          },
        ],
        answer: "$near < 80 ? 'near' : 'far'",
        rule: 'A write waits for the nearest majority, not for the slowest store.',
        decidedBy: 'raft/commit-quorum',
      },
      do: ['put ann 2'],
      until: 'op(2).ended',
      within: '10s',
      bind: { $near: COMMITTED_AFTER },
      expect: ['op(2).ok', '$near >= 40 && $near < 80'],
      highlight: ['store:s1', 'store:s3'],
      title: 'About {{$near}} ms.',
      say: 'The write goes 20 ms to zone z2, onto a disk, and 20 ms back. [S1](store:s1) and [S3](store:s3) are a majority, so S1 commits it without waiting for S5.',
    },
    {
      id: 'zone-lost',
      do: ['kill s3', 'kill s4', 'put ann 3'],
      until: 'op(3).ended',
      within: '10s',
      bind: { $far: COMMITTED_AFTER },
      expect: ['op(3).ok', "leader('r1') == 's1'", '$far >= 160'],
      highlight: ['store:s1', 'store:s5'],
      title: 'Without the near zone, writes slow down.',
      say: 'Zone z2 loses power. [S1](store:s1) stays the leader, but its nearest majority now includes [S5](store:s5), which is 80 ms away. A write takes {{$far}} ms.',
    },
    {
      id: 'zone-back',
      do: ['restart s3', 'restart s4'],
      until: "store('s3').up && peer('s3').persisted == region('r1').lastIndex",
      within: '20s',
      highlight: ['store:s3'],
      title: 'The near zone catches up.',
      say: 'Zone z2 has power again, and [S3](store:s3) gets the write that it missed.',
    },
    {
      id: 'near-again',
      do: ['put ann 4'],
      until: 'op(4).ended',
      within: '10s',
      bind: { $again: COMMITTED_AFTER },
      expect: ['op(4).ok', '$again >= 40 && $again < 80'],
      highlight: ['store:s1', 'store:s3'],
      title: 'A write waits for the nearest majority.',
      say: 'With [S1](store:s1) and [S3](store:s3), a write takes {{$again}} ms again. Replication costs a round trip to the nearest other zone, not to the farthest.',
      try: {
        say: 'Click a store to switch it off or on, and c1 tries a write. Find a replica whose failure does not slow it.',
        handles: powerOf('s1', 's2', 's3', 's4', 's5'),
        ...thenWrite('ann'),
        goal: {
          when: "!store('s5').up && client('c1').last.ok && last('raft/committed', e => e.node == leader('r1')).t - last('raftstore/proposed').t < 80",
          say: 'Writes are just as fast without S5. The nearest majority never had to wait for it.',
        },
      },
    },
  ],
});
