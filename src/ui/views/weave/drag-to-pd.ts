// What drags and snips on All Regions ask PD for. A leader dropped on a follower transfers its leadership; a replica dropped
// on a store without one moves there; a snip between two keys splits their Region. Pure.

import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { parseNodeId, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { PdCommand } from '../../../tikv/pd/command.ts';
import { columnAt } from './columns.ts';
import { keyPlaces } from './key-places.ts';
import type { Place } from './accessible-grid-model.ts';
import type { WeaveLayout } from './weave-layout.ts';
import type { LockMark } from './weave-shape.ts';

const storeOf = (node: NodeId): number => parseNodeId(node)?.number ?? 0;

/** What a drag asks PD for; null where nothing can be dropped. */
export function wishOfDrag(world: World, { store, region }: Place, to: NodeId): PdCommand | null {
  const replica = world.replicas[store]?.[region];
  if (replica === undefined || store === to) return null;
  if (world.replicas[to]?.[region] === undefined)
    return { type: 'transfer-peer', region, from: storeOf(store), to: storeOf(to) };
  if (replica.role !== 'leader') return null;
  return { type: 'transfer-leader', region, store: storeOf(to) };
}

/** The label on the place that a drag is over. */
export function dragWords(wish: PdCommand | null, { store, region }: Place, to: NodeId): string {
  if (wish?.type === 'transfer-leader')
    return t('make {store} the leader of R{region}', { store: nodeName(to), region });
  if (wish?.type === 'transfer-peer')
    return t('move R{region} from {store}', { region, store: nodeName(store) });
  return t('only a leader can move here');
}

export interface CutAt {
  readonly x: number;
  readonly mark: LockMark;
}

/** The cut nearest to the left of a key that is not its Region's first: so that neither part is empty. */
export function cutAt(
  layout: WeaveLayout<RegionId>,
  keys: readonly LockMark[],
  x: number,
): CutAt | null {
  const region = columnAt(layout.columns, x)?.ids[0];
  if (region === undefined) return null;
  const places = keyPlaces(layout.columns, keys);
  const own = keys
    .filter((mark) => mark.region === region)
    .map((mark) => ({ mark, x: places.get(mark.key) ?? 0 }))
    .toSorted((a, b) => a.x - b.x);
  let best: CutAt | null = null;
  for (const [i, key] of own.entries()) {
    const before = own[i - 1];
    if (before === undefined) continue;
    const middle = (before.x + key.x) / 2;
    if (best === null || Math.abs(middle - x) < Math.abs(best.x - x))
      best = { x: middle, mark: key.mark };
  }
  return best;
}
