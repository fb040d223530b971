// Explains why an operation took as long as it did, failed, or is still waiting, and why a client is waiting.

import { paragraph, t } from '../../../../language/translate.ts';
import { isLoadOp } from '../../../../tikv/client/load-runner.ts';
import type { ClientRequest } from '../../../../tikv/client/request.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { whyWords } from '../../../topics/clients/failure-words.ts';
import { endedWords } from '../../../topics/clients/outcome-words.ts';
import { operation as operationIn } from '../../../topics/cluster/questions.ts';
import { last, type Asked, type RecordOf } from '../../../topics/journal/search.ts';
import { nodeName, seconds } from '../../../state/format.ts';
import { hasFailedCall } from '../../../topics/journal/calls.ts';
import { partsOf } from '../../../topics/trace/parts.ts';
import { lengthOf, timeOf } from '../../../topics/trace/spans.ts';
import { asSentence, withoutStop } from '../../../topics/wording/line.ts';
import { blameAmong, withEffect, withLongTimeout, type Blame } from '../blame/blame.ts';
import { chosenSteps, stepAt, stepOf, type Candidates, tieSteps } from '../blame/brief-steps.ts';
import { reasonOf, type BriefStep, type Reason } from '../answer/brief.ts';
import { answer, isWhole, ofKind, type Root, claiming, type Cause } from '../answer/cause.ts';
import { led, type Claim } from '../answer/claims.ts';
import { errorClaims } from '../causes/conflicts.ts';
import { dearestDelay, ordinaryBlame } from '../waits/costs.ts';
import { delayEffect, gapEffect } from '../waits/delay-words.ts';
import { journeyOf, type Delay, type Journey } from '../waits/delays.ts';
import { explain, type Explanation } from '../blame/explanation.ts';
import { whyFailed } from './failures.ts';
import { lostMajority } from '../waits/lost-majority.ts';
import { whyDown } from '../replicas/why-down.ts';
import { namedCause, whyStopped } from '../causes/obstacles.ts';
import { endedSentence, groundsOf, operationDetails } from './operation-details.ts';
import { harmTo } from './operation-harms.ts';
import { endOf, servedStep, symptomOf, turnsOf } from './operation-steps.ts';
import { requestOf } from '../causes/requests.ts';
import { culpritFor, harmStep, strayIn } from '../blame/rule-causes.ts';
import { missedSafeTs } from '../safe-ts/safe-ts.ts';
import { isRaised, settingClause, settingRoot } from '../blame/settings.ts';
import { causedBy, repairOf, commandOf, isFault } from '../blame/suspects.ts';
import {
  calmWords,
  distanceWords,
  hasReplicated,
  roundTripWords,
  shareWords,
} from './time-words.ts';
import { shiftOf } from '../safe-ts/read-moment.ts';
import { detourOf, servingsOf } from './servers.ts';
import { settingAt } from '../../../topics/cluster/past-settings.ts';
import { obstaclesTo } from '../causes/rulings.ts';
import { stepAround } from '../../../topics/clients/step-requests.ts';
import { unmetLockWords } from './unmet-lock.ts';
import { withValue } from './values.ts';

export function whyClient(asked: Asked, id: NodeId): Explanation {
  const state = asked.world.clients[id];
  const client = nodeName(id);
  const current = state?.open[0] ?? state?.ended.at(-1);
  const down = state === undefined ? null : whyDown(asked, id);
  if (down !== null) return down;
  if (current !== undefined)
    return whyOperation(asked, (stepAround(asked.world, current.op)?.asked ?? current).op);
  const sentence =
    state === undefined
      ? t('There is no client {client}.', { client })
      : t('{client} has not sent a request yet.', { client });
  return explain(asked, {
    question: t('Why is {client} idle?', { client }),
    answer: answer(null, sentence),
  });
}

/** One explanation of an operation. Unless it sets `end`, its last step is the end of the operation. */
interface Finding extends Partial<Candidates> {
  readonly reason: Reason;
  readonly question?: string;
  readonly remarks?: readonly string[];
  readonly roots?: readonly Root[];
  readonly grounds?: Explanation['grounds'];
  readonly claims?: readonly Claim[];
}

