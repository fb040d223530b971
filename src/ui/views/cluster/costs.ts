// Computes the cost of losing each store, which is previewed while a tool or action is about to take one down.

import { t } from '../../../language/translate.ts';
import { hasManyRegions, storesOf } from '../../../projections/topics/cluster/selectors.ts';
import type { Remark } from '../../../projections/pictures/cluster/parts.ts';
import type { World } from '../../../projections/state/world.ts';
import { costOfLosing, type RegionCost } from '../../../projections/topics/status/availability.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { lossOf } from '../../actions/tool-commands.ts';
import type { Tool } from '../../state/selection/viewer-store.ts';
import type { StoreCost } from './parts/picture-shape.ts';

export interface Costs {
  readonly stores: Readonly<Record<NodeId, StoreCost>>;
  /** The Regions that would stop without the hovered store. */
  readonly regions: Readonly<Record<RegionId, Remark>>;
}

const stopped = (costs: readonly RegionCost[]): RegionCost[] =>
  costs.filter(({ impact }) => impact === 'stops');

/** Summarizes the cost of losing a store: how many Regions would stop or, if none, how many would need a new leader. */
function summary(costs: readonly RegionCost[]): StoreCost {
  const stops = stopped(costs).length;
  const leads = costs.filter(({ isLeader }) => isLeader).length;
  const words =
    stops > 0
      ? t('{stops, plural, one {# Region} other {# Regions}} would stop', { stops })
      : t('{count, plural, one {# leader} other {# leaders}}', { count: leads });
  if (stops === 0)
    return { kind: 'cost', words, shorter: [], tone: leads > 0 ? 'election' : 'plain' };
  const shorter = [
    t('stops {stops, plural, one {# Region} other {# Regions}}', { stops }),
    t('stops {stops}', { stops }),
  ];
  return { kind: 'cost', words, shorter, tone: 'fault' };
}

export function costsOf(world: World, tool: Tool | null, hovered: NodeId | null): Costs | null {
  if (tool !== 'kill' && tool !== 'pause' && tool !== 'cut') return null;
  const stores = storesOf(world).filter((store) => lossOf(world, tool, store) !== null);
  const lost = hovered === null ? [] : stopped(costOfLosing(world, hovered));
  const stops: Remark = { kind: 'cost', words: t('would stop'), tone: 'fault' };
  // With a single Region, warn only if it would stop, because the cards already show who the leader is.
  const remarks = stores
    .map((store) => [store, summary(costOfLosing(world, store))] as const)
    .filter(([, { tone }]) => tone === 'fault' || hasManyRegions(world));
  return {
    stores: Object.fromEntries(remarks),
    regions: Object.fromEntries(lost.map(({ id }) => [id, stops])),
  };
}
