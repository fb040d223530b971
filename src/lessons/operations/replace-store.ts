// An operator challenge in which a store and its disk are lost, and PD has nowhere to rebuild the replicas.

import { defineScene } from '../../scenes/scene-format.ts';
import { SMALL_REGIONS, THREE_REGIONS, THREE_VOTERS } from './cluster.ts';

export const replaceStore = defineScene({
  id: 'replace-store',
  title: 'Replace a dead store',
  minutes: 4,
  seed: 1,
  cluster: { stores: 3, config: SMALL_REGIONS },
  picture: 'stores',
  script: [
    {
      ...THREE_REGIONS,
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      title: 'There is no spare store.',
      say: 'Each Region needs three replicas on different stores, so [S1](store:s1), [S2](store:s2) and [S3](store:s3) all hold every Region.',
    },
    {
      id: 'briefing',
      do: ['destroy s3'],
      until: '200ms',
      highlight: ['store:s3'],
      title: 'Only two replicas are left.',
      say: '[S3’s disk](store:s3) is destroyed, and one more failure would stop every Region. PD still expects S3 back. A store that has left for good is called a Tombstone.',
    },
  ],
  challenge: {
    task: 'Replace S3.',
    solved: 'Every Region has three replicas again.',
    because:
      'PD needs a store that has no replica of the Region yet. By itself it would wait for max-store-down-time, 30 minutes in a real cluster, and keep S3 on its list. “store delete” ends both.',
    goals: [
      { text: 'Every Region has three running voters', when: THREE_VOTERS, end: true },
      { text: 'PD shows S3 as Tombstone', when: "store('s3').pd == 'Tombstone'" },
    ],
    allow: ['join', 'store'],
    hints: [
      'PD refuses to delete a store if fewer than three would be left.',
      '“join” starts a new store, and “store delete” tells PD that an old one will not return.',
      'Run “join s4”. When “store” shows it as Up, run “store delete s3”.',
    ],
    solution: [['join s4', "wait until {store('s4').pd == 'Up'}", 'store delete s3']],
    wrong: [['store delete s3', 'join s4']],
  },
});
