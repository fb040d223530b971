// The steps of a brief about an operation: its first symptom, its turning points and its end.

import { t } from '../../language/translate.ts';
import type { RegionError } from '../../tikv/raftstore/message.ts';
import { endedHeadline } from '../clients/outcome-words.ts';
import { nameIn, nodeName } from '../state/format.ts';
import { asSentence } from '../wording/line.ts';
import { stepAt, stepNow, stepOf } from './brief-steps.ts';
import type { BriefStep, Exchange } from './brief.ts';
import { hasFailed, type Call } from './calls.ts';
import type { CauseKind } from './cause.ts';
import type { Delay, Journey } from './delays.ts';
import { during, last, type Asked } from '../journal/search.ts';
import { suspectsIn } from './suspects.ts';
import type { OperationKind } from './time-parts.ts';

const REPLIES: Readonly<Partial<Record<RegionError['type'], () => string>>> = {
  NotLeader: () => t('“I am not the leader.”'),
  RegionNotFound: () => t('“I do not have that Region.”'),
  EpochNotMatch: () => t('“That Region has changed.”'),
  KeyNotInRegion: () => t('“That key is not in this Region.”'),
  DiskFull: () => t('“The disk is full.”'),
  ServerIsBusy: () => t('“I am busy.”'),
  StaleCommand: () => t('“I am no longer the leader.”'),
  ProposalInMergingMode: () => t('“The Region is being merged.”'),
  RecoveryInProgress: () => t('“A recovery is under way.”'),
  RaftEntryTooLarge: () => t('“That is too large.”'),
};

function exchangeOf({ sent, node, refusal, repliedAt }: Call): Exchange {
  const ends = { from: sent.event.from, to: node };
  if (refusal !== null) {
    const words = REPLIES[refusal.event.error.type]?.() ?? t('“Not now.”');
    return { ...ends, isAnswered: true, isRefused: true, words };
  }
  // The step shows the moment of the call, when even a late answer had not left.
  const words = repliedAt === null ? t('No answer (context: from a store)') : t('No answer yet');
  return { ...ends, isAnswered: false, isRefused: repliedAt === null, words };
}

/** The first sign that the operation was held up by this wait. */
export function symptomOf(
  asked: Asked,
  journey: Journey,
  delay: Delay,
  operation: OperationKind,
): BriefStep | null {
  const [met] = delay.kind === 'lock' || delay.kind === 'conflict' ? delay.causes : [];
  if (met !== undefined) return stepOf(asked, met);
  const hindered = journey.calls.filter(
    (call) =>
      call.to >= delay.from &&
      (delay.kind === 'pd') === (call.region === null) &&
      (delay.node ?? call.node) === call.node &&
      (hasFailed(call) || call.isSlow || call.repliedAt === null),
  );
  // A store that says no shows more than one that is down, unless the silence itself took long.
  const call = hindered.find(({ refusal, isSlow }) => refusal !== null || isSlow) ?? hindered[0];
  if (call === undefined) return null;
  const values = {
    client: nodeName(journey.client),
    node: nameIn(asked.world, call.node),
    isRepeated: journey.calls.filter(hasFailed).length > 1,
  };
  const sentence = symptomWords(call, values, operation);
  return { ...stepAt(call.refusal ?? call.sent, sentence), exchange: exchangeOf(call) };
}

function symptomWords(
  call: Call,
  { client, node, isRepeated }: { client: string; node: string; isRepeated: boolean },
  operation: OperationKind,
): string {
  if (call.refusal !== null)
    return t(
      '{client} tried to {operation, select, write {write} read {read} commit {commit} transfer {transfer} other {send it}}{isRepeated, select, true {, was turned away, and kept retrying} other { and was turned away}}.',
      { client, operation, isRepeated },
    );
  if (call.repliedAt !== null)
    return t('{client} asked {node}, and the answer was slow to come.', { client, node });
  return isRepeated
    ? t('{client} got no answer from {node}, and kept retrying.', { client, node })
    : t('{client} asked {node} and got no answer.', { client, node });
}

/** These causes are moments of their own. The others only sum up a time. */
const TURNS: readonly CauseKind[] = [
  'elected',
  'campaign',
  'stepped-down',
  'stopped',
  'split-vote',
  'region-changed',
  'frozen',
  'conflict',
  'rolled-back',
  'lost-entry',
  'recovery-stage',
  'earlier-failure',
  'committed',
];

/** What changed the course of this wait, the most telling first. */
export function turnsOf(asked: Asked, journey: Journey, delay: Delay | null): BriefStep[] {
  const own = suspectsIn(delay?.causes ?? []).map(({ cause }) => cause);
  const others = journey.causes.filter(({ kind }) => kind !== 'committed' || !delay?.gap);
  const turns = [own, others].flatMap((causes) =>
    TURNS.flatMap((kind) => causes.find((cause) => cause.kind === kind) ?? []),
  );
  return [...turns.map((cause) => stepOf(asked, cause)), ...lockEnd(asked, journey, delay)];
}

function lockEnd(asked: Asked, { op, client }: Journey, delay: Delay | null): BriefStep[] {
  if (delay?.kind !== 'lock') return [];
  const settled = last(asked, 'client/lock-settled', delay.to, ({ event }) => event.op === op);
  if (settled === null || settled.event.status === 'alive') {
    const [ended] = during(
      asked,
      'txn/lock-wait-ended',
      { ...delay, from: delay.to },
      ({ event }) => ['released', 'resumed'].includes(event.reason),
    );
    return ended === undefined ? [] : [stepAt(ended, t('The lock was released.'))];
  }
  const sentence = t(
    '{status, select, committed {{client} learned that the lock’s owner had committed.} pushed {{client} pushed the lock’s owner to a later timestamp, and read on.} other {{client} found the lock expired or given up, and removed it.}}',
    { status: settled.event.status, client: nodeName(client) },
  );
  return [stepAt(settled, sentence)];
}

/** `isAboutTime` tells a success by its number of attempts, and not by its result. */
export function endOf(
  asked: Asked,
  { ended, client: node, span, routes }: Journey,
  isAboutTime = false,
): BriefStep {
  const client = nodeName(node);
  if (ended === null)
    return span.to < asked.world.at
      ? { ...stepNow(asked, t('{client} died without an answer.', { client }), node), at: span.to }
      : stepNow(asked, t('{client} is still waiting.', { client }), node);
  const { request, outcome } = ended.event;
  const attempt = routes.at(-1)?.event.attempt ?? 1;
  const isSingle = ['put', 'get', 'delete', 'cas'].includes(request.type);
  if (outcome.status === 'undetermined')
    return stepAt(
      ended,
      t('{client} stopped waiting, and cannot know whether it worked.', { client }),
    );
  if (outcome.status === 'failed' && outcome.why.type === 'gave-up')
    return stepAt(ended, t('{client} gave up.', { client }));
  if (outcome.status !== 'ok' || attempt === 1 || !isSingle || !isAboutTime)
    return stepAt(ended, asSentence(endedHeadline(client, { request, outcome, unseen: [] })));
  const sentence = t(
    '{client}’s {attempt, selectordinal, =2 {second} =3 {third} =4 {fourth} =5 {fifth} =6 {sixth} =7 {seventh} =8 {eighth} =9 {ninth} =10 {tenth} one {#st} two {#nd} few {#rd} other {#th}} attempt worked.',
    { client, attempt },
  );
  return stepAt(ended, sentence);
}
