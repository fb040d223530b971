// How a Region gets its first leader: waiting, pre-vote, vote, and the first entry.

import { defineScene } from '../../scenes/scene-format.ts';

export const elect = defineScene({
  format: 'loom/1',
  id: 'elect',
  title: 'How do three stores agree on a leader?',
  minutes: 3,
  seed: 1,
  cluster: { stores: 3 },
  steer: [{ electionTimeout: { s1: '1200ms', s2: '1600ms', s3: '2s' } }],
  script: [
    {
      id: 'nobody-leads',
      expect: ["leader('r1') == null"],
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      say: 'Three computers, called stores, each hold a replica: a copy of the same data. They have no leader yet, so nobody can read or write.',
    },
    {
      id: 'silence',
      ask: {
        question: 'No store hears from a leader. Which store acts first?',
        options: [
          { id: 's1', text: 'S1', note: 'It waits 1.2 s' },
          { id: 's2', text: 'S2', note: 'It waits 1.6 s' },
          { id: 's3', text: 'S3', note: 'It waits 2 s' },
        ],
        answer: '$first',
        rule: 'The store whose election timeout runs out first asks for votes.',
      },
      until: "stores().some(s => peer(s.id).role == 'pre-candidate')",
      bind: { $first: "stores().find(s => peer(s.id).role == 'pre-candidate').id" },
      expect: ["leader('r1') == null", "$first == 's1'"],
      highlight: ['store:{{$first}}', 'timer:{{$first}}'],
      title: '{{$first}} is first.',
      say: 'Each store waits a random time to hear from a leader: its election timeout. {{$first}} has the shortest one and heard nothing, so it acts first.',
    },
    {
      id: 'pre-vote',
      until: '25ms',
      bind: { $old: 'peer($first).term' },
      expect: [
        "messages().filter(m => m.kind == 'pre-vote').length == 2",
        "messages().every(m => m.kind != 'vote')",
      ],
      highlight: ['message:pre-vote'],
      say: '{{$first}} first asks whether it could win. This pre-vote leaves its term at {{$old}}, so it cannot disturb a working leader.',
    },
    {
      id: 'candidate',
      until: "peer($first).role == 'candidate'",
      bind: { $term: 'peer($first).term' },
      expect: ['$term == $old + 1', 'peer($first).vote == $first'],
      highlight: ['store:{{$first}}'],
      say: 'It could win, so {{$first}} is now a candidate: it raises its term to {{$term}} and votes for itself.',
    },
    {
      id: 'vote',
      until: '35ms',
      expect: ["messages().filter(m => m.kind == 'vote').length == 2"],
      highlight: ['message:vote'],
      say: '{{$first}} writes its term and its vote to disk before it asks for votes. Otherwise it could vote twice in term {{$term}} after a power cut.',
    },
    {
      id: 'leads',
      ask: {
        question: '{{$first}} has one vote, its own. How many more does it need?',
        options: [
          { id: 'one', text: 'One' },
          {
            id: 'two',
            text: 'Two',
            note: 'Everybody has to agree',
            why: 'Then one dead store could stop every election. Two of three are a majority, and two majorities always share a store.',
          },
        ],
        answer:
          "count('raft/vote-received', e => e.node == $first && e.granted && e.term == $term) == 2 ? 'one' : 'two'",
        rule: 'A majority of the votes makes a leader.',
      },
      until: "leader('r1') != null",
      expect: ["leader('r1') == $first", "region('r1').term == $term", "leaders('r1').length == 1"],
      highlight: ['store:{{$first}}'],
      title: 'One more is enough.',
      say: 'With the first yes it has 2 of 3 votes. {{$first}} is the leader in term {{$term}}, whatever the third store answers.',
    },
    {
      id: 'first-entry',
      until: "region('r1').commit == region('r1').lastIndex",
      bind: { $entry: "region('r1').commit" },
      expect: ["entry($first, 'r1', $entry).term == $term"],
      highlight: ['entry:{{$entry}}'],
      say: 'A new leader writes an empty entry first: it can commit older entries only together with one of its own term. Entry {{$entry}} has reached a majority, so it is committed.',
    },
    {
      id: 'heartbeats',
      until:
        "stores().every(s => peer(s.id).leader == $first) && messages().some(m => m.kind == 'heartbeat')",
      highlight: ['message:heartbeat', 'timer:s2', 'timer:s3'],
      say: 'From now on {{$first}} sends heartbeats. Each one resets the receiver’s election timer, so no other store runs for leader.',
    },
  ],
});
