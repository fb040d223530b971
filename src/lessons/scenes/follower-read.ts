// A lesson on follower reads. The follower asks the leader for a read index, and waits until it has applied that entry.

import { defineScene } from '../../scenes/scene-format.ts';

const READ_FROM_S3 = 'get ann --path replica --store s3';

export const followerRead = defineScene({
  id: 'follower-read',
  title: 'Can a follower serve a read?',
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
      highlight: ['store:s1'],
      title: 'Three copies, but one store does the reading.',
      say: 'All three stores have ann = 1. By default only the leader, [S1](store:s1), serves reads. A client can ask a follower instead, to take load off the leader.',
    },
    {
      id: 'behind',
      do: ['hold MsgAppend from s1 to s3', 'put ann 2'],
      until: "op(2).ended && peer('s2').applied == peer('s1').applied",
      within: '5s',
      bind: { $write: "peer('s1').commit", $has: "peer('s3').applied" },
      expect: ['op(2).ok', "peer('s3').lastIndex < $write"],
      highlight: ['entry:s3/{{$write}}'],
      title: 'S3 falls behind.',
      say: 'c1 wrote ann = 2, and S1 and S2 committed it. We hold [the entry](entry:s3/{{$write}}) on its way to S3.',
    },
    {
      id: 'asks',
      ask: {
        question: 'c1 reads ann from S3. What does S3 do first?',
        options: [
          {
            id: 'answers',
            text: 'It answers 1',
            note: 'That is in its data',
            why: 'c1 already has the confirmation of ann = 2, so 1 would be stale. S3 cannot tell by itself that it is behind, so it asks the leader for a [read index](mark:read-index).',
          },
          { id: 'asks', text: 'It asks the leader', note: 'It may be behind' },
          {
            id: 'rejects',
            text: 'It rejects the read',
            note: 'It is not the leader',
            why: 'It would reject an ordinary read, but c1 marked this one as a follower read. S3 may serve it, once the leader has given it a [read index](mark:read-index).',
          },
        ],
        answer: "op(3).ended ? 'answers' : op(3).attempts > 1 ? 'rejects' : 'asks'",
        rule: 'The read index covers every write that was confirmed before the read began.',
      },
      do: [READ_FROM_S3],
      until: "messages().some(m => m.kind == 'read-index-answer' && m.to == 's3')",
      within: '2s',
      highlight: ['mark:read-index'],
      title: 'It asks the leader for a read index.',
      say: 'S3 cannot tell by itself whether it is behind. S1 makes sure that it still leads, then answers with its commit index, {{$write}}. This number is the [read index](mark:read-index). S1 sends no data.',
    },
    {
      id: 'waits',
      ask: {
        question:
          'The read index is {{$write}}, but S3 has applied only up to {{$has}}. What does it do?',
        options: [
          { id: 'waits', text: 'It holds the read', note: 'Entry {{$write}} may yet arrive' },
          {
            id: 'forwards',
            text: 'It forwards the read',
            note: 'S1 has the value',
            why: 'Then the leader would do the reading after all. [The missing entry](entry:s3/{{$write}}) is on its way anyway, so S3 waits for it and reads its own data.',
          },
          {
            id: 'answers',
            text: 'It answers 1',
            note: 'Entry {{$write}} may be another key',
            why: 'It may be, but S3 cannot know that before [the entry](entry:s3/{{$write}}) arrives. Here the entry changes ann, so 1 would be stale.',
          },
        ],
        answer: "op(3).ended ? 'answers' : op(3).to == 's3' ? 'waits' : 'forwards'",
        rule: 'A replica serves a read only after it has applied its log up to the read index.',
        decidedBy: 'raftstore/read-applied',
      },
      until: '300ms',
      expect: ["peer('s3').applied == $has"],
      highlight: ['entry:s3/{{$write}}', 'mark:read'],
      title: 'It waits.',
      say: 'Any entry up to [{{$write}}](entry:s3/{{$write}}) might change ann. So [the read](mark:read) stays in a queue on S3 until its data has caught up.',
    },
    {
      id: 'served',
      do: ['release all'],
      until: 'op(3).ended',
      within: '5s',
      expect: ["op(3).value == '2'", "last('raftstore/read-served').node == 's3'"],
      highlight: ['entry:s3/{{$write}}'],
      title: 'S3 answers ann = 2.',
      say: '[Entry {{$write}}](entry:s3/{{$write}}) is applied. A follower read is never stale, but costs a round trip to the leader, plus the follower’s lag. To save that trip, see “Can a read stay close to home?”',
    },
  ],
});
