// A new leader has every committed entry, but does not know which ones they are until it commits one of its own term.

import { defineScene } from '../../scenes/scene-format.ts';

export const newLeaderRead = defineScene({
  format: 'loom/1',
  id: 'new-leader-read',
  title: 'Why does a new leader wait before it serves reads?',
  minutes: 4,
  seed: 5,
  cluster: { stores: 3, config: { 'network.jitter': 0, 'disk.fsync-jitter': 0 } },
  picture: 'reads',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'one',
      do: ['put ann 1'],
      until: "op(1).ended && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      expect: ["leader('r1') == 's1'"],
      title: 'Reads use the data, not the log.',
      say: 'A store applies a log entry to its data only once it knows that the entry is committed. All three stores have applied ann = 1.',
    },
    {
      id: 'two',
      do: ['put ann 2'],
      until: 'op(2).ended',
      within: '5s',
      bind: { $write: "peer('s1').lastIndex" },
      expect: [
        'op(2).ok',
        "['s2', 's3'].every(s => peer(s).persisted == $write && peer(s).commit < $write)",
      ],
      title: 'Only S1 knows that ann = 2 is committed.',
      say: 'c1 has its confirmation. S2 and S3 have entry {{$write}} on disk, and the next heartbeat would tell them that it is committed. But S1 is about to lose power.',
    },
    {
      id: 'elected',
      do: ['kill s1', 'set-timer s2 1300ms s3 1900ms', 'hold MsgAppend from s2'],
      until: "leader('r1') == 's2' && peer('s2').persisted > $write",
      within: '5s',
      bind: { $empty: "peer('s2').lastIndex", $term: "peer('s2').term" },
      expect: ["peer('s2').applied < $write", "entry('s2', 'r1', $empty).type == 'empty'"],
      say: 'S2 is the leader in term {{$term}}. Like every new leader, it appends an empty entry. We hold that entry on its way to S3.',
    },
    {
      id: 'waits',
      ask: {
        question: 'c1 reads ann now. What does S2 answer?',
        options: [
          {
            id: 'old',
            text: 'ann = 1',
            note: 'That is in its data',
            why: 'c1 already has the confirmation of ann = 2, so 1 would be stale. S2 knows that its data may be behind, and rejects the read.',
            world: {
              name: 'S2 answers 1',
              script: [
                {
                  id: 'stale',
                  do: ['mutate M14 on', 'get ann'],
                  until: 'op(3).ended',
                  within: '5s',
                  expect: ["op(3).value == '1'"],
                  title: 'c1 reads a stale value.',
                  say: 'c1 wrote ann = 2, got its confirmation, and now reads 1. S2 really is the leader, but its data is behind.',
                },
              ],
            },
          },
          {
            id: 'new',
            text: 'ann = 2',
            note: 'That is in its log',
            why: 'S2 cannot tell whether entry {{$write}} is committed. If it is not, a later leader could replace it, and c1 would have read a write that never happened.',
          },
          { id: 'later', text: 'Try again later', note: 'It cannot be sure yet' },
        ],
        answer: "!op(3).ended ? 'later' : op(3).value == '1' ? 'old' : 'new'",
        rule: 'A leader serves reads only after it has committed an entry of its own term.',
      },
      do: ['get ann'],
      until: "seen('raftstore/request-refused', e => e.error.type == 'StaleCommand')",
      within: '5s',
      expect: ["peer('s2').commit < $write"],
      title: 'Try again later.',
      say: 'S2 has every committed entry, but does not know which ones they are. 1 might be stale, and 2 might never commit. So it rejects the read, and c1 keeps trying.',
    },
    {
      id: 'committed',
      do: ['release all'],
      until: "peer('s2').applied == $empty",
      within: '5s',
      expect: ["peer('s3').persisted == $empty"],
      title: 'The empty entry settles it.',
      say: 'A leader may count copies only of entries from its own term. S3 now has entry {{$empty}}, so it is committed, and so is everything before it. S2 applies ann = 2.',
    },
    {
      id: 'served',
      until: 'op(3).ended',
      within: '5s',
      expect: ["op(3).value == '2'"],
      title: 'c1 reads ann = 2.',
      say: 'The wait usually takes one round trip. Without the empty entry, reads would have to wait until some client happened to write.',
    },
  ],
});
