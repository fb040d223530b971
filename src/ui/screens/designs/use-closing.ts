// Decides when a chapter's last lesson swaps its picture for a comparison of TiKV with a simplified design. The
// comparison is loaded lazily.

import { placeOf } from '../../../lessons/road.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { lazily } from '../../components/lazy-component.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { sourceIn } from '../../navigation/route.ts';
import { useIsPast } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';

export const BothDesigns = lazily(() => import('./both-designs.tsx'), 'BothDesigns');

/**
 * Returns the current scene if it is a chapter's last one and has finished playing. Returns null if the user has since
 * acted, highlighted something or gone back in time.
 */
export function useEndedClosing(): Scene | null {
  // A file or draft can reuse a built-in scene's id, but only a built-in scene has that id as the route's `source`.
  const source = useRoute(sourceIn);
  const isPast = useIsPast();
  return useScene(({ scene, steps, phase, touched, pointed }) => {
    if (scene === null || scene.id !== source || placeOf(scene.id)?.kind !== 'closing') return null;
    // Skip scenes that end with a transaction schedule, because its grid of outcomes is already a comparison.
    if (scene.script.at(-1)?.schedule !== undefined) return null;
    const hasEnded = phase === 'standing' && steps.length === scene.script.length;
    return hasEnded && !touched && !isPast && pointed.length === 0 ? scene : null;
  });
}
