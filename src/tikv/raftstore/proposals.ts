// Proposals that wait for their entries, in log order. A proposal matches an entry if both index and term agree. One
// that a newer entry has passed was overwritten, and is refused. A leader that steps down keeps its proposals, because
// only the log decides them. (TiKV: raftstore/src/store/peer.rs ProposalQueue, fsm/apply.rs find_pending)

import { newList, NONE, pushed } from '../../base/lists.ts';
import type { Micros } from '../ids.ts';
import { decide } from '../rules/decide.ts';
import { proposalAlive } from './rules.ts';

export interface Proposal {
  readonly index: number;
  readonly term: number;
  /** Whose it is, in the layer above; 0: nobody's. */
  readonly tag: number;
  /** When it was made, on the node's own clock. */
  readonly at: Micros;
}

export class ProposalQueue {
  #proposals: Proposal[];

  constructor(proposals: readonly Proposal[] = []) {
    this.#proposals = newList(proposals);
  }

  get size(): number {
    return this.#proposals.length;
  }

  /** When the newest was made; null: none waits. */
  get latestAt(): Micros | null {
    return this.#proposals.at(-1)?.at ?? null;
  }

  /** Takes all out: the peer goes. */
  clear(): Proposal[] {
    const all = this.#proposals;
    this.#proposals = [];
    return all;
  }

  /** A snapshot takes the place of the log up to `index`: takes out those that may be in it. */
  takeUpTo(index: number): readonly Proposal[] {
    const overtaken = this.#proposals.filter((proposal) => proposal.index <= index);
    this.#proposals = this.#proposals.filter((proposal) => proposal.index > index);
    return overtaken;
  }

  push(proposal: Proposal): void {
    this.#proposals.push(proposal);
  }

  /** For a committed entry: its own proposal, and those that can never be applied any more. */
  take(entry: { readonly index: number; readonly term: number }): {
    readonly own: Proposal | null;
    readonly stale: readonly Proposal[];
  } {
    let stale: readonly Proposal[] = NONE;
    for (let first = this.#proposals[0]; first !== undefined; first = this.#proposals[0]) {
      if (first.index === entry.index && first.term === entry.term) {
        this.#proposals.shift();
        return { own: first, stale };
      }
      const { index, term } = first;
      const facts = { index, term, committedIndex: entry.index, committedTerm: entry.term };
      if (decide(proposalAlive, facts, NONE).holds) break;
      this.#proposals.shift();
      stale = pushed(stale, first);
    }
    return { own: null, stale };
  }

  save(): Proposal[] {
    return [...this.#proposals];
  }
}
