// Explains how a put or delete on a transactional key differs from a raw one: it needs a timestamp, the leader checks
// its key, and it can safely be sent again.

import { t } from '../../../../language/translate.ts';
import { nodeName, shown } from '../../../state/format.ts';
import { having, last, type Query } from '../../../topics/journal/search.ts';
import { isPlainTxnWrite } from '../../../topics/transactions/plain-writes.ts';
import { tsWord } from '../../../topics/transactions/txn-words.ts';
import { answer, type AnswerRoot } from '../answer/cause.ts';
import { handlingRecords, requestsOf } from '../causes/requests.ts';
import { type Delay, type TracedOp } from '../waits/delays.ts';
import { lengthOf, timeOf, within } from '../../../topics/trace/spans.ts';

/** Says why a write that waited for PD needs PD at all, and why one that got no answer was sent again. */
export function plainWriteRemarks(query: Query, traced: TracedOp): string[] {
  const { started, client, calls, delays } = traced;
  if (!isPlainTxnWrite(started.event.request)) return [];
  const isForTimestamp = ({ from, to }: Delay): boolean =>
    requestsOf(
      query,
      calls.filter((call) => call.from < to && call.to >= from),
    ).some(
      ({ event: { message } }) => message.type === 'pd-request' && message.call.type === 'tso',
    );
  const remarks: string[] = [];
  if (delays.some((delay) => delay.cost === 'pd' && isForTimestamp(delay)))
    remarks.push(t('A write needs a timestamp from PD, which orders it among the key’s versions.'));
  const writes = calls.filter(({ facts }) => facts.region !== undefined);
  if (writes.slice(0, -1).some(({ facts }) => facts.error === 'timed-out'))
    remarks.push(
      t(
        '{client} sent the write again. That is safe, because a leader that already has it recognizes its timestamp.',
        { client: nodeName(client) },
      ),
    );
  return remarks;
}

/**
 * Returns the delays that may be blamed. A write that waits for a lock must start over when the lock's owner commits,
 * so such an attempt counts as a wait for the lock.
 */
export function delaysToBlame({ started, delays }: TracedOp): readonly Delay[] {
  if (!isPlainTxnWrite(started.event.request)) return delays;
  const locks = delays.filter(({ cost }) => cost === 'lock');
  return delays.filter(
    (delay) => delay.cost !== 'conflict' || 2 * timeOf(within(locks, delay)) < lengthOf(delay),
  );
}

/** Describes what the leader did with a successful plain write, before any log entry. */
export function howWritten(query: Query, traced: TracedOp): AnswerRoot[] {
  const { op, client, ended, calls, trace } = traced;
  const begun = last(query, 'client/autocommit-begun', trace.to, having({ op }));
  const [read] = handlingRecords(query, calls.slice(-1), 'raftstore/read-served');
  if (begun === null || read === undefined || ended?.event.outcome.status !== 'ok') return [];
  const store = nodeName(read.id.node);
  const key = shown(begun.event.key);
  const isRepeat = handlingRecords(query, calls.slice(-1), 'raftstore/proposed').length === 0;
  const sentence = isRepeat
    ? t(
        '{store} found that an earlier attempt had already changed {key}, and only confirmed that.',
        { store, key },
      )
    : t(
        '{client} got timestamp {ts} from PD. {store} checked {key} for locks and newer versions, and then needed only one log entry.',
        { client: nodeName(client), ts: tsWord(query.world, begun.event.startTs), store, key },
      );
  return [answer(read, sentence)];
}
