// Hooks for the headline that describes what is happening in the cluster. The current view can override it.

import { transferPrompt } from '../../../projections/explanations/narrator/accounts.ts';
import { narration, useNarratorVersion } from './narration.ts';
import { arrivalHeadline, useArrival } from './traffic-arrival.ts';
import { useLive, useModel } from '../cluster/live.ts';
import { usePinned } from './use-view.ts';
import { useBrokenInvariants } from './use-violations.ts';
import { useViewWords } from '../selection/view-words.ts';
import type { Narration } from '../../../projections/explanations/narrator/narration.ts';

type HeadlineText = Pick<Narration, 'what' | 'then' | 'claims'>;

export function useNarrator(): HeadlineText {
  const broken = useBrokenInvariants();
  const pinned = usePinned();
  const narratorVersion = useNarratorVersion();
  const { source } = useLive();
  const arrival = useArrival();
  return useModel(
    (world, now) => {
      const greeting = arrivalHeadline(source, world, now);
      if (greeting !== null) return greeting;
      const { what, then, kind, claims } = narration(world, now, broken);
      const prompt = transferPrompt(world, now, pinned, kind);
      return prompt === null ? { what, then, claims } : { what: prompt, then: null, claims: [] };
    },
    [source, arrival, broken, pinned, narratorVersion],
  );
}

export function useNarration(allowsOverride = true): HeadlineText {
  const narrated = useNarrator();
  const what = useViewWords((words) => words.what);
  const then = useViewWords((words) => words.then ?? null);
  return what === undefined || !allowsOverride ? narrated : { what, then, claims: [] };
}
