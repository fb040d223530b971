// The meetings of the six-week course, each with all its revisions, oldest first. Add revisions, but never change one.

import { t } from '../language/translate.ts';
import { discuss, QUESTIONS, type Block, type Meeting } from './plan-blocks.ts';

interface WeekRevision {
  readonly present: Readonly<Record<string, number>>;
  readonly question: () => string;
  readonly homework: readonly string[];
}

const blocksOfWeek = ({ present, question, homework }: WeekRevision): Block[] => [
  { kind: 'present', tasks: present, talk: discuss(10, question) },
  { kind: 'homework', tasks: homework },
];

const week = (
  number: number,
  topic: () => string,
  revisions: readonly WeekRevision[],
): Meeting => ({
  id: `six-weeks-${number}`,
  title: () => t('Week {number}: {title}', { number, title: topic() }),
  retired: revisions.slice(0, -1).map(blocksOfWeek),
  blocks: revisions.slice(-1).flatMap(blocksOfWeek),
  beganUnweighted: true,
});

export const SIX_WEEKS: readonly Meeting[] = [
  week(1, () => t('Leaders'), [
    {
      present: { elect: 4, 'lose-the-leader': 3 },
      question: QUESTIONS.leaders,
      homework: [
        'split-vote',
        'experiment:election-range',
        'no-winner',
        'two-leaders',
        'rule:vote-again',
      ],
    },
    {
      present: { 'leaders-opening': 2, elect: 4, 'lose-the-leader': 3, 'leaders-closing': 2 },
      question: QUESTIONS.leaders,
      homework: ['split-vote', 'experiment:election-range', 'rule:vote-again', 'no-winner'],
    },
  ]),
  week(2, () => t('The log'), [
    {
      present: { 'write-done': 4, 'power-cut': 3 },
      question: QUESTIONS.log,
      homework: ['who-can-win', 'figure-8', 'lose-a-write', 'rule:vote', 'rule:commit'],
    },
    {
      present: { 'log-opening': 2, 'write-done': 4, 'power-cut': 3, 'log-closing': 2 },
      question: QUESTIONS.log,
      homework: ['who-can-win', 'rule:vote', 'figure-8', 'rule:commit', 'lose-a-write'],
    },
  ]),
  week(3, () => t('Majorities'), [
    {
      present: { 'two-stores': 3, partition: 4 },
      question: QUESTIONS.majorities,
      homework: ['lease', 'new-leader-read', 'stop-writes', 'read-old', 'rule:read'],
    },
    {
      present: { 'majorities-opening': 2, 'two-stores': 3, partition: 4, 'majorities-closing': 2 },
      question: QUESTIONS.majorities,
      homework: ['stop-writes', 'two-leaders', 'lease', 'new-leader-read', 'rule:read', 'read-old'],
    },
  ]),
  week(4, () => t('Keys and Regions'), [
    {
      present: { 'one-map': 4, 'first-split': 2 },
      question: QUESTIONS.regions,
      homework: [
        'range-or-hash',
        'experiment:hot-keys',
        'two-of-three-lost',
        'force-snapshot',
        'story-witness',
      ],
    },
    {
      present: { 'regions-opening': 2, 'one-map': 4, 'first-split': 2, 'regions-closing': 2 },
      question: QUESTIONS.regions,
      homework: [
        'two-of-three-lost',
        'force-snapshot',
        'range-or-hash',
        'experiment:hot-keys',
        'keep-up',
      ],
    },
  ]),
  week(5, () => t('A growing cluster'), [
    {
      present: { 'client-map': 4, 'store-joins': 4 },
      question: QUESTIONS.growth,
      homework: [
        'split-under-a-write',
        'merge',
        'away-for-long',
        'store-dies',
        'removed',
        'story-voter',
      ],
    },
    {
      present: { 'growth-opening': 2, 'client-map': 4, 'store-joins': 4, 'growth-closing': 2 },
      question: QUESTIONS.growth,
      homework: [
        'split-under-a-write',
        'store-dies',
        'removed',
        'story-voter',
        'replace-store',
        'hot-region',
        'keep-up-2',
        'keep-up-3',
      ],
    },
  ]),
  week(6, () => t('Transactions'), [
    {
      present: { 'txn-two-keys': 5, 'versions-seek': 4 },
      question: QUESTIONS.transactions,
      homework: ['txn-same-key', 'txn-client-dies', 'leave-a-lock', 'wrong-total', 'rule:lock'],
    },
    {
      present: {
        'transactions-opening': 2,
        'txn-two-keys': 5,
        'versions-seek': 4,
        'transactions-closing': 2,
      },
      question: QUESTIONS.transactions,
      homework: ['txn-same-key', 'txn-client-dies', 'leave-a-lock', 'rule:lock', 'wrong-total'],
    },
    {
      present: {
        'transactions-opening': 2,
        'txn-two-keys': 5,
        'txn-client-dies': 4,
        'transactions-closing': 3,
        'isolation-opening': 3,
        'versions-seek': 5,
        'txn-same-key': 4,
        'isolation-closing': 4,
      },
      question: QUESTIONS.isolation,
      homework: [
        'leave-a-lock',
        'rule:lock',
        'txn-lock-first',
        'puzzle:lost-deposit',
        'puzzle:quiet-audit',
        'puzzle:crossed-transfers',
        'puzzle:on-call',
      ],
    },
  ]),
];
