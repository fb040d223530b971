// A leader gives up a leadership transfer and trusts its lease again. Then its old MsgTimeoutNow arrives.

import { STILL_PD, type TrueStory } from './true-story.ts';

export const lateLetter: TrueStory = {
  guard: null,
  clue: { step: 'stale', about: 's2' },
  reports: [{ name: 'tikv/raft-rs#234', address: 'https://github.com/tikv/raft-rs/issues/234' }],
  scene: {
    format: 'loom/1',
    id: 'story-letter',
    title: 'The letter that came late',
    minutes: 7,
    seed: 1,
    cluster: { stores: 3, clients: 2, config: { ...STILL_PD, 'client.lease-reads': true } },
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    script: [
      {
        id: 'symptom',
        do: ['c1: put ann 1'],
        until: 'op(1).ended && quiet()',
        expect: ["leader('r1') == 's1'"],
        highlight: ['store:s1'],
        title: 'A leader is replaced during its lease.',
        say: 'A lease is a short time in which a leader may serve reads without asking anyone. This leader serves old data. No clock is wrong, no store restarts, and every rule is followed. We start with ann = 1, and S1 as the leader.',
      },
      {
        id: 'transfer',
        do: ['hold MsgTimeoutNow', 'transfer-leader r1 s2'],
        until: '1500ms',
        expect: ["leader('r1') == 's1'"],
        highlight: ['store:s1', 'store:s2'],
        say: 'S1 is asked to hand its leadership to S2. S2 does not take over, so S1 gives up and keeps leading.',
      },
      {
        id: 'renewed',
        do: ['c2: put ann 2'],
        until: 'op(2).ended && quiet()',
        expect: ['op(2).ok'],
        highlight: ['client:c2', 'store:s1'],
        say: 'c2 writes ann = 2. Both followers answer, so S1 has a fresh lease and may answer reads alone.',
      },
      {
        id: 'replaced',
        do: ['cut s2 s1', 'cut s3 s1', 'cut c2 s1', 'release all'],
        until: "peer('s2').role == 'leader'",
        within: '500ms',
        expect: ["leaders('r1').length == 2"],
        highlight: ['store:s2'],
        say: 'The network acts up, and S1 hears only c1. Just a few milliseconds later, S2 has won an election.',
      },
      {
        id: 'write',
        do: ['c2: put ann 3'],
        until: 'op(3).ended',
        expect: ['op(3).ok'],
        highlight: ['client:c2', 'store:s2'],
        say: 'c2 writes ann = 3 through S2, and gets its confirmation.',
      },
      {
        id: 'stale',
        do: ['c1: get ann'],
        until: 'op(4).ended',
        expect: ["op(4).value == '2'"],
        highlight: ['client:c1', 'store:s1'],
        title: 'c1 reads ann = 2.',
        say: 'The write of 3 was confirmed before this read began. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'Why could S2 win during S1’s lease?',
          options: [
            {
              id: 'timer',
              text: 'Its election timer ran out',
              why: 'S2 had just heard from S1, so its timer was far from over. It obeyed an old message from S1 that said: take over now.',
            },
            {
              id: 'forgot',
              text: 'S3 forgot about the lease',
              why: 'S3 never restarted. It voted because the request was part of a leadership transfer, which S1 had ordered and then given up.',
            },
            { id: 'order', text: 'S1 itself had told it to' },
          ],
          answer: "peer('s2').role == 'leader' && now - op(2).at < 900 ? 'order' : 'timer'",
          rule: 'Giving up on a message does not take it out of the network.',
        },
        highlight: ['store:s2'],
        title: 'S1’s old order arrived.',
        say: 'The transfer’s MsgTimeoutNow was delayed, not lost. It makes S2 campaign at once, and lets the others vote despite the lease.',
      },
      {
        id: 'guard',
        title: 'There is no guard yet.',
        say: 'The report proposes two: start a new election after giving up a transfer, or put the last index and term into the order so that it goes stale. Which would you build?',
      },
    ],
  },
};
