// Decides whether to attribute a command to the user, the lesson or Loom. In a lesson, the script issues most of them.

import type { Actor, Perspective } from '../../../projections/topics/wording/perspective.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { RecordedAct } from '../../../projections/state/acts.ts';
import { isActionOf } from '../../../scenes/step-actions.ts';
import type { Command } from '../../../sim/command.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isCaseOpen, type SceneState } from './scene-store.ts';

export type SceneActors = Pick<
  SceneState,
  'scene' | 'steps' | 'phase' | 'touched' | 'handIn' | 'userCommandTimes' | 'staged' | 'acted'
>;

function actorAt(state: SceneActors, at: Micros): Actor {
  const { scene, steps, phase, touched, handIn, userCommandTimes, staged } = state;
  if (scene === null) return staged?.at === 'all' || staged?.at.includes(at) ? staged.actor : 'you';
  if (handIn !== null || userCommandTimes.includes(at)) return 'you';
  if (!touched && scene.challenge === null) return 'lesson';
  // Attribute any command after the script's end to the user. This covers those from `window.lab`, which `userCommandTimes` omits.
  const isPlaying = phase === 'running' || phase === 'coming';
  const end = isPlaying ? Infinity : Math.round((steps.at(-1)?.at ?? 0) * 1000);
  return at > end || at === Infinity ? 'you' : 'lesson';
}

/**
 * Checks whether the student issued this command by pressing a lesson step's action button. Steps can start at the same
 * time, so the command is compared too.
 */
function isStudentAction(state: SceneActors, at: Micros, command?: Command): boolean {
  const { scene, steps, acted } = state;
  if (scene === null || acted.length === 0) return false;
  const startsAtTime = (i: number): boolean =>
    Math.round((steps[Math.max(0, i - 1)]?.at ?? -1) * 1000) === at;
  const candidates = scene.script.filter((_, i) => startsAtTime(i));
  // Without a command, match by time alone. Challenges are excluded, because their script is never part of the attempt.
  if (command === undefined)
    return scene.challenge === null && candidates.some(({ id }) => acted.includes(id));
  if (candidates.length === 0) return false;
  const line = printCommand(command);
  // Find the step that issued the command. A step that is still playing has recorded none yet, so it always matches.
  const step = candidates.find(
    ({ id }) => steps.find((done) => done.id === id)?.lines.includes(line) ?? true,
  );
  return step !== undefined && acted.includes(step.id) && isActionOf(step, line);
}

/** The challenge's referee issues the command that installs a rule, but the student gets credit for writing it. */
const isOwnRule = ({ staged }: SceneActors, command?: Command): boolean =>
  staged?.actor === 'referee' && command?.type === 'write-rule';

/**
 * Returns who is credited with a command, and whether the disabled rule's name must stay secret. It stays secret even for
 * the user's commands, because they can toggle the rule without knowing its name.
 */
export const perspectiveAt = (state: SceneActors, at: Micros, command?: Command): Perspective => ({
  actor:
    isStudentAction(state, at, command) || isOwnRule(state, command) ? 'you' : actorAt(state, at),
  isRuleSecret: isCaseOpen(state),
});

export const perspectiveOfAct = (
  state: SceneActors,
  { at, act }: { readonly at: Micros; readonly act?: RecordedAct | null },
): Perspective => perspectiveAt(state, at, act?.type === 'command' ? act.given.command : undefined);

/** Returns the perspective for the run as a whole, which counts as the user's only once they have acted in it. */
export const perspectiveOfRun = (state: SceneActors): Perspective => perspectiveAt(state, Infinity);
