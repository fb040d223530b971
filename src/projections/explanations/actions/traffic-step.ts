// Suggests the next step for each bottleneck diagnosis in the Traffic view: a remedy that can work in this cluster, or
// a change that exposes the next limit.

import { t } from '../../../language/translate.ts';
import { RATE_MAX, UNANSWERED_MAX, type Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import { settingsFrom } from '../../../tikv/config.ts';
import { SECOND, type NodeId } from '../../../tikv/ids.ts';
import type { Bottleneck, RateLimit, StoreShare } from '../../state/bottleneck.ts';
import { nodeName } from '../../state/format.ts';
import { linkKey, type World } from '../../state/world.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { balances, evictorOf } from '../../topics/traffic/balancing.ts';
import { changedLoad } from '../../topics/traffic/changed-load.ts';
import { shareOf } from '../../topics/traffic/limit-from-waits.ts';
import { nextLimits } from '../../topics/traffic/next-limits.ts';
import { missingStores } from '../narrator/cluster-problems.ts';
import { hasLossyLink, helpfulChanges } from './helpful-changes.ts';
import type { SuggestedStep } from './offer.ts';
import { offerOf } from './offers.ts';
import { firstRepair } from './repair.ts';
import { SPLIT_PARTS } from './split-offer.ts';

/** A request rate that overloads three stores, but not six. */
const HIGH_RATE = 100;
/** “Less traffic” asks for this fraction of the measured throughput, because unevenly loaded stores saturate sooner. */
const REDUCED_SHARE = 0.7;

const UNDIAGNOSED: readonly RateLimit['type'][] = [
  'stopped',
  'measuring',
  'moving',
  'outage',
  'unexplained',
];

/** The most recent workload and the client that runs it. */
type Sender = NonNullable<World['traffic']['lastLoad']>;

const loadChangeStep = (
  { client, load }: Sender,
  label: string,
  change: Partial<Load>,
): SuggestedStep => ({
  label,
  command: { type: 'load', client, load: changedLoad(load, change) },
});

const tryStep = (
  world: World,
  label: string,
  type: 'divide' | 'grow' | 'scatter' | 'kill' | 'repair',
): SuggestedStep | null => (offerOf(world, { type }).ok ? { label, request: { type } } : null);

export function trafficStep(
  world: World,
  sender: Sender,
  bottleneck: Bottleneck,
): SuggestedStep | null {
  const { client, load } = sender;
  const { limit } = bottleneck;
  if (world.nodes[client]?.status === 'down')
    return {
      label: t('Bring {store} back', { store: client }),
      command: { type: 'restart', node: client },
    };
  if (limit.type === 'stopped' && world.nodes[client]?.status === 'up')
    return loadChangeStep(sender, t('Start the traffic'), {});
  const repair = firstRepair(world);
  // If another workload is also running, suggest at most a repair, because changing this one may not help.
  if (world.traffic.demand.rate !== load.rate) return repair;
  if (limit.type === 'keeps-up') return repair ?? harderStep(world, sender, bottleneck);
  if (UNDIAGNOSED.includes(limit.type)) return repair;
  if (repair !== null && gainsFromStore(world, bottleneck)) return repair;
  return remedy(world, sender, bottleneck) ?? lessTraffic(world, sender, bottleneck);
}

function lessTraffic(
  world: World,
  sender: Sender,
  { done, stores }: Bottleneck,
): SuggestedStep | null {
  // Lowering the rate cannot help with a lossy link, which drops the same fraction of requests at any rate.
  if (hasLossyLink(world)) return null;
  // Cap the rate at what the slowest link allows, because its Regions hit the limit on outstanding requests first.
  const latencies = stores.map((store) => world.links[linkKey(sender.client, store)]?.latency ?? 0);
  const overSlowestLink = (UNANSWERED_MAX * SECOND) / (2 * Math.max(1, ...latencies));
  const rate = Math.floor((Math.min(done, overSlowestLink) * REDUCED_SHARE) / 10) * 10;
  return rate > 0 ? loadChangeStep(sender, t('Less traffic'), { rate }) : null;
}

/** Checks whether bringing a store back would relieve the saturated ones, and not only add a replica to write to. */
function gainsFromStore(world: World, { limit, stores, regions }: Bottleneck): boolean {
  if (limit.type === 'replicas-full')
    return mapRegions(world).some(
      ({ id, voters }) => id === limit.region && voters.some((voter) => !stores.includes(voter)),
    );
  const canLead =
    regions.length > stores.length &&
    missingStores(world).some((store) => evictorOf(world, store) === null);
  return canLead && (limit.type === 'all-full' || (limit.type === 'copying' && stores.length <= 2));
}

/** Suggests a more demanding workload for a cluster that is keeping up. */
function harderStep(world: World, sender: Sender, bottleneck: Bottleneck): SuggestedStep | null {
  const { load } = sender;
  if (world.settings['cpu.request-time'] === 0) return null;
  const isSpread = bottleneck.regions.length > 1 && trafficOptions(load).path === 'leader';
  const hasTried = (keys: Load['keys']): boolean =>
    world.deeds.list.some(({ command }) => command.type === 'load' && command.load.keys === keys);
  if (isSpread && hasTried('growing') && !hasTried('one') && load.rate > HIGH_RATE / 2)
    return loadChangeStep(sender, t('Try one key'), { keys: 'one' });
  if (load.rate < HIGH_RATE) return loadChangeStep(sender, t('More traffic'), { rate: HIGH_RATE });
  if (isSpread && !hasTried('growing'))
    return loadChangeStep(sender, t('Try growing keys'), { keys: 'growing' });
  return load.rate < RATE_MAX
    ? loadChangeStep(sender, t('More traffic'), { rate: RATE_MAX })
    : tryStep(world, t('Kill a leader'), 'kill');
}

function remedy(world: World, sender: Sender, bottleneck: Bottleneck): SuggestedStep | null {
  const { limit, stores, idle, regions } = bottleneck;
  const { reads, keys } = trafficOptions(sender.load);
  const helps = helpfulChanges(world, sender.load, bottleneck);
  const divide = (): SuggestedStep | null =>
    helps.moreRegions ? tryStep(world, t('Split the data'), 'divide') : null;
  const spread = (): SuggestedStep | null => {
    const split = divide();
    if (keys === 'all' || !helps.moreRegions) return split;
    const label = split ? t('Split and scatter the keys') : t('Scatter the keys');
    return tryStep(world, label, 'scatter');
  };
  const { processors, isLatchBusy, isQueueShort, faults } = nextLimits(world, bottleneck);
  // Suggest nothing if a fault is a second bottleneck, since one step cannot fix both. Latch contention is the
  // exception, because scattered keys are written in parallel even when each write is slow.
  if (faults !== null && (limit.type !== 'latch' || hasLossyLink(world))) return null;
  if (isQueueShort) return null;
  const hasHeadroom = processors.length === 0 && !isLatchBusy;
  switch (limit.type) {
    case 'one-leader':
    case 'hot-region':
    case 'leader-writes':
    case 'last-region':
      return spread();
    case 'one-key':
      return reads === 100 && stores.length - idle.length > 1
        ? loadChangeStep(sender, t('Read from followers'), { path: 'any' })
        : spread();
    case 'replicas-full':
      return idle.length > 0 && balances(world, 'region') ? spread() : null;
    case 'latch':
      return hasHeadroom ? loadChangeStep(sender, t('Scatter the keys'), { keys: 'all' }) : null;
    case 'copying':
    case 'all-full':
      return helps.moreStores ? tryStep(world, t('Add three stores'), 'grow') : null;
    case 'uneven':
      return (
        (helps.moreLeaders ? endEviction(world, limit.least.store) : null) ??
        (regions.length < SPLIT_PARTS ? divide() : null) ??
        (balances(world, 'leader') ? null : leaderMove(world, bottleneck, limit.most))
      );
    case 'short-queue':
      return hasHeadroom ? longerQueues() : null;
    case 'slowed':
      return hasHeadroom || helps.repair
        ? tryStep(world, t('Repair the faulty parts'), 'repair')
        : null;
    default:
      return null;
  }
}

const longerQueues = (): SuggestedStep => ({
  label: t('Lengthen the queues'),
  command: {
    type: 'config-set',
    name: 'cpu.queue-limit',
    value: settingsFrom({})['cpu.queue-limit'],
  },
});

function endEviction(world: World, node: NodeId): SuggestedStep | null {
  const name = evictorOf(world, node);
  const store = Object.values(world.pd.stores).find((each) => each.node === node)?.id;
  if (name !== 'evict-leader-scheduler' || store === undefined) return null;
  return {
    label: t('Let {store} lead again', { store: nodeName(node) }),
    command: { type: 'pd', request: { type: 'remove-scheduler', name, store } },
  };
}

/** Suggests moving a leader off the busiest store. This is useful only while PD's leader balancing is off. */
function leaderMove(world: World, bottleneck: Bottleneck, most: StoreShare): SuggestedStep | null {
  for (const { id: region, voters } of mapRegions(world)) {
    if (!bottleneck.regions.includes(region) || leaderOf(world, region)?.store !== most.store)
      continue;
    const to = Object.values(world.pd.stores).find(
      ({ node }) =>
        voters.includes(node) &&
        !bottleneck.full.includes(node) &&
        shareOf(world, bottleneck, node).leads + 1 < most.leads,
    );
    if (to !== undefined)
      return {
        label: t('Move a leader to {store}', { store: nodeName(to.node) }),
        command: { type: 'pd', request: { type: 'transfer-leader', region, store: to.id } },
      };
  }
  return null;
}
