// Groups the cluster picture's stores by zone, and computes the links between the zones.

import { t } from '../../../language/translate.ts';
import { linkTiming, zoneTiming } from '../../../sim/geography.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { storesOf } from '../../topics/cluster/selectors.ts';
import { areCutApart, zoneNames, zoneOf } from '../../topics/cluster/zone.ts';
import { faultRateWords } from '../../topics/network/link-words.ts';
import { duration } from '../../state/format.ts';
import { defaultTiming, type World } from '../../state/world.ts';
import {
  faultsOf,
  linksBetween,
  type StoreGroups,
  type LinkFault,
  type StoreGroup,
  type ZoneLink,
} from './store-groups.ts';

/** Stores count as being in one location if a message between them takes no longer than this. */
const SAME_PLACE: Micros = 2000;

/** The latency between two sets of stores, or null if the links between them differ in latency. */
function delayBetween(
  world: World,
  some: readonly NodeId[],
  others: readonly NodeId[],
): Micros | null {
  const links = some.flatMap((a) => others.flatMap((b) => linksBetween(world, a, b)));
  const [delay = null, ...rest] = new Set(links.map(({ latency }) => latency));
  return rest.length === 0 ? delay : null;
}

/** Groups stores into locations by their latencies, for a cluster whose stores have no zone labels. */
function inferLocations(world: World, all: readonly NodeId[]): (readonly NodeId[])[] {
  const near = all.map((a) =>
    all.filter((b) => linksBetween(world, a, b).every(({ latency }) => latency <= SAME_PLACE)),
  );
  const places = [...new Map(near.map((stores) => [stores.join(), stores])).values()];
  const isUnambiguous = places.length < all.length && places.flat().length === all.length;
  // Infer locations only if every link's latency was changed. A single fast or slow link is a fault, not geography.
  const isConfigured = (a: NodeId): boolean =>
    all.every((b) => linksBetween(world, a, b).every(({ changed }) => changed));
  return isUnambiguous && all.every(isConfigured) ? places : [all];
}

/** Checks whether a link differs from the default only in latency: it is not cut, loses nothing, and is symmetric. */
export const isMereDistance = (world: World, { from, to }: LinkFault): boolean =>
  delayBetween(world, [from], [to]) !== null &&
  linksBetween(world, from, to).every((link) => !link.cut && faultRateWords(link).length === 0);

/** Groups the stores by zone. The clients and PD members in `actors` are included only if at least one has a zone. */
export function zonesOf(world: World, actors: readonly NodeId[] = []): StoreGroup[] {
  const all = storesOf(world);
  const placed = actors.some((node) => zoneOf(world, node) !== null) ? actors : [];
  const unlabeled = [t('No zone label'), t('No zone')];
  const groups = [...zoneNames(world), null]
    .map((zone) => ({
      zone,
      stores: all.filter((store) => zoneOf(world, store) === zone),
      actors: placed.filter((node) => zoneOf(world, node) === zone),
      captions: zone === null ? unlabeled : captionsOf(world, zone),
    }))
    .filter((group) => group.stores.length + group.actors.length > 0);
  return groups[0]?.zone
    ? groups
    : inferLocations(world, all).map((stores) => ({ stores, captions: unlabeled }));
}

function captionsOf({ geography }: World, zone: string): string[] {
  const within = zoneTiming(geography, zone, zone);
  const names = [t('Zone {zone}', { zone }), zone];
  return within === null
    ? names
    : [t('Zone {zone} · {time} within', { zone, time: duration(within.latency) }), ...names];
}

/**
 * The links between neighboring zones. With three zones, the outer two are linked too if their latency was set or their
 * link was cut.
 */
function linksOf(world: World, groups: readonly StoreGroup[]): ZoneLink[] {
  const named = groups.filter(({ zone }) => zone).length;
  return groups.flatMap(({ zone: b = null, stores }, to) =>
    groups.slice(0, to).flatMap(({ zone: a = null, stores: others }, from): ZoneLink | [] => {
      const timing = zoneTiming(world.geography, a, b);
      const isCut = areCutApart(world, a, b);
      if (to - from > 1 && (Math.max(named, to + 1) > 3 || (timing === null && !isCut))) return [];
      const delay = timing?.latency ?? delayBetween(world, others, stores);
      return { from, to, isCut, delay: delay ?? defaultTiming(world).latency };
    }),
  );
}

/**
 * Groups the stores by zone. Returns null if there are no zones, or if a partition does not follow their borders,
 * because its sides are then more informative.
 */
export function zoneGroups(
  world: World,
  { sides = [] }: StoreGroups,
  actors: readonly NodeId[],
): Omit<StoreGroups, 'heads'> | null {
  const groups = zonesOf(world, actors);
  if (groups.length < 2 && !groups[0]?.zone) return null;
  const isApart = (a: NodeId, b: NodeId): boolean =>
    areCutApart(world, zoneOf(world, a), zoneOf(world, b));
  const followsBorders = sides.every((side, i) => {
    const laterStores = sides.slice(i + 1).flat();
    return laterStores.every((a) => side.every((b) => isApart(a, b)));
  });
  if (!followsBorders) return null;
  const zoneLinks = linksOf(world, groups);
  const faults = faultsOf(world, (from, to) => {
    const [a = -1, b = -1] = [from, to].map((end) =>
      groups.findIndex((group) => group.stores.includes(end) || group.actors?.includes(end)),
    );
    const some = groups[a]?.stores ?? [];
    const others = groups[b]?.stores ?? [];
    const isJoined = zoneLinks.some(
      (link) => link.from === Math.min(a, b) && link.to === Math.max(a, b),
    );
    // If no link is drawn between two zones, label the link between their first stores to stand in for all the others.
    if (!isJoined && from === (some[0] ?? from) && to === (others[0] ?? to)) return null;
    if (isApart(from, to)) return 'all';
    if (linkTiming(world.geography, from, to) !== null) return null;
    const delay = delayBetween(world, some, others);
    return a === b && (delay ?? 0) > SAME_PLACE ? null : delay;
  });
  return { groupedBy: 'zone', groups, zoneLinks, faults };
}
