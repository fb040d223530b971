// A challenge to make a bank lose or create money, which requires turning off a transaction rule.

import { defineScene } from '../../scenes/scene-format.ts';

import { BANK, SPLIT } from '../scenes/accounts.ts';
import { ACCOUNTS } from '../scenes/race-setup.ts';

const READ_MID_COMMIT = [
  'kill c1 at before-secondary-commit',
  'c1: move 30 ann bob',
  "wait until {!client('c1').up} within 10s",
  'c2: read ann bob',
  'wait 2s',
];

export const wrongTotal = defineScene({
  id: 'wrong-total',
  title: 'Make the bank total wrong',
  minutes: 10,
  seed: 3,
  ...BANK,
  script: [ACCOUNTS, SPLIT],
  challenge: {
    task: 'Make the bank’s total wrong.',
    solved: 'The total is no longer 200.',
    because: [
      {
        when: "ruleOff('M20') && !broken('all-or-nothing') && !broken('one-outcome')",
        text: 'One account was committed while the other was still locked. The read ignored the lock and took the old value, so it saw half a transfer. With the rule on, it would have asked the primary.',
      },
      {
        when: "ruleOff('M26') && broken('one-outcome')",
        text: 'The transfer was rolled back, but nothing recorded that. A late prewrite locked the key again, and that half was committed. With the rule on, the rollback record turns such a prewrite away.',
      },
      {
        text: 'The read saw one half of a transfer without the other. With every rule on, a read sees either a whole transaction or nothing.',
      },
    ],
    goals: [
      {
        text: 'A transfer is committed',
        when: "txns().some(t => t.name != 'setup' && t.committed)",
      },
      {
        text: 'A client reads both accounts at once, and they do not add up to 200',
        when: "ops().some(o => o.type == 'read' && o.ok && o.pairs.length == 2 && o.sum != 200)",
      },
    ],
    allow: ['kill', 'restart', 'pause', 'move', 'read', 'cut'],
    rules: [
      { rule: 'M26', text: 'Remember what was rolled back' },
      { rule: 'M20', text: 'Look for locks before you read' },
      { rule: 'M19', text: 'Fail if a key has changed since you read it' },
    ],
    budget: { actions: 6 },
    hints: [
      'For a moment one account is committed, and the other one is still locked.',
      'Make that moment last: kill the client in the middle of its commit.',
      'A reader would find the lock and clean up. Which rule makes it look?',
    ],
    solution: [['mutate M20 on', ...READ_MID_COMMIT]],
    wrong: [READ_MID_COMMIT, ['mutate M26 on', ...READ_MID_COMMIT]],
  },
});
