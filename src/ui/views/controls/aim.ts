// Finds the store that the hovered action would take down, so that a view can color what would stop.

import { useMemo } from 'react';
import type { NodeId } from '../../../tikv/ids.ts';
import { useAim } from '../../state/selection/aim-store.ts';

export interface AimedLoss {
  readonly tool: 'kill' | 'pause' | 'cut';
  readonly store: NodeId;
}

/** Works the same for the active tool, a toolbar button, a menu item and a palette row. */
export function useAimedLoss(): AimedLoss | null {
  const aim = useAim((state) => state.aim);
  return useMemo(() => {
    const { tool, thing, cost } = aim ?? {};
    if (tool !== 'kill' && tool !== 'pause' && tool !== 'cut') return null;
    const isStore = thing?.type === 'node' && thing.node.startsWith('s');
    return isStore && cost?.() ? { tool, store: thing.node } : null;
  }, [aim]);
}
