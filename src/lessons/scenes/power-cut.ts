// A lesson on durability. One store rebuilds its data from its log, and then all stores lose power during a write.

import { defineScene } from '../../scenes/scene-format.ts';

const POWER_CUT = ['kill s1', 'kill s2', 'kill s3'];
const ONE_STORE = ['one-log', 'data'];

export const powerCut = defineScene({
  id: 'power-cut',
  title: 'What survives a power cut?',
  minutes: 3,
  seed: 5,
  cluster: { stores: 3 },
  picture: 'logs',
  show: ['client'],
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1600ms', s3: '2s' } }],
  script: [
    {
      id: 'acknowledged',
      do: ['put ann 43'],
      until: "op(1).ended && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $leader: "leader('r1')", $term: "region('r1').term", $safe: "region('r1').commit" },
      expect: ['op(1).ok', "peer('s3').persisted == $safe"],
      show: ONE_STORE,
      highlight: ['store:s3', 'entry:{{$safe}}', 'mark:data'],
      title: 'A store builds its data from its log.',
      say: 'S3 carried out, or applied, [entry {{$safe}}](entry:{{$safe}}), so [its data](mark:data) has ann = 43. The entry is on disk, but new data stays in memory for a while.',
    },
    {
      id: 'forgotten',
      action: { label: 'Switch S3 off and on', on: 'store:s3' },
      do: ['kill s3', 'restart s3'],
      until: "count('raftstore/store-started') == 4 && peer('s3').applied < $safe",
      within: '5s',
      expect: ["peer('s3').persisted == $safe"],
      show: ONE_STORE,
      highlight: ['store:s3', 'entry:{{$safe}}', 'mark:data'],
      title: 'Memory forgets. The disk does not.',
      say: 'ann is missing from [the data](mark:data), but [its entry](entry:{{$safe}}) is still in the log.',
    },
    {
      id: 'rebuilt',
      until: "peer('s3').applied == $safe && quiet()",
      within: '5s',
      show: ONE_STORE,
      highlight: ['store:s3', 'entry:{{$safe}}', 'mark:data'],
      title: 'The log rebuilds the data.',
      say: 'S3 applied the entry again, and [ann is back](mark:data). Now watch all three logs during a write.',
    },
    {
      id: 'in-memory',
      action: { label: 'Write bob = 7' },
      do: ['put bob 7'],
      until: 'peer($leader).lastIndex > $safe && peer($leader).persisted == $safe',
      within: '3s',
      bind: { $new: 'peer($leader).lastIndex' },
      expect: ["messages().some(m => m.kind == 'append')"],
      highlight: ['entry:{{$new}}'],
      title: 'The write is under way.',
      say: '{{$leader}} has just added [bob](entry:{{$new}}) and sent its copies.',
    },
    {
      id: 'dark',
      ask: {
        question: 'If all three stores lose power now, which writes survive?',
        options: [
          { id: 'both', text: 'ann and bob' },
          { id: 'ann', text: 'Only ann' },
          { id: 'none', text: 'Neither' },
        ],
        answer:
          "stores().some(s => peer(s.id).persisted >= $new) ? 'both' : stores().some(s => peer(s.id).persisted >= $safe) ? 'ann' : 'none'",
        rule: 'A client gets its answer only when a majority has the write on disk.',
        decidedBy: 'raft/commit-quorum',
      },
      action: { label: 'Cut all power' },
      do: POWER_CUT,
      until: '100ms',
      expect: ['stores().every(s => !s.up)', '!op(2).ok'],
      highlight: ['entry:{{$new}}', 'mark:lost'],
      title: 'Only ann survives.',
      say: '[ann](entry:{{$safe}}) was on disk, but [bob](mark:lost) only in memory. No promise is broken: bob was never confirmed.',
      try: {
        say: 'Move the cut later, so that most disks have bob while c1 still waits.',
        from: 'dark',
        handles: [
          {
            name: '$after',
            values: [0, 10, 20, 30, 40, 50, 60, 70, 80],
            start: 0,
            label: 'Power cut {{$after}} ms later',
          },
        ],
        do: ['wait {{$after}}ms', ...POWER_CUT, 'wait 100ms'],
        goal: {
          when: 'stores().filter(s => peer(s.id).persisted >= $new).length >= 2 && !op(2).ok',
          say: 'An unconfirmed write can survive too, so c1 has to check.',
        },
      },
    },
    {
      id: 'elected',
      action: { label: 'Restart all stores' },
      do: ['restart s1', 'restart s2', 'restart s3'],
      until: "leader('r1') != null && stores().every(s => peer(s.id).applied == $new)",
      within: '10s',
      expect: [
        "region('r1').term > $term",
        "entry(leader('r1'), 'r1', $new).type == 'empty'",
        "key('ann').value == '43' && !key('bob').exists",
      ],
      show: ['data'],
      highlight: ['entry:{{$safe}}', 'mark:data'],
      title: 'What was confirmed is still there.',
      say: 'The original cut took bob, and the new leader’s no-op fills its place. But every log has ann, so [the data](mark:data) has it too.',
    },
  ],
});
