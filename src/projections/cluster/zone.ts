// The zone of a store, by the label that PD has for it.

import type { NodeId } from '../../tikv/ids.ts';
import type { StableWorld } from '../state/world.ts';

export const zoneOf = ({ pd, nodes }: StableWorld, store: NodeId): string | null =>
  pd.stores[nodes[store]?.number ?? 0]?.labels.find(({ key }) => key === 'zone')?.value ?? null;
