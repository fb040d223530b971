// An operator challenge to remove a store. It is Offline while PD empties it, and only then becomes a Tombstone.

import { defineScene } from '../../scenes/scene-format.ts';
import { ONLY_STORES, SMALL_REGIONS, THREE_REGIONS } from './cluster.ts';

export const scaleIn = defineScene({
  id: 'scale-in',
  title: 'Scale in',
  minutes: 4,
  seed: 1,
  cluster: { stores: 4, config: SMALL_REGIONS },
  picture: 'stores',
  script: [
    {
      ...THREE_REGIONS,
      highlight: ['store:s3'],
      title: 'Three of the four stores are enough.',
      say: 'The machine that runs [S3](store:s3) is needed elsewhere. PD fills S4 by itself, but does not empty S3. Every Region must keep three running replicas throughout.',
    },
  ],
  challenge: {
    task: 'Take S3 out of the cluster, and switch it off.',
    solved: 'S3 is gone, and no Region ever missed a replica.',
    because:
      '“store delete” only makes a store Offline: it keeps serving while PD copies its replicas elsewhere. Tombstone means that it is empty and may be stopped.',
    goals: [
      { text: 'PD shows S3 as Tombstone', when: "store('s3').pd == 'Tombstone'" },
      { text: 'S3 is switched off', when: "!store('s3').up" },
    ],
    never: [
      ONLY_STORES,
      {
        text: 'That store still had a voter. One more failure would have stopped its Region.',
        when: "seen('node/killed') && regions().some(r => r.voters.some(s => !store(s).up))",
      },
    ],
    allow: ['store', 'kill'],
    hints: [
      'PD has to move S3’s replicas away while S3 still runs.',
      '“store delete s3” asks PD to empty S3, and “store” shows the progress.',
      'Offline does not mean off. Kill S3 only when “store” shows it as Tombstone.',
    ],
    solution: [['store delete s3', "wait until {store('s3').pd == 'Tombstone'}", 'kill s3']],
    wrong: [
      ['kill s3'],
      ['store delete s3', "wait until {store('s3').pd == 'Offline'}", 'kill s3'],
    ],
  },
});
