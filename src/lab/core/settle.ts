// Implements `settle`, which advances virtual time only until every client is idle or blocked. (determinism.md#settling)

import { isSettled } from '../../projections/topics/clients/client-status.ts';
import { TIME_MAX } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import { WITHIN } from '../conditions/goal.ts';
import type { LabCore } from './lab-core.ts';
import { answered, type StartedCall } from './waits.ts';

/**
 * At the default latency, workers sync at this interval anyway, so polling adds no round trips. Changing it would change
 * the journal hashes of existing scripts.
 */
export const POLL_INTERVAL: Micros = 20_000;

export type SettleEnd = 'done' | 'timed-out' | 'canceled';

interface SettleOptions {
  readonly within?: Micros;
  readonly isDone?: () => boolean;
}

export function beginSettle<Answer>(
  lab: LabCore,
  { within = WITHIN, isDone = () => isSettled(lab.world) }: SettleOptions,
  answerOf: (end: SettleEnd) => Answer,
): StartedCall<Answer> {
  const limit = Math.min(lab.conductor.now + within, TIME_MAX);
  const repeats = (): boolean => lab.conductor.now < limit && !isDone();
  const answer = (isCanceled: boolean): Answer => {
    if (isCanceled) return answerOf('canceled');
    return answerOf(isDone() ? 'done' : 'timed-out');
  };
  return repeats()
    ? { type: 'duration', micros: Math.min(POLL_INTERVAL, within), repeats, answer }
    : answered(answer(false));
}

/**
 * Waits until the clients are idle, and returns false on timeout. Call it inside `serve`, or on a mirror of a remote
 * playground.
 */
export async function settleInTurn(
  lab: LabCore,
  within: Micros = WITHIN,
  isDone = (): boolean => isSettled(lab.world),
): Promise<boolean> {
  const begun = beginSettle(lab, { within, isDone }, (end) => end === 'done');
  if (begun.type !== 'duration' || lab.upstream !== null) return lab.waits.finish(() => begun);
  do await lab.conductor.advance(lab.conductor.now + begun.micros);
  while (begun.repeats?.() === true);
  return begun.answer(false);
}
