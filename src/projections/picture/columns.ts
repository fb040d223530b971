// The columns of the picture: the stores, the sides or zones that they stand in, and the links that differ from the rest.

import { t } from '../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { leadersOf, leaseOf, storesOf } from '../cluster/questions.ts';
import { groupsOf, holdsMajority, mapRegions } from '../cluster/region-map.ts';
import { zoneOf } from '../cluster/zone.ts';
import { mishapWords } from '../network/link-words.ts';
import type { LinkState, NodeStatus } from '../state/cluster.ts';
import { duration, nameIn, namesIn, series } from '../state/format.ts';
import { linkKey, newLink, type World } from '../state/world.ts';
import type { StoreRemark, Tone } from './parts.ts';
import { storeRemark } from './remarks.ts';
import { replicasOn } from './rows.ts';

export interface StoreHead {
  readonly node: NodeId;
  readonly status: NodeStatus;
  readonly remark: StoreRemark | null;
  readonly replicas: number;
}

export interface StoreGroup {
  readonly stores: readonly NodeId[];
  /** Its captions, from the longest to the shortest. */
  readonly captions: readonly string[];
  /** What this side can do with the one Region that is shown, in a long and a short wording. */
  readonly ability?: { readonly wordings: readonly string[]; readonly tone: Tone };
  /** These clients and members of PD can reach this side. */
  readonly actors?: readonly NodeId[];
  /** It names the clients and PD's members on this side, unless every side has them all. */
  readonly company?: string;
  /** The latency to the previous zone, if all links between the two have the same. */
  readonly delay: Micros | null;
}

export interface LinkFault {
  readonly from: NodeId;
  readonly to: NodeId;
  /** A cut link has the tone of a fault. */
  readonly tone: Tone;
  readonly words: string;
}

export const joins = ({ from, to }: LinkFault, a: NodeId, b: NodeId): boolean =>
  (from === a && to === b) || (from === b && to === a);

export interface Columns {
  readonly heads: readonly StoreHead[];
  readonly groupedBy: 'nothing' | 'side' | 'zone';
  readonly groups: readonly StoreGroup[];
  /** What the groups show already is left out. */
  readonly faults: readonly LinkFault[];
  /** The gaps between zones then have no words of their own. */
  readonly hasDelaysOnArcs?: boolean;
}

/** With `only`, the captions of a partition's sides are about that Region. */
export function columnsOf(world: World, now: Micros, only: RegionId | null): Columns {
  const heads = storesOf(world).map((node) => ({
    node,
    status: world.nodes[node]?.status ?? 'down',
    remark: storeRemark(world, node),
    replicas: replicasOn(world, node).length,
  }));
  const sides = groupsOf(world);
  const isTorn = sides.length > 1;
  const groups = isTorn ? sides.map((side) => sideOf(world, now, side, only)) : zonesOf(world);
  const groupedBy = isTorn ? 'side' : groups.length > 1 ? 'zone' : 'nothing';
  return { heads, groupedBy, groups, faults: faultsOf(world, groups, isTorn) };
}

function sideOf(
  world: World,
  now: Micros,
  stores: readonly NodeId[],
  only: RegionId | null,
): StoreGroup {
  const regions = only === null ? mapRegions(world).map(({ id }) => id) : [only];
  const count = regions.filter((region) => holdsMajority(world, region, stores)).length;
  const size = t('{count} of {all} stores', { count: stores.length, all: storesOf(world).length });
  const some = t('a majority in {count} of {all} Regions', { count, all: regions.length });
  const can = count === 0 ? t('no majority') : regions.length === 1 ? t('a majority') : some;
  // A count of stores would read as the reason for the majority, which is counted among a Region's voters.
  const isOnAll = mapRegions(world).every(({ voters }) => voters.length === storesOf(world).length);
  const side = {
    stores,
    ...(only !== null && { ability: abilityOf(world, now, stores, only) }),
    actors: companyOf(world, stores),
    captions: isOnAll ? [`${size} · ${can}`, can, size] : [can, size],
    delay: null,
  };
  const everyone = Object.keys(world.nodes).length - storesOf(world).length;
  if (groupsOf(world).every((each) => companyOf(world, each).length === everyone)) return side;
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
  const isLeased = leadersOf(world, region).some(
    (leader) => stores.includes(leader.store) && leaseOf(world, leader, now)?.state === 'valid',
  );
  return isLeased
    ? { wordings: [t('Can only read, until the lease ends'), t('Can read for now')], tone: 'lock' }
    : { wordings: [t('Can’t elect a leader, write or read'), t('Can only wait')], tone: 'fault' };
}

/** The nodes other than stores that have an open link to one of these stores. */
const companyOf = (world: World, stores: readonly NodeId[]): NodeId[] =>
  Object.values(world.nodes)
    .filter(({ kind }) => kind !== 'store')
    .map(({ id }) => id)
    .filter((node) => stores.some((store) => ways(world, node, store).some(({ cut }) => !cut)));

