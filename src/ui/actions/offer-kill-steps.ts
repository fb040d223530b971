// Opens the list of the places in a transfer at which a client can die.

import type { NodeId } from '../../tikv/ids.ts';
import { select } from '../state/selection/viewer-store.ts';

export function offerKillSteps(client: NodeId): void {
  select({ type: 'dying', client });
}
