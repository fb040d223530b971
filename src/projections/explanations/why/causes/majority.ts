// Explains why a store could not reach a majority of a Region's voters. A fault is not blamed if the unaffected voters
// still formed a majority.

import { t } from '../../../../language/translate.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../../../tikv/ids.ts';
import type { Peer } from '../../../../tikv/raftstore/region.ts';
import {
  during,
  instantAt,
  isOf,
  last,
  latest,
  type Query,
  type ReplicaRef,
  type Interval,
} from '../../../topics/journal/search.ts';
import { nodeName, nodeNames } from '../../../state/format.ts';
import { catchingUp, lastIndexAt } from './catching-up.ts';
import { cause, type Cause } from '../answer/cause.ts';
import {
  diskFaults,
  FULL_DISK,
  voteHolds,
  whySilent,
  SLOW_DISK,
  type MessageFilter,
  type WaitSpan,
} from './obstacles.ts';
import { unappliedSplit } from './new-region.ts';
import { whyStarting } from './starting.ts';
import { forceOrder, stageCause, type StageRecord } from './recovery.ts';
import { regionAt, stateAt } from '../../../topics/raft/past-state.ts';
import { ruleStatus } from '../../../topics/rules/decisions.ts';

/** What a store needs from a majority: the log up to an index, Raft responses, CheckLeader confirmations, or votes. */
type Need = LogPosition | 'answers' | 'confirmations' | 'votes';
type LogPosition = { readonly index: number };

/** Returns a predicate that matches the requests and responses for `need`, such as a Region's vote messages. */
export const messagesFor =
  (region: RegionId, need: Need): MessageFilter =>
  ({ event: { message } }) => {
    if (need === 'confirmations') return message.type.startsWith('check-leader');
    if (message.type !== 'raft' || message.regionId !== region || message.extra !== undefined)
      return false;
    const { msgType } = message.message;
    if (need === 'votes') return msgType.includes('Vote');
    return msgType.startsWith('MsgAppend') || (need === 'answers' && msgType.includes('Heartbeat'));
  };

/** Infers from a store's records what it was waiting for at the end of `span`. */
function needOf(query: Query, member: ReplicaRef, span: Interval): Need {
  const isMember = isOf(member);
  const before = Math.max(span.from, span.to - 1);
  if (stateAt(query, member, before).state === 'candidate') return 'votes';
  if (during(query, 'raft/read-index-confirmed', instantAt(span.to), isMember).length > 0)
    return 'answers';
  const committed = last(query, 'raft/committed', span.to, isMember);
  if (committed?.at === span.to && span.from < span.to) return { index: committed.event.index };
  const index = lastIndexAt(query, member, span.to);
  return index > (committed?.event.index ?? Infinity) ? { index } : 'answers';
}

type MajorityWait = WaitSpan & { readonly need: Need };

/**
 * Finds the faults that delayed one voter's response. If the voter acknowledged the awaited entry, faults that began
 * after the acknowledgment are ignored.
 */
function voterDelays(
  query: Query,
  member: ReplicaRef,
  peer: Peer,
  span: MajorityWait,
): DelayedVoter {
  const { store, region } = member;
  const { need } = span;
  const other = storeNode(peer.storeId);
  const isEntry = typeof need === 'object';
  const ack = isEntry ? acknowledgment(query, member, peer, { ...span, ...need }) : undefined;
  const to = ack?.at ?? span.to;
  const voter = { peer, isAwaited: to === span.to };
  if (to <= span.from && span.from < span.to) return { ...voter, causes: [] };
  const wait = { ...span, to, awaited: messagesFor(region, need) };
  const disk = need === 'confirmations' ? [] : diskFaults(query, other, wait, SLOW_DISK);
  // Ignore the leader's own disk when it waits for heartbeat responses, because it counts itself without a disk write.
  if (other === store) return { ...voter, causes: need === 'answers' ? [] : disk };
  const silent = whySilent(query, store, other, wait);
  const behind = isEntry ? catchingUp(query, member, { store: other, peer: peer.id }, wait) : [];
  const isUnready = need === 'votes' && silent.length === 0;
  const unready = isUnready ? whyUnready(query, { store: other, region }, wait) : [];
  // A wait shows which messages were held, but an instant may come before the first of them.
  const held = isUnready && span.from === span.to ? voteHolds(query, store, other, to) : [];
  return { ...voter, causes: [...behind, ...silent, ...disk, ...unready, ...held] };
}

/** Explains why a store that runs and can be reached had no replica to vote with. */
const whyUnready = (query: Query, voter: ReplicaRef, span: Interval): Cause[] =>
  stateAt(query, voter, span.to).state === 'starting'
    ? whyStarting(query, voter.store, span.to)
    : unappliedSplit(query, voter, span);

/** Finds the record in `span` where a leader learned that `peer` had the entry on disk. `peer` may be the leader. */
export function acknowledgment(
  query: Query,
  leader: ReplicaRef,
  peer: Peer,
  span: Interval & LogPosition,
) {
  const isMember = isOf(leader);
  return storeNode(peer.storeId) === leader.store
    ? during(query, 'raft/persisted', span, isMember).find(({ event }) => event.index >= span.index)
    : during(query, 'raft/progress-changed', span, isMember).find(
        ({ event }) => event.peer === peer.id && event.matched >= span.index,
      );
}

/**
 * Names the voters that a leader or candidate had to wait for, and the faults that delayed them. The result is empty if
 * a majority was reachable. Pass `need` if it is known, because the default is only inferred from the records.
 */
