// A lesson about a real bug. The response to an async commit's prewrite is lost. After a split, the client forgets that
// the outcome is unknown, and rolls back a transaction that a reader has already seen as committed.

import { defineScene } from '../../scenes/scene-format.ts';
import { ACCOUNTS, RACE_IN_BANK } from '../scenes/race-setup.ts';
import type { TrueStory } from './true-story.ts';

const GUARD = 'client/certain-outcome';

export const failedTransfer: TrueStory = {
  guard: GUARD,
  clue: { step: 'torn', about: 'c1' },
  reports: [
    { name: 'pingcap/tidb#20150', address: 'https://github.com/pingcap/tidb/pull/20150' },
    { name: 'tikv/client-go#2063', address: 'https://github.com/tikv/client-go/pull/2063' },
  ],
  scene: defineScene({
    id: 'story-transfer',
    title: 'The transfer that failed, and happened',
    minutes: 9,
    seed: 1,
    ...RACE_IN_BANK,
    show: ['keys'],
    cluster: {
      ...RACE_IN_BANK.cluster,
      config: { ...RACE_IN_BANK.cluster.config, 'client.max-backoff': 3000 },
    },
    script: [
      {
        ...ACCOUNTS,
        do: [`mutate ${GUARD} on`, ...(ACCOUNTS.do ?? [])],
        title: 'Money appears from nowhere.',
        say: 'The accounts [ann](key:ann) and [bob](key:bob) have 100 each, and c1 and c2 are clients. A transfer will be reported as failed, and the bank will have 30 too much. No store crashes.',
      },
      {
        id: 'begin',
        do: ['hold kv-prewrite from c1', 'c1: move 30 ann bob async as B'],
        until: "txn('B').phase == 'locking'",
        highlight: ['client:c1'],
        title: 'c1 starts a transfer.',
        say: '[c1](client:c1) moves 30 from ann to bob in transaction B, with async commit. It has read both accounts, and sends the prewrite that locks them.',
      },
      {
        id: 'locked',
        do: ['hold txn-response to c1', 'release kv-prewrite from c1'],
        until: "locks().length == 2 && messages().some(m => m.to == 'c1')",
        bind: { $invalidated: "count('client/region-invalidated')" },
        highlight: ['lock:ann', 'lock:bob'],
        title: 'Both accounts are locked.',
        say: 'The locks on [ann](lock:ann) and [bob](lock:bob) are written, and the answer is on its way to c1.',
      },
      {
        id: 'lost',
        do: ['discard txn-response to c1', 'release all', 'split bob --txn'],
        until: "count('client/region-invalidated') > $invalidated",
        highlight: ['mark:lost'],
        title: 'The answer is lost.',
        say: 'The [answer is lost](mark:lost), and the Region splits. When c1 tries again, it learns that it must send each key to a different Region.',
      },
      {
        id: 'gives-up',
        do: ['isolate c1', 'hold kv-resolve-lock-lite from c2'],
        until: '1500ms',
        highlight: ['mark:lost'],
        title: 'c1 loses its network.',
        say: 'Just then c1 is cut off. It keeps trying, and all its [requests are lost](mark:lost).',
      },
      {
        id: 'reader',
        do: ['c2: read ann bob'],
        until: 'op(6).ended && op(5).ended',
        within: '60s',
        expect: ['op(6).sum == 200', "op(5).status == 'failed'"],
        highlight: ['mark:read', 'mark:wasted'],
        title: 'c2 sees the money, and c1 gives up.',
        say: 'c2 finds both locks and [reads 70 and 130](mark:read). Its requests to clear the locks are slow. Meanwhile c1 gives up and [reports “failed”](mark:wasted).',
      },
      {
        id: 'back',
        do: ['heal'],
        until: "lock('ann') == null",
        highlight: ['key:ann'],
        title: 'c1 rolls ann back.',
        say: 'c1’s network is back, and it cleans up. It reaches [ann](key:ann) first, which keeps its 100.',
      },
      {
        id: 'race',
        do: ['hold kv-rollback from c1', 'release kv-resolve-lock-lite from c2'],
        until: "lock('bob') == null",
        highlight: ['key:bob'],
        title: 'c2 commits bob.',
        say: 'c2’s slow requests arrive. They reach [bob](key:bob) before c1 does, so bob gets 130.',
      },
      {
        id: 'torn',
        do: ['release all', 'c2: read ann bob'],
        until: 'op(7).ended',
        expect: ['op(7).sum == 230'],
        highlight: ['key:ann', 'key:bob'],
        title: 'The total is 230.',
        say: '[ann](key:ann) has 100, and [bob](key:bob) has 130. Half of the transfer happened, although c1 reported a failure. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'Who made the mistake?',
          options: [
            { id: 'writer', text: 'c1, when it rolled back' },
            {
              id: 'reader',
              text: 'c2, when it committed',
              why: 'With async commit, a transaction is committed once all its locks are written. c2 saw them all. [c1](client:c1) had no answer, so it could not know.',
            },
            {
              id: 'split',
              text: 'The store, when it split',
              why: 'Both locks survived the split. It only made [c1](client:c1) regroup its keys, and c1 then forgot that an earlier prewrite was unanswered.',
            },
          ],
          answer: "op(5).status == 'failed' && op(6).sum == 200 ? 'writer' : 'reader'",
          rule: 'With async commit, the locks are the commit. No answer does not mean no.',
          decidedBy: GUARD,
        },
        highlight: ['client:c1'],
        title: 'c1 rolled back without knowing.',
        say: 'Its first prewrite had committed the transfer. When [c1](client:c1) regrouped its keys, it forgot that unanswered request, and undid a committed transaction.',
      },
      {
        id: 'guard',
        highlight: ['mark:wasted'],
        title: 'The guard: keep the doubt.',
        say: 'After an unanswered prewrite, the client says “undetermined” instead of [“failed”](mark:wasted), and cleans nothing up. That was added in 2020. Six years later, a second report found retries that still lost the doubt.',
        try: {
          say: 'Slide c2’s start until after c1’s cleanup. Does the total still go wrong?',
          from: 'reader',
          handles: [
            {
              name: '$reads',
              values: ['early', 'late'],
              start: 'early',
              label: ['c2 reads before the cleanup', 'c2 reads after the cleanup'],
              do: ['wait until {op(5).ended}', 'heal', 'wait until {locks().length == 0}'],
            },
          ],
          do: [
            'c2: read ann bob',
            'wait until {op(6).ended && op(5).ended}',
            'heal',
            "wait until {lock('ann') == null}",
            'hold kv-rollback from c1',
            'release kv-resolve-lock-lite from c2',
            "wait until {lock('bob') == null}",
            'release all',
            'c2: read ann bob',
            'wait until {op(7).ended}',
          ],
          goal: {
            when: "key('ann').value == '100' && key('bob').value == '100'",
            say: 'The total stays 200, because c1 undid both keys. It goes wrong only if a reader commits one of them first.',
          },
        },
      },
    ],
  }),
};
