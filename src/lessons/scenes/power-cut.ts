// All stores lose power in the middle of a write: what is on disk, and what was only in memory.

import { defineScene } from '../../scenes/scene-format.ts';

export const powerCut = defineScene({
  format: 'loom/1',
  id: 'power-cut',
  title: 'What survives a power cut?',
  minutes: 4,
  seed: 5,
  cluster: { stores: 3 },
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
      say: 'c1 wrote ann: entry {{$safe}} is on every disk, and c1 has its confirmation.',
    },
    {
      id: 'in-memory',
      do: ['put bob 7'],
      until: 'peer($leader).lastIndex > $safe && peer($leader).persisted == $safe',
      within: '3s',
      bind: { $new: 'peer($leader).lastIndex' },
      expect: ["messages().some(m => m.kind == 'append')"],
      highlight: ['entry:{{$leader}}/{{$new}}', 'store:{{$leader}}'],
      say: 'Now c1 writes bob. {{$leader}} has entry {{$new}} in memory and is already sending it, while its own disk is still writing.',
    },
    {
      id: 'dark',
      do: ['kill s1', 'kill s2', 'kill s3'],
      until: '100ms',
      expect: ['stores().every(s => !s.up)', '!op(2).ok'],
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      say: 'Every store loses power. What was only in memory is gone: who was the leader, the messages in flight, entry {{$new}}. The disks keep what was synced.',
    },
    {
      id: 'read-back',
      do: ['restart s1', 'restart s2', 'restart s3'],
      until:
        "stores().every(s => s.incarnation == 2 && peer(s.id).role == 'follower') && count('raftstore/store-started') == 6",
      within: '5s',
      expect: [
        'stores().every(s => s.up && s.incarnation == 2)',
        "stores().every(s => peer(s.id).role == 'follower' && peer(s.id).lastIndex == $safe)",
        'stores().every(s => peer(s.id).term == $term)',
      ],
      highlight: ['log:s1', 'log:s2', 'log:s3'],
      say: 'The stores start from their disks. Each knows its term {{$term}}, its vote and its log up to entry {{$safe}}. None knows a leader, because that is never written to disk.',
    },
    {
      id: 'elected',
      do: ['set-timer s1 1500ms s2 1200ms s3 1900ms'],
      until: "leader('r1') != null && region('r1').commit == region('r1').lastIndex",
      within: '10s',
      bind: { $now: "leader('r1')", $next: "region('r1').term" },
      expect: ['$next > $term'],
      highlight: ['store:{{$now}}'],
      say: 'They elect a leader just as they did the first time: {{$now}}, in term {{$next}}.',
    },
    {
      id: 'kept',
      ask: {
        question: 'c1 had its answer for ann, but not for bob. What is still there?',
        options: [
          { id: 'ann', text: 'ann' },
          {
            id: 'both',
            text: 'ann and bob',
            why: 'bob was only in the memory of one store. c1 never got an answer, so nothing that was promised is missing.',
          },
          {
            id: 'none',
            text: 'Nothing',
            note: 'Every store was down',
            why: 'Memory is gone, but disks are not. ann was on every disk before c1 got its answer.',
          },
        ],
        answer: "op(3).value != '43' ? 'none' : op(4).value == null ? 'ann' : 'both'",
        rule: 'A client gets its answer only when a majority has the write on disk.',
      },
      do: ['get ann', 'get bob'],
      until: 'op(3).ended && op(4).ended',
      within: '10s',
      expect: ["op(3).value == '43'", 'op(4).ok && op(4).value == null', '!op(2).ok'],
      highlight: ['client:c1', 'entry:{{$safe}}'],
      title: 'ann is there.',
      say: 'It was acknowledged, so it was on disk. bob is gone, but c1 was never told that it was written.',
    },
  ],
});
