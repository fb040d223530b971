// Explains why a Region's leader did not resolve a current timestamp: a lock, a resolved-ts round that failed, or one
// that never began.

import { t } from '../../../../language/translate.ts';
import { microsOf } from '../../../../tikv/config.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../../../tikv/ids.ts';
import { isRoutineCall } from '../../../../tikv/pd/message.ts';
import type { Stall } from '../../../../tikv/resolved-ts/event.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import { longestWay } from '../../../topics/cluster/zone.ts';
import { having, instantAt, isOf, last, latest } from '../../../topics/journal/search.ts';
import type { Asked, Limit, Member, RecordOf, Span } from '../../../topics/journal/search.ts';
import { listed, nodeName, nodeNames, shown } from '../../../state/format.ts';
import { callId, type Sent } from '../../../topics/journal/calls.ts';
import { txnLabel } from '../../../topics/transactions/txn-words.ts';
import { appliedAt, whyBehind } from '../causes/catching-up.ts';
import { claiming, outcome, withDecision, type Cause } from '../answer/cause.ts';
import { led, type HoldKind } from '../answer/claims.ts';
import { whyLocked } from '../waits/delays.ts';
import { diskWaits, EPOCH_CHANGES, regionWaits } from '../causes/disk-waits.ts';
import { lastElection, leaderLost, leadership } from '../causes/elections.ts';
import { messagesFor, noMajority } from '../causes/majority.ts';
import { clockTroubles, diskTroubles, outages, silence, SLOW_DISK } from '../causes/obstacles.ts';
import { pdOutages } from '../causes/pd-leadership.ts';
import { whyRecovering } from '../causes/recovery.ts';
import { whyFrozen, whySet } from '../causes/scheduling.ts';
import { withZonesAt } from '../causes/past-zones.ts';
import { changeOf, settingAt } from '../../../topics/cluster/past-settings.ts';
import { ruleAlone } from '../../../topics/rules/decisions.ts';

export const ENABLE = 'resolved-ts.enable';
const INTERVAL = 'resolved-ts.advance-ts-interval';
const ROUNDS = ['resolved-ts/resolved', 'resolved-ts/stalled'] as const;
type Round = RecordOf<(typeof ROUNDS)[number]>;

/**
 * A cause that kept a replica's safe-ts from advancing. Its `effect` text is in the past tense, so that it can also
 * explain a read that happened earlier.
 */
export type Hold = Cause & { readonly hold: HoldKind };

export const held = (
  hold: HoldKind,
  record: Cause['record'],
  effect: string,
  causes: readonly Cause[] = [],
): Hold => ({ ...outcome(['fact', hold], record, effect, () => causes), hold });

/** Returns the interval at which leaders advance their resolved timestamps, and the longest healthy round-trip time. */
export const paceAt = (asked: Asked, at: Micros) => ({
  interval: microsOf(settingAt(asked, INTERVAL, at)),
  trip: 2 * longestWay(withZonesAt(asked, at)),
});

export const claimIn = ({ event: { message } }: Sent, region: RegionId) =>
  message.type === 'check-leader' && message.leaders.find(({ regionId }) => regionId === region);

const lastCheck = (asked: Asked, { store, region }: Member, limit: Limit) =>
  last(asked, 'network/sent', limit, (sent) => sent.id.node === store && !!claimIn(sent, region));

export const lastRound = (asked: Asked, region: RegionId, at: Micros, store?: NodeId) =>
  latest(ROUNDS.map((type) => last(asked, type, at, having({ region }, store))));

/**
 * Finds what kept the leader from advancing its resolved timestamp. Returns null if its last round was on time and
 * reached PD's timestamp, or if the records are gone.
 */
export function leaderHold(asked: Asked, region: RegionId, at: Micros): Hold | null {
  const { interval, trip } = paceAt(asked, at);
  const won = lastElection(asked, region, at);
  const round = lastRound(asked, region, at, won?.id.node);
  const newest = latest([won, round]);
  if (newest === null) return null;
  const { node: store } = newest.id;
  const leader = nodeName(store);
  const member = { store, region };
  const isRecent = (record: Cause['record']): boolean => at - record.at <= interval + 2 * trip;
  const own = newest === round && isRecent(round) ? roundHold(asked, round) : null;
  if (own !== null) return own;
  const span = { from: newest.at, to: at };
  const [lost] = [...(won ? leaderLost(asked, won, span) : []), ...outages(asked, store, span)];
  if (lost !== undefined) {
    const effect = t('Region {region} had no working leader to resolve a timestamp', { region });
    const isOver = won !== null && leaderLost(asked, won, instantAt(at)).length === 0;
    return held(
      'no-leader',
      lost.record,
      effect,
      isOver || !won ? [lost] : leadership(asked, region, at),
    );
  }
  const check = lastCheck(asked, member, at - trip - 1);
  const since = latest([
    newest,
    check && check.at > newest.at ? check : null,
    changeOf(asked, ENABLE, at),
    changeOf(asked, INTERVAL, at),
  ])!;
  if (!isRecent(since)) return pdHold(asked, store, since, at);
  if (since === check) return majorityHold(asked, member, check, at);
  const effect = t('{leader} had only just become the leader', { leader });
  return since === won
    ? claiming(held('new-leader', won, effect, leadership(asked, region, at)), led(member, won.at))
    : null;
}

/**
 * Finds a fault that slowed down a round, which is one attempt by the leader to advance its resolved timestamp. Over
 * slow links, rounds still start on time, but the timestamp is already old when the round finishes.
 */
export function slowRound(asked: Asked, { region, from, to }: Member & Span): Hold | null {
  const round = lastRound(asked, region, from) ?? lastRound(asked, region, to);
  if (round === null) return null;
  const store = round.id.node;
  const holds = [
    majorityHold(asked, { store, region }, round, to),
    pdHold(asked, store, round, to),
  ];
  return holds.find((hold) => hold.because().length > 0) ?? null;
}

