// Decides whom the page names as the issuer of a command: the user, the lesson or Loom. In a lesson, the script issues
// most commands.

import type { Actor, Perspective } from '../../../projections/topics/wording/perspective.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { RecordedAct } from '../../../projections/state/acts.ts';
import { isActionOf } from '../../../scenes/step-actions.ts';
import type { Command } from '../../../sim/command.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isCaseOpen, type SceneState } from './scene-store.ts';

export type SceneActors = Pick<
  SceneState,
  'scene' | 'steps' | 'phase' | 'touched' | 'handIn' | 'ownAt' | 'staged' | 'acted'
>;

function actorAt(
  { scene, steps, phase, touched, handIn, ownAt, staged }: SceneActors,
  at: Micros,
): Actor {
  if (scene === null)
    return staged !== null && (staged.at === 'all' || staged.at.includes(at))
      ? staged.actor
      : 'you';
  if (handIn !== null || ownAt.includes(at)) return 'you';
  if (!touched && scene.challenge === null) return 'lesson';
  // A command from `window.lab` has no recorded time, but it is the user's if it came after the script's commands.
  const isPlaying = phase === 'running' || phase === 'coming';
  const end = isPlaying ? Infinity : Math.round((steps.at(-1)?.at ?? 0) * 1000);
  return at > end || at === Infinity ? 'you' : 'lesson';
}

/**
 * Whether the student issued this command through a step's action. Several steps may share a time, so only the command
 * distinguishes them.
 */
function isStudentAction(
  { scene, steps, acted }: SceneActors,
  at: Micros,
  command?: Command,
): boolean {
  if (scene === null || acted.length === 0) return false;
  const beginsThen = (i: number): boolean =>
    Math.round((steps[Math.max(0, i - 1)]?.at ?? -1) * 1000) === at;
  const then = scene.script.filter((_, i) => beginsThen(i));
  // A challenge decides by time alone what belongs to the attempt, and its script never does.
  if (command === undefined)
    return scene.challenge === null && then.some(({ id }) => acted.includes(id));
  if (then.length === 0) return false;
  const line = printCommand(command);
  // A step that is still playing has no lines yet.
  const step = then.find(
    ({ id }) => steps.find((done) => done.id === id)?.lines.includes(line) ?? true,
  );
  return step !== undefined && acted.includes(step.id) && isActionOf(step, line);
}

/** The referee issues the command that installs a rule, but the student wrote that rule. */
const isOwnRule = ({ staged }: SceneActors, command?: Command): boolean =>
  staged?.actor === 'referee' && command?.type === 'write-rule';

/** The rule stays secret whoever acts, because the user can restore it and break it again without knowing its name. */
export const perspectiveAt = (state: SceneActors, at: Micros, command?: Command): Perspective => ({
  actor:
    isStudentAction(state, at, command) || isOwnRule(state, command) ? 'you' : actorAt(state, at),
  isRuleSecret: isCaseOpen(state),
});

export const perspectiveOfAct = (
  state: SceneActors,
  { at, act }: { readonly at: Micros; readonly act?: RecordedAct | null },
): Perspective => perspectiveAt(state, at, act?.type === 'command' ? act.given.command : undefined);

/** The run as a whole counts as the user's only once they have acted. */
export const perspectiveOfRun = (state: SceneActors): Perspective => perspectiveAt(state, Infinity);
