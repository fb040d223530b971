// Defines drag and drop in the cluster diagram: dropping a key on another transfers money, and dropping a replica on a
// store moves it.

import { t } from '../../language/translate.ts';
import { isAlive, leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { nodeName, shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { parseNodeId, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import type { Live } from '../state/cluster/live.ts';
import { isSameEntity } from '../state/selection/entities.ts';
import { setViewer, type KeyEntity, type Entity } from '../state/selection/viewer-store.ts';
import { ifNoAccount, ifNoFreeClient } from './key-requests.ts';
import { issueAll } from './apply-tool.ts';
import { challengeBan } from '../state/lesson/referee-store.ts';

interface DraggedReplica {
  readonly type: 'replica';
  readonly store: NodeId;
  readonly region: RegionId;
}

export type DraggedEntity = DraggedReplica | KeyEntity;

export interface DropAction {
  /** What the drop would do, or why it is refused. */
  readonly words: string;
  /** Null if the drop is refused. */
  readonly run: ((live: Live) => void) | null;
}

/** Returns what dropping `dragged` on `onto` would do, or null if `onto` is not a drop target. */
export function dropOf(world: World, dragged: DraggedEntity, onto: Entity): DropAction | null {
  if (dragged.type === 'key') {
    if (onto.type !== 'key' || isSameEntity(dragged, onto)) return null;
    return keyDrop(world, dragged, onto);
  }
  if (onto.type !== 'node' || onto.node === dragged.store) return null;
  if (world.nodes[onto.node]?.kind !== 'store') return null;
  const { words, request } = replicaMove(world, dragged, onto.node);
  const ban = request && challengeBan(world, { commands: [{ type: 'pd', request }] });
  if (ban !== null) return { words: ban, run: null };
  return { words, run: request && ((live) => issueAll(live, [{ type: 'pd', request }])) };
}

function keyDrop(world: World, from: KeyEntity, to: KeyEntity): DropAction {
  const obstacle =
    challengeBan(world, { verbs: ['move'] }) ??
    ifNoAccount(world, from) ??
    ifNoAccount(world, to) ??
    ifNoFreeClient(world);
  if (obstacle !== undefined) return { words: obstacle, run: null };
  return {
    words: t('Move money from {from} to {to}', { from: shown(from.key), to: shown(to.key) }),
    run: () => setViewer({ draft: { from: from.key, to: to.key, asks: true } }),
  };
}

interface ReplicaMove {
  readonly words: string;
  /** Null if the move is refused, in which case `words` explains why. */
  readonly request: PdCommand | null;
}

const storeId = (node: NodeId): number => parseNodeId(node)?.number ?? 0;
const refused = (words: string): ReplicaMove => ({ words, request: null });

/** Plans a replica drop: moves the replica to a store that has none, or transfers leadership to a store that has one. */
export function replicaMove(
  world: World,
  { store: from, region }: DraggedReplica,
  to: NodeId,
): ReplicaMove {
  const peers = world.regions[region]?.region.peers ?? [];
  const [source, target] = [from, to].map((node) =>
    peers.find((peer) => peer.storeId === storeId(node)),
  );
  const store = nodeName(to);
  const leader = leaderOf(world, region)?.store;
  if (source === undefined)
    return refused(
      t('{store} is no longer a member of Region {region}.', { store: nodeName(from), region }),
    );
  if (target !== undefined && leader !== from)
    return refused(t('{store} already has a replica of Region {region}.', { store, region }));
  if (!isAlive(world, to)) return refused(t('{name} is down.', { name: store }));
  if (leader === undefined) return refused(t('Region {region} has no leader.', { region }));
  if (target === undefined)
    return {
      words: t('Move the replica of Region {region} from {from} to {to}', {
        region,
        from: nodeName(from),
        to: store,
      }),
      request: { type: 'transfer-peer', region, from: storeId(from), to: storeId(to) },
    };
  if (target.role === 'Learner') return refused(t('{store} is not a voter.', { store }));
  return {
    words: t('Transfer the leadership of Region {region} to {store}', { region, store }),
    request: { type: 'transfer-leader', region, store: storeId(to) },
  };
}
