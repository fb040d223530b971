// A lesson in which PD removes an isolated store's replica. The store rejoins and finds out, without disrupting the Region.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from './accounts.ts';

export const removed = defineScene({
  id: 'removed',
  title: 'What if a removed store comes back?',
  minutes: 3,
  seed: 15,
  cluster: { stores: 4, config: { 'replication.max-replicas': 3, ...STILL_PD } },
  steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
  picture: 'majority',
  show: ['all-stores', 'values', 'region', 'lists', 'tombstones'],
  script: [
    {
      id: 'members',
      do: ['put ann 1'],
      until: "op(1).ended && peer('s3').persisted == region('r1').lastIndex",
      within: '10s',
      bind: { $epoch: "region('r1').confVer" },
      expect: ["leader('r1') == 's1'", "store('s4').regions.length == 0"],
      highlight: ['mark:voters'],
      title: 'Each replica keeps a list of the members.',
      say: 'Region 1 has [three voting members](mark:voters): S1, S2 and S3. S1 is the leader. S4 is empty.',
    },
    {
      id: 'away',
      do: ['isolate s3', 'operator add transfer-peer r1 s3 s4'],
      until: "peer('s4') != null",
      within: '10s',
      show: ['all-stores', 'values', 'region', 'voters', 'pd'],
      highlight: ['store:s3', 'store:s4'],
      title: 'S3 is cut off, so we replace it.',
      say: 'We ask PD to move the replica of [S3](store:s3) to [S4](store:s4). S4 starts as a learner, which gets the data but has no vote.',
    },
    {
      id: 'joint',
      until:
        "seen('raftstore/region-changed', e => e.node == 's1' && e.to.peers.some(p => p.role == 'IncomingVoter'))",
      within: '20s',
      expect: ["seen('raft/snapshot-restored', e => e.node == 's4')"],
      show: ['all-stores', 'values', 'region', 'voters'],
      highlight: ['mark:voters', 'mark:old-voters'],
      title: 'For a moment, two majorities are needed.',
      say: 'S4 has caught up. One log entry adds S4 and removes S3. Until that change is complete, each decision needs a majority of [the old three](mark:old-voters) and of [the new three](mark:voters).',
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
      highlight: ['mark:voters', 'mark:old-voters'],
      title: 'S3 is no longer a member.',
      say: '[The new list](mark:voters) has raised the Region’s epoch: its conf_ver went from {{$epoch}} to {{$now}}. S3 still has [the old list](mark:old-voters).',
    },
    {
      id: 'asks',
      ask: {
        question:
          'S3 comes back, does not know that it was removed, and asks for votes. What does it get?',
        options: [
          {
            id: 'votes',
            text: 'The votes of its old peers',
            why: 'Its request carries the old epoch, so the others can tell that [S3](store:s3) is no longer a member. They tell it so, and it deletes its replica.',
          },
          { id: 'told', text: 'The news of its removal' },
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
      say: 'The network heals, and [S3](store:s3) asks for votes with its old epoch. The others answer that it was removed, so S3 deletes its replica.',
      try: {
        say: 'Click S3 to keep it cut off. Does it find out that it was removed?',
        from: 'asks',
        handles: [
          {
            name: '$link',
            on: 'link:s3',
            values: ['isolate', 'heal'],
            start: 'heal',
            label: ['Cut off', 'Connected'],
          },
        ],
        do: ['{{$link}} s3', "wait until {peer('s3') == null} within 5s"],
        goal: {
          when: "link('s3', 's1').cut && peer('s3') != null",
          say: 'No news reaches S3, so it keeps its replica. Without votes, it can do no harm.',
        },
      },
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
      show: ['all-stores', 'values', 'region', 'saved', 'tombstones'],
      highlight: ['store:s3', 'mark:saved'],
      title: 'The Region is not disturbed.',
      say: 'S1 is still the leader in term {{$term}}, and [the next write](mark:saved) succeeds. [S3](store:s3) keeps a tombstone, a note that its replica is gone, so that a late message cannot bring it back.',
    },
  ],
});
