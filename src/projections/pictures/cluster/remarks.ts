// Chooses the single status label that the cluster picture shows under a Region's name or in a store's header.

import { t } from '../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { OperatorPlan } from '../../../tikv/pd/operator-types.ts';
import { statusInCluster, storeStatus } from '../../topics/cluster/store-status.ts';
import { evictedStores } from '../../topics/pd/evicted-stores.ts';
import { culpritOf } from '../../topics/rules/written-words.ts';
import type { NodeState } from '../../state/cluster.ts';
import { duration, nodeName, series } from '../../state/format.ts';
import { movesOf, operatorOn } from '../../state/pd.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { hasLoad } from '../../topics/cluster/selectors.ts';
import { shortfallsOf, type Availability } from '../../topics/status/availability.ts';
import { regionStatus, type RegionStatus } from '../../topics/status/region-status.ts';
import type { RegionRemark, Remark, StoreRemark, Tone } from './parts.ts';
import { statusLabel } from '../../topics/status/status-words.ts';
import { requestsOf } from '../../topics/requests/requests.ts';

/** A Region counts as new for this long after its split. */
const NEW_FOR: Micros = 3_000_000;
/** The fill level at which a disk meter first appears. */
const METER_FROM = 0.5;

const remark = <Kind extends string>(
  kind: Kind,
  words: string,
  tone: Tone,
  share?: number,
): Remark<Kind> =>
  share === undefined ? { kind, words, tone } : { kind, words, tone, share: Math.min(1, share) };

/** Caches status labels. Hundreds of Regions share just a few labels, and formatting one costs more than a lookup. */
type Memoize = (key: string, make: () => RegionRemark) => RegionRemark;

export function regionRemarks(world: World, now: Micros): ReadonlyMap<RegionId, RegionRemark> {
  const remarkCache = new Map<string, RegionRemark>();
  const memoize: Memoize = (key, make) => {
    const found = remarkCache.get(key) ?? make();
    remarkCache.set(key, found);
    return found;
  };
  const plans = new Map(Object.values(world.pd.operators).map(({ plan }) => [plan.regionId, plan]));
  const { noSpare, reduced } = shortfallsOf(world);
  const shortfalls = new Map([...noSpare, ...reduced].map((each) => [each.region.id, each]));
  const fresh = new Set(
    world.timeline.splits
      .filter(({ at, isHidden }) => !isHidden && now - at < NEW_FOR)
      .map((split) => split.made),
  );
  // Mark hot Regions only under load. PD's threshold is so low that two bank transfers reach it, and the red label would
  // look like an error. Requests that are spread evenly would make most Regions red.
  const isEven = (requestsOf(world)?.choice ?? 'one-account') !== 'one-account';
  const showsHeat = (hasLoad(world) && !isEven) || world.program !== undefined;
  const remarks = new Map<RegionId, RegionRemark>();
  for (const { region } of Object.values(world.regions)) {
    const { id } = region;
    const status = regionStatus(world, id);
    const leader = 'leader' in status ? status.leader : null;
    const found =
      leadershipRemark(status) ??
      changeRemark(leader, plans.get(id)) ??
      (showsHeat ? heatRemark(world, id) : null) ??
      missingVotersRemark(world, shortfalls.get(id), memoize) ??
      (fresh.has(id) ? remark('new', t('new'), 'commit') : null) ??
      (leader?.sleep.asleep ? remark('asleep', t('asleep'), 'plain') : null);
    if (found !== null) remarks.set(id, found);
  }
  return remarks;
}

function leadershipRemark(status: RegionStatus): RegionRemark | null {
  switch (status.kind) {
    case 'no-majority':
    case 'forced':
      return remark('no-majority', statusLabel(status), 'fault');
    case 'leaderless':
    case 'electing':
      return remark('no-leader', statusLabel(status), 'election');
    case 'impaired':
      // A leader with a full disk is still the leader, and its store's header already shows the disk problem.
      return status.impairment === 'disk-full' || status.impairment === 'disk-almost-full'
        ? null
        : remark('no-leader', statusLabel(status), 'fault');
    case 'rivals':
      return remark('two-leaders', statusLabel(status), status.isSameTerm ? 'fault' : 'election');
    default:
      return null;
  }
}

/** Labels a Region that is merging, splitting or moving a replica. */
function changeRemark(leader: Replica | null, plan: OperatorPlan | undefined): RegionRemark | null {
  if (leader === null) return null;
  if (leader.mergingInto !== undefined) return remark('frozen', t('frozen'), 'replication');
  // Compare epoch versions, because PD keeps a split operator for a while after the split has finished.
  const isOrdered =
    plan?.steps[0]?.type === 'SplitRegion' &&
    plan.regionEpoch.version === leader.described?.epoch.version;
  if (isOrdered || hasSplitToApply(leader))
    return remark('splitting', t('splitting'), 'replication');
  if (plan === undefined) return null;
  const { added, removed } = movesOf(plan);
  const target = added[0] ?? removed[0];
  if (target === undefined) return null;
  const store = nodeName(target);
  if (added.length === 0) return remark('moving', t('leaving {store}', { store }), 'replication');
  const words =
    removed.length > 0 ? t('moving to {store}', { store }) : t('copying to {store}', { store });
  return remark('moving', words, 'replication');
}

