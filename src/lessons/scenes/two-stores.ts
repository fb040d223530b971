// Why a cluster of two stores tolerates no failure: its majority is both of them.

import { defineScene } from '../../scenes/scene-format.ts';

export const twoStores = defineScene({
  format: 'loom/1',
  id: 'two-stores',
  title: 'Why are two stores not enough?',
  minutes: 3,
  seed: 6,
  cluster: { stores: 2 },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms' } }],
  script: [
    {
      id: 'both',
      do: ['put ann 1'],
      until: 'op(1).ended',
      within: '10s',
      bind: { $leader: "leader('r1')", $entry: "region('r1').commit" },
      expect: ['op(1).ok', "$leader == 's1'"],
      highlight: ['store:{{$leader}}', 'entry:{{$entry}}'],
      say: 'Two stores, and each has all the data. {{$leader}} is the leader, and c1 wrote ann.',
    },
    {
      id: 'one-dies',
      ask: {
        question: 'One of two stores dies. Can c1 still write?',
        options: [
          { id: 'no', text: 'No' },
          {
            id: 'yes',
            text: 'Yes',
            note: 'The other one has all the data',
            why: 'It has the data, but a majority of two is two. Alone it cannot know whether the other one is dead or only cut off.',
          },
        ],
        answer: "peer($leader).commit == $entry ? 'no' : 'yes'",
        rule: 'A majority of two is two.',
      },
      do: ['kill {stores().find(s => s.id != $leader).id}', 'put ann 2'],
      until: 'peer($leader).persisted > $entry',
      within: '2s',
      bind: { $new: 'peer($leader).persisted' },
      expect: ['peer($leader).commit == $entry', '!op(2).ended'],
      highlight: ['entry:{{$new}}'],
      title: 'No.',
      say: 'The other store dies. {{$leader}} still accepts a write, but a majority of two is two: entry {{$new}} is on only one disk, so it is not committed.',
    },
    {
      id: 'gives-up',
      until: "leader('r1') == null",
      within: '5s',
      expect: ['store($leader).up', '!op(2).ok'],
      highlight: ['store:{{$leader}}'],
      say: 'No majority answers, so {{$leader}} steps down. It is healthy and has all the data, but it may not serve any.',
    },
    {
      id: 'nobody',
      do: ['get ann'],
      until: '2500ms',
      expect: [
        "leader('r1') == null",
        '!op(3).ok',
        "count('raft/became-pre-candidate', e => e.node == $leader) > 2",
      ],
      highlight: ['store:{{$leader}}', 'client:c1'],
      say: '{{$leader}} keeps asking whether it could win, and has one vote of the two it needs. c1 cannot read either: one dead store has stopped everything.',
    },
    {
      id: 'back',
      do: ['restart s2'],
      until: "leader('r1') != null && op(3).ended",
      within: '20s',
      bind: { $value: 'op(3).value' },
      expect: ["$value == '2'", "op(2).status == 'undetermined'", 'peer($leader).commit >= $new'],
      highlight: ['entry:{{$new}}', 'client:c1'],
      say: 'With both stores up there is a majority again. Entry {{$new}} is committed after all, and c1 reads {{$value}}. With a third store, the first failure would have stopped nothing.',
    },
  ],
});
