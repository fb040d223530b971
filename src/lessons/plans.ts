// The ready-made plans for teachers. They name tasks, and leave each task's minutes to the task. (teaching.md#plans)

import { t } from '../language/translate.ts';
import { CHAPTERS, type Chapter } from './road.ts';

/** Time that belongs to no task. */
interface Talk {
  readonly minutes: number;
  /** The run sheet gives the teacher this advice. */
  readonly words?: () => string;
  /** The class discusses this question. */
  readonly question?: () => string;
}

export interface Block {
  readonly kind: 'welcome' | 'present' | 'practice' | 'break' | 'review' | 'homework';
  /** Each is a scene's id, `rule:ID` or `experiment:ID`. */
  readonly tasks?: readonly string[];
  /** It follows the tasks. */
  readonly talk?: Talk;
}

/** A meeting's assignment has its id, and the tasks that the teacher does not present. */
export interface Meeting {
  readonly id: string;
  readonly title: () => string;
  readonly blocks: readonly Block[];
}

export interface Plan {
  readonly id: string;
  readonly title: () => string;
  readonly about: () => string;
  readonly meetings: readonly Meeting[];
}

const discuss = (minutes: number, question: () => string): Talk => ({ minutes, question });

const advice = (minutes: number, words: () => string): Talk => ({ minutes, words });

const WELCOME: Block = {
  kind: 'welcome',
  talk: advice(5, () =>
    t(
      'Everybody opens the class file and enters a name. Show Loom’s first screen, press “Kill the leader”, and ask why nothing is lost.',
    ),
  ),
};

const BREAK: Block = { kind: 'break', talk: { minutes: 5 } };

const REVIEW: Block = {
  kind: 'review',
  talk: advice(10, () =>
    t(
      'Everybody presses “Save a file to hand in” and sends you that file. Drop the files on the Gradebook, and replay one solution and one failed attempt.',
    ),
  ),
};

const QUESTIONS: Readonly<Record<Chapter['id'], () => string>> = {
  leaders: () => t('What would go wrong if all stores had the same election timeout?'),
  log: () => t('Why does a write wait for a majority, and not for every store?'),
  majorities: () => t('What does a client on the smaller side of a partition see?'),
  regions: () => t('Why does a split copy no data?'),
  growth: () => t('When does adding a store not help?'),
  transactions: () => t('At which moment is a transaction committed?'),
};

const RAFT: Meeting = {
  id: 'raft-90',
  title: () => t('Raft in 90 minutes'),
  blocks: [
    WELCOME,
    { kind: 'present', tasks: ['elect', 'lose-the-leader'], talk: discuss(3, QUESTIONS.leaders) },
    {
      kind: 'practice',
      tasks: ['write-done', 'power-cut', 'who-can-win'],
      talk: discuss(4, QUESTIONS.log),
    },
    { kind: 'present', tasks: ['partition'], talk: discuss(4, QUESTIONS.majorities) },
    {
      kind: 'practice',
      tasks: ['two-leaders'],
      talk: discuss(2, () => t('Why do two leaders do no harm?')),
    },
    BREAK,
    {
      kind: 'practice',
      tasks: ['case-lost-write', 'lose-a-write', 'rule:vote'],
      talk: discuss(4, () => t('Which rules protect a confirmed write?')),
    },
    REVIEW,
  ],
};

const TIKV: Meeting = {
  id: 'tikv-90',
  title: () => t('TiKV in 90 minutes'),
  blocks: [
    WELCOME,
    { kind: 'present', tasks: ['lose-the-leader', 'write-done'], talk: discuss(5, QUESTIONS.log) },
    {
      kind: 'practice',
      tasks: ['one-map', 'first-split', 'client-map'],
      talk: discuss(4, QUESTIONS.regions),
    },
    { kind: 'present', tasks: ['store-joins', 'hot-region'], talk: discuss(4, QUESTIONS.growth) },
    BREAK,
    {
      kind: 'practice',
      tasks: ['txn-two-keys', 'versions-seek', 'txn-same-key', 'txn-client-dies'],
      talk: discuss(5, QUESTIONS.transactions),
    },
    {
      kind: 'practice',
      tasks: ['replace-store'],
      talk: discuss(5, () => t('Why does PD wait before it replaces a silent store?')),
    },
    REVIEW,
  ],
};

const HOMEWORK: Readonly<Record<Chapter['id'], readonly string[]>> = {
  leaders: [
    'split-vote',
    'experiment:election-range',
    'no-winner',
    'two-leaders',
    'rule:vote-again',
  ],
  log: ['who-can-win', 'figure-8', 'lose-a-write', 'rule:vote', 'rule:commit'],
  majorities: ['lease', 'new-leader-read', 'stop-writes', 'read-old', 'rule:read'],
  regions: [
    'range-or-hash',
    'experiment:hot-keys',
    'two-of-three-lost',
    'force-snapshot',
    'story-witness',
  ],
  growth: ['split-under-a-write', 'merge', 'away-for-long', 'store-dies', 'removed', 'story-voter'],
  transactions: ['txn-same-key', 'txn-client-dies', 'leave-a-lock', 'wrong-total', 'rule:lock'],
};

const weekOf = ({ id, title, stops }: Chapter, index: number): Meeting => ({
  id: `six-weeks-${index + 1}`,
  title: () => t('Week {number}: {title}', { number: index + 1, title: title() }),
  blocks: [
    { kind: 'present', tasks: stops, talk: discuss(10, QUESTIONS[id]) },
    { kind: 'homework', tasks: HOMEWORK[id] },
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
  workshop(TIKV, () => t('For engineers: Raft, splits, transactions and a drill.')),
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
