// Runs a cluster under Requests faster than the opening speed, at which a Region would take minutes to fill. A speed
// that the user chose is never overridden.

import { useEffect } from 'react';
import { OPENING_SPEED } from '../../browser/protocol/pace.ts';
import { requestsOf } from '../../projections/topics/requests/requests.ts';
import type { Micros } from '../../tikv/ids.ts';
import { useLiveModel, useSession } from '../state/cluster/live.ts';

/** A quarter of real speed, at which a transfer holds its locks for about a second. */
export const REQUESTS_SPEED: Micros = 250_000;

export function useRequestsSpeed(isEnabled: boolean): void {
  const session = useSession();
  const isOn = useLiveModel((world) => requestsOf(world) !== null, []) && isEnabled;
  useEffect(() => {
    if (!isOn) return undefined;
    if (session.state().speed === OPENING_SPEED) session.setSpeed(REQUESTS_SPEED);
    return () => {
      if (session.state().speed === REQUESTS_SPEED) session.setSpeed(OPENING_SPEED);
    };
  }, [isOn, session]);
}
