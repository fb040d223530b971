// PD removes the replica of a store that is cut off. The store comes back, learns of it, and disturbs nothing.

import { defineScene } from '../../scenes/scene-format.ts';

export const removed = defineScene({
  format: 'loom/1',
  id: 'removed',
  title: 'What if a removed store comes back?',
  minutes: 3,
  seed: 15,
  cluster: {
    stores: 4,
    config: {
      'replication.max-replicas': 3,
      'schedule.leader-schedule-limit': 0,
      'schedule.region-schedule-limit': 0,
    },
  },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  script: [
    {
      id: 'members',
      do: ['put ann 1'],
      until: "op(1).ended && peer('s3').persisted == region('r1').lastIndex",
      within: '10s',
      bind: { $epoch: "region('r1').confVer" },
      expect: ["leader('r1') == 's1'", "store('s4').regions.length == 0"],
      highlight: ['store:s1', 'store:s2', 'store:s3'],
      say: 'Region 1 has replicas on S1, S2 and S3, and S1 is the leader. S4 is empty.',
    },
    {
      id: 'away',
      do: ['isolate s3', 'operator add transfer-peer r1 s3 s4'],
      until: "peer('s4') != null",
      within: '10s',
      highlight: ['store:s3', 'store:s4', 'pd'],
      say: 'S3 is cut off. We ask PD to move its replica to S4, which starts as a learner.',
    },
    {
      id: 'joint',
      until:
        "seen('raftstore/region-changed', e => e.node == 's1' && e.to.peers.some(p => p.role == 'IncomingVoter'))",
      within: '20s',
      expect: ["seen('raft/snapshot-restored', e => e.node == 's4')"],
      highlight: ['store:s1', 'store:s2', 'store:s4'],
      say: 'S4 has caught up. One log entry adds S4 and removes S3. Until that change is complete, each decision needs a majority of the old three and of the new three.',
    },
    {
      id: 'out',
      until: "operators().length == 0 && seen('raft/became-pre-candidate', e => e.node == 's3')",
      within: '20s',
      bind: { $now: "region('r1').confVer", $term: "region('r1').term" },
      expect: [
        "last('pd/operator-ended').status == 'SUCCESS'",
        "!seen('raftstore/peer-destroyed')",
        "store('s3').regions.includes(1)",
        '$now > $epoch',
      ],
      highlight: ['store:s3'],
      say: 'S3 is no longer a member: the Region’s conf_ver went from {{$epoch}} to {{$now}}. S3 cannot know that. It hears nothing from the leader and asks for votes, but its requests reach no one.',
    },
    {
      id: 'asks',
      ask: {
        question:
          'S3 comes back, does not know that it was removed, and asks for votes. What does it get?',
        options: [
          {
            id: 'votes',
            text: 'Votes',
            note: 'It was a member once',
            why: 'Its request carries the old epoch, so the others can tell that it is no longer a member.',
          },
          { id: 'told', text: 'The news that it was removed' },
        ],
        answer: "$why == 'told' ? 'told' : 'votes'",
        rule: 'Every message carries its sender’s epoch.',
      },
      do: ['heal'],
      until: "seen('raftstore/peer-destroyed', e => e.node == 's3')",
      within: '10s',
      bind: { $why: "first('raftstore/peer-destroyed').reason" },
      expect: ["$why == 'told'"],
      highlight: ['store:s3'],
      title: 'The news that it was removed.',
      say: 'The network heals. S3 still asks for votes, with its old epoch. Instead of a vote it gets a tombstone message: it was removed. So S3 deletes its replica.',
    },
    {
      id: 'undisturbed',
      do: ['put ann 2'],
      until: 'op(2).ended',
      within: '5s',
      expect: [
        'op(2).ok',
        "leader('r1') == 's1'",
        "region('r1').term == $term",
        "store('s3').regions.length == 0",
      ],
      highlight: ['store:s1'],
      say: 'S1 is still the leader in term {{$term}}. S3 keeps a tombstone, so that a late message cannot bring its replica back to life.',
    },
  ],
});
