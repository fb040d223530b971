// Returns the invariant violations found so far. They are not in the journal, and so not part of the cluster state.

import { useMemo } from 'react';
import type { BrokenInvariant } from '../../../projections/explanations/events/activity-words.ts';
import { useSessionState } from '../cluster/live.ts';

export function useBrokenInvariants(): readonly BrokenInvariant[] {
  const { violations } = useSessionState();
  return useMemo(() => violations.map(({ violation }) => violation), [violations]);
}
