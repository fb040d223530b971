// Verifies what “Why?” explanations claim about a replica's safe-ts, what holds it back, and which point in time a stale
// read saw. Assumes one resolved-ts round per second.

import type { WhyClaim } from '../../../projections/explanations/why/answer/claims.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { isRoutineCall } from '../../../tikv/pd/message.ts';
import type { Checks, OracleOp, GroundTruth } from './why-oracle-truth.ts';

const ROUND = 1_000_000;

export function safeTsChecks(
  claim: Extract<WhyClaim, { type: 'safe-ts' }>,
  truth: GroundTruth,
): Checks {
  const { store, region, at, safeTs, hold, n } = claim;
  const record = truth.records[n ?? -1];
  const { event, at: since = at } = record ?? {};
  const isOfReplica = (each: JournalRecord & { event: { region: number } }) =>
    each.at <= at && each.id.node === store && each.event.region === region;
  const changes = truth.all('raftstore/safe-ts-changed').filter(isOfReplica);
  const values = changes.filter((_, i) => (changes[i + 1]?.at ?? at) === at);
  const issued = truth.all('pd/tso-given').find((each) => each.event.timestamp >= safeTs)?.at ?? 0;
  const hop = truth.hopAt(n ?? -1);
  const leaders = hop?.sent.message.type === 'check-leader' ? hop.sent.message.leaders : [];
  const { ts = 0, index = 0 } = leaders.find(({ regionId }) => regionId === region)?.state ?? {};
  const hasArrived = hop?.isDelivered === true && hop.to <= at;
  const tsoResponses = (hold === 'pd' ? [...truth.hops.values()] : []).filter(
    ({ sent: { to, message }, isDelivered }) =>
      isDelivered &&
      to === record?.id.node &&
      message.type === 'pd-response' &&
      message.answer.type === 'tso' &&
      isRoutineCall(message.id),
  );
  const reasonHolds: Partial<Record<typeof hold, boolean>> = {
    ordinary: safeTs > 0 && at - issued < 2.5 * ROUND,
    link: ts > safeTs && !hasArrived,
    unapplied:
      ts > safeTs &&
      hasArrived &&
      (truth.all('raftstore/applied').findLast(isOfReplica)?.event.index ?? 0) < index,
    lock: event?.type === 'resolved-ts/resolved' && event.lock !== null && at - since < 3 * ROUND,
    pd:
      tsoResponses.filter(({ from, to }) => since < to && to <= at && to - from < ROUND / 8)
        .length <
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
    starting: truth.states.of({ store, region, at, n: null }) === 'starting',
    fresh: at - since < 2.5 * ROUND,
  };
  const isOvercome = truth.all('resolved-ts/resolved').some(
    (each) =>
      each.event.region === region &&
      each.at > since &&
      each.event.ts <= safeTs &&
      // A paused former leader may resume and finish a resolved-ts round that it began before the election.
      (hold !== 'new-leader' || issued > since || each.id.node === record?.id.node) &&
      !each.event.lock,
  );
  return {
    'it had another safe-ts': safeTs === 0 || values.some((each) => each.event.safeTs === safeTs),
    'the reason came afterward': since <= at,
    [`the reason is not ${hold}`]: reasonHolds[hold] ?? !(isOvercome && hold !== 'off'),
  };
}

/**
 * Returns bounds on how far a stale read's timestamp is ahead of the requested time, based on when PD issued the
 * neighboring timestamps.
 */
function shiftIn(
  chosen: JournalRecord | undefined,
  truth: GroundTruth,
): [least: number, most: number] {
  const event = chosen?.event.type === 'client/stale-ts-chosen' ? chosen.event : null;
  const op = truth.operations.get(event?.op ?? -1);
  const read = op?.request.type === 'read' ? op.request.read : null;
  if (!chosen || !event || !op || read?.type !== 'stale') return [0, 0];
  const given = truth.all('pd/tso-given').filter(({ n }) => n < chosen.n);
  const before = given.findLast((each) => each.event.timestamp <= event.readTs)?.at ?? 0;
  const after = given.find((each) => each.event.timestamp > event.readTs)?.at ?? Infinity;
  const wantedAt = (at: number): number => Math.max(0, at - 1000 * read.agoMs);
  return [before - wantedAt(chosen.at), after - wantedAt(op.from)];
}

export function shiftChecks(
  { chosen, node, by }: Extract<WhyClaim, { type: 'shifted' }>,
  truth: GroundTruth,
): Checks {
  const [least, most] = shiftIn(truth.records[chosen], truth);
  const changes = [
    ...truth.all('node/clock-set').filter(({ event }) => event.node === node),
    ...[...truth.all('node/killed'), ...truth.all('node/resumed')].filter(
      ({ event }) => event.node === node && node.startsWith('pd'),
    ),
    ...truth
      .all('pd/became-leader')
      .slice(1)
      .filter(({ id }) => id.node === node),
  ];
  return {
    'it was moved by another time': least <= by && by <= most,
    'nothing had changed that node’s time': changes.some(({ n }) => n < chosen),
  };
}

/**
 * Checks whether clock skew shifted a stale read by more than one resolved-ts round. A bounded read may legitimately be
 * newer, and a fault can make any read older.
 */
export function isShifted({ op, client, request, to }: OracleOp, truth: GroundTruth): boolean {
  const isSet = truth
    .all('node/clock-set')
    .some(({ at, event: { node } }) => at <= to && (node === client || node.startsWith('pd')));
  const isBound = request.type === 'read' && request.read?.type === 'stale' && request.read.isBound;
  const isDelayed = [...truth.outages.keys()].some((on) => /^(?:hold|pause|link) /.test(on));
  return (
    isSet &&
    truth
      .all('client/stale-ts-chosen')
      .filter(({ event }) => event.op === op)
      .map((chosen) => shiftIn(chosen, truth))
      .some(([least, most]) => (least > ROUND && !isBound) || (most < -ROUND && !isDelayed))
  );
}
