// Verifies what “Why?” explanations claim about a replica's safe-ts, what holds it back, and which point in time a stale
// read saw. Assumes one resolved-ts round per second.
//
// A replica serves stale reads up to its safe-ts. In each round, the leader gets a timestamp from PD, has a majority
// confirm that it leads, and resolves a timestamp. A CheckLeader message carries that timestamp to each follower, along
// with the log index that the follower must apply before using it.
//
// In a `Checks` object, each value is a condition that must be true, and its key is the message to report if it is
// false. So a key says the opposite of its condition.

import type { WhyClaim } from '../../../projections/explanations/why/answer/claims.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { isRoutineCall } from '../../../tikv/pd/message.ts';
import type { Checks, OracleOp, GroundTruth } from './why-oracle-truth.ts';

/** The time between resolved-ts rounds, in microseconds like all times here. */
const ROUND = 1_000_000;
/** A healthy follower lags by up to two rounds plus travel time, for which this allows half a round. */
const HEALTHY_LAG = 2.5 * ROUND;
/** A lock may be blamed only if the round that it limited is more recent than this. */
const LOCK_EVIDENCE_AGE = 3 * ROUND;
/** A timestamp from PD counts as prompt if it was in flight for less than this. */
const PROMPT_PD_RESPONSE = ROUND / 8;
/** A round counts as prompt if it resolves this soon after the cited record. */
const PROMPT_ROUND = ROUND / 10;
/** A CheckLeader or its response counts as prompt if it arrives within this time. */
const PROMPT_CHECK_LEADER = ROUND / 20;

/**
 * Checks the claim that a replica had `safeTs` at time `at`. The claim also names what held the safe-ts back (`hold`),
 * and cites a journal record as evidence (`n` is its index, or null).
 */
export function safeTsChecks(
  claim: Extract<WhyClaim, { type: 'safe-ts' }>,
  truth: GroundTruth,
): Checks {
  const { store, region, at, safeTs, hold: reason, n: evidenceIndex } = claim;
  const evidence = truth.records[evidenceIndex ?? -1];
  const { event, at: since = at } = evidence ?? {};
  const isOfReplica = (each: JournalRecord & { event: { region: number } }) =>
    each.at <= at && each.id.node === store && each.event.region === region;
  const changes = truth.all('raftstore/safe-ts-changed').filter(isOfReplica);
  // The safe-ts may change several times within the instant `at`. Accept any of those values, or the one before.
  const changesInEffect = changes.filter((_, i) => (changes[i + 1]?.at ?? at) === at);
  const issuedAt =
    truth.all('pd/tso-given').find((each) => each.event.timestamp >= safeTs)?.at ?? 0;
  // For `link` and `unapplied`, the evidence is the sending of a CheckLeader.
  const hop = truth.hopAt(evidenceIndex ?? -1);
  const leaders = hop?.sent.message.type === 'check-leader' ? hop.sent.message.leaders : [];
  const { ts: offeredTs = 0, index: requiredIndex = 0 } =
    leaders.find(({ regionId }) => regionId === region)?.state ?? {};
  const hasArrived = hop?.isDelivered === true && hop.to <= at;
  const tsoResponses = (reason === 'pd' ? [...truth.hops.values()] : []).filter(
    ({ sent: { to, message }, isDelivered }) =>
      isDelivered &&
      to === evidence?.id.node &&
      message.type === 'pd-response' &&
      message.answer.type === 'tso' &&
      isRoutineCall(message.id),
  );
  const reasonHolds: Partial<Record<typeof reason, boolean>> = {
    // Nothing held it back: the lag is that of a healthy replica.
    ordinary: safeTs > 0 && at - issuedAt < HEALTHY_LAG,
    // A newer timestamp was sent, but had not arrived.
    link: offeredTs > safeTs && !hasArrived,
    // A newer timestamp had arrived, but the replica had not applied the entry that it requires.
    unapplied:
      offeredTs > safeTs &&
      hasArrived &&
      (truth.all('raftstore/applied').findLast(isOfReplica)?.event.index ?? 0) < requiredIndex,
    // A transaction's lock limited a recent round.
    lock:
      event?.type === 'resolved-ts/resolved' &&
      event.lock !== null &&
      at - since < LOCK_EVIDENCE_AGE,
    // The leader got fewer than one prompt timestamp from PD per round.
    pd:
      tsoResponses.filter(
        ({ from, to }) => since < to && to <= at && to - from < PROMPT_PD_RESPONSE,
      ).length <
      (at - since) / ROUND,
    // The leader had to wait for confirmation: no round resolved promptly, or a CheckLeader message was slow or lost.
    majority:
      !truth
        .all('resolved-ts/resolved')
        .some(
          (each) =>
            each.event.region === region && each.at > since && each.at < since + PROMPT_ROUND,
        ) ||
      [...truth.hops.values()].some(
        ({ from, to, isDelivered, sent }) =>
          sent.message.type.startsWith('check-leader') &&
          from >= since &&
          (!isDelivered || to - from > PROMPT_CHECK_LEADER),
      ),
    // The replica had no data yet, or was installing a snapshot.
    snapshot: safeTs === 0,
    // The store was still starting.
    starting: truth.states.of({ store, region, at, n: null }) === 'starting',
    // The replica had not had time to catch up after an event such as a restart or a merge.
    fresh: at - since < HEALTHY_LAG,
  };
  // Whether a later round, not limited by a lock, resolved a timestamp that the replica has already reached.
  const hasAdvancedSince = truth.all('resolved-ts/resolved').some(
    (each) =>
      each.event.region === region &&
      each.at > since &&
      each.event.ts <= safeTs &&
      // A paused former leader may resume and finish a resolved-ts round that it began before the election.
      (reason !== 'new-leader' || issuedAt > since || each.id.node === evidence?.id.node) &&
      !each.event.lock,
  );
  return {
    'it had another safe-ts':
      safeTs === 0 || changesInEffect.some((each) => each.event.safeTs === safeTs),
    'the reason came afterward': since <= at,
    // Any other reason passes unless a later round got past it. `off` (resolved-ts is disabled) always passes.
    [`the reason is not ${reason}`]: reasonHolds[reason] ?? !(hasAdvancedSince && reason !== 'off'),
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

/**
 * Checks the claim that `node`'s clock shifted a stale read by `by` microseconds. `chosen` is the index of the record
 * in which the client chose the read's timestamp.
 */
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
  const wasClockSet = truth
    .all('node/clock-set')
    .some(({ at, event: { node } }) => at <= to && (node === client || node.startsWith('pd')));
  const isBound = request.type === 'read' && request.read?.type === 'stale' && request.read.isBound;
  const isDelayed = [...truth.outages.keys()].some((on) => /^(?:hold|pause|link) /.test(on));
  return (
    wasClockSet &&
    truth
      .all('client/stale-ts-chosen')
      .filter(({ event }) => event.op === op)
      .map((chosen) => shiftIn(chosen, truth))
      .some(([least, most]) => (least > ROUND && !isBound) || (most < -ROUND && !isDelayed))
  );
}
