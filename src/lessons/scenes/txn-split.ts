// A Region splits while a transaction commits: the commit is refused, and finds its key in the new Region.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';

export const txnSplit = defineScene({
  format: 'loom/1',
  id: 'txn-split',
  title: 'What if a Region splits in the middle of a commit?',
  minutes: 4,
  seed: 3,
  ...BANK,
  script: [
    TWO_REGIONS,
    SPLIT,
    {
      id: 'locked',
      do: ['hold kv-commit from c1', 'c1: move 30 ann bob'],
      until: "txn('A').phase == 'committing'",
      within: '10s',
      highlight: ['lock:ann', 'txn:A'],
      say: 'Both accounts are locked, and the commit request for ann is on its way. We hold it on the wire.',
    },
    {
      id: 'split',
      do: ['split b --txn'],
      until: 'regions().length == 3 && regions().every(r => r.leader != null)',
      within: '5s',
      bind: { $now: "lock('ann').region" },
      expect: ['$now != null && $now != $left'],
      highlight: ['key:ann'],
      say: 'Meanwhile ann’s Region splits. Her account, with its lock, belongs to Region {{$now}} now. Nothing was copied.',
    },
    {
      id: 'arrives',
      ask: {
        question: 'The commit arrives with the old address. What happens?',
        options: [
          {
            id: 'fails',
            text: 'The transfer fails',
            why: 'The lock is still there, so a wrong address is harmless: the client only has to ask again.',
          },
          { id: 'again', text: 'c1 asks again', note: 'At the new Region' },
        ],
        answer: "txn('A').committed ? 'again' : 'fails'",
        rule: 'A store rejects a request that names an old epoch of its Region, and replies with the current Regions.',
      },
      do: ['release all'],
      until: 'op(5).ended',
      within: '10s',
      expect: ["seen('raftstore/request-refused', e => e.error.type == 'EpochNotMatch')"],
      highlight: ['client:c1', 'key:ann'],
      title: 'c1 asks again.',
      say: 'The store rejects the old address and replies with the new Regions. c1 sends the commit there, and the transfer is committed. bob’s lock is cleaned up later.',
    },
  ],
});
