// The caption that a lesson shows while a step plays, when the previous step's text is outdated and the new step's is not
// true yet.

import { t } from '../../../language/translate.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { isDeedOf } from '../../../scenes/step-deeds.ts';
import { askedIn } from '../../../sim/recording.ts';
import type { World } from '../../../projections/state/world.ts';
import { askedWords, commandText } from '../../../projections/topics/commands/all.ts';
import { givenEarlier } from '../../../projections/topics/commands/given.ts';
import { withStop } from '../../../projections/state/format.ts';
import { useModel } from '../cluster/live.ts';
import { isQuestionOpen, useScene, type SceneState } from './scene-store.ts';
import { voiceAt } from './scene-voice.ts';
import { named } from '../../../projections/pictures/views/names.ts';

/** Returns null unless a step is playing. A question stays on screen while its answer plays. */
export function doingOf(state: SceneState, world: World): string | null {
  const { scene, steps, phase, touched } = state;
  if (phase !== 'running' || touched || state.world !== null || isQuestionOpen(state)) return null;
  const from = Math.round((steps.at(-1)?.at ?? 0) * 1000);
  const step = scene?.script[steps.length];
  const hasCommands = (step?.do.length ?? 0) > 0;
  // A fast-paced lesson leaves no time to read a sentence, and its clients already show what they do.
  const isTold = hasCommands && !named(scene?.picture ?? null).isBrisk;
  const given = isTold ? world.deeds.list.filter(({ at }) => at >= from) : [];
  const deed = askedIn(given).findLast(
    ({ command }) => step?.action === undefined || isDeedOf(step, printCommand(command)),
  );
  const words =
    deed &&
    (commandText(givenEarlier(world, deed), voiceAt(state, deed.at, deed.command)) ??
      askedWords(deed.command));
  return words ? withStop(words) : t('Watch what happens.');
}

export function useDoing(): string | null {
  const state = useScene();
  return useModel((world) => doingOf(state, world), [state]);
}
