// A lesson on disruptive servers. Without PreVote, an isolated store rejoins with a higher term and forces an election
// that it cannot win.

import { defineScene } from '../../scenes/scene-format.ts';
import { returnOfS3 } from './timer-handles.ts';

export const disruptive = defineScene({
  id: 'disruptive',
  title: 'Can a returning store cause trouble?',
  minutes: 5,
  seed: 8,
  cluster: { stores: 3, config: { 'raftstore.prevote': false } },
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
      title: 'All three stores share one term.',
      say: '{{$leader}} is the leader in [term {{$term}}](mark:terms). For this lesson we have switched off one of TiKV’s safeguards. So a store whose timer runs out raises its term at once.',
    },
    {
      id: 'isolated',
      do: ['isolate s3', 'set-timer s3 1200ms'],
      until: "peer('s3').term == $term + 1",
      within: '5s',
      expect: ["leader('r1') == $leader"],
      highlight: ['mark:cut'],
      title: 'S3 is cut off.',
      say: 'S3 is running, but [its network is cut](mark:cut). It hears no heartbeats, so it raises its term and asks for votes. Its requests reach no one.',
    },
    {
      id: 'racing',
      do: ['put ann 1'],
      until: "peer('s3').term >= $term + 3",
      within: '15s',
      bind: { $high: "peer('s3').term" },
      expect: ["leader('r1') == $leader", 'op(1).ok'],
      highlight: ['mark:terms'],
      title: 'S3’s term runs away.',
      say: 'Each failed attempt adds one, and S3 is in [term {{$high}}](mark:terms) by now. The others notice nothing. Meanwhile [c1](client:c1), a client, writes a value under the key ann, and S3 misses it.',
    },
    {
      id: 'healed',
      ask: {
        question: 'S3 comes back, in a higher term. What happens to {{$leader}}?',
        options: [
          { id: 'steps-down', text: 'It steps down' },
          {
            id: 'stays',
            text: 'It stays the leader',
            why: '{{$leader}} is healthy, but a leader must give way to [a higher term](mark:terms). It cannot know why the term is higher. S3’s answer to a heartbeat brought it that term.',
          },
        ],
        answer: "peer($leader).role == 'leader' ? 'stays' : 'steps-down'",
        rule: 'A leader that hears of a higher term steps down.',
        decidedBy: 'raft/higher-term',
      },
      do: ['heal', 'set-timer s1 1500ms s2 1800ms'],
      until: "peer($leader).role != 'leader'",
      within: '10s',
      bind: { $now: 'peer($leader).term' },
      expect: ['$now >= $high', "peer('s3').lastIndex < peer($leader).lastIndex"],
      highlight: ['store:{{$leader}}', 'mark:terms'],
      title: '{{$leader}} steps down.',
      say: 'The network heals. The others [ignore S3’s request for votes](mark:refusals). But S3 also answers a heartbeat (not drawn), and that answer carries [its higher term](mark:terms). So [{{$leader}}](store:{{$leader}}) must step down, although nothing was wrong with it.',
    },
    {
      id: 'voting',
      ask: {
        question: 'S3 brought the highest term. Who will be the next leader?',
        options: [
          {
            id: 'yes',
            text: 'The store that came back',
            why: 'A high term gets attention, not votes. S3 missed a write, so [the others refuse it](mark:refusals). It takes one more election until {{$next}} leads again.',
          },
          { id: 'no', text: 'A store that never left' },
        ],
        answer: "$next == 's3' ? 'yes' : 'no'",
        rule: 'A store never votes for a log that is older than its own.',
        decidedBy: { rule: 'raft/vote-log', holds: false },
      },
      do: ['put bob 2'],
      until: "leader('r1') != null",
      within: '15s',
      bind: { $next: "leader('r1')", $new: "region('r1').term" },
      expect: ['$next == $leader', '$new > $term'],
      highlight: ['mark:refusals'],
      title: '{{$next}} is elected again.',
      say: 'S3 asks first, but it missed a write, so [both others refuse](mark:refusals). It takes one more election until {{$next}} is the leader in term {{$new}}.',
    },
    {
      id: 'after',
      until: 'op(2).ended',
      within: '15s',
      expect: ['op(2).ok'],
      show: ['store-terms', 'client', 'no-ballots'],
      highlight: ['mark:request'],
      title: 'A needless election made the client wait.',
      say: 'No data was in danger, but [c1’s write](mark:request) had to wait for a leader. The safeguard that prevents this is called PreVote, and it has a lesson of its own.',
      try: {
        say: 'Drag S3’s return, so that it causes no election.',
        ...returnOfS3(4400, 5200),
        goal: {
          when: "region('r1').term == $term && op(2).ok",
          say: 'S3 heard a heartbeat before its timer ran out, so it never raised its term.',
        },
      },
    },
  ],
});
