// Explains what a store's CPU has recently spent its time on, and who sent that work.

import { paragraph, t } from '../../../../language/translate.ts';
import { SECOND, type NodeId, type RegionId } from '../../../../tikv/ids.ts';
import { nodeName } from '../../../state/format.ts';
import { during, having, type Query } from '../../../topics/journal/search.ts';
import { FULL } from '../../../state/bottleneck.ts';
import { measureTraffic } from '../../../topics/traffic/measure.ts';
import { answer, withClaims, type Cause } from '../answer/cause.ts';
import { explainTopic, type Explanation } from '../blame/explanation.ts';
import { sendersOfQueued, writersOf } from '../causes/queueing.ts';

const percentOf = (share: number): number => Math.round(100 * share);

/**
 * Adds a store's CPU usage over the last second, as shown in the cluster diagram, to the explanation of its role. A
 * saturated CPU becomes the main topic, unless `isPressing` says that the store has a more urgent problem.
 */
export function withProcessor(
  query: Query,
  store: NodeId,
  role: Explanation,
  isPressing: boolean,
): Explanation {
  const { busy = 0, serving = 0, copying = 0 } = measureTraffic(query.world, 1).stores[store] ?? {};
  if (percentOf(busy) === 0) return role;
  const name = nodeName(store);
  const to = query.world.traffic.current.second * SECOND;
  const second = { from: to - SECOND, to: to - 1 };
  const isOnStore = having({}, store);
  const copied = during(query, 'cpu/copied', second, isOnStore);
  const costs = new Map<RegionId, number>();
  for (const { event } of [...during(query, 'cpu/served', second, isOnStore), ...copied])
    costs.set(event.region, (costs.get(event.region) ?? 0) + event.cost);
  const region = [...costs].toSorted((a, b) => b[1] - a[1])[0]?.[0] ?? null;
  const sentence = paragraph([
    t(
      '{store} spent {serving}% of the last second serving requests, and {copying}% copying other stores’ writes.',
      { store: name, serving: percentOf(serving), copying: percentOf(busy) - percentOf(serving) },
    ),
    region === null
      ? null
      : t(
          '{count, plural, =1 {All of that was for Region {region}.} other {Of the # Regions that it worked for, Region {region} cost the most.}}',
          { count: costs.size, region },
        ),
  ]);
  const shares = withClaims(answer(null, sentence), {
    type: 'busy',
    store,
    from: second.from,
    to,
    serving,
    copying,
    region,
  });
  if (busy < FULL || isPressing) return { ...role, roots: [...role.roots, shares] };

  const because = (): readonly Cause[] => {
    const queued = during(query, 'cpu/queued', second, isOnStore);
    const { commands } = sendersOfQueued(query, queued, queued.length);
    const writers = copied.slice(-1).flatMap((each) => writersOf(query, each));
    return copying > serving ? [...writers, ...commands] : [...commands, ...writers];
  };
  const effect = t('{store}’s processor is {busy}% busy', { store: name, busy: percentOf(busy) });
  const { brief, roots, claims } = explainTopic(query, {
    question: t('Why is {store} busy?', { store: name }),
    answer: { ...shares, sentence: '', because },
    effect,
    plain: effect,
  });
  return {
    brief: { ...brief, remarks: [sentence] },
    // Don't cite the rule behind the store's role, because the role does not explain why the store is busy.
    roots: [...role.roots.map((root) => ({ ...root, decision: null })), ...roots],
    grounds: roots,
    claims: [...role.claims, ...claims],
  };
}