export function whyOperation(asked: Asked, op: number): Explanation {
  const journey = journeyOf(asked, op);
  return journey === null ? forgotten(asked, op) : whyJourney(asked, journey);
}

/** With `isAboutTime`, the answer leaves out what the operation read or wrote. */
export function whyJourney(asked: Asked, journey: Journey, isAboutTime = false): Explanation {
  const harm = harmed(asked, journey);
  const finding =
    harm ??
    refused(asked, journey) ??
    missed(asked, journey) ??
    delayed(asked, journey) ??
    diverted(asked, journey);
  const usual = explanationOf(
    asked,
    journey,
    withShift(asked, journey, finding) ?? calm(asked, journey),
  );
  return harm === null && !isAboutTime ? withValue(asked, journey, usual) : usual;
}

/**
 * Extends the explanation of a stale read if clock skew changed its read timestamp. The skew becomes the main answer if
 * `finding` is null, and is otherwise added as a remark.
 */
function withShift(asked: Asked, journey: Journey, finding: Finding | null): Finding | null {
  const shift = shiftOf(asked, journey, journey.to)?.cause;
  if (shift === undefined || finding?.turns?.some((turn) => turn?.n === shift.record.n))
    return finding;
  const roots = [...(finding?.roots ?? []), answer(null, '', () => [shift])];
  if (finding !== null)
    return { ...finding, roots, remarks: [...(finding.remarks ?? []), shift.sentence] };
  return {
    ...decidedBy(asked, journey, shift),
    question: t('Which moment did this read see?'),
    roots,
  };
}

/** Explains a read that was not delayed, but had to go to another replica. */
function diverted(asked: Asked, journey: Journey): Finding | null {
  const detour = detourOf(asked, journey);
  return (
    detour && {
      ...decidedBy(asked, journey, detour),
      turns: [servedStep(asked, journey)],
      roots: [answer(null, '', () => [detour])],
    }
  );
}

function decidedBy(asked: Asked, { to }: Journey, cause: Cause): Finding {
  const found = blameAmong(asked, [cause], null);
  const blame = found?.reason.root.kind === 'command' ? found : null;
  const clause = cause.effect ?? withoutStop(cause.sentence);
  return {
    reason: blame ? withEffect(blame, clause) : plain(withoutStop(cause.sentence)),
    claims: blame ? [causedBy(blame.suspect, { from: blame.suspect.cause.record.at, to })] : [],
    root: blame?.step ?? null,
    symptom: stepOf(cause),
  };
}

/** Explains what a transaction spent its time on, from start to finish. */
export function whyTook(asked: Asked, journey: Journey): Explanation {
  const finding = delayed(asked, journey) ?? timeShares(asked, journey);
  return explanationOf(asked, journey, {
    ...finding,
    question: t('Where did this transaction’s time go?'),
  });
}

function explanationOf(asked: Asked, journey: Journey, finding: Finding): Explanation {
  const { op, started, ended, to, delays } = journey;
  const trace = { ...journey.trace, delayedUntil: Math.max(0, ...delays.map((each) => each.to)) };
  const { question = questionOf(journey), reason, roots = [], claims = [] } = finding;
  const remarks = [...distanceWords(asked, trace), ...(finding.remarks ?? [])];
  const { root = null, symptom = null, turns = [], end = endOf(asked, journey) } = finding;
  const steps = chosenSteps({ root, symptom, turns, end });
  return {
    brief: { question, reason, trace: lengthOf(trace) > 0 ? trace : null, remarks, ...steps },
    roots: [...operationDetails(asked, journey), ...roots],
    grounds: finding.grounds,
    claims: [
      { type: 'took', op, from: started.at, to },
      ...delays.flatMap((delay) => delay.claims),
      ...(ended === null ? [] : errorClaims(ended)),
      ...claims,
    ],
  };
}

