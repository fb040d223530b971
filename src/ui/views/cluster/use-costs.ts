// Returns what would be disrupted by using the active tool or the hovered action on each store.

import { useModel } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { usePreviewedLoss } from '../controls/previewed-loss.ts';
import type { Costs } from './costs.ts';
import { useTools } from './use-tools.ts';

const NO_COSTS: Costs = { stores: {}, regions: {} };

export function useCosts(): Costs {
  const tools = useTools();
  const hovered = usePreviewedLoss();
  const tool = useViewer((viewer) => viewer.tool) ?? hovered?.tool ?? null;
  return useModel(
    (world) => tools?.costsOf(world, tool, hovered?.store ?? null) ?? NO_COSTS,
    [tools, tool, hovered],
  );
}
