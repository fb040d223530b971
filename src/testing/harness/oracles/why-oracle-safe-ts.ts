// Confirms a replica's safe-ts, and what is said to hold it back, in a run whose rounds take a second.

import type { Claim } from '../../../projections/explanations/why/answer/claims.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { isRoutineCall } from '../../../tikv/pd/message.ts';
import type { Truth } from './why-oracle-truth.ts';
import type { Checks } from './why-oracle-waits.ts';

const ROUND = 1_000_000;

export function safeTsChecks(claim: Extract<Claim, { type: 'safe-ts' }>, truth: Truth): Checks {
  const { store, region, at, safeTs, hold, n } = claim;
  const record = truth.records[n ?? -1];
  const { event, at: since = at } = record ?? {};
  const isOurs = (each: JournalRecord & { event: { region: number } }) =>
    each.at <= at && each.id.node === store && each.event.region === region;
  const changes = truth.all('raftstore/safe-ts-changed').filter(isOurs);
  const values = changes.filter((_, i) => (changes[i + 1]?.at ?? at) === at);
  const issued = truth.all('pd/tso-given').find((each) => each.event.timestamp >= safeTs)?.at ?? 0;
  const hop = truth.hopAt(n ?? -1);
  const leaders = hop?.sent.message.type === 'check-leader' ? hop.sent.message.leaders : [];
  const { ts = 0, index = 0 } = leaders.find(({ regionId }) => regionId === region)?.state ?? {};
  const hasArrived = hop?.isDelivered === true && hop.to <= at;
  const stamps = [...truth.hops.values()].filter(
    ({ sent: { to, message }, isDelivered }) =>
      isDelivered &&
      to === record?.id.node &&
      message.type === 'pd-response' &&
      message.answer.type === 'tso' &&
      isRoutineCall(message.id),
  );
  const isSo: Partial<Record<typeof hold, boolean>> = {
    ordinary: safeTs > 0 && at - issued < 2.5 * ROUND,
    link: ts > safeTs && !hasArrived,
    unapplied:
      ts > safeTs &&
      hasArrived &&
      (truth.all('raftstore/applied').findLast(isOurs)?.event.index ?? 0) < index,
    lock: event?.type === 'resolved-ts/resolved' && event.lock !== null && at - since < 3 * ROUND,
    pd:
      stamps.filter(({ from, to }) => since < to && to <= at && to - from < ROUND / 8).length <
      (at - since) / ROUND,
    majority:
      !truth
        .all('resolved-ts/resolved')
        .some(
          (each) => each.event.region === region && each.at > since && each.at < since + ROUND / 10,
        ) ||
      [...truth.hops.values()].some(
        ({ from, to, isDelivered, sent }) =>
          sent.message.type.startsWith('check-leader') &&
          from >= since &&
          (!isDelivered || to - from > ROUND / 20),
      ),
    snapshot: safeTs === 0,
    fresh: at - since < 2.5 * ROUND,
  };
  const isOvercome = truth
    .all('resolved-ts/resolved')
    .some(
      (each) =>
        each.event.region === region &&
        each.at > since &&
        each.event.ts <= safeTs &&
        !each.event.lock,
    );
  return {
    'it had another safe-ts': safeTs === 0 || values.some((each) => each.event.safeTs === safeTs),
    'the reason came afterward': since <= at,
    [`the reason is not ${hold}`]: isSo[hold] ?? !(isOvercome && hold !== 'off'),
  };
}
