// Why an entry on a majority of disks may still not be committed: figure 8 of the Raft paper, with TiKV’s rules and stores.

import { defineScene } from '../../scenes/scene-format.ts';

const TIMERS = 'set-timer s2 60s s3 60s s4 60s';
/** Its append messages are held; each of these loses one. */
const DROP_FROM_S5 = "drop {messages().find(m => m.kind == 'append' && m.from == 's5').id}";

export const figure8 = defineScene({
  format: 'loom/1',
  id: 'figure-8',
  title: 'Is a write safe once a majority has it?',
  minutes: 6,
  seed: 10,
  cluster: {
    stores: 5,
    config: {
      'raftstore.prevote': false,
      'raftstore.check-quorum': false,
      'raftstore.raft-max-size-per-msg': 1,
    },
  },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '60s', s3: '60s', s4: '60s', s5: '60s' } }],
  script: [
    {
      id: 'equal',
      until:
        "leader('r1') == 's1' && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $first: "region('r1').term", $same: "region('r1').commit" },
      highlight: ['store:s1'],
      say: 'Five stores with identical logs up to entry {{$same}}. S1 is the leader in term {{$first}}.',
    },
    {
      id: 'only-two',
      do: ['partition s1,s2,c1|s3,s4,s5', 'put ann 1'],
      until: "peer('s2').persisted > $same && peer('s1').persisted > $same",
      within: '2s',
      bind: { $x: "peer('s1').persisted" },
      expect: ["region('r1').commit == $same"],
      highlight: ['entry:{{$x}}'],
      say: 'The network is cut. c1 writes ann: entry {{$x}} of term {{$first}} reaches only S2. Next, S1 will lose power.',
    },
    {
      id: 'another',
      do: ['kill s1', 'hold MsgAppend from s5', TIMERS, 'campaign s5'],
      until: "leader('r1') == 's5' && peer('s5').persisted == $x",
      within: '5s',
      bind: { $second: "peer('s5').term" },
      expect: [
        "entry('s5', 'r1', $x).term == $second",
        "['s3', 's4'].every(s => peer(s).vote == 's5' && peer(s).lastIndex == $same)",
      ],
      highlight: ['store:s5', 'entry:s5/{{$x}}'],
      say: 'S5 wins term {{$second}} with the votes of S3 and S4. Its first entry is number {{$x}} as well, but only in its own log, because we hold its messages.',
    },
    {
      id: 'back',
      do: ['kill s5', DROP_FROM_S5, DROP_FROM_S5, 'heal', 'restart s1'],
      until: "count('raftstore/store-started', e => e.node == 's1') == 2",
      within: '5s',
      highlight: ['store:s1', 'log:s1'],
      say: 'S5 loses power with that entry on its disk. S1 comes back, and the network heals.',
    },
    {
      id: 'leads-again',
      do: ['set-timer s1 60s', 'hold MsgAppend from s1 to s2', 'campaign s1', 'campaign s1'],
      until: "leader('r1') == 's1' && peer('s3').lastIndex == $x && peer('s4').lastIndex == $x",
      within: '5s',
      bind: { $third: "peer('s1').term" },
      expect: ["entry('s3', 'r1', $x).term == $first", '$third > $second'],
      highlight: ['store:s1', 'entry:{{$x}}'],
      say: 'S1 is the leader again, now in term {{$third}}. It sends the old entry {{$x}} to S3 and S4.',
    },
    {
      id: 'on-most',
      do: ['hold MsgAppend from s1'],
      until: "seen('raft/commit-held', e => e.node == 's1')",
      within: '2s',
      expect: [
        "region('r1').commit == $same",
        "['s1', 's2', 's3', 's4'].every(s => peer(s).persisted >= $x && entry(s, 'r1', $x).term == $first)",
      ],
      highlight: ['entry:{{$x}}'],
      say: 'Entry {{$x}} is on four of five disks, and S1 knows that three have it. S1 still does not commit it, because it counts disks only for entries of its own term {{$third}}.',
    },
    {
      id: 'why',
      do: ['kill s1', 'restart s5', 'release MsgAppend from s5'],
      until: "count('raftstore/store-started', e => e.node == 's5') == 2",
      within: '5s',
      expect: [
        "entry('s5', 'r1', peer('s5').lastIndex).term == $second",
        "['s2', 's3', 's4'].every(s => entry(s, 'r1', peer(s).lastIndex).term == $first)",
      ],
      highlight: ['entry:s5/{{$x}}'],
      say: 'Was that too careful? S1 dies and S5 comes back. Its last entry is from term {{$second}}, while the logs of S2, S3 and S4 end in term {{$first}}.',
    },
    {
      id: 'erased',
      ask: {
        question:
          'Entry {{$x}} is on four of five disks, but S5 has a different entry at that index. Can S5 still become the leader?',
        options: [
          {
            id: 'no',
            text: 'No',
            note: 'A majority has entry {{$x}}',
            why: 'Votes depend on the last term of a log. S5 has the newest one, so the others have to vote for it.',
          },
          { id: 'yes', text: 'Yes', note: 'Its last entry is newer' },
        ],
        answer: "leader('r1') == 's5' ? 'yes' : 'no'",
        rule: 'A leader counts disks only for entries of its own term. A new leader writes an empty one first, which commits the older ones too.',
      },
      do: ['campaign s5', 'campaign s5'],
      until: "['s2', 's3', 's4'].every(s => entry(s, 'r1', $x).term == $second)",
      within: '5s',
      bind: { $last: "peer('s5').term" },
      expect: ["leader('r1') == 's5'", '!op(1).ok'],
      highlight: ['entry:{{$x}}'],
      title: 'Yes, and it replaces the entry.',
      say: 'S5 is the leader in term {{$last}} and replaces entry {{$x}} on S2, S3 and S4 with its own. If S1 had committed its entry, an acknowledged write would be lost now.',
    },
  ],
});
