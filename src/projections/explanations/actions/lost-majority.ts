// Finds the failed stores whose loss leaves a Region without a majority, for the unsafe recovery controls.

import type { World } from '../../state/world.ts';
import type { Command } from '../../../sim/command.ts';
import type { StoreId } from '../../../tikv/ids.ts';
import { RECOVERY_TIMEOUT } from '../../../tikv/pd/recovery-plan.ts';
import { canElect } from '../../../tikv/raftstore/recovery.ts';
import type { PdCommand } from '../../../tikv/pd/command.ts';

export type RecoveryRequest = Extract<PdCommand, { type: 'remove-failed-stores' }>;

export const ABORT_RECOVERY: Command = { type: 'pd', request: { type: 'abort-recovery' } };

/** Returns a request to remove all stores in these states, or null if every Region has a majority without them. */
export function recoveryWithout(world: World, statuses: readonly string[]): RecoveryRequest | null {
  const stores: StoreId[] = Object.values(world.nodes)
    .filter(({ kind, status }) => kind === 'store' && statuses.includes(status))
    .map(({ number }) => number);
  const canAllElect = () =>
    Object.values(world.regions).every(({ region }) => canElect(region, stores));
  if (stores.length === 0 || canAllElect()) return null;
  return { type: 'remove-failed-stores', stores, timeout: RECOVERY_TIMEOUT };
}
