// A lesson in which a follower is down so long that the log entries it needs are compacted, so it gets a snapshot.

import { defineScene } from '../../scenes/scene-format.ts';
import { powerOf } from './store-power.ts';

export const awayForLong = defineScene({
  id: 'away-for-long',
  title: 'How does a store catch up after a long absence?',
  minutes: 4,
  seed: 7,
  cluster: {
    stores: 3,
    config: { 'raftstore.raft-log-gc-threshold': 3, 'raftstore.raft-log-gc-count-limit': 8 },
  },
  picture: 'logs',
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'together',
      do: ['put ann 1'],
      until: "op(1).ended && stores().every(s => peer(s.id).persisted == region('r1').lastIndex)",
      within: '10s',
      bind: { $leader: "leader('r1')", $last: "peer('s3').lastIndex" },
      expect: ["$leader != 's3'"],
      highlight: ['log:s3'],
      title: 'Three logs are equal.',
      say: 'Each store has a log of the writes, and the data that results from them. [S3’s log](log:s3) is the same as the others, up to entry {{$last}}.',
    },
    {
      id: 'gone',
      do: ['kill s3', 'put bob 2', 'put cal 3', 'put dan 4', 'put eve 5'],
      until: 'ops().every(o => o.ended)',
      within: '10s',
      bind: { $first: 'peer($leader).firstIndex' },
      expect: ['ops().every(o => o.ok)'],
      highlight: ['store:s3', 'log:s3'],
      title: 'S3 falls behind.',
      say: '[S3](store:s3) loses power, and [its log](log:s3) ends at entry {{$last}}. Two of three stores are a majority, so writes go on.',
      try: {
        say: 'Switch S3 back on. Where does it get the writes that it missed?',
        handles: powerOf('s3').map((handle) => ({ ...handle, start: 'kill' })),
        do: ["wait until {peer('s3').persisted == region('r1').lastIndex} within 1s"],
        goal: {
          when: "store('s3').up && peer('s3').persisted == region('r1').lastIndex && !seen('raft/snapshot-sent', e => e.t > op(1).at)",
          say: 'S3 has caught up from the leader’s log, which still had every entry that it missed.',
        },
      },
    },
    {
      id: 'more',
      do: ['put fay 6', 'put gus 7', 'put hal 8', 'put ivy 9'],
      until: 'ops().every(o => o.ended) && peer($leader).firstIndex > $last + 1',
      within: '20s',
      bind: { $begins: 'peer($leader).firstIndex' },
      highlight: ['mark:compacted'],
      title: 'A log must not grow forever.',
      say: '{{$leader}} stops waiting for S3, and deletes its entries before {{$begins}}: they are [compacted](mark:compacted). The data that they wrote stays.',
    },
    {
      id: 'returns',
      ask: {
        question:
          'S3 needs the entry after {{$last}}, but the leader has deleted it. What does it get?',
        options: [
          { id: 'snapshot', text: 'All the data at once', note: 'From the leader' },
          {
            id: 'entries',
            text: 'The missing entries',
            note: 'From PD’s archive',
            why: 'PD has no log entries. The leader sends a [snapshot](mark:snapshot): a copy of the data, which contains whatever the old entries did.',
          },
        ],
        answer: "messages().some(m => m.kind == 'snapshot') ? 'snapshot' : 'entries'",
        rule: 'Where the log is too short, a snapshot of the data takes its place.',
        decidedBy: 'raft/needs-snapshot',
      },
      do: ['restart s3'],
      until: "messages().some(m => m.kind == 'snapshot')",
      within: '20s',
      expect: [
        "['s1', 's2'].every(s => peer(s).firstIndex > peer('s3').lastIndex + 1)",
        "peer('s3').lastIndex == $last",
      ],
      highlight: ['mark:snapshot'],
      title: 'All the data at once.',
      say: 'S3 is back and needs the entry after {{$last}}. No store has it any longer, so {{$leader}} sends a [snapshot](mark:snapshot) instead: a copy of all its data.',
    },
    {
      id: 'installed',
      until: "peer('s3').applied >= $begins",
      within: '20s',
      bind: { $to: "peer('s3').applied" },
      expect: ["seen('raft/snapshot-restored', e => e.node == 's3')"],
      highlight: ['mark:snapshot'],
      title: 'The snapshot replaces S3’s log.',
      say: 'S3 has replaced its own log and data with the [snapshot](mark:snapshot), which covers everything up to entry {{$to}}.',
    },
    {
      id: 'equal',
      do: ['put joe 10'],
      until: "ops().every(o => o.ended) && peer('s3').applied == peer($leader).applied",
      within: '20s',
      bind: { $new: "peer('s3').applied" },
      expect: [
        '$new > $to',
        "leader('r1') == $leader",
        'stores().every(s => peer(s.id).persisted >= $new)',
      ],
      highlight: ['key:joe'],
      title: 'S3 follows the log again.',
      say: 'From here on S3 gets log entries again, like any follower. The next write, [joe = 10](key:joe), reaches all three stores.',
    },
  ],
});
