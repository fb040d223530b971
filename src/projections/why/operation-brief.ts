// The brief about an operation: why it took as long as it did, failed, or is still waiting.

import { t } from '../../language/translate.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';

import { whyWords } from '../clients/failure-words.ts';
import { endedWords } from '../clients/outcome-words.ts';
import { nameIn, nodeName, seconds } from '../state/format.ts';
import { blameAmong, blameOn, withEffect, withLongTimeout, type Blame } from './blame.ts';
import { chosenSteps, stepAt, stepOf } from './brief-steps.ts';
import { reasonOf, type Brief, type BriefStep, type Reason } from './brief.ts';
import { callsOf, longestUsual } from './calls.ts';
import type { Cause } from './cause.ts';
import { dearestDelay } from './costs.ts';
import { delayEffect } from './delay-words.ts';
import { delaysOf, ofKind, type Delay, type Journey } from './delays.ts';
import { faultSpan, gapSpan, lockSpan, repairOf } from './fault-spans.ts';
import { lostMajority } from './lost-majority.ts';
import { commandCause } from './obstacles.ts';
import { harmTo } from './operation-harms.ts';
import { endOf, symptomOf, turnsOf } from './operation-steps.ts';
import { courseOf, operationCauses } from './operations.ts';
import { requestOf } from './requests.ts';
import { culpritFor, harmStep, strayIn } from './rule-causes.ts';
import { during, last, type Asked, type RecordOf } from '../journal/search.ts';
import { isRaised, settingClause, settingRoot } from './settings.ts';
import { commandOf } from './suspects.ts';
import {
  lengthOf,
  partsOf,
  slicesOf,
  stretchesOf,
  withRetriesMerged,
  type Slice,
} from './time-bar.ts';
import type { OperationKind, TimeBar } from './time-parts.ts';
import { deadlockWords, whyFailed } from './transactions.ts';

const KINDS: readonly (readonly [RegExp, OperationKind])[] = [
  [/put|delete|cas|insert/, 'write'],
  [/get|scan|read/, 'read'],
  [/commit/, 'commit'],
  [/move/, 'transfer'],
];

const kindOf = ({ type }: ClientRequest): OperationKind =>
  KINDS.find(([types]) => types.test(type))?.[1] ?? 'request';

/** An operation with its time measured. */
interface Measured extends Journey {
  readonly slices: readonly Slice[];
  readonly bar: TimeBar;
}

/** Null if the operation's start is not on record. */
export function operationBrief(asked: Asked, op: number): Brief | null {
  const course = courseOf(asked, op);
  const { started, ended, span } = course;
  if (started === null) return null;
  const client = started.id.node;
  const calls = callsOf(asked, course, client);
  const journey = { ...course, client, calls, causes: operationCauses(asked, course) };

  const raw = slicesOf(span, delaysOf(asked, journey));
  const slices = withRetriesMerged(
    raw,
    longestUsual(asked, span.from, 4),
    ended?.event.outcome.status === 'ok',
  );
  const operation = kindOf(started.event.request);
  const isAsked = requestOf(asked, op).some((cause) => commandOf(cause)?.type === 'request');
  const parts = partsOf(slices, operation);
  const bar = {
    ...span,
    op,
    operation,
    isAsked,
    parts,
    stretches: stretchesOf(slices),
    cause: null,
  };
  const measured = { ...journey, slices, bar };
  const question = questionOf(asked, measured);
  const brief =
    harmed(asked, measured) ??
    refused(asked, measured) ??
    delayed(asked, measured) ??
    calm(asked, measured);
  return { question, ...brief, bar: parts.length === 0 ? null : brief.bar };
}

function questionOf({ world }: Asked, { ended, span, bar }: Measured): string {
  const operation = t(
    '{kind, select, write {this write} read {this read} commit {this commit} transfer {this transfer} other {this request}}',
    { kind: bar.operation },
  );
  if (ended === null)
    return span.to < world.at
      ? t('Why did {operation} never end?', { operation })
      : t('Why is {operation} still waiting?', { operation });
  const { status } = ended.event.outcome;
  if (status === 'failed') return t('Why did {operation} fail?', { operation });
  if (status === 'undetermined')
    return t('Why is the outcome of {operation} unknown?', { operation });
  if (lengthOf(span) === 0) return t('Why was {operation} done at once?', { operation });
  return t('Why did {operation} take {time}?', { operation, time: seconds(lengthOf(span)) });
}

