// Decides whether a presentation clicker press advances the lesson embedded in a slide, or the slide deck itself.

import type { SceneAnchor } from '../../navigation/route.ts';
import { stepsAt } from '../../state/lesson/scene-places.ts';
import type { SceneState } from '../../state/lesson/scene-store.ts';
import { isQuestionShown } from './slide-text.ts';

export type DeckDirection = 'next' | 'prev';

/** Whether the lesson has nothing more to show in this direction. `start` is where the embedded lesson begins. */
export function isAtEnd(state: SceneState, direction: DeckDirection, start: SceneAnchor): boolean {
  const { scene, steps, phase, hasJustEnded, touched } = state;
  if (scene === null || phase === 'coming' || phase === 'running') return false;
  if (direction === 'next')
    return (
      phase === 'failed' || (steps.length === scene.script.length && !hasJustEnded && !touched)
    );
  const hasAsked = isQuestionShown(state) && start.question === undefined;
  return steps.length <= stepsAt(scene, start) && !hasAsked;
}