function majorityHold(asked: Asked, member: Member, since: Cause['record'], to: Micros): Hold {
  const leader = nodeName(member.store);
  const effect = t('{leader} had to wait for a majority to confirm that it leads', { leader });
  const causes = noMajority(asked, member, { from: since.at, to }, 'confirmations');
  return claiming(held('majority', since, effect, causes), led(member, since.at));
}

function pdHold(asked: Asked, store: NodeId, since: Cause['record'], to: Micros): Hold {
  const pd = last(asked, 'pd/became-leader', to)?.id.node ?? pdNode(asked.world);
  const wait = { from: since.at, to, awaited: (sent: Sent) => isRoutineCall(callId(sent) ?? 0) };
  const causes = [
    ...pdOutages(asked, wait),
    ...silence(asked, store, pd, wait),
    ...diskTroubles(asked, pd, wait, SLOW_DISK),
  ];
  // A clock that is set back delays the round's timer, so PD is not even asked.
  const clock = causes.length === 0 ? clockTroubles(asked, store, wait) : [];
  const effect = t(
    '{leader} {isClock, select, true {began its round late} other {got no timestamp from PD in time}}',
    { leader: nodeName(store), isClock: clock.length > 0 },
  );
  return held('pd', since, effect, [...causes, ...clock]);
}

/**
 * Explains why this attempt to advance the resolved timestamp stalled or was limited by a lock. Returns null if the
 * attempt reached the timestamp from PD.
 */
export function roundHold(asked: Asked, round: Round): Hold | null {
  const { id, at, event } = round;
  if (event.type === 'resolved-ts/stalled') return stallHold(asked, round, event.why);
  if (event.lock === null) return null;
  const { key, startTs, isInMemory } = event.lock;
  const txn = txnLabel(asked.world, startTs);
  const effect = t(
    '{isInMemory, select, true {transaction {txn} had locked {key} in {leader}’s memory} other {transaction {txn} had a prewrite lock on {key}}}',
    { isInMemory, txn, key: shown(key), leader: nodeName(id.node) },
  );
  const from = last(asked, 'client/txn-prewriting', round, having({ startTs }))?.at ?? at;
  return withDecision(
    asked,
    held('lock', round, effect, whyLocked(asked, startTs, { from, to: at }, key)),
  );
}

const STALL_RULES: Readonly<Partial<Record<Stall['type'], string>>> = {
  unconfirmed: 'resolved-ts/confirm-leader',
  merging: 'resolved-ts/freeze-source',
  'new-leader': 'resolved-ts/scan-before-resolving',
};

function stallHold(asked: Asked, round: Round, why: Stall): Hold {
  const { id, at, event } = round;
  const { region } = event;
  const member = { store: id.node, region };
  const leader = nodeName(id.node);
  const now = instantAt(at);
  const rule = STALL_RULES[why.type];
  const decision = rule === undefined ? null : ruleAlone(asked, rule, round);
  if (why.type !== 'unconfirmed') {
    const effect = t(
      '{why, select, merging {Region {region} was being merged into another} recovering {{leader} led only by force, for an unsafe recovery} changed {the leader or the epoch changed during {leader}’s round} other {{leader}, the new leader, had not applied an entry of its term}}',
      { why: why.type, region, leader },
    );
    const causes = {
      merging: () => [...whyFrozen(asked, region, round), ...regionWaits(asked, region, now)],
      recovering: () => whyRecovering(asked, round),
      changed: () => [],
      'new-leader': () => [...noMajority(asked, member, now), ...leadership(asked, region, at)],
    };
    const hold = held(why.type, round, effect, causes[why.type]());
    return why.type === 'changed' ? hold : claiming({ ...hold, decision }, led(member, at));
  }
  const from = lastCheck(asked, member, round)?.at ?? at;
  const wait = { from, to: at, awaited: messagesFor(region, 'confirmations') };
  const silent = why.silent.map(storeNode);
  const dissents = why.disagreed.map((each) => dissent(asked, member, storeNode(each), wait));
  const causes = silent.flatMap((store) => silence(asked, id.node, store, wait));
  const { interval, trip } = paceAt(asked, at);
  const isHasty = silent.length > 0 && causes.length === 0 && interval <= trip;
  const late = t('{stores} did not answer before the next round', { stores: nodeNames(silent) });
  const voters = listed([
    ...(silent.length > 0 ? [late] : []),
    ...dissents.map(({ clause }) => clause),
  ]);
  const effect = t('no majority confirmed {leader} as the leader: {voters}', { leader, voters });
  const hold = held(why.type, round, effect, [
    ...(isHasty ? whySet(asked, at, INTERVAL) : causes),
    ...dissents.flatMap((each) => each.causes),
  ]);
  return claiming({ ...hold, decision }, led(member, from));
}

/**
 * Explains why a store did not confirm the leader. A CheckLeader response lists the confirmed Regions and gives no
 * reasons, so this compares the two stores' records.
 */
function dissent(asked: Asked, leader: Member, store: NodeId, { from, to }: Span) {
  const member = { ...leader, store };
  const change = latest(EPOCH_CHANGES.map((type) => last(asked, type, from, isOf(leader))));
  const isEpoch = appliedAt(asked, member, to) < (change?.event.index ?? 0);
  const clause = t(
    '{store} {isEpoch, select, true {had an older epoch} other {did not know that leader, term and epoch}}',
    { store: nodeName(store), isEpoch },
  );
  const behind = whyBehind(asked, member, leader.store, to);
  return { clause, causes: [...diskWaits(asked, member, { from, to }), ...behind] };
}
