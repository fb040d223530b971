// The majorities chapter's opening and closing. The leader is cut off with one client, and if it continues without a
// majority, a key ends up with two values.

import { STEADY } from '../scenes/accounts.ts';
import { answeredOrLate, definePair } from './pair.ts';

const CLUSTER = { stores: 3, clients: 2, config: STEADY };

export const MAJORITIES = definePair('majorities', {
  picture: 'answers',
  opening: {
    title: 'A leader goes on without a majority',
    cluster: {
      ...CLUSTER,
      config: { ...STEADY, 'raftstore.check-quorum': false },
      mutations: ['raft/commit-quorum', 'raft/read-index-quorum'],
    },
  },
  closing: { title: 'Only a majority goes on', cluster: CLUSTER },
  steps: [
    {
      id: 'design',
      do: ['put ann 100'],
      until: "op(1).ok && leader('r1') == 's1' && quiet()",
      opening: {
        title: 'This leader never gives up.',
        say: 'We switched off S1’s need for a majority.',
      },
      closing: {
        title: 'This leader needs a majority.',
        say: 'Nothing is switched off.',
      },
    },
    {
      id: 'cut',
      action: { label: 'Cut S1 and c1 off from the rest', on: 'store:s1' },
      do: ['partition s1,c1|s2,s3,c2,pd1', 'set-timer s2 1200ms s3 1900ms'],
      opening: {
        until: "leaders('r1').length == 2 && peer('s3').applied > peer('s1').applied",
        title: 'Now there are two leaders.',
        say: 'No message crosses the cut, so the others elected S2.',
      },
      closing: {
        until: "leaders('r1').join() == 's2' && peer('s3').applied > peer('s1').applied",
        title: 'S1 steps down.',
        say: 'No message crosses the cut, so the others elected S2.',
      },
    },
    {
      id: 'written',
      action: { label: 'Write on both sides', on: 'client:c1' },
      do: ['c1: put ann 70', 'c2: put ann 50'],
      until: "op(3).ok && peer('s3').applied == peer('s2').lastIndex",
      opening: {
        expect: ['op(2).ok'],
        title: 'Both say “done.”',
        say: 'c1 wrote 70, and c2 wrote 50.',
      },
      closing: {
        expect: ['!op(2).ended'],
        title: 'Only S2 says “done.”',
        say: 'c2 wrote 50. c1’s 70 has to wait.',
      },
    },
    {
      id: 'read',
      action: { label: 'Read on both sides', on: 'client:c2' },
      do: ['c1: get ann', 'c2: get ann'],
      until: `${answeredOrLate(4)} && ${answeredOrLate(5)}`,
      bind: { $alone: 'op(4).value', $most: 'op(5).value' },
      opening: {
        expect: ["$alone == '70' && $most == '50'"],
        title: 'ann has two values.',
        say: 'Is it {{$alone}} or {{$most}}? That depends on who asks.',
      },
      closing: {
        expect: ["!op(2).ok && !op(4).ended && $most == '50'"],
        title: 'Nobody reads a wrong value.',
        say: 'c2 reads {{$most}}. Alone, S1 will not answer from its old copy.',
      },
    },
  ],
});
