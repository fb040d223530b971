// Explains why a leader's resolved-ts fell behind: a lock held it back, or a round (one attempt to advance it) failed
// or never began.

import { t } from '../../../../language/translate.ts';
import { microsOf } from '../../../../tikv/config.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../../../tikv/ids.ts';
import { isRoutineCall } from '../../../../tikv/pd/message.ts';
import type { Stall } from '../../../../tikv/resolved-ts/event.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import { maxLatency } from '../../../topics/cluster/zone.ts';
import { having, instantAt, isOf, last, latest } from '../../../topics/journal/search.ts';
import type {
  Query,
  Limit,
  ReplicaRef,
  RecordOf,
  Interval,
} from '../../../topics/journal/search.ts';
import { listedClauses, nodeName, nodeNames, shown } from '../../../state/format.ts';
import { callId, type SendRecord } from '../../../topics/journal/calls.ts';
import { txnLabel } from '../../../topics/transactions/txn-words.ts';
import { appliedAt, whyBehind } from '../causes/catching-up.ts';
import { withClaims, effectCause, withDecision, type Cause } from '../answer/cause.ts';
import { ledClaim, type HoldKind } from '../answer/claims.ts';
import { whyLocked } from '../waits/delays.ts';
import { diskWaits, EPOCH_CHANGES, regionWaits } from '../causes/disk-waits.ts';
import { lastElection, leaderLost, whyLeader } from '../causes/elections.ts';
import { messagesFor, noMajority } from '../causes/majority.ts';
import { clockFaults, diskFaults, outages, whySilent, SLOW_DISK } from '../causes/obstacles.ts';
import { pdOutages } from '../causes/pd-leadership.ts';
import { whyRecovering } from '../causes/recovery.ts';
import { whyFrozen, whySet } from '../causes/scheduling.ts';
import { withZonesAt } from '../causes/past-zones.ts';
import { changeOf, settingAt } from '../../../topics/cluster/past-settings.ts';
import { ruleStatus } from '../../../topics/rules/decisions.ts';
import { plainWriteOf } from '../../../topics/transactions/plain-writes.ts';

export const RESOLVED_TS_ENABLE = 'resolved-ts.enable';
const INTERVAL = 'resolved-ts.advance-ts-interval';
const ROUNDS = ['resolved-ts/resolved', 'resolved-ts/stalled'] as const;
type Round = RecordOf<(typeof ROUNDS)[number]>;

/** Something that held back a safe-ts. `hold` is its kind. `effect` is in the past tense, to fit earlier reads too. */
export type SafeTsBlocker = Cause & { readonly hold: HoldKind };

export const safeTsBlocker = (
  kind: HoldKind,
  record: Cause['record'],
  effect: string,
  causes: readonly Cause[] = [],
): SafeTsBlocker => ({ ...effectCause(['fact', kind], record, effect, () => causes), hold: kind });

/** The time between resolved-ts rounds, and the longest healthy round-trip time. */
export const roundTimingAt = (query: Query, at: Micros) => ({
  interval: microsOf(settingAt(query, INTERVAL, at)),
  trip: 2 * maxLatency(withZonesAt(query, at)),
});

export const leaderInfoIn = ({ event: { message } }: SendRecord, region: RegionId) =>
  message.type === 'check-leader' && message.leaders.find(({ regionId }) => regionId === region);

const lastCheck = (query: Query, { store, region }: ReplicaRef, limit: Limit) =>
  last(
    query,
    'network/sent',
    limit,
    (sent) => sent.id.node === store && !!leaderInfoIn(sent, region),
  );

export const lastRound = (query: Query, region: RegionId, at: Micros, store?: NodeId) =>
  latest(ROUNDS.map((type) => last(query, type, at, having({ region }, store))));

/**
 * Finds what kept the leader from advancing its resolved-ts. Returns null if its last attempt was on time and reached
 * PD's timestamp, or if the records are gone.
 */
