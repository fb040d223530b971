// A lesson about a real bug. A leader aborts a transfer and trusts its lease again, and then its late MsgTimeoutNow arrives.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from '../scenes/accounts.ts';
import type { TrueStory } from './true-story.ts';
import { delayHandle } from '../scenes/timer-handles.ts';

const CUTS = ['cut s2 s1', 'cut s3 s1', 'cut c2 s1'];

export const lateLetter: TrueStory = {
  guard: null,
  clue: { step: 'stale', about: 's2' },
  reports: [{ name: 'tikv/raft-rs#234', address: 'https://github.com/tikv/raft-rs/issues/234' }],
  scene: defineScene({
    id: 'story-letter',
    title: 'The letter that came late',
    minutes: 7,
    seed: 1,
    cluster: { stores: 3, clients: 2, config: { ...STILL_PD, 'client.lease-reads': true } },
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    picture: 'timestamps',
    show: ['lanes-only', 'unsolved'],
    script: [
      {
        id: 'symptom',
        do: ['c1: put ann 1'],
        until: 'op(1).ended && quiet()',
        expect: ["leader('r1') == 's1'"],
        highlight: ['mark:lease', 'store:s1'],
        title: 'The case: old data, with every rule followed.',
        say: 'We start with ann = 1. [S1](store:s1) leads and has a [lease](mark:lease): a short time in which it may serve reads without asking anyone. No clock will be wrong, and no store will restart.',
      },
      {
        id: 'transfer',
        do: ['hold MsgTimeoutNow', 'transfer-leader r1 s2'],
        until: '1500ms',
        expect: ["leader('r1') == 's1'"],
        highlight: ['mark:suspended'],
        title: 'A handover comes to nothing.',
        say: 'S1 is asked to hand its leadership to S2, so it [suspends its lease](mark:suspended). S2 does not take over. S1 gives up and keeps leading.',
      },
      {
        id: 'renewed',
        do: ['c2: put ann 2'],
        until: 'op(2).ended && quiet()',
        expect: ['op(2).ok'],
        highlight: ['mark:lease', 'mark:write'],
        title: 'S1 trusts its lease again.',
        say: 'c2 [writes ann = 2](mark:write). Both followers answer, so S1 has a [fresh lease](mark:lease) and may answer reads alone.',
      },
      {
        id: 'replaced',
        do: [...CUTS, 'release all'],
        until: "peer('s2').role == 'leader'",
        within: '500ms',
        expect: ["leaders('r1').length == 2"],
        highlight: ['mark:election', 'mark:overlap'],
        title: 'S2 is elected during S1’s lease.',
        say: 'The network acts up, and S1 hears only c1. A tenth of a second later, S2 has won [an election](mark:election), and there are [two leases](mark:overlap).',
      },
      {
        id: 'write',
        do: ['c2: put ann 3'],
        until: 'op(3).ended',
        expect: ['op(3).ok'],
        highlight: ['mark:write'],
        title: 'ann changes on the other side.',
        say: 'c2 [writes ann = 3](mark:write) through S2, and gets its confirmation.',
      },
      {
        id: 'stale',
        do: ['c1: get ann'],
        until: 'op(4).ended',
        expect: ["op(4).value == '2'"],
        highlight: ['mark:read', 'mark:write'],
        title: 'c1 reads ann = 2.',
        say: 'The [write of 3](mark:write) was confirmed before [this read](mark:read) began. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'Why could S2 win during S1’s lease?',
          options: [
            {
              id: 'timer',
              text: 'S2’s election timer ran out',
              why: 'S2 had just heard from S1, so its timer was far from over. It obeyed an old message from S1 that said: take over now.',
            },
            { id: 'order', text: 'S1 had told it to campaign' },
            {
              id: 'forgot',
              text: 'S3 forgot about the lease',
              why: 'S3 never restarted. It voted because the request was part of a leadership transfer, which S1 had ordered and then given up.',
            },
          ],
          answer: "peer('s2').role == 'leader' && now - op(2).at < 900 ? 'order' : 'timer'",
          rule: 'Giving up on a message does not take it out of the network.',
        },
        show: ['lanes-only'],
        highlight: ['mark:order'],
        title: 'S1’s old order arrived.',
        say: 'S1’s [order to take over](mark:order), MsgTimeoutNow, was delayed, not lost. It makes S2 campaign at once, and lets the others [vote](mark:vote) despite the lease.',
        try: {
          say: 'Drag the late order to the right, until it does no harm.',
          from: 'replaced',
          handles: [delayHandle('time:s2', 'order held {{$late}} ms longer', { max: 800 })],
          do: [
            ...CUTS,
            'wait {{$late}}ms',
            'release all',
            "wait until {peer('s2').role == 'leader'} within 500ms",
            'c2: put ann 3',
            'wait until {op(3).ended} within 1s',
            'c1: get ann',
            'wait until {op(4).ended} within 200ms',
          ],
          goal: {
            when: "op(3).ok && op(4).value != '2'",
            say: 'S1’s lease ran out before the read arrived, so S1 no longer answers alone.',
          },
        },
      },
      {
        id: 'guard',
        show: ['lanes-only'],
        highlight: ['mark:order'],
        title: 'There is no guard yet.',
        say: 'The report proposes two: start a new election after giving up a transfer, or put the last index and term into [the order](mark:order) so that it goes stale. Which would you build?',
      },
    ],
  }),
};
