// A lesson about a real bug. A PD member regains leadership and issues a stale timestamp from its previous term.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from '../scenes/accounts.ts';
import type { TrueStory } from './true-story.ts';
import { delayHandle } from '../scenes/timer-handles.ts';

const GUARD = 'pd/tso-stays-cleared';

export const oracle: TrueStory = {
  guard: GUARD,
  clue: { step: 'stale', about: 'c1' },
  reports: [{ name: 'tikv/pd#4885', address: 'https://github.com/tikv/pd/pull/4885' }],
  scene: defineScene({
    id: 'story-oracle',
    title: 'The oracle that went back in time',
    minutes: 7,
    seed: 1,
    cluster: { stores: 3, clients: 2, pds: 3, config: STILL_PD },
    picture: 'timestamps',
    script: [
      {
        id: 'open',
        do: [`mutate ${GUARD} on`, 'c1: begin as A', 'c1: put ann 100', 'c1: commit A'],
        until: "txn('A').phase == 'done' && pdLeader() == 'pd1'",
        within: '15s',
        highlight: ['mark:newest', 'pd1'],
        title: 'The case: a reader misses an earlier commit.',
        say: 'We begin with 100 for ann. Each transaction gets a [timestamp](mark:newest) from PD when it begins, and another when it commits. It sees what was committed before it began. Of PD’s three members, [PD1](pd1) leads.',
      },
      {
        id: 'away',
        do: ['member leader transfer pd2'],
        until: "pdLeader() == 'pd2'",
        highlight: ['mark:leads', 'pd2'],
        title: 'PD2 takes over.',
        say: 'An operator moves PD’s leadership, as before any maintenance. [PD2 leads](mark:leads), and PD1 keeps running as a follower.',
      },
      {
        id: 'pay',
        do: ['c2: begin as B', 'c2: put ann 130', 'c2: commit B'],
        until: "txn('B').phase == 'done'",
        expect: ["txn('B').committed"],
        highlight: ['mark:write', 'mark:newest'],
        title: 'c2 pays ann.',
        say: 'c2 [raises ann’s balance to 130](mark:write). Its [commit timestamp](mark:newest) comes from PD2, and the commit succeeds.',
      },
      {
        id: 'back',
        do: ['disk pd1 slow 300ms', 'member leader transfer pd1'],
        until: "pdLeader() == 'pd1'",
        highlight: ['mark:leads', 'pd1'],
        title: 'PD1 is the leader again.',
        say: 'The leadership moves back. [PD1 leads](mark:leads) again, although its disk is a little slow today.',
      },
      {
        id: 'stale',
        do: ['c1: begin as R', 'c1: get ann'],
        until: 'op(8).ended',
        expect: ["op(8).value == '100'"],
        show: ['unsolved'],
        highlight: ['mark:read', 'mark:write'],
        title: 'c1 reads 100.',
        say: 'c1 began well after [c2’s commit](mark:write) was confirmed, and still [reads the old balance](mark:read). Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'Why does c1 miss the commit?',
          options: [
            {
              id: 'replica',
              text: 'It read from a replica that lags',
              why: 'The Region’s leader answered, and it has both versions. Compare c1’s start timestamp with c2’s commit timestamp. PD1 gave c1 a timestamp left over from its last term.',
            },
            {
              id: 'leaders',
              text: 'PD had two leaders',
              why: 'PD2 had stepped down before PD1 took over. But PD1 answered too soon, with a timestamp left over from its last term.',
            },
            { id: 'old', text: 'Its timestamp was too old' },
          ],
          answer: "txn('R').startTs < txn('B').commitTs ? 'old' : 'replica'",
          rule: 'Each timestamp must be above all that PD has given out, by any member.',
          decidedBy: GUARD,
        },
        highlight: ['mark:newest', 'mark:earlier'],
        title: 'Its timestamp was too old.',
        say: '[c1’s timestamp](mark:newest) lies below [c2’s commit](mark:earlier). PD1 cleared its timestamp when it resigned, but a background update filled it again. As the leader again, PD1 took that value for a current one.',
        try: {
          say: 'Drag the start of c1’s transaction to the right, until it sees the 130.',
          from: 'stale',
          handles: [delayHandle('time:c1', 'c1 begins after {{$late}} ms', { max: 600 })],
          do: [
            'wait {{$late}}ms',
            'c1: begin as R',
            'c1: get ann',
            'wait until {op(8).ended} within 2s',
          ],
          goal: {
            when: "op(8).value == '130'",
            say: 'By now PD1 has saved a new bound and replaced its old timestamp. The bug lasts only while its disk is writing.',
          },
        },
      },
      {
        id: 'guard',
        show: ['bound'],
        highlight: ['mark:bound'],
        title: 'The guard: cleared stays cleared.',
        say: 'The update now leaves a cleared timestamp alone. A new leader has none until its [new bound](mark:bound), a limit above all earlier timestamps, is safely on disk. So c1 would wait a moment, and then read 130.',
      },
    ],
  }),
};
