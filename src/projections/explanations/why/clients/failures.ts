// Explains why an operation failed for a reason other than a timeout, based on the error that it ended with.

import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { PlainTxnError } from '../../../../tikv/txn/error.ts';
import { operation as operationIn } from '../../../topics/cluster/questions.ts';
import { during, having, last, type Asked, type RecordOf } from '../../../topics/journal/search.ts';
import { nodeName, shown } from '../../../state/format.ts';
import { txnLabel } from '../../../topics/transactions/txn-words.ts';
import { cause, ofKind, type Cause } from '../answer/cause.ts';
import { cameFirst } from '../causes/conflicts.ts';
import { deathOf, journeyOf, whyLocked, type Journey } from '../waits/delays.ts';
import { whyLost } from '../causes/recovery.ts';
import { operationOfMessage, requestOf } from '../causes/requests.ts';
import { longestFirst } from '../waits/stretches.ts';
import { whySet } from '../causes/scheduling.ts';
import { impliedDecision, ruleAlone } from '../../../topics/rules/decisions.ts';
import { expiryOf } from '../causes/rulings.ts';
import { whyExpired } from './lock-expiry.ts';

type Ended = RecordOf<'client/op-ended'>;
type Deadlock = Extract<PlainTxnError, { kind: 'Deadlock' }>;

/** Collects the causes of an operation's outcome: what it waited for, why it failed, and who requested it. */
export function journeyCauses(asked: Asked, journey: Journey | null): Cause[] {
  if (journey === null) return [];
  const waits = longestFirst(journey.delays).map((each) => each.cause);
  const found = [...whyFailed(asked, journey), ...waits, ...journey.causes];
  return [...found.toSorted((a, b) => a.record.n - b.record.n), ...requestOf(asked, journey.op)];
}

