// A network partition: an old leader without a majority, a new one with it, and an entry that only the smaller side has.

import { defineScene } from '../../scenes/scene-format.ts';

export const partition = defineScene({
  format: 'loom/1',
  id: 'partition',
  title: 'What if the network splits in two?',
  minutes: 5,
  seed: 4,
  cluster: { stores: 5, clients: 2 },
  picture: 'sides',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '2s', s3: '2s', s4: '2s', s5: '2s' } }],
  script: [
    {
      id: 'whole',
      do: ['put ann 1'],
      until: "op(1).ended && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $old: "leader('r1')", $term: "region('r1').term", $same: "region('r1').commit" },
      expect: ['op(1).ok'],
      highlight: ['store:{{$old}}', 'entry:{{$same}}'],
      say: 'Five stores share one log. {{$old}} is the leader, and every store has ann = 1 as entry {{$same}}. Any three of the five are a majority.',
    },
    {
      id: 'torn',
      do: ['partition s1,s2,c1|s3,s4,s5,c2,pd1', 'set-timer s3 1300ms s4 1900ms s5 1900ms'],
      until: '60ms',
      say: 'The network splits. Two stores and c1 are on one side, and three stores and c2 are on the other. To each side, the other looks dead.',
    },
    {
      id: 'alone',
      do: ['c1: put ann 2'],
      until: "peer($old).lastIndex > $same && peer('s2').persisted > $same",
      within: '3s',
      bind: { $lost: 'peer($old).lastIndex' },
      expect: ['!op(2).ended', 'peer($old).commit == $same'],
      highlight: ['store:{{$old}}', 'entry:{{$lost}}'],
      say: '{{$old}} still accepts ann = 2 from c1, as entry {{$lost}}. Only two disks have it and a majority needs three, so it is not committed and c1 gets no answer.',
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
      highlight: ['store:{{$old}}', 'store:{{$new}}'],
      title: 'They elect {{$new}}.',
      say: 'The other side has a majority and elects {{$new}} in term {{$next}}. Two stores now think they are the leader, but in different terms.',
    },
    {
      id: 'steps-down',
      until: "peer($old).role != 'leader'",
      within: '5s',
      expect: ['peer($old).term == $term'],
      highlight: ['store:{{$old}}'],
      say: 'A leader regularly checks whether a majority still answers. {{$old}} finds that it has none and steps down, but ann = 2 stays in its log.',
    },
    {
      id: 'goes-on',
      ask: {
        question:
          'c1 writes ann = 2 on one side, and c2 writes ann = 3 on the other. Which write survives?',
        options: [
          {
            id: 'two',
            text: 'ann = 2',
            note: 'It came first',
            why: 'Coming first is not enough. {{$old}} could copy ann = 2 only to S2, so it was never committed. The other three committed ann = 3.',
          },
          { id: 'three', text: 'ann = 3' },
          {
            id: 'neither',
            text: 'Neither',
            why: 'A majority does not need the other side. {{$new}} replicated ann = 3 to three of the five stores, so that write is committed.',
          },
        ],
        answer: "key('ann').value == '3' ? 'three' : key('ann').value == '2' ? 'two' : 'neither'",
        rule: 'A write is committed once its leader has replicated it to a majority. Until then, a new leader may replace it.',
      },
      do: ['c2: put ann 3'],
      until: "op(3).ended && ['s4', 's5'].every(s => peer(s).applied == peer($new).commit)",
      within: '10s',
      expect: ['op(3).ok', '!op(2).ended'],
      title: 'Only the majority’s write: ann = 3.',
      say: '{{$old}} accepted ann = 2 but could copy it only to S2, so c1 got no answer. The other three elected {{$new}} and carried on.',
    },
    {
      id: 'healed',
      do: ['heal'],
      until: 'peer($old).term == $next',
      within: '10s',
      highlight: ['store:{{$old}}'],
      say: 'The network heals. {{$old}} hears from {{$new}}, sees its newer term, and follows it. Now watch what happens to ann = 2.',
    },
    {
      id: 'one-log',
      until: "stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      expect: [
        "key('ann').value == '3'",
        "entry($old, 'r1', $lost).term == $next",
        "op(2).status == 'undetermined'",
      ],
      highlight: ['client:c1'],
      title: 'ann = 2 is gone.',
      say: '{{$new}}’s entry {{$lost}} has replaced it, and all five logs agree again. No promise was broken: c1 never got a confirmation. Its request ended as outcome unknown.',
    },
  ],
});
