// Narrates one transaction step that the user runs by hand, or a transactional read.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Operation } from '../../state/clients.ts';
import { capital, shown } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { callErrorWords } from '../../topics/clients/failure-words.ts';
import { endedDetail } from '../../topics/clients/outcome-words.ts';
import { requestWords, touchedKeysWords } from '../../topics/clients/request-words.ts';
import { operation } from '../../topics/cluster/selectors.ts';
import {
  conflictCause,
  conflictOf,
  conflictReason,
} from '../../topics/transactions/conflict-words.ts';
import { readReason, readSentence } from '../../topics/clients/read-details-words.ts';
import {
  requesterName,
  stepAround,
  txnStepWords,
  type IssuedStep,
} from '../../topics/clients/step-requests.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import { writeWords } from './buffered-writes.ts';
import { asSentence } from '../../topics/wording/line.ts';
import { fitHeadline } from './activity-narration.ts';
import { clientBlocked, leaderAwaited, pdCutOff } from './obstacles.ts';
import {
  ongoing,
  narrating,
  type Claim,
  type Story,
  type Narration,
  type Wording,
} from './narration.ts';
import { isLeaderless, pdOutage } from './cluster-problems.ts';

/** Narrates a single statement. Returns null for a commit, lock wait or deadlock, which `txnStory` covers. */
export function statementStory(world: World, clientOp: Operation): Story | null {
  const { request, outcome, endedAt } = clientOp;
  if (endedAt === null) {
    const step = stepAround(world, clientOp.op);
    const isStatement = request.type !== 'commit' && !txnOf(world, clientOp.txnTs ?? -1)?.waits;
    return step && isStatement ? ongoing(narratePending(world, step)) : null;
  }
  const words = resultWords(world, clientOp);
  if (words === null) return null;
  const summary = t('{txn} has its answer.', { txn: requesterName(world, clientOp) });
  const { what, then } = fitHeadline(words.what, summary, words.then);
  const isUndone = request.type === 'commit' && outcome?.status === 'failed';
  const narrateAs = narrating(isUndone ? 'undone' : 'answered', 'rest', readClaims(clientOp));
  return { narration: narrateAs(what, then), until: endedAt };
}

const readClaims = ({ reading }: Operation): Claim[] =>
  (reading?.keys ?? []).flatMap(({ key, version, newer }) =>
    [version ?? [], newer ?? []].flat().map((each): Claim => ({ type: 'version', key, ...each })),
  );

function narratePending(world: World, step: IssuedStep): Narration {
  const { client, request, region, waiting, pdCall } = step.asked;
  const { what, then } = fitHeadline(
    t('{client} is waiting to {operation}.', { client: step.group, operation: txnStepWords(step) }),
    t('{client} is waiting for an answer.', { client: step.group }),
    waiting &&
      t('It will try again soon, because {reason}.', { reason: callErrorWords(waiting.error) }),
  );
  const needsPd = pdCall !== undefined || request.type === 'begin';
  const outage = needsPd ? (pdOutage(world) ?? pdCutOff(world, client)) : null;
  if (outage !== null) {
    const wants = pdCall?.wants ?? 'timestamp';
    const need = t(
      'This step needs {wants, select, region {a route} other {a timestamp}} from PD.',
      { wants },
    );
    return { ...outage, what, then: paragraph([outage.what, need]), pace: 'wait' };
  }
  if (region !== null && isLeaderless(world, region)) return leaderAwaited(world, region, what);
  return (
    clientBlocked(world, client, [region]) ??
    narrating('asking', waiting === null ? 'watch' : 'wait')(what, then)
  );
}

/** Describes a statement's result. Returns null if `txnStory` or the plain response is more informative. */
export function resultWords(world: World, clientOp: Operation): Wording | null {
  const { request, outcome } = clientOp;
  if (outcome === null || request.type === 'move') return null;
  const step = stepAround(world, clientOp.op);
  const detail = endedDetail({ ...clientOp, outcome });
  if (outcome.status === 'failed') return failureWords(world, clientOp, step, detail ?? '');
  const words = outcome.status === 'ok' ? doneWords(world, clientOp, step) : null;
  return words && { ...words, then: paragraph([words.then, detail && asSentence(detail)]) };
}

