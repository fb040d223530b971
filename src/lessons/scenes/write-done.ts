// A lesson on when a write is done: once a majority has it, not just the leader and not necessarily every store.

import { defineScene } from '../../scenes/scene-format.ts';

const BEFORE_COMMIT = ['client', 'no-commit'];

export const writeDone = defineScene({
  id: 'write-done',
  title: 'When is a write done?',
  minutes: 4,
  seed: 2,
  cluster: { stores: 3 },
  picture: 'logs',
  show: ['client'],
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'ready',
      do: ['put ann 100'],
      until: "leader('r1') == 's1' && op(1).ended && quiet()",
      within: '15s',
      bind: { $ann: "region('r1').commit" },
      expect: [
        'stores().every(s => peer(s.id).persisted == $ann)',
        "entry('s1', 'r1', $ann - 1).type == 'empty'",
      ],
      highlight: ['entry:{{$ann}}'],
      show: BEFORE_COMMIT,
      title: 'Each store lists the writes in a log.',
      say: 'Each write, like [ann = 100](entry:{{$ann}}), becomes a numbered entry, which the leader copies to the followers. (A leader’s first entry is empty: a no-op.) What if copying is slow?',
    },
    {
      id: 'slow-link',
      action: { label: 'Slow the link to S3', on: 'store:s3' },
      do: ['link s1 s3 900ms'],
      until: '200ms',
      highlight: ['link:s1-s3'],
      show: BEFORE_COMMIT,
      title: 'Saying “done” is a promise.',
      say: 'Once S1 confirms a write, c1 relies on it. And a copy [to S3](link:s1-s3) now takes almost a second.',
    },
    {
      id: 'answered',
      ask: {
        question: 'You write joe = 30 next. When will S1 confirm it?',
        options: [
          {
            id: 'one',
            text: 'Once the leader has it',
            why: 'A single copy could die with S1. So S1 waits until [a majority](mark:majority) has [joe](entry:{{$joe}}) on disk. Then it calls the entry [committed](mark:committed), and answers c1.',
          },
          {
            id: 'three',
            text: 'Once all three have it',
            why: 'Waiting for all would let one slow store delay every write. Once [a majority](mark:majority) has [joe](entry:{{$joe}}) on disk, S1 calls the entry [committed](mark:committed), and answers c1.',
          },
          { id: 'two', text: 'Once two stores have it' },
        ],
        answer:
          "['none', 'one', 'two', 'three'].at(stores().filter(s => peer(s.id).persisted >= region('r1').commit).length)",
        rule: 'A write is done when its leader knows that a majority has it on disk.',
        decidedBy: 'raft/commit-quorum',
      },
      action: { label: 'Write joe = 30', on: 'client:c1' },
      do: ['put joe 30'],
      until: 'op(2).ended',
      within: '10s',
      bind: { $saved: 'now', $joe: "peer('s1').lastIndex" },
      expect: ['op(2).ok', "peer('s3').lastIndex < $joe"],
      highlight: ['entry:{{$joe}}', 'client:c1'],
      title: 'Once two stores have it.',
      say: '[A majority](mark:majority) has [joe](entry:{{$joe}}), so S1 calls the entry [committed](mark:committed) and answers c1. Nobody waits for S3.',
    },
    {
      id: 'safe',
      ask: {
        question:
          'Suppose S1 dies, its copy never reaches S3, and S3 asks for votes first. Can joe get lost?',
        options: [
          { id: 'no', text: 'No' },
          { id: 'yes', text: 'Yes' },
        ],
        answer: "entry(leader('r1'), 'r1', $joe) == null ? 'yes' : 'no'",
        rule: 'Any two majorities share a store, so every new leader has every committed entry.',
        decidedBy: { rule: 'raft/vote-log', holds: false },
      },
      action: { label: 'Kill S1', on: 'store:s1' },
      do: ['kill s1', 'cut s1 s3', 'set-timer s2 1900ms s3 1500ms'],
      until: "leader('r1') != null && peer(leader('r1')).persisted > $joe",
      within: '10s',
      expect: [
        "leader('r1') == 's2'",
        "peer('s3').lastIndex < $joe",
        "seen('raft/voted', e => e.node == 's2' && !e.granted && e.t > $saved)",
      ],
      highlight: ['entry:{{$joe}}', 'store:s2'],
      show: ['winners'],
      title: 'No, S3 cannot win without joe.',
      say: 'A store never votes for a log that is behind its own, so [S2](store:s2) refused S3 and then won. Even if S1 came back, S3 could not get [the votes](mark:votes) in another election.',
    },
    {
      id: 'repaired',
      action: { label: 'Restart S1', on: 'store:s1' },
      do: ['mend s1 s3', 'link s1 s3 40ms', 'restart s1'],
      until: 'stores().every(s => peer(s.id).applied > $joe) && quiet()',
      within: '10s',
      expect: ["leader('r1') == 's2'"],
      highlight: ['entry:s3/{{$joe}}'],
      title: 'The new leader fills the gaps.',
      say: 'S2 sent each follower what it lacked, including [joe](entry:s3/{{$joe}}). For the next write, you do the copying.',
    },
    {
      id: 'by-hand',
      action: { label: 'Write kim = 25', on: 'client:c1' },
      do: ['hold MsgAppend from s2 to s1', 'hold MsgAppend from s2 to s3', 'put kim 25'],
      until: "peer('s2').persisted > region('r1').commit",
      within: '10s',
      bind: { $kim: "peer('s2').lastIndex" },
      expect: ['!op(3).ended'],
      highlight: ['entry:{{$kim}}', 'client:c1'],
      title: 'One disk is not enough.',
      say: 'Only S2 has [kim](entry:{{$kim}}), so [c1](client:c1) keeps waiting. The write is done once a follower has it too.',
      try: {
        say: 'Drag entry {{$kim}} to a follower to commit it.',
        handles: [{ name: '$to', on: 'copy', values: ['s1', 's3'], label: 'Copy entry {{$kim}}' }],
        do: ['release MsgAppend from s2 to {{$to}}', 'wait 300ms'],
        goal: {
          when: 'op(3).ok == true',
          say: 'Committed. Either follower completes the majority.',
        },
      },
    },
  ],
});
