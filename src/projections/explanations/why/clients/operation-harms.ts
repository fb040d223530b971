// Checks whether an operation suffered a `Harm` (a broken guarantee), for the “Why?” explanation: a confirmed write
// that was lost, a stale value, or an invariant violation.

import { t } from '../../../../language/translate.ts';
import { sameId } from '../../../../sim/record-id.ts';
import { spaceOfRequest, type ClientRequest } from '../../../../tikv/client/request.ts';
import { nodeName, shown } from '../../../state/format.ts';
import type { TracedOp } from '../waits/delays.ts';
import { handlingRecords } from '../causes/requests.ts';
import {
  isOverturned,
  judgedHarm,
  mentions,
  overwriteOf,
  type Harm,
} from '../blame/rule-causes.ts';
import { during, having, last, type Query, type RecordOf } from '../../../topics/journal/search.ts';

type Ended = RecordOf<'client/op-ended'>;

interface OperationHarm extends Harm {
  readonly question: string | null;
}

export function harmTo(query: Query, traced: TracedOp): OperationHarm | null {
  const { ended } = traced;
  const direct =
    ended === null ? null : (lostWrite(query, traced, ended) ?? oldValue(query, traced, ended));
  if (direct !== null) return direct;
  const judged = violationFor(query, traced) ?? servedWrongly(query, traced);
  return judged && { ...judged, question: null };
}

function lostWrite(query: Query, { calls }: TracedOp, ended: Ended): OperationHarm | null {
  const { outcome, request } = ended.event;
  if (outcome.status !== 'ok' || !isPlainWrite(request)) return null;
  const proposed = handlingRecords(query, calls, 'raftstore/proposed').at(-1);
  const record = proposed === undefined ? null : overwriteOf(query, proposed);
  if (record === null) return null;
  const effect = t('{store} overwrote this confirmed write', { store: nodeName(record.id.node) });
  return { question: t('Why was this write lost?'), effect, record };
}

const isPlainWrite = ({ type }: ClientRequest): boolean =>
  ['put', 'delete', 'cas', 'batch-put', 'batch-delete', 'delete-range'].includes(type);

/** Detects a plain read that missed its key's last confirmed write, when no other write could have overwritten it. */
function oldValue(query: Query, { trace: span }: TracedOp, ended: Ended): OperationHarm | null {
  const { request, outcome } = ended.event;
  if (request.type !== 'get' || outcome.status !== 'ok' || outcome.result.type !== 'get')
    return null;
  const { key } = request;
  const mayWrite = (each: ClientRequest): boolean =>
    spaceOfRequest(each) === spaceOfRequest(request) &&
    (isPlainWrite(each) || each.type === 'commit' || each.type === 'move') &&
    (!('key' in each) || each.key === key);
  const written = last(query, 'client/op-ended', span.from, ({ event }) => mayWrite(event.request));
  const put = written?.event.request;
  if (written?.event.outcome.status !== 'ok' || put?.type !== 'put') return null;
  if (put.value === outcome.result.value) return null;
  const putAt = last(query, 'client/op-started', written, having({ op: written.event.op }))?.at;
  const succeededEarlier = (op: number): boolean =>
    last(query, 'client/op-ended', putAt ?? 0, having({ op }))?.event.outcome.status === 'ok';
  const rivals = during(
    query,
    'client/op-started',
    { from: 0, to: span.to },
    ({ event }) =>
      event.op !== written.event.op && mayWrite(event.request) && !succeededEarlier(event.op),
  );
  if (rivals.length > 0) return null;
  const client = nodeName(ended.id.node);
  return {
    question: t('Why did this read miss a write?'),
    effect: t('{client} did not see the confirmed write {key} = {value}', {
      client,
      key: shown(key),
      value: shown(put.value),
    }),
    record: ended,
  };
}

const readsOf = (query: Query, { calls }: TracedOp): RecordOf<'raftstore/read-served'>[] =>
  handlingRecords(query, calls, 'raftstore/read-served');

function violationFor(query: Query, traced: TracedOp): Harm | null {
  if (query.violations === undefined || query.violations.length === 0) return null;
  const { op, client, trace: span, ended, calls } = traced;
  const entries = handlingRecords(query, calls, 'raftstore/proposed');
  const records = [ended, ...entries, ...readsOf(query, traced)];
  const startTs = transactionOf(query, traced);
  return judgedHarm(query, (violation) => {
    const event = query.records.numbered(violation.record)?.event;
    const isOwn = event !== undefined && 'op' in event && event.op === op;
    const isMeanwhile = violation.at >= span.from;
    return (
      isOwn ||
      violation.witnesses.some((id) => records.some((each) => each && sameId(each.id, id))) ||
      entries.some(
        ({ event: { region, index } }) =>
          mentions(violation, ['region'], region) && mentions(violation, ['index'], index),
      ) ||
      (isMeanwhile && mentions(violation, ['startTs', 'readTs'], startTs ?? client))
    );
  });
}

/** Returns the start timestamp of the transaction that the operation began or ran in, or null if there is none. */
function transactionOf(
  query: Query,
  { op, client, trace: span, started }: TracedOp,
): number | null {
  const own = last(query, 'client/autocommit-begun', span.to, having({ op }));
  if (own !== null) return own.event.startTs;
  const begun = last(query, 'client/txn-begun', span.to, ({ id }) => id.node === client);
  const type = started.event.request.type;
  const isInside = /^(?:txn-|commit|lock|insert)/.test(type);
  return begun !== null && (begun.event.op === op || isInside) ? begun.event.startTs : null;
}

function servedWrongly(query: Query, traced: TracedOp): Harm | null {
  const record = readsOf(query, traced).find(isOverturned);
  if (record === undefined) return null;
  const store = nodeName(record.id.node);
  return { record, effect: t('{store} answered a read that it should have refused', { store }) };
}
