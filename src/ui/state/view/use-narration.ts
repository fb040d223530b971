// What Now says at the moment on the screen, in the voice of the scene that is playing. A view that has a
// headline of its own goes before the news of the cluster.

import { narrate, type Narration } from '../../../projections/narrator/narrate.ts';
import { useModel } from '../cluster/live.ts';
import { useScene } from '../lesson/scene-store.ts';
import { voiceAt } from '../lesson/scene-voice.ts';
import { useBrokenInvariants } from './use-violations.ts';
import { useViewWords } from '../selection/view-words.ts';

export function useNarration(): Pick<Narration, 'what' | 'then' | 'aside'> {
  const broken = useBrokenInvariants();
  const scene = useScene();
  const what = useViewWords((words) => words.what);
  const then = useViewWords((words) => words.then ?? null);
  return useModel(
    (world, now) =>
      what === undefined
        ? narrate(world, now, broken, (at) => voiceAt(scene, at))
        : { what, then, aside: null },
    [broken, scene, what, then],
  );
}
