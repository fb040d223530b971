// Why an operation took as long as it did, failed, or is still waiting, and why a client waits.

import { paragraph, t } from '../../language/translate.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { whyWords } from '../clients/failure-words.ts';
import { endedWords } from '../clients/outcome-words.ts';
import { operation as operationIn } from '../cluster/questions.ts';
import { last, type Asked, type RecordOf, type Span } from '../journal/search.ts';
import { nodeName, seconds } from '../state/format.ts';
import { wasRefused } from '../trace/calls.ts';
import { partsOf } from '../trace/parts.ts';
import { lengthOf, timeOf } from '../trace/spans.ts';
import { blameAmong, blameOn, withEffect, withLongTimeout, type Blame } from './blame.ts';
import { chosenSteps, stepAt, stepOf } from './brief-steps.ts';
import { reasonOf, type Brief, type BriefStep, type Reason } from './brief.ts';
import { answer, explained, isWhole, ofKind, type Cause } from './cause.ts';
import type { Claim } from './claims.ts';
import { errorClaims } from './conflicts.ts';
import { dearestDelay, type Dearest } from './costs.ts';
import { delayEffect, gapEffect } from './delay-words.ts';
import { handled, journeyOf, type Journey } from './delays.ts';
import type { Explanation } from './explanation.ts';
import { deadlockWords, operationCauses, whyFailed } from './failures.ts';
import { lostMajority } from './lost-majority.ts';
import { whyDown } from './why-down.ts';
import { commandCause, whyStopped } from './obstacles.ts';
import { endedSentence, operationDetails } from './operation-details.ts';
import { harmTo } from './operation-harms.ts';
import { endOf, symptomOf, turnsOf } from './operation-steps.ts';
import { repairOf } from './repairs.ts';
import { requestOf } from './requests.ts';
import { culpritFor, harmStep, strayIn } from './rule-causes.ts';
import { heldSafePoint } from './safe-point.ts';
import { isRaised, settingClause, settingRoot } from './settings.ts';
import { commandOf, isWork, type Suspect } from './suspects.ts';
import { calmWords, hasReplicated, roundTripWords, shareWords } from './time-words.ts';
import { explain } from './topic-brief.ts';

export function whyClient(asked: Asked, id: NodeId): Explanation {
  const state = asked.world.clients[id];
  const client = nodeName(id);
  const current = state?.open[0] ?? state?.ended.at(-1);
  const down = state === undefined ? null : whyDown(asked, id);
  if (down !== null) return down;
  if (current !== undefined) return whyOperation(asked, current.op);
  const sentence =
    state === undefined
      ? t('There is no client {client}.', { client })
      : t('{client} has not sent a request yet.', { client });
  return explain(asked, {
    question: t('Why is {client} idle?', { client }),
    answer: answer(null, sentence),
  });
}

/** What one of the ways to answer adds to the question and the trace. */
type Finding = Pick<Brief, 'reason' | 'steps' | 'symptom'> &
  Partial<Brief> & { readonly claims?: readonly Claim[] };

