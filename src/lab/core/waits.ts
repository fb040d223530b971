// Manages everything that waits for virtual time: conditions, durations, single steps and client requests. Time advances
// for all of them together, and stops as soon as one ends. (determinism.md#single-steps)

import { t } from '../../language/translate.ts';
import type { World } from '../../projections/state/world.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { TIME_MAX } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Goal } from '../conditions/goal.ts';
import type { Upstream } from '../recording/feed.ts';
import { openOps, watchOperations } from './operation-watch.ts';

/** A pending wait for virtual time. `answer` computes its result at the instant that it ends. */
export type TimeWait<Answer> = { answer(isCanceled: boolean): Answer } & (
  | { readonly type: 'condition'; readonly goal: Goal }
  /** Waits for a client's operation. A `part` is one of the requests that a large batch was split into. */
  | { readonly type: 'request' | 'part'; readonly op: number }
  /** The wait restarts whenever `repeats` returns true at the end of the duration. */
  | { readonly type: 'duration'; readonly micros: Micros; repeats?(): boolean }
  /** `take` advances the simulation by at most one input. */
  | { readonly type: 'step'; take(): Promise<void> }
);

/** A call's state after it has done all it can without advancing time. `again` means that it must be retried. */
export type StartedCall<Answer> =
  | TimeWait<Answer>
  | { readonly type: 'answered'; readonly answer: Answer }
  | { readonly type: 'again' };

export const answered = <Answer>(answer: Answer): StartedCall<Answer> => ({
  type: 'answered',
  answer,
});

interface WaitingLab {
  readonly conductor: Conductor;
  readonly world: World;
  readonly upstream: Upstream | null;
  serve<T>(work: () => Promise<T>): Promise<T>;
}

interface Pending {
  readonly wait: TimeWait<unknown>;
  readonly end: () => void;
  /**
   * When the wait ends. For a duration, this is set only once the wait starts advancing time, because an animation
   * frame may advance it until then.
   */
  limit: Micros;
  isCanceled: boolean;
  /** Whether a `step` wait has taken its step. */
  isTaken: boolean;
}

/** The number of simulation inputs to process before yielding to other calls. */
const SLICE_INPUTS = 256;

/** Only a request that waits for a lock that is never released takes this long. */
const REQUEST_TIMEOUT: Micros = 600_000_000;

export class Waits {
  /** Whether an expression has read `now` since the conditions were last checked. */
  wasClockRead = false;
  readonly #lab: WaitingLab;
  readonly #pending = new Set<Pending>();
  /**
   * The two batch requests that most recently started or advanced time. Requests take turns, and only these two may end,
   * so a batch can finish a few simulation inputs late. Programs' journal hashes depend on this exact behavior.
   */
  #lastParts: readonly Pending[] = [];
  #endedCount = 0;
  #isInSlice = false;

  constructor(lab: WaitingLab) {
    this.#lab = lab;
  }

  get isEmpty(): boolean {
    return this.#pending.size === 0;
  }

