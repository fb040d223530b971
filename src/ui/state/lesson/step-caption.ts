// The caption shown while a lesson step plays, when neither the previous step's text nor the new one's applies.

import { t } from '../../../language/translate.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { tellsStories } from '../../../scenes/scene-format.ts';
import { isActionOf } from '../../../scenes/step-actions.ts';
import { mainCommandsOf } from '../../../sim/recording.ts';
import { isPlain } from '../../../tikv/client/request.ts';
import type { UserCommand } from '../../../projections/state/user-commands.ts';
import type { World } from '../../../projections/state/world.ts';
import { requestText, commandText } from '../../../projections/topics/commands/command-words.ts';
import { issuedEarlier } from '../../../projections/topics/commands/issued-command.ts';
import { withPeriod } from '../../../projections/state/format.ts';
import { useModel } from '../cluster/live.ts';
import { hasQuestionAhead, isQuestionOpen, useScene, type SceneState } from './scene-store.ts';
import { perspectiveAt } from './scene-perspective.ts';
import { resolveView } from '../../../projections/pictures/views/names.ts';

/** A step issues all its commands at once, but a client runs its statements one at a time, so later ones must wait. */
function isQueued(world: World, { command, op }: UserCommand): boolean {
  if (command.type !== 'request' || isPlain(command.request)) return false;
  const open = world.clients[command.client]?.open.filter(({ request }) => !isPlain(request)) ?? [];
  return open.findIndex((each) => each.op === op) > 0;
}

/** Returns null unless a step is playing. A question stays on screen while its answer plays. */
export function stepCaptionOf(state: SceneState, world: World): string | null {
  const { scene, steps, phase, touched } = state;
  if (phase !== 'running' || touched || state.world !== null || isQuestionOpen(state)) return null;
  const from = Math.round((steps.at(-1)?.at ?? 0) * 1000);
  const step = scene?.script[steps.length];
  const hasCommands = (step?.do.length ?? 0) > 0;
  // Fast-paced lessons leave no time to read a description, and each client's card already shows what it is doing.
  const isNarrated = hasCommands && !resolveView(scene?.picture ?? null).isBrisk;
  const issued = isNarrated ? world.deeds.list.filter(({ at }) => at >= from) : [];
  const last = mainCommandsOf(issued).findLast(
    ({ command }) => step?.action === undefined || isActionOf(step, printCommand(command)),
  );
  const words =
    last &&
    !isQueued(world, last) &&
    (commandText(issuedEarlier(world, last), perspectiveAt(state, last.at, last.command)) ??
      requestText(last.command));
  return words ? withPeriod(words) : t('Watch what happens.');
}

/**
 * Whether a film or an embed shows the headline in place of this caption. A story has only its commands to tell, and the
 * headline says more. But it could give away a question's answer.
 */
export function prefersHeadline(state: SceneState, caption: string | undefined): boolean {
  const isTold = state.scene !== null && tellsStories(state.scene);
  return (isTold || caption === t('Watch what happens.')) && !hasQuestionAhead(state);
}

export function useStepCaption(): string | null {
  const state = useScene();
  return useModel((world) => stepCaptionOf(state, world), [state]);
}
