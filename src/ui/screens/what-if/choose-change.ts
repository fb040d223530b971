// Computes where the Earlier and Later buttons of the “What if” view move a recorded command.

import type { CommandChange } from '../../../lab/verbs/verb.ts';
import { forbiddenSpan, changedCommand, killStepOf } from '../../../lab/what-if/change.ts';
import type { Recording } from '../../../sim/recording.ts';
import { COMMIT_STEPS } from '../../../tikv/client/commit-step.ts';
import type { Micros } from '../../../tikv/ids.ts';

/**
 * How far one press of Earlier or Later moves a command. It is about one round trip on the default network, which is
 * enough to reorder two events.
 */
const NUDGE: Micros = 50_000;

/** Returns a change that runs the command slightly earlier or later than `change` does, or null if it cannot move. */
export function nudged(
  recording: Recording,
  change: CommandChange,
  direction: 1 | -1,
): CommandChange | null {
  const { index } = change;
  const { at: issuedAt, command } = changedCommand(recording, change);
  const killStep = killStepOf(command);
  if (killStep !== null) {
    const adjacent = (from: typeof killStep) =>
      COMMIT_STEPS[COMMIT_STEPS.indexOf(from) + direction];
    const next = adjacent(change.type === 'step' ? change.step : killStep);
    const step = next === killStep ? adjacent(killStep) : next;
    return step === undefined ? null : { type: 'step', index, step };
  }
  const from = change.type === 'move' ? change.at : issuedAt;
  const next = from + direction * NUDGE;
  const target = next === issuedAt ? next + direction * NUDGE : next;
  const at = Math.min(recording.end?.at ?? 0, Math.max(0, target));
  const forbidden = forbiddenSpan(recording, index, at);
  let allowedAt = at;
  if (forbidden !== null) allowedAt = direction > 0 ? forbidden.to : forbidden.from - 1;
  const canMove =
    allowedAt >= 0 && allowedAt !== from && forbiddenSpan(recording, index, allowedAt) === null;
  return canMove ? { type: 'move', index, at: allowedAt } : null;
}