function doneWords(world: World, clientOp: Operation, step: IssuedStep | null): Wording | null {
  const { request, reading } = clientOp;
  const txn = requesterName(world, clientOp);
  if (step?.mode === 'none' && (step.does === 'commit' || step.does === 'rollback'))
    return {
      what: t('{txn} has nothing to {does, select, commit {commit} other {roll back}}.', {
        txn,
        does: step.does,
      }),
      then: t('Without a transaction, each write commits at once, and nothing can undo it.'),
    };
  const write = writeWords(world, clientOp);
  if (write !== null) return write;
  const isOptimistic = txnOf(world, clientOp.txnTs ?? -1)?.pessimistic === false;
  const keys = touchedKeysWords(request);
  const check =
    isOptimistic && step?.mode !== 'none' && (request.type === 'lock' || step?.does === 'lock')
      ? t(
          'An optimistic lock keeps nobody out. {txn}’s commit fails if another transaction changes {keys} first.',
          { txn, keys },
        )
      : null;
  if (reading !== undefined)
    return {
      what: readSentence(world, clientOp),
      then: paragraph([readReason(world, clientOp), check]),
    };
  return check === null
    ? null
    : { what: t('{txn} will check {keys} when it commits.', { txn, keys }), then: check };
}

function failureWords(
  world: World,
  clientOp: Operation,
  step: IssuedStep | null,
  reason: string,
): Wording | null {
  const { request, outcome, endedAt, setback } = clientOp;
  const why = outcome?.status === 'failed' ? outcome.why : null;
  const error = why?.type === 'txn-refused' && !setback ? why.error : null;
  if (error?.kind === 'Deadlock') return null;
  const txn = requesterName(world, clientOp);
  const conflict = conflictOf(clientOp);
  const then = conflictReason(world, conflict);
  if (conflict !== null && then !== null)
    return {
      what:
        conflictCause(world, conflict) === 'written'
          ? t('{txn} fails, so nothing is lost.', { txn })
          : t('{txn} fails with a conflict on {key}.', { txn, key: shown(conflict.key) }),
      then,
    };
  const rollback = txnOf(world, clientOp.txnTs ?? -1)?.met.find(
    ({ status, at }) => (status === 'rolled-back' || status === 'unlocked') && at < (endedAt ?? 0),
  );
  if (rollback && error && error.kind !== 'AlreadyExist' && request.type === 'commit') {
    const rollbackOp = operation(world, rollback.op);
    const other = rollbackOp === null ? rollback.client : requesterName(world, rollbackOp);
    return {
      what: t('{txn} fails: {other} had rolled it back.', { txn, other }),
      then: t(
        'Its lock on {key} had expired, and a slow client looks just like a dead one. None of its writes took effect.',
        { key: shown(rollback.key) },
      ),
    };
  }
  if (step === null) return null;
  return {
    what: t('{txn} could not {operation}.', { txn, operation: txnStepWords(step) }),
    then:
      why?.type === 'gave-up'
        ? asSentence(capital(reason))
        : t('That is because {reason}.', { reason }),
  };
}

/** Describes the outcome of a step that was waiting for `holder`'s lock and was unblocked at or after `since`. */
export function unblockedWords(world: World, holder: TrackedTxn, since: Micros): string | null {
  for (const { name, client, startTs, waited, move } of world.transactions.list) {
    const wait = waited.findLast(
      ({ lockTs, until }) => lockTs === holder.startTs && until >= since,
    );
    if (wait === undefined || move !== null || wait.since > since) continue;
    const freedAt = holder.keys.find(({ key }) => key === wait.key)?.endedAt ?? Infinity;
    const clientOp = world.clients[client]?.ended.find(
      ({ txnTs, endedAt }) => txnTs === startTs && (endedAt ?? 0) >= wait.until,
    );
    if (!clientOp?.outcome || freedAt <= since || freedAt > (clientOp.endedAt ?? 0)) continue;
    const isOk = clientOp.outcome.status === 'ok';
    const words = resultWords(world, clientOp);
    const fallback = t('{txn} {isOk, select, true {went on to} other {could not}} {operation}.', {
      txn: name,
      isOk,
      operation:
        clientOp.request.type === 'commit'
          ? t('commit (context: a step)')
          : requestWords(clientOp.request),
    });
    return paragraph([
      t('That ended {txn}’s wait.', { txn: name }),
      words?.what ?? fallback,
      isOk ? null : (words?.then ?? null),
    ]);
  }
  return null;
}
