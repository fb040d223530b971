// What Now says at the moment on the screen, in the voice of the scene that is playing. A view that has a
// headline of its own goes before the news of the cluster.

import { invitation } from '../../../projections/explanations/narrator/accounts.ts';
import { narrate, type Narration } from '../../../projections/explanations/narrator/narrate.ts';
import { useModel } from '../cluster/live.ts';
import { useScene } from '../lesson/scene-store.ts';
import { voiceAt } from '../lesson/scene-voice.ts';
import { usePinned } from './pins.ts';
import { useBrokenInvariants } from './use-violations.ts';
import { useViewWords } from '../selection/view-words.ts';

type Said = Pick<Narration, 'what' | 'then' | 'aside' | 'claims'>;

export function useNarrator(): Said {
  const broken = useBrokenInvariants();
  const scene = useScene();
  const pinned = usePinned();
  return useModel(
    (world, now) => {
      const { what, then, aside, kind, claims } = narrate(world, now, broken, (at) =>
        voiceAt(scene, at),
      );
      const invited = invitation(world, now, pinned, kind);
      return invited === null
        ? { what, then, aside, claims }
        : { what: invited, then: null, aside, claims: [] };
    },
    [broken, scene, pinned],
  );
}

export function useNarration(): Said {
  const said = useNarrator();
  const what = useViewWords((words) => words.what);
  const then = useViewWords((words) => words.then ?? null);
  return what === undefined ? said : { what, then, aside: null, claims: [] };
}
