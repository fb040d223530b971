// A lesson about a real bug. A manual recovery edits the survivors' member lists, bypassing the Raft log. One survivor
// then applies an older membership change from its log, and the two lists diverge.

import { defineScene } from '../../scenes/scene-format.ts';
import { STILL_PD } from '../scenes/accounts.ts';
import type { TrueStory } from './true-story.ts';
import { powerOf, thenWrite } from '../scenes/store-power.ts';

const GUARD = 'raftstore/recover-through-log';
const DIFFERS = "seen('raftstore/hash-verified', e => e.hash != e.leaderHash)";

export const twoLists: TrueStory = {
  guard: GUARD,
  clue: { step: 'check', about: 's3' },
  reports: [{ name: 'tikv/tikv#6107', address: 'https://github.com/tikv/tikv/issues/6107' }],
  scene: defineScene({
    id: 'story-survivors',
    title: 'Two survivors, two lists of members',
    minutes: 7,
    seed: 2,
    cluster: {
      stores: 4,
      config: { ...STILL_PD, 'replication.max-replicas': 3, 'schedule.replica-schedule-limit': 0 },
    },
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    picture: 'majority',
    show: ['all-stores', 'region', 'values', 'lists'],
    script: [
      {
        id: 'open',
        do: [`mutate ${GUARD} on`, 'put ann 100'],
        until: "leader('r1') == 's1' && op(1).ended && quiet()",
        highlight: ['mark:voters'],
        title: 'Equal logs, unequal replicas.',
        say: 'That is the bug report: after a rescue, two replicas have applied the same entries and still differ. We begin with one Region and [three voters](mark:voters), on S1, S2 and S3.',
      },
      {
        id: 'add',
        do: ['add-peer r1 s4'],
        until:
          "peer('s3').lastIndex == peer('s1').lastIndex && peer('s3').lastIndex > peer('s3').commit",
        bind: { $change: "peer('s3').lastIndex" },
        highlight: ['store:s3', 'store:s4'],
        title: 'S4 is about to join.',
        say: 'S1 proposes to add [S4](store:s4) as a fourth voter. [S3](store:s3) has that change in its log as entry {{$change}}, but may apply it only once it is committed.',
      },
      {
        id: 'behind',
        do: ['cut s1 s3', 'cut s2 s3'],
        until: '500ms',
        expect: ["peer('s2').applied >= $change", "peer('s3').applied < $change"],
        highlight: ['mark:voters', 'mark:old-voters'],
        title: 'S3 falls one step behind.',
        say: 'S2 hears that the change is committed, and applies it: it lists [four voters](mark:voters). S3 loses touch just before that, and still lists [three](mark:old-voters).',
      },
      {
        id: 'lost',
        do: ['destroy s1', 'destroy s4'],
        until: "store('s1').pd != 'Up' && store('s4').pd != 'Up'",
        show: ['all-stores', 'region', 'values', 'voters'],
        highlight: ['store:s1', 'store:s4'],
        title: 'Two stores are lost for good.',
        say: '[S1](store:s1) and [S4](store:s4) are lost with their disks. Two of four voters are not a majority, so the Region is stopped.',
      },
      {
        id: 'rescue',
        do: ['unsafe remove-failed-stores s1,s4'],
        until: '3s',
        show: ['all-stores', 'region', 'values'],
        highlight: ['store:s2', 'store:s3'],
        title: 'An operator edits the members by hand.',
        say: 'This is the old way to rescue a Region. [S2](store:s2) and [S3](store:s3) get the same order: if your list of members has lost its majority, strike S1 and S4 from it.',
      },
      {
        id: 'back',
        do: ['heal'],
        until: "leader('r1') == 's2' && peer('s3').applied > $change && quiet()",
        show: ['all-stores', 'region', 'values', 'elected'],
        highlight: ['mark:elected'],
        title: 'All looks well.',
        say: 'The survivors reach each other again, and [elect a leader](mark:elected).',
      },
      {
        id: 'check',
        do: ['consistency-check r1'],
        until: DIFFERS,
        show: ['all-stores', 'region', 'hashes'],
        highlight: ['store:s2', 'store:s3'],
        title: 'The consistency check fails.',
        say: '[S2](store:s2) and [S3](store:s3) hashed their members and data at the same entry, and the hashes differ. Look around before you name the cause.',
      },
      {
        id: 'cause',
        ask: {
          question: 'What do the survivors disagree about?',
          options: [
            {
              id: 'data',
              text: 'Which value ann has',
              why: 'Both applied that write long before. But S3 applied the change that adds S4 only after the rescue, so S4 is on [its list](mark:old-voters).',
            },
            { id: 'members', text: 'Which stores are members' },
            {
              id: 'log',
              text: 'What is in the log',
              why: 'Their logs are equal. The rescue is in neither log, and it came after the change that adds S4 on S2, but before it on [S3](store:s3).',
            },
          ],
          answer: `${DIFFERS} && entry('s2', 'r1', $change).term == entry('s3', 'r1', $change).term ? 'members' : 'log'`,
          rule: 'Replicas stay equal only if every change reaches them through the log, in one order.',
          decidedBy: GUARD,
        },
        highlight: ['mark:voters', 'mark:old-voters'],
        title: 'S3 added S4 after the rescue.',
        say: 'S2 added S4, and then struck S1 and S4: it lists [two voters](mark:voters). S3 still had two of three, so it struck nothing. Then it applied entry {{$change}}, and now lists [four](mark:old-voters).',
        try: {
          say: 'Click a survivor to switch it off. c1 then tries a new write. Is the other survivor a majority of its own list?',
          handles: powerOf('s2', 's3'),
          ...thenWrite('ann'),
          goal: {
            when: "store('s2').up != store('s3').up && !client('c1').last.ok",
            say: 'Writes stop. By its own list, S2 needs two of two voters, and S3 needs three of four.',
          },
        },
      },
      {
        id: 'guard',
        highlight: ['store:s2', 'store:s3'],
        title: 'The guard: go through the log.',
        say: 'Today’s online recovery edits no list. It forces one survivor to lead, and that leader demotes the lost voters with an ordinary entry. [S2](store:s2) and [S3](store:s3) would apply all changes in the same order.',
      },
    ],
  }),
};
