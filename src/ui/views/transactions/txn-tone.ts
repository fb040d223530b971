// The color of a transaction's state: amber while it locks, green from its commit on, red where it failed or was left.

import type { TxnState } from '../../../projections/transactions/transaction.ts';

export type TxnTone = 'lo' | 'co' | 'fa' | 'muted';

const TONES: Readonly<Record<TxnState, TxnTone>> = {
  open: 'muted',
  locking: 'lo',
  locked: 'lo',
  waiting: 'lo',
  deadlocked: 'fa',
  committing: 'lo',
  committed: 'co',
  done: 'co',
  failed: 'fa',
  'rolled-back': 'fa',
  undetermined: 'fa',
  abandoned: 'fa',
};

export const toneOf = (state: TxnState): TxnTone => TONES[state];