type Answer = Omit<Brief, 'question'> & { readonly question?: string };

const regionOf = ({ routes }: Journey): number | null => routes.at(-1)?.event.regionId ?? null;

const requestStep = (asked: Asked, { op, started, bar }: Measured): BriefStep | null => {
  const [request] = bar.isAsked ? requestOf(asked, op) : [];
  if (request !== undefined) return stepOf(asked, request);
  return started && stepAt(started, t('{client} began it.', { client: nodeName(started.id.node) }));
};

const readOf = (
  asked: Asked,
  { client, span }: Journey,
): RecordOf<'raftstore/read-served'> | null =>
  during(asked, 'raftstore/read-served', span, ({ event }) => event.client === client).at(-1) ??
  null;

function servedStep(asked: Asked, journey: Journey): BriefStep | null {
  const read = readOf(asked, journey);
  if (read === null) return null;
  const sentence = t(
    '{path, select, local {{store} answered from its lease.} replica {{store} answered as a follower.} other {{store} answered as the leader.}}',
    { path: read.event.path, store: nodeName(read.id.node) },
  );
  return stepAt(read, sentence);
}

/** Something happened to it that the rules forbid. */
function harmed(asked: Asked, measured: Measured): Answer | null {
  if (ofKind(measured.causes, 'lost-entry').length > 0) return null;
  const harm = harmTo(asked, measured);
  const culprit = harm && culpritFor(asked, harm);
  if (harm === null || culprit === null) return null;
  const [root = null, ...stray] = culprit.steps;
  const end = endOf(asked, measured);
  const isLater = harm.record.n > end.n;
  const elected = last(asked, 'raft/became-leader', harm.record, ({ n }) => n > (root?.n ?? -1));
  const election =
    elected === null
      ? []
      : [stepAt(elected, t('{store} became the leader.', { store: nodeName(elected.id.node) }))];
  const request = requestStep(asked, measured);
  return {
    question: harm.question ?? t('What went wrong with this operation?'),
    reason: { ...reasonOf(culprit.root, harm.effect), more: culprit.more },
    bar: null,
    ...chosenSteps({
      root,
      symptom: harm.record.n === end.n ? end : harmStep(harm),
      turns: [
        ...stray,
        ...(isLater ? [end] : []),
        ...election,
        servedStep(asked, measured),
        request,
      ],
      end: isLater ? null : end,
    }),
  };
}

/** The causes of an outcome that no amount of waiting explains. */
function failureCauses(asked: Asked, { ended, causes }: Journey): Cause[] {
  if (ended === null) return [];
  const lost = ofKind(causes, 'lost-entry', 'earlier-failure');
  if (lost.length > 0) return lost;
  const { outcome } = ended.event;
  if (outcome.status !== 'failed') return [];
  if (outcome.why.type === 'no-transaction')
    return causes.filter(({ kind }) => kind === 'action').slice(0, -1);
  return /^lock-/.test(outcome.why.type) ? ofKind(causes, 'locked') : whyFailed(asked, ended);
}

