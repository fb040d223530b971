// Explains why an operation took as long as it did, failed, or is still waiting.

import { paragraph, t } from '../../../../language/translate.ts';
import { isLoadOp } from '../../../../tikv/client/load-runner.ts';
import type { ClientRequest } from '../../../../tikv/client/request.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { whyWords } from '../../../topics/clients/failure-words.ts';
import { endedWords } from '../../../topics/clients/outcome-words.ts';
import { operation as operationIn } from '../../../topics/cluster/selectors.ts';
import { last, type Query, type RecordOf } from '../../../topics/journal/search.ts';
import { nodeName, timeTaken } from '../../../state/format.ts';
import { hasFailedCall } from '../../../topics/journal/calls.ts';
import { partsOf } from '../../../topics/trace/parts.ts';
import { lengthOf, timeOf, within } from '../../../topics/trace/spans.ts';
import { asSentence, withoutPeriod } from '../../../topics/wording/line.ts';
import { blameAmong, withEffect, withLongTimeout, type Blame } from '../blame/blame.ts';
import {
  chosenSteps,
  stepAt,
  stepOf,
  type StepCandidates,
  tieSteps,
} from '../blame/summary-steps.ts';
import { reasonOf, type SummaryStep, type SummaryReason } from '../answer/summary.ts';
import {
  answer,
  hasFullHistory,
  ofKind,
  type AnswerRoot,
  withClaims,
  type Cause,
} from '../answer/cause.ts';
import { ledClaim, type WhyClaim } from '../answer/claims.ts';
import { errorClaims } from '../causes/conflicts.ts';
import { costliestDelay, ordinaryBlame, releaseBlame } from '../waits/costs.ts';
import { delayEffect, gapEffect, waitRemarks } from '../waits/delay-words.ts';
import { tracedOpOf, type Delay, type TracedOp } from '../waits/delays.ts';
import { explainTopic, type Explanation } from '../blame/explanation.ts';
import { whyFailed } from './failures.ts';
import { earlyRelease } from '../waits/slow-release.ts';
import { lostMajority } from '../waits/lost-majority.ts';
import { namedCause, whyStopped } from '../causes/obstacles.ts';
import { endedSentence, reasonsOf, operationDetails } from './operation-details.ts';
import { harmTo } from './operation-harms.ts';
import {
  deadlockStep,
  endStepOf,
  servedStep,
  symptomOf,
  turningPointsOf,
} from './operation-steps.ts';
import { requestOf } from '../causes/requests.ts';
import { culpritFor, harmStep, deviationIn } from '../blame/rule-causes.ts';
import { missedSafeTs } from '../safe-ts/safe-ts.ts';
import { isRaised, settingClause, settingRoot } from '../blame/settings.ts';
import { causedBy, repairOf, commandOfCause, isFault } from '../blame/suspects.ts';
import {
  undelayedWords,
  distanceWords,
  hasReplicated,
  largerShareWords,
  roundTripWords,
  shareWords,
} from './time-words.ts';
import { shiftOf } from '../safe-ts/read-moment.ts';
import { detourOf, servingsOf } from './servers.ts';
import { settingAt } from '../../../topics/cluster/past-settings.ts';
import { obstaclesTo } from '../causes/rule-decisions.ts';
import { releaseWords, upcomingLockWords } from './upcoming-lock.ts';
import { withLostEntry } from './superseded-write.ts';
import { withValue } from './values.ts';
import { delaysToBlame, plainWriteRemarks } from './plain-write.ts';

/** A candidate explanation, with its turning points (`turns`). Its last step, `end`, defaults to the outcome. */
interface OpFinding extends Partial<StepCandidates> {
  readonly reason: SummaryReason;
  readonly question?: string;
  readonly remarks?: readonly string[];
  readonly roots?: readonly AnswerRoot[];
  readonly grounds?: Explanation['grounds'];
  readonly claims?: readonly WhyClaim[];
}

