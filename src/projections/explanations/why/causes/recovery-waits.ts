// Explains why a Region that lost its majority was unavailable: the unsafe recovery that was in progress or had failed,
// and the store that delayed it.

import { t } from '../../../../language/translate.ts';
import { storeNode, type RegionId } from '../../../../tikv/ids.ts';
import { canElect } from '../../../../tikv/raftstore/recovery.ts';
import { storesOf } from '../../../topics/cluster/selectors.ts';
import { nodeName } from '../../../state/format.ts';
import { cause, effectCause, type Cause } from '../answer/cause.ts';
import { noMajority } from './majority.ts';
import { firstStage, forceOrder, stageCause, type StageRecord } from './recovery.ts';
import { whyNoHeartbeats } from './scheduling.ts';
import { during, last, type Query, type Interval } from '../../../topics/journal/search.ts';
import { regionAt } from '../../../topics/raft/past-state.ts';

const isEnd = ({ event }: StageRecord): boolean =>
  event.stage === 'Finished' || event.stage === 'Failed';

/** Blames the newest unsafe recovery in `span` for a Region's wait, but only if the Region needed that recovery. */
export function recoveryOf(query: Query, region: RegionId, span: Interval): Cause[] {
  const first = firstStage(query, span.to);
  const stage = last(query, 'pd/recovery-stage', span.to);
  if (first === null || stage === null) return [];
  const lacksMajority = (at: number): boolean =>
    storesOf(query.world)
      .filter((store) => query.world.replicas[store]?.[region] !== undefined)
      .every((store) => {
        const known = regionAt(query, { store, region }, at);
        return known === undefined || !canElect(known, first.event.failed);
      });
  const isForced = during(query, 'pd/recovery-stage', { from: first.at, to: span.to })
    .flatMap(({ event }) => event.plans)
    .some(({ force }) => force?.includes(region));
  if (isEnd(stage) && stage.at < span.from)
    return stage.event.stage === 'Failed' && lacksMajority(span.from)
      ? [withDelays(query, region, stage)]
      : [];
  if (!isForced && !lacksMajority(first.at)) return [];
  const effect = t('Region {region} had to wait for an unsafe recovery', { region });
  const because = (): Cause[] => [withDelays(query, region, stage, span)];
  return [effectCause(['fact', 'wait', region], first, effect, because)];
}

/** Returns a stage's cause, extended with whatever delayed the stage or made it fail. */
function withDelays(query: Query, region: RegionId, stage: StageRecord, span?: Interval): Cause {
  const base = stageCause(query, stage);
  if (stage.event.stage === 'Finished') return base;
  const all = during(query, 'pd/recovery-stage', { from: 0, to: stage.at });
  const stages = all.slice(0, all.indexOf(stage) + 1);
  const lastGood = stages.findLastIndex(({ event }) => event.error === null);
  // Assume that the last stage without an error failed when the next stage started.
  const at = stages[lastGood + 1]?.at ?? span?.to ?? stage.at;
  const delays = (): Cause[] => stageDelays(query, region, stages[lastGood] ?? stage, at);
  return { ...base, because: () => [...delays(), ...base.because()] };
}

/** Finds what delayed a recovery stage: a survivor that had not reported, or a force leader waiting for voters. */
function stageDelays(query: Query, region: RegionId, stage: StageRecord, at: number): Cause[] {
  const failed = stage.event.failed.map(storeNode);
  const survivors = Object.values(query.world.pd.stores).filter(
    ({ node, state }) => !failed.includes(node) && state !== 'Tombstone',
  );
  return survivors.flatMap(({ id, node: store }) => {
    const unheard = whyNoHeartbeats(query, id, { at });
    const sentence = t('PD had to wait for the report of {store}.', { store: nodeName(store) });
    if (unheard.length > 0) return cause(['unreported', store], stage, sentence, () => unheard);
    // Also check at the start of the stage, because a force leader may have given up before the stage ended.
    const forced = stage.event.plans.find((plan) => plan.store === id)?.force ?? [];
    return [...new Set([region, ...forced])].flatMap((each) => {
      const member = { store, region: each };
      const to = [at, stage.at].find((instant) => forceOrder(query, member, instant) !== null);
      return to === undefined ? [] : noMajority(query, member, { from: to, to });
    });
  });
}
