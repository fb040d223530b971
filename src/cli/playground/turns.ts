// Splits the playground's long-running work into short turns, so that the event loop can serve sockets in between. Turns
// are measured by the amount of work, not by time.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Steps } from '../../base/steps.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { Micros } from '../../tikv/ids.ts';

/** The amount of work per turn, in journal records or similar units. One turn takes a few milliseconds. */
export const WORK_PER_TURN = 1000;

/** The pause between turns. A single event loop pass would not be enough, because a gRPC call needs several. */
export const BREAK_MS = 1;

export const nextTurn = (): Promise<void> => sleep(BREAK_MS);

/** The ratio of work time to pause time. A pause must be long enough for a client to get a response and send its next call. */
const WORK_PER_BREAK = 8;

/** Inserts pauses between indivisible pieces of work. The longer a piece has taken, the longer the pause after it. */
export class Breaks {
  #workingSince = performance.now();

  async take(): Promise<void> {
    await sleep(Math.max(BREAK_MS, (performance.now() - this.#workingSince) / WORK_PER_BREAK));
    this.#workingSince = performance.now();
  }
}

/** Lets callers proceed one at a time and in order, with a short pause before each. */
export class TurnQueue {
  #last = Promise.resolve();

  wait(): Promise<void> {
    this.#last = this.#last.then(nextTurn);
    return this.#last;
  }
}

export async function finishInTurns<Result>(steps: Steps<Result>): Promise<Result> {
  for (let work = 0; ;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    work += step.value;
    if (work < WORK_PER_TURN) continue;
    work = 0;
    await nextTurn();
  }
}

/** Advances time toward `to` by one turn's worth of work. Returns true if it reached `to` or `isDone` became true. */
export async function advanceOneTurn(
  conductor: Conductor,
  to: Micros,
  isDone = (): boolean => false,
): Promise<boolean> {
  const limit = conductor.records + WORK_PER_TURN;
  const shouldStop = (): boolean => conductor.records >= limit || isDone();
  const isStopped = await conductor.advance(to, shouldStop, 'window');
  return !isStopped || isDone();
}
