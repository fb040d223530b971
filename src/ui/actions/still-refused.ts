// Checks whether the cluster would still refuse a console line for the same reason, without running the line.

import { namesOf } from '../../lab/console/completions.ts';
import { readLine } from '../../lab/console/console.ts';
import { planOf } from '../../lab/commands/zone-fault.ts';
import type { World } from '../../projections/state/world.ts';

/** Returns false also for a reason that only the simulation can check, such as that a store is already running. */
export function isStillRefused(world: World, line: string, reason: string): boolean {
  const read = readLine(line, namesOf(world));
  const attempt = read.ok && read.action.type === 'try' ? planOf(world, read.action.request) : read;
  return !attempt.ok && attempt.reason === reason;
}
