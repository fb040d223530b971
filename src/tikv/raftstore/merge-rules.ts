// The named decisions that the safety of a merge depends on. Each can be switched off by its name.
// (TiKV: raftstore/src/store/peer.rs, fsm/peer.rs, fsm/apply.rs)

import { unlessBroken, type Verdict } from './rules.ts';

export const MERGE_RULES = [
  'raftstore/merge-freezes-source',
  'raftstore/merge-suspects-lease',
  'raftstore/merge-catches-up',
  'raftstore/merge-rollback-quorum',
  'raftstore/merge-syncs-max-ts',
] as const;

type Broken = readonly string[];

const permits = (
  rule: (typeof MERGE_RULES)[number],
  holds: boolean,
  facts: Verdict['facts'],
  broken: Broken,
): boolean => unlessBroken({ rule, holds, facts }, broken).holds;

/** May the Region serve? CommitMerge carries its log only up to PrepareMerge, so a later write could be lost. */
export const servesRequests = (merging: boolean, broken: Broken): boolean =>
  permits('raftstore/merge-freezes-source', !merging, { merging }, broken);

/**
 * May the leader trust its lease? Once PrepareMerge is committed, other stores can finish the merge and take writes
 * through the target, however long this store needs to apply it. (peer.rs on_leader_commit_idx_changed)
 */
export const trustsLease = (prepareCommitted: boolean, broken: Broken): boolean =>
  permits('raftstore/merge-suspects-lease', !prepareCommitted, { prepareCommitted }, broken);

/** May the target take the keys over on this store? Only once the source has applied its last write here. */
export const sourceCaughtUp = (applied: number, commit: number, broken: Broken): boolean =>
  permits('raftstore/merge-catches-up', applied >= commit, { applied, commit }, broken);

/** May the leader propose RollbackMerge? One store alone may have skipped the merge by a snapshot of the target. */
export const mayRollBack = (majority: boolean, broken: Broken): boolean =>
  permits('raftstore/merge-rollback-quorum', majority, { majority }, broken);

/** May a leader go on with the `max_ts` that it has? Another store may have served later reads of the merged keys. */
export const keepsMaxTs = (merged: boolean, broken: Broken): boolean =>
  permits('raftstore/merge-syncs-max-ts', !merged, { merged }, broken);
