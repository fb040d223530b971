// Describes what a safety rule decided, for a “Why?” answer. It finds the decision for a journal record, a reply, or an
// operation's calls.

import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { PlainTs } from '../../../../tikv/mvcc/timestamp.ts';
import type { Verdict } from '../../../../tikv/rules/rule.ts';
import {
  during,
  having,
  last,
  withId,
  type Query,
  type Limit,
  type RecordOf,
  type Interval,
} from '../../../topics/journal/search.ts';
import { impliedDecision, verdictsIn } from '../../../topics/rules/decisions.ts';
import {
  callId,
  callSent,
  callsOf,
  keyErrorsIn,
  routeOf,
  type SendRecord,
} from '../../../topics/journal/calls.ts';
import { inputOf } from '../../../topics/journal/inputs.ts';
import { txnLabel } from '../../../topics/transactions/txn-words.ts';
import {
  answer,
  verdictAnswer,
  decisiveVerdict,
  isMarked,
  type AnswerRoot,
} from '../answer/cause.ts';
import type { OpLifetime } from '../../../topics/trace/critical-path.ts';
import { statementOf } from '../answer/statements.ts';
import { hasFinding } from '../../../topics/rules/rule-words.ts';
import { plainWriteOf } from '../../../topics/transactions/plain-writes.ts';
import { nodeName } from '../../../state/format.ts';

/** The verdicts that make a store reject a request. Those that abort a transaction come before those that delay it. */
const OBSTACLES: readonly (readonly [rule: string, holds: boolean])[] = [
  ['txn/write-conflict', true],
  ['txn/self-rolled-back', true],
  ['txn/own-lock-stands', false],
  ['txn/amend-allowed', false],
  ['mvcc/lock-blocks-read', true],
  ['resolved-ts/read-within-safe-ts', false],
  ['raftstore/epoch-current', false],
];

const isObstacle = (verdict: Verdict): boolean =>
  OBSTACLES.some(([rule, holds]) => verdict.rule === rule && verdict.holds === holds);

/**
 * The events in which a store simply carried out a request. Their verdicts only record checks made along the way, so
 * they are not presented as the reason for the event.
 */
const COMPLETED_REQUESTS: readonly JournalRecord['event']['type'][] = [
  'raft/transfer-started',
  'txn/prewritten',
  'txn/keys-locked',
  'txn/committed',
  'txn/rolled-back',
  'txn/locks-resolved',
];

/** Returns what a rule decided in this record, or null if none did. */
export function decisionAnswer(query: Query, record: JournalRecord): AnswerRoot | null {
  const { event } = record;
  if (event.type === 'raft/voted' || event.type === 'raft/vote-ignored')
    return voteDecision(query, { ...record, event });
  const verdict = mainVerdict(record);
  if (verdict === undefined) return impliedAnswer(query, record);
  const ruleAnswer = verdictAnswer(query, record, statementOf(query, record), verdict);
  const isReason = hasFinding(verdict.rule) && !COMPLETED_REQUESTS.includes(event.type);
  return isReason ? ruleAnswer : { ...ruleAnswer, sentence: '' };
}

function mainVerdict(record: JournalRecord): Verdict | undefined {
  const { event } = record;
  const verdicts = verdictsIn(record);
  // A storage command may continue past a failed check, so only the last failed check can have stopped it.
  if ('errors' in event || event.type === 'mvcc/read-blocked')
    return (
      verdicts.findLast(isObstacle) ??
      verdicts.find(({ rule, holds }) => holds && rule === 'txn/commit-ts-expired')
    );
  // Skip a passed GC fence check. Every read makes one, so the version that the read found is more informative.
  const relevant = verdicts.filter(({ rule, holds }) => rule !== 'mvcc/gc-fence-passed' || !holds);
  return relevant.find(isMarked) ?? relevant[0];
}

/**
 * Infers a rule's decision from a record that contains no verdict for it. The result's sentence is empty unless the
 * decision is about a lock, because other events, such as an election, are better explained by their causes.
 */
function impliedAnswer(query: Query, record: JournalRecord): AnswerRoot | null {
  const decision = impliedDecision(query, record);
  if (decision === null) return null;
  const { event } = record;
  const lockTs = event.type === 'txn/deadlock-found' ? event.lockTs : decision.values?.['lockTs'];
  if (lockTs === undefined) return { ...answer(record, ''), decision };
  const statement = statementOf(query, record);
  const plain = plainWriteOf(query.world, lockTs as PlainTs);
  const sentence =
    plain === null
      ? t('{statement}: transaction {txn} held the lock.', {
          statement,
          txn: txnLabel(query.world, lockTs as PlainTs),
        })
      : t('{statement}: {client}’s write was still being replicated.', {
          statement,
          client: nodeName(plain.client),
        });
  return { ...answer(record, sentence), decision };
}

export function voteDecision(
  query: Query,
  record: RecordOf<'raft/voted' | 'raft/vote-ignored'>,
): AnswerRoot {
  const isGranted = record.event.type === 'raft/voted' && record.event.granted;
  const verdict = decisiveVerdict(verdictsIn(record), isGranted);
  return verdictAnswer(query, record, statementOf(query, record), verdict);
}

