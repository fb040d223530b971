// What a click on a thing of the picture does: it uses the tool in hand, or selects the thing.

import { useMemo } from 'react';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { toolTargets } from '../../actions/tool-work.ts';
import { choose } from '../../actions/touch.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';

/** For `data-tool-on`: what the tool in hand can be used on. */
export const useToolTargets = (): string | undefined =>
  useViewer(({ tool, toolEnd }) => {
    if (tool === null) return undefined;
    // Untranslated: this is the value of a data attribute.
    return toolEnd === null ? toolTargets(tool).join(' ') : 'store link';
  });

export function useTouch() {
  const live = useLive();
  return useMemo(
    () => ({
      chooseNode: (node: NodeId, keep = false) => choose(live, { type: 'node', node }, keep),
      chooseRegion: (region: RegionId, keep = false) =>
        choose(live, { type: 'region', region }, keep),
    }),
    [live],
  );
}
