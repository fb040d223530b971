// A lesson on Figure 8 of the Raft paper: why an entry stored on a majority might still be uncommitted.

import { defineScene } from '../../scenes/scene-format.ts';

const LONG_TIMEOUTS = 'set-timer s2 60s s3 60s s4 60s';
/** Drops one of the append messages from S5 that the lesson is holding back. */
const DROP_FROM_S5 = "drop {messages().find(m => m.kind == 'append' && m.from == 's5').id}";
const WITH_WINNERS = ['terms', 'winners'];

export const figure8 = defineScene({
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
  picture: 'logs',
  show: ['terms'],
  steer: [{ electionTimeout: { s1: '1100ms', s2: '60s', s3: '60s', s4: '60s', s5: '60s' } }],
  script: [
    {
      id: 'equal',
      do: ['put joe 30', 'put kim 25', 'put bob 70', 'put eve 55'],
      until:
        "leader('r1') == 's1' && ops().every(o => o.ok) && stores().every(s => peer(s.id).applied == region('r1').lastIndex)",
      within: '10s',
      bind: { $first: "region('r1').term", $same: "region('r1').commit" },
      highlight: ['entry:{{$same}}'],
      title: 'Five logs agree.',
      say: 'All five stores have the same log, up to [entry {{$same}}](entry:{{$same}}). Each entry records the term of the leader that created it. S1 is the leader in [term {{$first}}](term:{{$first}}).',
    },
    {
      id: 'only-two',
      do: ['partition s1,s2,c1|s3,s4,s5', 'put ann 1'],
      until: "peer('s2').persisted > $same && peer('s1').persisted > $same",
      within: '2s',
      bind: { $x: "peer('s1').persisted" },
      expect: ["region('r1').commit == $same"],
      highlight: ['entry:{{$x}}'],
      title: 'A write reaches only two disks.',
      say: 'S1 and S2 are cut off from the other three. A client writes ann = 1, and [entry {{$x}}](entry:{{$x}}) reaches only S1 and S2. Two of five are not a majority, so the client waits.',
    },
    {
      id: 'another',
      do: ['kill s1', 'hold MsgAppend from s5', LONG_TIMEOUTS, 'campaign s5'],
      until: "leader('r1') == 's5' && peer('s5').persisted == $x",
      within: '5s',
      bind: { $second: "peer('s5').term" },
      expect: [
        "entry('s5', 'r1', $x).term == $second",
        "['s3', 's4'].every(s => peer(s).vote == 's5' && peer(s).lastIndex == $same)",
      ],
      highlight: ['store:s5', 'entry:s5/{{$x}}'],
      title: 'A second leader uses the same index.',
      say: 'S1 loses power, and [S5](store:s5) wins [term {{$second}}](term:{{$second}}) with the votes of S3 and S4. It never saw ann, so its empty first entry is [another entry {{$x}}](entry:s5/{{$x}}). We hold back its copies.',
    },
    {
      id: 'back',
      do: ['kill s5', DROP_FROM_S5, DROP_FROM_S5, 'heal', 'restart s1'],
      until: "count('raftstore/store-started', e => e.node == 's1') == 2",
      within: '5s',
      highlight: ['entry:{{$x}}'],
      title: 'Two entries compete for one place.',
      say: 'S5 loses power, S1 comes back, and the network heals. The disks now disagree about [entry {{$x}}](entry:{{$x}}): two have the one from [term {{$first}}](term:{{$first}}), and S5 has the one from [term {{$second}}](term:{{$second}}).',
    },
    {
      id: 'leads-again',
      do: ['set-timer s1 60s', 'hold MsgAppend from s1 to s2', 'campaign s1', 'campaign s1'],
      until: "leader('r1') == 's1' && peer('s3').lastIndex == $x && peer('s4').lastIndex == $x",
      within: '5s',
      bind: { $third: "peer('s1').term" },
      expect: ["entry('s3', 'r1', $x).term == $first", '$third > $second'],
      highlight: ['store:s1', 'entry:{{$x}}'],
      title: 'The older entry spreads.',
      say: '[S1](store:s1) wins [term {{$third}}](term:{{$third}}) and adds its no-op. But first it copies [entry {{$x}}](entry:{{$x}}) to S3 and S4, which are writing it to disk.',
    },
    {
      id: 'on-most',
      ask: {
        question: 'Is ann = 1 safe once four disks have it?',
        options: [
          {
            id: 'safe',
            text: 'Yes',
            note: 'Four of five are a majority',
            why: 'Votes go by the last term in a log. [Entry {{$x}}](entry:{{$x}}) is from [term {{$first}}](term:{{$first}}) and S5’s log ends in [term {{$second}}](term:{{$second}}), so [S5 could still win](mark:rival). S1 must first copy an entry from [term {{$third}}](term:{{$third}}) to a majority.',
          },
          { id: 'unsafe', text: 'No', note: 'The fifth has another entry' },
        ],
        answer: "region('r1').commit >= $x ? 'safe' : 'unsafe'",
        rule: 'A leader counts disks only for entries of its own term.',
        decidedBy: { rule: 'raft/commit-current-term', holds: false },
      },
      do: ['s3', 's4', 's5'].map((store) => `hold MsgAppend from s1 to ${store}`),
      until: "seen('raft/commit-held', e => e.node == 's1')",
      within: '2s',
      bind: { $own: "peer('s1').lastIndex" },
      expect: [
        "region('r1').commit == $same",
        "['s1', 's2', 's3', 's4'].every(s => peer(s).persisted >= $x && entry(s, 'r1', $x).term == $first)",
      ],
      highlight: ['entry:{{$x}}'],
      show: WITH_WINNERS,
      title: 'A majority has it, and it is still not safe.',
      say: '[Entry {{$x}}](entry:{{$x}}) is on four disks, but it is from [term {{$first}}](term:{{$first}}). S5’s log ends in [term {{$second}}](term:{{$second}}), so [S5 could still win](mark:rival) and erase it. S1 must first copy an entry from [term {{$third}}](term:{{$third}}) to a majority.',
      try: {
        say: 'Drag entry {{$own}} to more stores, until S5 can no longer win.',
        handles: [{ name: '$to', on: 'copy', values: ['s3', 's4'], label: 'Copy entry {{$own}}' }],
        do: ['release MsgAppend from s1 to {{$to}}', 'wait 150ms'],
        goal: {
          when: "region('r1').commit >= $own",
          say: 'Three of five logs now end in a newer term than S5’s. Entry {{$own}} is committed, and ann = 1 with it.',
        },
      },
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
      highlight: ['entry:s5/{{$x}}', 'mark:rival'],
      show: WITH_WINNERS,
      title: 'The newest last term gets the votes.',
      say: 'S1 dies before it copies entry {{$own}}, and S5 comes back. [S5’s last entry](entry:s5/{{$x}}) is from [term {{$second}}](term:{{$second}}). The logs of S2, S3 and S4 end in [term {{$first}}](term:{{$first}}), so [they would vote for S5](mark:rival).',
    },
    {
      id: 'erased',
      do: ['campaign s5', 'campaign s5'],
      until: "region('r1').commit > $x && ['s2', 's3', 's4'].every(s => peer(s).persisted > $x)",
      within: '5s',
      bind: { $last: "peer('s5').term" },
      expect: [
        "leader('r1') == 's5'",
        "['s2', 's3', 's4'].every(s => entry(s, 'r1', $x).term == $second)",
        '!op(5).ok',
      ],
      highlight: ['entry:{{$x}}'],
      title: 'S5 wins and erases the write.',
      say: 'S5 is the leader in [term {{$last}}](term:{{$last}}) and replaces [entry {{$x}}](entry:{{$x}}) on S2, S3 and S4 with its own. S1 was right not to confirm ann = 1: a confirmed write would be lost now.',
    },
  ],
});
