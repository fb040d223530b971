// What the guide reads beside the world, and the way back to a moment that it tells of.

import { useMemo } from 'react';
import type { BrokenRule } from '../../projections/words/history-words.ts';
import type { Micros } from '../../tikv/ids.ts';
import { useSessionState, type Live } from '../session/live.ts';
import { setViewer } from '../session/viewer-store.ts';

export function useBrokenRules(): readonly BrokenRule[] {
  const { violations } = useSessionState();
  return useMemo(() => violations.map(({ violation }) => violation), [violations]);
}

/** Time stops, and the picture shows that moment. */
export function leadTo({ session, source }: Live, at: Micros): void {
  session.stop();
  source.lookBack.to(at);
  // On a phone the list covers the picture.
  if (document.documentElement.dataset['layout'] === 'phone')
    setViewer({ panelOpen: false, sheet: 'stage' });
}
