// Opens the list of the places in a transfer at which a client can die.

import type { NodeId } from '../../tikv/ids.ts';
import { routeNow } from '../navigation/navigate.ts';
import { isOnBench } from '../navigation/route.ts';
import { showSide } from '../viewer/panels.ts';
import { select } from '../viewer/viewer-store.ts';
import { useScene } from '../world/scene-store.ts';

export function offerKillSteps(client: NodeId): void {
  select({ type: 'dying', client });
  // In a lesson, its words take the place of Now.
  if (isOnBench(routeNow())) showSide(useScene.getState().scene === null ? 'now' : 'details');
}
