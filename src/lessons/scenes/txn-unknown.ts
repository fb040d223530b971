// The answer to a commit is lost: the client cannot know the outcome, and the primary can.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';

export const txnUnknown = defineScene({
  format: 'loom/1',
  id: 'txn-unknown',
  title: 'What if nobody knows whether it worked?',
  minutes: 4,
  seed: 3,
  ...BANK,
  cluster: {
    ...BANK.cluster,
    // It gives up soon, so nobody has to wait for it.
    config: { ...BANK.cluster.config, 'client.rpc-timeout': 500, 'client.max-backoff': 1000 },
  },
  script: [
    TWO_REGIONS,
    SPLIT,
    {
      id: 'committing',
      do: ['hold kv-commit from c1', 'c1: move 30 ann bob'],
      until: "txn('A').phase == 'committing'",
      within: '10s',
      bind: { $home: 'region($left).leader' },
      highlight: ['client:c1', 'store:{{$home}}'],
      say: 'Both accounts are locked, and c1 asks {{$home}} to commit ann. Next, the link from {{$home}} back to c1 will fail.',
    },
    {
      id: 'silence',
      ask: {
        question: 'The commit arrives, and its answer is lost. What can c1 say?',
        options: [
          {
            id: 'ok',
            text: 'It worked',
            why: 'It did, but c1 cannot know that: a lost commit and a lost answer look the same.',
          },
          {
            id: 'failed',
            text: 'It failed',
            why: 'That would be wrong: ann is committed. If c1 tried again, it would move 30 twice.',
          },
          { id: 'undetermined', text: 'It may or may not have worked' },
        ],
        answer: 'op(5).status',
        rule: 'After a lost answer the outcome is unknown, and a client must not claim more.',
      },
      do: ['cut {$home} c1', 'release all'],
      until: 'op(5).ended',
      within: '60s',
      expect: ["op(5).status == 'undetermined'", "versions('ann').at(0).value == '70'"],
      highlight: ['client:c1', 'key:ann'],
      title: 'It does not know.',
      say: 'A lost commit and a lost answer look the same from here. So c1 reports “unknown”, and does not simply try again.',
    },
    {
      id: 'asks',
      do: ['heal', 'c2: begin as B', 'c2: get ann', 'c2: get bob'],
      until: 'op(8).ended',
      within: '15s',
      expect: ["op(7).value == '70'", "op(8).value == '130'"],
      highlight: ['client:c2', 'key:ann'],
      say: 'But the cluster knows. c2 reads ann and finds 70: the transfer went through. A read is the only way to find out.',
    },
  ],
});
