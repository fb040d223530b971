// Returns the invariant violations found so far. The checks run outside the journal, so their results are not part of the
// cluster state.

import { useMemo } from 'react';
import type { BrokenInvariant } from '../../../projections/explanations/events/activity-words.ts';
import { useSessionState } from '../cluster/live.ts';

export function useBrokenInvariants(): readonly BrokenInvariant[] {
  const { violations } = useSessionState();
  return useMemo(() => violations.map(({ violation }) => violation), [violations]);
}
