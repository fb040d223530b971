// How three stores get their first leader: timers, a term, votes, and heartbeats. Pre-votes are left to a later lesson.

import { defineScene } from '../../scenes/scene-format.ts';
import { timerHandle } from './timer-handles.ts';

export const elect = defineScene({
  format: 'loom/1',
  id: 'elect',
  title: 'How do three stores agree on a leader?',
  minutes: 3,
  seed: 1,
  cluster: { stores: 3 },
  steer: [{ electionTimeout: { s1: '1200ms', s2: '1600ms', s3: '2s' } }],
  picture: 'election',
  show: ['plain'],
  script: [
    {
      id: 'nobody-leads',
      bind: { $old: "peer('s1').term" },
      expect: ["leader('r1') == null"],
      show: ['plain', 'only-stores'],
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      title: 'Three computers need one leader.',
      say: '[S1](store:s1), [S2](store:s2) and [S3](store:s3) are computers, called stores. Each keeps a copy of the same data. To keep the copies alike, one store must decide the order of all changes. There is no leader yet.',
    },
    {
      id: 'timers',
      until: '600ms',
      expect: ["stores().every(s => peer(s.id).role == 'follower')"],
      highlight: ['mark:timers'],
      title: 'Each store sets a timer.',
      say: 'A store waits to hear from a leader until [its timer](mark:timers) runs out. The lengths are random, so they differ.',
    },
    {
      id: 'runs-out',
      ask: {
        question: 'S1’s timer will run out first. Does that make S1 the leader?',
        options: [
          {
            id: 'at-once',
            text: 'Yes',
            why: '[Being first](mark:first) is not enough: S1 cannot see the other timers. If two ran out together, there would be two leaders. So S1 has to ask the others for their votes.',
          },
          { id: 'not-yet', text: 'No' },
        ],
        answer: "leader('r1') == null ? 'not-yet' : 'at-once'",
        rule: 'The store whose timer runs out first asks for votes.',
      },
      until: "stores().some(s => peer(s.id).role == 'pre-candidate')",
      bind: {
        $first: "stores().find(s => peer(s.id).role == 'pre-candidate').id",
      },
      expect: ["leader('r1') == null", "$first == 's1'"],
      highlight: ['mark:first'],
      title: 'No, it has to ask for votes.',
      say: '[{{$first}}’s timer](mark:first) ran out, so it acts first. But it cannot see the other timers, and another store might be acting too. So it calls an election.',
    },
    {
      id: 'candidate',
      until: "peer($first).role == 'candidate'",
      bind: { $term: 'peer($first).term' },
      expect: ['$term == $old + 1', 'peer($first).vote == $first'],
      highlight: ['term:{{$term}}', 'mark:ballots'],
      title: 'Each election has a number.',
      say: 'That number is called the term. {{$first}} opens [term {{$term}}](term:{{$term}}) as its candidate, and [votes for itself](mark:ballots). Every store has just one vote in each term.',
    },
    {
      id: 'five',
      bind: { $index: "peer('s2').lastIndex" },
      expect: ["peer('s2').term == $old", '$index == $old'],
      show: ['plain', 'store-terms', 'no-ballots'],
      highlight: ['mark:terms'],
      title: 'Why {{$term}}? Counting starts at {{$old}}.',
      say: 'TiKV starts [the terms](mark:terms) at {{$old}}, and likewise its log, the numbered list of changes. The start only has to be above 0. That forces a store that joins later, at 0, to get a full copy first.',
    },
    {
      id: 'vote',
      until: '35ms',
      expect: ["messages().filter(m => m.kind == 'vote').length == 2"],
      highlight: ['mark:requests'],
      title: '{{$first}} asks the other two.',
      say: '[Its requests](mark:requests) are on their way. S2 and S3 still have their votes for term {{$term}}. A store gives its one vote in a term to the first request that reaches it.',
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
            why: 'Then one dead store could stop every election. [Two of three votes](mark:majority) are more than half: a majority. Each store votes once, so no rival can get two as well.',
          },
        ],
        answer:
          "count('raft/vote-received', e => e.node == $first && e.granted && e.term == $term) == 2 ? 'one' : 'two'",
        rule: 'A majority of the votes makes a leader.',
      },
      until: "leader('r1') != null",
      expect: ["leader('r1') == $first", "region('r1').term == $term", "leaders('r1').length == 1"],
      highlight: ['mark:majority', 'mark:ballots'],
      title: 'One more is enough.',
      say: '[Two of three votes](mark:majority) are more than half: a majority. Each store votes once, so no rival can get two as well.',
      try: {
        say: 'Drag the ends of the timers. Can you make S3 the leader?',
        from: 'timers',
        handles: [
          timerHandle('s1', 1200, 2000),
          timerHandle('s2', 1600, 2000),
          timerHandle('s3', 2000, 2000),
        ],
        do: [
          'set-timer s1 {{$s1}}ms s2 {{$s2}}ms s3 {{$s3}}ms',
          "wait until {region('r1').term > $old} within 3s",
          "wait until {leader('r1') != null} within 200ms",
        ],
      },
    },
    {
      id: 'heartbeats',
      until: '1500ms',
      expect: [
        'stores().every(s => peer(s.id).leader == $first)',
        "count('raft/became-candidate') == 1",
      ],
      show: ['plain', 'heartbeats', 'no-ballots'],
      highlight: ['mark:heartbeats'],
      title: 'Heartbeats keep the peace.',
      say: '{{$first}} now sends a steady stream of short messages, called [heartbeats](mark:heartbeats). Each one restarts a timer before it can run out. So S2 and S3 remain followers, and nobody calls another election.',
    },
  ],
});
