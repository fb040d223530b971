// Pauses the user's own cluster, which would otherwise keep running unseen and take CPU time from a schedule's runs.

import { useEffect } from 'react';
import { useLive, useSessionState } from '../../state/cluster/live.ts';

export function useStoppedCluster(): void {
  const { session } = useLive();
  const { playing, playground } = useSessionState();
  useEffect(() => {
    if (playing && !playground) session.stop();
  }, [session, playing, playground]);
}
