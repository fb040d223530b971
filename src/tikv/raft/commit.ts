// Reacts when the host reports that entries have reached the disk or have been applied.

import { appendEntries } from './propose.ts';
import { bcastAppend } from './replicate.ts';
import { hasPendingConf, type Raft } from './raft.ts';
import { maybeCommit } from './commit-rule.ts';

export const shouldBcastCommit = (raft: Raft): boolean =>
  !raft.skipBcastCommit || hasPendingConf(raft);

/** Records that the log is on disk up to `index`. A leader now counts its own copy, which may complete a majority. */
export function onPersistEntries(raft: Raft, index: number, term: number): void {
  if (!raft.log.persistedTo(index, term)) return;
  if (raft.trace) raft.tell({ type: 'raft/persisted', region: raft.region, index, term });
  if (raft.role !== 'Leader') return;
  const self = raft.tracker.get(raft.id);
  if (self === undefined) return;
  if (self.accept(index) && maybeCommit(raft) && shouldBcastCommit(raft)) bcastAppend(raft);
}

export function onPersistSnapshot(raft: Raft, index: number): void {
  if (!raft.log.persistedSnapshot(index) || !raft.trace) return;
  raft.tell({ type: 'raft/persisted', region: raft.region, index, term: raft.log.term(index) });
}

/**
 * Records that the host has applied the log up to `applied`. If those entries began a joint configuration with
 * `autoLeave` set, the leader now proposes the change that leaves it.
 */
export function commitApply(raft: Raft, applied: number): void {
  const { log, pendingConfIndex } = raft;
  const before = log.applied;
  log.appliedTo(applied);
  if (!raft.tracker.members.autoLeave || raft.role !== 'Leader') return;
  if (before > pendingConfIndex || applied < pendingConfIndex) return;
  // This append cannot fail, because the size limit does not apply to empty entries.
  appendEntries(raft, [{ entryType: 'EntryConfChangeV2', term: 0, index: 0, data: '' }]);
  raft.pendingConfIndex = log.lastIndex();
  bcastAppend(raft);
}
