// Detects when a student issues a lesson step's command from a menu, a key or the console, and plays the step instead.
// The journal is then the same as after a click on the step's action button.

import type { Session } from '../../../browser/protocol/session-types.ts';
import type { CommandMatcher } from '../../../scenes/command-matcher.ts';
import type { Command } from '../../../sim/command.ts';
import { actionAwaited } from '../../state/lesson/step-action.ts';
import { shownThread, threadState, type Thread } from './scene-threads.ts';

export function withCommandAsAction(
  session: Session,
  thread: Thread,
  takeAction: () => void,
): Session {
  /** The lesson step that the student's own command started. Cleared when the step ends or is paused. */
  let startedStep: { readonly done: number; readonly isCommand: CommandMatcher } | null = null;
  const startedMatcher = (): CommandMatcher | null => {
    const { phase, steps, touched } = threadState(thread);
    if (phase === 'standing' || touched || steps.length !== startedStep?.done) startedStep = null;
    return startedStep?.isCommand ?? null;
  };
  const isWatching = (): boolean =>
    startedMatcher() !== null || actionAwaited(threadState(thread)) !== null;
  const intercept = async (input: Command | string): Promise<boolean> => {
    // One gesture may issue several of the step's commands. The first already started the step, which issues them all.
    const matches = startedMatcher();
    if (matches !== null) return matches(input);
    const { scene, steps } = threadState(thread);
    const step = scene?.script[steps.length];
    if (step === undefined) return false;
    const { commandMatcher } = await import('../../../scenes/command-matcher.ts');
    const isCommand = await commandMatcher(step, thread.source.live, thread.worker.lab);
    if (!(await isCommand(input)) || thread !== shownThread()) return false;
    startedStep = { done: steps.length, isCommand };
    if (threadState(thread).steps.length === steps.length) takeAction();
    return true;
  };
  return {
    ...session,
    give: async (command, mark) =>
      isWatching() && (await intercept(command))
        ? { ok: true, op: null }
        : session.give(command, mark),
    run: async (line) =>
      isWatching() && (await intercept(line))
        ? { ok: true, kind: 'nothing', at: thread.clockAfterStep.at }
        : session.run(line),
    // Ignore `play` while a step started by the student's command is running. Callers resume the clock after a command,
    // which would let time pass before the step has issued its commands.
    play: () => (startedMatcher() === null ? session.play() : undefined),
    stop() {
      startedStep = null;
      session.stop();
    },
  };
}
