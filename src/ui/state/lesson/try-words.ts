// Provides the text of a lesson's “Try it” box: the task, or a success message once the user's changes meet the goal.

import { sceneTextRenderer } from '../../../scenes/scene-words.ts';
import { tryShown, type SceneState } from './scene-store.ts';

export function tryWords(state: SceneState): string | null {
  const { scene, steps, tried, drawnMoves } = state;
  const shown = tryShown(state);
  if (scene === null || shown === null) return null;
  const bound = steps.at(-1)?.bound;
  if (shown.goal === undefined || !tried?.meetsGoal)
    return sceneTextRenderer(scene, bound)(shown.say);
  const values = { ...bound };
  for (const { name, start } of shown.handles) values[name] = start ?? null;
  for (const { name, value } of drawnMoves) values[name] = value;
  return sceneTextRenderer(scene, values)(shown.goal.say);
}
