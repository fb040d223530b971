// A challenge to stop writes with as few faults as possible. Killing the leader is not enough: it takes a majority.

import { defineScene } from '../../scenes/scene-format.ts';
import { annIsWritten } from './ready.ts';

export const stopWrites = defineScene({
  id: 'stop-writes',
  title: 'Stop all writes',
  minutes: 3,
  seed: 4,
  cluster: { stores: 5 },
  picture: 'cards',
  steer: [
    { electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms', s4: '1900ms', s5: '1900ms' } },
  ],
  script: [annIsWritten('Five stores have the same data.')],
  challenge: {
    task: 'Stop all writes, with as few actions as you can.',
    solved: 'Nobody can write anymore.',
    because: [
      {
        when: "!client('c1').up || ops().some(o => o.status == 'abandoned')",
        text: 'You stopped the client itself, so it never got its answer. Try again: how many stores have to fail before a working client is stuck?',
      },
      {
        when: 'stores().filter(s => s.up).length < 3',
        text: 'Fewer than three stores are running. A write counts only when three of the five have it, so the cluster waits rather than risk losing it.',
      },
      {
        when: "!node('pd1').up",
        text: 'PD is down. A client asks PD where a Region’s leader is, so it cannot find a new one.',
      },
      {
        when: "leader('r1') != null && (link('c1', leader('r1')).cut || link(leader('r1'), 'c1').cut)",
        text: 'The cluster is fine, but the client cannot reach its leader. Only the leader takes writes, so to this client the cluster looks dead.',
      },
      {
        text: 'For five seconds, the client could not reach a leader with a majority behind it. A write counts only when three of the five stores have it.',
      },
    ],
    goals: [
      {
        text: 'A client waits for 5 seconds, and its write is still not done',
        when: "ops().some(o => o.type == 'put' && !(o.ok ?? false) && now - o.started > 5000)",
      },
    ],
    allow: ['kill', 'restart', 'cut', 'put'],
    budget: { actions: 4 },
    hints: [
      'Killing the leader is not enough: the others elect another one.',
      'How many stores are a majority of five?',
    ],
    solution: [['kill s1', 'kill s2', 'kill s3', 'put bob 1', 'wait 6s']],
    wrong: [
      ['kill s1', 'put bob 1', 'wait 9s'],
      ['kill s1', 'kill s2', 'put bob 1', 'wait 9s'],
    ],
  },
});
