// Builds the details of a “Why?” answer about an operation: how it ended or what it is waiting for, and how a store
// served it.

import { t } from '../../../../language/translate.ts';
import { callErrorWords, withHiddenCause } from '../../../topics/clients/failure-words.ts';
import { endedWords } from '../../../topics/clients/outcome-words.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { blockingCauseOf } from '../../../topics/clients/hidden-cause.ts';
import { leaderOf, operation } from '../../../topics/cluster/selectors.ts';
import { during, having, type Query } from '../../../topics/journal/search.ts';
import type { Operation } from '../../../state/clients.ts';
import { duration, nodeName, series } from '../../../state/format.ts';
import { leavesOf } from '../../../topics/trace/parts.ts';
import { lengthOf } from '../../../topics/trace/spans.ts';
import type { TraceSpan } from '../../../topics/trace/trace.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { answer, type AnswerRoot } from '../answer/cause.ts';
import type { Delay, TracedOp } from '../waits/delays.ts';
import { handlingRecords } from '../causes/requests.ts';
import { entryProgress } from '../replicas/entry.ts';
import { operationCauses } from './failures.ts';
import { howRead, servingsOf } from './servers.ts';
import { wasClaim, type WhyClaim } from '../answer/claims.ts';
import { stateAtRecord } from '../../../topics/raft/past-state.ts';
import { electionDecision } from '../causes/election-decision.ts';
import { obstaclesTo } from '../causes/rule-decisions.ts';
import { isHop } from '../waits/path-segments.ts';
import { howWritten } from './plain-write.ts';
import { isPlainTxnWrite } from '../../../topics/transactions/plain-writes.ts';

export function operationDetails(query: Query, traced: TracedOp): AnswerRoot[] {
  const { op, client, ended, trace } = traced;
  const opState = operation(query.world, op);
  const sentence =
    ended === null
      ? openWords(query, traced, opState)
      : endedSentence(opState ?? { ...ended.event, client, unseen: [] });
  const time = ended === null ? 0 : lengthOf(trace);
  const durationAnswer = answer(null, t('The operation took {time}.', { time: duration(time) }));
  const root = answer(ended, sentence, () => operationCauses(query, traced));
  const { fallback } = opState ?? {};
  const servers = fallback === undefined ? [] : [fallback.store, ...(fallback.others ?? [])];
  const claims = servers.map((store): WhyClaim => ({ type: 'served', op, store, way: null }));
  // The sentence may mention a rejection that is not on the operation's critical path. Add a claim about the rejecting
  // replica's state, so that tests can check that part of the sentence too.
  const isFromFirstStore = having({ client, region: fallback?.region }, fallback?.asked);
  for (const refused of during(query, 'raftstore/request-refused', trace, isFromFirstStore))
    claims.push(wasClaim(stateAtRecord(query, refused)));
  return [
    { ...root, claims },
    ...obstaclesTo(query, traced),
    ...awaitedElection(query, traced),
    ...howWritten(query, traced),
    ...howServed(query, traced),
    ...(time === 0 ? [] : [durationAnswer]),
  ];
}

/**
 * Returns the causes in which to look for the rule responsible for a delay. If the delay was a wait for replication,
 * they also include how the store served the operation.
 */
export function reasonsOf(query: Query, traced: TracedOp, delay: Delay): AnswerRoot[] {
  const { cost, cause, node, nodes, client, facts } = delay;
  if (cost === 'leader') return [...awaitedElection(query, traced), cause];
  const isAmongReplicas = isHop(delay) && facts.region !== undefined && !nodes.includes(client);
  const isFollowerPaused = cost === 'paused' && nodes[0] !== client && nodes[0] !== node;
  const isReplicating = cost === 'majority' || isAmongReplicas || isFollowerPaused;
  return isReplicating ? [...howServed(query, traced), cause] : [cause];
}

/** Explains the election that an unfinished operation is waiting for, if its Region has no leader. */
function awaitedElection(query: Query, { op, ended }: TracedOp): AnswerRoot[] {
  const region = operation(query.world, op)?.region ?? null;
  if (ended !== null || region === null || leaderOf(query.world, region) !== null) return [];
  const ruleAnswer = electionDecision(query, region);
  return ruleAnswer === null ? [] : [ruleAnswer];
}

const spanLabel = ({ label, where }: TraceSpan): string =>
  where === '' ? label : t('{label} ({where})', { label, where });

/** Describes an operation that has not ended: what it requested, and what it is waiting for. */
function openWords({ world }: Query, traced: TracedOp, opState: Operation | null): string {
  const { op, started, death, trace, calls } = traced;
  const backoff = opState?.waiting ?? null;
  const steps = [...calls.slice(-1).filter(({ isOpen }) => isOpen), ...leavesOf(trace).slice(-1)];
  const client = nodeName(traced.client);
  const asking = t('Operation {op}: {client} asked to {request}', {
    op,
    client,
    request: requestWords(started.event.request),
  });
  if (death !== null) return t('{asking}, then lost its power.', { asking });
  const statement =
    backoff !== null && backoff.until > world.at
      ? t('{asking}, and will retry in {time}: {reason}', {
          asking,
          time: duration(backoff.until - world.at),
          reason: callErrorWords(backoff.error),
        })
      : steps.length === 0
        ? asking
        : t('{asking}. It is now at: {step}', { asking, step: series(steps.map(spanLabel)) });
  return asSentence(
    withHiddenCause(statement, opState && blockingCauseOf(world, opState, backoff?.error ?? null)),
  );
}

type Ended = Pick<Operation, 'op' | 'client' | 'request' | 'outcome' | 'unseen' | 'setback'>;

export function endedSentence(found: Ended): string {
  const { op, outcome, setback = null } = found;
  if (outcome === null) return '';
  // If the operation failed because its transaction lost a lock, report the lost lock instead of the error. Any other
  // problem that the operation ran into is described in a separate sentence.
  const isSeparate = setback?.type !== 'lost-lock' || outcome.status !== 'failed';
  const result = endedWords(nodeName(found.client), {
    ...found,
    outcome,
    setback: isSeparate ? null : setback,
  });
  const statement = t('Operation {op}: {result}', { op, result });
  return asSentence(withHiddenCause(statement, isSeparate ? setback : null));
}

/** Describes how a store handled the operation: the log entry that a write became, or how a read was served. */
function howServed(query: Query, traced: TracedOp): AnswerRoot[] {
  const { op, ended, calls } = traced;
  const servings = servingsOf(query, traced);
  const reads = servings.map((serving) => howRead(query, serving, servings.length > 1));
  if (operation(query.world, op)?.used !== undefined) return reads;
  const call = calls.at(-1);
  // Describe the entry only if the call succeeded or is still waiting. Otherwise, another leader's entry may have taken
  // its index by now.
  if (call === undefined || call.kind === 'failed' || traced.started.event.request.type === 'gc')
    return [];
  if (ended === null ? !call.isOpen : ended.event.outcome.status !== 'ok') return [];
  const proposed = handlingRecords(query, [call], 'raftstore/proposed').at(-1);
  if (proposed !== undefined) return [entryProgress(query, proposed.event)];
  // A store also reads data before each step of a transaction, such as a prewrite. That internal read does not explain
  // the step, so it is left out.
  const isStep =
    isPlainTxnWrite(traced.started.event.request) || !['read', 'write'].includes(call.kind);
  return isStep ? [] : reads;
}
