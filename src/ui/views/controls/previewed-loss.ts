// Finds the store that the hovered action would take down, so that a view can color what would stop.

import { useMemo } from 'react';
import type { NodeId } from '../../../tikv/ids.ts';
import { usePreview } from '../../state/selection/preview-store.ts';

export interface PreviewedLoss {
  readonly tool: 'kill' | 'pause' | 'cut';
  readonly store: NodeId;
}

/** The previewed action can be a tool, a button, a menu item or a palette entry. */
export function usePreviewedLoss(): PreviewedLoss | null {
  const aim = usePreview((state) => state.aim);
  return useMemo(() => {
    const { tool, entity, cost } = aim ?? {};
    if (tool !== 'kill' && tool !== 'pause' && tool !== 'cut') return null;
    const isStore = entity?.type === 'node' && entity.node.startsWith('s');
    return isStore && cost?.() ? { tool, store: entity.node } : null;
  }, [aim]);
}
