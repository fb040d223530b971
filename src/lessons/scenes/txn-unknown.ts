// A lesson in which the response to a commit is lost. The client cannot know the outcome, but the primary key records it.

import { defineScene } from '../../scenes/scene-format.ts';
import { ACCOUNTS_APART, RACE_IN_BANK } from './race-setup.ts';

const READ_BOTH = ['c2: begin as B', 'c2: get ann', 'c2: get bob'];

export const txnUnknown = defineScene({
  id: 'txn-unknown',
  title: 'What if nobody knows whether it worked?',
  minutes: 4,
  seed: 3,
  ...RACE_IN_BANK,
  show: ['keys'],
  cluster: {
    ...RACE_IN_BANK.cluster,
    // Short timeouts make the client give up quickly, so the student does not have to wait long.
    config: {
      ...RACE_IN_BANK.cluster.config,
      'client.rpc-timeout': 500,
      'client.max-backoff': 1000,
    },
  },
  script: [
    ...ACCOUNTS_APART,
    {
      id: 'committing',
      do: ['hold kv-commit from c1', 'c1: move 30 ann bob'],
      until: "txn('A').phase == 'committing'",
      within: '10s',
      bind: { $home: 'region($left).leader' },
      highlight: ['lock:ann', 'mark:commit'],
      title: 'Only the commit is missing.',
      say: 'c1 moves 30 from ann to bob in transaction A, which has locked both. It asks a store to commit the [primary, ann](lock:ann). Next, the link from that store back to c1 will fail.',
    },
    {
      id: 'silence',
      ask: {
        question: 'The commit arrives, and its answer is lost. What can c1 say?',
        options: [
          {
            id: 'ok',
            text: 'The transfer worked',
            why: 'It did, but c1 [cannot know](mark:unknown) that: a lost commit and a lost answer look the same. So c1 reports “unknown”.',
          },
          {
            id: 'failed',
            text: 'The transfer failed',
            why: 'That would be wrong: ann is committed, and a second transfer would move 30 twice. So c1 reports [“unknown”](mark:unknown).',
          },
          { id: 'undetermined', text: 'The transfer is in doubt' },
        ],
        answer: 'op(5).status',
        rule: 'After a lost answer the outcome is unknown, and a client must not claim more.',
        decidedBy: 'client/outcome-unknown',
      },
      do: ['cut {$home} c1', 'release all'],
      until: 'op(5).ended',
      within: '60s',
      expect: ["op(5).status == 'undetermined'", "versions('ann').at(0).value == '70'"],
      highlight: ['mark:unknown'],
      title: 'It may or may not have worked.',
      say: 'c1 repeats its commit, and every [answer is lost](mark:lost). A lost commit would look the same to c1. So it reports [“unknown”](mark:unknown), and does not start a second transfer.',
    },
    {
      id: 'asks',
      do: ['heal', ...READ_BOTH],
      until: 'op(8).ended',
      within: '15s',
      expect: ["op(7).value == '70'", "op(8).value == '130'"],
      highlight: ['mark:reads'],
      title: 'Only a read can tell.',
      say: 'The cluster knows. c2 [reads 70 and 130](mark:reads), so the transfer went through. A read is the only way to find out.',
      try: {
        say: 'Slide the handle to lose the commit instead. What changes for c2, and what for c1?',
        from: 'silence',
        handles: [
          {
            name: '$lost',
            values: ['commit', 'answer'],
            start: 'answer',
            label: ['The commit is lost', 'The answer is lost'],
            do: ['discard kv-commit from c1', 'link c1 {$home} 30ms loss 100%'],
          },
        ],
        do: [
          'cut {$home} c1',
          'release all',
          'wait until {op(5).ended} within 20s',
          'heal',
          ...READ_BOTH,
          'wait until {op(8).ended}',
        ],
        goal: {
          when: "op(5).status == 'undetermined' && op(7).value == '100' && op(8).value == '100'",
          say: 'c2 finds that no money moved. c1 hears the same silence as before, so it cannot tell the two cases apart.',
        },
      },
    },
  ],
});
