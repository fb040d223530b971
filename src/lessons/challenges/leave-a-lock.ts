// A challenge to leave an orphaned lock behind by killing the client at the right moment.

import { defineScene } from '../../scenes/scene-format.ts';

import { BANK, SPLIT } from '../scenes/accounts.ts';
import { ACCOUNTS } from '../scenes/race-setup.ts';

export const leaveALock = defineScene({
  id: 'leave-a-lock',
  title: 'Leave a lock behind',
  minutes: 8,
  seed: 3,
  ...BANK,
  script: [ACCOUNTS, SPLIT],
  challenge: {
    task: 'Leave a lock behind, and let another client clean it up.',
    solved: 'c2 cleaned up after c1.',
    because: [
      {
        when: "seen('client/lock-settled', e => e.node == 'c2' && e.status == 'committed')",
        text: 'The lock named its primary, and c2 found out that the transfer was already committed. So c2 finished the transfer. The dead client is not needed: the stores have everything that determines the outcome.',
      },
      {
        text: 'The lock had expired, and the transfer had never reached its commit point. So c2 rolled the transfer back. The dead client is not needed: the stores have everything that determines the outcome.',
      },
    ],
    goals: [
      {
        text: 'A key is locked, and the client that locked it is dead',
        when: 'locks().some(l => l.client != null && !client(l.client).up)',
      },
      {
        text: 'Another client removes the lock',
        when: "seen('client/lock-settled', e => e.node == 'c2' && (e.status == 'rolled-back' || e.status == 'committed'))",
      },
      { text: 'The accounts still add up to 200', when: '!broken()', end: true },
    ],
    allow: ['kill', 'restart', 'move', 'read', 'pause'],
    budget: { actions: 5 },
    hints: [
      'A transfer locks both accounts before it commits them.',
      'The right moment is short. Stop time, go step by step, or kill c1 at a named step.',
      'A lock that has not expired is not removed. Wait a little before you read.',
    ],
    solution: [
      [
        'kill c1 at before-primary-commit',
        'c1: move 30 ann bob',
        'wait 5s',
        'c2: read ann bob',
        'wait 3s',
      ],
    ],
    wrong: [
      ['c1: move 30 ann bob', 'wait 3s', 'kill c1', 'c2: read ann bob', 'wait 3s'],
      ['kill c1', 'c2: read ann bob', 'wait 3s'],
    ],
  },
});
