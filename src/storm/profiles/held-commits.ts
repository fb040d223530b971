// Resumes the commits that clients pause between steps during a randomized fault test. Most resume quickly, but some wait
// long enough for their locks to expire.

import { between, chance, newRng, type Rng } from '../../base/rng.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { Storm } from '../run/storm-run.ts';

export class HeldCommits {
  readonly #rng: Rng;
  /** The time at which each client will resume its paused commit. */
  readonly #due = new Map<NodeId, Micros>();

  constructor(seed: number) {
    this.#rng = newRng(seed, 'held commits');
  }

  note({ event, id, at }: JournalRecord): void {
    if (event.type === 'client/commit-continued') this.#due.delete(id.node);
    if (event.type === 'node/killed') this.#due.delete(event.node);
    if (event.type !== 'client/commit-held') return;
    const longest = chance(this.#rng, 120_000) ? 7_000_000 : 200_000;
    this.#due.set(id.node, at + between(this.#rng, 0, longest));
  }

  /** Resumes the paused commits that are due, or finishes all of them once the test is over. */
  async continueDue({ conductor }: Storm, isOver: boolean): Promise<void> {
    for (const [client, at] of this.#due) {
      if (at > conductor.now && !isOver) continue;
      const toEnd = isOver || chance(this.#rng, 100_000);
      await conductor.give({ type: 'continue-commit', client, toEnd });
    }
  }
}
