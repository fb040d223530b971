// The rules that were found broken. The checks run beside the journal, so the world does not hold them.

import { useMemo } from 'react';
import type { BrokenInvariant } from '../../../projections/explanations/events/activity-words.ts';
import { useSessionState } from '../cluster/live.ts';

export function useBrokenInvariants(): readonly BrokenInvariant[] {
  const { violations } = useSessionState();
  return useMemo(() => violations.map(({ violation }) => violation), [violations]);
}
