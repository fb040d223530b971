// Rewords the event list for the open scene (a lesson or challenge), so that each command is attributed to whoever issued
// it.

import { useMemo } from 'react';
import { lineInVoice } from '../../../projections/explanations/events/all.ts';
import type { Line } from '../../../projections/topics/wording/line.ts';
import { useScene } from './scene-store.ts';
import { voiceOfAct, type Told } from './scene-voice.ts';

/** If all commands are the user's, this returns the same array, so that no view re-renders. */
export const linesInSceneVoice = (state: Told, lines: readonly Line[]): readonly Line[] =>
  state.scene === null && state.staged === null
    ? lines
    : lines.map((line) => (line.act === null ? line : lineInVoice(line, voiceOfAct(state, line))));

export function useInSceneVoice(lines: readonly Line[]): readonly Line[] {
  const state = useScene();
  return useMemo(() => linesInSceneVoice(state, lines), [state, lines]);
}
