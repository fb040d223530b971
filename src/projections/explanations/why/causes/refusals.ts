// Explains why a store rejected a call, based on its state at that moment and the error that it returned.

import { t } from '../../../../language/translate.ts';
import { storeNode } from '../../../../tikv/ids.ts';
import { regionHolds } from '../../../../tikv/raftstore/region.ts';
import { callErrorWords } from '../../../topics/clients/failure-words.ts';
import { regionErrorWords } from '../../../topics/clients/region-error-words.ts';
import {
  having,
  instantAt,
  last,
  type Query,
  type ReplicaRef,
  type RecordOf,
} from '../../../topics/journal/search.ts';
import { counted, nodeName } from '../../../state/format.ts';
import type { TraceSpan } from '../../../topics/trace/trace.ts';
import { cause, withClaims, withDecision, type Cause } from '../answer/cause.ts';
import { fullQueue, latchQueue, whyDropped } from './queueing.ts';
import { regionWaits } from './disk-waits.ts';
import { lastElection, whyLeaderless } from './elections.ts';
import { noMajority } from './majority.ts';
import { whyChanged } from './scheduling.ts';
import { cuts, diskFaults, FULL_DISK } from './obstacles.ts';
import { whyRecovering } from './recovery.ts';
import { handlingRecords, requestsOf } from './requests.ts';
import { staleRoute } from './routes.ts';
import { isLeading } from '../../../topics/cluster/replica-state.ts';
import { wasClaim } from '../answer/claims.ts';
import { transferAt } from './transfers.ts';
import { whyStarting } from './starting.ts';
import { whyBehind } from './catching-up.ts';
import { refusalFacts, type RefusalFacts } from '../../../topics/trace/refusal-facts.ts';
import { ruleStatus } from '../../../topics/rules/decisions.ts';
import { callSent, deliveryOf, type SendRecord } from '../../../topics/journal/calls.ts';

type RefusalRecord = RecordOf<'raftstore/request-refused'>;

const requestFor = (query: Query, refused: RefusalRecord): SendRecord | null =>
  callSent(query, refused.event.client, refused.event.request, refused);

const factsOf = (query: Query, refused: RefusalRecord): RefusalFacts =>
  refusalFacts(query, refused, requestFor(query, refused));

function isReplicaRead(query: Query, refused: RefusalRecord): boolean {
  const message = requestFor(query, refused)?.event.message;
  return message !== undefined && 'context' in message && message.context.read === 'replica';
}

/** Explains the rejections of these calls, with one cause for each combination of store and reason. */
export function refusalCauses(query: Query, calls: readonly TraceSpan[]): Cause[] {
  const all = handlingRecords(query, calls, 'raftstore/request-refused');
  const keys = all.map(
    (each) => `${each.id.node} ${factsOf(query, each).hidden ?? each.event.error.type}`,
  );
  return [...new Set(keys)].map((key) => {
    const alike = all.filter((_, i) => keys[i] === key);
    return refusalCause(query, alike);
  });
}

/**
 * Explains the last Region lookup among these calls, in one special case: a store that was still starting answered
 * RegionNotFound, so the client dropped the Region from its cache. Otherwise the result is empty.
 */
export function lostRoute(query: Query, calls: readonly TraceSpan[]): Cause[] {
  const lookup = requestsOf(query, calls)
    .flatMap((sent) => {
      const { message } = sent.event;
      const call = message.type === 'pd-request' ? message.call : null;
      return call?.type === 'get-region' ? { sent, key: call.key } : [];
    })
    .at(-1);
  if (lookup === undefined) return [];
  const { sent, key } = lookup;
  const client = sent.id.node;
  const cached = last(
    query,
    'client/region-cached',
    sent,
    ({ id, event }) => id.node === client && regionHolds(event.region, key),
  );
  if (cached === null) return [];
  const region = cached.event.region.id;
  const dropped = last(
    query,
    'client/region-invalidated',
    sent,
    having({ regionId: region }, client),
  );
  if (dropped?.event.reason !== 'RegionNotFound' || dropped.n < cached.n) return [];
  const refused = last(
    query,
    'raftstore/request-refused',
    dropped,
    ({ event }) =>
      event.client === client && event.region === region && event.error.type === 'RegionNotFound',
  );
  const facts = refused && factsOf(query, refused);
  if (facts?.hidden !== 'starting') return [];
  const sentence = t(
    '{client} dropped Region {region} from its cache, because {store} was still starting and answered RegionNotFound.',
    { client: nodeName(client), region, store: nodeName(facts.was.store) },
  );
  return [withClaims(cause('fact', dropped, sentence), wasClaim(facts.was))];
}

/**
 * Words the reason for a rejection. `hidden` is the store's real reason, if the error does not reveal it: for example,
 * `lagging` (its Region info was older than the client's) or `unready` (it led, but could not accept another entry).
 */
