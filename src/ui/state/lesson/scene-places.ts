// Turns a place in an address into a number of steps, and the state of a scene back into a place.

import type { Scene } from '../../../scenes/scene-format.ts';
import type { Place } from '../../navigation/route.ts';
import type { SceneState } from './scene-store.ts';

/** How many steps have come about there. */
export function stepsAt({ script }: Scene, { step, question }: Place): number {
  const asked = script.flatMap(({ ask }, i) => (ask === null ? [] : [i]));
  const wanted = question === undefined ? step : asked[Math.min(question, asked.length) - 1];
  return Math.max(1, Math.min(wanted ?? 1, script.length));
}

/** Where the open scene is. */
export function placeNow({ scene, steps, asking, note }: SceneState): Place {
  if (scene === null) return {};
  const asked = scene.script.slice(0, steps.length + 1).filter(({ ask }) => ask !== null).length;
  return {
    ...(scene.challenge !== null ? {} : asking ? { question: asked } : { step: steps.length }),
    ...(note !== null && steps.length <= note.until && { say: note.text }),
  };
}
