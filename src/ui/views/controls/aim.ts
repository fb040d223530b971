// The store that an action is about to take away, for a view that colors what would stop.

import { useMemo } from 'react';
import type { NodeId } from '../../../tikv/ids.ts';
import { useAim } from '../../state/selection/aim-store.ts';

export interface AimedLoss {
  readonly tool: 'kill' | 'pause' | 'cut';
  readonly store: NodeId;
}

/** It follows the tool in hand, a bar's button, a menu's entry and the palette's row alike. */
export function useAimedLoss(): AimedLoss | null {
  const aim = useAim((state) => state.aim);
  return useMemo(() => {
    const { tool, thing, cost } = aim ?? {};
    if (tool !== 'kill' && tool !== 'pause' && tool !== 'cut') return null;
    const isStore = thing?.type === 'node' && thing.node.startsWith('s');
    return isStore && cost?.() ? { tool, store: thing.node } : null;
  }, [aim]);
}
