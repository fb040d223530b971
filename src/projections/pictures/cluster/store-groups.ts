// Lists the stores of the cluster picture, which can be grouped by zone or by the sides of a network partition.
// Also lists the network links that are cut or otherwise unusual.

import { t } from '../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { leadersOf, leaseOf, storesOf } from '../../topics/cluster/selectors.ts';
import { groupsOf, holdsMajority, mapRegions } from '../../topics/cluster/region-map.ts';
import { canServe } from '../../topics/cluster/store-status.ts';
import { faultRateWords } from '../../topics/network/link-words.ts';
import type { LinkState, NodeStatus } from '../../state/cluster.ts';
import { duration, nameIn, namesIn, series } from '../../state/format.ts';
import { linkKey, newLink, type World } from '../../state/world.ts';
import type { Remark, StoreRemark, Tone } from './parts.ts';
import { storeRemark } from './remarks.ts';
import { replicasOn } from './ranges.ts';
import { commitQuorum } from '../../../tikv/raft/replication-rules.ts';
import { holds } from '../../../tikv/rules/decide.ts';

/** An input in which only the leader has the entry. A commit rule that accepts it no longer requires a majority. */
const LEADER_ALONE = { holders: 1, voters: 3, leaderHasIt: true };

export interface StoreHeader {
  readonly node: NodeId;
  readonly status: NodeStatus;
  readonly remark: StoreRemark | null;
  readonly replicas: number;
  /** Alternative labels for the store's workload. If there is no `remark`, the first one that fits is shown. */
  readonly work?: readonly Remark[];
}

export interface StoreGroup {
  readonly stores: readonly NodeId[];
  /** Alternative captions for the group, from longest to shortest. */
  readonly captions: readonly string[];
  /** Long and short wordings of whether this side of a partition can read and write. Set only for a single Region. */
  readonly ability?: { readonly wordings: readonly string[]; readonly tone: Tone };
  /** The clients and PD members that can reach this side of a partition, or that are located in this zone. */
  readonly actors?: readonly NodeId[];
  /** A caption that names the clients and PD members on this side. It is omitted if all of them reach every side. */
  readonly company?: string;
  readonly zone?: string | null;
}

/** The link between two zones. `from` and `to` are indexes into the groups. */
export interface ZoneLink {
  readonly from: number;
  readonly to: number;
  readonly delay: Micros;
  readonly isCut: boolean;
}

export interface LinkFault {
  readonly from: NodeId;
  readonly to: NodeId;
  /** Selects the link's color: `fault` if it is cut, for example. */
  readonly tone: Tone;
  readonly words: string;
}

export const connects = (
  { from, to }: Pick<LinkFault, 'from' | 'to'>,
  a: NodeId,
  b: NodeId,
): boolean => (from === a && to === b) || (from === b && to === a);

export interface StoreGroups {
  readonly heads: readonly StoreHeader[];
  readonly groupedBy: 'nothing' | 'side' | 'zone';
  readonly groups: readonly StoreGroup[];
  /** The sides of a partition. Only stores on the same side can reach each other. */
  readonly sides?: readonly (readonly NodeId[])[];
  readonly zoneLinks?: readonly ZoneLink[];
  /** The link faults that the grouping does not already show. */
  readonly faults: readonly LinkFault[];
  /** Whether the zones' captions state their delays, so that `zoneLinks` need no labels. */
  readonly hasDelaysInCaptions?: boolean;
}

/** Groups the stores by side if the network is partitioned. Each side's caption says whether it has a majority. */
export function storeGroupsOf(world: World, now: Micros): StoreGroups {
  const heads = storesOf(world).map((node) => ({
    node,
    status: world.nodes[node]?.status ?? 'down',
    remark: storeRemark(world, node),
    replicas: replicasOn(world, node).length,
  }));
  const sides = groupsOf(world);
  if (sides.length < 2) {
    const groups = [{ stores: storesOf(world), captions: [] }];
    return { heads, groupedBy: 'nothing', groups, faults: faultsOf(world, () => null) };
  }
  const groups = sides.map((side) => sideOf(world, now, side));
  const members = groups.map(({ stores, actors = [] }) => [...stores, ...actors]);
  const faults = faultsOf(world, (from, to) =>
    members.some((side) => side.includes(from) && side.includes(to)) ? null : 'all',
  );
  return { heads, groupedBy: 'side', groups, sides, faults };
}

