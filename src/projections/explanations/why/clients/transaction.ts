// Explains a transaction's current state, and where its time went.

import { paragraph, t } from '../../../../language/translate.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { latest, newest, type Query } from '../../../topics/journal/search.ts';
import { nodeName } from '../../../state/format.ts';
import type { TrackedTxn } from '../../../state/mvcc.ts';
import { heldLocks, lockedKeys } from '../../../topics/transactions/transaction.ts';
import { keysWord, nameWord } from '../../../topics/transactions/txn-words.ts';
import { answer, ofKind, type AnswerRoot } from '../answer/cause.ts';
import { deathOf, tracedTxnOf, type TracedOp } from '../waits/delays.ts';
import { explainTopic, type Explanation } from '../blame/explanation.ts';
import { operationCauses } from './failures.ts';
import { whyTracedOp, whyOperation, whyTook } from './operation.ts';
import { setbackOf, withSetback } from './setbacks.ts';
import { reasonSentence } from '../answer/summary.ts';
import { mentions } from '../blame/rule-causes.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { expiryOf, isBlockedWrite, obstaclesTo, decisionAnswer } from '../causes/rule-decisions.ts';
import { operation } from '../../../topics/cluster/selectors.ts';
import { readReason, readSentence } from '../../../topics/clients/read-details-words.ts';

export const transactionNamed = ({ world }: Query, name: string): TrackedTxn | undefined =>
  world.transactions.list.findLast((each) => each.name === name);

export function whyTransaction(query: Query, name: string): Explanation {
  const txn = transactionNamed(query, name);
  // Check first for a transaction that is still waiting for its start timestamp, because until then `txn` may be an
  // older transaction with the same name.
  const beginning = Object.values(query.world.clients)
    .flatMap(({ open }) => open.slice(0, 1))
    .find(
      ({ request, abandoned }) =>
        !abandoned &&
        (request.type === 'begin' || (request.type === 'move' && txn === undefined)) &&
        request.name === name,
    );
  if (beginning !== undefined) return whyOperation(query, beginning.op);
  if (txn === undefined)
    return explainTopic(query, {
      question: t('What became of transaction {txn}?', { txn: nameWord(name) }),
      answer: answer(null, t('There is no transaction {txn}.', { txn: nameWord(name) })),
    });
  const usual = whyLatest(query, txn);
  const setback = setbackOf(query, txn);
  if (setback?.isDecisive !== true) return withSetback(usual, setback);
  const { brief, roots, grounds = roots, claims } = setback.explanation;
  const isBusy = query.world.clients[txn.client]?.open[0]?.txnTs === txn.startTs;
  const running = isBusy && usual.brief.reason.root.kind !== 'none' ? [usual] : [];
  const remarks = [...brief.remarks, ...running.map((each) => reasonSentence(each.brief.reason))];
  return {
    brief: { ...brief, remarks },
    roots: [answer(null, stateWords(query, txn, null)), ...roots],
    grounds,
    claims: [...claims, ...running.flatMap((each) => each.claims)],
  };
}

/** Explains a transaction by its latest request, or else by where its time went. */
function whyLatest(query: Query, txn: TrackedTxn): Explanation {
  const traces = txn.phase === 'abandoned' ? null : tracedTxnOf(query, txn.startTs);
  if (traces === null) return whyInactive(query, txn);
  // `whole` traces the entire transaction, and `step` its running request or, if none is running, its last one.
  const { whole, step } = traces;
  const { request } = step.started.event;
  const ended = newest(query, 'client/txn-ended', ({ event }) => event.startTs === txn.startTs);
  // Ignore commits made after this transaction ended. They belong to a bank transfer's retry, a new transaction.
  const root = answer(ended, stateWords(query, txn, step), () =>
    operationCauses(query, whole).filter(
      ({ kind, record }) => kind !== 'committed' || record.n < (ended?.n ?? Infinity),
    ),
  );
  const roots = [root, ...decisionsOn(query, txn, step)];
  if (request.type === 'move') return { ...whyTracedOp(query, step), roots };
  // If the latest request failed or is still delayed, explain that request instead of the whole transaction.
  const status = step.ended?.event.outcome.status;
  if (status === 'ok' && ended === null)
    return { ...whyInactive(query, txn), roots: [...roots, ...lastRead(query, txn)] };
  const stepExplanation = whyTracedOp(query, step);
  const hasFailedOrStalled = status === undefined ? step.delays.length > 0 : status !== 'ok';
  const hasOutsideCause =
    step.delays.length === 0 &&
    !['none', 'setting'].includes(stepExplanation.brief.reason.root.kind);
  if (!hasFailedOrStalled && !hasOutsideCause) return { ...whyTook(query, whole), roots };
  const scope = t(
    'This is about {client}’s request to {operation}, and not about the whole transaction.',
    { client: nodeName(txn.client), operation: requestWords(request) },
  );
  const remarks = [...stepExplanation.brief.remarks, ...(txn.phase === 'failed' ? [] : [scope])];
  return { ...stepExplanation, brief: { ...stepExplanation.brief, remarks }, roots };
}

