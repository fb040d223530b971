// The ready-made teaching plans. They list their tasks explicitly, so that reordering the course does not affect them.
// (teaching.md#plans)

import { t } from '../language/translate.ts';
import {
  BREAK,
  discuss,
  QUESTIONS,
  REVIEW,
  WELCOME,
  WELCOME_WITH_PRIMER,
  type Meeting,
} from './plan-blocks.ts';
import { FIRST_RAFT, FIRST_TIKV } from './retired-plans.ts';
import { SIX_WEEKS } from './plan-weeks.ts';

export type { Meeting };

export interface TeachingPlan {
  readonly id: string;
  readonly title: () => string;
  readonly about: () => string;
  readonly meetings: readonly Meeting[];
}

const RAFT: Meeting = {
  id: 'raft-90',
  title: () => t('Raft in 90 minutes'),
  retired: [FIRST_RAFT],
  beganUnweighted: true,
  blocks: [
    WELCOME,
    { kind: 'present', tasks: { 'leaders-opening': 2, elect: 4, 'lose-the-leader': 3 } },
    {
      kind: 'practice',
      tasks: { 'split-vote': 3, 'no-winner': 5 },
      talk: discuss(3, () =>
        t('A shorter election timeout replaces a dead leader sooner. Why not make it 1 ms?'),
      ),
    },
    { kind: 'present', tasks: { 'log-opening': 2, 'write-done': 4, 'log-closing': 2 } },
    {
      kind: 'practice',
      tasks: { 'power-cut': 3, 'who-can-win': 4, 'lose-a-write': 10 },
      talk: discuss(3, () =>
        t(
          'Which rule did you switch off to lose a write, and what does it cost to keep that rule?',
        ),
      ),
    },
    BREAK,
    {
      kind: 'present',
      tasks: { 'majorities-opening': 2, 'two-stores': 3, partition: 4, 'majorities-closing': 2 },
    },
    {
      kind: 'practice',
      tasks: { 'stop-writes': 3, 'two-leaders': 5 },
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
  beganUnweighted: true,
  blocks: [
    WELCOME,
    { kind: 'present', tasks: { 'lose-the-leader': 3, 'log-opening': 2 } },
    {
      kind: 'practice',
      tasks: { 'write-done': 4, 'stop-writes': 3 },
      talk: discuss(3, QUESTIONS.log),
    },
    {
      kind: 'present',
      tasks: {
        'regions-opening': 2,
        'one-map': 4,
        'first-split': 2,
        'growth-opening': 2,
        'client-map': 4,
      },
    },
    {
      kind: 'practice',
      tasks: { 'store-joins': 4, 'hot-region': 4, 'keep-up': 3, 'keep-up-2': 3 },
      talk: discuss(4, QUESTIONS.growth),
    },
    BREAK,
    { kind: 'present', tasks: { 'transactions-opening': 2, 'txn-two-keys': 5 } },
    {
      kind: 'practice',
      tasks: { 'txn-client-dies': 5, 'leave-a-lock': 8 },
      talk: discuss(3, QUESTIONS.slowClient),
    },
    REVIEW,
  ],
};

const TRANSACTIONS: Meeting = {
  id: 'transactions-90',
  title: () => t('Transactions in 90 minutes'),
  retired: [],
  blocks: [
    WELCOME_WITH_PRIMER,
    { kind: 'present', tasks: { 'transactions-opening': 2, 'txn-two-keys': 5 } },
    {
      kind: 'practice',
      tasks: { 'txn-client-dies': 4, 'leave-a-lock': 8 },
      talk: discuss(3, QUESTIONS.slowClient),
    },
    {
      kind: 'present',
      tasks: {
        'transactions-closing': 3,
        'isolation-opening': 3,
        'versions-seek': 5,
        'txn-same-key': 4,
        'isolation-closing': 4,
      },
    },
    BREAK,
    {
      kind: 'practice',
      tasks: { 'puzzle:lost-deposit': 5, 'puzzle:last-seat': 5 },
      talk: discuss(3, () =>
        t(
          'Two transactions want the same key. When is it better to wait, and when to fail and try again?',
        ),
      ),
    },
    {
      kind: 'practice',
      tasks: { 'puzzle:quiet-audit': 5, 'puzzle:on-call': 5 },
      talk: discuss(4, QUESTIONS.isolation),
    },
    REVIEW,
  ],
};

const workshop = (meeting: Meeting, about: () => string): TeachingPlan => ({
  id: meeting.id,
  title: meeting.title,
  about,
  meetings: [meeting],
});

export const PLANS: readonly TeachingPlan[] = [
  workshop(RAFT, () => t('For newcomers: elections, the log and partitions.')),
  workshop(TIKV, () => t('For engineers: Raft, Regions, traffic and transactions.')),
  workshop(TRANSACTIONS, () =>
    t('For a database course: commits and isolation. It needs no Raft.'),
  ),
  {
    id: 'six-weeks',
    title: () => t('Six weeks'),
    about: () => t('For a course: a topic and its homework each week.'),
    meetings: SIX_WEEKS,
  },
];

export const MEETINGS: readonly Meeting[] = PLANS.flatMap(({ meetings }) => meetings);

/** The command line accepts these ids in place of an assignment file. */
export const PLAN_IDS: string = MEETINGS.map(({ id }) => id).join(', ');

export const meetingNamed = (name: string): Meeting | undefined =>
  MEETINGS.find(({ id }) => id === name);
