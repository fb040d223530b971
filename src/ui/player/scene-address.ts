// Addresses that open a lesson at a place of it. The page's own address always names them, so that loading the page again, or
// a remote's F5, keeps both.

import { writeSceneLink } from '../../scenes/scene-link.ts';
import type { Read } from '../../lab/recording/recording-format.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import { isQuestionShown } from './sayings.ts';
import { useTalk } from './talk.ts';
import { addressOf } from '../session/page-link.ts';
import { isOwn } from './own-scenes.ts';
import { placeNow, type Place } from './scene-places.ts';
import { useScene } from '../session/scene-store.ts';
import { useViewer } from '../session/viewer-store.ts';

/** What names a scene and a place in it; everything else in the address stays. */
const OURS = ['scene', 'step', 'question', 'say', 'challenge', 'by', 'hints'];

export function keepAddress(): void {
  useScene.subscribe((state, before) => {
    const { scene, steps, phase, asking, handIn } = state;
    // An assignment keeps its own address, so a reload leads back to its tasks.
    if ((scene === null && before.scene === null) || useViewer.getState().homework) return;
    const stays =
      steps === before.steps && asking === before.asking && state.heard === before.heard;
    if (scene !== null && (phase !== 'standing' || stays || handIn !== null)) return;
    const address = new URL(location.href);
    for (const name of OURS) address.searchParams.delete(name);
    address.hash = '';
    // A talk shows what happened and the question one after the other.
    const shown = useTalk.getState().on ? { ...state, asking: isQuestionShown(state) } : state;
    const named = scene === null ? null : sceneAddress(scene, placeNow(shown));
    if (named?.ok === true) {
      const { searchParams, hash } = new URL(named.address);
      for (const [name, value] of searchParams) address.searchParams.set(name, value);
      address.hash = hash;
    }
    history.replaceState(null, '', address);
  });
}

/** An address that opens this scene there. A scene of one's own is in the address itself. */
export function sceneAddress(scene: Scene, place: Place): Read<{ readonly address: string }> {
  const query = new URLSearchParams();
  const made = isOwn(scene.id) ? writeSceneLink(scene) : { ok: true as const, fragment: '' };
  if (!made.ok) return made;
  if (made.fragment === '') query.set('scene', scene.id);
  for (const [name, value] of Object.entries(place)) query.set(name, `${value}`);
  const search = query.size === 0 ? '' : `?${query}`;
  return { ok: true, address: `${addressOf('')}${search}${made.fragment}` };
}
