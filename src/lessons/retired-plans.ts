// Earlier revisions of the workshop plans, kept to grade old submissions and to schedule teachers' edited copies. Add
// revisions here, but never change an existing revision's tasks.

import { t } from '../language/translate.ts';
import { BREAK, discuss, QUESTIONS, REVIEW, WELCOME, type Block } from './plan-blocks.ts';

export const FIRST_RAFT: readonly Block[] = [
  WELCOME,
  {
    kind: 'present',
    tasks: { elect: 4, 'lose-the-leader': 3 },
    talk: discuss(3, QUESTIONS.leaders),
  },
  {
    kind: 'practice',
    tasks: { 'write-done': 4, 'power-cut': 3, 'who-can-win': 4 },
    talk: discuss(4, QUESTIONS.log),
  },
  { kind: 'present', tasks: { partition: 4 }, talk: discuss(4, QUESTIONS.majorities) },
  {
    kind: 'practice',
    tasks: { 'two-leaders': 5 },
    talk: discuss(2, () => t('Why do two leaders do no harm?')),
  },
  BREAK,
  {
    kind: 'practice',
    tasks: { 'case-lost-write': 6, 'lose-a-write': 10, 'rule:vote': 10 },
    talk: discuss(4, () => t('Which rules protect a confirmed write?')),
  },
  REVIEW,
];

export const FIRST_TIKV: readonly Block[] = [
  WELCOME,
  {
    kind: 'present',
    tasks: { 'lose-the-leader': 3, 'write-done': 4 },
    talk: discuss(5, QUESTIONS.log),
  },
  {
    kind: 'practice',
    tasks: { 'one-map': 4, 'first-split': 2, 'client-map': 4 },
    talk: discuss(4, QUESTIONS.regions),
  },
  {
    kind: 'present',
    tasks: { 'store-joins': 4, 'hot-region': 4 },
    talk: discuss(4, QUESTIONS.growth),
  },
  BREAK,
  {
    kind: 'practice',
    tasks: { 'txn-two-keys': 5, 'versions-seek': 4, 'txn-same-key': 4, 'txn-client-dies': 5 },
    talk: discuss(5, QUESTIONS.transactions),
  },
  {
    kind: 'practice',
    tasks: { 'replace-store': 4 },
    talk: discuss(5, () => t('Why does PD wait before it replaces a silent store?')),
  },
  REVIEW,
];
