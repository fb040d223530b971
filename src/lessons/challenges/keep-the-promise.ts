// A challenge to kill stores under load without losing a write or making any client wait long.

import { defineScene } from '../../scenes/scene-format.ts';

const killAndRestart = (store: string) => [
  `kill ${store}`,
  'wait 2500ms',
  `restart ${store}`,
  "wait until {leader('r1') != null && stores().every(s => s.up && peer(s.id).applied + 30 > region('r1').commit)} within 10s",
];

const FOUR_KILLED = "count('node/killed', e => stores().some(s => s.id == e.node)) >= 4";
const LAST_IS_BACK = "store(last('node/killed', e => stores().some(s => s.id == e.node)).node).up";

export const keepThePromise = defineScene({
  id: 'keep-the-promise',
  title: 'Kill without harm',
  minutes: 10,
  seed: 5,
  cluster: { stores: 5 },
  picture: 'stores',
  steer: [
    { electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms', s4: '1900ms', s5: '1900ms' } },
  ],
  script: [
    {
      id: 'busy',
      do: ['load uniform 20/s'],
      until: "count('client/op-ended') > 20",
      within: '10s',
      say: 'A client writes twenty times a second. It must never wait for long.',
    },
  ],
  challenge: {
    task: 'Kill four stores, one after the other, and let nobody wait for more than 5 seconds.',
    solved: 'Four stores died, and nobody noticed.',
    because: [
      {
        when: "ev('node/killed').every(k => count('node/killed', e => e.t <= k.t) - count('node/booted', e => e.t <= k.t && e.t >= first('node/killed').t) <= 2)",
        text: 'At most two stores were down at any moment, so the other three were always a majority. If the leader died, they elected a new one in time, and the client retried.',
      },
      {
        text: 'For a while too few stores were running, and writes had to wait. But you brought them back in time: they still had their logs on disk, and the client kept retrying.',
      },
    ],
    goals: [
      { text: 'Four stores were killed', when: FOUR_KILLED },
      {
        text: 'The last one is back, and writes go on',
        when: `${FOUR_KILLED} && ${LAST_IS_BACK} && stores().filter(s => s.up).length >= 3 && leader('r1') != null`,
      },
    ],
    never: [
      { text: 'You killed the client. It has to keep writing.', when: "!client('c1').up" },
      {
        text: 'A client waited for more than 5 seconds.',
        when: "client('c1').open.some(o => now - o.started > 5000)",
      },
    ],
    allow: ['kill', 'restart'],
    hints: [
      'Three of five stores are enough, as long as they are up to date.',
      'Bring a store back before you kill the next one.',
    ],
    solution: [['s1', 's2', 's3', 's4'].flatMap(killAndRestart)],
    wrong: [['kill s1', 'kill s2', 'kill s3', 'wait 8s']],
  },
});
