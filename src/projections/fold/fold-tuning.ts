// Applies a `tune` command to the settings, and to the links and election timers that follow them.

import { settingsFrom } from '../../tikv/config.ts';
import type { Micros } from '../../tikv/ids.ts';
import { tunedSettings, tunedValue, type Tuning } from '../../tikv/tuning.ts';
import { ownNode, ownReplicas, type Writable } from '../state/copy-on-write.ts';
import { tuneBasis, type World } from '../state/world.ts';
import { retimeLinks } from './fold-network.ts';
import { rescaleTimer } from './fold-raft.ts';

export function foldTuning(world: Writable<World>, at: Micros, tuning: Tuning): void {
  const { control, value } = tuning;
  const isChanged = value !== tunedValue(world.settings, control);
  world.settings = settingsFrom({ ...world.settings, ...tunedSettings(tuneBasis(world), tuning) });
  if (control === 'delay') retimeLinks(world);
  if (control === 'timeout' && isChanged) restartTicks(world, at);
}

/** Every store counts its ticks from this moment. A paused store has counted none since its pause began. */
function restartTicks(world: World, at: Micros): void {
  for (const { id, kind, status, since } of Object.values(world.nodes)) {
    const node = kind === 'store' ? ownNode(world, id) : undefined;
    if (node === undefined || (status !== 'up' && status !== 'paused')) continue;
    for (const replica of ownReplicas(world, id))
      rescaleTimer(world, at, replica, status === 'paused' ? since : at);
    node.tickAt = at;
  }
}
