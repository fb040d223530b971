// Without PreVote, a store that was cut off comes back with a higher term: it cannot win, but it forces an election.

import { defineScene } from '../../scenes/scene-format.ts';

export const disruptive = defineScene({
  format: 'loom/1',
  id: 'disruptive',
  title: 'Can a returning store cause trouble?',
  minutes: 5,
  seed: 8,
  cluster: { stores: 3, config: { 'raftstore.prevote': false } },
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
      say: '{{$leader}} is the leader in term {{$term}}. PreVote is off in this scene: a store whose election timer runs out raises its term at once.',
    },
    {
      id: 'isolated',
      do: ['isolate s3', 'set-timer s3 1200ms'],
      until: "peer('s3').term == $term + 1",
      within: '5s',
      expect: ["leader('r1') == $leader"],
      highlight: ['store:s3', 'timer:s3'],
      say: 'S3 is cut off. It hears nothing from the leader, so it raises its term and asks for votes. Its requests reach no one.',
    },
    {
      id: 'racing',
      do: ['put ann 1'],
      until: "peer('s3').term >= $term + 3",
      within: '15s',
      bind: { $high: "peer('s3').term" },
      expect: ["leader('r1') == $leader", 'op(1).ok'],
      highlight: ['store:s3'],
      say: 'S3 tries again and again, and is in term {{$high}} by now. The others notice nothing, and ann is written without it.',
    },
    {
      id: 'healed',
      ask: {
        question: 'S3 comes back, in a higher term. What happens to {{$leader}}?',
        options: [
          { id: 'steps-down', text: 'It steps down', note: 'Its term is too old' },
          {
            id: 'stays',
            text: 'It stays the leader',
            note: 'Nothing is wrong with it',
            why: '{{$leader}} is healthy, but a leader must give way to a higher term. It cannot know why the term is higher.',
          },
        ],
        answer: "peer($leader).role == 'leader' ? 'stays' : 'steps-down'",
        rule: 'A leader that hears of a higher term steps down.',
      },
      do: ['heal', 'set-timer s1 1500ms s2 1800ms'],
      until: "peer($leader).role != 'leader'",
      within: '10s',
      bind: { $now: 'peer($leader).term' },
      expect: ['$now >= $high', "peer('s3').lastIndex < peer($leader).lastIndex"],
      highlight: ['store:{{$leader}}', 'store:s3'],
      title: '{{$leader}} steps down.',
      say: 'The network heals. {{$leader}} learns of a term higher than its own, so it must step down, although nothing was wrong with it.',
    },
    {
      id: 'voting',
      ask: {
        question: 'S3 has the highest term. Will it be the leader?',
        options: [
          {
            id: 'yes',
            text: 'Yes',
            note: 'The highest term wins',
            why: 'A high term gets attention, not votes. S3 lacks the newest entries, so the others refuse it.',
          },
          { id: 'no', text: 'No', note: 'Its log is too old' },
        ],
        answer: "$next == 's3' ? 'yes' : 'no'",
        rule: 'A store never votes for a log that is older than its own.',
      },
      do: ['put bob 2'],
      until: "leader('r1') != null",
      within: '15s',
      bind: { $next: "leader('r1')", $new: "region('r1').term" },
      expect: ["$next != 's3'", '$new > $term'],
      highlight: ['store:{{$next}}'],
      title: 'No, {{$next}} is.',
      say: 'S3 cannot win, because its log lacks the newest entries. The others vote until {{$next}} is the leader in term {{$new}}.',
    },
    {
      id: 'after',
      until: 'op(2).ended',
      within: '15s',
      expect: ['op(2).ok'],
      highlight: ['client:c1'],
      say: 'No data was in danger, but clients had to wait for no good reason. PreVote prevents that: a store raises its term only after a majority says it could win.',
    },
  ],
});
