// A leader dies while a client writes: acknowledged writes survive, and the other stores elect a new leader.

import { defineScene } from '../../scenes/scene-format.ts';
import { timerHandle } from './timer-handles.ts';

export const loseTheLeader = defineScene({
  format: 'loom/1',
  id: 'lose-the-leader',
  title: 'What happens when the leader fails?',
  minutes: 4,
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
      say: 'These three computers, called stores, keep copies of the same data. They have elected [{{$leader}}](store:{{$leader}}), so every read and write goes through it. TiKV’s rules for this are called Raft.',
    },
    {
      id: 'acknowledged',
      do: ['put ann 100'],
      until: 'op(1).ended',
      expect: ['op(1).ok', "key('ann').value == '100'"],
      highlight: ['client:c1', 'key:ann'],
      title: 'A write is safe on two disks.',
      say: 'A program, the client [c1](client:c1), saves the value 100 under the name [ann](key:ann). The leader confirms this write once a majority of the stores have it on disk.',
    },
    {
      id: 'killed',
      do: ['kill {$leader}', 'set-timer s2 1300ms s3 1900ms', 'get ann'],
      until: '40ms',
      expect: ['!store($leader).up', "leader('r1') == null"],
      highlight: ['store:{{$leader}}'],
      title: 'The leader loses power.',
      say: '[{{$leader}}](store:{{$leader}}) is down. Its memory is gone, but its disk is not. Nothing tells the other stores: the heartbeats just stop.',
    },
    {
      id: 'silence',
      until: "stores().some(s => s.up && peer(s.id).role == 'pre-candidate')",
      within: '5s',
      bind: {
        $next: "stores().find(s => s.up && peer(s.id).role == 'pre-candidate').id",
      },
      expect: ['!op(2).ended'],
      picture: 'election',
      show: ['plain', 'client'],
      highlight: ['mark:first'],
      title: 'Silence is the only alarm.',
      say: 'No heartbeat restarts the timers now, and [{{$next}}’s timer](mark:first) runs out. Meanwhile the client is waiting to read ann.',
    },
    {
      id: 'elected',
      ask: {
        question: '{{$leader}} is down. Can the other two go on without it?',
        options: [
          { id: 'yes', text: 'Yes' },
          {
            id: 'no',
            text: 'No',
            why: 'They elect another leader. That takes [two of three votes](mark:ballots), and they have them. The vote of {{$leader}} is not needed.',
          },
        ],
        answer: "leader('r1') == null ? 'no' : 'yes'",
        rule: 'Any majority of the stores can elect a leader.',
      },
      until: "leader('r1') == $next",
      within: '5s',
      bind: { $new: "region('r1').term" },
      expect: ['$new > $term', "leaders('r1').length == 1"],
      picture: 'election',
      show: ['plain', 'client'],
      highlight: ['mark:ballots'],
      title: 'Yes, they elect a new leader.',
      say: '[Two of three votes](mark:ballots) are a majority, even without {{$leader}}. The vote itself is quick. Most of the time without a leader went into waiting for a timer.',
      try: {
        say: 'Drag the ends of the timers. How soon can there be a leader again?',
        from: 'killed',
        handles: [timerHandle('s2', 1300), timerHandle('s3', 1900)],
        do: [
          'kill {$leader}',
          'set-timer s2 {{$s2}}ms s3 {{$s3}}ms',
          'get ann',
          "wait until {leader('r1') != null} within 6s",
        ],
      },
    },
    {
      id: 'read',
      ask: {
        question: 'ann was written through {{$leader}}. Is it still there?',
        options: [
          {
            id: 'no',
            text: 'No',
            why: '[ann](key:ann) was on two of three disks before c1 heard that it was saved. So losing one store cannot lose it, and [{{$next}}](store:{{$next}}) has it.',
          },
          { id: 'yes', text: 'Yes' },
        ],
        answer: "op(2).value == '100' ? 'yes' : 'no'",
        rule: 'A confirmed write is on a majority of disks, and every new leader has it.',
      },
      until: 'op(2).ended',
      within: '10s',
      expect: ['op(2).ok', "op(2).value == '100'", 'op(2).to == $next'],
      highlight: ['store:{{$next}}', 'key:ann'],
      title: 'Yes, ann is still 100.',
      say: 'The client reads [ann](key:ann) from [{{$next}}](store:{{$next}}). Two of three stores had it, and two of three voted. So at least one voter had it, and would have refused a candidate without it.',
    },
    {
      id: 'back',
      do: ['put bob 7', 'restart {$leader}'],
      until:
        "op(3).ended && peer($leader).leader == $next && peer($leader).applied == peer($next).applied && region('r1').commit == peer($leader).commit",
      within: '15s',
      expect: ["leaders('r1').length == 1", 'peer($leader).term == $new'],
      highlight: ['store:{{$leader}}', 'key:bob'],
      title: '{{$leader}} returns as a follower.',
      say: '[{{$leader}}](store:{{$leader}}) restarts with what is on its disk. It learns that {{$next}} leads a newer term, and follows. {{$next}} sends it the newest write, [bob = 7](key:bob).',
    },
  ],
});
