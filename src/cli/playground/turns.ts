// Splits long work into turns, between which the sockets are served. A turn is measured in work, not in time.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Steps } from '../../base/steps.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { Micros } from '../../tikv/ids.ts';

/** Counted in journal records or units of other work. Either way, a turn takes a few milliseconds. */
export const WORK_PER_TURN = 1000;

/** A gRPC call takes several passes of the event loop, so a single pass would leave it waiting for the next turns. */
export const BREAK_MS = 1;

export const nextTurn = (): Promise<void> => sleep(BREAK_MS);

/** A client sends its next call only when it has the last answer, and a short break would end before that call comes. */
const WORK_PER_BREAK = 8;

/** Inserts pauses between indivisible pieces of work. The longer a piece has taken, the longer the pause after it. */
export class Breaks {
  #workingSince = performance.now();

  async take(): Promise<void> {
    await sleep(Math.max(BREAK_MS, (performance.now() - this.#workingSince) / WORK_PER_BREAK));
    this.#workingSince = performance.now();
  }
}

/** Gives its callers one turn each, in order. */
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

/** Moves time toward `to` for one turn, or until `isDone`. Returns whether it got there. */
export async function advanceOneTurn(
  conductor: Conductor,
  to: Micros,
  isDone = (): boolean => false,
): Promise<boolean> {
  const most = conductor.records + WORK_PER_TURN;
  const isStopped = await conductor.advance(
    to,
    () => conductor.records >= most || isDone(),
    'window',
  );
  return !isStopped || isDone();
}