const hasSplitToApply = ({ log, applied }: Replica): boolean =>
  log.lastIndex > applied &&
  log.entries
    .slice(applied - log.lastIndex)
    .some(({ content }) => content.type === 'admin' && content.command === 'batch-split');

/** The “hot” label. Its meter shows the Region's share of all bytes read and written, as last reported to PD. */
function heatRemark({ pd, regions }: World, id: RegionId): RegionRemark | null {
  if (pd.flow[id]?.hot !== true) return null;
  const rateOf = (each: RegionId): number =>
    (pd.flow[each]?.writtenBytesRate ?? 0) + (pd.flow[each]?.readBytesRate ?? 0);
  const total = Object.values(regions).reduce((sum, { region }) => sum + rateOf(region.id), 0);
  const rate = rateOf(id);
  return remark('hot', t('hot: {rate, number} B/s', { rate }), 'fault', rate / Math.max(1, total));
}

function missingVotersRemark(
  world: World,
  shortfall: Availability | undefined,
  memoize: Memoize,
): RegionRemark | null {
  if (shortfall === undefined) return null;
  const count = shortfall.working.length;
  const voters = shortfall.voters.length;
  // Say “up” only if all missing voters are down. A voter that is cut off or has a full disk is up but not working.
  const isAllDown =
    shortfall.voters.filter((store) => world.nodes[store]?.status === 'up').length === count;
  return memoize(`${count}/${voters}/${isAllDown}`, () => {
    const words = isAllDown
      ? t('{count} of {voters} are up', { count, voters })
      : t('{count} of {voters} working', { count, voters });
    return remark('short', words, 'lock');
  });
}

/** The store whose replica the Region's operator will remove next. */
export function leavingStore(world: World, region: RegionId): NodeId | null {
  const operator = operatorOn(world.pd, region);
  return (
    operator && (movesOf({ steps: operator.plan.steps.slice(operator.step) }).removed[0] ?? null)
  );
}

export function storeRemark(world: World, store: NodeId): StoreRemark | null {
  const node = world.nodes[store];
  if (node === undefined) return null;
  const { kind } = storeStatus(world, store);
  if (kind === 'destroyed') return remark(kind, t('destroyed'), 'fault');
  if (kind === 'down' && node.panic !== null)
    return remark(kind, t('stopped by {culprit}', { culprit: culpritOf(world) }), 'fault');
  if (kind === 'down') return remark(kind, t('down'), 'fault');
  if (kind === 'paused') return remark(kind, t('paused'), 'lock');
  const isolation = isolationRemark(world, store);
  const disk = node.diskFault.type === 'none' ? null : DISKS[node.diskFault.type]();
  // If the store is isolated and also has a disk fault, show both, because fixing just one would not bring it back.
  if (kind === 'disk-trouble' && isolation && disk)
    return remark(isolation.kind, series([isolation.words, disk.words]), 'fault');
  if (isolation || disk) return isolation ?? disk;
  if (evictedStores(world).has(node.number)) return remark('evicted', t('evicted'), 'lock');
  return clockRemark(node) ?? spaceRemark(world, node);
}

function isolationRemark(world: World, store: NodeId): StoreRemark | null {
  const { kind } = statusInCluster(world, store);
  if (kind === 'cut-off') return remark(kind, t('cut off'), 'fault');
  if (kind === 'retiring') return remark(kind, t('retiring'), 'lock');
  return kind === 'retired' ? remark('retiring', t('retired'), 'plain') : null;
}

type DiskFault = Exclude<NodeState['diskFault']['type'], 'none'>;

const DISKS: Readonly<Record<DiskFault, () => StoreRemark>> = {
  slow: () => remark('disk', t('slow disk'), 'lock'),
  stuck: () => remark('disk', t('disk stuck'), 'fault'),
  lying: () => remark('lying', t('lying disk'), 'fault'),
  'almost-full': () => remark('disk', t('disk almost full'), 'lock'),
  full: () => remark('disk', t('disk full'), 'fault', 1),
};

function clockRemark({ clock: { offset, ppm } }: NodeState): StoreRemark | null {
  if (ppm !== 0) return remark('clock', t('clock skewed'), 'lock');
  if (offset === 0) return null;
  const skew = (offset > 0 ? '+' : '−') + duration(Math.abs(offset));
  return remark('clock', t('clock {skew}', { skew }), 'lock');
}

function spaceRemark({ pd }: World, { number }: NodeState): StoreRemark | null {
  const { capacityBytes = 0, availableBytes = 0 } = pd.stats[number] ?? {};
  const share = capacityBytes > 0 ? 1 - availableBytes / capacityBytes : 0;
  if (share < METER_FROM) return null;
  const percent = Math.floor(share * 100);
  return remark('disk', t('disk {percent}% full', { percent }), 'lock', share);
}
