// A challenge in which a confirmed write is lost, and the student must work out which rule the stores broke.

import { defineScene } from '../../scenes/scene-format.ts';

export const caseLostWrite = defineScene({
  id: 'case-lost-write',
  title: 'The case of the missing write',
  minutes: 6,
  seed: 4,
  cluster: { stores: 3, mutations: ['M06'] },
  picture: 'cards',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'before',
      do: ['put ann 100'],
      until: "leader('r1') == 's1' && op(1).ended && quiet()",
      within: '10s',
      say: 'This looks like an ordinary cluster, but its stores are breaking one of the rules. Watch closely.',
    },
    {
      id: 'confirmed',
      do: ['disk s2 slow 2s', 'kill s3', 'put joe 30'],
      until: 'op(2).ended',
      within: '10s',
      bind: { $joe: "peer('s1').lastIndex" },
      expect: ['op(2).ok'],
      highlight: ['store:s1', 'store:s2'],
      say: 'S3 is down, and S2’s disk is very slow today. c1 writes joe and gets a confirmation at once.',
    },
    {
      id: 'dark',
      do: ['destroy s1', 'kill s2', 'disk s2 ok'],
      until: '100ms',
      highlight: ['key:joe'],
      say: 'A moment later the power fails everywhere, and S1’s disk is destroyed. There is no trace of joe, and even ann may be lost.',
    },
    {
      id: 'who',
      ask: {
        question: 'Even after S2 and S3 restart, joe is gone. Which rule did they break?',
        options: [
          {
            id: 'vote',
            text: 'Never vote for an older log',
            why: 'Neither S2 nor S3 had joe on its disk, so no log was older than the other. The mistake came earlier.',
          },
          {
            id: 'majority',
            text: 'Confirm only what a majority has',
            why: 'S1 and S2 did have joe, and they are a majority. But S2 had it only in memory.',
          },
          { id: 'disk', text: 'Write to disk before you answer' },
        ],
        answer:
          "entry('s2', 'r1', $joe) == null || entry('s2', 'r1', $joe).key != 'joe' ? 'disk' : 'vote'",
        rule: 'A store acknowledges an entry only once it is on its disk.',
        decidedBy: 'raft/persist-before-send',
      },
      do: ['restart s2', 'restart s3', 'get joe'],
      until: 'op(3).ended',
      within: '20s',
      expect: ['op(3).value == null', "entry('s2', 'r1', $joe - 1).key != 'ann'"],
      title: 'S2 answered too early.',
      say: 'S2 said “I have it” after a few milliseconds, but its disk needed two seconds. So joe was safe on one disk only, and that one is gone. ann was lost in the same way.',
    },
  ],
});
