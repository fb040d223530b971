// A lesson on why three stores need one leader, and how timeouts, votes and heartbeats elect it. PreVote comes later.

import { defineScene } from '../../scenes/scene-format.ts';
import { timerHandle } from './timer-handles.ts';

export const elect = defineScene({
  id: 'elect',
  title: 'How do three stores agree on a leader?',
  minutes: 4,
  seed: 1,
  cluster: { stores: 3, clients: 2 },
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
      title: 'Three copies could disagree.',
      say: 'One computer can fail, so three keep the data: the stores [S1](store:s1), [S2](store:s2) and [S3](store:s3). A leader decides on changes, and followers copy them. There is no leader yet.',
      try: {
        say: 'One person sets the account ann to 70, another to 30. Drag the slider until the copies disagree.',
        from: 'nobody-leads',
        handles: [
          {
            name: '$leaders',
            values: [0, 1, 2],
            start: 0,
            label: ['No leader', 'One leader', 'Two leaders'],
          },
        ],
        bind: {
          $s1: '$leaders > 0 ? 1000 : 2000',
          $s2: '$leaders > 1 ? 1000 : 2000',
          $avoided: "$leaders > 1 ? 's1' : 's2'",
        },
        do: [
          'mutate raft/vote-once on',
          'set-timer s1 {{$s1}}ms s2 {{$s2}}ms',
          'wait 1400ms',
          // A write cannot be sent to a specific store, so cut each client's link to the store that it should avoid.
          'cut c1 s2',
          'cut c2 {{$avoided}}',
          'c1: put ann 70',
          'c2: put ann 30',
          'wait until {$leaders == 0 || (op(1).ended && op(2).ended)} within 5s',
          'wait 300ms',
        ],
        goal: {
          when: "leaders('r1').length == 2 && op(1).ok && op(2).ok && op(1).to != op(2).to",
          say: 'Each leader took a different change. We switched off the rule that allows only one leader.',
        },
      },
    },
    {
      id: 'timers',
      until: '600ms',
      expect: ["stores().every(s => peer(s.id).role == 'follower')"],
      highlight: ['mark:timers'],
      title: 'To agree, they need exactly one leader.',
      say: 'To settle who acts first, each store sets [a timer](mark:timers) of random length, and waits.',
    },
    {
      id: 'runs-out',
      ask: {
        question: 'S1’s timer will run out first. Does that make S1 the leader?',
        options: [
          { id: 'at-once', text: 'Yes' },
          { id: 'not-yet', text: 'No' },
        ],
        answer: "leader('r1') == null ? 'not-yet' : 'at-once'",
        rule: 'The store whose timer runs out first asks for votes.',
        decidedBy: 'raft/election-timeout',
      },
      until: "stores().some(s => peer(s.id).role == 'pre-candidate')",
      bind: {
        $first: "stores().find(s => peer(s.id).role == 'pre-candidate').id",
      },
      expect: ["leader('r1') == null", "$first == 's1'"],
      highlight: ['mark:first'],
      title: 'No, it has to ask for votes.',
      say: '{{$first}} sees only [its own timer](mark:first). Without a vote, two timers that ended together would make two leaders.',
    },
    {
      id: 'vote',
      until: "messages().filter(m => m.kind == 'vote').length == 2",
      bind: { $term: 'peer($first).term' },
      expect: ['$term == $old + 1', 'peer($first).vote == $first'],
      highlight: ['term:{{$term}}', 'mark:ballots'],
      title: 'Each store votes once per election.',
      say: 'An election’s number is its term. {{$first}} is the candidate in [term {{$term}}](term:{{$term}}), and [votes for itself](mark:ballots). (TiKV counts from {{$old}}.)',
    },
    {
      id: 'leads',
      ask: {
        question: 'How many more votes does {{$first}} need?',
        options: [
          { id: 'one', text: 'One' },
          {
            id: 'two',
            text: 'Two',
            why: 'If all had to vote, one dead store would stop every election. [Two of three votes](mark:majority) are more than half: a majority. No rival can get two as well.',
          },
        ],
        answer:
          "count('raft/vote-received', e => e.node == $first && e.granted && e.term == $term) == 2 ? 'one' : 'two'",
        rule: 'A majority of the votes makes a leader.',
        decidedBy: 'raft/vote-majority',
      },
      until: "leader('r1') != null",
      expect: ["leader('r1') == $first", "region('r1').term == $term", "leaders('r1').length == 1"],
      highlight: ['mark:majority', 'mark:ballots'],
      title: 'One more is enough.',
      say: '[Two of three votes](mark:majority) are more than half: a majority. No rival can get two as well.',
      try: {
        say: 'Drag the timers’ ends to make S3 the leader.',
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
        goal: {
          when: "leader('r1') == 's3'",
          say: 'S3 leads. No store is special: timing decides.',
        },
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
      say: '{{$first}} keeps sending short messages, called [heartbeats](mark:heartbeats). Each restarts a follower’s timer, so nobody calls another election.',
    },
  ],
});