export function whyOperation(query: Query, op: number): Explanation {
  const traced = tracedOpOf(query, op);
  if (traced === null) return explainUnknown(query, op);
  return withLostEntry(query, traced, whyTracedOp(query, traced));
}

/** Explains a traced operation. With `isAboutTime`, the explanation leaves out what the operation read or wrote. */
export function whyTracedOp(query: Query, traced: TracedOp, isAboutTime = false): Explanation {
  const harm = explainHarm(query, traced);
  const finding =
    harm ??
    explainFailure(query, traced) ??
    explainMissedSafeTs(query, traced) ??
    explainDelay(query, traced) ??
    explainDetour(query, traced);
  const findingWithSkew = withShift(query, traced, finding);
  const usual = explanationOf(query, traced, findingWithSkew ?? explainUndelayed(query, traced));
  return harm === null && !isAboutTime ? withValue(query, traced, usual) : usual;
}

/**
 * Extends the explanation of a stale read if clock skew changed its read timestamp. The skew becomes the main answer if
 * `finding` is null, and is otherwise added as a remark.
 */
function withShift(query: Query, traced: TracedOp, finding: OpFinding | null): OpFinding | null {
  const shift = shiftOf(query, traced, traced.to)?.cause;
  if (shift === undefined || finding?.turns?.some((turn) => turn?.n === shift.record.n))
    return finding;
  const roots = [...(finding?.roots ?? []), answer(null, '', () => [shift])];
  if (finding !== null)
    return { ...finding, roots, remarks: [...(finding.remarks ?? []), shift.sentence] };
  return {
    ...findingFromCause(query, traced, shift),
    question: t('Which moment did this read see?'),
    roots,
  };
}

/** Explains a read that was not delayed, but had to go to another replica. */
function explainDetour(query: Query, traced: TracedOp): OpFinding | null {
  const detour = detourOf(query, traced);
  return (
    detour && {
      ...findingFromCause(query, traced, detour),
      turns: [servedStep(query, traced)],
      roots: [answer(null, '', () => [detour])],
    }
  );
}

function findingFromCause(query: Query, { to }: TracedOp, cause: Cause): OpFinding {
  const found = blameAmong(query, [cause], null);
  const blame = found?.reason.root.kind === 'command' ? found : null;
  const clause = cause.effect ?? withoutPeriod(cause.sentence);
  return {
    reason: blame ? withEffect(blame, clause) : simpleReason(withoutPeriod(cause.sentence)),
    claims: blame ? [causedBy(blame.suspect, { from: blame.suspect.cause.record.at, to })] : [],
    root: blame?.step ?? null,
    symptom: stepOf(cause),
  };
}

/** Explains what a transaction spent its time on, from start to finish. */
export function whyTook(query: Query, traced: TracedOp): Explanation {
  const finding = explainDelay(query, traced) ?? timeShares(query, traced);
  const question = t('Where did this transaction’s time go?');
  return explanationOf(query, traced, { ...finding, question });
}

function explanationOf(query: Query, traced: TracedOp, finding: OpFinding): Explanation {
  const { op, started, ended, to, delays } = traced;
  const trace = { ...traced.trace, delayedUntil: Math.max(0, ...delays.map((each) => each.to)) };
  const { question = questionOf(traced), reason, roots = [], claims = [] } = finding;
  const remarks = [...distanceWords(query, trace), ...(finding.remarks ?? [])];
  const { root = null, symptom = null, turns = [], end = endStepOf(query, traced) } = finding;
  const steps = chosenSteps({ root, symptom, turns, end });
  return {
    brief: { question, reason, trace: lengthOf(trace) > 0 ? trace : null, remarks, ...steps },
    roots: [...operationDetails(query, traced), ...roots],
    grounds: finding.grounds,
    claims: [
      { type: 'took', op, from: started.at, to },
      ...delays.flatMap((delay) => delay.claims),
      ...(ended === null ? [] : errorClaims(ended)),
      ...claims,
    ],
  };
}

