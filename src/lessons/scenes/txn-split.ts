// A lesson in which a Region splits during a commit. The store rejects the commit, and the client retries in the new Region.

import { defineScene } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';
import { delayHandle } from './timer-handles.ts';

export const txnSplit = defineScene({
  id: 'txn-split',
  title: 'What if a Region splits in the middle of a commit?',
  minutes: 4,
  seed: 3,
  ...BANK,
  picture: 'merge',
  script: [
    {
      ...TWO_REGIONS,
      // Have c2 create the accounts, so that c1 does not cache the Region before the first split.
      do: (TWO_REGIONS.do ?? []).map((line) => `c2: ${line}`),
      highlight: ['key:ann', 'key:bob'],
      title: 'Two accounts start in one Region.',
      say: '[ann](key:ann) and [bob](key:bob) have 100 each. The total is 200, and no transfer may change it.',
    },
    {
      ...SPLIT,
      bind: { ...SPLIT.bind, $began: 'now' },
      highlight: ['region:r{{$left}}'],
      title: 'A split gives ann a new Region.',
      say: 'ann is in [Region {{$left}}](region:r{{$left}}) now, and bob stays in Region 1. So a transfer must lock both accounts first, and then commit.',
    },
    {
      id: 'locked',
      do: ['hold kv-commit from c1', 'c1: move 30 ann bob'],
      until: "txn('A').phase == 'committing'",
      within: '10s',
      highlight: ['lock:ann', 'lock:bob'],
      title: 'Both accounts are locked.',
      say: 'c1 moves 30 from ann to bob. It has locked [ann](lock:ann) and [bob](lock:bob), and sent the commit for ann. We hold that request on the wire.',
    },
    {
      id: 'split',
      do: ['split b --txn'],
      until: 'regions().length == 3 && regions().every(r => r.leader != null)',
      within: '5s',
      bind: { $now: "lock('ann').region" },
      expect: ['$now != null && $now != $left'],
      highlight: ['lock:ann'],
      title: 'The lock stays with its key.',
      say: 'Meanwhile ann’s Region splits. Her account and [its lock](lock:ann) belong to Region {{$now}} now. Nothing was copied.',
    },
    {
      id: 'arrives',
      ask: {
        question: 'The commit arrives with the old address. What happens?',
        options: [
          {
            id: 'fails',
            text: 'c1 gives up the transfer',
            why: 'The lock is still there, so a wrong address is harmless. After the [rejection](mark:rejection), the client only has to ask again.',
          },
          { id: 'again', text: 'c1 sends the commit again' },
        ],
        answer: "txn('A').committed ? 'again' : 'fails'",
        rule: 'A store rejects a request that names an old epoch of its Region, and replies with the current Regions.',
        decidedBy: { rule: 'raftstore/epoch-current', holds: false },
      },
      do: ['release all'],
      until: 'op(5).ended',
      within: '10s',
      expect: ["seen('raftstore/request-refused', e => e.error.type == 'EpochNotMatch')"],
      highlight: ['mark:rejection'],
      title: 'c1 asks again.',
      say: 'The store [rejects](mark:rejection) the old address and replies with the new Regions. c1 sends the commit there, and the transfer is committed. bob’s lock is cleaned up later.',
      try: {
        say: 'Drag the split to the left, until it hits the locking instead of the commit. Does the transfer fail?',
        from: 'locked',
        handles: [delayHandle('split:b', 'Split at b', { max: 600, step: 50, start: 550 })],
        do: [
          'hold kv-commit from c1',
          'c1: move 30 ann bob',
          'wait {{$late}}ms',
          'split b --txn',
          'wait until {now >= $began + 860} within 1s',
          'release all',
          'wait until {op(5).ended} within 3s',
        ],
        goal: {
          when: "op(5).ok && seen('raftstore/request-refused', e => e.error.type == 'EpochNotMatch' && e.t > last('client/txn-prewriting').t && e.t < last('client/txn-committing').t)",
          say: 'The transfer still commits. Whichever request meets the split, c1 corrects its map and sends it again.',
        },
      },
    },
  ],
});