  /** True while animation frames must not advance time, because they could overshoot an instant that a caller is waiting for. */
  get ownsTime(): boolean {
    return [...this.#pending].some(({ wait }) => wait.type !== 'request' && wait.type !== 'part');
  }

  /** Registers a wait without advancing time. If the wait is already over, `onEnd` is called immediately. */
  add<Answer>(wait: TimeWait<Answer>, onEnd: (answer: Answer) => void): void {
    const pending: Pending = {
      wait,
      end: () => onEnd(wait.answer(pending.isCanceled)),
      limit: this.#limitOf(wait),
      isCanceled: false,
      isTaken: false,
    };
    if (wait.type === 'part') this.#lastParts = [pending];
    if (this.#isOver(pending, openOps(this.#lab.world))) pending.end();
    else this.#pending.add(pending);
  }

  #limitOf(wait: TimeWait<unknown>): Micros {
    if ('op' in wait) return this.#lab.conductor.now + REQUEST_TIMEOUT;
    return 'goal' in wait ? wait.goal.limit : Infinity;
  }

  /** Runs a call to completion, for a caller that does one thing at a time. */
  async finish<Answer>(
    begin: () => StartedCall<Answer> | Promise<StartedCall<Answer>>,
  ): Promise<Answer> {
    const starting = begin();
    const started = starting instanceof Promise ? await starting : starting;
    if (started.type === 'again') return this.finish(begin);
    if (started.type === 'answered') return started.answer;
    const answers: Answer[] = [];
    this.add(started, (answer) => answers.push(answer));
    while (answers.length === 0) await this.move();
    return answers[0] as Answer;
  }

  /** Advances time until at least one wait has ended. */
  async move(): Promise<void> {
    const endedBefore = this.#endedCount;
    const isWaiting = (): boolean => this.#endedCount === endedBefore && !this.isEmpty;
    const mayMove = (): boolean => {
      this.#startDurations();
      this.sweep();
      return isWaiting();
    };
    try {
      while (isWaiting()) {
        const { upstream } = this.#lab;
        if (upstream === null) await this.#lab.serve(async () => mayMove() && this.#runSlice());
        else if (mayMove()) await upstream.more();
      }
    } catch (error) {
      this.cancel();
      throw error;
    }
  }

  /** Ends all finished waits, oldest first. Does nothing during a slice of inputs, which calls it again at its end. */
  sweep(): void {
    if (this.#isInSlice) return;
    const open = openOps(this.#lab.world);
    for (const pending of this.#pending) {
      const { wait } = pending;
      const mayEnd = wait.type !== 'part' || this.#lastParts.includes(pending);
      // A wait that is over ends normally, even if it was also canceled. Any other wait ends only if it was canceled.
      if (mayEnd && this.#isOver(pending, open) && !this.#repeat(pending))
        pending.isCanceled = false;
      else if (!pending.isCanceled) continue;
      else if ('goal' in wait) wait.goal.end('canceled', t('You stopped waiting.'));
      this.#pending.delete(pending);
      this.#endedCount += 1;
      pending.end();
    }
  }

  cancel(): void {
    for (const pending of this.#pending) pending.isCanceled = true;
    this.sweep();
  }

  #repeat(pending: Pending): boolean {
    const { wait } = pending;
    if (wait.type !== 'duration' || wait.repeats?.() !== true) return false;
    pending.limit = Math.min(this.#lab.conductor.now + wait.micros, TIME_MAX);
    return true;
  }

  #startDurations(): void {
    for (const pending of this.#pending)
      if (pending.wait.type === 'duration' && pending.limit === Infinity)
        pending.limit = Math.min(this.#lab.conductor.now + pending.wait.micros, TIME_MAX);
  }

  #isOver({ wait, limit, isTaken }: Pending, open: ReadonlySet<number>): boolean {
    const { conductor, upstream } = this.#lab;
    const { now } = conductor;
    // Force a timeout once virtual time reaches its maximum, because a later limit could never be reached.
    const timeoutClock = now < TIME_MAX ? now : Infinity;
    if ('goal' in wait) return wait.goal.checkAt(timeoutClock);
    if ('op' in wait) return !open.has(wait.op) || timeoutClock >= limit;
    if (wait.type === 'step') return isTaken;
    // A duration is over only after all inputs at its final instant have been processed.
    return now >= limit && (upstream !== null || (conductor.nextAt() ?? Infinity) > limit);
  }

  async #runSlice(): Promise<void> {
    const { conductor } = this.#lab;
    const all = [...this.#pending];
    const limit = all.reduce((first, pending) => Math.min(first, pending.limit), Infinity);
    const part = this.#nextPart(all);
    const watched = all.filter((pending) => pending.wait.type !== 'part' || pending === part);
    const goals = watched.flatMap(({ wait }) => ('goal' in wait ? [wait.goal] : []));
    const ops = watched.flatMap(({ wait }) => ('op' in wait ? [wait.op] : []));
    const stepWait = all.find(({ wait }) => wait.type === 'step');
    this.#isInSlice = true;
    try {
      if (stepWait?.wait.type === 'step' && (conductor.nextAt() ?? 0) <= limit) {
        await stepWait.wait.take();
        stepWait.isTaken = true;
      } else if (goals.length + ops.length === 0) await conductor.advance(limit);
      else await this.#runUntilGoal(goals, ops, limit);
    } finally {
      this.#isInSlice = false;
    }
    this.sweep();
  }

  /** Returns the batch request whose turn it is, and moves it to the back of the queue. */
  #nextPart(all: readonly Pending[]): Pending | null {
    const part = all.find(({ wait }) => wait.type === 'part');
    if (part === undefined) return null;
    this.#pending.delete(part);
    this.#pending.add(part);
    this.#lastParts = [...this.#lastParts.slice(-1), part];
    return part;
  }

  /**
   * Runs up to `SLICE_INPUTS` simulation inputs, checking the goals and operations after each. Skips the check if the
   * input wrote no record, unless a condition reads the clock.
   */
  async #runUntilGoal(
    goals: readonly Goal[],
    ops: readonly number[],
    limit: Micros,
  ): Promise<void> {
    const { conductor, world } = this.#lab;
    const hasOperationEnded = watchOperations(world, ops);
    const { size } = this.#pending;
    let inputsLeft = SLICE_INPUTS;
    let checkedRecords = -1;
    const isUnchanged = (): boolean => checkedRecords === conductor.records && !this.wasClockRead;
    const isGoalDone = (): boolean => {
      if (isUnchanged()) return false;
      checkedRecords = conductor.records;
      this.wasClockRead = false;
      return goals.some((goal) => goal.check()) || hasOperationEnded();
    };
    const stop = (): boolean => isGoalDone() || --inputsLeft === 0 || this.#pending.size !== size;
    await conductor.advance(limit, stop, 'input', isUnchanged);
  }
}
