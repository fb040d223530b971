// Why an operation failed, other than by running out of time. The reason follows from the error that it ended with.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { PlainTxnError } from '../../tikv/txn/error.ts';
import { operation as operationIn } from '../cluster/questions.ts';
import { during, last, type Asked, type RecordOf } from '../journal/search.ts';
import { nodeName, shown } from '../state/format.ts';
import { txnLabel } from '../transactions/txn-words.ts';
import { cause, ofKind, type Cause } from './cause.ts';
import { cameFirst } from './conflicts.ts';
import { deathsOf, journeyOf, whyLocked, type Journey } from './delays.ts';
import { whyLost } from './recovery.ts';
import { operationOfMessage, requestOf } from './requests.ts';

type Ended = RecordOf<'client/op-ended'>;

/** Why an operation went as it did: what it waited for, why it failed, and who asked for it. */
export function operationCauses(asked: Asked, op: number): Cause[] {
  const journey = journeyOf(asked, op);
  if (journey === null) return [];
  const found = [...whyFailed(asked, journey), ...journey.causes];
  return [...found.toSorted((a, b) => a.record.n - b.record.n), ...requestOf(asked, op)];
}

/** The causes of an outcome that no amount of waiting explains. */
export function whyFailed(asked: Asked, { op, ended, causes }: Journey): Cause[] {
  const setback = operationIn(asked.world, op)?.setback;
  if (setback && 'loss' in setback) {
    const does = setback.type === 'lost-lock' ? 'lock' : 'write';
    return whyLost(asked, setback.loss, { does, key: setback.key });
  }
  if (ended?.event.outcome.status !== 'failed') return [];
  const { why } = ended.event.outcome;
  switch (why.type) {
    case 'no-transaction':
      return whyNoTransaction(asked, ended);
    case 'aborted-by-gc':
      return whyCollected(asked, why.safePoint, ended);
    case 'lock-not-free':
    case 'lock-wait-timeout':
      return ofKind(causes, 'locked').slice(-1);
    case 'txn-refused': {
      const { error } = why;
      if (error.kind === 'Deadlock') return waitsIn(asked, error, ended);
      const first = cameFirst(asked, error, ended);
      return first.length > 0 || !('startTs' in error)
        ? first
        : rolledBack(asked, error.startTs, ended);
    }
    default:
      return [];
  }
}

/** The request that moved the safe point there. */
function whyCollected(asked: Asked, safePoint: number, before: JournalRecord): Cause[] {
  const asking = last(asked, 'network/sent', before, ({ event: { message } }) => {
    const call = message.type === 'pd-request' ? message.call : null;
    return call?.type === 'advance-txn-safe-point' && call.target === safePoint;
  });
  const op = asking && operationOfMessage(asked, asking);
  return op === null ? [] : requestOf(asked, op);
}

/** A statement found no open transaction, because its client lost its memory, or the `begin` before it had failed. */
function whyNoTransaction(asked: Asked, ended: Ended): Cause[] {
  const client = ended.id.node;
  const edge = last(
    asked,
    'client/op-ended',
    ended,
    ({ id, event: { request, outcome } }) =>
      id.node === client &&
      ['begin', 'commit', 'rollback', 'move'].includes(request.type) &&
      (outcome.status !== 'failed' || outcome.why.type !== 'no-transaction'),
  );
  if (edge?.event.request.type !== 'begin') return [];
  const { op, outcome } = edge.event;
  if (outcome.status === 'ok')
    return deathsOf(asked, client, { from: edge.at, to: ended.at }).slice(0, 1);
  const sentence = t('Operation {op} had failed before it.', { op });
  return [cause('earlier-failure', edge, sentence, () => operationCauses(asked, op))];
}

type Deadlock = Extract<PlainTxnError, { kind: 'Deadlock' }>;

/** Each transaction holds the key that the one before it wants. The last is the one that was refused. */
const circleOf = ({ waitChain }: Deadlock) =>
  waitChain.map(({ txn, key }, i) => ({ txn, wanted: key, held: waitChain.at(i - 1)?.key ?? key }));

/** Who held what, as a clause. */
export function deadlockWords({ world }: Asked, error: Deadlock): string {
  const holdings = circleOf(error).map(({ txn, held }) =>
    t('{txn} held {key}', { txn: txnLabel(world, txn), key: shown(held) }),
  );
  return t('there was a deadlock: {holdings}', {
    holdings: holdings.reduce((before, next) => t('{before}; {next}', { before, next })),
  });
}

/** The waits of the other transactions, which the refused request would have closed to a circle. */
function waitsIn(asked: Asked, error: Deadlock, ended: JournalRecord): Cause[] {
  return circleOf(error)
    .slice(0, -1)
    .map(({ txn, held, wanted }) => {
      const waiting = last(
        asked,
        'txn/lock-wait-started',
        ended,
        ({ event }) => event.startTs === txn && event.key === wanted,
      );
      const sentence = t('Transaction {txn} held {key}, and was waiting for {wanted}.', {
        txn: txnLabel(asked.world, txn),
        key: shown(held),
        wanted: shown(wanted),
      });
      return cause('conflict', waiting ?? ended, sentence, () =>
        ofKind(whyLocked(asked, txn, { from: ended.at, to: ended.at }, wanted), 'action'),
      );
    });
}

/** Another client found this transaction's lock expired, and removed it. */
function rolledBack(asked: Asked, startTs: number | 'max', before: JournalRecord): Cause[] {
  const settled = during(
    asked,
    'client/lock-settled',
    { from: 0, to: before.at },
    ({ event }) => event.lockTs === startTs && ['rolled-back', 'unlocked'].includes(event.status),
  )[0];
  if (settled === undefined) return [];
  const { key, op } = settled.event;
  const sentence = t('{client} found its lock on {key} expired, and rolled it back.', {
    client: nodeName(settled.id.node),
    key: shown(key),
  });
  return [
    cause('rolled-back', settled, sentence, () => [
      ...ofKind(whyLocked(asked, startTs, { from: settled.at, to: settled.at }, key), 'held-up'),
      ...requestOf(asked, op),
    ]),
  ];
}
