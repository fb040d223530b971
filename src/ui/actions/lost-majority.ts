// Finds the stores without which Regions have no majority, for the controls that offer or abort an unsafe recovery.

import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import type { StoreId } from '../../tikv/ids.ts';
import { RECOVERY_TIMEOUT } from '../../tikv/pd/recovery-plan.ts';
import { canElect } from '../../tikv/raftstore/recovery.ts';
import type { ViewerState } from '../state/selection/viewer-store.ts';

export type RecoveryRequest = NonNullable<ViewerState['recovery']>;

export const ABORT_RECOVERY: Command = { type: 'pd', request: { type: 'abort-recovery' } };

/** The request that gives up all stores in these states. Null if every Region has a majority without them. */
export function recoveryWithout(world: World, statuses: readonly string[]): RecoveryRequest | null {
  const stores: StoreId[] = Object.values(world.nodes)
    .filter(({ kind, status }) => kind === 'store' && statuses.includes(status))
    .map(({ number }) => number);
  if (
    stores.length === 0 ||
    Object.values(world.regions).every(({ region }) => canElect(region, stores))
  )
    return null;
  return { type: 'remove-failed-stores', stores, timeout: RECOVERY_TIMEOUT };
}
