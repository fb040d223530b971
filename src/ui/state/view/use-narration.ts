// Hooks for the headline that describes what is happening in the cluster. The current view can override it.

import { invitation } from '../../../projections/explanations/narrator/accounts.ts';
import { narration, useSpeaker } from './narration.ts';
import { useModel } from '../cluster/live.ts';
import { usePinned } from './use-view.ts';
import { useBrokenInvariants } from './use-violations.ts';
import { useViewWords } from '../selection/view-words.ts';
import type { Told } from '../../../projections/explanations/narrator/told.ts';

type Said = Pick<Told, 'what' | 'then' | 'claims'>;

export function useNarrator(): Said {
  const broken = useBrokenInvariants();
  const pinned = usePinned();
  const speaker = useSpeaker();
  return useModel(
    (world, now) => {
      const { what, then, kind, claims } = narration(world, now, broken);
      const invited = invitation(world, now, pinned, kind);
      return invited === null ? { what, then, claims } : { what: invited, then: null, claims: [] };
    },
    [broken, pinned, speaker],
  );
}

export function useNarration(mayViewSpeak = true): Said {
  const said = useNarrator();
  const what = useViewWords((words) => words.what);
  const then = useViewWords((words) => words.then ?? null);
  return what === undefined || !mayViewSpeak ? said : { what, then, claims: [] };
}
