// A lesson about a real bug. A store helps renew the leader's lease, then restarts and votes before that lease expires.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from '../scenes/accounts.ts';
import type { TrueStory } from './true-story.ts';
import { delayHandle } from '../scenes/timer-handles.ts';

const GUARD = 'raftstore/vote-after-start';
const CUTS = ['cut s1 s3', 'cut s3 s1', 'cut c2 s1'];

export const forgottenPromise: TrueStory = {
  guard: GUARD,
  clue: { step: 'stale', about: 'c1' },
  reports: [
    { name: 'tikv/tikv#15035', address: 'https://github.com/tikv/tikv/issues/15035' },
    { name: 'tikv/tikv#15085', address: 'https://github.com/tikv/tikv/pull/15085' },
  ],
  scene: defineScene({
    id: 'story-witness',
    title: 'The witness who forgot',
    minutes: 7,
    seed: 1,
    cluster: {
      stores: 3,
      clients: 2,
      config: { ...STILL_PD, 'client.lease-reads': true },
    },
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    picture: 'timestamps',
    show: ['lanes-only', 'unsolved'],
    script: [
      {
        id: 'symptom',
        do: [`mutate ${GUARD} on`, 'c1: put ann 1'],
        until: 'op(1).ended && quiet()',
        bind: { $start: 'now' },
        expect: ["leader('r1') == 's1'"],
        highlight: ['mark:lease', 'store:s1'],
        title: 'The case: a read returns old data.',
        say: 'We start with ann = 1, and every clock is right. [S1](store:s1) leads and has a [lease](mark:lease): for a short time after a majority has answered it, it may serve reads without asking anyone.',
      },
      {
        id: 'one-link',
        do: ['cut s1 s2', 'cut s2 s1', 'c2: get ann'],
        until: "now > $start + 1200 && last('raftstore/lease-changed').until > now * 1000 + 800000",
        expect: ["op(2).value == '1'"],
        highlight: ['mark:cut', 'mark:lease'],
        title: 'One follower is enough for a lease.',
        say: 'S1 is [cut off from S2](mark:cut). S3 still answers S1, and ignores S2’s requests for votes. Two of three are enough: c2 reads ann = 1, and S1 keeps renewing its [lease](mark:lease).',
      },
      {
        id: 'restart',
        do: [...CUTS, 'kill s3', 'restart s3'],
        until: '70ms',
        highlight: ['mark:restart', 'store:s3'],
        title: 'S3 restarts.',
        say: '[S3 restarts](mark:restart), and is back at once with its disk intact. From now on only c1 can reach S1.',
      },
      {
        id: 'election',
        do: ['campaign s2 r1'],
        until: "peer('s2').role == 'leader'",
        within: '500ms',
        expect: ["leaders('r1').length == 2"],
        highlight: ['mark:election', 'store:s2'],
        title: 'S2 wins an election.',
        say: '[S2](store:s2) has not heard from a leader for a long time, so it [asks for votes](mark:election). It wins. S1 knows nothing about it.',
      },
      {
        id: 'write',
        do: ['c2: put ann 2'],
        until: 'op(3).ended',
        expect: ['op(3).ok'],
        highlight: ['mark:write'],
        title: 'ann changes on the other side.',
        say: 'c2 [writes ann = 2](mark:write) through S2, and gets its confirmation.',
      },
      {
        id: 'stale',
        do: ['c1: get ann'],
        until: 'op(4).ended',
        expect: ["op(4).value == '1'"],
        highlight: ['mark:read', 'mark:write'],
        title: 'c1 reads ann = 1.',
        say: 'The [write of 2](mark:write) was confirmed before [this read](mark:read) began. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'What let S1 answer with old data?',
          options: [
            { id: 'early', text: 'S3 voted too early' },
            {
              id: 'twice',
              text: 'S3 voted twice in one term',
              why: 'Votes are on disk, and S2 won a newer term. What S3 lost was only in memory: that it had just heard from a leader.',
            },
            {
              id: 'expired',
              text: 'S1 used an expired lease',
              why: 'S1’s lease was still valid. It rested on S3, which should not have voted for anyone until the lease was over. That promise was only in memory, so the restart erased it.',
            },
          ],
          answer:
            "last('raftstore/lease-changed', e => e.node == 's1').until > now * 1000 ? 'early' : 'expired'",
          rule: 'A lease is safe only while the followers that renewed it refuse to vote.',
          decidedBy: GUARD,
        },
        show: ['lanes-only'],
        highlight: ['mark:vote', 'mark:overlap'],
        title: 'S3 forgot its promise.',
        say: 'By answering S1, S3 promised not to vote for one election timeout. That promise was only in memory. After the restart S3 [voted at once](mark:vote), so there were [two leases](mark:overlap).',
        try: {
          say: 'Drag S3’s restart to the right, until c1 no longer gets old data.',
          from: 'restart',
          handles: [delayHandle('time:s3', 'S3 restarts after {{$late}} ms', { max: 800 })],
          do: [
            ...CUTS,
            'wait {{$late}}ms',
            'kill s3',
            'restart s3',
            'wait 70ms',
            'campaign s2 r1',
            "wait until {peer('s2').role == 'leader'} within 500ms",
            'c2: put ann 2',
            'wait until {op(3).ended} within 1s',
            'c1: get ann',
            'wait until {op(4).ended} within 200ms',
          ],
          goal: {
            when: "op(3).ok && op(4).value != '1'",
            say: 'S1’s lease ran out before the read arrived. The bug needs a restart, an election and a write within one lease.',
          },
        },
      },
      {
        id: 'guard',
        show: ['lanes-only'],
        highlight: ['mark:restart', 'mark:lease', 'store:s1'],
        title: 'The guard: wait after a start.',
        say: 'A store cannot know what it promised before it went down. So TiKV now ignores vote requests for one election timeout after [every start](mark:restart). By then, [the old lease](mark:lease) has ended.',
      },
    ],
  }),
};