function forgotten(asked: Asked, op: number): Explanation {
  const found = operationIn(asked.world, op);
  const sentence =
    found === null || found.outcome === null
      ? t('Operation {op} is unknown. It never existed, or it is too old to be kept.', { op })
      : paragraph([
          endedSentence(found),
          t('Its records are no longer kept, so Loom cannot tell more.'),
        ]);
  return explain(asked, {
    question: t('What became of operation {op}?', { op }),
    answer: answer(null, sentence),
    claims: [{ type: 'cannot-tell', isKept: false }],
  });
}

const KINDS: readonly (readonly [RegExp, string])[] = [
  [/put|delete|cas|insert/, 'write'],
  [/get|scan|read/, 'read'],
  [/commit/, 'commit'],
  [/move/, 'transfer'],
];

const kindOf = ({ type }: ClientRequest): string =>
  KINDS.find(([types]) => types.test(type))?.[1] ?? 'request';

function questionOf({ started, ended, death, trace }: Journey): string {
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
  return t('Why did {operation} take {time}?', { operation, time: seconds(lengthOf(trace)) });
}

const plain = (clause: string): Reason => reasonOf({ kind: 'none', clause });

const regionOf = ({ calls }: Journey): number | null =>
  calls.findLast(({ facts }) => facts.region !== undefined)?.facts.region ?? null;

function requestStep(asked: Asked, { op, started, client }: Journey): BriefStep {
  const [request] = isLoadOp(op) ? [] : requestOf(asked, op);
  return request === undefined
    ? stepAt(started, t('{client} began it.', { client: nodeName(client) }))
    : stepOf(request);
}

/** Explains an operation for which the cluster violated a guarantee, for example by losing a confirmed write. */
function harmed(asked: Asked, journey: Journey): Finding | null {
  const harm = harmTo(asked, journey);
  const culprit = harm && culpritFor(asked, harm);
  if (harm === null || culprit === null) return null;
  if (ofKind(whyFailed(asked, journey), 'lost-entry').length > 0) return null;
  const [root = null, ...stray] = culprit.steps;
  const end = endOf(asked, journey);
  const isLater = harm.record.n > end.n;
  const elected = last(asked, 'raft/became-leader', harm.record, ({ n }) => n > (root?.n ?? -1));
  const election =
    elected &&
    claiming(
      stepAt(elected, t('{store} became the leader.', { store: nodeName(elected.id.node) })),
      led({ store: elected.id.node, region: elected.event.region }, elected.at),
    );
  return {
    question: harm.question ?? t('What went wrong with this operation?'),
    reason: { ...reasonOf(culprit.root, harm.effect), more: culprit.more },
    root,
    symptom: harm.record.n === end.n ? end : harmStep(harm),
    turns: [
      ...stray,
      isLater ? end : null,
      election,
      servedStep(asked, journey),
      requestStep(asked, journey),
    ],
    end: isLater ? null : end,
  };
}

/**
 * Explains an operation that died with its client, failed with an error, or did less than was asked. Returns null if
 * the operation only ran out of time.
 */
function refused(asked: Asked, journey: Journey): Finding | null {
  const { ended, death, client } = journey;
  const causes = death === null ? whyFailed(asked, journey) : whyStopped(asked, death, client);
  const outcome = ended?.event.outcome;
  const failure = outcome?.status === 'failed' ? outcome.why.type : null;
  if (causes.length === 0 && (failure === null || failure === 'gave-up')) return null;
  const found = blameAmong(asked, causes, regionOf(journey));
  // If no fault delayed the lock's owner, blame the request that took the lock.
  const [lock] = found && !isFault(commandOf(found.suspect.cause)) ? ofKind(causes, 'locked') : [];
  const blame = lock ? ordinaryBlame(asked, lock, regionOf(journey)) : found;
  const request = requestStep(asked, journey);
  if (blame === null) return ended && { reason: ownFailure(asked, ended), root: request };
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
  return {
    ...(outcome?.status === 'ok' && { question }),
    reason: withEffect(blame, effect),
    grounds: [...causes, ...obstaclesTo(asked, journey)],
    claims: suspect.cause.kind === 'action' ? [causedBy(suspect, journey.trace)] : [],
    root: step,
    symptom: death === null ? (turns[0] ?? null) : request,
    turns: [...turns, request],
  };
}