/** Explains a transaction with no request to examine, because its client is dead or idle or its records are gone. */
function whyInactive(query: Query, txn: TrackedTxn): Explanation {
  const { name, phase, startTs, begunAt } = txn;
  const client = nodeName(txn.client);
  const life = { from: begunAt, to: query.world.at };
  const causes = phase === 'abandoned' ? deathOf(query, txn.client, life) : [];
  const root = answer(null, stateWords(query, txn, null), () => causes);
  const expiry = expiryOf(query, startTs, life.to);
  return explainTopic(query, {
    question: t('What became of transaction {txn}?', { txn: nameWord(name) }),
    answer: root,
    roots: expiry === null ? [root] : [root, expiry],
    concerns: (violation) => mentions(violation, ['startTs', 'readTs'], startTs),
    ...(phase === 'abandoned' && {
      question: t('Why did transaction {txn} never end?', { txn: nameWord(name) }),
      effect:
        txn.committedAt === null
          ? t('no client is left to finish transaction {txn}', { txn: nameWord(name) })
          : t('transaction {txn} is committed, but {client} never heard that', {
              txn: nameWord(name),
              client,
            }),
    }),
    ...(phase === 'open' && {
      question: t('Why is transaction {txn} open?', { txn: nameWord(name) }),
      plain: heldLocks(query.world).some(
        ({ key, lock, isExpired }) => isExpired && lock.startTs === startTs && key === lock.primary,
      )
        ? t(
            'It stays open until {client} ends it, but its primary lock has expired, so any client may remove its locks',
            { client },
          )
        : t('It stays open until {client} commits it or rolls it back', { client }),
    }),
    ...(txn.endedAt !== null &&
      phase !== 'abandoned' && { claims: [{ type: 'cannot-tell', isKept: false }] }),
  });
}

function lastRead({ world }: Query, { lastOp }: TrackedTxn): AnswerRoot[] {
  const read = operation(world, lastOp);
  if (read?.reading === undefined) return [];
  return [answer(null, paragraph([readSentence(world, read), readReason(world, read)]))];
}

/** Returns the rule decisions that made the transaction fail or commit, or else those that delayed its last request. */
function decisionsOn(query: Query, { phase, startTs }: TrackedTxn, step: TracedOp): AnswerRoot[] {
  if (phase === 'committed')
    return ofKind(step.causes, 'committed').map(({ record, decision = null }) => ({
      ...answer(record, ''),
      decision,
    }));
  if (phase !== 'failed') return obstaclesTo(query, step);
  // Find the rejection by this attempt's start timestamp, because a bank transfer may have been retried since.
  const types = ['txn/prewrite-rejected', 'txn/commit-rejected'] as const;
  const hasDecision = (record: JournalRecord): boolean => {
    const ruleAnswer = decisionAnswer(query, record);
    return ruleAnswer !== null && !isBlockedWrite(ruleAnswer);
  };
  const refused = latest(
    types.map((type) =>
      newest(query, type, (each) => each.event.startTs === startTs && hasDecision(each)),
    ),
  );
  return [
    expiryOf(query, startTs, query.world.at),
    refused && decisionAnswer(query, refused),
  ].flatMap((root) => root ?? []);
}

/** Describes a transaction's phase and locks. If it belongs to a transfer that started over, also names the retry. */
function stateWords(query: Query, txn: TrackedTxn, step: TracedOp | null): string {
  const { name, phase, buffer } = txn;
  const client = nodeName(txn.client);
  const locked = lockedKeys(txn);
  const retry = step && newest(query, 'client/txn-begun', ({ event }) => event.op === step.op);
  return paragraph([
    t(
      "{client}'s transaction {txn} {phase, select, open {is open} prewriting {is locking its keys} committing {is committing} committed {is committed} failed {has failed} undetermined {has an unknown outcome} abandoned {lost its client} other {is rolled back}}.",
      { client, txn: nameWord(name), phase },
    ),
    buffer.length === 0
      ? t('It has no buffered writes.')
      : t(
          'It {phase, select, open {plans to change} prewriting {is changing} committing {is changing} committed {changed} other {tried to change}} {keys}.',
          { phase, keys: keysWord(buffer.map(([key]) => key)) },
        ),
    locked.length === 0
      ? null
      : t('It holds {count, plural, one {a lock} other {locks}} on {keys}.', {
          count: locked.length,
          keys: keysWord(locked),
        }),
    retry === null || retry.event.startTs === txn.startTs
      ? null
      : t('The transfer started over, and its newest attempt is transaction {txn}.', {
          txn: nameWord(retry.event.name),
        }),
  ]);
}
