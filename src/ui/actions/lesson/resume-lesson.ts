// Opens a lesson where the reader left it, and starts it over on request.

import { equalPlain } from '../../../base/plain.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { redirect, routeNow } from '../../navigation/navigate.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import { resumptionOf } from '../../state/lesson/bookmark.ts';
import { stepsAt } from '../../state/lesson/scene-places.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { bookmarkNamed, removeBookmark } from '../../state/library/bookmarks.ts';
import { playScene } from './scene-player.ts';

interface Options {
  /** The name of the lesson's bookmark. */
  readonly name: string;
  /** The place that the URL asks for, which wins over the bookmark's. */
  readonly place?: SceneAnchor | undefined;
  /** Whether the bookmark's answer to a step may be restored. */
  readonly counts?: (step: string) => boolean;
}

/** Plays the scene on the current screen. A challenge and a presentation never resume. */
export function resumeScene(scene: Scene, { name, place = {}, counts }: Options): Promise<void> {
  if (scene.challenge !== null) return playScene(scene, place);
  const bookmark = routeNow().present === true ? undefined : bookmarkNamed(name);
  const found = bookmark === undefined ? null : resumptionOf(scene, bookmark, counts);
  const isOpen = equalPlain(place, {});
  // A reload asks for the very step that was left, and gets its answers back too.
  const fits = found !== null && (isOpen || stepsAt(scene, place) === stepsAt(scene, found.place));
  const resumed = fits ? found : null;
  return playScene(scene, isOpen ? (resumed?.place ?? place) : place, {
    bookmark: name,
    resumed,
    answers: resumed?.answers ?? {},
  });
}

/** Forgets the open lesson's bookmark, so that the lesson starts from its beginning next time. */
export function forgetPlace(): void {
  const { bookmark } = useScene.getState();
  if (bookmark !== null) removeBookmark(bookmark);
}

/** Opens the lesson again as a new run. */
export function startOver(): void {
  const route = routeNow();
  forgetPlace();
  redirect(route.screen === 'scene' ? { ...route, place: undefined } : route);
}
