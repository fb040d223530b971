// Suggests the question “Does it commit?” for the step at which a transaction's commit is decided or has to wait.

import { t } from '../../language/translate.ts';
import { resultWords } from '../../projections/explanations/narrator/statements.ts';
import { shown } from '../../projections/state/format.ts';
import type { TrackedTxn } from '../../projections/state/mvcc.ts';
import type { World } from '../../projections/state/world.ts';
import { conflictOf } from '../../projections/topics/attempts/steps.ts';
import { keysOrCount } from '../../projections/topics/clients/request-words.ts';
import { clientStatus } from '../../projections/topics/clients/client-status.ts';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import { conflictCause } from '../../projections/topics/transactions/conflict-words.ts';
import { txnState } from '../../projections/topics/transactions/transaction.ts';
import { nameWord, txnName } from '../../projections/topics/transactions/txn-words.ts';
import { PRIORITY, type DraftQuestion, type AnswerExplanation } from './candidate.ts';
import { TAKEAWAYS } from './takeaways.ts';
import { isWholeStep, statementsIn, type LessonStatement } from './statements.ts';
import { literal, type StepFacts } from './step-facts.ts';

export const commitQuestions = (facts: StepFacts): DraftQuestion[] =>
  statementsIn(facts)
    // Skip commits when transactions are turned off, because they do nothing.
    .filter(({ unit, step }) => step.does === 'commit' && unit.mode !== 'none')
    .flatMap((statement) => questionAbout(facts, statement) ?? []);

function questionAbout(facts: StepFacts, statement: LessonStatement): DraftQuestion | null {
  const { world, before } = facts;
  const { unit, attempt, step } = statement;
  const txn = world.transactions.list.findLast(({ name }) => name === unit.name);
  // Skip a transaction whose outcome was decided before this step, because students can already see it.
  if (txn?.startTs !== attempt.startTs || before.decided.includes(txn.startTs)) return null;
  const isIssued = step.n >= before.records;
  const isCommitted = txn.committedAt !== null || txn.phase === 'committed';
  const explanation = isCommitted
    ? whyCommitted(txn, statement, isIssued)
    : (whyFailed(world, txn, statement) ?? (isIssued ? whyWaiting(world, txn) : null));
  if (explanation === null) return null;
  const { name } = txn;
  const isAlone = isIssued && isWholeStep(facts, statement);
  return {
    question: isAlone
      ? t('{txn} asks to commit. Does it commit?', { txn: nameWord(name) })
      : t('Does {txn} commit?', { txn: nameWord(name) }),
    choices: [
      {
        id: 'commits',
        text: t('It commits'),
        verdict: t('{txn} is committed.', { txn: nameWord(name) }),
      },
      {
        id: 'fails',
        text: t('It fails'),
        verdict: t('{txn} did not commit.', { txn: nameWord(name) }),
      },
      {
        id: 'waiting',
        text: t('It must wait'),
        verdict: t('{txn} must wait.', { txn: nameWord(name) }),
      },
    ],
    answer: answerAbout(name),
    interest: isCommitted ? PRIORITY.afterFault : PRIORITY.isolation,
    explanation: { ...explanation, unit },
    needsNoPremise: isAlone,
    needsRequests: true,
  };
}

function answerAbout(name: string): string {
  const txn = `txn(${literal(name)})`;
  // Untranslated: this is an expression.
  return `${txn}.committed ? 'commits' : ['failed', 'rolled-back'].includes(${txn}.phase) ? 'fails' : ${txn}.phase`;
}

function whyCommitted(
  tracked: TrackedTxn,
  { step }: LessonStatement,
  isIssued: boolean,
): AnswerExplanation {
  const { buffer, keys: rows, pessimistic, path, granted = [] } = tracked;
  const txn = nameWord(tracked.name);
  const keys = keysOrCount(rows.map(({ key }) => key));
  if (rows.length + buffer.length === 0)
    return { reason: t('{txn} wrote nothing.', { txn }), principle: TAKEAWAYS.readOnly };
  if (!isIssued && path !== '1pc' && !step.parts.some(({ type }) => type === 'met'))
    return {
      reason: t('{txn} had its locks on {keys}, and nobody had rolled it back.', { txn, keys }),
      principle: path === 'async' ? TAKEAWAYS.asyncCommit : TAKEAWAYS.primary,
    };
  if (!pessimistic)
    return {
      reason: t('No other transaction has changed {keys} since {txn} began.', { keys, txn }),
      principle: TAKEAWAYS.noConflict,
    };
  return {
    reason: buffer.every(([key]) => granted.includes(key))
      ? t('{txn} had already locked {keys}, so its commit could meet no conflict.', { txn, keys })
      : t('{txn} wrote without locking first, and its commit does not check for that.', { txn }),
    principle: TAKEAWAYS.pessimistic,
  };
}

function whyFailed(
  world: World,
  txn: TrackedTxn,
  statement: LessonStatement,
): AnswerExplanation | null {
  if (!['failed', 'rolled-back'].includes(txnState(txn))) return null;
  const commit = operation(world, statement.step.op);
  const reason = (commit && resultWords(world, commit)?.then) ?? null;
  const conflict = conflictOf(world, statement.attempt);
  if (conflict !== null && ['written', 'only-locked'].includes(conflictCause(world, conflict)))
    return { reason, principle: TAKEAWAYS.conflict };
  const undoing = txn.met.find(({ status }) => status === 'rolled-back');
  if (undoing === undefined) return { reason, principle: null };
  return {
    reason: t('{txn}’s lock on {key} had expired, so {client} rolled it back.', {
      txn: nameWord(txn.name),
      key: shown(undoing.key),
      client: undoing.client,
    }),
    principle: TAKEAWAYS.expired,
  };
}

function whyWaiting(world: World, { client }: TrackedTxn): AnswerExplanation | null {
  const status = clientStatus(world, client);
  if (status.type !== 'blocked') return null;
  return {
    reason: t('{holder} holds the lock on {key}.', {
      holder: txnName(world, status.lockTs),
      key: shown(status.key),
    }),
    principle: TAKEAWAYS.oneLock,
  };
}
