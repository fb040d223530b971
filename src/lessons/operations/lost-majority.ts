// An operator challenge with two of three disks lost. Unsafe recovery revives the Region, but loses a confirmed write.

import { defineScene } from '../../scenes/scene-format.ts';
import { THREE_VOTERS } from './cluster.ts';

const RECOVER = 'unsafe remove-failed-stores s1,s2';

export const lostMajority = defineScene({
  id: 'lost-majority',
  title: 'Bring back a Region without a majority',
  minutes: 6,
  seed: 1,
  cluster: { stores: 3, config: { 'replication.max-replicas': 3 } },
  picture: 'logs',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'healthy',
      do: ['put ann 100'],
      until: "leader('r1') == 's1' && op(1).ok && quiet()",
      highlight: ['key:ann'],
      title: 'Unsafe recovery is the last resort.',
      say: 'Unsafe recovery revives a Region when most of its disks are gone for good. We begin with one Region on three stores, and [ann = 100](key:ann) in every log.',
    },
    {
      id: 'behind',
      do: ['cut s1 s3', 'put ann 60'],
      until: 'op(2).ok',
      highlight: ['mark:majority'],
      title: 'S3 misses one write.',
      say: 'S3 is cut off for a moment. S1 and S2 are [a majority](mark:majority), so they confirm ann = 60 without it.',
    },
    {
      id: 'briefing',
      do: ['destroy s1', 'destroy s2', 'heal'],
      until: '200ms',
      highlight: ['mark:lost'],
      title: 'Two of three disks are gone.',
      say: 'The disks of S1 and S2 are destroyed, and [ann = 60](mark:lost) with them. S3 cannot win an election alone, so the Region serves nobody.',
    },
  ],
  challenge: {
    task: 'Bring the Region back, with three voters.',
    solved: 'The Region is back, and one confirmed write is lost.',
    because:
      'PD forced S3 to lead and to demote the lost voters. Only then could the Region add replicas. S3 never had ann = 60, so ann is 100 again: tell the owners of the data.',
    goals: [
      {
        text: 'The recovery finishes',
        when: "seen('pd/recovery-stage', e => e.stage == 'Finished')",
      },
      { text: 'The Region has three running voters', when: THREE_VOTERS, end: true },
    ],
    allow: ['unsafe', 'join'],
    hints: [
      'New stores alone do not help: adding a replica needs a majority, too.',
      '“unsafe remove-failed-stores” gives up on stores, and with --dry-run it says what that costs.',
      `When “store” no longer shows S1 and S2 as Up, run “${RECOVER}”. Then run “join s4” and “join s5”.`,
    ],
    solution: [
      [
        "wait until {store('s1').pd != 'Up' && store('s2').pd != 'Up'}",
        RECOVER,
        'join s4',
        'join s5',
      ],
    ],
    wrong: [
      ['join s4', 'join s5'],
      ['wait 4s', RECOVER],
    ],
  },
});
