// A few verdicts are recorded without some facts that their predicates use. This restores those that the rest determine.

import type { Verdict } from '../../../tikv/rules/rule.ts';

type Facts = Verdict['facts'];

/** Each entry returns the missing facts that the expression evaluates, or null if one of them is unknown. */
const MISSING: Readonly<Record<string, (facts: Facts, holds: boolean) => Facts | null>> = {
  // Without a majority, the switched-off rule commits only what the leader has. No other predicate reads this fact.
  'raft/commit-quorum': ({ holders, voters, broken }) =>
    broken === true && Number(holders) <= Number(voters) / 2 ? { leaderHasIt: true } : {},
  // The recorded count includes learners and old voters. If it is the smallest majority, all of it came from voters.
  'raft/read-index-quorum': ({ by, acks = 0, voters, quorum }) => {
    if (by === 'lease') return {};
    const isSmallest = quorum === true && acks === Math.floor(Number(voters) / 2) + 1;
    return isSmallest ? { voterAcks: acks, awaitsOldVoters: false } : null;
  },
  // `passed` is the first reason to ignore the lock, so after any other reason the expression never reaches `isBypassed`.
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

/** The facts on which the rule's own code decided, or null if the journal lacks one that the result depends on. */
export function valuesOf({ rule, holds, facts }: Verdict): Facts | null {
  const missing = MISSING[rule]?.(facts, holds);
  const { broken: _broken, written: _written, ...recorded } = facts;
  return missing === null ? null : { ...recorded, ...missing };
}
