// An operator challenge with two of three disks full. Writes fail, but membership changes work, so replicas can still move.

import { defineScene } from '../../scenes/scene-format.ts';
import { SMALL_REGIONS, THREE_REGIONS, THREE_VOTERS } from './cluster.ts';

const JOIN_TWO_STORES = ['join s4', 'join s5', "wait until {stores().every(s => s.pd == 'Up')}"];

export const fullDisk = defineScene({
  id: 'full-disk',
  title: 'The disks fill up',
  minutes: 5,
  seed: 1,
  cluster: { stores: 3, config: { ...SMALL_REGIONS, 'schedule.region-schedule-limit': 0 } },
  script: [
    {
      ...THREE_REGIONS,
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      title: 'Stores with the same data fill up together.',
      say: '[S1](store:s1), [S2](store:s2) and [S3](store:s3) each hold every Region. A store whose disk is nearly full refuses new data, but keeps serving reads.',
    },
    {
      id: 'full',
      do: ['disk s2 full', 'disk s3 full'],
      until: '500ms',
      highlight: ['store:s2', 'store:s3'],
      title: 'Only S1 has room left.',
      say: 'The disks of [S2](store:s2) and [S3](store:s3) are full. That is two of the three replicas of every Region.',
    },
    {
      id: 'briefing',
      do: ['put bob 1'],
      until: '1s',
      expect: ['!op(2).ok'],
      highlight: ['store:s2', 'store:s3'],
      title: 'Writes have stopped.',
      say: '[S2](store:s2) and [S3](store:s3) are full, so no Region has a majority with room, and c1’s write is refused. All the data is still needed, and these disks cannot grow.',
    },
  ],
  challenge: {
    task: 'Get off the full disks, and take writes again.',
    solved: 'The cluster takes writes again.',
    because:
      'A write needs a majority with room. Membership changes are let through even without one, because they may bring room: PD used them to move the replicas to the new stores.',
    goals: [
      {
        text: 'Every replica is on a store with room',
        when: `store('s2').regions.length + store('s3').regions.length == 0 && ${THREE_VOTERS}`,
        end: true,
      },
      {
        text: 'A write is confirmed again',
        when: "seen('client/op-ended', e => e.request.type == 'put' && e.outcome.status == 'ok')",
      },
    ],
    allow: ['join', 'store', 'put'],
    hints: [
      'Three replicas need three stores with room. “join” starts a new store, and “store delete” empties an old one.',
      'Run “join s4” and “join s5”.',
      'Run “store delete s2” and “store delete s3”. If c1 has given up by then, write another key.',
    ],
    solution: [
      [
        ...JOIN_TWO_STORES,
        'store delete s2',
        'store delete s3',
        "wait until {store('s2').pd == 'Tombstone' && store('s3').pd == 'Tombstone'}",
        'put ann 30',
      ],
    ],
    wrong: [['store delete s2'], ['put ann 30']],
  },
});