function explainUnknown(query: Query, op: number): Explanation {
  const found = operationIn(query.world, op);
  const sentence =
    found === null || found.outcome === null
      ? t('Operation {op} is unknown. It never existed, or it is too old to be kept.', { op })
      : paragraph([
          endedSentence(found),
          t('Its records are no longer kept, so Loom cannot tell more.'),
        ]);
  return explainTopic(query, {
    question: t('What became of operation {op}?', { op }),
    answer: answer(null, sentence),
    claims: [{ type: 'cannot-tell', isKept: false }],
  });
}

const REQUEST_KINDS: readonly (readonly [RegExp, string])[] = [
  [/put|delete|cas|insert/, 'write'],
  [/get|scan|read/, 'read'],
  [/commit/, 'commit'],
  [/move/, 'transfer'],
];

const kindOf = ({ type }: ClientRequest): string =>
  REQUEST_KINDS.find(([types]) => types.test(type))?.[1] ?? 'request';

function questionOf({ started, ended, death, trace }: TracedOp): string {
  const operation = t(
    '{kind, select, write {this write} read {this read} commit {this commit} transfer {this transfer} other {this request}}',
    { kind: kindOf(started.event.request) },
  );
  if (death !== null) return t('Why did {operation} never end?', { operation });
  if (ended === null) return t('Why is {operation} still waiting?', { operation });
  const { status } = ended.event.outcome;
  if (status === 'failed') return t('Why did {operation} fail?', { operation });
  if (status === 'undetermined')
    return t('Why is the outcome of {operation} unknown?', { operation });
  if (lengthOf(trace) === 0) return t('Why was {operation} done at once?', { operation });
  return t('Why did {operation} take {time}?', { operation, time: timeTaken(lengthOf(trace)) });
}

const simpleReason = (clause: string): SummaryReason => reasonOf({ kind: 'none', clause });

const regionOf = ({ calls }: TracedOp): number | null =>
  calls.findLast(({ facts }) => facts.region !== undefined)?.facts.region ?? null;

function requestStep(query: Query, { op, started, client }: TracedOp): SummaryStep {
  const [request] = isLoadOp(op) ? [] : requestOf(query, op);
  return request === undefined
    ? stepAt(started, t('{client} began it.', { client: nodeName(client) }))
    : stepOf(request);
}

/** Explains an operation that was affected by a violated guarantee, such as the loss of a confirmed write. */
function explainHarm(query: Query, traced: TracedOp): OpFinding | null {
  const harm = harmTo(query, traced);
  const culprit = harm && culpritFor(query, harm);
  if (harm === null || culprit === null) return null;
  if (ofKind(whyFailed(query, traced), 'lost-entry').length > 0) return null;
  const [root = null, ...deviation] = culprit.steps;
  const end = endStepOf(query, traced);
  const isLater = harm.record.n > end.n;
  const elected = last(query, 'raft/became-leader', harm.record, ({ n }) => n > (root?.n ?? -1));
  const election =
    elected &&
    withClaims(
      stepAt(elected, t('{store} became the leader.', { store: nodeName(elected.id.node) })),
      ledClaim({ store: elected.id.node, region: elected.event.region }, elected.at),
    );
  return {
    question: harm.question ?? t('What went wrong with this operation?'),
    reason: { ...reasonOf(culprit.root, harm.effect), more: culprit.more },
    root,
    symptom: harm.record.n === end.n ? end : harmStep(harm),
    turns: [
      ...deviation,
      isLater ? end : null,
      election,
      servedStep(query, traced),
      requestStep(query, traced),
    ],
    end: isLater ? null : end,
  };
}

/**
 * Explains an operation that died with its client, failed with an error, or did less than was asked. Returns null if
 * the operation merely timed out.
 */
