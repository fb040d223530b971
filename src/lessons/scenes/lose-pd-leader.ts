// A lesson on losing PD's leader: what stops, what continues, and why the next leader waits and then skips ahead.

import { defineScene } from '../../scenes/scene-format.ts';

const OFFSETS = [-4500, -4000, -3500, -3000, -2500, -2000, -1000, 0];

export const losePdLeader = defineScene({
  id: 'lose-pd-leader',
  title: 'Lose PD’s leader',
  minutes: 6,
  seed: 1,
  cluster: { stores: 3, clients: 2, pds: 3 },
  picture: 'timestamps',
  show: ['bound'],
  script: [
    {
      id: 'three',
      do: ['skew pd2 -4s', 'c1: put ann 100', 'c2: begin as A', 'c2: put bob 1', 'c2: commit A'],
      until: "op(1).ended && txn('A').phase == 'done'",
      within: '15s',
      expect: ["pdLeader() == 'pd1'"],
      show: [],
      highlight: ['mark:newest', 'pd'],
      title: 'PD gives out timestamps that only rise.',
      say: 'Transactions are put in order by [timestamps](mark:newest), which come from PD, the Placement Driver. PD runs on three machines, its [members](pd). They elect a leader, just as stores do, and only that leader gives out timestamps.',
    },
    {
      id: 'bound',
      highlight: ['mark:bound'],
      title: 'PD saves a bound, not each timestamp.',
      say: 'Saving every timestamp would be slow. So PD’s leader, PD1, saves only [a bound](mark:bound) on a majority of members, and gives out timestamps below it from memory.',
    },
    {
      id: 'kill',
      ask: {
        question: 'PD1 dies. c1 writes without a transaction, and c2 begins one. Who has to wait?',
        options: [
          {
            id: 'both',
            text: 'Both clients',
            why: '[c1’s write](mark:write) needs no timestamp, and c1 remembers which store to ask. So it does not need PD. [PD1’s lease](mark:lease-left), its right to lead for a short time, has yet to run out.',
          },
          { id: 'txn', text: 'Only the second' },
          {
            id: 'nobody',
            text: 'Neither client',
            why: 'A transaction begins with a timestamp, and PD’s followers give out none. So [c2 waits](mark:timestamp). [PD1’s lease](mark:lease-left), its right to lead for a short time, has yet to run out.',
          },
        ],
        answer: "op(5).ended && !op(6).ended ? 'txn' : 'both'",
        rule: 'Without PD’s leader, no transaction can begin. The stores keep working.',
      },
      do: ['kill pd1', 'c1: put ann 101', 'c2: begin as B'],
      until: 'op(5).ended',
      expect: ['op(5).ok', 'pdLeader() == null'],
      highlight: ['mark:timestamp', 'mark:write'],
      title: 'Only the transaction waits.',
      say: '[c1’s write](mark:write) is done, because only transactions need a timestamp. c2 [waits for one](mark:timestamp). [PD1’s lease](mark:lease-left), its right to lead for a short time, has yet to run out.',
    },
    {
      id: 'lease',
      until: "seen('pd/lease-awaited')",
      within: '15s',
      expect: ['pdLeader() == null'],
      highlight: ['mark:waits-out', 'mark:lease-left'],
      title: 'The winner has to wait.',
      say: 'PD2 wins the election. But PD1 might only be cut off, and may serve until [its lease](mark:lease-left) ends. PD2 cannot see when that is, so it [waits out a whole lease](mark:waits-out), and a little more.',
    },
    {
      id: 'skip',
      until: 'op(6).ended',
      within: '15s',
      expect: ["txn('B').startTs > txn('A').commitTs", "pdLeader() != 'pd1'"],
      show: ['clock'],
      highlight: ['mark:jump', 'mark:bound', 'mark:newest'],
      title: 'Timestamps go on, and never back.',
      say: 'PD2 cannot know which timestamp PD1 gave out last. It knows only the [saved bound](mark:bound), which PD1 never passed. So PD2 [jumps above it](mark:jump), even though we set its clock 4 seconds slow.',
      try: {
        say: 'Drag PD2’s clock as far back as it goes. Does its timestamp fall below the bound?',
        // Restart from the `skip` step, where PD2's clock is still far behind. Clocks never run backward, but from
        // there any offset takes effect immediately.
        from: 'skip',
        handles: [
          {
            name: '$offset',
            on: 'clock:pd2',
            values: OFFSETS,
            start: -4000,
            label: OFFSETS.map((ms) =>
              ms === 0 ? 'PD2’s clock: right' : `PD2’s clock: ${-ms / 1000} s slow`,
            ),
          },
        ],
        do: ['skew pd2 {{$offset}}ms', 'wait until {op(6).ended} within 5s'],
        goal: {
          when: "$offset == -4500 && txn('B').startTs > txn('A').commitTs",
          say: 'However slow its clock is, PD2 starts above the saved bound. Timestamps never go back.',
        },
      },
    },
    {
      id: 'return',
      do: ['restart pd1'],
      until: '1s',
      expect: ["pdLeader() != 'pd1'"],
      highlight: ['pd1'],
      title: 'PD1 returns as a follower.',
      say: '[PD1](pd1) restarts and follows PD2. With three members running, the group can survive one failure again.',
    },
    {
      id: 'planned',
      ask: {
        question: 'Now PD2 hands its leadership to PD1 on request. When does PD1 take over?',
        options: [
          { id: 'at-once', text: 'As soon as PD2 steps down' },
          {
            id: 'waits',
            text: 'Once PD2’s lease runs out',
            why: 'The wait is for a leader that may still be serving. PD2 stops first, and tells the other members that it has given up its lease. So [PD1 leads](mark:leads) at once.',
          },
        ],
        answer: "count('pd/lease-awaited') == 1 ? 'at-once' : 'waits'",
        rule: 'A leader that resigns gives up its lease.',
      },
      do: ['member leader transfer pd1'],
      until: "pdLeader() == 'pd1'",
      highlight: ['mark:leads', 'pd1'],
      title: 'A planned handover needs no wait.',
      say: '[PD1 leads](mark:leads) after a fraction of a second, because PD2 gave up its lease. So before you restart the member that leads, hand its job over with the command “member leader transfer”.',
    },
  ],
});
