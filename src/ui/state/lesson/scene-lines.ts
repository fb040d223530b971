// The lines of the event list, in the voice of the scene that is playing.

import { useMemo } from 'react';
import { lineInVoice } from '../../../projections/explanations/events/all.ts';
import type { Line } from '../../../projections/topics/wording/line.ts';
import { useScene } from './scene-store.ts';
import { voiceOfAct, type Told } from './scene-voice.ts';

/** Where every command is the visitor's, the list stays the same object, so that no view renders again. */
export const linesInSceneVoice = (state: Told, lines: readonly Line[]): readonly Line[] =>
  state.scene === null && state.staged === null
    ? lines
    : lines.map((line) => (line.act === null ? line : lineInVoice(line, voiceOfAct(state, line))));

export function useInSceneVoice(lines: readonly Line[]): readonly Line[] {
  const state = useScene();
  return useMemo(() => linesInSceneVoice(state, lines), [state, lines]);
}
