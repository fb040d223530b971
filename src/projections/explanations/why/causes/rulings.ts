// Describes what a rule decided in a record, in the reply to a message, or about an operation's calls.

import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { PlainTs } from '../../../../tikv/mvcc/timestamp.ts';
import type { Verdict } from '../../../../tikv/rules/rule.ts';
import { nodeName, shown } from '../../../state/format.ts';
import {
  during,
  having,
  last,
  withId,
  type Asked,
  type Limit,
  type RecordOf,
  type Span,
} from '../../../topics/journal/search.ts';
import { decisionOf, impliedDecision, verdictsIn } from '../../../topics/rules/decisions.ts';
import {
  callId,
  callSent,
  callsOf,
  keyErrorsIn,
  routeOf,
  type Sent,
} from '../../../topics/journal/calls.ts';
import { inputOf } from '../../../topics/journal/inputs.ts';
import { tsWord, txnLabel } from '../../../topics/transactions/txn-words.ts';
import { answer, decided, decisive, isMarked, type Root } from '../answer/cause.ts';
import type { Course } from '../../../topics/trace/path.ts';
import { peerName } from '../../../topics/cluster/region.ts';

/** The verdicts with which a store turns a call away. Those that end a transaction come before those that delay it. */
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

/** What a rule decided in this record, or null if none did. The sentence is empty if the event says enough. */
export function rulingIn(asked: Asked, record: JournalRecord): Root | null {
  const { id, event } = record;
  const verdicts = verdictsIn(record);
  // A storage command can continue past some obstacles, so the last obstacle is the one that stopped it.
  const obstacle = verdicts.findLast(isObstacle);
  if (
    obstacle !== undefined &&
    (event.type === 'mvcc/read-blocked' || event.type === 'txn/read-rejected')
  ) {
    const statement = t(
      'A read at {readTs} met lock {lockTs} and could not pass it without checking on its owner',
      {
        readTs: tsWord(asked.world, obstacle.facts['readTs'] as PlainTs),
        lockTs: tsWord(asked.world, obstacle.facts['lockTs'] as PlainTs),
      },
    );
    return decided(asked, record, statement, obstacle);
  }
  if ('errors' in event) {
    const statement = t('{store} rejected it', { store: nodeName(id.node) });
    const verdict =
      obstacle ?? verdicts.find(({ rule, holds }) => holds && rule === 'txn/commit-ts-expired');
    return verdict === undefined
      ? impliedRuling(asked, record)
      : decided(asked, record, statement, verdict);
  }
  if (event.type === 'raft/voted' || event.type === 'raft/vote-ignored')
    return voteRuling(asked, { ...record, event });
  // Every read checks the GC fence. Skip that routine verdict, because the version that the read found says more.
  const telling = verdicts.filter(({ rule, holds }) => rule !== 'mvcc/gc-fence-passed' || !holds);
  const verdict = telling.find(isMarked) ?? telling[0];
  if (verdict === undefined) return impliedRuling(asked, record);
  return { ...answer(record, ''), decision: decisionOf(asked, record, verdict) };
}

function impliedRuling(asked: Asked, record: JournalRecord): Root | null {
  const decision = impliedDecision(asked, record);
  return decision && { ...answer(record, ''), decision };
}

export function voteRuling(
  asked: Asked,
  record: RecordOf<'raft/voted' | 'raft/vote-ignored'>,
): Root {
  const { id, event } = record;
  const { region, term } = event;
  const store = nodeName(id.node);
  const candidate = peerName(asked.world, region, event.candidate);
  const isGranted = event.type === 'raft/voted' && event.granted;
  const result = isGranted ? 'granted' : 'refused';
  const deed = event.type !== 'raft/voted' ? 'ignored' : event.pre ? `pre${result}` : result;
  const statement = t(
    '{deed, select, ignored {{store} ignored {candidate}’s vote request for term {term}} granted {{store} voted for {candidate} in term {term}} refused {{store} refused to vote for {candidate} in term {term}} pregranted {{store} granted a pre-vote to {candidate} in term {term}} other {{store} refused {candidate} a pre-vote in term {term}}}',
    { store, deed, candidate, term },
  );
  return decided(asked, record, statement, decisive(verdictsIn(record), isGranted));
}

