// An operator challenge in which a wrong zone label makes PD believe that the replicas span all zones.

import { defineScene } from '../../scenes/scene-format.ts';
import { ONLY_STORES, SMALL_REGIONS, THREE_REGIONS } from './cluster.ts';

const SPREAD =
  "regions().every(r => r.voters.length == 3 && r.voters.includes('s3') && r.voters.includes('s4'))";

export const loseAZone = defineScene({
  id: 'lose-a-zone',
  title: 'Lose a zone',
  minutes: 6,
  seed: 1,
  cluster: { stores: 4, config: { ...SMALL_REGIONS, 'schedule.region-schedule-limit': 0 } },
  picture: 'majority',
  show: ['at-risk', 'all-stores', 'zones', 'voters'],
  script: [
    {
      ...THREE_REGIONS,
      highlight: ['mark:voters'],
      title: 'Zone z1 will lose power tonight.',
      say: 'You run four stores in three zones, which are separate data centers. Each Region has [three voters](mark:voters), and needs two. PD, which places them, knows where a store is only from its label.',
    },
    {
      id: 'briefing',
      do: [
        'store label s1 zone=z1',
        'store label s2 zone=z3',
        'store label s3 zone=z2',
        'store label s4 zone=z3',
      ],
      until: '200ms',
      highlight: ['store:s1', 'store:s2'],
      title: 'Are the labels true?',
      say: '[S1](store:s1) and [S2](store:s2) are really in z1, S3 in z2, and S4 in z3. The cards show the labels that PD believes.',
    },
  ],
  challenge: {
    task: 'Switch off zone z1, and keep every Region working.',
    solved: 'A whole zone is dark, and every Region has a leader.',
    because:
      'S2 had the wrong label, so two of three replicas were in z1. With one replica in each zone, no zone holds a majority. PD keeps that up only if the labels are true.',
    goals: [
      {
        text: 'While all stores run, each Region has one voter in each zone',
        when: `!seen('node/killed') && seen('pd/operator-ended') && ${SPREAD}`,
      },
      { text: 'S1 and S2 are switched off', when: "!store('s1').up && !store('s2').up", end: true },
      {
        text: 'Every Region has a leader without them',
        when: "!store('s1').up && !store('s2').up && regions().every(r => r.leader != null)",
        end: true,
      },
    ],
    never: [
      ONLY_STORES,
      {
        text: 'A Region lost its majority. PD spreads voters by zone label: correct the labels, and wait until the replicas move.',
        when: "seen('node/killed') && regions().some(r => r.voters.filter(s => store(s).up).length * 2 <= r.voters.length)",
      },
    ],
    allow: ['store', 'kill'],
    hints: [
      'Compare the labels that “store” shows with where the stores really are. “store label” corrects one, and “region” shows where the replicas are.',
      'Run “store label s2 zone=z1”. Kill S1 and S2 only when the first goal is ticked.',
    ],
    solution: [
      [
        'store label s2 zone=z1',
        `wait until {${SPREAD} && operators().length == 0}`,
        'kill s1',
        'kill s2',
      ],
    ],
    wrong: [
      ['kill s1', 'kill s2'],
      ['store label s2 zone=z1', 'kill s1', 'kill s2'],
    ],
  },
});
