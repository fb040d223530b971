// Rewords the event list for the open scene (a lesson or challenge), so that each command is attributed to its issuer.

import { useMemo } from 'react';
import { lineInPerspective } from '../../../projections/explanations/events/explain-event.ts';
import type { ListLine } from '../../../projections/topics/wording/line.ts';
import { useScene } from './scene-store.ts';
import { perspectiveOfAct, type SceneActors } from './scene-perspective.ts';

/** If all commands are the user's, this returns the same array, so that no view re-renders. */
export function linesForScene(state: SceneActors, lines: readonly ListLine[]): readonly ListLine[] {
  if (state.scene === null && state.staged === null) return lines;
  return lines.map((line) =>
    line.act === null ? line : lineInPerspective(line, perspectiveOfAct(state, line)),
  );
}

export function useLinesForScene(lines: readonly ListLine[]): readonly ListLine[] {
  const state = useScene();
  return useMemo(() => linesForScene(state, lines), [state, lines]);
}