function explainFailure(query: Query, traced: TracedOp): OpFinding | null {
  const { ended, death, client } = traced;
  const causes = death === null ? whyFailed(query, traced) : whyStopped(query, death, client);
  const outcome = ended?.event.outcome;
  const failure = outcome?.status === 'failed' ? outcome.why.type : null;
  if (causes.length === 0 && (failure === null || failure === 'gave-up')) return null;
  const found = blameAmong(query, causes, regionOf(traced));
  // If no fault delayed the lock's owner, blame the request that took the lock.
  const [lock] =
    found && !isFault(commandOfCause(found.suspect.cause)) ? ofKind(causes, 'locked') : [];
  const wait = traced.delays.find(({ cause }) => cause === lock);
  const blame = lock
    ? ((wait && releaseBlame(query, traced.delays, wait, regionOf(traced))) ??
      ordinaryBlame(query, lock, regionOf(traced)))
    : found;
  const request = requestStep(query, traced);
  if (blame === null) return ended && { reason: localFailure(query, ended), root: request };
  const { suspect, others, step } = blame;
  const path = suspect.path.filter(({ kind }) => kind !== 'held-up' && kind !== 'waited');
  const turns = [...path, ...others].map(stepOf);
  const effect =
    outcome === undefined
      ? t('the operation died with it')
      : failure === 'aborted-by-gc'
        ? t('the safe point passed the timestamp of this request')
        : (causes[0]?.effect ??
          blame.reason.effect ??
          (outcome.status === 'ok' ? null : whyWords(outcome)));
  const question =
    ended?.event.request.type === 'gc'
      ? t('Why did it not collect more?')
      : t('What went wrong with this operation?');
  // Say first whose request failed, or it would seem to be the other client's, with which the cause begins.
  const isLost = failure !== null && isRival(blame, client);
  const lead = t('{client}’s request failed.', { client: nodeName(client) });
  return {
    ...(outcome?.status === 'ok' && { question }),
    reason: { ...withEffect(blame, effect), ...(isLost && { lead }) },
    grounds: [...causes, ...obstaclesTo(query, traced)],
    claims: suspect.cause.kind === 'action' ? [causedBy(suspect, traced.trace)] : [],
    root: step,
    symptom: death === null ? (turns[0] ?? null) : request,
    turns: [deadlockStep(query, traced), ...turns, request],
  };
}

/** Whether the blame falls on another client's request. */
function isRival({ suspect }: Blame, client: NodeId): boolean {
  const command = commandOfCause(suspect.cause);
  return command?.type === 'request' && command.client !== client;
}

/** Returns the reason for a failure that has no outside cause, such as a write that is too large. */
function localFailure(query: Query, { id, at, event }: RecordOf<'client/op-ended'>): SummaryReason {
  const { request, outcome } = event;
  if (outcome.status === 'failed' && outcome.why.type === 'entry-too-large')
    return reasonOf(
      settingRoot(query, 'raftstore.raft-entry-max-size', at),
      t('this write has {size, number} bytes', { size: outcome.why.size }),
    );
  return simpleReason(endedWords(nodeName(id.node), { request, outcome, unseen: [] }));
}

/** Explains a stale read that needed the leader, because its timestamp was newer than the replica's safe-ts. */
function explainMissedSafeTs(query: Query, traced: TracedOp): OpFinding | null {
  const miss = missedSafeTs(query, traced);
  const wait = miss && costliestDelay(query, traced.delays, null);
  if (miss === null || wait === null) return miss;
  const remark = asSentence(delayEffect(query, wait.delay, timeTaken(wait.time)));
  return { ...miss, remarks: [remark, ...miss.remarks] };
}

/**
 * Attributes an operation's duration to its costliest wait. Returns null if it never waited, or if it succeeded and its
 * waits took less than a tenth of its time.
 */