export function leaderBlocker(query: Query, region: RegionId, at: Micros): SafeTsBlocker | null {
  const { interval, trip } = roundTimingAt(query, at);
  const election = lastElection(query, region, at);
  const round = lastRound(query, region, at, election?.id.node);
  const newest = latest([election, round]);
  if (newest === null) return null;
  const { node: store } = newest.id;
  const leader = nodeName(store);
  const member = { store, region };
  const isRecent = (record: Cause['record']): boolean => at - record.at <= interval + 2 * trip;
  const roundCause = newest === round && isRecent(round) ? roundBlocker(query, round) : null;
  if (roundCause !== null) return roundCause;
  const span = { from: newest.at, to: at };
  const [lost] = [
    ...(election ? leaderLost(query, election, span) : []),
    ...outages(query, store, span),
  ];
  if (lost !== undefined) {
    const effect = t('Region {region} had no working leader to resolve a timestamp', { region });
    const isLeadingAgain =
      election !== null && leaderLost(query, election, instantAt(at)).length === 0;
    const causes = isLeadingAgain || !election ? [lost] : whyLeader(query, region, at);
    return safeTsBlocker('no-leader', lost.record, effect, causes);
  }
  const lastCheckLeader = lastCheck(query, member, at - trip - 1);
  const lastActivity = latest([
    newest,
    lastCheckLeader && lastCheckLeader.at > newest.at ? lastCheckLeader : null,
    changeOf(query, RESOLVED_TS_ENABLE, at),
    changeOf(query, INTERVAL, at),
  ])!;
  if (!isRecent(lastActivity)) return pdBlocker(query, store, lastActivity, at);
  if (lastActivity === lastCheckLeader) return majorityBlocker(query, member, lastCheckLeader, at);
  if (lastActivity !== election) return null;
  const effect = t('{leader} had only just become the leader', { leader });
  const blocker = safeTsBlocker('new-leader', election, effect, whyLeader(query, region, at));
  return withClaims(blocker, ledClaim(member, election.at));
}

/** Finds a fault that slowed a round. Over slow links, rounds start on time but finish with an old timestamp. */
export function slowRound(
  query: Query,
  { region, from, to }: ReplicaRef & Interval,
): SafeTsBlocker | null {
  const round = lastRound(query, region, from) ?? lastRound(query, region, to);
  if (round === null) return null;
  const store = round.id.node;
  const blockers = [
    majorityBlocker(query, { store, region }, round, to),
    pdBlocker(query, store, round, to),
  ];
  return blockers.find((blocker) => blocker.because().length > 0) ?? null;
}

function majorityBlocker(
  query: Query,
  member: ReplicaRef,
  since: Cause['record'],
  to: Micros,
): SafeTsBlocker {
  const leader = nodeName(member.store);
  const effect = t('{leader} had to wait for a majority to confirm that it leads', { leader });
  const causes = noMajority(query, member, { from: since.at, to }, 'confirmations');
  return withClaims(safeTsBlocker('majority', since, effect, causes), ledClaim(member, since.at));
}

function pdBlocker(query: Query, store: NodeId, since: Cause['record'], to: Micros): SafeTsBlocker {
  const pd = last(query, 'pd/became-leader', to)?.id.node ?? pdNode(query.world);
  const awaited = (sent: SendRecord) => isRoutineCall(callId(sent) ?? 0);
  const wait = { from: since.at, to, awaited };
  const causes = [
    ...pdOutages(query, wait),
    ...whySilent(query, store, pd, wait),
    ...diskFaults(query, pd, wait, SLOW_DISK),
  ];
  // If no other cause is found, check the store's clock. Setting it back delays the timer, so the store never asks PD.
  const clock = causes.length === 0 ? clockFaults(query, store, wait) : [];
  const effect = t(
    '{leader} {isClock, select, true {began its round late} other {got no timestamp from PD in time}}',
    { leader: nodeName(store), isClock: clock.length > 0 },
  );
  return safeTsBlocker('pd', since, effect, [...causes, ...clock]);
}

