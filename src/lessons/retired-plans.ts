// The earlier revisions of the plans. They still grade the hand-ins that were made with them, and still give a teacher's
// edited copy its schedule. Add revisions here, but never change the tasks of one.

import { t } from '../language/translate.ts';
import { BREAK, discuss, QUESTIONS, REVIEW, WELCOME, type Block } from './plan-blocks.ts';
import type { Chapter } from './road.ts';

export const FIRST_RAFT: readonly Block[] = [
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
];

export const FIRST_TIKV: readonly Block[] = [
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
];

const FIRST_HOMEWORK: Readonly<Record<Chapter['id'], readonly string[]>> = {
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

export const firstWeekOf = ({ id, stops }: Chapter): readonly Block[] => [
  { kind: 'present', tasks: stops, talk: discuss(10, QUESTIONS[id]) },
  { kind: 'homework', tasks: FIRST_HOMEWORK[id] },
];
