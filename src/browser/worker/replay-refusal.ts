// Why a replay has ended early. It arrives with the code that replays, after the first screen.

import { refuse } from '../../lab/recording/recording-format.ts';
import type { Refused } from '../../lab/verbs/refusals.ts';
import { misfitWords } from '../../projections/topics/commands/refusal-words.ts';
import { ReplayRefused } from '../../sim/replay.ts';
import { RerunEnded } from './switch-refusals.ts';

/** Null if the replay ended for another reason than a recording that does not fit, or a cancellation. */
export function replayRefusal(error: unknown): Refused | null {
  if (error instanceof ReplayRefused) return refuse(misfitWords(error.misfit), 'replay-differs');
  return error instanceof RerunEnded ? refuse(error.message, 'canceled') : null;
}
