// What to try now: commands that would work at this moment, the most useful first.

import { assertNever } from '../../base/assert.ts';
import { t } from '../../language/translate.ts';
import { hasManyRegions, openOperations, storesOf } from '../../projections/cluster/questions.ts';
import { shortfallsOf } from '../../projections/status/availability.ts';
import { lacksSpareStore } from '../../projections/status/outage-words.ts';
import { regionStatus } from '../../projections/status/region-status.ts';
import { canServe } from '../../projections/cluster/store-status.ts';
import type { Replica } from '../../projections/state/raft.ts';
import { withoutRoom } from '../../projections/state/pd.ts';
import type { World } from '../../projections/state/world.ts';
import { nameIn, nodeName, shown } from '../../projections/state/format.ts';
import type { Command } from '../../sim/command.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { clusterChanges } from '../actions/table/cluster-changes.ts';
import type { IconName } from '../kit/icon.tsx';
import { hasCuts, statusOf } from '../world/readings.ts';

export interface Suggestion {
  readonly words: string;
  readonly icon: IconName;
  /** `bank` opens two accounts, and two clients that move money between them. */
  readonly command: Command | 'bank';
}

const MOST = 2;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

export function tryNext(world: World, region: RegionId): Suggestion[] {
  const isLoaded = Object.values(world.clients).some(({ load }) => load !== null);
  return [
    ...mending(world),
    ...(isLoaded ? ofCluster(world, 'load') : []),
    ...suggestionsFor(world, region, isLoaded),
  ]
    .filter(({ words }, place, all) => all.findIndex((each) => each.words === words) === place)
    .slice(0, MOST);
}

/** An entry of the cluster's menu, if it can be done now. */
function ofCluster(world: World, id: 'add-store' | 'load' | 'gc'): Suggestion[] {
  const action = clusterChanges(world, false).find((each) => each.id === id);
  const [command] = action?.commands ?? [];
  return action && command ? [of(action.label, action.icon, command)] : [];
}

function suggestionsFor(world: World, region: RegionId, isLoaded: boolean): Suggestion[] {
  const status = regionStatus(world, region);
  switch (status.kind) {
    // There is nothing to read or write yet, or the Region serves no requests.
    case 'starting':
    case 'absent':
    case 'forced':
      return [];
    case 'no-majority':
      return status.leader === null
        ? [withoutLeader(world, region)]
        : withLeader(world, status.leader, isLoaded);
    case 'electing':
    case 'leaderless':
      return [withoutLeader(world, region), ...campaign(world, region)];
    case 'impaired':
    case 'rivals':
    case 'led':
      return withLeader(world, status.leader, isLoaded);
  }
  return assertNever(status);
}

/** The first suggestion uses the Region, and the second changes the cluster. */
function withLeader(world: World, leader: Replica, isLoaded: boolean): Suggestion[] {
  return using(world, leader).toSpliced(1, 0, ...(isLoaded ? [] : growing(world, leader.region)));
}

function growing(world: World, region: RegionId): Suggestion[] {
  const collect = ofCluster(world, 'gc');
  if (collect.length > 0) return collect;
  const bank = of(t('Move money between accounts'), 'twin', 'bank');
  if (!hasManyRegions(world))
    return keyOf(world, region) === null ? [bank] : ofCluster(world, 'load');
  // With as many stores as replicas, every store has every Region and PD has nothing to balance.
  const replicas = world.regions[region]?.region.peers.length ?? 0;
  return storesOf(world).length <= replicas ? ofCluster(world, 'add-store') : [bank];
}

function mending(world: World): Suggestion[] {
  const nodes = Object.values(world.nodes).filter(({ kind }) => kind !== 'client');
  const having = (wanted: string) => nodes.filter(({ status }) => status === wanted);
  const needsStore =
    withoutRoom(world.pd).length > 0 || lacksSpareStore(world, shortfallsOf(world).noSpare);
  return [
    ...having('down').map(({ id: node }) =>
      of(t('Restart {node}', { node: nameIn(world, node) }), 'restart', { type: 'restart', node }),
    ),
    ...having('paused').map(({ id: node }) =>
      of(t('Resume {node}', { node: nameIn(world, node) }), 'play', { type: 'resume', node }),
    ),
    ...(hasCuts(world) ? [of(t('Heal the network'), 'heal', { type: 'heal', node: null })] : []),
    ...(needsStore ? ofCluster(world, 'add-store') : []),
  ];
}

function withoutLeader(world: World, region: RegionId): Suggestion {
  const key = keyOf(world, region);
  return key === null
    ? of(t('Write a key without a leader'), 'send', put('a', '1'))
    : of(t('Read {key} without a leader', { key: shown(key) }), 'send', get(key));
}

function campaign(world: World, region: RegionId): Suggestion[] {
  const node = storesOf(world).find(
    (store) => canServe(world, store) && world.replicas[store]?.[region]?.campaign === null,
  );
  if (node === undefined) return [];
  const words = t('Let {store} start an election', { store: nodeName(node) });
  return [of(words, 'flag', { type: 'campaign', node, region })];
}

function using(world: World, { region, store: node }: Replica): Suggestion[] {
  const key = keyOf(world, region);
  const isWaiting = openOperations(world).length > 0;
  const store = nodeName(node);
  const write = (name: string, value: string): Suggestion =>
    of(t('Write {key} = {value}', { key: name, value }), 'send', put(name, value));
  if (key === null) return isWaiting ? [] : [write('a', '1')];
  const read = of(t('Read {key} from {store}', { key: shown(key), store }), 'send', get(key));
  const kill = hasManyRegions(world)
    ? t('Kill {store}, the leader of Region {region}', { store, region })
    : t('Kill {store}, the leader', { store });
  const next = LETTERS[(world.regions[region]?.data.length ?? 0) % LETTERS.length] ?? 'b';
  return [
    ...(isWaiting || asked(world, 'get') ? [] : [read]),
    ...(statusOf(world, node) === 'up' ? [of(kill, 'kill', { type: 'kill', node })] : []),
    ...(isWaiting ? [] : [write(next, '2')]),
  ];
}

const of = (words: string, icon: IconName, command: Suggestion['command']): Suggestion => ({
  words,
  icon,
  command,
});

const put = (key: string, value: string): Command => ({
  type: 'request',
  client: 'c1',
  request: { type: 'put', key, value },
});

const get = (key: string): Command => ({
  type: 'request',
  client: 'c1',
  request: { type: 'get', key },
});

const keyOf = (world: World, region: RegionId): string | null =>
  world.regions[region]?.data[0]?.[0] ?? null;

/** Whether the newest answer was to such a request. */
const asked = (world: World, type: string): boolean =>
  Object.values(world.clients).some((client) => client.ended.at(-1)?.request.type === type);
