// One peer's view of its group: the members, their progress and their votes. Peers are always visited in ascending
// order of id. (TiKV: raft-rs tracker.rs)

import { assert, must } from '../../base/assert.ts';
import { ascending } from '../../base/sorted.ts';
import {
  confStateOf,
  isJoint,
  membersOf,
  NO_MEMBERS,
  type Change,
  type Membership,
} from './configuration.ts';
import type { ConfState } from './message.ts';
import { Progress } from './progress.ts';
import {
  isQuorum,
  jointCommitted,
  jointGroupCommitted,
  jointVote,
  type Acked,
  type VoteResult,
} from './quorum.ts';

export class Tracker implements Acked {
  members: Membership = NO_MEMBERS;
  /** The progress of every member, sorted by id. */
  peers: readonly Progress[] = [];
  groupCommit = false;
  readonly votes = new Map<number, boolean>();
  /** The number of duplicate votes that were counted. It stays 0 unless `voteCountOnce` is switched off or replaced. */
  surplusGrants = 0;
  readonly window: number;
  /** The progress of the voters. There is one set, or two in a joint configuration. */
  voterSets: readonly (readonly Progress[])[] = [];

  constructor(window: number) {
    this.window = window;
  }

  get(id: number): Progress | undefined {
    // A group has so few peers that a linear search is faster than a map.
    const { peers } = this;
    for (let i = 0; i < peers.length; i++) if (peers[i]?.id === id) return peers[i];
    return undefined;
  }

  mustGet(id: number): Progress {
    return must(this.get(id), `progress of ${id}`);
  }

  indexOf(id: number): number {
    return this.get(id)?.matched ?? 0;
  }

  groupOf(id: number): number {
    return this.get(id)?.commitGroupId ?? 0;
  }

  isVoter(id: number): boolean {
    return this.members.incoming.includes(id) || this.members.outgoing.includes(id);
  }

  isLearner(id: number): boolean {
    return this.members.learners.includes(id);
  }

  isJoint(): boolean {
    return isJoint(this.members);
  }

  /** Returns true if `id` is the only voter, and therefore a quorum by itself. */
  isAlone(id: number): boolean {
    const { incoming } = this.members;
    return incoming.length === 1 && incoming[0] === id && !this.isJoint();
  }

  confState(): ConfState {
    return confStateOf(this.members);
  }

  /** Returns the ids of all voters in ascending order, including the old ones in a joint configuration. */
  voters(): readonly number[] {
    const { incoming, outgoing } = this.members;
    if (outgoing.length === 0) return incoming;
    return ascending(incoming.concat(outgoing));
  }

  /** Switches to a new membership. Existing members keep their progress, and new ones are probed from `lastIndex`. */
  apply({ to, fresh }: Change, lastIndex: number): void {
    this.members = to;
    this.#track(membersOf(to), (id) => {
      const known = fresh.includes(id) ? undefined : this.get(id);
      if (known !== undefined) return known;
      const progress = new Progress(id, Math.max(lastIndex, 1), this.window);
      // A new member counts as active, so that a quorum check does not fail before it has had time to respond.
      progress.recentActive = true;
      return progress;
    });
  }

  /** Switches to a stored membership, and forgets all progress and votes. */
  restore(members: Membership, nextIdx: number): void {
    this.members = members;
    this.#track(membersOf(members), (id) => new Progress(id, nextIdx, this.window));
    this.resetVotes();
  }

  #track(ids: readonly number[], progressOf: (id: number) => Progress): void {
    this.peers = ids.map(progressOf);
    this.voterSets = [this.members.incoming, this.members.outgoing]
      .filter((voters) => voters.length > 0)
      .map((voters) => voters.map((id) => this.mustGet(id)));
  }

  resetVotes(): void {
    this.votes.clear();
    this.surplusGrants = 0;
  }

  /** Records a voter's response. The caller must filter out duplicates. */
  recordVote(id: number, granted: boolean): void {
    assert(!this.votes.has(id), `${id} votes twice`);
    this.votes.set(id, granted);
  }

  tally(): VoteResult {
    return jointVote(this.members, this.votes, this.surplusGrants);
  }

  hasQuorum(has: (id: number) => boolean): boolean {
    return isQuorum(this.members, has);
  }

  /** Returns the highest index that a quorum has acknowledged. Switched-off and user-written rules do not affect it. */
  committedIndex(): number {
    const { incoming, outgoing } = this.members;
    return this.groupCommit
      ? jointGroupCommitted(incoming, outgoing, this)
      : jointCommitted(incoming, outgoing, this);
  }
}
