// A lesson about a real bug. A new leader picks an async commit's timestamp without knowing about the old leader's reads.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, TWO_REGIONS } from '../scenes/accounts.ts';
import type { TrueStory } from './true-story.ts';

const GUARD = 'txn/max-ts-synced';

export const changedPast: TrueStory = {
  guard: GUARD,
  clue: { step: 'half', about: 'B' },
  reports: [
    { name: 'tikv/tikv#8468', address: 'https://github.com/tikv/tikv/pull/8468' },
    { name: 'tikv/tikv#8508', address: 'https://github.com/tikv/tikv/pull/8508' },
  ],
  scene: defineScene({
    id: 'story-reader',
    title: 'The reader whose past changed',
    minutes: 7,
    seed: 1,
    ...BANK,
    picture: 'versions',
    script: [
      {
        ...TWO_REGIONS,
        do: [`mutate ${GUARD} on`, ...(TWO_REGIONS.do ?? [])],
        highlight: ['key:ann', 'key:bob'],
        title: 'One snapshot shows half a transfer.',
        say: 'A reader adds up two accounts and gets 30 too much, although the stored total is right. We start with 100 each for [ann](key:ann) and [bob](key:bob).',
      },
      {
        id: 'begin',
        do: ['hold kv-prewrite from c1', 'c1: move 30 ann bob async as B'],
        until: "txn('B').phase == 'locking'",
        picture: 'bank',
        highlight: ['client:c1'],
        title: 'A transfer sets out, slowly.',
        say: '[c1](client:c1) moves 30 from ann to bob in transaction B. With async commit, the store will compute the commit timestamp. The prewrite is slow.',
      },
      {
        id: 'first-read',
        do: ['c2: begin as R', 'c2: get ann'],
        until: 'op(7).ended',
        expect: ["op(7).value == '100'"],
        bind: { $snapshot: "position(txn('R').startTs)" },
        highlight: ['mark:found'],
        title: 'c2 reads 100 for ann.',
        say: 'c2 takes a snapshot at timestamp {{$snapshot}}, and reads ann from S1, the leader. There is no lock yet, and it [finds 100](mark:found).',
      },
      {
        id: 'new-leader',
        do: ['hold tso from s2', 'transfer-leader r1 s2'],
        until: "leader('r1') == 's2'",
        picture: 'bank',
        highlight: ['store:s2', 'pd'],
        title: 'S2 becomes the leader.',
        say: 'The leadership moves to [S2](store:s2), as it may at any time. S2’s requests to [PD](pd) are slow today.',
      },
      {
        id: 'commit',
        do: ['release kv-prewrite from c1'],
        until: "txn('B').phase == 'done'",
        expect: ["txn('B').committed"],
        picture: 'bank',
        highlight: ['key:ann', 'key:bob'],
        title: 'The transfer commits.',
        say: 'The prewrite finds S2, and the transfer commits. [ann](key:ann) has 70, and [bob](key:bob) has 130. c2 has read only ann so far.',
      },
      {
        id: 'half',
        do: ['release all', 'c2: get bob'],
        until: 'op(8).ended',
        expect: ["op(8).value == '130'"],
        // Avoid the `versions` picture here, because its timestamps would give away the answer to the next question.
        picture: 'bank',
        highlight: ['client:c2'],
        title: 'c2 counts 230.',
        say: 'At timestamp {{$snapshot}}, ann had 100. At the same timestamp, [c2](client:c2) now reads 130 for bob. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'Why does c2’s snapshot contain the transfer now?',
          options: [
            {
              id: 'lock',
              text: 'The read ignored a lock',
              why: 'There was no lock at either read. Compare the transfer’s commit timestamp with c2’s snapshot: S2 chose one that is not after it. Only S1 knew about the first read.',
            },
            { id: 'dated', text: 'The commit was dated too early' },
            {
              id: 'snapshot',
              text: 'The read took a new snapshot',
              why: 'Both reads used the same timestamp. S2 dated the commit no later than that, because it did not know about the first read.',
            },
          ],
          answer: "txn('B').commitTs <= txn('R').startTs ? 'dated' : 'lock'",
          rule: 'A commit timestamp must be above every read that has been answered, by any leader.',
          decidedBy: GUARD,
        },
        highlight: ['mark:found'],
        title: 'S2 did not know about the read.',
        say: 'A leader commits above its newest read, max_ts. But that number was only in S1’s memory. So S2 dated [the new version](mark:found) inside c2’s snapshot. Drag “Read at”: where does the transfer appear?',
      },
      {
        id: 'guard',
        highlight: ['mark:seek'],
        title: 'The guard: ask PD first.',
        say: 'A fresh timestamp from PD is above every read so far, including [c2’s](mark:seek). A new leader in TiKV fetches one, and refuses async prewrites until it has arrived.',
      },
    ],
  }),
};
