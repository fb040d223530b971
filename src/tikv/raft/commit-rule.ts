// Advances the commit index. A leader commits an entry when a quorum has it and it is from the leader's own term,
// which also commits all entries before it. (Raft §5.4.2; TiKV: raft-rs raft_log.rs)

import { NONE } from '../../base/lists.ts';
import { decide, holds } from '../rules/decide.ts';
import type { Verdict } from '../rules/rule.ts';
import { switchOf } from '../rules/switches.ts';
import type { CommitBasis } from './event.ts';
import type { Raft } from './raft.ts';
import { holdersOf } from './quorum.ts';
import { commitCurrentTerm, commitQuorum } from './replication-rules.ts';
import { entryToCommit, isWritten } from './written.ts';

/**
 * Commits as much of the leader's log as the rules allow, and returns true if the commit index advanced. It runs
 * whenever a follower or the leader's own disk acknowledges new entries.
 */
export function maybeCommit(raft: Raft): boolean {
  if (isWritten(raft, 'commit')) return commitAsWritten(raft);
  const { log, tracker } = raft;
  const index = replicatedIndex(raft, log.committed, tracker.indexOf(raft.id));
  if (index <= log.committed || index > log.lastIndex()) return false;
  const ownTerm = ownTermVerdict(raft, index);
  if (!ownTerm.holds) return holdBack(raft, index, ownTerm);
  commitTo(raft, index, 'quorum', raft.trace ? [quorumVerdict(raft, index), ownTerm] : NONE);
  tracker.get(raft.id)?.sawCommitted(index);
  return true;
}

/**
 * Returns the highest index that enough voters have on disk, or `floor` if that is higher. Only each peer's last
 * acknowledged index needs checking, because the number of copies changes only at those indexes.
 */
function replicatedIndex(raft: Raft, floor: number, leaderIndex: number): number {
  const { tracker } = raft;
  let index = floor;
  for (let i = 0; i < tracker.peers.length; i++) {
    const { matched } = tracker.peers[i]!;
    if (matched > index && isReplicated(raft, matched, matched <= leaderIndex)) index = matched;
  }
  // Group commit also waits until the entry has reached two groups of peers.
  return tracker.groupCommit ? Math.min(index, tracker.committedIndex()) : index;
}

/**
 * Returns true if enough voters have the entry. In a joint configuration, the old and the new voters are counted
 * separately, and both sets must have enough copies.
 */
function isReplicated({ tracker, broken }: Raft, index: number, leaderHasIt: boolean): boolean {
  for (let set = 0; set < tracker.voterSets.length; set++) {
    const voters = tracker.voterSets[set]!;
    let holders = 0;
    for (let i = 0; i < voters.length; i++) if (voters[i]!.matched >= index) holders++;
    if (!holds(commitQuorum, { holders, voters: voters.length, leaderHasIt }, broken)) return false;
  }
  return tracker.voterSets.length > 0;
}

const ownTermVerdict = ({ log, term, broken }: Raft, index: number): Verdict =>
  decide(commitCurrentTerm, { index, entryTerm: log.term(index), term }, broken);

function holdBack(raft: Raft, index: number, verdict: Verdict): false {
  if (raft.trace) raft.tell({ type: 'raft/commit-held', region: raft.region, index, verdict });
  return false;
}

/** Raises the commit index to `index`. A lower index is ignored, because a commit is never undone. */
export function commitTo(
  raft: Raft,
  index: number,
  by: CommitBasis,
  verdicts: readonly Verdict[] = NONE,
): void {
  const { log } = raft;
  if (index <= log.committed) return;
  log.commitTo(index);
  if (raft.trace)
    raft.tell({
      type: 'raft/committed',
      region: raft.region,
      index,
      term: log.term(index),
      by,
      verdicts,
    });
}

/**
 * Commits an entry that another peer reports as committed, if this log has it. Returns true if the commit index
 * advanced.
 */
export function maybeCommitAt(
  raft: Raft,
  at: { index: number; term: number; by: CommitBasis },
): boolean {
  const { log } = raft;
  if (at.index <= log.committed || !log.matches(at.index, at.term)) return false;
  commitTo(raft, at.index, at.by);
  return true;
}

/**
 * The quorum rule without its `mut:D5` variant, which accepts exactly half of the voters. `quorumVerdict` uses this copy
 * because the journal flags a commit only if the rule is switched off entirely.
 */
const WITHOUT_VARIANTS: typeof commitQuorum = { ...commitQuorum, variants: {} };

/**
 * Builds the verdict that the journal shows for a commit. Finding the commit index may take many evaluations of the
 * quorum rule, so this is a summary. In a joint configuration, the counts refer to the new voters.
 */
function quorumVerdict(raft: Raft, index: number): Verdict {
  const { tracker, broken } = raft;
  const { incoming } = tracker.members;
  // With a rule switched off, the leader may have committed entries that no quorum has, so recompute the quorum's index.
  const quorumIndex = broken.length === 0 ? index : replicatedIndex(raft, 0, 0);
  const holders = holdersOf(incoming, tracker, index);
  const facts = { index, quorumIndex, holders, voters: incoming.length };
  const isOverruled = index > quorumIndex && switchOf(WITHOUT_VARIANTS, broken) !== undefined;
  return {
    rule: commitQuorum.id,
    holds: true,
    facts: isOverruled ? { ...facts, broken: true } : facts,
  };
}

/** Takes the place of `maybeCommit` when a student has written a rule for the `commit` exercise. */
function commitAsWritten(raft: Raft): boolean {
  const { log, tracker } = raft;
  const entry = entryToCommit(raft);
  if (entry === null) {
    const index = tracker.committedIndex();
    const ownTerm = ownTermVerdict(raft, index);
    if (index > log.committed && !ownTerm.holds) holdBack(raft, index, ownTerm);
    return false;
  }
  const { index, explain } = entry;
  commitTo(
    raft,
    index,
    'quorum',
    [quorumVerdict(raft, index), ownTermVerdict(raft, index)].map(explain),
  );
  tracker.get(raft.id)?.sawCommitted(index);
  return true;
}
