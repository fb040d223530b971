// Handles a click or tap on a node or Region in a picture, which either applies the active tool to it or selects it.

import { useMemo } from 'react';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { toolTargets } from '../../actions/tool-commands.ts';
import { clickEntity } from '../../actions/apply-tool.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';

/** The value of `data-tool-on`, which lists what the active tool can be applied to. */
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
      chooseNode: (node: NodeId, keep = false) => clickEntity(live, { type: 'node', node }, keep),
      chooseRegion: (region: RegionId, keep = false) =>
        clickEntity(live, { type: 'region', region }, keep),
    }),
    [live],
  );
}