/** Describes the rule decision behind an event. For a reply's sending or arrival, that is the replier's decision. */
export function decisionBehind(query: Query, record: JournalRecord): AnswerRoot | null {
  const { event } = record;
  if (event.type === 'network/sent') return decisionInReply(query, { ...record, event });
  const isArrival = event.type === 'network/delivered' || event.type === 'raft/vote-received';
  const id = event.type === 'network/delivered' ? event.sent : record.cause;
  const reply =
    isArrival && !verdictsIn(record).some(isMarked)
      ? withId(query, 'network/sent', record, id)
      : null;
  return (reply && decisionInReply(query, reply)) ?? decisionAnswer(query, record);
}

/**
 * Finds the decision behind a reply. A store may answer several requests while handling one input, so each record from
 * that input is matched against the reply.
 */
function decisionInReply(query: Query, reply: SendRecord): AnswerRoot | null {
  const { to, message } = reply.event;
  const matchesReply = ({ event }: JournalRecord): boolean => {
    if (message.type === 'raft') {
      const { msgType, to: peer } = message.message;
      if (event.type === 'raft/voted')
        return msgType.endsWith('VoteResponse') && event.candidate === peer;
      return (
        event.type === 'raft/append-rejected' &&
        msgType === 'MsgAppendResponse' &&
        event.leader === peer
      );
    }
    if (event.type === 'raftstore/request-refused')
      return event.client === to && event.request === callId(reply);
    if (message.type !== 'txn-response') return false;
    if ('errors' in event)
      return JSON.stringify(event.errors) === JSON.stringify(keyErrorsIn(reply));
    if (event.type !== 'mvcc/read-blocked') return false;
    const call = callSent(query, to, message.id, reply)?.event.message;
    const request = call?.type === 'txn-request' ? call.request : {};
    return (
      'version' in request &&
      request.version === event.readTs &&
      (!('key' in request) || request.key === event.key)
    );
  };
  const record = inputOf(query, reply).find(matchesReply);
  return record === undefined ? null : decisionAnswer(query, record);
}

/** Describes the last status check up to `limit` that found a transaction's primary lock expired, or returns null. */
export function expiryOf(query: Query, startTs: PlainTs, limit: Limit): AnswerRoot | null {
  const isExpiry = ({ rule, holds }: Verdict): boolean => rule === 'txn/lock-expired' && holds;
  const checked = last(
    query,
    'txn/status-checked',
    limit,
    ({ event }) => event.startTs === startTs && event.verdicts.some(isExpiry),
  );
  if (checked === null) return null;
  const verdict = checked.event.verdicts.find(isExpiry) ?? null;
  return verdictAnswer(query, checked, statementOf(query, checked), verdict);
}

/**
 * Returns the newest decision of each rule that blocked an operation. It also reports an expired lock, whether that was
 * the operation's own or one that the operation ran into.
 */
export function obstaclesTo(
  query: Query,
  { op, client, started, ended, to }: OpLifetime,
): AnswerRoot[] {
  const span = { from: started.at, to };
  const ruleAnswers = callsOf(query, client, span).flatMap(({ sent, reply }) =>
    reply !== null && routeOf(query, sent)?.event.op === op
      ? (decisionInReply(query, reply) ?? [])
      : [],
  );
  const obstacles = OBSTACLES.map(([rule]) =>
    ruleAnswers.findLast(({ decision }) => decision?.rule === rule),
  );
  const outcome = ended?.event.outcome;
  const error =
    outcome?.status === 'failed' && outcome.why.type === 'txn-refused' ? outcome.why.error : null;
  const ownExpiry =
    error !== null && 'startTs' in error ? expiryOf(query, error.startTs, to) : null;
  const settled = during(query, 'client/lock-settled', span, having({ op })).findLast(({ event }) =>
    ['rolled-back', 'unlocked'].includes(event.status),
  );
  const otherExpiry = settled && expiryOf(query, settled.event.lockTs, settled);
  const implied = ended && impliedAnswer(query, ended);
  // If the operation failed, report the real reason, such as a deadlock, and not a lock that it ran into earlier.
  const blocked =
    outcome !== undefined && outcome.status !== 'ok'
      ? null
      : (ruleAnswers.findLast(isBlockedWrite) ?? lockWaitOf(query, op, span));
  return [implied, ownExpiry, ...obstacles, otherExpiry, blocked].flatMap((root) => root ?? []);
}

export const isBlockedWrite = ({ decision }: AnswerRoot): boolean =>
  decision?.rule === 'txn/lock-blocks-write';

/**
 * Explains the operation's last wait in a store's lock queue. The store sends no reply while the request waits, so the
 * wait is looked up by the transaction's start timestamp.
 */
function lockWaitOf(query: Query, op: number, span: Interval): AnswerRoot | null {
  const startTs = during(query, 'client/txn-locking', span, having({ op })).at(-1)?.event.startTs;
  const wait = during(query, 'txn/lock-wait-started', span, having({ startTs })).at(-1);
  return wait === undefined ? null : impliedAnswer(query, wait);
}
