// Passes a press of the presenter's remote to the slide's lesson, or changes the slide if the lesson has no step to take.

import { isAtEnd, type Way } from '../../actions/lesson/deck-turns.ts';
import { showSlide } from '../../actions/lesson/talk-slides.ts';
import { hasFailed, step } from '../../actions/lesson/talk-steps.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { routeNow } from '../../navigation/navigate.ts';
import type { Place } from '../../navigation/route.ts';
import { stepsAt } from '../../state/lesson/scene-places.ts';
import { useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import { indexOfSlide, type Slide } from './slides.ts';

/** Whether the lesson is still loading the step at which the slide opens it. */
export const isLoading = ({ phase, steps }: SceneState): boolean =>
  phase === 'coming' && steps.length === 0;

/** While a lesson loads, only a press that leaves it counts. Any other would skip a step that nobody has seen. */
function leadsOut(scene: Scene, place: Place, way: Way): boolean {
  const edge = way === 'next' ? scene.script.length : 1;
  return place.question === undefined && stepsAt(scene, place) === edge;
}

/** The route is read on each press, because several presses can arrive before React renders again. */
export function turnSlide(slides: readonly Slide[], way: Way): void {
  const route = routeNow();
  if (route.screen !== 'slides') return;
  const index = indexOfSlide(slides, route.slide);
  const slide = slides[index];
  const state = useScene.getState();
  if (slide?.kind === 'lesson' && !hasFailed(state.live)) {
    if (state.live === null || isLoading(state)) {
      if (!leadsOut(slide.scene, route.place ?? {}, way)) return;
    } else if (!isAtEnd(state, way, {})) return step(state.live, way);
  }
  const next = slides[index + (way === 'next' ? 1 : -1)];
  if (next === undefined) return;
  const entersAtEnd = next.kind === 'lesson' && way === 'prev';
  showSlide(next.id, entersAtEnd ? { step: next.scene.script.length } : undefined);
  // Clear the failure of a lesson whose worker never started, so that it does not carry over to the next one.
  setViewer({ failure: null });
}
