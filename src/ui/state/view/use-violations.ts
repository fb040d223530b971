// Returns the invariants that were found to be broken. The checks run outside the journal, so the world does not contain
// them.

import { useMemo } from 'react';
import type { BrokenInvariant } from '../../../projections/explanations/events/activity-words.ts';
import { useSessionState } from '../cluster/live.ts';

export function useBrokenInvariants(): readonly BrokenInvariant[] {
  const { violations } = useSessionState();
  return useMemo(() => violations.map(({ violation }) => violation), [violations]);
}
