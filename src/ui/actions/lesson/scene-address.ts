// Builds URLs that open a scene (a lesson or challenge) at a given step. The page URL tracks the open scene, so that a
// reload, including one caused by a clicker's F5 button, keeps the position.

import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { isFileSource, writeSceneLink } from '../../../scenes/scene-link.ts';
import { print } from '../../navigation/address.ts';
import { replaceRoute, routeNow, useNavigation } from '../../navigation/navigate.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import {
  customLesson,
  hasMistake,
  isCustomScene,
  lessonTitle,
  mistakeWords,
} from '../../state/library/custom-scenes.ts';
import { editedScene } from '../../state/library/editor-store.ts';
import { isQuestionShown } from './slide-text.ts';
import { placeNow } from '../../state/lesson/scene-places.ts';
import type { LessonView } from '../screen-link.ts';
import { addressOf } from '../../platform/public-address.ts';

export function keepAddress(): void {
  useScene.subscribe(({ phase, steps, asking, questionShownAt }, before) => {
    const hasMoved =
      steps !== before.steps ||
      asking !== before.asking ||
      questionShownAt !== before.questionShownAt;
    if (hasMoved || phase !== before.phase) writePlace();
  });
  // Also update the URL after navigating, because the lesson may have advanced while Help was open.
  useNavigation.subscribe(writePlace);
  writePlace();
}

function writePlace(): void {
  const route = routeNow();
  const state = useScene.getState();
  if (state.scene === null || state.phase !== 'standing') return;
  // A presentation shows a step's question after its explanation, so add the question to the URL only once it shows.
  const isPresenting = route.present === true || route.screen === 'slides';
  const place = placeNow(isPresenting ? { ...state, asking: isQuestionShown(state) } : state);
  if (route.screen === 'slides') return replaceRoute({ ...route, place });
  if (route.screen !== 'scene') return;
  // The address of a file on the server stays, so that a reload shows what its author has changed since. A challenge's
  // file has its solutions, so its address becomes that of the students' copy.
  if (isFileSource(route.source) && state.scene.challenge === null)
    return replaceRoute({ ...route, place });
  const result = sourceOf(state.scene);
  replaceRoute({ ...route, source: result.ok ? result.source : route.source, place });
}

/** Returns a lesson's id or, for a custom lesson that other browsers do not have, its whole encoded content. */
function sourceOf(scene: Scene): Read<{ readonly source: string }> {
  // The editor's preview also counts as custom, although it is not stored.
  if (!isCustomScene(scene.id) && routeNow().screen !== 'editor')
    return { ok: true, source: scene.id };
  const result = writeSceneLink(scene);
  return result.ok ? { ok: true, source: result.fragment } : result;
}

/** The lesson to share for the one on screen. In the editor it is the text as typed, which the preview may not show yet. */
export const sceneToShare = (shown: Scene): Read<{ readonly scene: Scene }> =>
  routeNow().screen === 'editor' ? editedScene(shown) : { ok: true, scene: shown };

/** Returns a URL that opens the scene at `place`. */
export function sceneAddress(
  scene: Scene,
  place: SceneAnchor,
  view: LessonView = {},
): Read<{ readonly address: string }> {
  const lesson = customLesson(scene.id);
  if (lesson?.scene === scene && hasMistake(lesson))
    return refuse(mistakeWords(lessonTitle(lesson)));
  const result = sourceOf(scene);
  if (!result.ok) return result;
  return {
    ok: true,
    address: addressOf(print({ screen: 'scene', source: result.source, place, ...view })),
  };
}