/** The decision behind an event. For a reply and its arrival, that is the decision of the node that replied. */
export function rulingBehind(asked: Asked, record: JournalRecord): Root | null {
  const { event } = record;
  if (event.type === 'network/sent') return rulingInReply(asked, { ...record, event });
  const isArrival = event.type === 'network/delivered' || event.type === 'raft/vote-received';
  const id = event.type === 'network/delivered' ? event.sent : record.cause;
  const reply =
    isArrival && !verdictsIn(record).some(isMarked)
      ? withId(asked, 'network/sent', record, id)
      : null;
  return (reply && rulingInReply(asked, reply)) ?? rulingIn(asked, record);
}

/**
 * Finds the decision behind a reply. A store may answer several requests in one step, so each record of that step is
 * matched against the reply.
 */
function rulingInReply(asked: Asked, reply: Sent): Root | null {
  const { to, message } = reply.event;
  const isAboutIt = ({ event }: JournalRecord): boolean => {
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
    const call = callSent(asked, to, message.id, reply)?.event.message;
    const request = call?.type === 'txn-request' ? call.request : {};
    return (
      'version' in request &&
      request.version === event.readTs &&
      (!('key' in request) || request.key === event.key)
    );
  };
  const record = inputOf(asked, reply).find(isAboutIt);
  return record === undefined ? null : rulingIn(asked, record);
}

/** The check that found a transaction's primary lock expired, or null if none had by then. */
export function expiryOf(asked: Asked, startTs: PlainTs, limit: Limit): Root | null {
  const isExpiry = ({ rule, holds }: Verdict): boolean => rule === 'txn/lock-expired' && holds;
  const checked = last(
    asked,
    'txn/status-checked',
    limit,
    ({ event }) => event.startTs === startTs && event.verdicts.some(isExpiry),
  );
  if (checked === null) return null;
  const { primary, verdicts } = checked.event;
  const statement = t('{store} checked the lock of transaction {txn} on {key}', {
    store: nodeName(checked.id.node),
    txn: txnLabel(asked.world, startTs),
    key: shown(primary),
  });
  return decided(asked, checked, statement, verdicts.find(isExpiry) ?? null);
}

/**
 * Returns the newest decision of each rule that blocked an operation. It also reports an expired lock, whether that was
 * the operation's own or one that the operation ran into.
 */
export function obstaclesTo(asked: Asked, { op, client, started, ended, to }: Course): Root[] {
  const span = { from: started.at, to };
  const rulings = callsOf(asked, client, span).flatMap(({ sent, reply }) =>
    reply !== null && routeOf(asked, sent)?.event.op === op
      ? (rulingInReply(asked, reply) ?? [])
      : [],
  );
  const obstacles = OBSTACLES.map(([rule]) =>
    rulings.findLast(({ decision }) => decision?.rule === rule),
  );
  const outcome = ended?.event.outcome;
  const error =
    outcome?.status === 'failed' && outcome.why.type === 'txn-refused' ? outcome.why.error : null;
  const lost = error !== null && 'startTs' in error ? expiryOf(asked, error.startTs, to) : null;
  const settled = during(asked, 'client/lock-settled', span, having({ op })).findLast(({ event }) =>
    ['rolled-back', 'unlocked'].includes(event.status),
  );
  const removed = settled && expiryOf(asked, settled.event.lockTs, settled);
  const unknown = ended && impliedRuling(asked, ended);
  // If the operation failed, a lock that it met earlier must not take the place of the real reason, such as a deadlock.
  const blocked =
    outcome !== undefined && outcome.status !== 'ok'
      ? null
      : (rulings.findLast(isBlockedWrite) ?? lockWaitOf(asked, op, span));
  return [unknown, lost, ...obstacles, removed, blocked].flatMap((root) => root ?? []);
}

export const isBlockedWrite = ({ decision }: Root): boolean =>
  decision?.rule === 'txn/lock-blocks-write';

/** A store sends no reply while a lock request waits in its queue, so the wait is found by the transaction's timestamp. */
function lockWaitOf(asked: Asked, op: number, span: Span): Root | null {
  const startTs = during(asked, 'client/txn-locking', span, having({ op })).at(-1)?.event.startTs;
  const wait = during(
    asked,
    'txn/lock-wait-started',
    span,
    ({ event }) => event.startTs === startTs,
  ).at(-1);
  return wait === undefined ? null : impliedRuling(asked, wait);
}
