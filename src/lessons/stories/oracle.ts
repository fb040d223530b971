// A member of PD is elected again, and answers from the timestamp that it held before another member led.

import { STILL_PD, type TrueStory } from './true-story.ts';

const GUARD = 'pd/tso-stays-cleared';

export const oracle: TrueStory = {
  guard: GUARD,
  clue: { step: 'stale', about: 'c1' },
  reports: [{ name: 'tikv/pd#4885', address: 'https://github.com/tikv/pd/pull/4885' }],
  scene: {
    format: 'loom/1',
    id: 'story-oracle',
    title: 'The oracle that went back in time',
    minutes: 7,
    seed: 1,
    cluster: { stores: 3, clients: 2, pds: 3, config: STILL_PD },
    picture: 'cards',
    script: [
      {
        id: 'open',
        do: [`mutate ${GUARD} on`, 'c1: begin as A', 'c1: put ann 100', 'c1: commit A'],
        until: "txn('A').phase == 'done' && pdLeader() == 'pd1'",
        within: '15s',
        title: 'A transaction cannot see an earlier commit.',
        say: 'A payment is confirmed, and a reader that starts afterward misses it. We begin with 100 for ann. PD has three members, and PD1 leads.',
      },
      {
        id: 'away',
        do: ['member leader transfer pd2'],
        until: "pdLeader() == 'pd2'",
        highlight: ['pd'],
        say: 'An operator moves PD’s leadership to PD2, as before any maintenance. PD1 keeps running as a follower.',
      },
      {
        id: 'pay',
        do: ['c2: begin as B', 'c2: put ann 130', 'c2: commit B'],
        until: "txn('B').phase == 'done'",
        expect: ["txn('B').committed"],
        highlight: ['client:c2'],
        say: 'c2 raises ann’s balance to 130. Its timestamps come from PD2, and the commit is confirmed.',
      },
      {
        id: 'back',
        do: ['disk pd1 slow 300ms', 'member leader transfer pd1'],
        until: "pdLeader() == 'pd1'",
        highlight: ['pd'],
        say: 'The leadership moves back to PD1, whose disk is a little slow today.',
      },
      {
        id: 'stale',
        do: ['c1: begin as R', 'c1: get ann'],
        until: 'op(8).ended',
        expect: ["op(8).value == '100'"],
        highlight: ['client:c1'],
        title: 'c1 reads 100.',
        say: 'c1 began well after c2’s commit was confirmed, and still reads the old balance. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'Why does c1 miss the commit?',
          options: [
            {
              id: 'replica',
              text: 'It read from a replica that lags',
              why: 'The Region’s leader answered, and it has both versions. Compare c1’s start timestamp with c2’s commit timestamp.',
            },
            {
              id: 'leaders',
              text: 'PD had two leaders',
              why: 'PD2 had stepped down before PD1 took over. But PD1 answered before it had saved a new bound for its timestamps.',
            },
            { id: 'old', text: 'Its timestamp was too old' },
          ],
          answer: "txn('R').startTs < txn('B').commitTs ? 'old' : 'replica'",
          rule: 'Each timestamp must be above all that PD has given out, by any member.',
        },
        highlight: ['pd'],
        title: 'PD1 answered from its last term.',
        say: 'PD1 cleared its timestamp when it resigned, but a background update filled it again. Back in office, it took that value for a current one.',
      },
      {
        id: 'guard',
        title: 'The guard: cleared stays cleared.',
        say: 'The update now leaves a cleared timestamp alone. A new leader has none until it has saved a bound above the old one, so c1 waits a moment.',
      },
    ],
  },
};