export function whyOperation(asked: Asked, op: number): Explanation {
  const journey = journeyOf(asked, op);
  if (journey === null) return forgotten(asked, op);
  const { trace } = journey;
  const { claims = [], ...finding } =
    harmed(asked, journey) ??
    refused(asked, journey) ??
    died(asked, journey) ??
    delayed(asked, journey) ??
    calm(asked, journey);
  const [first, ...details] = operationDetails(asked, journey);
  const held = heldSafePoint(asked, journey);
  const isTimed = lengthOf(trace) > 0;
  return {
    brief: {
      question: questionOf(journey),
      trace: isTimed ? trace : null,
      remarks: [],
      ...finding,
    },
    roots: [explained(first, () => [...held, ...operationCauses(asked, op)]), ...details],
    claims: [
      { type: 'took', op, from: trace.from, to: trace.to },
      ...journey.delays.flatMap((delay) => delay.claims),
      ...(journey.ended === null ? [] : errorClaims(journey.ended)),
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

const regionOf = ({ calls }: Journey): number | null =>
  calls.findLast(({ facts }) => facts.region !== undefined)?.facts.region ?? null;

function requestStep(asked: Asked, { op, started, client }: Journey): BriefStep {
  const [request] = isLoadOp(op) ? [] : requestOf(asked, op);
  return request === undefined
    ? stepAt(started, t('{client} began it.', { client: nodeName(client) }))
    : stepOf(asked, request);
}

function servedStep(asked: Asked, { calls }: Journey): BriefStep | null {
  const read = calls.flatMap((call) => handled(asked, call, 'raftstore/read-served')).at(-1);
  if (read === undefined) return null;
  const sentence = t(
    '{path, select, local {{store} answered from its lease.} replica {{store} answered as a follower.} other {{store} answered as the leader.}}',
    { path: read.event.path, store: nodeName(read.id.node) },
  );
  return stepAt(read, sentence);
}

/** A command may act through earlier events, such as an election, so its effect begins with the oldest cause on the way. */
const causedBy = ({ cause, path }: Suspect, { from, to }: Span): Claim => ({
  type: 'caused',
  command: cause.record.n,
  from: Math.min(from, ...path.map(({ record }) => record.at)),
  to,
});

/** Something happened to it that the rules forbid. */
function harmed(asked: Asked, journey: Journey): Finding | null {
  const harm = harmTo(asked, journey);
  const culprit = harm && culpritFor(asked, harm);
  if (
    harm === null ||
    culprit === null ||
    ofKind(whyFailed(asked, journey), 'lost-entry').length > 0
  )
    return null;
  const [root = null, ...stray] = culprit.steps;
  const end = endOf(asked, journey);
  const isLater = harm.record.n > end.n;
  const elected = last(asked, 'raft/became-leader', harm.record, ({ n }) => n > (root?.n ?? -1));
  const election =
    elected &&
    stepAt(elected, t('{store} became the leader.', { store: nodeName(elected.id.node) }));
  return {
    question: harm.question ?? t('What went wrong with this operation?'),
    reason: { ...reasonOf(culprit.root, harm.effect), more: culprit.more },
    ...chosenSteps({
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
    }),
  };
}

/** It failed for a reason of its own, such as a conflict, or did less than it was asked. Null if it only ran out of time. */
function refused(asked: Asked, journey: Journey): Finding | null {
  const { ended } = journey;
  if (ended === null) return null;
  const held = heldSafePoint(asked, journey);
  const causes = [...held, ...whyFailed(asked, journey)];
  const { outcome } = ended.event;
  const isRefused = outcome.status === 'failed' && outcome.why.type !== 'gave-up';
  if (causes.length === 0 && !isRefused) return null;
  const blame = blameAmong(asked, causes, regionOf(journey));
  const request = requestStep(asked, journey);
  const end = endOf(asked, journey);
  if (blame === null)
    return {
      reason: ownFailure(asked, ended),
      ...chosenSteps({ root: request, symptom: null, turns: [], end }),
    };
  const path = blame.suspect.path
    .filter(({ kind }) => kind !== 'held-up' && kind !== 'waited')
    .map((each) => stepOf(asked, each));
  const turns = [...path, ...blame.others.map((each) => stepOf(asked, each)), request];
  const error = isRefused && outcome.why.type === 'txn-refused' ? outcome.why.error : null;
  const effect =
    error?.kind === 'Deadlock'
      ? deadlockWords(asked, error)
      : isRefused && outcome.why.type === 'aborted-by-gc'
        ? t('the safe point passed the timestamp of this request')
        : (causes[0]?.gist?.effect ??
          blame.reason.effect ??
          (outcome.status === 'ok' ? null : whyWords(outcome)));
  const question =
    held.length > 0 ? t('Why did it not collect more?') : t('What went wrong with this operation?');
  return {
    ...(outcome.status === 'ok' && { question }),
    reason: withEffect(blame, effect),
    claims: blame.suspect.cause.kind === 'action' ? [causedBy(blame.suspect, journey.trace)] : [],
    ...chosenSteps({ root: blame.step, symptom: path[0] ?? null, turns, end }),
  };
}

/** The request itself could not work. */
function ownFailure(asked: Asked, { id, at, event }: RecordOf<'client/op-ended'>): Reason {
  const { request, outcome } = event;
  if (outcome.status === 'failed' && outcome.why.type === 'entry-too-large')
    return reasonOf(
      settingRoot(asked, 'raftstore.raft-entry-max-size', at),
      t('this write has {size, number} bytes', { size: outcome.why.size }),
    );
  return reasonOf({
    kind: 'none',
    clause: endedWords(nodeName(id.node), { request, outcome, unseen: [] }),
  });
}

function died(asked: Asked, journey: Journey): Finding | null {
  const { death, client } = journey;
  const blame = death && blameAmong(asked, whyStopped(asked, death, client), null);
  if (blame === null) return null;
  return {
    reason: { ...blame.reason, effect: t('the operation died with it') },
    claims: [causedBy(blame.suspect, journey.trace)],
    ...chosenSteps({
      root: blame.step,
      symptom: requestStep(asked, journey),
      turns: [],
      end: endOf(asked, journey),
    }),
  };
}

/** It had to wait for something. Null if all its waits together were under a tenth of its time. */
function delayed(asked: Asked, journey: Journey): Finding | null {
  const { trace, delays, ended } = journey;
  const dearest = dearestDelay(delays);
  const isOk = ended?.event.outcome.status === 'ok';
  if (dearest === null || (isOk && 10 * timeOf(delays) < lengthOf(trace))) return null;
  const { delay, suspect, others } = dearest;
  const { gap } = delay;
  const region = gap?.region ?? regionOf(journey);
  const blame =
    suspect === null
      ? ordinaryBlame(asked, delay.cause, region)
      : blameOn(asked, suspect, others, region);
  const effect = gap === null ? delayEffect(asked, delay, dearest.time) : gapEffect(asked, gap);
  const stray = strayIn(
    asked,
    { from: gap?.from ?? trace.from, to: trace.to },
    ({ event }) => !event.said,
  );
  const reason =
    stray === null
      ? delayReason(asked, journey, dearest, { blame, effect })
      : { ...reasonOf(stray.root, effect), more: suspect === null ? 0 : 1 + others.length };
  const faults = suspect === null ? [] : [suspect, ...others].map(({ cause }) => cause);
  const own = blame?.reason.root.kind === 'chance' ? null : (blame?.step ?? null);
  const root = stray?.steps[0] ?? own;
  const turns = [
    ...(stray === null ? [] : [...stray.steps, own]),
    ...faults.slice(1, 2).map((each) => stepOf(asked, each)),
    ...repairsOf(asked, faults, gap?.to ?? delay.to),
    ...turnsOf(asked, journey, delay).filter(({ n }) => n > (root?.n ?? -1)),
  ];
  const claims: Claim[] = [];
  if (gap !== null)
    claims.push({
      type: 'leaderless',
      region: gap.region,
      from: gap.from,
      to: gap.to,
      isWorking: gap.kind !== 'vacant',
    });
  if (suspect !== null)
    claims.push(causedBy(suspect, { from: gap?.from ?? trace.from, to: trace.to }));
  if (reason === null) claims.push({ type: 'cannot-tell', isKept: delay.cost !== 'unknown' });
  const clause = t('{effect}, and Loom cannot tell why', { effect });
  return {
    reason: reason ?? reasonOf({ kind: 'none', clause }),
    claims,
    ...chosenSteps({
      root,
      symptom: symptomOf(asked, journey, delay),
      turns,
      end: endOf(asked, journey, true),
    }),
  };
}

/** A wait without a disturbance behind it: another request, a setting, a plan of PD, or chance. */
function ordinaryBlame(asked: Asked, wait: Cause, region: number | null): Blame | null {
  const direct = wait.because().filter((each) => isWork(commandOf(each)));
  return blameAmong(asked, [direct.length > 0 ? { ...wait, because: () => direct } : wait], region);
}

/** A repair after the wait's end came too late to matter. */
const repairsOf = (asked: Asked, faults: readonly Cause[], until: number): BriefStep[] =>
  faults
    .flatMap((fault) => commandCause(repairOf(asked, fault)))
    .filter(({ record }) => record.at <= until)
    .map((repair) => stepOf(asked, repair));

/** These waits are part of how TiKV works, so they need no further reason. */
const SELF_EVIDENT: readonly Dearest['delay']['cost'][] = [
  'backoff',
  'latch',
  'lock',
  'queue',
  'conflict',
];

/** Null if the records give no reason. */
function delayReason(
  asked: Asked,
  { trace: { from: at }, ended }: Journey,
  { delay: { gap, cost, cause, from, facts } }: Dearest,
  { blame, effect }: { readonly blame: Blame | null; readonly effect: string },
): Reason | null {
  const isByChance = blame === null || blame.reason.root.kind === 'chance';
  const isNew = last(asked, 'raft/became-leader', from, () => true) === null && isWhole(asked);
  if (isNew && isByChance && cost !== 'backoff')
    return withLongTimeout(
      asked,
      reasonOf({ kind: 'none', clause: t('The cluster had only just started') }, effect),
      at,
    );
  if (blame === null || (gap === null && blame.suspect.cause.kind === 'timeout-drawn'))
    return SELF_EVIDENT.includes(cost) || cause.because().length > 0
      ? reasonOf({ kind: 'none', clause: effect })
      : null;
  const isForVoters = facts.region !== undefined && (cost === 'leader' || cost === 'majority');
  const lost = isForVoters ? lostMajority(asked, blame, facts.region) : null;
  if (lost !== null) return withEffect(blame, lost);
  if (gap !== null) return withLongTimeout(asked, withEffect(blame, effect), at);
  const isPatient =
    cost === 'answer' &&
    ended?.event.outcome.status !== 'failed' &&
    isRaised(asked, 'client.rpc-timeout', at);
  const reason = withEffect(blame, effect);
  return isPatient
    ? { ...reason, because: settingClause(asked, 'client.rpc-timeout', at) }
    : reason;
}

/** Nothing held it up for long. */
function calm(asked: Asked, journey: Journey): Finding {
  const { op, ended, trace, delays, causes } = journey;
  const end = endOf(asked, journey);
  const stray = strayIn(asked, trace, ({ event }) => !event.said && ended === null);
  if (stray !== null) {
    const effect = t('{client} is still waiting', { client: nodeName(journey.client) });
    const [root = null, symptom = null] = stray.steps;
    return {
      reason: reasonOf(stray.root, effect),
      ...chosenSteps({ root, symptom, turns: [], end }),
    };
  }
  const steps = chosenSteps({
    root: requestStep(asked, journey),
    symptom: null,
    turns: turnsOf(asked, journey, null),
    end,
  });
  if (ended !== null && ended.event.outcome.status !== 'ok')
    return { reason: ownFailure(asked, ended), ...steps };
  const remarks = roundTripWords(trace);
  const [most] = partsOf(trace).toSorted((a, b) => b.time - a.time);
  const setting = most?.cost === 'disk' ? 'disk.fsync' : 'network.latency';
  if (most !== undefined && isRaised(asked, setting, trace.from)) {
    const effect = t(
      '{client} spent {time} {cost, select, disk {waiting for disks} other {on round trips}}',
      { client: nodeName(journey.client), time: seconds(most.time), cost: most.cost },
    );
    return { reason: reasonOf(settingRoot(asked, setting, trace.from), effect), remarks, ...steps };
  }
  const isClean =
    delays.length === 0 &&
    journey.death === null &&
    ofKind(causes, 'locked').length === 0 &&
    !wasRefused(asked, journey.client, op, trace);
  const clause = isClean ? calmWords(asked, journey) : null;
  if (clause === null)
    return { reason: reasonOf({ kind: 'none', clause: shareWords(trace) }), remarks, ...steps };
  const claims: Claim[] = [{ type: 'calm', op }];
  if (ended !== null) claims.push({ type: 'replicated', op, isSo: hasReplicated(journey) });
  return { reason: reasonOf({ kind: 'none', clause }), claims, ...steps };
}
