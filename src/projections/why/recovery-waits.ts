// Why a Region that has lost its majority was out of service: the unsafe recovery that was under way or had failed, and
// the store that held it up.

import { t } from '../../language/translate.ts';
import { storeNode, type RegionId } from '../../tikv/ids.ts';
import { canElect } from '../../tikv/raftstore/recovery.ts';
import { storesOf } from '../cluster/questions.ts';
import { nodeName } from '../state/format.ts';
import { cause, type Cause } from './cause.ts';
import { noMajority, regionAt } from './majority.ts';
import { forceOrder, stageCause, type Stage } from './recovery.ts';
import { unheardByPd } from './scheduling.ts';
import { during, last, type Asked, type Span } from '../journal/search.ts';

const isEnd = ({ event }: Stage): boolean => event.stage === 'Finished' || event.stage === 'Failed';

/** Empty unless the Region needed the newest recovery of this time. */
export function recoveryOf(asked: Asked, region: RegionId, span: Span): Cause[] {
  const first = last(
    asked,
    'pd/recovery-stage',
    span.to,
    ({ event }) => event.stage === 'CollectReport',
  );
  const stage = last(asked, 'pd/recovery-stage', span.to, () => true);
  if (first === null || stage === null) return [];
  const lacksMajority = (at: number): boolean =>
    storesOf(asked.world)
      .filter((store) => asked.world.replicas[store]?.[region] !== undefined)
      .every((store) => {
        const known = regionAt(asked, { store, region }, at);
        return known === undefined || !canElect(known, first.event.failed);
      });
  const isForced =
    during(asked, 'pd/recovery-stage', { from: first.at, to: span.to }, ({ event }) =>
      event.plans.some(({ force }) => force?.includes(region)),
    ).length > 0;
  if (isEnd(stage) && stage.at < span.from)
    return stage.event.stage === 'Failed' && lacksMajority(span.from)
      ? [withHoldUps(asked, region, stage)]
      : [];
  if (!isForced && !lacksMajority(first.at)) return [];
  const sentence = t(
    'Region {region} had lost its majority, and had to wait for an unsafe recovery.',
    { region },
  );
  return [
    cause(['recovery-wait', region], first, sentence, () => [
      withHoldUps(asked, region, stage, span),
    ]),
  ];
}

/** A stage, with what kept it from ending, or made it fail. */
function withHoldUps(asked: Asked, region: RegionId, stage: Stage, span?: Span): Cause {
  const own = stageCause(asked, stage);
  if (stage.event.stage === 'Finished') return own;
  const hasFailed = stage.event.error !== null;
  const working = last(
    asked,
    'pd/recovery-stage',
    stage.at,
    ({ n, event }) => n <= stage.n && event.error === null,
  );
  const [next] = during(
    asked,
    'pd/recovery-stage',
    { from: working?.at ?? 0, to: stage.at },
    ({ n }) => n > (working?.n ?? -1),
  );
  const at = hasFailed ? (next?.at ?? stage.at) : (span?.to ?? stage.at);
  return {
    ...own,
    because: () => [...holdUps(asked, region, working ?? stage, at), ...own.because()],
  };
}

/** A stage ends when every surviving store has reported, and a forced leader reports when its voters have answered. */
function holdUps(asked: Asked, region: RegionId, stage: Stage, at: number): Cause[] {
  const failed = stage.event.failed.map(storeNode);
  const survivors = Object.values(asked.world.pd.stores).filter(
    ({ node, state }) => !failed.includes(node) && state !== 'Tombstone',
  );
  return survivors.flatMap(({ id, node: store }) => {
    const unheard = unheardByPd(asked, id, { at });
    if (unheard.length > 0)
      return [
        cause(
          ['unreported', store],
          stage,
          t('PD had to wait for the report of {store}.', { store: nodeName(store) }),
          () => unheard,
        ),
      ];
    // A forced leader may have given up before the recovery did.
    const forced = stage.event.plans.find((plan) => plan.store === id)?.force ?? [];
    return [...new Set([region, ...forced])].flatMap((each) => {
      const member = { store, region: each };
      const to = [at, stage.at].find((instant) => forceOrder(asked, member, instant) !== null);
      return to === undefined ? [] : noMajority(asked, member, { from: to, to });
    });
  });
}
