// A challenge to leave an orphaned lock behind by killing the client at the right moment.

import { defineScene } from '../../scenes/scene-format.ts';

import { BANK, SPLIT } from '../scenes/accounts.ts';
import { ACCOUNTS } from '../scenes/race-setup.ts';

/** Holds if the event `e` says that a client found out the outcome of another client's transaction, and removed its lock. */
const IS_CLEANUP =
  "(e.status == 'rolled-back' || e.status == 'committed') && txns().some(t => t.startTs == e.lockTs && t.client != e.node) && op(e.op).ended && lock(e.key) == null";
const CLEANED_UP = `seen('client/lock-settled', e => ${IS_CLEANUP})`;

export const leaveALock = defineScene({
  id: 'leave-a-lock',
  title: 'Leave a lock behind',
  minutes: 8,
  seed: 3,
  ...BANK,
  script: [ACCOUNTS, SPLIT],
  challenge: {
    task: 'Leave a lock behind, and let another client clean it up.',
    solved: 'Another client cleaned up the lock.',
    because: [
      {
        when: `seen('client/lock-settled', e => e.status == 'committed' && ${IS_CLEANUP})`,
        text: 'The lock named its primary, and the other client found out that the transfer was already committed. So it finished the transfer. The dead client is not needed: the stores have everything that determines the outcome.',
      },
      {
        text: 'The lock had expired, and the transfer had never reached its commit point. So the other client rolled the transfer back. The dead client is not needed: the stores have everything that determines the outcome.',
      },
    ],
    goals: [
      {
        text: 'A key is locked, and the client that locked it is dead',
        when: 'locks().some(l => l.client != null && !client(l.client).up)',
      },
      { text: 'Another client removes the lock', when: CLEANED_UP },
      // This is not an `end` goal, because a paused client would keep the cluster from ever settling.
      { text: 'The accounts still add up to 200', when: `${CLEANED_UP} && !broken()` },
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