function explainDelay(query: Query, traced: TracedOp): OpFinding | null {
  const { trace, delays, ended } = traced;
  const costliest = costliestDelay(query, delaysToBlame(traced), regionOf(traced));
  const isOk = ended?.event.outcome.status === 'ok';
  if (costliest === null || (isOk && 10 * timeOf(delays) < lengthOf(trace))) return null;
  const { delay, suspects, blame, fault, time } = costliest;
  // `gap` is a period in which the Region had no working leader. `deviation` is a student's rule wrongly saying no.
  const { gap } = delay;
  const span = { from: gap?.from ?? trace.from, to: trace.to };
  const effect = gap === null ? delayEffect(query, delay, timeTaken(time)) : gapEffect(query, gap);
  const deviation = deviationIn(query, span, ({ event }) => !event.said);
  const reason =
    deviation === null
      ? delayReason(query, traced, delay, { blame, effect })
      : { ...reasonOf(deviation.root, effect), more: suspects.length };
  const blamedStep = blame?.reason.root.kind === 'chance' ? null : (blame?.step ?? null);
  const root = deviation?.steps[0] ?? blamedStep;
  // List the commands that repaired the faults. Skip those issued after the wait ended, which cannot have helped.
  const repairs = suspects
    .flatMap(({ cause }) => namedCause(query.world, repairOf(query, cause)))
    .filter(({ record }) => record.at <= (gap ?? delay).to);
  const turns = [
    ...(deviation === null ? [] : [...deviation.steps, blamedStep]),
    ...(gap === null ? [] : tieSteps([delay.cause])),
    ...[...suspects.slice(1, 2).map(({ cause }) => cause), ...repairs].map((each) => stepOf(each)),
    ...turningPointsOf(query, traced, delay).filter(({ n }) => n > (root?.n ?? -1)),
  ];
  const claims = fault ? [causedBy(fault, span)] : [];
  if (gap !== null) {
    const { from, to, kind } = gap;
    claims.push({ type: 'leaderless', region: gap.region, from, to, isWorking: kind !== 'vacant' });
  }
  const directCauses = fault ? [] : delay.cause.because();
  const backlogs = ofKind(
    [...directCauses, ...ofKind(directCauses, 'refused').flatMap((each) => each.because())],
    'crowd',
  );
  claims.push(...backlogs.flatMap((each) => each.claims ?? []));
  if (reason === null) claims.push({ type: 'cannot-tell', isKept: delay.cost !== 'unknown' });
  // A Region without a leader also costs the calls that time out, so count every wait during that gap.
  const lost = gap === null ? time : Math.max(time, timeOf(within(delays, gap)));
  const lead = isOk ? largerShareWords(trace, lost) : null;
  return {
    reason: {
      ...(reason ?? simpleReason(t('{effect}, and Loom cannot tell why', { effect }))),
      ...(lead !== null && { lead }),
    },
    grounds: deviation === null ? reasonsOf(query, traced, delay) : undefined,
    remarks: [
      gap === null ? waitRemarks(traced.trace, delay) : [],
      upcomingLockWords(query, traced) ?? releaseWords(query, traced) ?? [],
      backlogs.map(({ sentence }) => sentence),
      plainWriteRemarks(query, traced),
    ].flat(),
    claims,
    root,
    symptom: symptomOf(query, traced, delay),
    turns,
    end: endStepOf(query, traced, true),
  };
}

/** These waits are part of how TiKV works, so they need no further reason. */
const SELF_EVIDENT: readonly Delay['cost'][] = [
  'backoff',
  'busy',
  'held',
  'latch',
  'lock',
  'queue',
  'conflict',
];

