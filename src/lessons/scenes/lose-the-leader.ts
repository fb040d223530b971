// A leader dies while a client writes: acknowledged writes survive, and the other stores elect a new leader.

import { defineScene } from '../../scenes/scene-format.ts';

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
      say: 'Here are three empty computers. TiKV calls them stores, and keeps them in agreement with the Raft protocol. {{$leader}} is the leader: every read and write goes through it.',
    },
    {
      id: 'acknowledged',
      do: ['put ann 100'],
      until: 'op(1).ended',
      bind: { $entry: "region('r1').commit" },
      expect: ['op(1).ok', "key('ann').value == '100'"],
      highlight: ['client:c1', 'entry:{{$entry}}'],
      say: 'A client writes ann = 100. The write is on a majority of disks, so the leader confirms it. From now on the cluster must not lose it.',
    },
    {
      id: 'killed',
      do: ['kill {$leader}', 'set-timer s2 1300ms s3 1900ms', 'get ann'],
      until: '40ms',
      expect: ['!store($leader).up', "leader('r1') == null"],
      highlight: ['store:{{$leader}}'],
      say: '{{$leader}} loses power. Its memory is gone, but its disk is not. Nothing tells the other stores: the heartbeats just stop.',
    },
    {
      id: 'silence',
      until: "stores().some(s => s.up && peer(s.id).role == 'pre-candidate')",
      within: '5s',
      bind: {
        $next: "stores().find(s => s.up && peer(s.id).role == 'pre-candidate').id",
      },
      expect: ['!op(2).ended'],
      highlight: ['store:{{$next}}', 'client:c1'],
      say: '{{$next}} has heard nothing for its whole election timeout, so it asks whether it could win. Meanwhile the client is waiting to read ann.',
    },
    {
      id: 'elected',
      ask: {
        question: '{{$leader}} is down. Can the other two go on without it?',
        options: [
          { id: 'yes', text: 'Yes', note: 'Two of three are enough' },
          {
            id: 'no',
            text: 'No',
            note: '{{$leader}} was the only leader',
            why: 'They elect another one. For that they need two of three votes, and they have them.',
          },
        ],
        answer: "leader('r1') == null ? 'no' : 'yes'",
        rule: 'Any majority of the stores can elect a leader.',
      },
      until: "leader('r1') == $next",
      within: '5s',
      bind: { $new: "region('r1').term" },
      expect: ['$new > $term', "leaders('r1').length == 1"],
      highlight: ['store:{{$next}}'],
      title: 'Yes, they elect {{$next}}.',
      say: 'Two of three stores are a majority, even without {{$leader}}. {{$next}} is the new leader.',
    },
    {
      id: 'read',
      ask: {
        question: 'ann was written through {{$leader}}. Is it still there?',
        options: [
          { id: 'yes', text: 'Yes' },
          {
            id: 'no',
            text: 'No',
            note: 'It went down with {{$leader}}',
            why: 'It was on a majority of disks before the client got its answer. Two majorities share a store, so the new leader has it.',
          },
        ],
        answer: "op(2).value == '100' ? 'yes' : 'no'",
        rule: 'An acknowledged write is on a majority of disks, and every new leader has it.',
      },
      until: 'op(2).ended',
      within: '10s',
      expect: ['op(2).ok', "op(2).value == '100'", 'op(2).to == $next'],
      highlight: ['client:c1', 'entry:{{$entry}}'],
      title: 'Yes, ann is 100.',
      say: 'The client reads ann from {{$next}}, and it is there. The majority that stored it and the majority that voted have a store in common.',
    },
    {
      id: 'back',
      do: ['put bob 7', 'restart {$leader}'],
      until:
        "op(3).ended && peer($leader).leader == $next && peer($leader).applied == peer($next).applied && region('r1').commit == peer($leader).commit",
      within: '15s',
      expect: ["leaders('r1').length == 1", 'peer($leader).term == $new'],
      highlight: ['store:{{$leader}}', 'log:{{$leader}}'],
      say: '{{$leader}} restarts with what is on its disk. It learns that {{$next}} is the leader now, and gets the write that it missed: bob = 7.',
    },
  ],
});
