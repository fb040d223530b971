// Describes what a fault tool would cost the cluster. It is separate so that the first screen need not load this text.

import type { StableWorld } from '../../projections/state/world.ts';
import { costWords, type LossCost } from '../../projections/topics/status/cost-words.ts';
import type { Entity, Tool } from '../state/selection/viewer-store.ts';
import { lossOf } from './tool-commands.ts';

/** Returns null if the tool would not take a node out of service. */
export function costOf(world: StableWorld, tool: Tool, target: Entity): LossCost | null {
  if (target.type !== 'node') return null;
  const loss = lossOf(world, tool, target.node);
  return loss === null ? null : costWords(world, loss, target.node);
}
