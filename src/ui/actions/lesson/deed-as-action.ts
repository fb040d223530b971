// Detects when a student issues a lesson step's command from a menu, a key or the console, and plays the step instead.
// The journal is then the same as after a click on the step's action button.

import type { Session } from '../../../browser/protocol/session-types.ts';
import type { DeedMatcher } from '../../../scenes/deed-matcher.ts';
import type { Command } from '../../../sim/command.ts';
import { actionAwaited } from '../../state/lesson/step-action.ts';
import { shownThread, stateOf, type Thread } from './scene-threads.ts';

export function withDeedAsAction(session: Session, now: Thread, takeAction: () => void): Session {
  /** The step that was started this way, until it ends or the student pauses it. */
  let taken: { readonly done: number; readonly isDeed: DeedMatcher } | null = null;
  const playing = (): DeedMatcher | null => {
    const { phase, steps, touched } = stateOf(now);
    if (phase === 'standing' || touched || steps.length !== taken?.done) taken = null;
    return taken?.isDeed ?? null;
  };
  const isWatching = (): boolean => playing() !== null || actionAwaited(stateOf(now)) !== null;
  const takes = async (given: Command | string): Promise<boolean> => {
    // One gesture may issue several of the step's commands, and the first one has already started them all.
    const started = playing();
    if (started !== null) return started(given);
    const { scene, steps } = stateOf(now);
    const step = scene?.script[steps.length];
    if (step === undefined) return false;
    const { deedMatcher } = await import('../../../scenes/deed-matcher.ts');
    const isDeed = await deedMatcher(step, now.source.live, now.on.lab);
    if (!(await isDeed(given)) || now !== shownThread()) return false;
    taken = { done: steps.length, isDeed };
    if (stateOf(now).steps.length === steps.length) takeAction();
    return true;
  };
  return {
    ...session,
    give: async (command, mark) =>
      isWatching() && (await takes(command)) ? { ok: true, op: null } : session.give(command, mark),
    run: async (line) =>
      isWatching() && (await takes(line))
        ? { ok: true, kind: 'nothing', at: now.left.at }
        : session.run(line),
    // Callers resume time after a command, which would advance it before the step has issued its commands.
    play: () => (playing() === null ? session.play() : undefined),
    stop() {
      taken = null;
      session.stop();
    },
  };
}
