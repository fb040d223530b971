// All stores lose power in the middle of a write: what is on disk, and what was only in memory.

import { defineScene } from '../../scenes/scene-format.ts';
import { powerSwitch } from './power-switch.ts';

const POWER_CUT = ['kill s1', 'kill s2', 'kill s3'];

export const powerCut = defineScene({
  format: 'loom/1',
  id: 'power-cut',
  title: 'What survives a power cut?',
  minutes: 4,
  seed: 5,
  cluster: { stores: 3 },
  picture: 'logs',
  show: ['client'],
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1600ms', s3: '2s' } }],
  script: [
    {
      id: 'acknowledged',
      do: ['put ann 43'],
      until: "op(1).ended && stores().every(s => peer(s.id).persisted == region('r1').lastIndex)",
      within: '10s',
      bind: { $leader: "leader('r1')", $term: "region('r1').term", $safe: "region('r1').commit" },
      expect: ['op(1).ok'],
      highlight: ['entry:{{$safe}}', 'client:c1'],
      title: 'A confirmed write is on disk.',
      say: 'The client [c1](client:c1) wrote ann = 43. [Entry {{$safe}}](entry:{{$safe}}) reached the disks first, and only then did the leader confirm it. A disk keeps its data without power. Memory does not.',
    },
    {
      id: 'in-memory',
      do: ['put bob 7'],
      until: 'peer($leader).lastIndex > $safe && peer($leader).persisted == $safe',
      within: '3s',
      bind: { $new: 'peer($leader).lastIndex' },
      expect: ["messages().some(m => m.kind == 'append')"],
      highlight: ['entry:{{$new}}', 'mark:memory'],
      title: 'Writing to a disk takes time.',
      say: 'Now c1 writes [bob](entry:{{$new}}). {{$leader}} has it [in memory](mark:memory), and is still writing it to disk. The other copies are on their way.',
    },
    {
      id: 'dark',
      ask: {
        question: 'All three stores lose power right now. Which writes survive?',
        options: [
          {
            id: 'both',
            text: 'ann and bob',
            note: 'The leader has both',
            why: '{{$leader}} had [bob](mark:lost) only in memory, and the copies arrived at stores without power. But c1 never got an answer for bob, so no promise is broken.',
          },
          { id: 'ann', text: 'Only ann' },
          {
            id: 'none',
            text: 'Neither',
            note: 'Every store is down',
            why: 'Memory is gone, and [bob](mark:lost) with it. But the disks are not: [ann](entry:{{$safe}}) was on disk before c1 got its answer.',
          },
        ],
        answer:
          "stores().some(s => peer(s.id).persisted >= $new) ? 'both' : stores().some(s => peer(s.id).persisted >= $safe) ? 'ann' : 'none'",
        rule: 'A client gets its answer only when a majority has the write on disk.',
      },
      do: POWER_CUT,
      until: '100ms',
      expect: ['stores().every(s => !s.up)', '!op(2).ok'],
      highlight: ['entry:{{$new}}', 'mark:lost'],
      title: 'Only ann survives.',
      say: 'The disks keep [ann](entry:{{$safe}}). But [bob](mark:lost) was only in memory, so it is gone. No promise is broken, because c1 never got an answer for bob.',
      try: {
        say: 'Move the power cut later. When is bob sure to survive, and when is it confirmed?',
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
      },
    },
    {
      id: 'read-back',
      do: ['restart s1', 'restart s2', 'restart s3'],
      until:
        "stores().every(s => s.incarnation == 2 && peer(s.id).role == 'follower') && count('raftstore/store-started') == 6",
      within: '5s',
      expect: [
        'peer($leader).vote == $leader && peer($leader).applied < $safe',
        'stores().every(s => s.up && s.incarnation == 2)',
        "stores().every(s => peer(s.id).role == 'follower' && peer(s.id).lastIndex == $safe)",
        'stores().every(s => peer(s.id).term == $term)',
      ],
      picture: 'inside',
      highlight: ['store:{{$leader}}', 'mark:vote', 'entry:{{$safe}}'],
      title: 'The stores restart from their disks.',
      say: '[{{$leader}}](store:{{$leader}}) reads its log, term and [vote for itself](mark:vote). No disk records who leads. The cut took ann’s unsynced row, but [entry {{$safe}}](entry:{{$safe}}) will write it again. TiKV keeps such rows in RocksDB, a sorted map on disk.',
    },
    {
      id: 'elected',
      do: ['set-timer s1 1500ms s2 1200ms s3 1900ms'],
      until: "leader('r1') != null && region('r1').commit == region('r1').lastIndex",
      within: '10s',
      bind: { $now: "leader('r1')", $next: "region('r1').term" },
      expect: ['$next > $term'],
      highlight: ['entry:{{$new}}', 'store:{{$now}}'],
      title: 'A new leader carries on.',
      say: '[{{$now}}](store:{{$now}}) wins the election for [term {{$next}}](term:{{$next}}). Like every new leader, it first adds a no-op, an empty entry. That becomes [entry {{$new}}](entry:{{$new}}), the place that bob would have had.',
    },
    {
      id: 'kept',
      do: ['get ann', 'get bob'],
      until: 'op(3).ended && op(4).ended',
      within: '10s',
      expect: ["op(3).value == '43'", 'op(4).ok && op(4).value == null', '!op(2).ok'],
      highlight: ['client:c1', 'entry:{{$safe}}'],
      title: 'What was confirmed is still there.',
      say: 'Every disk has [ann = 43](entry:{{$safe}}), but not bob. An unconfirmed write survives if the next leader has it. Here, two disks would make that certain. With one, it depends on who wins. So [c1](client:c1) has to check.',
      try: {
        say: 'Switch the stores off and on, in any order. Can you make a disk lose ann?',
        handles: ['s1', 's2', 's3'].map((store) => powerSwitch(store, 'on')),
        do: ['wait 2500ms'],
      },
    },
  ],
});
