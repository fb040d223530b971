// What distance costs the first Region: whether it survives the loss of a zone, and how far away its nearest majority is.

import { rich, t } from '../../../language/translate.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { canDecide, leaderOf } from '../../cluster/questions.ts';
import { mapRegions } from '../../cluster/region-map.ts';
import { verdict, type Verdict } from '../../figures/kit/figure.ts';
import { duration, nodeNames } from '../../state/format.ts';
import { linkKey, type World } from '../../state/world.ts';
import { availabilityOf } from '../../status/availability.ts';
import { zonesOf } from '../columns.ts';
import type { Topic } from './topic.ts';

const roundTrip = ({ links }: World, a: NodeId, b: NodeId): Micros =>
  (links[linkKey(a, b)]?.latency ?? 0) + (links[linkKey(b, a)]?.latency ?? 0);

/** The stores come in the order of their distance from the leader. There are none while writes cannot commit. */
export function nearestMajority(world: World): NodeId[] {
  const [region] = mapRegions(world);
  const leader = region && leaderOf(world, region.id)?.store;
  if (region === undefined || leader === undefined) return [];
  const { working, hasMajority } = availabilityOf(world, region);
  if (!hasMajority || !working.includes(leader)) return [];
  const trip = (store: NodeId): Micros => roundTrip(world, leader, store);
  const nearest: NodeId[] = [];
  for (const store of working.toSorted((a, b) => trip(a) - trip(b)))
    if (!canDecide(world, region.id, (at) => nearest.includes(at))) nearest.push(store);
  return nearest;
}

function zonesVerdict(world: World): Verdict {
  const [region] = mapRegions(world);
  if (region === undefined) return verdict(rich('There is no Region yet.'));
  const { working, voters, hasMajority } = availabilityOf(world, region);
  const leader = leaderOf(world, region.id)?.store;
  if (!hasMajority)
    return verdict(rich('Without a majority, <strong>all writes stop</strong>.'), 'fault');
  if (leader === undefined || !working.includes(leader))
    return verdict(rich('Writes wait for <strong>a new leader</strong>.'), 'election');
  const groups = zonesOf(world);
  const weak = groups.find(
    ({ stores }) => !canDecide(world, region.id, (at) => !stores.includes(at)),
  );
  if (groups.length > 1 && weak !== undefined)
    return verdict(
      rich(
        'One zone holds {count} of {all} replicas. <strong>Losing it stops all writes.</strong>',
        {
          count: voters.filter((store) => weak.stores.includes(store)).length,
          all: voters.length,
        },
      ),
      'fault',
    );
  const nearest = nearestMajority(world);
  return verdict(
    rich('The nearest majority is {stores}, with <strong>a round trip of {time}</strong>.', {
      stores: nodeNames(nearest),
      time: duration(roundTrip(world, leader, nearest.at(-1) ?? leader)),
    }),
    working.length < voters.length ? 'lock' : 'commit',
  );
}

export const ZONES: Topic = {
  name: 'zones',
  heading: () => ({
    title: t('Stores and their zones'),
    about: t('the wider the gap, the longer a message takes'),
  }),
  verdict: zonesVerdict,
};
