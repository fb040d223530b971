// What using a tool would cost. The first screen needs the tools, but not these sentences.

import type { StableWorld } from '../../projections/state/world.ts';
import { costWords, type Cost } from '../../projections/topics/status/cost-words.ts';
import type { Target, Tool } from '../state/selection/viewer-store.ts';
import { lossOf } from './tool-work.ts';

/** It is null if nothing would be taken away. */
export function costOf(world: StableWorld, tool: Tool, target: Target): Cost | null {
  if (target.type !== 'node') return null;
  const loss = lossOf(world, tool, target.node);
  return loss === null ? null : costWords(world, loss, target.node);
}
