// When a write is done: not when the leader has it, and not only when everybody has.

import { defineScene } from '../../scenes/scene-format.ts';

export const writeDone = defineScene({
  format: 'loom/1',
  id: 'write-done',
  title: 'When is a write done?',
  minutes: 4,
  seed: 2,
  cluster: { stores: 3 },
  picture: 'cards',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'ready',
      do: ['put ann 100', 'put bob 70'],
      until: "leader('r1') == 's1' && op(2).ended && quiet()",
      within: '15s',
      say: 'S1 is the leader. ann and bob are on all three stores.',
    },
    {
      id: 'slow-link',
      do: ['link s1 s3 900ms'],
      until: '200ms',
      highlight: ['link:s1-s3'],
      say: 'The link from S1 to S3 has become very slow. Everything that S1 sends arrives there almost a second late.',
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
            why: 'If S1 died then, joe would be gone. So S1 waits until one more store has it on disk.',
          },
          { id: 'two', text: 'Once two stores have it' },
          {
            id: 'three',
            text: 'Once all three have it',
            note: 'The safest choice',
            why: 'Then one slow store would slow down everybody. Two copies are enough to survive the loss of any one store.',
          },
        ],
        answer:
          "['none', 'one', 'two', 'three'].at(stores().filter(s => peer(s.id).persisted >= region('r1').commit).length)",
        rule: 'A write is done when the leader that accepted it knows that a majority has it on disk.',
      },
      do: ['put joe 30'],
      until: 'op(3).ended',
      within: '10s',
      bind: { $saved: 'now' },
      expect: ['op(3).ok'],
      highlight: ['client:c1'],
      title: 'Once two stores have it.',
      say: 'S1 and S2 have joe on disk. That is a majority, so c1 has its answer. S3 will get joe later.',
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
            why: 'S3 cannot become the leader: S2 has joe and does not vote for a store that lacks it.',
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
      bind: { $joe: "peer('s1').lastIndex" },
      highlight: ['store:s2'],
      title: 'No, S2 has it.',
      say: 'S3 asked for votes first, but S2 refused. Now S2 is the leader, and it will send joe to S3.',
    },
  ],
});
