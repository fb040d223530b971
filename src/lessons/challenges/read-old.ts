// A challenge to cause a stale read from an old leader that does not check whether it is still the leader.

import { defineScene } from '../../scenes/scene-format.ts';
import { readMissesWrite, writeIsConfirmed } from './missed-write.ts';

const ATTACK = [
  'partition s1,c1|s2,s3,c2,pd1',
  'wait 1100ms',
  'campaign s2',
  "wait until {leaders('r1').length == 2} within 5s",
  'c2: put ann 200',
  'wait until {op(2).ended} within 10s',
  'c1: get ann',
  'wait until {op(3).ended} within 5s',
];

export const readOld = defineScene({
  id: 'read-old',
  title: 'Read an old value',
  minutes: 10,
  seed: 4,
  cluster: { stores: 3, clients: 2, config: { 'client.lease-reads': true } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'ready',
      do: ['c1: put ann 100'],
      until: "leader('r1') == 's1' && op(1).ended && quiet()",
      within: '10s',
      say: 'S1 is the leader, and ann is 100.',
    },
  ],
  challenge: {
    task: 'Read an old value.',
    solved: 'A client read an old value.',
    because: [
      {
        when: "broken('leader-completeness')",
        text: 'The change was lost: a store that did not have it became the leader. So the client read the value from before the change.',
      },
      {
        when: "ruleOff('M13') && broken()",
        text: 'The client asked a store that had been replaced as leader, and that store answered from its own old copy. With the rule on, a leader answers only while its lease lasts or after a majority has confirmed it.',
      },
      {
        text: 'The client was answered by a store that had not applied the change. With every rule on, a store answers only when it knows that it has every confirmed write.',
      },
    ],
    goals: [
      { text: 'A client hears that a new write is saved', when: writeIsConfirmed(1) },
      { text: 'After that, a client still reads the old value', when: readMissesWrite() },
    ],
    allow: ['kill', 'restart', 'pause', 'cut', 'put', 'get', 'campaign'],
    rules: [
      { rule: 'M01', text: 'Never vote for an older log' },
      { rule: 'M13', text: 'Check that you still lead before you answer a read' },
      { rule: 'M06', text: 'Write to disk before you answer' },
    ],
    budget: { actions: 8 },
    hints: [
      'The reader must talk to a store that has not heard of the change.',
      'Keep S1 and c1 together, and cut both off from the others.',
      'S1 would notice that it has lost its majority. Which rule makes it look?',
    ],
    solution: [['mutate M13 on', ...ATTACK]],
    wrong: [ATTACK, ['mutate M01 on', ...ATTACK]],
  },
});
