// Decides in whose voice the page tells a command. In a lesson, the script gave most of them.

import { useMemo } from 'react';
import { lineInVoice } from '../../projections/events/all.ts';
import type { Line } from '../../projections/wording/line.ts';
import type { Voice } from '../../projections/wording/voice.ts';
import type { Micros } from '../../tikv/ids.ts';
import { isCaseOpen, useScene, type SceneState } from './scene-store.ts';

type Told = Pick<SceneState, 'scene' | 'steps' | 'touched' | 'handIn'>;

function isScripted({ scene, steps, touched, handIn }: Told, at: Micros): boolean {
  if (scene === null || handIn !== null) return false;
  return (!touched && scene.challenge === null) || at < Math.floor(steps.at(-1)?.at ?? 0) * 1000;
}

/** The rule is secret whoever acts, because the visitor can restore it and break it again without knowing its name. */
export const voiceAt = (state: Told, at: Micros): Voice => ({
  actor: isScripted(state, at) ? 'lesson' : 'you',
  isRuleSecret: isCaseOpen(state),
});

/** The run as a whole is the visitor's only once they have acted. */
export const voiceOfRun = (state: Told): Voice => voiceAt(state, Infinity);

/** Outside a lesson the list stays the same object, so that no view renders again. */
export const linesInSceneVoice = (state: Told, lines: readonly Line[]): readonly Line[] =>
  state.scene === null
    ? lines
    : lines.map((line) => (line.act === null ? line : lineInVoice(line, voiceAt(state, line.at))));

export function useInSceneVoice(lines: readonly Line[]): readonly Line[] {
  const state = useScene();
  return useMemo(() => linesInSceneVoice(state, lines), [state, lines]);
}
