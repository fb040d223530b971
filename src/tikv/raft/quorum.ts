// Computes what a majority of the voters has agreed on. A joint configuration has two sets of voters, and needs a
// majority of each. An empty set never blocks a decision. (TiKV: raft-rs quorum/majority.rs, joint.rs)

import type { Membership } from './configuration.ts';
import { voteMajority } from './election-rules.ts';

export type VoteResult = 'Won' | 'Lost' | 'Pending';

/** Looks up a voter's last acknowledged index and its commit group. Group 0 means that the voter is in no group. */
export interface Acked {
  indexOf(id: number): number;
  groupOf(id: number): number;
}

export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

/** Counts the voters that have acknowledged the entry at `index`. */
export function holdersOf(voters: readonly number[], acked: Acked, index: number): number {
  let holders = 0;
  for (const voter of voters) if (acked.indexOf(voter) >= index) holders++;
  return holders;
}

/** Returns the highest index that a majority has reached, or Infinity if there are no voters. */
function majorityIndex(voters: readonly number[], acked: Acked): number {
  const descending = voters.map((id) => acked.indexOf(id)).toSorted((a, b) => b - a);
  return descending[majorityOf(voters.length) - 1] ?? Infinity;
}

export function jointCommitted(
  incoming: readonly number[],
  outgoing: readonly number[],
  acked: Acked,
): number {
  return Math.min(majorityIndex(incoming, acked), majorityIndex(outgoing, acked));
}

/**
 * Returns the highest index that has reached both a majority and two commit groups. If all voters are in the same
 * group, a majority is enough. If there are fewer than two groups and some voters belong to no group, every voter must
 * have the entry.
 */
function groupIndex(voters: readonly number[], acked: Acked): number {
  if (voters.length === 0) return Infinity;
  const ranked = voters
    .map((id) => ({ index: acked.indexOf(id), group: acked.groupOf(id) }))
    .toSorted((a, b) => b.index - a.index);
  const atQuorum = ranked[majorityOf(voters.length) - 1] as { index: number; group: number };
  let group = atQuorum.group;
  let everyoneGrouped = true;
  for (const voter of ranked) {
    if (voter.group === 0) everyoneGrouped = false;
    else if (group === 0) group = voter.group;
    else if (group !== voter.group) return Math.min(voter.index, atQuorum.index);
  }
  return everyoneGrouped ? atQuorum.index : (ranked.at(-1) as { index: number }).index;
}

export function jointGroupCommitted(
  incoming: readonly number[],
  outgoing: readonly number[],
  acked: Acked,
): number {
  return Math.min(groupIndex(incoming, acked), groupIndex(outgoing, acked));
}

/**
 * Tallies the votes of one set of voters. `surplus` is the number of duplicate votes to include, which is 0 unless
 * `voteCountOnce` is switched off or replaced.
 */
function majorityVote(
  voters: readonly number[],
  votes: ReadonlyMap<number, boolean>,
  surplus: number,
): VoteResult {
  if (voters.length === 0) return 'Won';
  let granted = surplus;
  let missing = 0;
  for (const voter of voters) {
    const vote = votes.get(voter);
    if (vote === undefined) missing++;
    else if (vote) granted++;
  }
  const winsWith = (count: number): boolean =>
    voteMajority.holds({ votes: count, voters: voters.length });
  if (winsWith(granted)) return 'Won';
  return winsWith(granted + missing) ? 'Pending' : 'Lost';
}

export type Halves = Pick<Membership, 'incoming' | 'outgoing'>;

export function jointVote(
  { incoming, outgoing }: Halves,
  votes: ReadonlyMap<number, boolean>,
  surplus = 0,
): VoteResult {
  const first = majorityVote(incoming, votes, surplus);
  const second = majorityVote(outgoing, votes, surplus);
  if (first === second) return first;
  return first === 'Lost' || second === 'Lost' ? 'Lost' : 'Pending';
}

/** Returns true if the peers that satisfy `has` form a majority of both the old and the new voters. */
export function isQuorum({ incoming, outgoing }: Halves, has: (id: number) => boolean): boolean {
  return isMajority(incoming, has) && isMajority(outgoing, has);
}

/** Returns true if `has` is true for more than half of the voters, or if there are no voters. */
export function isMajority(voters: readonly number[], has: (id: number) => boolean): boolean {
  if (voters.length === 0) return true;
  let count = 0;
  for (const voter of voters) if (has(voter)) count++;
  return count >= majorityOf(voters.length);
}

// The functions below offer the same calculations on plain maps, for tests.

const ackedOf = (
  acked: ReadonlyMap<number, number>,
  group?: ReadonlyMap<number, number>,
): Acked => ({
  indexOf: (id) => acked.get(id) ?? 0,
  groupOf: (id) => group?.get(id) ?? 0,
});

/** Returns the highest index that a quorum has acknowledged, or Infinity if there are no voters. */
export function committedIndex(
  incoming: readonly number[],
  outgoing: readonly number[],
  acked: ReadonlyMap<number, number>,
): number {
  return jointCommitted(incoming, outgoing, ackedOf(acked));
}

export function groupCommittedIndex(
  incoming: readonly number[],
  outgoing: readonly number[],
  acked: ReadonlyMap<number, number>,
  group: ReadonlyMap<number, number>,
): number {
  return jointGroupCommitted(incoming, outgoing, ackedOf(acked, group));
}

export function voteResult(
  incoming: readonly number[],
  outgoing: readonly number[],
  votes: ReadonlyMap<number, boolean>,
): VoteResult {
  return jointVote({ incoming, outgoing }, votes);
}
