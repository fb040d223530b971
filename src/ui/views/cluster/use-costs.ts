// Returns what the active tool, or the hovered action, would cost on each store.

import { useModel } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useAimedLoss } from '../controls/aim.ts';
import type { Costs } from './costs.ts';
import { useTools } from './use-tools.ts';

const FREE: Costs = { stores: {}, regions: {} };

export function useCosts(): Costs {
  const tools = useTools();
  const aimed = useAimedLoss();
  const tool = useViewer((viewer) => viewer.tool) ?? aimed?.tool ?? null;
  return useModel(
    (world) => tools?.costsOf(world, tool, aimed?.store ?? null) ?? FREE,
    [tools, tool, aimed],
  );
}