/** Returns the reason for a failure that has no outside cause, such as a write that is too large. */
function ownFailure(asked: Asked, { id, at, event }: RecordOf<'client/op-ended'>): Reason {
  const { request, outcome } = event;
  if (outcome.status === 'failed' && outcome.why.type === 'entry-too-large')
    return reasonOf(
      settingRoot(asked, 'raftstore.raft-entry-max-size', at),
      t('this write has {size, number} bytes', { size: outcome.why.size }),
    );
  return plain(endedWords(nodeName(id.node), { request, outcome, unseen: [] }));
}

/** Explains a stale read that needed the leader, because its timestamp was newer than the replica's safe-ts. */
function missed(asked: Asked, journey: Journey): Finding | null {
  const miss = missedSafeTs(asked, journey);
  const wait = miss && dearestDelay(asked, journey.delays, null);
  if (miss === null || wait === null) return miss;
  const remark = asSentence(delayEffect(asked, wait.delay, seconds(wait.time)));
  return { ...miss, remarks: [remark, ...miss.remarks] };
}

/**
 * Explains an operation by its costliest wait. Returns null if it never waited, or if it succeeded and its waits took
 * less than a tenth of its time.
 */
function delayed(asked: Asked, journey: Journey): Finding | null {
  const { trace, delays, ended } = journey;
  const dearest = dearestDelay(asked, delays, regionOf(journey));
  const isOk = ended?.event.outcome.status === 'ok';
  if (dearest === null || (isOk && 10 * timeOf(delays) < lengthOf(trace))) return null;
  const { delay, suspects, blame, fault, time } = dearest;
  const { gap } = delay;
  const span = { from: gap?.from ?? trace.from, to: trace.to };
  const effect = gap === null ? delayEffect(asked, delay, seconds(time)) : gapEffect(asked, gap);
  const stray = strayIn(asked, span, ({ event }) => !event.said);
  const reason =
    stray === null
      ? delayReason(asked, journey, delay, { blame, effect })
      : { ...reasonOf(stray.root, effect), more: suspects.length };
  const own = blame?.reason.root.kind === 'chance' ? null : (blame?.step ?? null);
  const root = stray?.steps[0] ?? own;
  // List the commands that repaired the faults. Skip those issued after the wait ended, which cannot have helped.
  const repairs = suspects
    .flatMap(({ cause }) => namedCause(asked.world, repairOf(asked, cause)))
    .filter(({ record }) => record.at <= (gap ?? delay).to);
  const turns = [
    ...(stray === null ? [] : [...stray.steps, own]),
    ...(gap === null ? [] : tieSteps([delay.cause])),
    ...[...suspects.slice(1, 2).map(({ cause }) => cause), ...repairs].map((each) => stepOf(each)),
    ...turnsOf(asked, journey, delay).filter(({ n }) => n > (root?.n ?? -1)),
  ];
  const claims = fault ? [causedBy(fault, span)] : [];
  if (gap !== null) {
    const { from, to, kind } = gap;
    claims.push({ type: 'leaderless', region: gap.region, from, to, isWorking: kind !== 'vacant' });
  }
  const direct = fault ? [] : delay.cause.because();
  const crowds = ofKind(
    [...direct, ...ofKind(direct, 'refused').flatMap((each) => each.because())],
    'crowd',
  );
  claims.push(...crowds.flatMap((each) => each.claims ?? []));
  if (reason === null) claims.push({ type: 'cannot-tell', isKept: delay.cost !== 'unknown' });
  return {
    reason: reason ?? plain(t('{effect}, and Loom cannot tell why', { effect })),
    grounds: stray === null ? groundsOf(asked, journey, delay) : undefined,
    remarks: [unmetLockWords(asked, journey) ?? [], crowds.map(({ sentence }) => sentence)].flat(),
    claims,
    root,
    symptom: symptomOf(asked, journey, delay),
    turns,
    end: endOf(asked, journey, true),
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
  asked: Asked,
  { trace: { from: at }, ended, client }: Journey,
  { gap, cost, cause, from, facts }: Delay,
  { blame, effect }: { readonly blame: Blame | null; readonly effect: string },
): Reason | null {
  const isByChance = blame === null || blame.reason.root.kind === 'chance';
  const isNew = last(asked, 'raft/became-leader', from, () => true) === null && isWhole(asked);
  if (isNew && isByChance && cost !== 'backoff')
    return withLongTimeout(asked, { ...plain(t('The cluster had only just started')), effect }, at);
  if (blame === null || (gap === null && blame.suspect.cause.kind === 'timeout-drawn'))
    return SELF_EVIDENT.includes(cost) || cause.because().length > 0 ? plain(effect) : null;
  const isForVoters = facts.region !== undefined && (cost === 'leader' || cost === 'majority');
  const lost = isForVoters ? lostMajority(asked, blame, facts.region) : null;
  if (lost !== null) return withEffect(blame, lost);
  if (gap !== null) return withLongTimeout(asked, withEffect(blame, effect), at);
  const isPatient =
    cost === 'answer' &&
    ended?.event.outcome.status !== 'failed' &&
    isRaised(asked, 'client.rpc-timeout', at);
  const reason = withEffect(blame, effect);
  const command = commandOf(blame.suspect.cause);
  if (command?.type === 'request' && command.client !== client && reason.effect === effect)
    return { ...reason, isEffectFirst: true };
  return isPatient
    ? { ...reason, because: settingClause(asked, 'client.rpc-timeout', at) }
    : reason;
}

/** Explains an operation that had no significant delay. */
function calm(asked: Asked, journey: Journey): Finding {
  const { op, client, ended, trace, delays, causes } = journey;
  const stray = strayIn(asked, trace, ({ event }) => !event.said && ended === null);
  if (stray !== null) {
    const effect = t('{client} is still waiting', { client: nodeName(client) });
    const [root = null, symptom = null] = stray.steps;
    return { reason: reasonOf(stray.root, effect), root, symptom };
  }
  const shares = timeShares(asked, journey);
  if (ended !== null && ended.event.outcome.status !== 'ok')
    return { ...shares, reason: ownFailure(asked, ended), remarks: [] };
  const isClean =
    shares.reason.root.kind === 'none' &&
    delays.length === 0 &&
    journey.death === null &&
    ofKind(causes, 'locked').length === 0 &&
    !hasFailedCall(asked, client, op, trace);
  const clause = isClean ? calmWords(asked, journey) : null;
  if (clause === null) return shares;
  const claims: Claim[] = [
    { type: 'calm', op },
    ...servingsOf(asked, journey).map(({ claim }) => claim),
  ];
  if (ended !== null) claims.push({ type: 'replicated', op, isSo: hasReplicated(journey) });
  return { ...shares, reason: plain(clause), remarks: [], claims };
}

const SETTING_OF: Readonly<
  Partial<Record<Delay['cost'], 'network.latency' | 'disk.fsync' | 'cpu.request-time'>>
> = { network: 'network.latency', disk: 'disk.fsync', cpu: 'cpu.request-time' };

/** Says what took most of the operation's time. If a raised setting made that part slow, the setting is blamed. */
function timeShares(asked: Asked, journey: Journey): Finding {
  const { client, trace } = journey;
  const [most] = partsOf(trace).toSorted((a, b) => b.time - a.time);
  const setting = most && SETTING_OF[most.cost];
  const isSet =
    setting !== undefined &&
    settingAt(asked, setting, trace.from) > 0 &&
    isRaised(asked, setting, trace.from) &&
    (most?.cost !== 'network' || distanceWords(asked, trace).length === 0);
  const effect = t(
    '{client} spent {time} {cost, select, disk {waiting for disks} cpu {being served} other {on round trips}}',
    { client: nodeName(client), time: seconds(most?.time ?? 0), cost: most?.cost ?? '' },
  );
  return {
    reason: isSet
      ? reasonOf(settingRoot(asked, setting, trace.from), effect)
      : plain(shareWords(trace)),
    remarks: roundTripWords(trace),
    root: requestStep(asked, journey),
    turns: turnsOf(asked, journey, null),
  };
}
