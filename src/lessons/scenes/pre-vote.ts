// A lesson on PreVote. A store is cut off and comes back, this time without causing an election or a delay.

import { defineScene } from '../../scenes/scene-format.ts';
import { returnOfS3 } from './timer-handles.ts';

export const preVote = defineScene({
  id: 'pre-vote',
  title: 'How does PreVote keep the peace?',
  minutes: 3,
  seed: 8,
  cluster: { stores: 3 },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'election',
  show: ['store-terms', 'client'],
  script: [
    {
      id: 'calm',
      until:
        "leader('r1') != null && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $leader: "leader('r1')", $term: "region('r1').term" },
      expect: ["$leader != 's3'"],
      show: ['store-terms', 'client', 'no-ballots'],
      highlight: ['mark:terms'],
      title: 'Ask first, then raise the term.',
      say: '{{$leader}} is the leader in [term {{$term}}](mark:terms). TiKV has a safeguard called PreVote: before a store raises its term, it asks the others whether it could win. That trial is a pre-vote.',
    },
    {
      id: 'isolated',
      do: ['isolate s3', 'set-timer s3 1200ms'],
      until: "peer('s3').role == 'pre-candidate'",
      within: '5s',
      expect: ["peer('s3').term == $term"],
      highlight: ['mark:cut'],
      title: 'S3 is cut off, and only asks.',
      say: '[S3’s network is cut](mark:cut), so it hears no heartbeats and its timer runs out. It asks for pre-votes, and stays in term {{$term}} while it asks.',
    },
    {
      id: 'asking',
      do: ['put ann 1'],
      until: "count('raft/became-pre-candidate', e => e.node == 's3') >= 3",
      within: '15s',
      expect: ["peer('s3').term == $term", 'op(1).ok', "leader('r1') == $leader"],
      highlight: ['mark:terms'],
      title: 'No majority, no new term.',
      say: 'S3 keeps asking and gets no answer, so [its term](mark:terms) does not change. Meanwhile [c1](client:c1), a client, writes a value under the key ann, and S3 misses it.',
    },
    {
      id: 'healed',
      do: ['heal'],
      until: "peer('s3').leader == $leader && peer('s3').applied == region('r1').lastIndex",
      within: '10s',
      expect: ["leader('r1') == $leader", "region('r1').term == $term"],
      highlight: ['store:s3'],
      title: 'S3 returns, and simply follows.',
      say: 'The network heals. [S3](store:s3) is still in the leader’s term, so {{$leader}} has no reason to step down. It sends S3 the write that it missed.',
    },
    {
      id: 'nothing',
      do: ['put bob 2'],
      until: 'op(2).ended',
      within: '5s',
      expect: ['op(2).ok', "count('raft/became-leader') == 1"],
      highlight: ['mark:request'],
      title: 'The client notices nothing.',
      say: 'There was no election, so [c1’s write](mark:request) went straight through. S3’s requests were lost while it was cut off. Had one arrived, it would have been ignored: the others still had a working leader.',
      try: {
        say: 'Drag S3’s return to keep it away as long as you can. Does S1 step down then?',
        ...returnOfS3(3500, 5900),
        goal: {
          when: "$away == 5900 && seen('raft/vote-ignored') && leader('r1') == $leader && peer('s3').term == $term",
          say: 'S1 still leads. S3 never raised its term, and the request that got through was ignored.',
        },
      },
    },
  ],
});
