// Whether a cluster has calls of an outside program, and showing them when its saved run is opened.

import type { World } from '../../projections/state/world.ts';
import { setViewer } from './viewer-store.ts';
import type { WorldSource } from './world-source.ts';

export const hasProgram = ({ program, cluster }: World): boolean =>
  program !== undefined || cluster.program !== undefined;

/** A playground's run opens with its calls. Your choice of All tools stays stored for the next visit. */
export function showCallsIfAny({ live }: WorldSource): void {
  if (live.cluster.program !== undefined) setViewer({ allTools: false });
}
