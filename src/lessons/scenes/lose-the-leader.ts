// A lesson in which the leader dies after a write. The write survives, and the other stores elect a new leader.

import { defineScene } from '../../scenes/scene-format.ts';

export const loseTheLeader = defineScene({
  id: 'lose-the-leader',
  title: 'What happens when the leader fails?',
  minutes: 3,
  seed: 2,
  cluster: { stores: 3 },
  picture: 'cards',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1600ms', s3: '2s' } }],
  script: [
    {
      id: 'written',
      until: "leader('r1') != null && region('r1').commit == region('r1').lastIndex",
      bind: { $leader: "leader('r1')", $term: "region('r1').term" },
      highlight: ['store:{{$leader}}'],
      title: '{{$leader}} is the leader.',
      say: 'A program that uses the stores, like c1, is a client. It asks [the leader](store:{{$leader}}) to write values under names, called keys. Write the first one.',
    },
    {
      id: 'acknowledged',
      action: { label: 'Write ann = 100', on: 'client:c1' },
      do: ['put ann 100'],
      until:
        "op(1).ended && stores().every(s => peer(s.id).applied == region('r1').lastIndex) && quiet()",
      expect: ['op(1).ok', "key('ann').value == '100'"],
      highlight: ['key:ann'],
      title: 'The leader passes the write on.',
      say: 'Each store has saved [ann](key:ann) on its disk. But every read and write goes through {{$leader}}. What if it dies?',
    },
    {
      id: 'killed',
      action: { label: 'Kill {{$leader}}', on: 'store:{{$leader}}' },
      do: ['kill {$leader}', 'set-timer s2 1300ms s3 1900ms'],
      until: '400ms',
      expect: ['!store($leader).up', "leader('r1') == null"],
      highlight: ['store:{{$leader}}'],
      title: 'Silence is the only alarm.',
      say: 'Nothing tells the followers that [{{$leader}}](store:{{$leader}}) is down. Its heartbeats just stop, so their timers run down.',
    },
    {
      id: 'elected',
      ask: {
        question: '{{$leader}} is down. Can the other two go on without it?',
        options: [
          { id: 'yes', text: 'Yes' },
          { id: 'no', text: 'No' },
        ],
        answer: "leader('r1') == null ? 'no' : 'yes'",
        rule: 'Any majority of the stores can elect a leader.',
        decidedBy: 'raft/vote-majority',
      },
      until:
        "leader('r1') != null && peer('s3').applied == region('r1').lastIndex && peer('s3').leader == leader('r1')",
      within: '5s',
      bind: {
        $next: "leader('r1')",
        $new: "region('r1').term",
        $seconds: "round((last('raft/became-leader').t - store($leader).since) / 100) / 10",
      },
      expect: ['$new > $term', "leaders('r1').length == 1", "peer('s3').vote == $next"],
      highlight: ['store:{{$next}}'],
      title: 'Yes, they elect a new leader.',
      say: '[{{$next}}](store:{{$next}}) won with two of three votes: its own and S3’s. Nobody led for {{$seconds}} seconds, mostly spent waiting for a timer. Now try a read.',
    },
    {
      id: 'asked',
      action: { label: 'Read ann', on: 'client:c1' },
      do: ['get ann'],
      until: '40ms',
      expect: ['!op(2).ended', 'op(2).to == $leader'],
      highlight: ['client:c1'],
      title: 'The client asks the dead store.',
      say: 'Nobody has told [c1](client:c1) that {{$leader}} is down.',
    },
    {
      id: 'read',
      ask: {
        question: 'ann was written through {{$leader}}. Can c1 still get it back?',
        options: [
          { id: 'no', text: 'No' },
          { id: 'yes', text: 'Yes' },
        ],
        answer: "op(2).value == '100' ? 'yes' : 'no'",
        rule: 'A finished write outlives its leader.',
      },
      until: 'op(2).ended',
      within: '10s',
      expect: ['op(2).ok', "op(2).value == '100'", 'op(2).to == $next'],
      highlight: ['store:{{$next}}', 'client:c1'],
      title: 'Yes, ann is still 100.',
      say: '[c1](client:c1) tried again, and [{{$next}}](store:{{$next}}) answered from its own copy. But if {{$leader}} comes back, will there be two leaders?',
    },
    {
      id: 'back',
      action: { label: 'Restart {{$leader}}', on: 'store:{{$leader}}' },
      do: ['restart {$leader}'],
      until:
        'peer($leader).leader == $next && peer($leader).applied == peer($next).applied && quiet()',
      within: '15s',
      expect: ["leaders('r1').length == 1", 'peer($leader).term == $new'],
      highlight: ['store:{{$leader}}'],
      title: '{{$leader}} returns as a follower.',
      say: '[{{$leader}}](store:{{$leader}}) won term {{$term}}, but {{$next}} won term {{$new}}, and the newer term counts. Together, these rules are called Raft.',
    },
  ],
});
