// Narrates one transaction step that the user runs by hand, or a transactional read.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Operation } from '../../state/clients.ts';
import { capital, shown } from '../../state/format.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { callErrorWords } from '../../topics/clients/failure-words.ts';
import { endedDetail } from '../../topics/clients/outcome-words.ts';
import { requestWords, touchedKeysWords } from '../../topics/clients/request-words.ts';
import { operation } from '../../topics/cluster/questions.ts';
import {
  conflictCause,
  conflictOf,
  conflictReason,
} from '../../topics/transactions/conflict-words.ts';
import { readReason, readSentence } from '../../topics/clients/reading-words.ts';
import {
  askerName,
  stepAround,
  stepWords,
  type GivenStep,
} from '../../topics/clients/step-requests.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import { writeWords } from './buffered-writes.ts';
import { asSentence } from '../../topics/wording/line.ts';
import { headed } from './news.ts';
import { clientBlocked, leaderAwaited, pdCutOff } from './obstacles.ts';
import { going, telling, type Claim, type Story, type Told, type Words } from './told.ts';
import { isVacant, pdOut } from './troubles.ts';

/** Returns null for a commit, a lock wait or a deadlock, which the transaction's story covers. */
export function statementStory(world: World, asked: Operation): Story | null {
  const { request, outcome, endedAt } = asked;
  if (endedAt === null) {
    const step = stepAround(world, asked.op);
    const isOwn = request.type !== 'commit' && !txnOf(world, asked.txnTs ?? -1)?.waits;
    return step && isOwn ? going(underWay(world, step)) : null;
  }
  const words = answerWords(world, asked);
  if (words === null) return null;
  const summary = t('{txn} has its answer.', { txn: askerName(world, asked) });
  const { what, then } = headed(words.what, summary, words.then);
  const isUndone = request.type === 'commit' && outcome?.status === 'failed';
  const tell = telling(isUndone ? 'undone' : 'answered', 'rest', readClaims(asked));
  return { told: tell(what, then), until: endedAt };
}

const readClaims = ({ reading }: Operation): Claim[] =>
  (reading?.keys ?? []).flatMap(({ key, version, newer }) =>
    [version ?? [], newer ?? []].flat().map((each): Claim => ({ type: 'version', key, ...each })),
  );

function underWay(world: World, step: GivenStep): Told {
  const { client, request, region, waiting, pdCall } = step.asked;
  const { what, then } = headed(
    t('{client} is waiting to {operation}.', { client: step.group, operation: stepWords(step) }),
    t('{client} is waiting for an answer.', { client: step.group }),
    waiting &&
      t('It will try again soon, because {reason}.', { reason: callErrorWords(waiting.error) }),
  );
  const needsPd = pdCall !== undefined || request.type === 'begin';
  const outage = needsPd ? (pdOut(world) ?? pdCutOff(world, client)) : null;
  if (outage !== null) {
    const need = t(
      'This step needs {wants, select, region {a route} other {a timestamp}} from PD.',
      {
        wants: pdCall?.wants ?? 'timestamp',
      },
    );
    return { ...outage, what, then: paragraph([outage.what, need]), pace: 'wait' };
  }
  if (region !== null && isVacant(world, region)) return leaderAwaited(world, region, what);
  return (
    clientBlocked(world, client, [region]) ??
    telling('asking', waiting === null ? 'watch' : 'wait')(what, then)
  );
}

/** Describes the statement's result. Returns null if its transaction or its raw response says more. */
export function answerWords(world: World, asked: Operation): Words | null {
  const { request, outcome } = asked;
  if (outcome === null || request.type === 'move') return null;
  const step = stepAround(world, asked.op);
  const detail = endedDetail({ ...asked, outcome });
  if (outcome.status === 'failed') return failureWords(world, asked, step, detail ?? '');
  const words = outcome.status === 'ok' ? doneWords(world, asked, step) : null;
  return words && { ...words, then: paragraph([words.then, detail && asSentence(detail)]) };
}

