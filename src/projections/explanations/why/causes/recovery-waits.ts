// Explains why a Region that lost its majority was unavailable: the unsafe recovery that was in progress or had failed,
// and the store that delayed it.

import { t } from '../../../../language/translate.ts';
import { storeNode, type RegionId } from '../../../../tikv/ids.ts';
import { canElect } from '../../../../tikv/raftstore/recovery.ts';
import { storesOf } from '../../../topics/cluster/questions.ts';
import { nodeName } from '../../../state/format.ts';
import { cause, outcome, type Cause } from '../answer/cause.ts';
import { noMajority } from './majority.ts';
import { firstStage, forceOrder, stageCause, type Stage } from './recovery.ts';
import { unheardByPd } from './scheduling.ts';
import { during, last, type Asked, type Span } from '../../../topics/journal/search.ts';
import { regionAt } from '../../../topics/raft/past-state.ts';

const isEnd = ({ event }: Stage): boolean => event.stage === 'Finished' || event.stage === 'Failed';

/** Returns no causes unless the Region needed the newest recovery in `span`. */
export function recoveryOf(asked: Asked, region: RegionId, span: Span): Cause[] {
  const first = firstStage(asked, span.to);
  const stage = last(asked, 'pd/recovery-stage', span.to);
  if (first === null || stage === null) return [];
  const lacksMajority = (at: number): boolean =>
    storesOf(asked.world)
      .filter((store) => asked.world.replicas[store]?.[region] !== undefined)
      .every((store) => {
        const known = regionAt(asked, { store, region }, at);
        return known === undefined || !canElect(known, first.event.failed);
      });
  const isForced = during(asked, 'pd/recovery-stage', { from: first.at, to: span.to })
    .flatMap(({ event }) => event.plans)
    .some(({ force }) => force?.includes(region));
  if (isEnd(stage) && stage.at < span.from)
    return stage.event.stage === 'Failed' && lacksMajority(span.from)
      ? [withHoldUps(asked, region, stage)]
      : [];
  if (!isForced && !lacksMajority(first.at)) return [];
  const effect = t('Region {region} had to wait for an unsafe recovery', { region });
  const because = (): Cause[] => [withHoldUps(asked, region, stage, span)];
  return [outcome(['fact', 'wait', region], first, effect, because)];
}

/** Returns a stage's cause, extended with whatever delayed the stage or made it fail. */
function withHoldUps(asked: Asked, region: RegionId, stage: Stage, span?: Span): Cause {
  const own = stageCause(asked, stage);
  if (stage.event.stage === 'Finished') return own;
  const all = during(asked, 'pd/recovery-stage', { from: 0, to: stage.at });
  const stages = all.slice(0, all.indexOf(stage) + 1);
  const sound = stages.findLastIndex(({ event }) => event.error === null);
  // A stage that failed did so when the next one began.
  const at = stages[sound + 1]?.at ?? span?.to ?? stage.at;
  const because = (): Cause[] => holdUps(asked, region, stages[sound] ?? stage, at);
  return { ...own, because: () => [...because(), ...own.because()] };
}

/** A stage ends when every surviving store has reported, and a forced leader reports when its voters have answered. */
function holdUps(asked: Asked, region: RegionId, stage: Stage, at: number): Cause[] {
  const failed = stage.event.failed.map(storeNode);
  const survivors = Object.values(asked.world.pd.stores).filter(
    ({ node, state }) => !failed.includes(node) && state !== 'Tombstone',
  );
  return survivors.flatMap(({ id, node: store }) => {
    const unheard = unheardByPd(asked, id, { at });
    const sentence = t('PD had to wait for the report of {store}.', { store: nodeName(store) });
    if (unheard.length > 0) return cause(['unreported', store], stage, sentence, () => unheard);
    // A forced leader may have given up before the recovery did.
    const forced = stage.event.plans.find((plan) => plan.store === id)?.force ?? [];
    return [...new Set([region, ...forced])].flatMap((each) => {
      const member = { store, region: each };
      const to = [at, stage.at].find((instant) => forceOrder(asked, member, instant) !== null);
      return to === undefined ? [] : noMajority(asked, member, { from: to, to });
    });
  });
}
