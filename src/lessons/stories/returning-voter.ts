// A lesson about a real TiKV bug. A removed voter's tombstone is overwritten by one that names no peer, so a late vote
// request makes the store create that voter again.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from '../scenes/accounts.ts';
import type { TrueStory } from './true-story.ts';

const GUARD = 'raftstore/tombstone-keeps-id';

export const returningVoter: TrueStory = {
  guard: GUARD,
  clue: { step: 'two-leaders', about: 's1' },
  reports: [
    { name: 'tikv/tikv#10533', address: 'https://github.com/tikv/tikv/issues/10533' },
    { name: 'tikv/tikv#11457', address: 'https://github.com/tikv/tikv/pull/11457' },
  ],
  scene: defineScene({
    id: 'story-voter',
    title: 'The voter who came back from the grave',
    minutes: 8,
    seed: 1,
    cluster: {
      stores: 4,
      config: { ...STILL_PD, 'replication.max-replicas': 3, 'schedule.replica-schedule-limit': 0 },
    },
    steer: [{ electionTimeout: { s2: '1100ms', s1: '1900ms', s3: '1900ms' } }],
    picture: 'majority',
    show: ['all-stores', 'region', 'lists', 'peers', 'tombstones'],
    script: [
      {
        id: 'symptom',
        do: [`mutate ${GUARD} on`],
        until: "leader('r1') == 's2' && quiet()",
        bind: { $voter: "peer('s3').peer" },
        highlight: ['mark:voters'],
        title: 'A Region ends up with two leaders.',
        say: 'That is the bug report: neither steps down, and no disk loses anything. We start with [three voters](mark:voters), on S1, S2 and S3. Each replica has a number, its peer id.',
      },
      {
        id: 'joins',
        do: ['isolate s1', 'add-peer r1 s4'],
        until: '1200ms',
        expect: ["peer('s4').applied > 5"],
        highlight: ['store:s1', 'store:s4'],
        title: 'S1 is cut off, and S4 joins.',
        say: '[S4](store:s4) becomes a fourth voter. [S1](store:s1) misses this and all that follows, so it keeps its old list of voters.',
      },
      {
        id: 'leaves',
        do: ['remove-peer r1 s3'],
        until: '800ms',
        expect: ["peer('s3') == null"],
        highlight: ['store:s3'],
        title: 'S3’s voter is removed.',
        say: '[S3](store:s3) deletes its replica. It leaves a tombstone, a note on disk that the replica is gone for good.',
      },
      {
        id: 'learner',
        do: ['hold snapshot-chunk', 'add-learner r1 s3'],
        until: '800ms',
        highlight: ['store:s3'],
        title: 'S3 gets a new replica.',
        say: 'Later [S3](store:s3) gets a learner, a replica without a vote. It has a new peer id, is empty, and waits for its snapshot.',
      },
      {
        id: 'again',
        do: ['remove-peer r1 s3'],
        until: '500ms',
        highlight: ['store:s3'],
        title: 'The plan changes.',
        say: 'The learner on [S3](store:s3) is removed before it has any data.',
      },
      {
        id: 'buried',
        do: ['discard snapshot-chunk', 'release all'],
        until: "count('raftstore/peer-destroyed') >= 2",
        within: '60s',
        highlight: ['store:s3'],
        title: 'S3 has written a second tombstone.',
        say: 'The learner was deleted like the voter before it, and left a tombstone too. [S3](store:s3) has no replica now, but S1 still lists it as a voter.',
      },
      {
        id: 'two-leaders',
        do: ['heal', 'partition s1,s3|s2,s4'],
        until: "leaders('r1').length == 2",
        show: ['all-stores', 'region', 'lists'],
        highlight: ['store:s1', 'store:s2'],
        title: 'S1 and S2 both lead.',
        say: '[S1](store:s1) can reach S3 again, but nobody else. It asks for votes, and wins, while [S2](store:s2) still leads. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'Where did S1’s second vote come from?',
          options: [
            { id: 'ghost', text: 'From the old voter on S3' },
            {
              id: 'learner',
              text: 'From the new learner on S3',
              why: 'S1 never heard of the learner, which was gone anyway. It asked for the old voter, and [S3](store:s3) created that replica again.',
            },
            {
              id: 'none',
              text: 'From nowhere: one was enough',
              why: 'S1 still counts three voters, so it needs two votes. It asked S3 for the old voter, and [S3](store:s3) created that replica again.',
            },
          ],
          answer: "peer('s3').peer == $voter && peer('s3').vote == 's1' ? 'ghost' : 'learner'",
          rule: 'A replica that was removed must never come back: it has forgotten its log and its votes.',
          decidedBy: GUARD,
        },
        highlight: ['store:s3', 'mark:old-voters'],
        title: 'S3 created the old voter again.',
        say: 'A store keeps one tombstone per Region. The learner knew no members, so its empty tombstone replaced the voter’s. When S1 asked for peer {{$voter}} from [its old list](mark:old-voters), nothing told [S3](store:s3) that it was dead.',
        try: {
          say: 'Drag S1’s late request to before the learner’s tombstone. Does the old voter still come back?',
          from: 'again',
          handles: [
            {
              name: '$late',
              values: [0, 1],
              start: 1,
              label: ['Before the tombstone', 'After the tombstone'],
            },
          ],
          do: [
            'remove-peer r1 s3',
            'wait until {$late == 0} within 500ms',
            'discard snapshot-chunk',
            'release all',
            'heal',
            'partition s1,s3|s2,s4',
            "wait until {leaders('r1').length == 2} within 3s",
          ],
          goal: {
            when: "!leaders('r1').includes('s1') && peer('s3').peer != $voter",
            say: 'The old voter stays dead, and S1 cannot win. The bug needs the learner’s empty tombstone.',
          },
        },
      },
      {
        id: 'guard',
        highlight: ['store:s3'],
        title: 'The guard: sign the tombstone.',
        say: 'In TiKV even an empty tombstone now names its peer. Peer ids only grow, so a message for that id or an older one creates nothing. [S3](store:s3) would not have created the old voter again.',
      },
    ],
  }),
};
