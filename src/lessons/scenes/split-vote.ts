// Three stores ask for votes at the same moment: no store wins, nothing breaks, and random timeouts end it.

import { defineScene } from '../../scenes/scene-format.ts';

export const splitVote = defineScene({
  format: 'loom/1',
  id: 'split-vote',
  title: 'What if nobody wins the vote?',
  minutes: 3,
  seed: 3,
  cluster: { stores: 3, config: { 'raftstore.prevote': false } },
  steer: [{ electionTimeout: { s1: '1500ms', s2: '1500ms', s3: '1500ms' } }],
  script: [
    {
      id: 'aligned',
      until: '300ms',
      expect: ["leader('r1') == null"],
      highlight: ['timer:s1', 'timer:s2', 'timer:s3'],
      say: 'There is no leader, and all three stores have the same timeout. That is rare in practice; here we set the timers that way.',
    },
    {
      id: 'all-ask',
      until: "region('r1').candidates.length == 3",
      within: '5s',
      bind: { $term: "region('r1').term" },
      expect: ['stores().every(s => peer(s.id).vote == s.id)'],
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      say: 'All three ask for votes at once. Each raises its term to {{$term}} and votes for itself. A store has only one vote per term.',
    },
    {
      id: 'requests',
      until: '22ms',
      expect: ["messages().filter(m => m.kind == 'vote').length == 6"],
      highlight: ['message:vote'],
      say: 'Six vote requests cross. Each one reaches a store that has already voted for itself in this term.',
    },
    {
      id: 'refused',
      until: "messages().filter(m => m.kind == 'vote-answer').length >= 5",
      within: '1s',
      expect: ["count('raft/voted', e => e.granted && e.term == $term) == 0"],
      highlight: ['message:vote-answer'],
      say: 'So every answer is no.',
    },
    {
      id: 'no-winner',
      ask: {
        question: 'Each store has voted for itself. Who becomes the leader?',
        options: [
          { id: 'nobody', text: 'Nobody' },
          {
            id: 'all',
            text: 'All three',
            note: 'Each has a vote',
            why: 'A leader needs two of three votes. With one vote each, there is none in this term.',
          },
          {
            id: 's3',
            text: 'S3',
            note: 'It has the highest number',
            why: 'Only votes count, not store numbers. With one vote each, there is no leader in this term.',
          },
        ],
        answer: "leader('r1') == null ? 'nobody' : leaders('r1').length > 1 ? 'all' : 's3'",
        rule: 'A store has one vote in each term.',
      },
      until: '150ms',
      expect: [
        "leader('r1') == null",
        "count('raft/vote-received', e => e.granted && e.term == $term) == 3",
      ],
      title: 'Nobody.',
      say: 'Each store has one vote of three and needs two. Term {{$term}} will never have a leader. That costs time, but no data.',
    },
    {
      id: 'chance',
      do: ['set-timer s2 1000ms s1 1500ms s3 1900ms'],
      until: "peer('s2').term > $term",
      within: '5s',
      bind: { $next: "peer('s2').term" },
      expect: ["['s1', 's3'].every(s => peer(s).term == $term)"],
      highlight: ['timer:s2', 'store:s2'],
      say: 'The stores wait and try again, and the next attempt is term {{$next}}. Each of them could vote for itself once more.',
    },
    {
      id: 'elected',
      ask: {
        question: 'What keeps this from going on forever?',
        options: [
          { id: 'chance', text: 'Chance', note: 'Their next timeouts differ' },
          {
            id: 'never',
            text: 'Nothing',
            note: 'A person has to step in',
            why: 'Each store draws a new random timeout. Sooner or later one of them is clearly first.',
          },
        ],
        answer: "leader('r1') == null ? 'never' : 'chance'",
        rule: 'Election timeouts are random, so stores rarely ask at the same moment twice.',
      },
      until: "leader('r1') != null",
      within: '5s',
      bind: { $leader: "leader('r1')" },
      expect: ["region('r1').term == $next", "leaders('r1').length == 1"],
      highlight: ['store:{{$leader}}'],
      title: 'Chance does.',
      say: 'Each store drew a new random timeout. {{$leader}} asked while the others were still waiting, and is the leader in term {{$next}}.',
    },
  ],
});
