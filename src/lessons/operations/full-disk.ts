// Two of three disks are almost full. Writes are refused, and the room that is left is for moving replicas away.

import { defineScene } from '../../lab/scene-format.ts';
import { SMALL_REGIONS, THREE_REGIONS, THREE_VOTERS } from './cluster.ts';

const JOINED = ['join s4', 'join s5', "wait until {stores().every(s => s.pd == 'Up')}"];

export const fullDisk = defineScene({
  format: 'loom/1',
  id: 'full-disk',
  title: 'The disks fill up',
  minutes: 5,
  seed: 1,
  cluster: { stores: 3, config: { ...SMALL_REGIONS, 'schedule.region-schedule-limit': 0 } },
  script: [
    {
      ...THREE_REGIONS,
      title: 'A store keeps some space in reserve.',
      say: 'When only that reserve is left, it refuses new data. It still takes the small writes that move its replicas away.',
    },
    {
      id: 'briefing',
      do: ['disk s2 almost-full', 'disk s3 almost-full'],
      until: '500ms',
      say: 'S2 and S3 are almost full, so no Region has a majority with room, and writes are refused. “join” starts a new store, and “store delete” empties an old one.',
    },
  ],
  challenge: {
    task: 'Get the cluster to take writes again.',
    solved: 'The cluster takes writes again.',
    because:
      'A write needs a majority with room. Membership changes may use the reserve, which is why it exists: they let PD move the replicas to the new stores.',
    goals: [
      {
        text: 'Every replica is on a store with room',
        when: `store('s2').regions.length + store('s3').regions.length == 0 && ${THREE_VOTERS}`,
        end: true,
      },
      {
        text: 'A new write is confirmed',
        when: "seen('client/op-ended', e => e.request.type == 'put' && e.outcome.status == 'ok')",
      },
    ],
    allow: ['join', 'store', 'put'],
    hints: [
      'Three replicas need three stores with room. Run “join s4” and “join s5”.',
      'Run “store delete s2” and “store delete s3”. When both are Tombstone, write a key.',
    ],
    solution: [
      [
        ...JOINED,
        'store delete s2',
        'store delete s3',
        "wait until {store('s2').pd == 'Tombstone' && store('s3').pd == 'Tombstone'}",
        'put ann 30',
      ],
    ],
    wrong: [['store delete s2'], ['put ann 30']],
  },
});
