// The ready-made plans for teachers. They name tasks, and leave each task's minutes to the task. (teaching.md#plans)

import { t } from '../language/translate.ts';
import { BREAK, discuss, QUESTIONS, REVIEW, WELCOME, type Block } from './plan-blocks.ts';
import { FIRST_RAFT, FIRST_TIKV, firstWeekOf } from './retired-plans.ts';
import { bookendId, CHAPTERS, type Chapter } from './road.ts';

/** A meeting's assignment has its id, and the tasks that the teacher does not present. */
export interface Meeting {
  readonly id: string;
  readonly title: () => string;
  readonly blocks: readonly Block[];
  /** These are the blocks of the earlier revisions, oldest first. */
  readonly retired: readonly (readonly Block[])[];
}

export interface Plan {
  readonly id: string;
  readonly title: () => string;
  readonly about: () => string;
  readonly meetings: readonly Meeting[];
}

const RAFT: Meeting = {
  id: 'raft-90',
  title: () => t('Raft in 90 minutes'),
  retired: [FIRST_RAFT],
  blocks: [
    WELCOME,
    { kind: 'present', tasks: ['leaders-opening', 'elect', 'lose-the-leader'] },
    {
      kind: 'practice',
      tasks: ['split-vote', 'no-winner'],
      talk: discuss(3, () =>
        t('A shorter election timeout replaces a dead leader sooner. Why not make it 1 ms?'),
      ),
    },
    { kind: 'present', tasks: ['log-opening', 'write-done', 'log-closing'] },
    {
      kind: 'practice',
      tasks: ['power-cut', 'who-can-win', 'lose-a-write'],
      talk: discuss(3, () =>
        t(
          'Which rule did you switch off to lose a write, and what does it cost to keep that rule?',
        ),
      ),
    },
    BREAK,
    {
      kind: 'present',
      tasks: ['majorities-opening', 'two-stores', 'partition', 'majorities-closing'],
    },
    {
      kind: 'practice',
      tasks: ['stop-writes', 'two-leaders'],
      talk: discuss(3, () =>
        t('Two stores both believe that they lead. Why can only one of them confirm a write?'),
      ),
    },
    REVIEW,
  ],
};

const TIKV: Meeting = {
  id: 'tikv-90',
  title: () => t('TiKV in 90 minutes'),
  retired: [FIRST_TIKV],
  blocks: [
    WELCOME,
    { kind: 'present', tasks: ['lose-the-leader', 'log-opening'] },
    { kind: 'practice', tasks: ['write-done', 'stop-writes'], talk: discuss(3, QUESTIONS.log) },
    {
      kind: 'present',
      tasks: ['regions-opening', 'one-map', 'first-split', 'growth-opening', 'client-map'],
    },
    {
      kind: 'practice',
      tasks: ['store-joins', 'hot-region', 'keep-up', 'keep-up-2'],
      talk: discuss(4, QUESTIONS.growth),
    },
    BREAK,
    { kind: 'present', tasks: ['transactions-opening', 'txn-two-keys'] },
    {
      kind: 'practice',
      tasks: ['txn-client-dies', 'leave-a-lock'],
      talk: discuss(3, () =>
        t('A slow client looks like a dead one. Why is it safe to roll back its transaction?'),
      ),
    },
    REVIEW,
  ],
};

const HOMEWORK: Readonly<Record<Chapter['id'], readonly string[]>> = {
  leaders: ['split-vote', 'experiment:election-range', 'rule:vote-again', 'no-winner'],
  log: ['who-can-win', 'rule:vote', 'figure-8', 'rule:commit', 'lose-a-write'],
  majorities: ['stop-writes', 'two-leaders', 'lease', 'new-leader-read', 'rule:read', 'read-old'],
  regions: [
    'two-of-three-lost',
    'force-snapshot',
    'range-or-hash',
    'experiment:hot-keys',
    'keep-up',
  ],
  growth: [
    'split-under-a-write',
    'store-dies',
    'removed',
    'story-voter',
    'replace-store',
    'hot-region',
    'keep-up-2',
    'keep-up-3',
  ],
  transactions: ['txn-same-key', 'txn-client-dies', 'leave-a-lock', 'rule:lock', 'wrong-total'],
};

const weekOf = (chapter: Chapter, index: number): Meeting => ({
  id: `six-weeks-${index + 1}`,
  title: () => t('Week {number}: {title}', { number: index + 1, title: chapter.title() }),
  retired: [firstWeekOf(chapter)],
  blocks: [
    {
      kind: 'present',
      tasks: [bookendId(chapter, 'opening'), ...chapter.stops, bookendId(chapter, 'closing')],
      talk: discuss(10, QUESTIONS[chapter.id]),
    },
    { kind: 'homework', tasks: HOMEWORK[chapter.id] },
  ],
});

const workshop = (meeting: Meeting, about: () => string): Plan => ({
  id: meeting.id,
  title: meeting.title,
  about,
  meetings: [meeting],
});

export const PLANS: readonly Plan[] = [
  workshop(RAFT, () => t('For newcomers: elections, the log and partitions.')),
  workshop(TIKV, () => t('For engineers: Raft, Regions, traffic and transactions.')),
  {
    id: 'six-weeks',
    title: () => t('Six weeks'),
    about: () => t('For a course: a chapter and its homework each week.'),
    meetings: CHAPTERS.map(weekOf),
  },
];

export const MEETINGS: readonly Meeting[] = PLANS.flatMap(({ meetings }) => meetings);

/** The command line takes these in place of an assignment's file. */
export const PLAN_IDS: string = MEETINGS.map(({ id }) => id).join(', ');

export const meetingNamed = (name: string): Meeting | undefined =>
  MEETINGS.find(({ id }) => id === name);
