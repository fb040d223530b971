// An async commit's answer is lost. The client forgets its doubt at a split and rolls back what a reader has committed.

import { BANK, TWO_REGIONS } from '../scenes/accounts.ts';
import type { TrueStory } from './true-story.ts';

const GUARD = 'client/certain-outcome';

export const failedTransfer: TrueStory = {
  guard: GUARD,
  clue: { step: 'torn', about: 'c1' },
  reports: [
    { name: 'pingcap/tidb#20150', address: 'https://github.com/pingcap/tidb/pull/20150' },
    { name: 'tikv/client-go#2063', address: 'https://github.com/tikv/client-go/pull/2063' },
  ],
  scene: {
    format: 'loom/1',
    id: 'story-transfer',
    title: 'The transfer that failed, and happened',
    minutes: 9,
    seed: 1,
    ...BANK,
    cluster: {
      ...BANK.cluster,
      config: { ...BANK.cluster.config, 'client.max-backoff': 3000 },
    },
    script: [
      {
        ...TWO_REGIONS,
        do: [`mutate ${GUARD} on`, ...(TWO_REGIONS.do ?? [])],
        title: 'Money appears from nowhere.',
        say: 'A transfer is reported as failed, and afterward the bank has 30 too much. No store crashes. We start with 100 each for ann and bob.',
      },
      {
        id: 'begin',
        do: ['hold kv-prewrite from c1', 'c1: move 30 ann bob async as B'],
        until: "txn('B').phase == 'locking'",
        highlight: ['client:c1'],
        say: 'c1 moves 30 from ann to bob in transaction B, with async commit. It sends the prewrite for both keys.',
      },
      {
        id: 'locked',
        do: ['hold txn-response to c1', 'release kv-prewrite from c1'],
        until: "locks().length == 2 && messages().some(m => m.to == 'c1')",
        bind: { $invalidated: "count('client/region-invalidated')" },
        highlight: ['client:c1'],
        say: 'Both locks are written, and the answer is on its way to c1.',
      },
      {
        id: 'lost',
        do: ['discard txn-response to c1', 'release all', 'split bob --txn'],
        until: "count('client/region-invalidated') > $invalidated",
        highlight: ['client:c1'],
        say: 'The answer is lost, and the Region splits. When c1 tries again, it learns that it must send each key to a different Region.',
      },
      {
        id: 'gives-up',
        do: ['isolate c1', 'hold kv-resolve-lock-lite from c2'],
        until: '1500ms',
        highlight: ['client:c1'],
        say: 'Just then c1 loses its network. Its retries reach nobody.',
      },
      {
        id: 'reader',
        do: ['c2: read ann bob'],
        until: 'op(6).ended && op(5).ended',
        within: '60s',
        expect: ['op(6).sum == 200', "op(5).status == 'failed'"],
        highlight: ['client:c1', 'client:c2'],
        say: 'c2 finds both locks and reads 70 and 130. Its requests to clear the locks are slow. Meanwhile c1 gives up and reports: failed.',
      },
      {
        id: 'back',
        do: ['heal'],
        until: "lock('ann') == null",
        highlight: ['client:c1'],
        say: 'c1’s network is back, and it cleans up. It reaches ann first.',
      },
      {
        id: 'race',
        do: ['hold kv-rollback from c1', 'release kv-resolve-lock-lite from c2'],
        until: "lock('bob') == null",
        highlight: ['client:c2'],
        say: 'c2’s slow requests arrive. They reach bob before c1 does.',
      },
      {
        id: 'torn',
        do: ['release all', 'c2: read ann bob'],
        until: 'op(7).ended',
        expect: ['op(7).sum == 230'],
        highlight: ['client:c2'],
        title: 'The total is 230.',
        say: 'ann has 100, and bob has 130. Half of the transfer happened. c1 reported a failure, yet its card says that B is committed: it shows what a store did. Look around before you name the cause.',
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
              why: 'With async commit, a transaction is committed once all its locks are written. c2 saw them all. c1 had no answer, so it could not know.',
            },
            {
              id: 'split',
              text: 'The store, when it split',
              why: 'Both locks survived the split. It only made c1 regroup its keys, and c1 then forgot that an earlier prewrite was unanswered.',
            },
          ],
          answer: "op(5).status == 'failed' && op(6).sum == 200 ? 'writer' : 'reader'",
          rule: 'With async commit, the locks are the commit. No answer does not mean no.',
        },
        highlight: ['client:c1'],
        title: 'c1 could not know.',
        say: 'Its first prewrite had committed the transfer. When c1 regrouped its keys, it forgot that unanswered request, and undid a committed transaction.',
      },
      {
        id: 'guard',
        title: 'The guard: keep the doubt.',
        say: 'After an unanswered prewrite, the client says “undetermined” and cleans nothing up. That was added in 2020. Six years later, a second report found retries that still lost the doubt.',
      },
    ],
  },
};