function doneWords(world: World, asked: Operation, step: GivenStep | null): Words | null {
  const { request, reading } = asked;
  const txn = askerName(world, asked);
  if (step?.mode === 'none' && (step.does === 'commit' || step.does === 'rollback'))
    return {
      what: t('{txn} has nothing to {does, select, commit {commit} other {roll back}}.', {
        txn,
        does: step.does,
      }),
      then: t('Without a transaction, each write commits at once, and nothing can undo it.'),
    };
  const write = writeWords(world, asked);
  if (write !== null) return write;
  const isOptimistic = txnOf(world, asked.txnTs ?? -1)?.pessimistic === false;
  const keys = touchedKeysWords(request);
  const check =
    isOptimistic && step?.mode !== 'none' && (request.type === 'lock' || step?.does === 'lock')
      ? t(
          'An optimistic lock keeps nobody out. {txn}’s commit fails if another transaction changes {keys} first.',
          {
            txn,
            keys,
          },
        )
      : null;
  if (reading !== undefined)
    return { what: readSentence(world, asked), then: paragraph([readReason(world, asked), check]) };
  return check === null
    ? null
    : { what: t('{txn} will check {keys} when it commits.', { txn, keys }), then: check };
}

function failureWords(
  world: World,
  asked: Operation,
  step: GivenStep | null,
  reason: string,
): Words | null {
  const { request, outcome, endedAt, setback } = asked;
  const why = outcome?.status === 'failed' ? outcome.why : null;
  const error = why?.type === 'txn-refused' && !setback ? why.error : null;
  if (error?.kind === 'Deadlock') return null;
  const txn = askerName(world, asked);
  const conflict = conflictOf(asked);
  const then = conflictReason(world, conflict);
  if (conflict !== null && then !== null)
    return {
      what:
        conflictCause(world, conflict) === 'written'
          ? t('{txn} fails, so nothing is lost.', { txn })
          : t('{txn} fails with a conflict on {key}.', { txn, key: shown(conflict.key) }),
      then,
    };
  const undoing = txnOf(world, asked.txnTs ?? -1)?.met.find(
    ({ status, at }) => (status === 'rolled-back' || status === 'unlocked') && at < (endedAt ?? 0),
  );
  if (undoing && error && error.kind !== 'AlreadyExist' && request.type === 'commit') {
    const undoer = operation(world, undoing.op);
    const other = undoer === null ? undoing.client : askerName(world, undoer);
    return {
      what: t('{txn} fails: {other} had rolled it back.', { txn, other }),
      then: t(
        'Its lock on {key} had expired, and a slow client looks just like a dead one. None of its writes took effect.',
        { key: shown(undoing.key) },
      ),
    };
  }
  return (
    step && {
      what: t('{txn} could not {operation}.', { txn, operation: stepWords(step) }),
      then:
        why?.type === 'gave-up'
          ? asSentence(capital(reason))
          : t('That is because {reason}.', { reason }),
    }
  );
}

/** Describes the result of a step that waited for this transaction's lock until `since` or later. */
export function freedWords(world: World, holder: Transaction, since: Micros): string | null {
  for (const { name, client, startTs, waited, move } of world.transactions.list) {
    const wait = waited.findLast(
      ({ lockTs, until }) => lockTs === holder.startTs && until >= since,
    );
    if (wait === undefined || move !== null || wait.since > since) continue;
    const freedAt = holder.keys.find(({ key }) => key === wait.key)?.endedAt ?? Infinity;
    const asked = world.clients[client]?.ended.find(
      ({ txnTs, endedAt }) => txnTs === startTs && (endedAt ?? 0) >= wait.until,
    );
    if (!asked?.outcome || freedAt <= since || freedAt > (asked.endedAt ?? 0)) continue;
    const isOk = asked.outcome.status === 'ok';
    const words = answerWords(world, asked);
    const plain = t('{txn} {isOk, select, true {went on to} other {could not}} {operation}.', {
      txn: name,
      isOk,
      operation:
        asked.request.type === 'commit'
          ? t('commit (context: a step)')
          : requestWords(asked.request),
    });
    return paragraph([
      t('That ended {txn}’s wait.', { txn: name }),
      words?.what ?? plain,
      isOk ? null : (words?.then ?? null),
    ]);
  }
  return null;
}