export function noMajority(
  query: Query,
  member: ReplicaRef,
  span: WaitSpan,
  need: Need = needOf(query, member, span),
): Cause[] {
  const { store } = member;
  const peers = regionAt(query, member, span.to)?.peers ?? [];
  const forceLeaderOrder = forceOrder(query, member, span.to);
  if (forceLeaderOrder !== null) return noSurvivors(query, member, forceLeaderOrder, span);
  const delaysFrom = (from: Micros): DelayedVoter[] =>
    peers.map((peer) => voterDelays(query, member, peer, { whole: span, ...span, from, need }));
  const delayed = delaysFrom(span.from);
  // First blame the voters that the store was still waiting for at the end of `span`. If there are too few of those to
  // block a majority, also blame slow voters that answered earlier.
  const awaited = blockingVoters(delayed, (_, voter) => voter.isAwaited);
  const blockers = awaited.length > 0 ? awaited : blockingVoters(delayed, () => true);
  // If a single fault was enough to block the majority from the start of the wait past its midpoint, blame only it.
  const late = blockers.length === 0 ? [] : delaysFrom(Math.floor((span.from + span.to) / 2));
  const blocksAlone = ({ record }: Cause): boolean =>
    record.at <= span.from && blockingVoters(late, (each) => each.record === record).length > 0;
  const all = blockers.flatMap((each) => each.causes);
  const causes = all.some(blocksAlone) ? all.filter(blocksAlone) : all;
  const record = latest(causes.map((each) => each.record));
  if (record === null) return [];
  const blamed = blockers.filter((each) => each.causes.some((one) => causes.includes(one)));
  const others = otherStores(blamed, store);
  const isOwnToo = others.length > 0 && others.length < blamed.length;
  const sentence = t(
    '{count, plural, =0 {{store} had to wait for its own disk.} one {{store} needed a majority, and {others} was slow or silent.} other {{store} needed a majority, and {others} were slow or silent.}}{isOwnToo, select, true { Its own disk was behind too.} other {}}',
    { isOwnToo, count: others.length, store: nodeName(store), others: nodeNames(others) },
  );
  const rule = typeof need === 'object' ? 'raft/commit-quorum' : MAJORITY_RULES[need];
  // Look up the rule as of the end of the wait, because `record` is the fault's record and may be much older.
  const end = latest([record, last(query, 'network/sent', span.to)]);
  const heading = t('{store} had to wait for a majority.', { store: nodeName(store) });
  const decision = rule === null ? null : ruleStatus(query, rule, end);
  const blocked = cause(['no-majority', store, ...others], record, sentence, () => causes);
  return [{ ...blocked, decision, heading }];
}

/** The rule to show for each need. `answers` has no single rule, since both reads and quorum checks need them. */
const MAJORITY_RULES = {
  votes: 'raft/vote-majority',
  confirmations: 'resolved-ts/confirm-leader',
  answers: null,
} as const;

interface DelayedVoter {
  readonly peer: Peer;
  readonly isAwaited: boolean;
  readonly causes: readonly Cause[];
}

const otherStores = (blockers: readonly { peer: Peer }[], store: NodeId): NodeId[] =>
  blockers.map(({ peer }) => storeNode(peer.storeId)).filter((other) => other !== store);

/**
 * Returns the voters affected by a fault, if the remaining voters are not a majority. In a joint configuration, the old
 * and new voter sets are checked separately.
 */
function blockingVoters(
  delayed: readonly DelayedVoter[],
  isRelevant: (cause: Cause, voter: DelayedVoter) => boolean,
): DelayedVoter[] {
  const sides = (['IncomingVoter', 'DemotingVoter'] as const).flatMap((side) => {
    const voters = delayed.filter(({ peer: { role } }) => role === 'Voter' || role === side);
    const blockers = voters.filter((voter) => voter.causes.some((each) => isRelevant(each, voter)));
    return 2 * (voters.length - blockers.length) > voters.length ? [] : blockers;
  });
  return [...new Set(sides)];
}

/**
 * Explains the wait of a leader that an unsafe recovery appointed. Instead of a majority, such a leader needs every
 * voter that is not listed as failed.
 */
function noSurvivors(
  query: Query,
  member: ReplicaRef,
  order: StageRecord,
  span: Interval,
): Cause[] {
  const { store } = member;
  const blockers = (regionAt(query, member, span.to)?.peers ?? []).flatMap((peer) => {
    const other = storeNode(peer.storeId);
    if (order.event.failed.includes(peer.storeId) || (peer.role === 'Learner' && other !== store))
      return [];
    const silent = other === store ? [] : whySilent(query, store, other, span);
    const causes = [...silent, ...diskFaults(query, other, span, [...SLOW_DISK, ...FULL_DISK])];
    return causes.length === 0 ? [] : [{ peer, causes }];
  });
  if (blockers.length === 0) return [];
  const others = otherStores(blockers, store);
  const sentence = t(
    '{count, plural, =0 {{store} had to wait for its own disk during the unsafe recovery.} other {{store} needed every surviving voter for the unsafe recovery, and had to wait for {others}.}}',
    { count: others.length, store: nodeName(store), others: nodeNames(others) },
  );
  const causes = [...blockers.flatMap((each) => each.causes), stageCause(query, order)];
  return [cause(['no-majority', store, ...others], order, sentence, () => causes)];
}

/** Says in the present tense that a store is waiting for other voters. Returns undefined for any other cause. */
export function shortfallWords({ kind, details: [store, ...others] }: Cause): string | undefined {
  if (kind !== 'no-majority' || others.length === 0) return undefined;
  return t('{store} is waiting for a majority', { store: nodeName(String(store)) });
}
