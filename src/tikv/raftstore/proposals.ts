// Keeps proposals in log order until their entries are committed. A proposal matches an entry only if both index and
// term agree. A leader that steps down keeps its proposals, because the next leader may still commit them. (TiKV:
// raftstore/src/store/peer.rs ProposalQueue, fsm/apply.rs find_pending)

import { newList, NONE, pushed } from '../../base/lists.ts';
import type { Micros } from '../ids.ts';
import { proposalAlive } from './rules.ts';

export interface PendingProposal {
  readonly index: number;
  readonly term: number;
  /** Identifies the request that is waiting for the result. It is 0 if no request is waiting. */
  readonly tag: number;
  /** The time of the proposal, on the store's own clock. */
  readonly at: Micros;
}

export class ProposalQueue {
  #proposals: PendingProposal[];

  constructor(proposals: readonly PendingProposal[] = []) {
    this.#proposals = newList(proposals);
  }

  get size(): number {
    return this.#proposals.length;
  }

  /** The time of the newest proposal, or null if the queue is empty. */
  get latestAt(): Micros | null {
    return this.#proposals.at(-1)?.at ?? null;
  }

  /** Removes and returns all proposals when the peer is destroyed. */
  clear(): PendingProposal[] {
    const all = this.#proposals;
    this.#proposals = [];
    return all;
  }

  /** Removes and returns the proposals up to `index`, whose entries a snapshot has replaced. */
  takeUpTo(index: number): readonly PendingProposal[] {
    const overtaken = this.#proposals.filter((proposal) => proposal.index <= index);
    this.#proposals = this.#proposals.filter((proposal) => proposal.index > index);
    return overtaken;
  }

  push(proposal: PendingProposal): void {
    this.#proposals.push(proposal);
  }

  /**
   * Removes and returns the proposal that matches a committed entry, along with those that can no longer be committed.
   */
  take(entry: { readonly index: number; readonly term: number }): {
    readonly own: PendingProposal | null;
    readonly stale: readonly PendingProposal[];
  } {
    let stale: readonly PendingProposal[] = NONE;
    for (let first = this.#proposals[0]; first !== undefined; first = this.#proposals[0]) {
      if (first.index === entry.index && first.term === entry.term) {
        this.#proposals.shift();
        return { own: first, stale };
      }
      const { index, term } = first;
      const facts = { index, term, committedIndex: entry.index, committedTerm: entry.term };
      if (proposalAlive.holds(facts)) break;
      this.#proposals.shift();
      stale = pushed(stale, first);
    }
    return { own: null, stale };
  }

  save(): PendingProposal[] {
    return [...this.#proposals];
  }
}
