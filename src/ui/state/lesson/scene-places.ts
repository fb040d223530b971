// Converts between a lesson position in a URL (a step or question number) and the state of the open scene.

import type { Scene } from '../../../scenes/scene-format.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import type { SceneState } from './scene-store.ts';

/** The number of completed steps at this position. */
export function stepsAt({ script }: Scene, { step, question }: SceneAnchor): number {
  const questionSteps = script.flatMap(({ ask }, i) => (ask === null ? [] : [i]));
  const target =
    question === undefined ? step : questionSteps[Math.min(question, questionSteps.length) - 1];
  return Math.max(1, Math.min(target ?? 1, script.length));
}

/** The open scene's current position. */
export function placeNow({ scene, steps, asking, note }: SceneState): SceneAnchor {
  if (scene === null) return {};
  const question = scene.script.slice(0, steps.length + 1).filter(({ ask }) => ask !== null).length;
  const position = asking ? { question } : { step: steps.length };
  return {
    ...(scene.challenge === null && position),
    ...(note !== null && steps.length <= note.until && { say: note.text }),
  };
}
