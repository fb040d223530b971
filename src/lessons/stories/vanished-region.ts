// A lesson about a real bug. A leader keeps serving lease reads after the other stores have merged its Region away.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from '../scenes/accounts.ts';
import type { TrueStory } from './true-story.ts';
import { delayHandle } from '../scenes/timer-handles.ts';

const GUARD = 'raftstore/merge-suspects-lease';

export const vanishedRegion: TrueStory = {
  guard: GUARD,
  clue: { step: 'stale', about: 'c1' },
  reports: [
    { name: 'tikv/tikv#8034', address: 'https://github.com/tikv/tikv/issues/8034' },
    { name: 'tikv/tikv#8056', address: 'https://github.com/tikv/tikv/pull/8056' },
  ],
  scene: defineScene({
    id: 'story-region',
    title: 'The Region that no longer existed',
    minutes: 7,
    seed: 1,
    cluster: { stores: 3, clients: 2, config: { ...STILL_PD, 'client.lease-reads': true } },
    picture: 'merge',
    show: ['leaders'],
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    script: [
      {
        id: 'symptom',
        do: [`mutate ${GUARD} on`, 'c1: put ann 1'],
        until: 'op(1).ended && quiet()',
        highlight: ['store:s1'],
        title: 'A leader reads old data, and nobody has replaced it.',
        say: 'There is no election, and no clock is wrong. [S1](store:s1) leads the Region that holds ann = 1. It has a lease: a short time in which it may serve reads without asking anyone.',
      },
      {
        id: 'split',
        do: ['split m'],
        until: '1s',
        expect: ["leader('r1001') == 's1'"],
        highlight: ['region:r1001'],
        title: 'The Region splits.',
        say: 'ann is now in [Region 1001](region:r1001), which S1 leads.',
      },
      {
        id: 'leaders',
        do: ['transfer-leader r1 s3', 'c1: get ann'],
        until: '1s',
        expect: ['op(2).ok', "leader('r1') == 's3'"],
        highlight: ['client:c1'],
        title: 'c1 learns the way to ann.',
        say: '[c1](client:c1) reads ann from S1, and remembers the way. S3 becomes the leader of the neighbor, Region 1.',
      },
      {
        id: 'merge',
        do: ['disk s1 stuck', 'merge r1001 r1'],
        until: "count('raftstore/region-merged') == 2",
        within: '2s',
        show: ['leaders', 'stores'],
        highlight: ['store:s2', 'store:s3'],
        title: 'The two Regions merge again.',
        say: 'PD merges Region 1001 into Region 1, and S1’s disk stalls. [S2](store:s2) and [S3](store:s3) are a majority, so they finish the merge.',
      },
      {
        id: 'write',
        do: ['c2: put ann 2'],
        until: 'op(3).ended',
        expect: ['op(3).ok'],
        highlight: ['client:c2'],
        title: 'c2 writes ann = 2.',
        say: '[c2](client:c2) looks ann up, finds it in Region 1, and writes ann = 2 through S3.',
      },
      {
        id: 'stale',
        do: ['c1: get ann'],
        until: 'op(4).ended',
        expect: ["op(4).value == '1'"],
        highlight: ['client:c1'],
        title: 'c1 reads ann = 1.',
        say: 'The write of 2 was confirmed before [this read](client:c1) began. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'Why did c1 get the old value?',
          options: [
            {
              id: 'late',
              text: 'S1 read after its lease had run out',
              why: '[The lease](mark:lease) was still valid, and it kept its promise: Region 1001 got no other leader. But the key had moved to another Region. S1’s stalled disk kept it from applying the merge.',
            },
            { id: 'lease', text: 'S1 read from a Region that was gone' },
            {
              id: 'lost',
              text: 'S3 lost the new value in the merge',
              why: 'The write came after the merge, and Region 1 has it. But c1 asked S1 about Region 1001, and S1 answered from [its lease](mark:lease). Its stalled disk kept it from applying the merge.',
            },
          ],
          answer:
            "last('raftstore/read-served').region == 1001 && last('raftstore/read-served').path == 'local' ? 'lease' : 'lost'",
          rule: 'A lease rules out another leader of this Region, not another Region for its keys.',
          decidedBy: GUARD,
        },
        show: ['leaders', 'lease'],
        highlight: ['mark:lease'],
        title: 'S1 answered for Region 1001.',
        say: 'S1 committed PrepareMerge, the entry that freezes the Region, and told the others. But its stalled disk kept it from applying the entry, so it went on reading from [its lease](mark:lease).',
        try: {
          say: 'Drag c1’s read to the right, until S1 stops giving the old value.',
          from: 'stale',
          handles: [delayHandle('start:c1', 'c1 reads', { max: 700 })],
          do: ['wait {{$late}}ms', 'c1: get ann', 'wait until {op(4).ended} within 1s'],
          goal: {
            when: "op(4).value != '1'",
            say: 'S1’s lease has run out. It could answer for the vanished Region only while that lasted.',
          },
        },
      },
      {
        id: 'guard',
        show: ['leaders', 'lease'],
        highlight: ['mark:lease'],
        title: 'Distrust the lease first.',
        say: 'A leader must stop trusting [its lease](mark:lease) when PrepareMerge is committed, before any message tells of that. TiKV had the check, but a few steps too late. In Loom the rule is raftstore/merge-suspects-lease.',
      },
    ],
  }),
};
