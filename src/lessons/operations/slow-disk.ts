// An operator challenge in which a disk hangs but heartbeats continue, so nothing fails over until PD uses slow scores.

import { defineScene } from '../../scenes/scene-format.ts';
import { APPLICATION, SMALL_REGIONS, THREE_REGIONS } from './cluster.ts';

export const slowDisk = defineScene({
  id: 'slow-disk',
  title: 'A disk hangs',
  minutes: 4,
  seed: 1,
  cluster: { stores: 3, config: { ...SMALL_REGIONS, 'schedule.leader-schedule-limit': 0 } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      ...THREE_REGIONS,
      expect: ["store('s1').leads.length == 3"],
      highlight: ['store:s1'],
      title: 'S1 leads every Region.',
      say: 'Three stores hold three Regions. If [S1](store:s1) died, the others would miss its heartbeats and elect new leaders. But not every failure is that clean.',
    },
    {
      id: 'briefing',
      do: [...APPLICATION, 'disk s1 stuck'],
      until: '500ms',
      highlight: ['store:s1'],
      title: 'A hanging disk starts no election.',
      say: '[S1’s disk](store:s1) hangs, but its heartbeats go on, so it keeps leading. Its Regions will stop at their next split. Next time you may be asleep, so the cluster has to notice this without you.',
    },
  ],
  challenge: {
    task: 'Make PD move the leaders off a slow store by itself.',
    solved: 'PD found the slow store, and moved its leaders.',
    because:
      'Each store times its own writes. Its slow score doubles in every round with a late one, and at 100 PD evicts its leaders. The replicas stay, so the disk still has to be replaced.',
    goals: [
      { text: 'PD finds that S1 is slow', when: "seen('pd/slow-store-evicted')" },
      {
        text: 'Other stores lead every Region, and S1 stays evicted',
        when: "seen('pd/slow-store-evicted') && schedulers().some(s => s.name == 'evict-slow-store-scheduler' && s.stores.includes('s1')) && regions().every(r => r.leader != null && r.leader != 's1')",
      },
    ],
    allow: ['scheduler'],
    hints: [
      'evict-leader-scheduler needs you to name the store. Another scheduler finds it.',
      'Run “scheduler add evict-slow-store-scheduler”. Then “store” shows the slow scores rise.',
    ],
    solution: [['scheduler add evict-slow-store-scheduler']],
    wrong: [['scheduler add evict-leader-scheduler s1']],
  },
});
