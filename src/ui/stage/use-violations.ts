// What the guide reads beside the world.

import { useMemo } from 'react';
import type { BrokenRule } from '../../projections/events/activity-words.ts';
import { useSessionState } from '../session/live.ts';

export function useBrokenRules(): readonly BrokenRule[] {
  const { violations } = useSessionState();
  return useMemo(() => violations.map(({ violation }) => violation), [violations]);
}
