// Why a store could not gather a majority of a Region's voters. A fault that left it a majority is not a reason.

import { t } from '../../language/translate.ts';
import { storeNode, type Micros } from '../../tikv/ids.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { nodeName, nodeNames } from '../state/format.ts';
import { cause, type Cause } from './cause.ts';
import { diskTroubles, FULL_DISK, silence, SLOW_DISK } from './obstacles.ts';
import { forceOrder, stageCause, type Stage } from './recovery.ts';
import { last, latest, type Asked, type Member, type Span } from '../journal/search.ts';

/** The Region as this store knew it then; as it is now, if those records are gone. */
export function regionAt(asked: Asked, { store, region }: Member, at: Micros): Region | undefined {
  const known = latest(
    (['raftstore/region-changed', 'raftstore/snapshot-installed'] as const).map((type) =>
      last(asked, type, at, ({ id, event }) => id.node === store && event.region === region),
    ),
  );
  const started = last(
    asked,
    'raftstore/peer-started',
    at,
    ({ id, event }) => id.node === store && event.region.id === region,
  );
  if (started !== null && started.n > (known?.n ?? -1)) return started.event.region;
  return known?.event.to ?? asked.world.regions[region]?.region;
}

/** The stores that a leader or candidate waited for in vain, each with what kept it. Empty if a majority was in reach. */
export function noMajority(asked: Asked, member: Member, span: Span): Cause[] {
  const { store } = member;
  const order = forceOrder(asked, member, span.to);
  if (order !== null) return noSurvivors(asked, member, order, span);
  const peers = regionAt(asked, member, span.to)?.peers ?? [];
  const troubled = peers.map((peer) => {
    const other = storeNode(peer.storeId);
    const causes = [
      ...(other === store ? [] : silence(asked, store, other, span)),
      ...diskTroubles(asked, other, span, SLOW_DISK),
    ];
    return { other, role: peer.role, causes };
  });
  // In a joint configuration both the old and the new voters must agree.
  const blocking = (['IncomingVoter', 'DemotingVoter'] as const).flatMap((side) => {
    const voters = troubled.filter(({ role }) => role === 'Voter' || role === side);
    const kept = voters.filter(({ causes }) => causes.length > 0);
    return 2 * (voters.length - kept.length) > voters.length ? [] : kept;
  });
  const kept = [...new Set(blocking)];
  const causes = kept.flatMap((each) => each.causes);
  const record = latest(causes.map((each) => each.record));
  if (record === null) return [];
  const others = kept.map(({ other }) => other).filter((other) => other !== store);
  const sentence =
    others.length === 0
      ? t('{store} had to wait for its own disk.', { store: nodeName(store) })
      : t('{store} needed a majority, and had to wait for {others}.', {
          store: nodeName(store),
          others: nodeNames(others),
        });
  return [cause(['no-majority', store, ...others], record, sentence, () => causes)];
}

/** A forced leader needs no majority, but every voter that the recovery has not given up. */
function noSurvivors(asked: Asked, member: Member, order: Stage, span: Span): Cause[] {
  const { store } = member;
  const kept = (regionAt(asked, member, span.to)?.peers ?? [])
    .filter(({ storeId }) => !order.event.failed.includes(storeId))
    .filter(({ storeId, role }) => role !== 'Learner' || storeNode(storeId) === store)
    .map(({ storeId }) => storeNode(storeId))
    .map((other) => ({
      other,
      causes: [
        ...(other === store ? [] : silence(asked, store, other, span)),
        ...diskTroubles(asked, other, span, [...SLOW_DISK, ...FULL_DISK]),
      ],
    }))
    .filter(({ causes }) => causes.length > 0);
  if (kept.length === 0) return [];
  const others = kept.map(({ other }) => other).filter((other) => other !== store);
  const sentence =
    others.length === 0
      ? t('{store} had to wait for its own disk during the unsafe recovery.', {
          store: nodeName(store),
        })
      : t(
          '{store} needed every surviving voter for the unsafe recovery, and had to wait for {others}.',
          { store: nodeName(store), others: nodeNames(others) },
        );
  return [
    cause(['no-majority', store, ...others], order, sentence, () => [
      ...kept.flatMap(({ causes }) => causes),
      stageCause(asked, order),
    ]),
  ];
}