/** Finds the causes of a bad outcome other than running out of time, such as a conflict or a lost write. */
export function whyFailed(asked: Asked, { op, ended, causes, delays }: Journey): Cause[] {
  const setback = operationIn(asked.world, op)?.setback;
  if (setback && 'loss' in setback) {
    const does = setback.type === 'lost-lock' ? 'lock' : 'write';
    return whyLost(asked, setback.loss, { does, key: setback.key });
  }
  if (ended?.event.outcome.status !== 'failed') return ended ? heldSafePoint(asked, ended) : [];
  const { why } = ended.event.outcome;
  switch (why.type) {
    case 'no-transaction':
      return whyNoTransaction(asked, ended);
    case 'stale-reads-off':
      return whySet(asked, ended, 'resolved-ts.enable');
    case 'aborted-by-gc':
      return whyCollected(asked, why.safePoint, ended);
    case 'lock-not-free':
    case 'lock-wait-timeout':
      return ofKind([...delays.map((each) => each.cause), ...causes], 'locked').slice(-1);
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

/** Finds the request that advanced the GC safe point to `safePoint`. */
function whyCollected(asked: Asked, safePoint: number, before: JournalRecord): Cause[] {
  const asking = last(asked, 'network/sent', before, ({ event: { message } }) => {
    const call = message.type === 'pd-request' ? message.call : null;
    return call?.type === 'advance-txn-safe-point' && call.target === safePoint;
  });
  return requestOf(asked, asking && operationOfMessage(asked, asking));
}

/**
 * Finds the open transaction that held back a garbage collection. PD puts the safe point just below the oldest start
 * timestamp that it knows of, so that transaction started at the safe point plus one.
 */
function heldSafePoint(asked: Asked, ended: Ended): Cause[] {
  const { request, outcome } = ended.event;
  if (request.type !== 'gc' || request.safePoint !== null) return [];
  if (outcome.status !== 'ok' || outcome.result.type !== 'gc') return [];
  const startTs = outcome.result.safePoint + 1;
  const begun = last(asked, 'client/txn-begun', ended, ({ event }) => event.startTs === startTs);
  if (begun === null) return [];
  const { name: txn, op } = begun.event;
  const sentence = t(
    '{client} had reported transaction {txn} as open, so PD kept the safe point below its start timestamp.',
    { client: nodeName(begun.id.node), txn },
  );
  const effect = t('the safe point had to stay below the start of transaction {txn}', { txn });
  const decision = ruleAlone(asked, 'txn/safe-point-behind-readers', ended);
  return [{ ...cause('held-up', begun, sentence, () => requestOf(asked, op)), effect, decision }];
}

/** Explains why a statement found no open transaction: either its client crashed, or the preceding `begin` failed. */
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
  if (outcome.status === 'ok') return deathOf(asked, client, { from: edge.at, to: ended.at });
  const sentence = t('Operation {op} had failed before it.', { op });
  return [
    cause('earlier-failure', edge, sentence, () => journeyCauses(asked, journeyOf(asked, op))),
  ];
}

/** Describes the other transactions' waits in a deadlock. The rejected request would have completed the cycle. */
function waitsIn(asked: Asked, { waitChain }: Deadlock, ended: JournalRecord): Cause[] {
  // Each transaction holds the key that the previous one is waiting for. The last one is the one that was refused.
  const circle = waitChain.map((wait, i) => ({
    wait,
    txn: txnLabel(asked.world, wait.txn),
    key: shown((waitChain.at(i - 1) ?? wait).key),
  }));
  const holdings = circle
    .map(({ txn, key }) => t('{txn} held {key}', { txn, key }))
    .reduce((before, next) => t('{before}; {next}', { before, next }));
  const effect = t('there was a deadlock: {holdings}', { holdings });
  const found = last(
    asked,
    'txn/deadlock-found',
    ended,
    ({ event }) => event.startTs === waitChain.at(-1)?.txn,
  );
  const decision = found && impliedDecision(asked, found);
  return circle.slice(0, -1).map(({ wait: { txn: startTs, key: wanted }, txn, key }) => {
    const waiting = last(asked, 'txn/lock-wait-started', ended, having({ startTs, key: wanted }));
    const sentence = t('Transaction {txn} held {key}, and was waiting for {wanted}.', {
      txn,
      key,
      wanted: shown(wanted),
    });
    const because = (): Cause[] =>
      ofKind(whyLocked(asked, startTs, { from: ended.at, to: ended.at }, wanted), 'action');
    return { ...cause('conflict', waiting ?? ended, sentence, because), effect, decision };
  });
}

/** Explains a failure in which another client found this transaction's lock expired and removed it. */
function rolledBack(asked: Asked, startTs: number | 'max', before: JournalRecord): Cause[] {
  const removal = startTs === 'max' ? null : removalOf(asked, startTs, before);
  if (removal === null) return [];
  const { record, key, op } = removal;
  const client = nodeName(removal.client);
  const sentence = t('{client} found its lock on {key} expired, and rolled it back.', {
    client,
    key: shown(key),
  });
  const expiry = expiryOf(asked, startTs, record);
  const causes = whyExpired(asked, Number(startTs), expiry?.record ?? record);
  const [obstacle] = ofKind(causes, 'unrenewed');
  const effect =
    obstacle?.effect === undefined
      ? t('{client} found this transaction’s lock expired and rolled it back', { client })
      : t('{obstacle}, so {client} found the lock expired and rolled it back', {
          obstacle: obstacle.effect,
          client,
        });
  const because = (): Cause[] => [...causes, ...requestOf(asked, op)];
  const decision = expiry?.decision ?? null;
  return [{ ...cause('rolled-back', record, sentence, because), effect, decision }];
}

/**
 * Finds the client that removed a transaction's expired lock. If the store's answer never reached that client, the
 * store's own check is the only record.
 */
function removalOf(asked: Asked, startTs: number, before: JournalRecord) {
  const ever = { from: 0, to: before.at };
  const checks = during(asked, 'client/lock-settled', ever, having({ lockTs: startTs }));
  const settled = checks.find(({ event }) => ['rolled-back', 'unlocked'].includes(event.status));
  const record = settled ?? expiryOf(asked, startTs, before)?.record ?? null;
  const met =
    settled ?? (record && last(asked, 'client/lock-met', record, having({ lockTs: startTs })));
  return record && met && { record, client: met.id.node, key: met.event.key, op: met.event.op };
}
