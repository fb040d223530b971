// The lasting changes that free play offers as buttons. Each is an ordinary command, or says why it would not work now.

import { needsPdWords } from '../../../projections/pd/pd-group-words.ts';
import { pdLeader } from '../../../projections/cluster/pd-group.ts';
import { storesOf } from '../../../projections/cluster/questions.ts';
import { mapRegions } from '../../../projections/cluster/region-map.ts';
import { counted, nodeName } from '../../../projections/state/format.ts';
import type { StableWorld } from '../../../projections/state/world.ts';
import { STORE_NUMBER_MAX, STORES_AT_ONCE } from '../../../sim/cluster-config.ts';
import type { Command } from '../../../sim/command.ts';
import { nextStore } from '../../../sim/commands/nodes.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { IconName } from '../../kit/icon.tsx';
import { statusOf } from '../../world/readings.ts';
import { retireProblem } from '../../../projections/status/cost-words.ts';

export interface ClusterAction {
  readonly key: 'add' | 'retire' | 'load' | 'split' | 'merge' | 'gc';
  readonly words: string;
  readonly icon: IconName;
  /** What it does, or why it cannot be done now. */
  readonly hint: string;
  /** `retire` picks up that tool, which needs a store. Null: it cannot be done now. */
  readonly command: Command | 'retire' | null;
}

type Offer = Pick<ClusterAction, 'hint' | 'command'>;

const refused = (hint: string): Offer => ({ hint, command: null });

/** `chosen`: the Region that the viewer has selected, if any. */
export function clusterActions(world: StableWorld, chosen: RegionId | null): ClusterAction[] {
  const loading = Object.values(world.clients).find(({ load }) => load !== null)?.node;
  return [
    { key: 'add', words: 'Add a store', icon: 'add', ...add(world) },
    { key: 'retire', words: 'Retire a store', icon: 'retire', ...retire(world) },
    loading === undefined
      ? { key: 'load', words: 'Write many keys', icon: 'versions', ...write(world) }
      : { key: 'load', words: 'Stop writing', icon: 'pause', ...stop(world, loading) },
    { key: 'split', words: 'Split a Region', icon: 'cut', ...split(world, chosen) },
    { key: 'merge', words: 'Merge two Regions', icon: 'merge', ...merge(world, chosen) },
    { key: 'gc', words: 'Collect old versions', icon: 'trash', ...collect(world) },
  ];
}

const NO_CLIENT = refused('This needs a client, and none is running.');
const clientOf = (world: StableWorld): NodeId | undefined =>
  Object.keys(world.clients).find((client) => statusOf(world, client) === 'up');

function add(world: StableWorld): Offer {
  const stores = storesOf(world);
  if (stores.filter((store) => statusOf(world, store) !== 'destroyed').length >= STORES_AT_ONCE)
    return refused(
      `A cluster has at most ${counted(STORES_AT_ONCE)} stores. To make room, retire one, then destroy it from its menu.`,
    );
  if (stores.includes(storeNode(STORE_NUMBER_MAX)))
    return refused(`Store numbers end at ${STORE_NUMBER_MAX}, and none is used twice.`);
  const node = nextStore(stores);
  return {
    hint: `Start ${nodeName(node)} with an empty disk.`,
    command: { type: 'join', node, labels: [] },
  };
}

function retire(world: StableWorld): Offer {
  const problem = retireProblem(world);
  return problem === null
    ? { hint: 'Choose a store, and PD moves its replicas to the others.', command: 'retire' }
    : refused(problem);
}

const APPEND: Load = { kind: 'append', rate: 10, duration: 16_000_000 };
/** Appending again would only overwrite the same keys. Half of these requests are reads. */
const SCATTER: Load = { ...APPEND, kind: 'uniform', rate: 20 };

function write(world: StableWorld): Offer {
  const client = clientOf(world);
  if (client === undefined) return NO_CLIENT;
  const hasAppended = Object.values(world.regions).some(({ data }) =>
    data.some(([key]) => key === 'log000100'),
  );
  return {
    hint: `${client} writes about 160 keys in 16 seconds. Regions that grow too large split.`,
    command: { type: 'load', client, load: hasAppended ? SCATTER : APPEND },
  };
}

const stop = (world: StableWorld, client: NodeId): Offer =>
  statusOf(world, client) === 'up'
    ? { hint: `Stop the load on ${client}.`, command: { type: 'load-stop', client } }
    : refused(`${client} is paused. Resume it first.`);

const versionsIn = ({ transactions }: StableWorld) => Object.values(transactions.versions).flat();

function split(world: StableWorld, chosen: RegionId | null): Offer {
  if (pdLeader(world) === null) return refused(needsPdWords(world));
  const versions = versionsIn(world);
  const sized = mapRegions(world).map(({ id }) => {
    const written = versions.filter(({ region, writes }) => region === id && writes.length > 0);
    const raw = (world.regions[id]?.data ?? []).map(([key]) => key);
    const txn = [...new Set(written.map(({ key }) => key))].toSorted();
    return raw.length >= txn.length
      ? ({ id, keys: raw, space: 'raw' } as const)
      : ({ id, keys: txn, space: 'txn' } as const);
  });
  const able = sized.filter(({ keys }) => keys.length >= 2);
  const [largest] = able.toSorted((a, b) => b.keys.length - a.keys.length);
  const target = able.find(({ id }) => id === chosen) ?? largest;
  if (target === undefined) return refused('No Region has two keys yet. Write some first.');
  const { id, keys, space } = target;
  const middle = keys.slice(keys.length >> 1).slice(0, 1);
  return {
    hint: `Split Region ${id} at its middle key. To choose the key, click the key axis in the Weave.`,
    command: {
      type: 'pd',
      request: { type: 'split-region', region: null, policy: 'usekey', keys: middle, space },
    },
  };
}

/** The chosen Region, or else the smallest, joins its smaller neighbor. */
function merge(world: StableWorld, chosen: RegionId | null): Offer {
  if (pdLeader(world) === null) return refused(needsPdWords(world));
  const ids = mapRegions(world).map(({ id }) => id);
  const sizeOf = (id: RegionId) => world.pd.flow[id]?.approximateSize ?? 0;
  const smallest = (some: readonly RegionId[]) => some.toSorted((a, b) => sizeOf(a) - sizeOf(b))[0];
  const region = ids.find((id) => id === chosen) ?? smallest(ids) ?? 0;
  const target = smallest(ids.filter((_, i) => Math.abs(i - ids.indexOf(region)) === 1));
  if (target === undefined) return refused('There is only one Region. Split it first.');
  return {
    hint: `Merge Region ${region} into Region ${target}. To choose both, click a Region in the Weave.`,
    command: { type: 'pd', request: { type: 'merge-region', region, target } },
  };
}

function collect(world: StableWorld): Offer {
  const client = clientOf(world);
  if (client === undefined) return NO_CLIENT;
  if (pdLeader(world) === null) return refused(needsPdWords(world));
  if (versionsIn(world).every(({ writes }) => writes.length < 2))
    return refused('No key has an old version. Transactions leave them: move some money first.');
  // Without a named safe point, collection keeps the last 20 seconds and spares every open transaction.
  const isOpen = world.transactions.list.some(
    ({ endedAt, phase }) => endedAt === null && phase !== 'abandoned',
  );
  const safePoint = isOpen ? null : world.pd.timestamp;
  return {
    hint: isOpen
      ? 'Remove old versions, except recent ones and those that an open transaction may read.'
      : 'Keep only the newest version of each key.',
    command: { type: 'request', client, request: { type: 'gc', safePoint } },
  };
}
