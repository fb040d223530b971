// Waits for a lesson's line while the user watches. It looks at the cluster at the same instants as `beginSettle`, and
// never between them, so the page and the command line get the same journal.

import type { LabCore } from '../../lab/core/lab-core.ts';
import { POLL_INTERVAL, type SettleEnd } from '../../lab/core/settle.ts';
import {
  beginLineWait,
  type LineWait,
  type LineWaitAnswer,
  type PolledWait,
} from '../../lab/script-runs/line-wait.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { WatchedGoal } from './watched-condition.ts';

export class PolledGoal implements WatchedGoal<LineWaitAnswer> {
  /** The next instant at which to look. */
  limit: Micros;
  readonly #conductor: Conductor;
  readonly #wait: PolledWait;
  readonly #deadline: Micros;
  #end: SettleEnd | null = null;

  constructor(lab: LabCore, wait: LineWait) {
    const { conductor } = lab;
    this.#conductor = conductor;
    this.#wait = beginLineWait(lab, wait);
    this.limit = conductor.now;
    this.#deadline = conductor.now + wait.within;
    this.#look();
  }

  check(): boolean {
    return this.#end !== null;
  }

  isOverAt(now: Micros): boolean {
    // A frame may stop in the middle of an instant, to show a broken promise.
    const isDue = now >= this.limit && (this.#conductor.nextAt() ?? Infinity) > this.limit;
    if (this.#end === null && isDue) this.#look();
    return this.#end !== null;
  }

  end(): void {
    this.#end ??= 'canceled';
  }

  answer(): LineWaitAnswer {
    return this.#wait.answer(this.#end ?? 'canceled');
  }

  #look(): void {
    const { now } = this.#conductor;
    if (this.#wait.isDone()) this.#end = 'done';
    else if (now >= this.#deadline) this.#end = 'timed-out';
    else this.limit = now + Math.min(POLL_INTERVAL, this.#wait.within);
  }
}
