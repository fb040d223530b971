// Defines the `what-if` console command, which shows how a run would have gone with one command changed or a safety
// rule disabled. It is not recorded.

import { t } from '../../language/translate.ts';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import type { Args } from '../syntax/line-args.ts';
import type { WhatIfChange, Verb } from './verb.ts';
import { switchNamed } from './raft-queries.ts';

const indexOf = (args: Args): number => args.count('command-number', 999_999) - 1;

function readChange(args: Args): WhatIfChange {
  if (args.has('without', t('leave a command out')))
    return { type: 'remove', index: indexOf(args) };
  if (args.has('mutate', t('switch a rule off'))) {
    const rule = switchNamed(args);
    args.oneOf(['at'], 'at-and-time');
    return { type: 'rule-off', rule, at: args.duration() };
  }
  const index = indexOf(args);
  args.oneOf(['at'], 'at-and-time');
  return /^[a-z]/i.test(args.peek() ?? '')
    ? { type: 'step', index, step: args.oneOf(COMMIT_STEPS, 'commit-step') }
    : { type: 'move', index, at: args.duration() };
}

export const WHAT_IF: Verb = {
  usage:
    'what-if | what-if without NUMBER | what-if NUMBER at DURATION | what-if NUMBER at STEP | what-if mutate RULE at DURATION',
  isFree: true,
  what: () =>
    t(
      'Compares this run with one in which a command is left out, or given at another time or commit step, or in which a rule is switched off. Alone, it lists the commands with their numbers. The cluster does not change.',
    ),
  example: 'what-if without 1',
  before: ['kill s1', 'wait 2s'],
  read: (args) => ({ type: 'what-if', change: args.done ? null : readChange(args) }),
};
