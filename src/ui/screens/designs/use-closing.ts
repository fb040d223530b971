// Says when both designs of a chapter take the place of a lesson's picture. Their code is loaded only then.

import { placeOf } from '../../../lessons/road.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { later } from '../../components/later.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { sourceIn } from '../../navigation/route.ts';
import { useIsPast } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';

export const BothDesigns = later(() => import('./both-designs.tsx'), 'BothDesigns');

/** The open closing while it stands at its end, unless somebody acts on its cluster, points at it or looks back. */
export function useEndedClosing(): Scene | null {
  // A file or a draft can have a built-in scene's id, but only the built-in scene is opened by it.
  const source = useRoute(sourceIn);
  const isPast = useIsPast();
  return useScene(({ scene, steps, phase, touched, pointed }) => {
    if (scene === null || scene.id !== source || placeOf(scene.id)?.kind !== 'closing') return null;
    // A schedule's squares are a comparison of their own.
    if (scene.script.at(-1)?.schedule !== undefined) return null;
    const hasEnded = phase === 'standing' && steps.length === scene.script.length;
    return hasEnded && !touched && !isPast && pointed.length === 0 ? scene : null;
  });
}
