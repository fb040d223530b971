// Who can be elected: a store that lacks the newest write asks first, and loses.

import { defineScene } from '../../scenes/scene-format.ts';

export const whoCanWin = defineScene({
  format: 'loom/1',
  id: 'who-can-win',
  title: 'Who can be elected?',
  minutes: 4,
  seed: 2,
  cluster: { stores: 3 },
  picture: 'cards',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'equal',
      do: ['put ann 100', 'put bob 70'],
      until: "leader('r1') == 's1' && op(2).ended && quiet()",
      within: '10s',
      expect: ["stores().every(s => peer(s.id).persisted == region('r1').commit)"],
      say: 'S1 is the leader. It has copied two writes, ann and bob, to S2 and S3.',
    },
    {
      id: 'cut',
      do: ['cut s1 s3'],
      highlight: ['store:s3'],
      say: 'ann and bob are on all three stores. From now on, nothing that S1 sends reaches S3.',
    },
    {
      id: 'enough',
      ask: {
        question: 'The link from S1 to S3 is cut. Can c1 still write joe?',
        options: [
          { id: 'yes', text: 'Yes', note: 'Two of three stores are enough' },
          {
            id: 'no',
            text: 'No',
            note: 'S3 would miss it',
            why: 'S3 does miss it. But S1 and S2 are a majority, so the write is safe without S3.',
          },
        ],
        answer: "op(3).ok ? 'yes' : 'no'",
        rule: 'A write is done when the leader that accepted it knows that a majority has it on disk.',
      },
      do: ['put joe 30'],
      until: "op(3).ended && peer('s2').applied == region('r1').commit",
      within: '10s',
      expect: ["peer('s3').lastIndex < region('r1').commit"],
      highlight: ['store:s3'],
      title: 'Yes, joe is saved.',
      say: 'S1 and S2 have it, and two of three are a majority. S3 will get it later.',
    },
    {
      id: 'down',
      do: ['kill s1', 'mend s1 s3', 'set-timer s2 1900ms s3 1500ms'],
      until: '800ms',
      bind: { $down: 'now' },
      expect: ["peer('s3').lastIndex < peer('s2').lastIndex"],
      highlight: ['store:s1'],
      say: 'S1 has lost power. S3 missed the last write, joe = 30.',
    },
    {
      id: 'elected',
      ask: {
        question: 'Who will be the next leader?',
        options: [
          { id: 's2', text: 'S2', note: 'It has every write' },
          {
            id: 's3',
            text: 'S3',
            note: 'It asks for votes first',
            why: 'S3 did ask first. But S2 did not vote for it, because S3 does not have joe = 30.',
            world: {
              name: 'S3 wins',
              script: [
                {
                  id: 's3-wins',
                  do: ['mutate M01 on'],
                  until: "leader('r1') != null",
                  within: '6s',
                  expect: ["leader('r1') == 's3'", "peer('s2').vote == 's3'"],
                  say: 'S2 votes for S3, although S3 lacks a write.',
                },
                {
                  id: 'gone',
                  do: ['get joe'],
                  until: 'op(4).ended',
                  within: '10s',
                  expect: ['op(4).value == null'],
                  highlight: ['store:s3'],
                  title: 'S3 wins, and joe is gone.',
                  say: 'c1 heard that joe = 30 is saved. But only the leader answers, and S3 never had it.',
                },
              ],
            },
          },
          {
            id: 'neither',
            text: 'Neither',
            note: 'Two stores are not enough',
            why: 'Two of three votes are enough, and S2 gets them: its own and S3’s.',
            world: {
              name: 'neither wins',
              script: [
                {
                  id: 'alone',
                  do: ['kill s2'],
                  until: '6s',
                  expect: ["leader('r1') == null"],
                  highlight: ['store:s3'],
                  title: 'Nobody wins.',
                  say: 'With S2 down too, S3 has one vote of three. It keeps asking, and nobody can read or write.',
                },
              ],
            },
          },
        ],
        answer: "leader('r1') ?? 'neither'",
        tag: 'next leader',
        rule: 'A store never votes for a log that is older than its own.',
      },
      until: "leader('r1') != null",
      within: '6s',
      expect: [
        "leader('r1') == 's2'",
        "first('raft/became-pre-candidate', e => e.t > $down).node == 's3'",
        "seen('raft/voted', e => e.t > $down && e.node == 's2' && !e.granted)",
        "peer('s3').vote == 's2'",
      ],
      highlight: ['store:s2'],
      title: 'S2 is the next leader.',
      say: 'S3 asked first, but S2 did not vote for it, because S3 does not have joe = 30. Then S3 voted for S2.',
    },
    {
      id: 'caught-up',
      ask: {
        question: 'What happens to S3, which still lacks joe?',
        options: [
          { id: 'gets-it', text: 'S2 sends it joe' },
          {
            id: 'stays',
            text: 'It never gets joe',
            why: 'It does get joe: the new leader compares logs with each follower and sends what is missing.',
          },
        ],
        answer: "peer('s3').applied == peer('s2').applied ? 'gets-it' : 'stays'",
        rule: 'The leader makes every follower’s log match its own.',
      },
      until: "quiet() && peer('s3').applied == peer('s2').applied",
      within: '6s',
      highlight: ['store:s3'],
      title: 'S2 sends it joe.',
      say: 'The new leader compares its log with S3’s and sends what is missing. Now both have all three writes.',
    },
  ],
});