/** Explains why a round stalled or was limited by a lock. Returns null if it reached PD's timestamp. */
export function roundBlocker(query: Query, round: Round): SafeTsBlocker | null {
  const { id, at, event } = round;
  if (event.type === 'resolved-ts/stalled') return stallBlocker(query, round, event.why);
  if (event.lock === null) return null;
  const { key, startTs, isInMemory } = event.lock;
  const txn = txnLabel(query.world, startTs);
  const plain = plainWriteOf(query.world, startTs);
  const effect = plain
    ? t('{leader} was still replicating {client}’s write of {key}', {
        leader: nodeName(id.node),
        client: nodeName(plain.client),
        key: shown(key),
      })
    : t(
        '{isInMemory, select, true {transaction {txn} had locked {key} in {leader}’s memory} other {transaction {txn} had a prewrite lock on {key}}}',
        { isInMemory, txn, key: shown(key), leader: nodeName(id.node) },
      );
  const from = last(query, 'client/txn-prewriting', round, having({ startTs }))?.at ?? at;
  const causes = whyLocked(query, startTs, { from, to: at }, key);
  return withDecision(query, safeTsBlocker('lock', round, effect, causes));
}

const STALL_RULES: Readonly<Partial<Record<Stall['type'], string>>> = {
  unconfirmed: 'resolved-ts/confirm-leader',
  merging: 'resolved-ts/freeze-source',
  'new-leader': 'resolved-ts/scan-before-resolving',
};

function stallBlocker(query: Query, round: Round, why: Stall): SafeTsBlocker {
  const { id, at, event } = round;
  const { region } = event;
  const member = { store: id.node, region };
  const leader = nodeName(id.node);
  const now = instantAt(at);
  const rule = STALL_RULES[why.type];
  const decision = rule === undefined ? null : ruleStatus(query, rule, round);
  if (why.type !== 'unconfirmed') {
    const effect = t(
      '{why, select, merging {Region {region} was being merged into another} recovering {{leader} led only by force, for an unsafe recovery} changed {the leader or the epoch changed during {leader}’s round} other {{leader}, the new leader, had not applied an entry of its term}}',
      { why: why.type, region, leader },
    );
    const causes = {
      merging: () => [...whyFrozen(query, region, round), ...regionWaits(query, region, now)],
      recovering: () => whyRecovering(query, round),
      changed: () => [],
      'new-leader': () => [...noMajority(query, member, now), ...whyLeader(query, region, at)],
    };
    const blocker = safeTsBlocker(why.type, round, effect, causes[why.type]());
    if (why.type === 'changed') return blocker;
    return withClaims({ ...blocker, decision }, ledClaim(member, at));
  }
  const from = lastCheck(query, member, round)?.at ?? at;
  const wait = { from, to: at, awaited: messagesFor(region, 'confirmations') };
  const silent = why.silent.map(storeNode);
  const dissents = why.disagreed.map((each) => dissent(query, member, storeNode(each), wait));
  const causes = silent.flatMap((store) => whySilent(query, id.node, store, wait));
  const { interval, trip } = roundTimingAt(query, at);
  const isIntervalTooShort = silent.length > 0 && causes.length === 0 && interval <= trip;
  const late = t('{stores} did not answer before the next round', { stores: nodeNames(silent) });
  const voters = listedClauses([
    ...(silent.length > 0 ? [late] : []),
    ...dissents.map(({ clause }) => clause),
  ]);
  const effect = t('no majority confirmed {leader} as the leader: {voters}', { leader, voters });
  const blocker = safeTsBlocker(why.type, round, effect, [
    ...(isIntervalTooShort ? whySet(query, at, INTERVAL) : causes),
    ...dissents.flatMap((each) => each.causes),
  ]);
  return withClaims({ ...blocker, decision }, ledClaim(member, from));
}

/**
 * Explains why a store did not confirm the leader. A CheckLeader response lists the confirmed Regions but gives no
 * reasons, so this compares the two stores' records.
 */
function dissent(query: Query, leader: ReplicaRef, store: NodeId, { from, to }: Interval) {
  const member = { ...leader, store };
  const change = latest(EPOCH_CHANGES.map((type) => last(query, type, from, isOf(leader))));
  const isEpoch = appliedAt(query, member, to) < (change?.event.index ?? 0);
  const clause = t(
    '{store} {isEpoch, select, true {had an older epoch} other {did not know that leader, term and epoch}}',
    { store: nodeName(store), isEpoch },
  );
  const behind = whyBehind(query, member, leader.store, to);
  return { clause, causes: [...diskWaits(query, member, { from, to }), ...behind] };
}
