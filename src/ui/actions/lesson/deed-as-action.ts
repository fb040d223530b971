// A student may give the awaited deed from a menu, a key or the console. The step is then played in its place, so the
// journal is the same as after a click on the action's button.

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
    // One gesture may give several of the step's deeds, and the first has started them all.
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
    // Callers let time run after a command, which would move it before the step has given its lines.
    play: () => (playing() === null ? session.play() : undefined),
    stop() {
      taken = null;
      session.stop();
    },
  };
}
