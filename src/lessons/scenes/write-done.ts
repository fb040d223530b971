// When a write is done: not when the leader has it, and not only when everybody has.

import { defineScene } from '../../scenes/scene-format.ts';

const BEFORE_COMMIT = ['client', 'no-commit'];

export const writeDone = defineScene({
  format: 'loom/1',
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
      do: ['put ann 100', 'put bob 70'],
      until: "leader('r1') == 's1' && op(2).ended && quiet()",
      within: '15s',
      bind: { $bob: "region('r1').commit" },
      expect: ['stores().every(s => peer(s.id).persisted == $bob)'],
      highlight: ['entry:{{$bob}}'],
      picture: 'sides',
      title: 'Every write becomes an entry in a log.',
      say: 'The leader, S1, adds each write to its log as a numbered entry, and copies it to the other stores. A new leader starts with a no-op. Then come c1’s two writes, and [entry {{$bob}}](entry:{{$bob}}) is the newest.',
    },
    {
      id: 'slow-link',
      do: ['link s1 s3 900ms'],
      until: '200ms',
      highlight: ['link:s1-s3'],
      show: BEFORE_COMMIT,
      title: 'One link slows down.',
      say: 'Everything that goes [from S1 to S3](link:s1-s3) now arrives almost a second late.',
    },
    {
      id: 'answered',
      ask: {
        question: 'c1 writes joe = 30. When does it hear that joe is saved?',
        options: [
          {
            id: 'one',
            text: 'Once S1 has it',
            note: 'S1 is the leader',
            why: 'If S1 died then, joe would be gone. So S1 waits until one more store has it on disk. Then [joe](entry:{{$joe}}) is [committed](mark:committed): it will never be undone, and [c1](client:c1) gets its answer.',
          },
          { id: 'two', text: 'Once two stores have it' },
          {
            id: 'three',
            text: 'Once all three have it',
            note: 'The safest choice',
            why: 'Then one slow store would slow down everybody. Two copies of [joe](entry:{{$joe}}) survive the loss of any one store. So the entry is [committed](mark:committed): it will never be undone, and [c1](client:c1) gets its answer.',
          },
        ],
        answer:
          "['none', 'one', 'two', 'three'].at(stores().filter(s => peer(s.id).persisted >= region('r1').commit).length)",
        rule: 'A write is done when the leader that accepted it knows that a majority has it on disk.',
      },
      do: ['put joe 30'],
      until: 'op(3).ended',
      within: '10s',
      bind: { $saved: 'now', $joe: "peer('s1').lastIndex" },
      expect: ['op(3).ok'],
      highlight: ['entry:{{$joe}}', 'client:c1'],
      title: 'Once two stores have it.',
      say: 'S1 and S2 have [joe](entry:{{$joe}}) on disk. That is [a majority](mark:majority), so the entry is [committed](mark:committed): it will never be undone. Only now does [c1](client:c1) get its answer. S3 will get joe later.',
    },
    {
      id: 'safe',
      ask: {
        question:
          'S1 dies right now, and its messages to S3 are lost. S3 does not have joe. Can joe get lost?',
        options: [
          { id: 'no', text: 'No' },
          {
            id: 'yes',
            text: 'Yes',
            note: 'If S3 becomes the leader',
            why: 'S3 cannot become the leader: it would need the vote of S1 or [S2](store:s2). Both have [joe](entry:{{$joe}}), and neither votes for a log that lacks it.',
          },
        ],
        answer: "entry(leader('r1'), 'r1', $joe) == null ? 'yes' : 'no'",
        rule: 'Any two majorities share a store. So the next leader has every write that was confirmed.',
      },
      do: ['kill s1', 'cut s1 s3', 'set-timer s2 1900ms s3 1500ms'],
      until: "leader('r1') != null",
      within: '10s',
      expect: [
        "leader('r1') == 's2'",
        "seen('raft/voted', e => e.node == 's2' && !e.granted && e.t > $saved)",
      ],
      highlight: ['entry:{{$joe}}', 'store:s2'],
      show: ['winners'],
      title: 'No, S2 has it.',
      say: 'S3 asked for [votes](mark:votes) first, but a store never votes for a log that is older than its own. So only a store with [joe](entry:{{$joe}}) could win, and [S2](store:s2) did.',
    },
    {
      id: 'repaired',
      do: ['mend s1 s3', 'link s1 s3 40ms', 'restart s1'],
      until: 'stores().every(s => peer(s.id).applied > $joe) && quiet()',
      within: '10s',
      bind: { $term: "region('r1').term" },
      expect: ["leader('r1') == 's2'"],
      highlight: ['entry:s3/{{$joe}}'],
      title: 'The new leader fills the gaps.',
      say: 'S2 copies [joe to S3](entry:s3/{{$joe}}), and S1 comes back. S2’s own first entry is the no-op from [term {{$term}}](term:{{$term}}). All three logs are equal again.',
    },
    {
      id: 'by-hand',
      do: ['hold MsgAppend from s2 to s1', 'hold MsgAppend from s2 to s3', 'put kim 25'],
      until: "peer('s2').persisted > region('r1').commit",
      within: '10s',
      bind: { $kim: "peer('s2').lastIndex" },
      expect: ['!op(4).ended'],
      highlight: ['entry:{{$kim}}', 'client:c1'],
      title: 'One disk is not enough.',
      say: 'Now c1 writes kim = 25, and we hold back the leader’s copies. [Entry {{$kim}}](entry:{{$kim}}) is only on S2’s disk, so [c1](client:c1) keeps waiting.',
      try: {
        say: 'Drag entry {{$kim}} to S1 or S3. How many copies does c1 wait for?',
        handles: [{ name: '$to', on: 'copy', values: ['s1', 's3'], label: 'Copy entry {{$kim}}' }],
        do: ['release MsgAppend from s2 to {{$to}}', 'wait 300ms'],
      },
    },
  ],
});
