// The rule that limits how far PD advances the garbage collection safe point.

import type { Rule } from '../rules/rule.ts';

/** Rule inputs of this type are displayed as timestamps rather than as plain numbers. */
type Ts = number;

/**
 * The safe point must stay before the start of every open transaction. Otherwise garbage collection would remove
 * versions that the transaction still reads. It may not even equal that start, because the collector also rolls back
 * locks at the safe point itself.
 */
export const safePointBehindReaders: Rule<{
  /** The timestamp that would become the new safe point. */
  safePoint: Ts;
  /** The start timestamp of the oldest open transaction, or null if there is none. */
  oldestReader: Ts | null;
}> = {
  id: 'txn/safe-point-behind-readers',
  source: 'pd pkg/gc/gc_state_manager.go advanceTxnSafePointImpl',
  holds: ({ oldestReader, safePoint }) => oldestReader === null || safePoint < oldestReader,
  off: () => true,
  mutation: 'mut:M28',
  writable: { safePoint: 'number', oldestReader: 'number or null' },
};
