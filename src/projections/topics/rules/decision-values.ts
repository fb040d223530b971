// A verdict (the recorded result of a rule check) may omit some of the rule's inputs, which are called facts. This file
// reconstructs the missing facts from the recorded ones where possible.

import type { Verdict } from '../../../tikv/rules/rule.ts';

type Facts = Verdict['facts'];

/**
 * Maps a rule's id to a function that reconstructs the inputs (facts) that its verdicts do not record. The function
 * returns null if the rule's expression needs an input that cannot be reconstructed.
 */
const MISSING: Readonly<Record<string, (facts: Facts, holds: boolean) => Facts | null>> = {
  // `leaderHasIt` is used only when the rule is switched off. A commit without a majority implies that it was true.
  'raft/commit-quorum': ({ holders, voters, broken }) =>
    broken === true && Number(holders) <= Number(voters) / 2 ? { leaderHasIt: true } : {},
  // `acks` also counts learners and outgoing voters. If the quorum was reached with the smallest possible number of
  // acknowledgments, however, all of them must have come from current voters.
  'raft/read-index-quorum': ({ by, acks = 0, voters, quorum }) => {
    if (by === 'lease') return {};
    const isSmallest = quorum === true && acks === Math.floor(Number(voters) / 2) + 1;
    return isSmallest ? { voterAcks: acks, awaitsOldVoters: false } : null;
  },
  // `passed` is the first reason the read found to ignore the lock. For reasons not listed here, the expression
  // short-circuits before `isBypassed`, so that input is not needed.
  'mvcc/lock-blocks-read': ({ passed }) =>
    passed === null || passed === 'resolved' || passed === 'latest-of-primary'
      ? { isBypassed: passed !== null }
      : {},
  'txn/self-rolled-back': ({ foundTs, startTs, foundType }, holds) =>
    foundTs === startTs && foundType !== 'Rollback' ? { hasOverlappedRollback: holds } : {},
  'txn/rollback-leaves-mark': () => null,
  'txn/min-commit-ts-above-reads': () => null,
  'pd/heartbeat-fresh': (facts) =>
    'knownRegion' in facts
      ? {}
      : { knownRegion: null, knownTerm: null, knownVersion: null, knownConfVer: null },
};

/** Returns the inputs that led a rule to this verdict, or null if a required one is unknown. */
export function valuesOf({ rule, holds, facts }: Verdict): Facts | null {
  const missing = MISSING[rule]?.(facts, holds);
  const { broken: _broken, written: _written, ...recorded } = facts;
  return missing === null ? null : { ...recorded, ...missing };
}
