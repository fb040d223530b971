// The log chapter's opening and closing. The leader confirms a write and dies. The write survives only if it was replicated.

import { STEADY } from '../scenes/accounts.ts';
import { answeredOrLate, definePair } from './pair.ts';

/** A second client does the final read, so that the first keeps showing its confirmed write. */
const CLUSTER = { stores: 3, clients: 2, config: STEADY };

export const LOG = definePair('log', {
  picture: 'answers',
  opening: {
    title: 'Say “done” first, copy later',
    cluster: { ...CLUSTER, mutations: ['raft/commit-quorum'] },
  },
  closing: { title: 'Copy first, then say “done”', cluster: CLUSTER },
  steps: [
    {
      id: 'design',
      do: ['latency s1 s2 200ms', 'latency s1 s3 200ms', 'put ann 100'],
      until: "op(1).ok && leader('r1') == 's1' && quiet()",
      opening: {
        title: 'Why wait for copies?',
        say: 'S1’s links are slow, so we switched off its rule to copy before answering.',
      },
      closing: {
        title: 'This leader waits for a majority.',
        say: 'S1’s links are just as slow, but every rule is on.',
      },
    },
    {
      id: 'written',
      action: { label: 'Write ann = 70', on: 'client:c1' },
      do: ['put ann 70'],
      until: 'op(2).ok',
      bind: { $took: 'round(op(2).at - op(2).started)' },
      opening: {
        expect: ["['s2', 's3'].every(s => peer(s).lastIndex < peer('s1').commit)"],
        title: '“Done,” in just {{$took}} ms.',
        say: 'The copies are still on their way.',
      },
      closing: {
        expect: ["['s2', 's3'].every(s => peer(s).persisted == peer('s1').commit)"],
        title: '“Done,” after {{$took}} ms.',
        say: 'The entry is already in the followers’ logs.',
      },
    },
    {
      id: 'killed',
      action: { label: 'Kill S1', on: 'store:s1' },
      do: ['kill s1', 'discard all from s1', 'set-timer s2 1200ms s3 1900ms'],
      until: "leader('r1') == 's2' && peer('s3').applied == peer('s2').lastIndex",
      opening: { title: 'S2 takes over.', say: 'Anything that S1 was still sending is lost.' },
      closing: { title: 'S2 takes over.', say: 'Anything that S1 was still sending is lost.' },
    },
    {
      id: 'read',
      action: { label: 'Read ann', on: 'client:c2' },
      do: ['c2: get ann'],
      until: answeredOrLate(3),
      bind: { $read: 'op(3).value' },
      opening: {
        expect: ["op(2).ok && $read == '100'"],
        title: 'The confirmed write is gone.',
        say: 'ann is {{$read}} again. Restarting S1 cannot help: S2’s log would overwrite the 70.',
      },
      closing: {
        expect: ["op(2).ok && $read == '70'"],
        title: 'The confirmed write survives.',
        say: 'ann is {{$read}}, as promised. The wait was worth it.',
      },
    },
  ],
});
