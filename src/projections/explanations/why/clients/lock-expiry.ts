// Explains why a transaction's lock was not renewed or released before it expired.

import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { MANAGED_LOCK_TTL, MAX_TXN_TTL } from '../../../../tikv/client/limits.ts';
import { microsOf } from '../../../../tikv/config.ts';
import { isPdNode, type NodeId } from '../../../../tikv/ids.ts';
import { duration, nodeName } from '../../../state/format.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import {
  deathsIn,
  during,
  having,
  instantAt,
  last,
  next,
  type Query,
  type RecordOf,
  type Interval,
} from '../../../topics/journal/search.ts';
import { heartbeatSpans, requestedTtl } from '../../../topics/trace/heartbeat-spans.ts';
import { timeOf } from '../../../topics/trace/spans.ts';
import { txnOf } from '../../../topics/transactions/transaction.ts';
import { ofKind, effectCause, type Cause } from '../answer/cause.ts';
import { clockFaults, stopsOf, whyStopped } from '../causes/obstacles.ts';
import { groupByTime } from '../waits/costs.ts';
import { delaysIn, whyLocked, type Delay } from '../waits/delays.ts';
import { awaitedKey, longestFirst } from '../waits/path-segments.ts';

/** Heartbeats are sent every half TTL, so a much shorter delay cannot make a lock expire. */
const MIN_DELAY = microsOf(MANAGED_LOCK_TTL) / 8;

/** Explains why a transaction's primary lock had expired by the record `found`. Heartbeat problems come first. */
export function whyExpired(query: Query, startTs: number, found: JournalRecord): Cause[] {
  const heldUp = (span: Interval): Cause[] => ofKind(whyLocked(query, startTs, span), 'held-up');
  const until = { from: 0, to: found.at };
  const [locking] = during(query, 'client/txn-locking', until, having({ startTs }));
  const first = locking ?? during(query, 'client/txn-prewriting', until, having({ startTs }))[0];
  if (first === undefined) return [];
  const client = first.id.node;
  const span = { from: renewalOf(query, startTs, found)?.at ?? first.at, to: found.at };
  if (deathsIn(query, client, { ...span, from: first.at }).length > 0)
    return heldUp(instantAt(found.at));
  // Check heartbeats only for a pessimistic transaction, because a small optimistic one sends none.
  const unrenewed = locking
    ? [...lateHeartbeats(query, locking, span), ...tooOld(query, startTs, found)]
    : [];
  if (unrenewed.length > 0) return [...unrenewed, ...longPauses(query, client, span)];
  const finders = [
    () => heldUp(instantAt(found.at)),
    () => longPauses(query, client, span),
    () => fastClock(query, found, span),
    () => heldUp(span),
  ];
  // Use the first finder that returns any causes.
  return finders.reduce<Cause[]>((causes, find) => (causes.length > 0 ? causes : find()), []);
}

/** Finds when the last successful heartbeat was first sent, which is roughly when the lock's current TTL began. */
function renewalOf(query: Query, startTs: number, found: JournalRecord): JournalRecord | null {
  const extended = last(query, 'txn/ttl-extended', found, having({ startTs }));
  if (extended === null) return null;
  const since = { from: txnOf(query.world, startTs)?.begunAt ?? 0, to: extended.at };
  const isRenewal = (sent: RecordOf<'network/sent'>): boolean =>
    requestedTtl(sent, startTs) === extended.event.ttl;
  return during(query, 'network/sent', since, isRenewal)[0] ?? extended;
}

/** Returns a cause for each kind of delay that significantly held up the lock's heartbeats, longest first. */
function lateHeartbeats(
  query: Query,
  { id: { node: client }, event: { op, startTs } }: RecordOf<'client/txn-locking'>,
  span: Interval,
): Cause[] {
  const spans = heartbeatSpans(query, { client, startTs }, span);
  const delayGroups = groupByTime(delaysIn(query, op, { client, spans }), awaitedKey);
  const minTime = Math.max(MIN_DELAY, timeOf(delayGroups[0] ?? []) / 2);
  return delayGroups
    .filter((delays) => timeOf(delays) >= minTime)
    .map((delays) => {
      const [delay] = delays;
      const because = (): Cause[] =>
        longestFirst(delays)
          .slice(0, 2)
          .flatMap(({ cause }) => cause.because());
      const effect = obstacleWords(delay);
      return effectCause(['unrenewed', delay.cost], delay.cause.record, effect, because);
    });
}

function obstacleWords({ cost, facts, client: id, node }: Delay): string {
  const client = nodeName(id);
  const store = nodeName(node);
  if (isPdNode(node))
    return t('PD did not answer {client} in time for the heartbeats that renew its lock', {
      client,
    });
  if (cost === 'leader')
    return t('no leader was there to take the heartbeats that renew {client}’s lock', { client });
  // The cost `room` means that the store rejected the request, because its queue was full (`crowded`) or too long.
  if (cost === 'room' && facts.hidden === 'crowded')
    return t('{store}’s full queue refused the heartbeats that renew {client}’s lock', {
      store,
      client,
    });
  if (cost === 'room' || facts.queued !== undefined)
    return t('the heartbeats that renew {client}’s lock waited too long in {store}’s queue', {
      store,
      client,
    });
  return t('the heartbeats that renew {client}’s lock did not succeed in time', { client });
}

function longPauses(query: Query, client: NodeId, span: Interval): Cause[] {
  return stopsOf(query, client, span).flatMap((pause) => {
    const resumed = next(query, 'node/resumed', pause, having({ node: client }));
    const time = Math.min(span.to, resumed?.at ?? span.to) - Math.max(span.from, pause.at);
    return time < MIN_DELAY ? [] : whyStopped(query, pause, client);
  });
}

function tooOld({ world }: Query, startTs: number, found: JournalRecord): Cause[] {
  const limit = microsOf(MAX_TXN_TTL);
  if (found.at - (txnOf(world, startTs)?.begunAt ?? found.at) <= limit) return [];
  const effect = t('a client stops renewing its locks once its transaction is {age} old', {
    age: duration(limit),
  });
  return [effectCause('unrenewed', found, effect, () => [])];
}

function fastClock(query: Query, found: JournalRecord, span: Interval): Cause[] {
  const skews = clockFaults(query, pdNode(query.world), span);
  const effect = t('a lock’s time to live runs on PD’s clock');
  return skews.length === 0 ? [] : [effectCause('unrenewed', found, effect, () => skews)];
}