/** Stores are in one place if a message between them takes no longer than this. */
const SAME_PLACE: Micros = 2000;

/** It is null unless all links between the two sets of stores have the same latency. */
function delayBetween(
  world: World,
  some: readonly NodeId[],
  others: readonly NodeId[],
): Micros | null {
  const links = some.flatMap((a) => others.flatMap((b) => ways(world, a, b)));
  const [delay = null, ...rest] = new Set(links.map(({ latency }) => latency));
  return rest.length === 0 ? delay : null;
}

/** Before any store has a label, the latencies can still tell which stores are in one place. */
function placesOf(world: World, all: readonly NodeId[]): (readonly NodeId[])[] {
  const near = all.map((a) =>
    all.filter((b) => ways(world, a, b).every(({ latency }) => latency <= SAME_PLACE)),
  );
  const places = [...new Map(near.map((stores) => [stores.join(), stores])).values()];
  const isClear = places.length < all.length && places.flat().length === all.length;
  // One fast or slow link is a fault, and says nothing about places.
  const isMapped = (a: NodeId): boolean =>
    all.every((b) => ways(world, a, b).every(({ changed }) => changed));
  return isClear && all.every(isMapped) ? places : [all];
}

export function zonesOf(world: World): StoreGroup[] {
  const all = storesOf(world);
  const zones = [...new Set(all.map((store) => zoneOf(world, store)))];
  const groups =
    zones.length === 1 && zones[0] === null
      ? placesOf(world, all)
      : zones.map((zone) => all.filter((store) => zoneOf(world, store) === zone));
  return groups.map((stores, i) => {
    const zone = zones[i] ?? null;
    const captions =
      zone === null ? [t('no zone label'), t('no label')] : [t('zone {zone}', { zone }), zone];
    return { stores, captions, delay: delayBetween(world, groups[i - 1] ?? [], stores) };
  });
}

/** The latency of a link that the zones show already. Between distant zones, the link of their first stores stands for all. */
function delayShown(
  world: World,
  groups: readonly StoreGroup[],
  ends: readonly NodeId[],
): Micros | null {
  const [a = -1, b = -1] = ends.map((end) =>
    groups.findIndex(({ stores }) => stores.includes(end)),
  );
  const some = groups[a]?.stores ?? [];
  const others = groups[b]?.stores ?? [];
  const delay = groups.length > 1 ? delayBetween(world, some, others) : null;
  if (a === b) return delay !== null && delay <= SAME_PLACE ? delay : null;
  return Math.abs(a - b) > 1 && ends[0] === some[0] && ends[1] === others[0] ? null : delay;
}

const ways = ({ links }: World, a: NodeId, b: NodeId): LinkState[] =>
  [links[linkKey(a, b)], links[linkKey(b, a)]].filter((link) => link !== undefined);

/** The link is only long: it is open, loses nothing, and takes the same time both ways. */
export const isMereDistance = (world: World, { from, to }: LinkFault): boolean =>
  delayBetween(world, [from], [to]) !== null &&
  ways(world, from, to).every((link) => !link.cut && mishapWords(link).length === 0);

function faultsOf(world: World, groups: readonly StoreGroup[], isTorn: boolean): LinkFault[] {
  const nodes = Object.keys(world.nodes);
  const sides = groups.map(({ stores }) => [...stores, ...companyOf(world, stores)]);
  return nodes.flatMap((from, i) =>
    nodes.slice(i + 1).flatMap((to): LinkFault | [] => {
      const links = ways(world, from, to).filter(({ cut, changed }) => cut || changed);
      if (links.length === 0) return [];
      if (isTorn && !sides.some((side) => side.includes(from) && side.includes(to))) return [];
      const usual = newLink(world, from, to).latency;
      const drawn = isTorn ? null : delayShown(world, groups, [from, to]);
      const words = faultWords(world, links, drawn ?? usual);
      const isWorse = links.some((link) => link.latency > usual || mishapWords(link).length > 0);
      const tone = links.some(({ cut }) => cut) ? 'fault' : isWorse ? 'lock' : 'plain';
      return words === '' ? [] : { from, to, tone, words };
    }),
  );
}

function faultWords(world: World, links: readonly LinkState[], usual: Micros): string {
  const said = links.map((link) => {
    const delay = link.latency === usual ? [] : [duration(link.latency)];
    return link.cut ? t('cut') : series([...delay, ...mishapWords(link)]);
  });
  if (said[0] === said[1]) return said[0] ?? '';
  return series(
    links.flatMap(({ from, to }, i) =>
      said[i] === '' ? [] : `${nameIn(world, from)} → ${nameIn(world, to)} ${said[i]}`,
    ),
  );
}
