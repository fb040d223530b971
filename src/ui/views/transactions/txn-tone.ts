// The color of a transaction's state: amber while it locks, green from its commit on, red where it failed or was left.

import type { TxnState } from '../../../projections/topics/transactions/transaction.ts';

export type TxnTone = 'lock' | 'commit' | 'fault' | 'muted';

const TONES: Readonly<Record<TxnState, TxnTone>> = {
  open: 'muted',
  locking: 'lock',
  locked: 'lock',
  waiting: 'lock',
  deadlocked: 'fault',
  committing: 'lock',
  committed: 'commit',
  done: 'commit',
  failed: 'fault',
  'rolled-back': 'fault',
  undetermined: 'fault',
  abandoned: 'fault',
};

export const toneOf = (state: TxnState): TxnTone => TONES[state];
