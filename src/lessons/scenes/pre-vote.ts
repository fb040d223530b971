// The same store is cut off and comes back, this time with PreVote: no election, no delay.

import { defineScene } from '../../scenes/scene-format.ts';

export const preVote = defineScene({
  format: 'loom/1',
  id: 'pre-vote',
  title: 'How does PreVote keep the peace?',
  minutes: 3,
  seed: 8,
  cluster: { stores: 3 },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'calm',
      until:
        "leader('r1') != null && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $leader: "leader('r1')", $term: "region('r1').term" },
      expect: ["$leader != 's3'"],
      highlight: ['store:{{$leader}}'],
      say: '{{$leader}} is the leader in term {{$term}}. This time PreVote is on, as it is by default in TiKV.',
    },
    {
      id: 'isolated',
      do: ['isolate s3', 'set-timer s3 1200ms'],
      until: "peer('s3').role == 'pre-candidate'",
      within: '5s',
      expect: ["peer('s3').term == $term"],
      highlight: ['store:s3'],
      say: 'S3 is cut off and hears nothing from the leader. It asks whether it could win an election, and stays in term {{$term}} while it asks.',
    },
    {
      id: 'asking',
      do: ['put ann 1'],
      until: "count('raft/became-pre-candidate', e => e.node == 's3') >= 3",
      within: '15s',
      expect: ["peer('s3').term == $term", 'op(1).ok', "leader('r1') == $leader"],
      highlight: ['store:s3'],
      say: 'S3 keeps asking and gets no answer, so its term does not change. Meanwhile ann is written without it.',
    },
    {
      id: 'healed',
      do: ['heal'],
      until: "peer('s3').leader == $leader && peer('s3').applied == region('r1').lastIndex",
      within: '10s',
      expect: ["leader('r1') == $leader", "region('r1').term == $term"],
      highlight: ['store:s3', 'log:s3'],
      say: 'The network heals. {{$leader}} is still in the same term as S3, so S3 simply follows it and gets what it missed.',
    },
    {
      id: 'nothing',
      do: ['put bob 2'],
      until: 'op(2).ended',
      within: '5s',
      expect: ['op(2).ok', "count('raft/became-leader') == 1"],
      highlight: ['client:c1'],
      say: 'There was no election, and c1 never had to wait. PreVote has a second half: a store that has just heard from its leader refuses pre-votes.',
    },
  ],
});