/** It failed for a reason of its own, such as a conflict. Null if it ran out of time instead. */
function refused(asked: Asked, measured: Measured): Answer | null {
  const { ended, bar } = measured;
  if (ended === null) return null;
  const causes = failureCauses(asked, measured);
  const { outcome } = ended.event;
  const isRefused = outcome.status === 'failed' && outcome.why.type !== 'gave-up';
  if (causes.length === 0 && !isRefused) return null;
  const blame = blameAmong(asked, causes, regionOf(measured));
  const request = requestStep(asked, measured);
  const end = endOf(asked, measured);
  if (blame === null) {
    const steps = chosenSteps({ root: request, symptom: null, turns: [], end });
    return { reason: ownFailure(asked, ended), bar, ...steps };
  }
  const path = blame.suspect.path
    .filter(({ kind }) => kind !== 'held-up')
    .map((each) => stepOf(asked, each));
  const turns = [...path, ...blame.others.map((each) => stepOf(asked, each)), request];
  const why = outcome.status === 'ok' ? null : whyWords(outcome);
  const error = isRefused && outcome.why.type === 'txn-refused' ? outcome.why.error : null;
  const effect = error?.kind === 'Deadlock' ? deadlockWords(asked, error) : blame.reason.effect;
  return {
    ...(outcome.status === 'ok' && { question: t('What went wrong with this operation?') }),
    reason: withEffect(blame, effect ?? why),
    bar,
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
  const clause = endedWords(nodeName(id.node), { request, outcome, unseen: [] });
  return reasonOf({ kind: 'none', clause });
}

/** It had to wait for something. Null if it did not. */
function delayed(asked: Asked, measured: Measured): Answer | null {
  const { slices, bar } = measured;
  const dearest = dearestDelay(slices);
  if (dearest === null) return null;
  const { delay, suspect, others } = dearest;
  const region = delay.gap?.region ?? regionOf(measured);
  const blame =
    suspect === null
      ? blameAmong(asked, delay.causes, region)
      : blameOn(asked, suspect, others, region);
  const spent = bar.parts.find(({ kind }) => kind === delay.kind)?.time ?? 0;
  if (spent === 0) return null;
  const effect = delayEffect(asked, measured, delay, spent);
  const stuck = { from: delay.gap?.from ?? bar.from, to: bar.to };
  const stray = strayIn(asked, stuck, ({ event }) => !event.said);
  const reason =
    stray === null
      ? delayReason(asked, measured, delay, { blame, effect })
      : { ...reasonOf(stray.root, effect), more: suspect === null ? 0 : 1 + others.length };
  const fault = blame?.suspect.cause.kind === 'action' ? blame.suspect.cause : null;
  const own = blame?.reason.root.kind === 'chance' ? null : (blame?.step ?? null);
  const root = stray?.steps[0] ?? own;
  const symptom = symptomOf(asked, measured, delay, bar.operation);
  const turns = [
    ...(stray === null ? [] : [...stray.steps, own]),
    ...(blame?.others.slice(0, 1).map((each) => stepOf(asked, each)) ?? []),
    ...repairsOf(asked, delay, [...(fault === null ? [] : [fault]), ...(blame?.others ?? [])]),
    ...turnsOf(asked, measured, delay).filter(({ n }) => n > (root?.n ?? -1)),
  ];
  const first = root ?? (symptom === null ? requestStep(asked, measured) : null);
  return {
    reason,
    bar: { ...bar, cause: causeSpan(asked, delay, fault) },
    ...chosenSteps({ root: first, symptom, turns, end: endOf(asked, measured, true) }),
  };
}

/** A repair after the next election came too late to matter. */
const repairsOf = (asked: Asked, { gap }: Delay, faults: readonly Cause[]): BriefStep[] =>
  faults
    .flatMap((fault) => commandCause(repairOf(asked, fault)))
    .filter(({ record }) => record.at <= (gap?.to ?? Infinity))
    .map((repair) => stepOf(asked, repair));

function causeSpan(asked: Asked, delay: Delay, fault: Cause | null): TimeBar['cause'] {
  if (delay.gap !== undefined) return gapSpan(delay.gap, fault);
  if (delay.kind === 'lock') return lockSpan(asked, delay);
  return fault && faultSpan(asked, fault);
}

function delayReason(
  asked: Asked,
  { span, ended }: Measured,
  delay: Delay,
  { blame, effect }: { readonly blame: Blame | null; readonly effect: string },
): Reason {
  const at = span.from;
  if (blame === null) {
    if (delay.kind === 'network')
      return reasonOf(settingRoot(asked, 'network.latency', at), effect);
    if (delay.kind === 'disk' && isRaised(asked, 'disk.fsync', at))
      return reasonOf(settingRoot(asked, 'disk.fsync', at), effect);
  }
  const isFirst =
    delay.gap?.leader === null || asked.records.ofType('raft/became-leader').length === 0;
  if (isFirst && (blame === null || blame.reason.root.kind === 'chance')) {
    const start = reasonOf(
      { kind: 'none', clause: t('The cluster had only just started') },
      effect,
    );
    return withLongTimeout(asked, start, at);
  }
  if (blame === null || (delay.gap === undefined && blame.suspect.cause.kind === 'timeout-drawn'))
    return reasonOf({ kind: 'none', clause: t('No fault is behind this: {effect}', { effect }) });
  const lost = delay.gap === undefined ? null : lostMajority(asked, blame, delay.gap.region);
  if (lost !== null) return withEffect(blame, lost);
  const reason = withEffect(blame, effect);
  if (delay.gap !== undefined) return withLongTimeout(asked, reason, at);
  const outcome = ended?.event.outcome;
  const hasGivenUp = outcome?.status === 'failed' && outcome.why.type === 'gave-up';
  const isPatient =
    !hasGivenUp && delay.kind === 'store' && isRaised(asked, 'client.rpc-timeout', at);
  return isPatient
    ? { ...reason, because: settingClause(asked, 'client.rpc-timeout', at) }
    : reason;
}

/** Nothing held it up, unless its client died. */
function calm(asked: Asked, measured: Measured): Answer {
  const { causes, bar, ended, span } = measured;
  const end = endOf(asked, measured);
  const request = requestStep(asked, measured);
  const isDead = ended === null && span.to < asked.world.at;
  const isSound = ended === null || ended.event.outcome.status === 'ok';
  const blame =
    isDead || !isSound ? blameAmong(asked, causes.slice(0, -1), regionOf(measured)) : null;
  if (blame !== null) {
    const effect = isDead ? t('the operation died with it') : blame.reason.effect;
    const steps = chosenSteps({ root: blame.step, symptom: request, turns: [], end });
    return { reason: { ...blame.reason, effect }, bar, ...steps };
  }
  const stray = strayIn(asked, span, ({ event }) => !event.said && ended === null);
  if (stray !== null) {
    const effect = t('{client} is still waiting', { client: nodeName(measured.client) });
    const [root = null, symptom = null] = stray.steps;
    return {
      reason: reasonOf(stray.root, effect),
      bar,
      ...chosenSteps({ root, symptom, turns: [], end }),
    };
  }
  const turns = turnsOf(asked, measured, null);
  const reason = reasonOf({ kind: 'none', clause: calmWords(asked, measured) });
  return { reason, bar, ...chosenSteps({ root: request, symptom: null, turns, end }) };
}

function calmWords(asked: Asked, measured: Measured): string {
  const { ended, calls, client: node, bar } = measured;
  const client = nodeName(node);
  if (ended === null)
    return t('Nothing has gone wrong so far: {client} is waiting for an answer', { client });
  if (ended.event.outcome.status !== 'ok')
    return endedWords(client, { ...ended.event, unseen: [] });
  const slow = calls.find(({ isSlow }) => isSlow);
  if (slow !== undefined)
    return t('No fault explains this, but {node} took {time} to answer', {
      node: nameIn(asked.world, slow.node),
      time: seconds(lengthOf(slow)),
    });
  const stores = calls.filter(({ region }) => region !== null);
  const [only, ...more] = stores;
  if (only === undefined)
    return calls.length === 0
      ? t('Nothing went wrong: {client} needed no other node for this', { client })
      : t('Nothing went wrong: {client} only had to ask PD', { client });
  if (more.length > 0)
    return t('Nothing went wrong: {client} had to make {count} calls to PD and the stores', {
      client,
      count: calls.length,
    });
  const store = nodeName(only.node);
  const read = readOf(asked, measured);
  if (read === null || bar.operation === 'write')
    return t('Nothing went wrong: {store} had to get it onto a majority of the disks', { store });
  if (read.event.path === 'local')
    return t('Nothing went wrong: {store} answered at once, under its lease', { store });
  return read.event.path === 'replica'
    ? t('Nothing went wrong: {store} had to ask its leader how far to apply', { store })
    : t('Nothing went wrong: {store} had to confirm that it is still the leader', { store });
}
