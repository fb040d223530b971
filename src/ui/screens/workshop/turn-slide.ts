// Gives a press of the remote to the lesson on the slide, or turns the slide if the lesson has no use for it.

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

/** Whether the lesson is still on its way to the step at which the slide opens it. */
export const isLoading = ({ phase, steps }: SceneState): boolean =>
  phase === 'coming' && steps.length === 0;

/** While a lesson loads, only a press that leads back out of it counts. Any other would skip a step that nobody saw. */
function leadsOut(scene: Scene, place: Place, way: Way): boolean {
  const edge = way === 'next' ? scene.script.length : 1;
  return place.question === undefined && stepsAt(scene, place) === edge;
}

/** The route is read at each press, because several presses can arrive before React draws again. */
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
  // A lesson whose thread never started must not pass its failure on to the next one.
  setViewer({ failure: null });
}
