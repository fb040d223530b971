// Handles next and previous during a workshop presentation. It steps through the slide's lesson, and changes the slide
// once the lesson has no steps left.

import { isAtEnd, type DeckDirection } from '../../actions/lesson/deck-turns.ts';
import { showSlide } from '../../actions/lesson/presentation-slides.ts';
import { hasFailed, step } from '../../actions/lesson/presentation-steps.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { routeNow } from '../../navigation/navigate.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import { stepsAt } from '../../state/lesson/scene-places.ts';
import { useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import { indexOfSlide, type Slide } from './slides.ts';

/** Whether the lesson is still loading the slide's initial step. */
export const isLoading = ({ phase, steps }: SceneState): boolean =>
  phase === 'coming' && steps.length === 0;

/** Whether this move leaves the lesson. Only such moves are allowed while it loads, as others would skip an unseen step. */
function leavesLesson(scene: Scene, place: SceneAnchor, direction: DeckDirection): boolean {
  const edge = direction === 'next' ? scene.script.length : 1;
  return place.question === undefined && stepsAt(scene, place) === edge;
}

/** Moves one step or slide. It rereads the route, because several key presses can arrive before React re-renders. */
export function turnSlide(slides: readonly Slide[], direction: DeckDirection): void {
  const route = routeNow();
  if (route.screen !== 'slides') return;
  const index = indexOfSlide(slides, route.slide);
  const slide = slides[index];
  const state = useScene.getState();
  if (slide?.kind === 'lesson' && !hasFailed(state.live)) {
    if (state.live === null || isLoading(state)) {
      if (!leavesLesson(slide.scene, route.place ?? {}, direction)) return;
    } else if (!isAtEnd(state, direction, {})) return step(state.live, direction);
  }
  const next = slides[index + (direction === 'next' ? 1 : -1)];
  if (next === undefined) return;
  const entersAtEnd = next.kind === 'lesson' && direction === 'prev';
  showSlide(next.id, entersAtEnd ? { step: next.scene.script.length } : undefined);
  // Clear the failure of a lesson whose worker never started, so that it does not carry over to the next one.
  setViewer({ failure: null });
}
