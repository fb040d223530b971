// A network partition: an old leader without a majority, a new one with it, and an entry that only the smaller side has.

import { defineScene } from '../../lab/scene-format.ts';

export const partition = defineScene({
  format: 'loom/1',
  id: 'partition',
  title: 'What if the network splits in two?',
  minutes: 5,
  seed: 4,
  cluster: { stores: 5, clients: 2 },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '2s', s3: '2s', s4: '2s', s5: '2s' } }],
  script: [
    {
      id: 'whole',
      do: ['put ann 1'],
      until: "op(1).ended && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $old: "leader('r1')", $term: "region('r1').term", $same: "region('r1').commit" },
      expect: ['op(1).ok'],
      hi: ['store:{{$old}}', 'entry:{{$same}}'],
      say: 'Five stores share one log. {{$old}} is the leader in term {{$term}}, and every store has entry {{$same}}. Three of five are a majority.',
    },
    {
      id: 'torn',
      do: ['partition s1,s2,c1|s3,s4,s5,c2,pd1', 'set-timer s3 1300ms s4 1900ms s5 1900ms'],
      until: '60ms',
      hi: ['link:s1-s3', 'link:s1-s4', 'link:s1-s5', 'link:s2-s3', 'link:s2-s4', 'link:s2-s5'],
      say: 'The network is cut: two stores and c1 are on one side, three stores and c2 on the other. Each side carries on as if the other were down.',
    },
    {
      id: 'alone',
      do: ['c1: put ann 2'],
      until: "peer($old).lastIndex > $same && peer('s2').persisted > $same",
      within: '3s',
      bind: { $lost: 'peer($old).lastIndex' },
      expect: ['!op(2).ended', 'peer($old).commit == $same'],
      hi: ['store:{{$old}}', 'entry:{{$lost}}'],
      say: '{{$old}} still accepts a write from c1 as entry {{$lost}}. Only two disks have it and a majority needs three, so it is not committed and c1 gets no answer.',
    },
    {
      id: 'two-leaders',
      ask: {
        question: 'S3, S4 and S5 no longer hear {{$old}}. What do they do?',
        options: [
          { id: 'elects', text: 'They elect a leader' },
          {
            id: 'waits',
            text: 'They wait',
            note: '{{$old}} is still alive',
            why: 'They cannot know that. Three of five are a majority, so they go on without it.',
          },
        ],
        answer: "leaders('r1').length == 2 ? 'elects' : 'waits'",
        rule: 'Only a side with a majority can elect a leader.',
      },
      until: "leaders('r1').length == 2",
      within: '5s',
      bind: { $new: "leaders('r1').find(l => l != $old)", $next: "region('r1').term" },
      expect: ['peer($old).term == $term', '$next > $term'],
      hi: ['store:{{$old}}', 'store:{{$new}}'],
      title: 'They elect {{$new}}.',
      say: 'The other side has a majority and elects {{$new}} in term {{$next}}. Two stores now think they are the leader, but in different terms.',
    },
    {
      id: 'steps-down',
      until: "peer($old).role != 'leader'",
      within: '5s',
      expect: ['peer($old).term == $term'],
      hi: ['store:{{$old}}'],
      say: 'A leader regularly checks whether a majority still answers. {{$old}} finds that it has none and steps down. Its term stays {{$term}}.',
    },
    {
      id: 'goes-on',
      do: ['c2: put ann 3'],
      until: 'op(3).ended',
      within: '10s',
      bind: { $kept: 'peer($new).commit' },
      expect: [
        'op(3).ok',
        '!op(2).ended || !op(2).ok',
        "['s3', 's4', 's5'].every(s => peer(s).persisted >= $kept)",
      ],
      hi: ['client:c2', 'entry:{{$kept}}'],
      say: 'Only {{$new}} can commit. c2 writes ann there: entry {{$kept}} is on three disks, so c2 gets its answer.',
    },
    {
      id: 'healed',
      do: ['heal'],
      until: 'peer($old).term == $next',
      within: '10s',
      hi: ['store:{{$old}}', 'log:{{$old}}'],
      say: 'The network is whole again. {{$old}} learns of term {{$next}} and becomes a follower.',
    },
    {
      id: 'one-log',
      ask: {
        question:
          'c1 wrote ann = 2 on the smaller side, and c2 wrote ann = 3 on the larger one. What is ann now?',
        options: [
          {
            id: 'two',
            text: 'ann = 2',
            note: 'It was written first',
            why: 'The write of 2 never reached a majority, so it was never committed, and c1 never got a yes.',
          },
          { id: 'three', text: 'ann = 3' },
        ],
        answer: "key('ann').value == '3' ? 'three' : 'two'",
        rule: 'A committed write stays. One that is not committed may be replaced.',
      },
      until: "stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      expect: [
        "key('ann').value == '3'",
        "entry($old, 'r1', $lost).term == $next",
        "op(2).status == 'undetermined'",
      ],
      hi: ['entry:{{$lost}}'],
      title: 'ann is 3.',
      say: 'Entry {{$lost}} of term {{$term}} was never committed, so the one of term {{$next}} replaces it. c1 was told “outcome unknown”. What c2 was promised is on every store.',
    },
  ],
});
