// Waits for a condition while the user watches. Animation frames advance time at the chosen speed, and stop right after
// the simulation input that satisfies the condition. (determinism.md#single-steps)

import type { Goal } from '../../lab/conditions/goal.ts';
import type { LabCore } from '../../lab/core/lab-core.ts';
import { t } from '../../language/translate.ts';

export interface WatchedGoal<Answer = unknown> extends Pick<Goal, 'check' | 'isOverAt' | 'end'> {
  /** Time must stop here, for `isOverAt`. If the wait goes on, that call moves the limit. */
  readonly limit: Goal['limit'];
  answer(at: number): Answer;
}

export class WatchedCondition<Answer = unknown> {
  readonly goal: WatchedGoal<Answer>;
  readonly answer: Promise<Answer>;
  readonly #lab: LabCore;
  #resolve!: () => void;

  constructor(lab: LabCore, goal: WatchedGoal<Answer>) {
    this.#lab = lab;
    this.goal = goal;
    goal.check();
    this.answer = new Promise((resolve) => {
      this.#resolve = () => resolve(goal.answer(lab.now()));
    });
  }

  /** Resolves the wait and returns true if the condition is met or the wait is over. Call this whenever time advances. */
  settle(): boolean {
    if (!this.goal.isOverAt(this.#lab.conductor.now)) return false;
    this.#resolve();
    return true;
  }

  /** Cancels the wait, because the user left the cluster. */
  end(): void {
    this.goal.end('canceled', t('You left this cluster.'));
    this.settle();
  }

  /** Fast-forwards until the wait ends. */
  async hurry(): Promise<void> {
    const { conductor } = this.#lab;
    await this.#lab.serve(async () => {
      while (!this.settle()) await conductor.advance(this.goal.limit, () => this.goal.check());
    });
  }
}
