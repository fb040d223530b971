// A challenge to lose an acknowledged write, which is possible only if a safety rule is turned off.

import { defineScene } from '../../scenes/scene-format.ts';
import { readMissesWrite, writeIsConfirmed } from './missed-write.ts';

const ATTACK = [
  'cut s2 s1',
  'put joe 30',
  'wait until {op(3).ended}',
  'kill s2',
  'wait 1050ms',
  'campaign s1',
  "wait until {leader('r1') != null} within 5s",
  'get joe',
  'wait until {op(4).ended} within 10s',
];

/** Holds if the rule was turned off before the write, and so caused the loss. Students may try several rules. */
const offSinceWrite = (rule: string): string =>
  `ruleOff('${rule}') && ${readMissesWrite("last('command/given', e => e.command.type == 'mutate').t <= w.started")}`;

export const loseAWrite = defineScene({
  id: 'lose-a-write',
  title: 'Lose a confirmed write',
  minutes: 10,
  seed: 4,
  cluster: { stores: 3 },
  picture: 'cards',
  steer: [{ electionTimeout: { s2: '1100ms', s1: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'ready',
      do: ['put ann 100', 'put bob 70'],
      until: "leader('r1') == 's2' && op(2).ended && quiet()",
      within: '10s',
      say: 'S2 is the leader. All three stores have ann and bob.',
    },
  ],
  challenge: {
    task: 'Lose a confirmed write.',
    solved: 'You lost a confirmed write.',
    because: [
      {
        when: offSinceWrite('M01'),
        text: 'A store voted for a candidate whose log lacked the write, and a new leader’s log replaces everyone else’s. With the rule on, stores that have the write refuse that vote, and every majority includes one of them.',
      },
      {
        when: offSinceWrite('M10'),
        text: 'The leader confirmed the write before a majority had it, so the stores without it could elect a leader on their own. With the rule on, every majority of voters includes a store that has the write.',
      },
      {
        when: offSinceWrite('M06'),
        text: 'A store acknowledged the write before it was on its disk, so fewer stores had it than the leader had counted. With the rule on, a power cut cannot undo an acknowledgment.',
      },
      {
        text: 'A store without the write became the leader, and only the leader answers reads. With every rule on, a confirmed write is on a majority of disks, and that majority never elects a store that lacks it.',
      },
    ],
    goals: [
      { text: 'The client hears that a new write is saved', when: writeIsConfirmed(2) },
      { text: 'A store without that write becomes leader', when: "broken('leader-completeness')" },
      { text: 'The client reads the key, and the write is gone', when: readMissesWrite() },
    ],
    allow: ['kill', 'restart', 'cut', 'put', 'get', 'campaign'],
    rules: [
      { rule: 'M01', text: 'Never vote for an older log' },
      { rule: 'M10', text: 'Confirm only what a majority has' },
      { rule: 'M06', text: 'Write to disk before you answer' },
      { rule: 'M04', text: 'Vote only once per term' },
    ],
    budget: { actions: 8 },
    hints: [
      'One store must miss the write.',
      'That store must become the leader.',
      'Who would vote for it? Look at the rules again.',
    ],
    solution: [['mutate M01 on', ...ATTACK]],
    wrong: [ATTACK, ['mutate M04 on', ...ATTACK]],
  },
});
