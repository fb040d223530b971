// A challenge to cause an election that nobody wins, using an even number of stores and careful timing.

import { defineScene } from '../../scenes/scene-format.ts';
import { annIsWritten } from './ready.ts';

/** A condition that holds if event `a` belongs to a past term that had several candidates and no winner. */
const IN_TIED_TERM =
  "region('r1').term > a.term && !seen('raft/became-leader', e => e.term == a.term) && ev('raft/became-candidate').filter(b => b.term == a.term).length >= 2";

export const noWinner = defineScene({
  id: 'no-winner',
  title: 'An election without a winner',
  minutes: 5,
  seed: 6,
  cluster: { stores: 4, config: { 'raftstore.prevote': false } },
  picture: 'stores',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms', s4: '1900ms' } }],
  script: [annIsWritten('Four stores, and S1 is the leader.')],
  challenge: {
    task: 'Hold an election that nobody wins.',
    solved: 'Nobody won.',
    because: [
      {
        when: `ev('raft/vote-ignored').some(a => ${IN_TIED_TERM})`,
        text: 'Each candidate voted for itself, and nobody got three of the four votes. A store that leads, or has heard from its leader within the last second, ignores requests for votes. That keeps one impatient store from unseating a healthy leader.',
      },
      {
        text: 'Several stores asked for votes in the same term. Each store votes only once per term, so nobody got three of the four votes. It took a new election, in a later term, to find a leader.',
      },
    ],
    moment: {
      before: `ev('raft/became-candidate').some(a => ${IN_TIED_TERM})`,
      figure: 'election',
    },
    goals: [
      {
        text: 'Two stores ask for votes in the same term',
        when: "region('r1').candidates.length >= 2",
      },
      {
        text: 'Neither wins, and the next leader has a later term',
        when: "leader('r1') != null && ev('raft/became-candidate').some(a => ev('raft/became-candidate').some(b => a.term == b.term && a.node != b.node && region('r1').term > a.term) && !seen('raft/became-leader', e => e.term == a.term))",
      },
    ],
    allow: ['kill', 'pause', 'cut', 'campaign', 'restart'],
    budget: { actions: 6 },
    hints: [
      'You can stop time, and press two buttons before it runs on.',
      'With four stores, two votes are not a majority.',
    ],
    solution: [
      ['campaign s2', 'campaign s3', "wait until {leader('r1') != null && quiet()} within 10s"],
      ['kill s1', 'campaign s2', 'campaign s3', 'campaign s4', 'wait 8s'],
    ],
    wrong: [
      ['campaign s2', 'wait 5s'],
      ['kill s1', 'wait 8s'],
    ],
  },
});
