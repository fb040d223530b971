// A lesson on split votes. Three stores campaign at the same moment, and none wins until random timeouts break the tie.

import { defineScene } from '../../scenes/scene-format.ts';
import { timerHandle } from './timer-handles.ts';

export const splitVote = defineScene({
  id: 'split-vote',
  title: 'What if nobody wins the vote?',
  minutes: 3,
  seed: 3,
  cluster: { stores: 3, config: { 'raftstore.prevote': false } },
  steer: [{ electionTimeout: { s1: '1500ms', s2: '1500ms', s3: '1500ms' } }],
  picture: 'election',
  script: [
    {
      id: 'aligned',
      until: '300ms',
      expect: ["leader('r1') == null"],
      highlight: ['mark:timers'],
      title: 'All three timers are the same.',
      say: 'There is no leader, and [all three timers](mark:timers) have the same length. That is rare in practice, so we set them that way.',
    },
    {
      id: 'all-ask',
      until: "region('r1').candidates.length == 3",
      within: '5s',
      bind: { $term: "region('r1').term" },
      expect: ['stores().every(s => peer(s.id).vote == s.id)'],
      highlight: ['mark:ballots'],
      title: 'Each store votes for itself.',
      say: 'The timers run out together. Each store opens term {{$term}} and [votes for itself](mark:ballots). A store has only one vote in each term.',
    },
    {
      id: 'requests',
      until: '22ms',
      expect: ["messages().filter(m => m.kind == 'vote').length == 6"],
      highlight: ['mark:requests'],
      title: 'Six requests cross.',
      say: 'Each store asks the other two. All [six requests](mark:requests) are on their way to a store that has already voted.',
    },
    {
      id: 'refused',
      until: "messages().filter(m => m.kind == 'vote-answer').length >= 5",
      within: '1s',
      expect: ["count('raft/voted', e => e.granted && e.term == $term) == 0"],
      highlight: ['mark:ballots'],
      title: 'The requests arrive.',
      say: 'A store that still has [its vote](mark:ballots) for the term gives it to the first request that reaches it.',
    },
    {
      id: 'no-winner',
      ask: {
        question: 'Each store has voted for itself. Who becomes the leader?',
        options: [
          {
            id: 'all',
            text: 'All three',
            why: 'A leader needs [two of three votes](mark:majority). With one vote each, there is none in this term.',
          },
          { id: 'nobody', text: 'Nobody' },
          {
            id: 's3',
            text: 'The highest-numbered one',
            why: 'Only votes count, not store numbers. With one vote each, nobody reaches [a majority](mark:majority) in this term.',
          },
        ],
        answer: "leader('r1') == null ? 'nobody' : leaders('r1').length > 1 ? 'all' : 's3'",
        rule: 'A store has one vote in each term.',
        decidedBy: { rule: 'raft/vote-once', holds: false },
      },
      until: '150ms',
      expect: [
        "leader('r1') == null",
        "count('raft/vote-received', e => e.granted && e.term == $term) == 3",
      ],
      highlight: ['mark:majority', 'mark:refusals'],
      title: 'Nobody.',
      say: 'Every request [is refused](mark:refusals), because no store can take its vote back. Each store has one vote and [needs two](mark:majority). Term {{$term}} will never have a leader.',
    },
    {
      id: 'chance',
      do: ['set-timer s2 1000ms s1 1500ms s3 1900ms'],
      until: '400ms',
      expect: ['stores().every(s => peer(s.id).term == $term)'],
      highlight: ['term:{{$term}}'],
      title: 'The stores start over.',
      say: '[Term {{$term}}](term:{{$term}}) is spent, so they wait. In the next term, each could vote for itself once more.',
    },
    {
      id: 'elected',
      ask: {
        question: 'What keeps this from going on forever?',
        options: [
          { id: 'chance', text: 'Chance breaks the tie' },
          {
            id: 'never',
            text: 'A person has to step in',
            why: 'Each store draws a new random timeout. Sooner or later [one is clearly first](mark:first), and the others still have their votes to give.',
          },
        ],
        answer: "leader('r1') == null ? 'never' : 'chance'",
        rule: 'Election timeouts are random, so stores rarely ask at the same moment twice.',
        decidedBy: 'raft/election-timeout',
      },
      until: "leader('r1') != null",
      within: '5s',
      bind: { $leader: "leader('r1')" },
      expect: ["region('r1').term == $term + 1", "leaders('r1').length == 1"],
      highlight: ['mark:first'],
      title: 'Chance breaks the tie.',
      say: 'After the tie, each store drew a new random timeout. [{{$leader}} was first](mark:first), and a store gives its one vote to the first request that reaches it.',
      try: {
        say: 'Drag the three timers to cause another tie.',
        from: 'chance',
        handles: [timerHandle('s1', 1500), timerHandle('s2', 1000), timerHandle('s3', 1900)],
        do: [
          'set-timer s2 {{$s2}}ms s1 {{$s1}}ms s3 {{$s3}}ms',
          "wait until {region('r1').term > $term} within 3s",
          "wait until {leader('r1') != null} within 200ms",
        ],
        goal: {
          when: "leader('r1') == null && count('raft/became-candidate', e => e.term > $term) == 3",
          say: 'Another tie. All three timers had to run out at almost the same moment, which random timeouts make rare.',
        },
      },
    },
  ],
});