function sideOf(world: World, now: Micros, stores: readonly NodeId[]): StoreGroup {
  const regions = mapRegions(world).map(({ id }) => id);
  const only = regions.length === 1 ? (regions[0] ?? null) : null;
  const count = regions.filter((region) => holdsMajority(world, region, stores)).length;
  const size = t('{count} of {all} stores', { count: stores.length, all: storesOf(world).length });
  const partial = t('a majority in {count} of {all} Regions', { count, all: regions.length });
  const some = regions.length === 1 ? t('a majority') : partial;
  const majority = count === 0 ? t('no majority') : some;
  // A majority is counted among a Region's voters, so a store count next to it could mislead. Show the count only if
  // every store is a voter in every Region and all stores on this side can serve.
  const isOnAll = mapRegions(world).every(({ voters }) => voters.length === storesOf(world).length);
  const showsCount = isOnAll && stores.every((store) => canServe(world, store));
  const side = {
    stores,
    ...(only !== null && { ability: abilityOf(world, now, stores, only) }),
    actors: reachableActors(world, stores),
    captions: showsCount ? [`${size} · ${majority}`, majority, size] : [majority, size],
  };
  const actorCount = Object.keys(world.nodes).length - storesOf(world).length;
  if (groupsOf(world).every((each) => reachableActors(world, each).length === actorCount))
    return side;
  const nodes = namesIn(world, side.actors);
  return { ...side, company: nodes === '' ? t('no client, no PD') : t('with {nodes}', { nodes }) };
}

function abilityOf(
  world: World,
  now: Micros,
  stores: readonly NodeId[],
  region: RegionId,
): NonNullable<StoreGroup['ability']> {
  if (holdsMajority(world, region, stores))
    return { wordings: [t('Can elect a leader, write and read'), t('Can go on')], tone: 'commit' };
  const leaders = leadersOf(world, region).filter(({ store }) => stores.includes(store));
  if (leaders.length > 0 && holds(commitQuorum, LEADER_ALONE, world.broken))
    return { wordings: [t('Goes on anyway')], tone: 'fault' };
  const isLeased = leaders.some((leader) => leaseOf(world, leader, now)?.state === 'valid');
  // Any replica may answer a stale read alone, so reads are denied only while stale reads are off.
  if (!isLeased && !world.settings['resolved-ts.enable'])
    return {
      wordings: [t('Can’t elect a leader, write or read'), t('Can only wait')],
      tone: 'fault',
    };
  // Without the setting, only a read that asks for the lease is served, so reads are neither promised nor denied.
  return isLeased && world.settings['client.lease-reads']
    ? { wordings: [t('Can only read, until the lease ends'), t('Can read for now')], tone: 'lock' }
    : { wordings: [t('Can’t elect a leader or write'), t('Can’t write')], tone: 'fault' };
}

/** The non-store nodes that have a working link to one of these stores. */
const reachableActors = (world: World, stores: readonly NodeId[]): NodeId[] =>
  Object.values(world.nodes)
    .filter(({ kind }) => kind !== 'store')
    .map(({ id }) => id)
    .filter((node) =>
      stores.some((store) => linksBetween(world, node, store).some(({ cut }) => !cut)),
    );

export const linksBetween = ({ links }: World, a: NodeId, b: NodeId): LinkState[] =>
  [links[linkKey(a, b)], links[linkKey(b, a)]].filter((link) => link !== undefined);

/**
 * Lists the network links that need a label because they are cut or have been changed. To avoid repetition, `shown`
 * returns what the picture already shows about a link: everything (`all`), its latency, or nothing (null).
 */
export function faultsOf(
  world: World,
  shown: (from: NodeId, to: NodeId) => 'all' | Micros | null,
): LinkFault[] {
  const nodes = Object.keys(world.nodes);
  return nodes.flatMap((from, i) =>
    nodes.slice(i + 1).flatMap((to): LinkFault | [] => {
      const links = linksBetween(world, from, to).filter(({ cut, changed }) => cut || changed);
      if (links.length === 0) return [];
      const drawn = shown(from, to);
      if (drawn === 'all') return [];
      const usual = newLink(world, from, to).latency;
      const words = faultWords(world, links, drawn ?? usual);
      const isWorse = links.some((link) => link.latency > usual || faultRateWords(link).length > 0);
      const tone = links.some(({ cut }) => cut) ? 'fault' : isWorse ? 'lock' : 'plain';
      return words === '' ? [] : { from, to, tone, words };
    }),
  );
}

function faultWords(world: World, links: readonly LinkState[], usual: Micros): string {
  const labels = links.map((link) => {
    const delay = link.latency === usual ? [] : [duration(link.latency)];
    return link.cut ? t('cut') : series([...delay, ...faultRateWords(link)]);
  });
  if (labels[0] === labels[1]) return labels[0] ?? '';
  return series(
    links.flatMap(({ from, to }, i) =>
      labels[i] === '' ? [] : `${nameIn(world, from)} → ${nameIn(world, to)} ${labels[i]}`,
    ),
  );
}
