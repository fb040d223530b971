// Decides when the cluster picture shows request rates instead of keys. The start page loads no other file from here.

import type { World } from '../../../state/world.ts';
import { isHeavy } from '../../../topics/traffic/loads.ts';

/**
 * Checks whether to show request rates. They stay on screen after traffic stops, so that it can be restarted. If requests
 * cost no CPU time, the user's next request switches back to showing keys.
 */
export function showsTraffic(world: World): boolean {
  if (isHeavy(world)) return true;
  if (!world.traffic.lastLoad) return false;
  const last = world.deeds.list.findLast(({ command }) => 'client' in command)?.command;
  const hasMovedOn =
    last?.type === 'load' ? last.load.kind !== 'traffic' : last?.type !== 'load-stop';
  return world.settings['cpu.request-time'] > 0 || !hasMovedOn;
}
