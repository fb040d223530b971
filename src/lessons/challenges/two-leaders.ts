// A challenge to make two stores both believe they are the leader. Ordinary faults can cause this, and it is harmless.

import { defineScene } from '../../scenes/scene-format.ts';
import { annIsWritten } from './ready.ts';

export const twoLeaders = defineScene({
  id: 'two-leaders',
  title: 'Two leaders at once',
  minutes: 5,
  seed: 4,
  cluster: { stores: 3 },
  picture: 'cards',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [annIsWritten('S1 is the leader, and everybody follows it.')],
  challenge: {
    task: 'Make two stores lead at once.',
    solved: 'Two stores led at once.',
    because: [
      {
        when: "leaders('r1').some(s => store(s).status == 'paused')",
        text: 'The old leader is paused, so it has no idea that the others elected a new one. That does no harm: a majority has moved on to the newer term, so the old leader cannot commit anything.',
      },
      {
        text: 'The old leader has not heard about the new election yet, so it still believes that it leads. That does no harm: a majority has moved on to the newer term, so the old leader cannot commit anything.',
      },
    ],
    goals: [
      { text: 'Two stores both think that they are the leader', when: "leaders('r1').length == 2" },
    ],
    allow: ['kill', 'restart', 'pause', 'cut', 'put', 'campaign'],
    budget: { actions: 4 },
    hints: [
      'A leader steps down when it hears about a newer one. So keep that news from reaching it.',
      'Two stores can elect a leader without the third.',
    ],
    solution: [
      [
        'isolate s1',
        'wait 1100ms',
        'campaign s2',
        "wait until {leaders('r1').length == 2} within 5s",
      ],
      ['pause s1', 'campaign s2', 'wait 2s'],
    ],
    wrong: [
      ['campaign s2', 'wait 3s'],
      ['kill s1', 'wait 5s'],
    ],
  },
});
