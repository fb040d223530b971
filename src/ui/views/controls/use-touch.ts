// What a click on a thing of the picture does: it uses the tool in hand, or selects the thing.

import { useMemo } from 'react';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { toolTargets } from '../../actions/tool-work.ts';
import { choose } from '../../actions/touch.ts';
import { useViewer, type Tool } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';

export interface AtPoint {
  readonly shiftKey: boolean;
}

/** For `data-tool-on`: what the tool in hand can be used on. */
export const useToolTargets = (): string | undefined =>
  useViewer(({ tool, toolEnd }) => {
    if (tool === null) return undefined;
    // Untranslated: this is the value of a data attribute.
    return toolEnd === null ? toolTargets(tool).join(' ') : 'store link';
  });

export function useTouch(tool: Tool | null) {
  const live = useLive();
  const isNodeTarget = tool !== null && toolTargets(tool).includes('store');
  return useMemo(
    () => ({
      /** The tool in hand can be used on stores. */
      isNodeTarget,
      chooseNode: (node: NodeId, keep = false) => choose(live, { type: 'node', node }, keep),
      chooseLink: (from: NodeId, to: NodeId, { shiftKey }: AtPoint) =>
        choose(live, { type: 'link', from, to, both: true }, shiftKey),
      chooseRegion: (region: RegionId, keep = false) =>
        choose(live, { type: 'region', region }, keep),
    }),
    [live, isNodeTarget],
  );
}
