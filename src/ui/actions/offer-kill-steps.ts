// Opens the list of the places in a transfer at which a client can die.

import type { NodeId } from '../../tikv/ids.ts';
import { routeNow } from '../navigation/navigate.ts';
import { isOnBench } from '../navigation/route.ts';
import { showSide } from '../state/selection/panels.ts';
import { select } from '../state/selection/viewer-store.ts';
import { useScene } from '../state/lesson/scene-store.ts';

export function offerKillSteps(client: NodeId): void {
  select({ type: 'dying', client });
  // In a lesson, its words take the place of Now.
  if (isOnBench(routeNow())) showSide(useScene.getState().scene === null ? 'now' : 'details');
}
