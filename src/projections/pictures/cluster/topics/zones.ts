// Adapts the cluster picture to lessons about zones. It shows whether the first Region would survive the loss of a
// zone, and the network delay between its leader and the nearest majority.

import { rich, t } from '../../../../language/translate.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { canDecide, leaderOf } from '../../../topics/cluster/selectors.ts';
import { mapRegions } from '../../../topics/cluster/region-map.ts';
import { asFault, asSuccess, verdict, type FigureVerdict } from '../../figures/kit/figure.ts';
import { duration, nodeName, nodeNames } from '../../../state/format.ts';
import { linkKey, type World } from '../../../state/world.ts';
import { availabilityOf } from '../../../topics/status/availability.ts';
import type { CardModel } from '../cards.ts';
import { FRESH_FOR } from '../store-keys.ts';
import type { Overview } from '../stores-overview.ts';
import type { PictureTopic } from './topic.ts';
import { isMereDistance, zonesOf } from '../zone-groups.ts';

const latencyOf = ({ links }: World, from: NodeId, to: NodeId): Micros =>
  links[linkKey(from, to)]?.latency ?? 0;

/** Returns the majority closest to the leader, nearest store first. The list is empty while writes cannot commit. */
export function nearestMajority(world: World): NodeId[] {
  const [region] = mapRegions(world);
  const leader = region && leaderOf(world, region.id)?.store;
  if (region === undefined || leader === undefined) return [];
  const { working, hasMajority } = availabilityOf(world, region);
  if (!hasMajority || !working.includes(leader)) return [];
  const trip = (store: NodeId): Micros =>
    latencyOf(world, leader, store) + latencyOf(world, store, leader);
  const nearest: NodeId[] = [];
  for (const store of working.toSorted((a, b) => trip(a) - trip(b)))
    if (!canDecide(world, region.id, (node) => nearest.includes(node))) nearest.push(store);
  return nearest;
}

function zonesVerdict(world: World): FigureVerdict {
  const [region] = mapRegions(world);
  if (region === undefined) return verdict(rich('There is no Region yet.'));
  const { working, voters, hasMajority } = availabilityOf(world, region);
  const leader = leaderOf(world, region.id)?.store;
  if (!hasMajority) return asFault(rich('Without a majority, <strong>all writes stop</strong>.'));
  if (leader === undefined || !working.includes(leader))
    return verdict(rich('Writes wait for <strong>a new leader</strong>.'), 'election');
  const groups = zonesOf(world);
  const criticalZone = groups.find(
    ({ stores }) => !canDecide(world, region.id, (node) => !stores.includes(node)),
  );
  if (groups.length > 1 && criticalZone !== undefined) {
    const count = voters.filter((store) => criticalZone.stores.includes(store)).length;
    const parts = rich(
      'One zone holds {count} of {all} replicas. <strong>Losing it stops all writes.</strong>',
      { count, all: voters.length },
    );
    return asFault(parts);
  }
  const nearest = nearestMajority(world);
  const farthest = nearest.at(-1) ?? leader;
  if (farthest === leader) return asSuccess(rich('The leader alone is a majority.'));
  const there = duration(latencyOf(world, leader, farthest));
  const back = duration(latencyOf(world, farthest, leader));
  const parts = rich(
    '{stores} are the nearest majority: <strong>{there} there, a disk write, and {back} back</strong>.',
    { stores: nodeNames(nearest), there, back },
  );
  return verdict(parts, working.length < voters.length ? 'lock' : 'commit');
}

/** Adds each zone's delay from the leader to its caption. Delays between neighbors would suggest that they add up. */
function withDelaysFromLeader(world: World, usual: Overview): Overview {
  const { groupedBy, stripes } = usual;
  const leader = Object.keys(stripes).find((store) => stripes[store]?.[0] === 'leader');
  const needsLinks =
    world.geography.distances.length > 0 || usual.zoneLinks?.some(({ isCut }) => isCut);
  if (groupedBy !== 'zone' || needsLinks || leader === undefined) return usual;
  const groups = usual.groups.map((group) => {
    const { stores, captions } = group;
    const to = stores.find((store) => stripes[store]?.some(Boolean)) ?? stores[0];
    if (to === undefined || stores.includes(leader)) return group;
    const delay = duration(latencyOf(world, leader, to));
    const distance = t('{delay} from {store}', { delay, store: nodeName(leader) });
    return { ...group, captions: [...captions.map((it) => `${it} · ${distance}`), distance] };
  });
  const faults = usual.faults.filter((fault) => !isMereDistance(world, fault));
  return { ...usual, groups, faults, hasDelaysInCaptions: true };
}

/** Whether a follower's store has just restarted and the follower has caught up with the leader's applied index. */
function hasCaughtUp(world: World, now: Micros, { store, region, status }: CardModel): boolean {
  const bootedAt = world.nodes[store]?.bootedAt ?? 0;
  const isBack = status === 'follower' && bootedAt > FRESH_FOR && now < bootedAt + FRESH_FOR;
  return isBack && world.replicas[store]?.[region]?.applied === leaderOf(world, region)?.applied;
}

export const ZONES: PictureTopic = {
  name: 'zones',
  heading: () => ({
    title: t('Stores and their zones'),
    about: t('each time is for one message, one way'),
  }),
  verdict: zonesVerdict,
  overview: (world, usual) => ({
    ...withDelaysFromLeader(world, usual),
    // Hide finished moves, which would still be drawn during the steps about a write's delay.
    moves: (usual.moves ?? []).filter(({ from }) => usual.stripes[from]?.some(Boolean)),
  }),
  cards: (world, now, { ranges, cards }) => ({
    ranges,
    cards: cards.map((card) =>
      hasCaughtUp(world, now, card) ? { ...card, notes: [t('caught up'), ...card.notes] } : card,
    ),
  }),
};
