// What to try now: actions that would work at this moment, the most useful first. They come from the table of actions, except
// for the reads and writes, which have a key filled in.

import { assertNever } from '../../../base/assert.ts';
import { t } from '../../../language/translate.ts';
import {
  hasManyRegions,
  openOperations,
  storesOf,
} from '../../../projections/cluster/questions.ts';
import { canServe } from '../../../projections/cluster/store-status.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import { withoutRoom } from '../../../projections/state/pd.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { shortfallsOf } from '../../../projections/status/availability.ts';
import { lacksSpareStore } from '../../../projections/status/outage-words.ts';
import { regionStatus } from '../../../projections/status/region-status.ts';
import type { Command } from '../../../sim/command.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { recoveryWithout } from '../../actions/lost-majority.ts';
import type { Action } from '../../actions/table/action.ts';
import { clusterChanges } from '../../actions/table/cluster-changes.ts';
import { nodeActions } from '../../actions/table/node-actions.ts';
import { recoveryEntries } from '../../actions/table/replica-actions.ts';
import { section } from '../../actions/table/thing-action.ts';
import { give } from '../../actions/touch.ts';
import type { Tool } from '../../state/selection/viewer-store.ts';
import { hasCuts, statusOf } from '../../state/cluster/readings.ts';

const MOST = 2;
const FIRST_WRITE: ClientRequest = { type: 'put', key: 'a', value: '1' };

/** The candidates are made one by one, so that those after the second cost nothing. */
type Candidates = Generator<Action | undefined>;

export function tryNext(world: World, region: RegionId): Action[] {
  const found = new Map<string, Action>();
  for (const action of candidates(world, region)) {
    if (action !== undefined && action.unavailable === undefined) found.set(action.id, action);
    if (found.size === MOST) break;
  }
  return [...found.values()];
}

const ofCluster = (world: World, id: string): Action | undefined =>
  clusterChanges(world, false).find((action) => action.id === id);

const onNode = (world: World, region: RegionId, node: NodeId, tool: Tool): Action | undefined =>
  nodeActions(world, region, { type: 'node', node }).find((action) => action.tool === tool);

function* candidates(world: World, region: RegionId): Candidates {
  yield* repairs(world, region);
  const isLoaded = Object.values(world.clients).some(({ load }) => load !== null);
  if (isLoaded) yield ofCluster(world, 'load');
  const status = regionStatus(world, region);
  switch (status.kind) {
    // There is nothing to read or write yet, or the Region serves no requests.
    case 'starting':
    case 'absent':
    case 'forced':
      return;
    case 'no-majority':
      yield status.leader === null ? withoutLeader(world, region) : nextUse(world, status.leader);
      return;
    case 'electing':
    case 'leaderless':
      yield withoutLeader(world, region);
      yield election(world, region);
      return;
    case 'impaired':
    case 'rivals':
    case 'led':
      // The first suggestion uses the Region, and the second changes the cluster.
      yield nextUse(world, status.leader);
      if (!isLoaded) yield growth(world, region);
      yield killLeader(world, status.leader);
      return;
  }
  assertNever(status);
}

function* repairs(world: World, region: RegionId): Candidates {
  const nodes = Object.values(world.nodes).filter(({ kind }) => kind !== 'client');
  for (const { id, status } of nodes) {
    if (status === 'down') yield onNode(world, region, id, 'restart');
    if (status === 'paused') yield onNode(world, region, id, 'pause');
  }
  if (hasCuts(world)) yield ofCluster(world, 'heal-network');
  if (recoveryWithout(world, ['destroyed']) !== null) {
    const { recover = null } = recoveryEntries(world);
    yield* section({ type: 'region', region }, { place: 'own', section: 'now' }, { recover });
  }
  if (withoutRoom(world.pd).length > 0 || lacksSpareStore(world, shortfallsOf(world).noSpare))
    yield ofCluster(world, 'add-store');
}

function growth(world: World, region: RegionId): Action | undefined {
  const changes = clusterChanges(world, false).filter(({ unavailable }) => !unavailable);
  const change = (id: string) => changes.find((action) => action.id === id);
  if (!hasManyRegions(world))
    return change('gc') ?? change(keyOf(world, region) === null ? 'bank' : 'load');
  // With as many stores as replicas, every store has every Region, and PD has nothing to balance.
  const replicas = world.regions[region]?.region.peers.length ?? 0;
  return change('gc') ?? change(storesOf(world).length <= replicas ? 'add-store' : 'bank');
}

function withoutLeader(world: World, region: RegionId): Action | undefined {
  const key = keyOf(world, region);
  return key === null
    ? request(world, t('Write a key without a leader'), FIRST_WRITE)
    : request(world, t('Read {key} without a leader', { key: shown(key) }), { type: 'get', key });
}

function election(world: World, region: RegionId): Action | undefined {
  const node = storesOf(world).find(
    (store) => canServe(world, store) && world.replicas[store]?.[region]?.campaign === null,
  );
  return node === undefined ? undefined : onNode(world, region, node, 'campaign');
}

/** Write a key, read it, and then see whether it survives its leader. */
function nextUse(world: World, leader: Replica): Action | undefined {
  const key = keyOf(world, leader.region);
  if (openOperations(world).length > 0) return undefined;
  if (key === null) return request(world, t('Write a = 1'), FIRST_WRITE);
  const hasRead = Object.values(world.clients).some(
    ({ ended }) => ended.at(-1)?.request.type === 'get',
  );
  if (hasRead) return killLeader(world, leader);
  const label = t('Read {key} from {store}', { key: shown(key), store: nodeName(leader.store) });
  return request(world, label, { type: 'get', key });
}

function killLeader(world: World, { region, store }: Replica): Action | undefined {
  if (keyOf(world, region) === null || statusOf(world, store) !== 'up') return undefined;
  const kill = onNode(world, region, store, 'kill');
  if (kill === undefined || !hasManyRegions(world)) return kill;
  const title = t('Kill {store}, the leader of Region {region}', {
    store: nodeName(store),
    region,
  });
  return { ...kill, title };
}

function request(world: World, label: string, asked: ClientRequest): Action | undefined {
  const client = Object.keys(world.clients).find((each) => statusOf(world, each) === 'up');
  if (client === undefined) return undefined;
  const commands: Command[] = [{ type: 'request', client, request: asked }];
  return {
    id: 'try-request',
    label,
    icon: 'send',
    place: 'own',
    section: 'now',
    commands,
    run: (live) => give(live, commands),
  };
}

const keyOf = (world: World, region: RegionId): string | null =>
  world.regions[region]?.data[0]?.[0] ?? null;
