// Decides whom the page names as the issuer of a command: the user, the lesson or Loom. In a lesson, the script issues
// most commands.

import type { Actor, Voice } from '../../../projections/topics/wording/voice.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { Act } from '../../../projections/state/acts.ts';
import { isDeedOf } from '../../../scenes/step-deeds.ts';
import type { Command } from '../../../sim/command.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isCaseOpen, type SceneState } from './scene-store.ts';

export type Told = Pick<
  SceneState,
  'scene' | 'steps' | 'phase' | 'touched' | 'handIn' | 'ownAt' | 'staged' | 'acted'
>;

function actorAt({ scene, steps, phase, touched, handIn, ownAt, staged }: Told, at: Micros): Actor {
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
function isActed({ scene, steps, acted }: Told, at: Micros, command?: Command): boolean {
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
  return step !== undefined && acted.includes(step.id) && isDeedOf(step, line);
}

/** The referee issues the command that installs a rule, but the student wrote that rule. */
const isOwnRule = ({ staged }: Told, command?: Command): boolean =>
  staged?.actor === 'referee' && command?.type === 'write-rule';

/** The rule stays secret whoever acts, because the user can restore it and break it again without knowing its name. */
export const voiceAt = (state: Told, at: Micros, command?: Command): Voice => ({
  actor: isActed(state, at, command) || isOwnRule(state, command) ? 'you' : actorAt(state, at),
  isRuleSecret: isCaseOpen(state),
});

export const voiceOfAct = (
  state: Told,
  { at, act }: { readonly at: Micros; readonly act?: Act | null },
): Voice => voiceAt(state, at, act?.type === 'command' ? act.given.command : undefined);

/** The run as a whole counts as the user's only once they have acted. */
export const voiceOfRun = (state: Told): Voice => voiceAt(state, Infinity);
