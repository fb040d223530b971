// PD's leader dies: what stops, what goes on, and why the next leader waits and then skips ahead.

import { defineScene } from '../../scenes/scene-format.ts';

export const losePdLeader = defineScene({
  format: 'loom/1',
  id: 'lose-pd-leader',
  title: 'Lose PD’s leader',
  minutes: 6,
  seed: 1,
  cluster: { stores: 3, clients: 2, pds: 3 },
  picture: 'cards',
  script: [
    {
      id: 'three',
      do: ['c1: put ann 100', 'c2: begin as A', 'c2: put bob 1', 'c2: commit A'],
      until: "op(1).ended && txn('A').phase == 'done'",
      within: '15s',
      expect: ["pdLeader() == 'pd1'"],
      highlight: ['pd'],
      title: 'PD is a Raft group too.',
      say: 'It has three members, and only the leader, PD1, gives out timestamps. The pd-ctl command “member” lists them.',
    },
    {
      id: 'kill',
      ask: {
        question: 'PD1 dies. c1 writes a raw key, and c2 begins a transaction. Who has to wait?',
        options: [
          {
            id: 'both',
            text: 'Both',
            why: 'c1 has the Region in its cache, and a raw write needs no timestamp. It never talks to PD.',
          },
          { id: 'txn', text: 'Only the transaction' },
          {
            id: 'nobody',
            text: 'Nobody',
            why: 'A transaction begins with a timestamp, and PD’s followers give out none.',
          },
        ],
        answer: "op(5).ended && !op(6).ended ? 'txn' : 'both'",
        rule: 'Without PD’s leader there are no timestamps, lookups or orders. Regions work on.',
      },
      do: ['kill pd1', 'c1: put ann 101', 'c2: begin as B'],
      until: 'op(5).ended',
      expect: ['op(5).ok', 'pdLeader() == null'],
      highlight: ['client:c1', 'client:c2'],
      title: 'Stores do not need PD to write.',
      say: 'c1’s write is done. c2 waits for a timestamp, and asks all members who leads.',
    },
    {
      id: 'lease',
      until: "seen('pd/lease-awaited')",
      within: '15s',
      expect: ['pdLeader() == null'],
      highlight: ['pd'],
      title: 'The winner has to wait.',
      say: 'The other two have held an election. But they can’t tell a dead PD1 from one that is cut off and still serving, so its lease must run out first.',
    },
    {
      id: 'skip',
      until: 'op(6).ended',
      within: '15s',
      expect: ["txn('B').startTs > txn('A').commitTs", "pdLeader() != 'pd1'"],
      highlight: ['pd', 'client:c2'],
      title: 'Timestamps go on, and never back.',
      say: 'The group had saved a bound that PD1 never passed. The new leader starts above it, whatever its own clock says. c2 has found it and has its timestamp.',
    },
    {
      id: 'return',
      do: ['restart pd1'],
      until: '1s',
      expect: ["pdLeader() != 'pd1'"],
      highlight: ['pd'],
      say: 'PD1 comes back as a follower. The group can survive one failure again.',
    },
    {
      id: 'planned',
      ask: {
        question: 'Now the leader hands over on request. Does PD1 wait for the lease too?',
        options: [
          {
            id: 'waits',
            text: 'Yes, as before',
            why: 'The wait is for a leader that may still be serving. This one stops first, and deletes its key to say so.',
          },
          { id: 'at-once', text: 'No, it takes over at once' },
        ],
        answer: "count('pd/lease-awaited') == 1 ? 'at-once' : 'waits'",
        rule: 'A leader that resigns gives up its lease.',
      },
      do: ['member leader transfer pd1'],
      until: "pdLeader() == 'pd1'",
      highlight: ['pd'],
      title: 'Move the leader before you stop it.',
      say: 'That took a fraction of a second instead of several. So run “member leader transfer” before you restart the member that leads.',
    },
  ],
});
