// Decides when the cluster picture shows request rates. The first screen loads only this file from this folder.

import type { World } from '../../../state/world.ts';
import { isHeavy } from '../../../topics/traffic/loads.ts';

/**
 * Stopped traffic keeps its picture, so that it can be restarted. If requests cost no processor time, the next request
 * brings the tiles back.
 */
export function showsTraffic(world: World): boolean {
  if (isHeavy(world)) return true;
  if (!world.traffic.lastLoad) return false;
  const last = world.deeds.list.findLast(({ command }) => 'client' in command)?.command;
  const hasMovedOn =
    last?.type === 'load' ? last.load.kind !== 'traffic' : last?.type !== 'load-stop';
  return world.settings['cpu.request-time'] > 0 || !hasMovedOn;
}