/** Returns the reason for a delay, or null if the records give none. */
function delayReason(
  query: Query,
  { trace: { from: at }, ended, client }: TracedOp,
  delay: Delay,
  { blame, effect }: { readonly blame: Blame | null; readonly effect: string },
): SummaryReason | null {
  const { gap, cost, cause, from, facts } = delay;
  const isByChance = blame === null || blame.reason.root.kind === 'chance';
  const isNew = last(query, 'raft/became-leader', from) === null && hasFullHistory(query);
  if (isNew && isByChance && cost !== 'backoff') {
    const startup = simpleReason(t('The cluster had only just started'));
    return withLongTimeout(query, { ...startup, effect }, at);
  }
  if (blame === null || (gap === null && blame.suspect.cause.kind === 'timeout-drawn'))
    return SELF_EVIDENT.includes(cost) || cause.because().length > 0 ? simpleReason(effect) : null;
  const isForVoters = facts.region !== undefined && (cost === 'leader' || cost === 'majority');
  const lost = isForVoters ? lostMajority(query, blame, facts.region) : null;
  if (lost !== null) return withEffect(blame, lost);
  if (gap !== null) return withLongTimeout(query, withEffect(blame, effect), at);
  const hasLongTimeout =
    cost === 'answer' &&
    ended?.event.outcome.status !== 'failed' &&
    isRaised(query, 'client.rpc-timeout', at);
  const reason = withEffect(blame, effect);
  if (isRival(blame, client) && reason.effect === effect && reason.because === null) {
    // A rival that was already releasing the lock is not to blame if a setting made that slow.
    const release = earlyRelease(query, delay);
    const slow = release && timeShares(query, release).reason;
    return slow?.effect
      ? { ...slow, effect, because: slow.effect }
      : { ...reason, isEffectFirst: true };
  }
  return hasLongTimeout
    ? { ...reason, because: settingClause(query, 'client.rpc-timeout', at) }
    : reason;
}

/** Explains an operation that had no significant delay. */
function explainUndelayed(query: Query, traced: TracedOp): OpFinding {
  const { op, client, ended, trace, delays, causes } = traced;
  const deviation = deviationIn(query, trace, ({ event }) => !event.said && ended === null);
  if (deviation !== null) {
    const effect = t('{client} is still waiting', { client: nodeName(client) });
    const [root = null, symptom = null] = deviation.steps;
    return { reason: reasonOf(deviation.root, effect), root, symptom };
  }
  const shares = timeShares(query, traced);
  if (ended !== null && ended.event.outcome.status !== 'ok')
    return { ...shares, reason: localFailure(query, ended), remarks: [] };
  const isClean =
    shares.reason.root.kind === 'none' &&
    delays.length === 0 &&
    traced.death === null &&
    ofKind(causes, 'locked').length === 0 &&
    !hasFailedCall(query, client, op, trace);
  const clause = isClean ? undelayedWords(query, traced) : null;
  if (clause === null) return shares;
  const claims: WhyClaim[] = [
    { type: 'calm', op },
    ...servingsOf(query, traced).map(({ claim }) => claim),
  ];
  if (ended !== null) claims.push({ type: 'replicated', op, isSo: hasReplicated(traced) });
  return { ...shares, reason: simpleReason(clause), remarks: [], claims };
}

/** The setting that determines each kind of cost. */
const SETTING_OF: Readonly<
  Partial<Record<Delay['cost'], 'network.latency' | 'disk.fsync' | 'cpu.request-time'>>
> = { network: 'network.latency', disk: 'disk.fsync', cpu: 'cpu.request-time' };

/** Explains an operation by what took the most time, and blames a setting if an unusually high value caused that. */
function timeShares(query: Query, traced: TracedOp): OpFinding {
  const { client, trace } = traced;
  const [largest] = partsOf(trace).toSorted((a, b) => b.time - a.time);
  const setting = largest && SETTING_OF[largest.cost];
  const isSettingToBlame =
    setting !== undefined &&
    settingAt(query, setting, trace.from) > 0 &&
    isRaised(query, setting, trace.from) &&
    (largest?.cost !== 'network' || distanceWords(query, trace).length === 0);
  const effect = t(
    '{client} spent {time} {cost, select, disk {waiting for disks} cpu {being served} other {on round trips}}',
    { client: nodeName(client), time: timeTaken(largest?.time ?? 0), cost: largest?.cost ?? '' },
  );
  return {
    reason: isSettingToBlame
      ? reasonOf(settingRoot(query, setting, trace.from), effect)
      : simpleReason(shareWords(trace)),
    remarks: roundTripWords(trace),
    root: requestStep(query, traced),
    turns: turningPointsOf(query, traced, null),
  };
}
