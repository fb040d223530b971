// Converts the facts of the read rules to the form that the journal stores. Changing that form would change the hashes
// of stored journals.

import type { Bytes } from '../../base/bytes.ts';
import type { Plain } from '../../base/plain.ts';
import type { Verdict } from '../rules/rule.ts';
import type { LockType } from './lock.ts';
import { plainTs, TS_MAX, type Ts } from './timestamp.ts';

/** Copies the facts, and replaces `TS_MAX` with "max", because the journal holds only finite numbers. */
export function plainFacts(facts: Verdict['facts']): Verdict['facts'] {
  const plain: Record<string, Plain> = { ...facts };
  for (const name in plain) if (plain[name] === TS_MAX) plain[name] = 'max';
  return plain;
}

/** The inputs of the `lockBlocksRead` rule. See its declaration for the meaning of each field. */
export interface LockCheckFacts {
  key: Bytes;
  readTs: Ts;
  lockTs: Ts;
  lockType: LockType;
  minCommitTs: Ts;
  isBypassed: boolean;
  isResolved: boolean;
  ttl: number;
  maxTs: Ts;
}

/** Builds the journal's record of a lock check. `passed` is the first reason why the read may ignore the lock, or null. */
export const recordedLockCheck = (facts: LockCheckFacts): Verdict['facts'] => ({
  key: facts.key,
  readTs: plainTs(facts.readTs),
  lockTs: plainTs(facts.lockTs),
  lockType: facts.lockType,
  minCommitTs: plainTs(facts.minCommitTs),
  passed: facts.lockTs > facts.readTs ? 'later-transaction' : whyHarmless(facts),
});

/**
 * Returns a reason why the read may ignore the lock, or null if there is none. Whether the lock's transaction began
 * after the read is left for the caller to check.
 */
export function whyHarmless(facts: LockCheckFacts): string | null {
  if (facts.lockType === 'Lock' || facts.lockType === 'Pessimistic') return 'changes-no-data';
  if (facts.minCommitTs > facts.readTs) return 'commits-later';
  if (!facts.isBypassed) return null;
  return facts.isResolved ? 'resolved' : 'latest-of-primary';
}
