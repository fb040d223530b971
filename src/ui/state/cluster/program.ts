// Detects whether a cluster has received calls from an external program, or is waiting for them.

import { useSyncExternalStore } from 'react';
import type { World } from '../../../projections/state/world.ts';
import { useLive, type Live } from './live.ts';

export const hasProgram = ({ program, cluster }: World): boolean =>
  program !== undefined || cluster.program !== undefined;

/** Checks whether to offer the Calls view. With a playground server, it is offered even before a program connects. */
export function hasCalls({ session, source }: Live): boolean {
  const { playground } = session.state();
  return hasProgram(source.live) || (playground !== null && playground.link !== 'private');
}

export function useHasCalls(): boolean {
  const live = useLive();
  const read = (): boolean => hasCalls(live);
  useSyncExternalStore(live.session.subscribe, read);
  return useSyncExternalStore(live.source.subscribe, read);
}