function reasonWords(query: Query, refused: RefusalRecord, hidden: RefusalFacts['hidden']): string {
  const { error } = refused.event;
  if (hidden === 'lagging') return t('it had not caught up with a change of the Region');
  if (hidden === 'crowded') return t('its queue was full (ServerIsBusy)');
  if (hidden === 'expired')
    return t('its queue was too long to serve the request before its deadline (ServerIsBusy)');
  if (hidden === 'latched')
    return t('the request had waited for its key’s latch until its deadline (ServerIsBusy)');
  if (hidden !== null)
    return t(
      '{hidden, select, transferring {it was transferring its leadership} starting {it was still starting} other {it led, but could not take another entry}}',
      { hidden },
    );
  if (error.type === 'DataIsNotReady' || error.type === 'ServerIsBusy')
    return regionErrorWords(error);
  if (error.type === 'RegionNotFound') return t('it had no replica of the Region');
  if (error.type !== 'NotLeader') return callErrorWords({ type: 'refused', error: error.type });
  return isReplicaRead(query, refused) ? t('it knew no leader to ask') : t('it was not the leader');
}

/** Combines one store's rejections of the same kind into a single cause. `refusals` must not be empty. */
export function refusalCause(query: Query, refusals: readonly RefusalRecord[]): Cause {
  const first = refusals[0]!;
  const final = refusals.at(-1)!;
  const { error, region } = first.event;
  const store = first.id.node;
  const member = { store, region };
  const { was: past, hidden } = factsOf(query, first);
  const { state } = past;
  const reason = reasonWords(query, first, hidden);
  const sentence = t(
    '{store} rejected the request{count, plural, =1 {} =2 { twice} other { {number} times}}: {reason}.',
    { store: nodeName(store), count: refusals.length, number: counted(refusals.length), reason },
  );
  const because = (): Cause[] => {
    const instant = instantAt(final.at);
    const sent = requestFor(query, first);

    if (hidden === 'crowded') return fullQueue(query, first);
    if (hidden === 'expired') return whyDropped(query, first);
    if (hidden === 'starting') return whyStarting(query, store, final.at);
    if (hidden === 'transferring') return transferAt(query, member, final);
    if (hidden === 'unready') return noMajority(query, member, instant);
    const leader = lastElection(query, region, final)?.id.node ?? null;
    const behind = (): Cause[] => whyBehind(query, member, leader, final.at);
    if (hidden === 'lagging') return behind();
    switch (error.type) {
      case 'DiskFull':
        return error.storeIds.flatMap((id) => diskFaults(query, storeNode(id), instant, FULL_DISK));
      case 'EpochNotMatch':
      case 'KeyNotInRegion':
      case 'RegionNotFound':
      case 'MismatchPeerId':
        return [...whyChanged(query, region, first), ...staleRoute(query, region, final)];
      case 'ProposalInMergingMode':
        return [
          ...whyChanged(query, region, first),
          ...regionWaits(query, region, { from: first.at, to: final.at }),
        ];
      case 'RecoveryInProgress':
        return [...noMajority(query, member, instant), ...whyRecovering(query, final)];
      case 'NotLeader':
      case 'StaleCommand':
        return [
          ...(isLeading(state) ? noMajority(query, member, instant) : []),
          ...[first, final].flatMap((each) => whyNotLeader(query, member, each)),
        ];
      case 'ServerIsBusy':
      case 'ReadIndexNotReady':
      case 'RegionNotInitialized':
        if (!isLeading(state)) return behind();
        return [
          ...noMajority(query, member, instant),
          ...regionWaits(query, region, instant),
          ...latchQueue(
            query,
            sent,
            hidden === 'latched' && sent ? deliveryOf(query, sent, first.at) : first,
          ),
        ];
      default:
        return [];
    }
  };
  const refused = cause(['refused', refusals.length], first, sentence, because);
  return withClaims(
    hidden === 'expired' || hidden === 'latched'
      ? { ...refused, decision: ruleStatus(query, 'raftstore/deadline-exceeded', first) }
      : withDecision(query, refused),
    wasClaim(past),
  );
}

function whyNotLeader(
  query: Query,
  { store, region }: ReplicaRef,
  refused: RefusalRecord,
): Cause[] {
  const { at } = refused;
  const won = lastElection(query, region, at);
  const leader = won?.id.node ?? store;
  // A store that is cut off from the leader cannot redirect the client to it, so the cut is also a cause.
  const cut = leader === store ? [] : cuts(query, { from: leader, to: store }, instantAt(at));
  // A follower can serve a replica read if it can reach the leader, so blame only the cut link, not the election.
  if (cut.length > 0 && isReplicaRead(query, refused)) return cut;
  return [...whyLeaderless(query, region, at), ...cut];
}
