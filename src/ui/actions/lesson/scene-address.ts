// Addresses that open a scene at one of its places. The page's own address follows the open scene, so that a reload, or a
// remote's F5, keeps the place.

import type { Read } from '../../../lab/recording/recording-format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { writeSceneLink } from '../../../scenes/scene-link.ts';
import { print } from '../../navigation/address.ts';
import { replaceRoute, routeNow, useNavigation } from '../../navigation/navigate.ts';
import type { Place } from '../../navigation/route.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { isOwn } from '../../state/library/own-scenes.ts';
import { isQuestionShown } from './sayings.ts';
import { placeNow } from '../../state/lesson/scene-places.ts';
import { addressOf } from '../../platform/public-address.ts';

export function keepAddress(): void {
  useScene.subscribe(({ phase, steps, asking, heard }, before) => {
    const hasMoved = steps !== before.steps || asking !== before.asking || heard !== before.heard;
    if (hasMoved || phase !== before.phase) writePlace();
  });
  // The scene may have moved on under Help, so the entry that Back returns to can be out of date.
  useNavigation.subscribe(writePlace);
  writePlace();
}

function writePlace(): void {
  const route = routeNow();
  const state = useScene.getState();
  if (state.scene === null || state.phase !== 'standing') return;
  // A talk shows what happened and the question one after the other.
  const isTalk = route.present === true || route.screen === 'slides';
  const place = placeNow(isTalk ? { ...state, asking: isQuestionShown(state) } : state);
  if (route.screen === 'slides') return replaceRoute({ ...route, place });
  if (route.screen !== 'scene') return;
  const made = sourceOf(state.scene);
  replaceRoute({ ...route, source: made.ok ? made.source : route.source, place });
}

/** Other browsers do not know a scene of one's own, so its link carries it. */
function sourceOf(scene: Scene): Read<{ readonly source: string }> {
  // The editor's preview is the author's own too, although it is not stored.
  if (!isOwn(scene.id) && routeNow().screen !== 'editor') return { ok: true, source: scene.id };
  const made = writeSceneLink(scene);
  return made.ok ? { ok: true, source: made.fragment } : made;
}

/** An address that opens this scene there. */
export function sceneAddress(scene: Scene, place: Place): Read<{ readonly address: string }> {
  const made = sourceOf(scene);
  if (!made.ok) return made;
  return { ok: true, address: addressOf(print({ screen: 'scene', source: made.source, place })) };
}
