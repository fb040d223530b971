// What an operation waited for at each moment, and the causes behind each wait.

import type { JournalRecord } from '../../sim/record.ts';
import { isRaw } from '../../tikv/client/request.ts';
import { microsOf } from '../../tikv/config.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { pdNode } from '../cluster/pd-group.ts';
import { storeOfPeer } from '../cluster/region.ts';
import { hasFailed, type Call } from './calls.ts';
import type { Cause, CauseKind } from './cause.ts';
import { regionWaits } from './disk-waits.ts';
import { leaderGaps, type LeaderGap } from './leader-gaps.ts';
import { noMajority, regionAt } from './majority.ts';
import {
  diskTroubles,
  linkTroubles,
  outages,
  SLOW_DISK,
  stopsOf,
  whyStopped,
} from './obstacles.ts';
import { operation, type Course } from './operations.ts';
import { pdOutages } from './pd-leadership.ts';
import {
  during,
  isOf,
  last,
  type Asked,
  type Member,
  type RecordOf,
  type Span,
} from '../journal/search.ts';
import { isRaised } from './settings.ts';
import { commandOf, disturbances, suspectsIn } from './suspects.ts';
import type { DelayKind } from './time-parts.ts';

export interface Delay extends Span {
  readonly kind: DelayKind;
  readonly causes: readonly Cause[];
  /** The node that did not answer. */
  readonly node?: NodeId;
  readonly gap?: LeaderGap;
  /** Of several slow stores, the one whose answer completed the majority. */
  readonly slowest?: NodeId | null;
}

/** An operation's records, with the top of its tree of causes. */
export interface Journey extends Course {
  readonly client: NodeId;
  readonly calls: readonly Call[];
  readonly causes: readonly Cause[];
}

export const ofKind = (causes: readonly Cause[], ...kinds: readonly CauseKind[]): Cause[] =>
  causes.filter(({ kind }) => kinds.includes(kind));

/** The waits may overlap, and reach beyond the operation. */
export function delaysOf(asked: Asked, journey: Journey): Delay[] {
  const gaps = vacancies(asked, journey);
  const others = [
    ...pauses(asked, journey),
    ...recoveries(asked, journey),
    ...queueing(asked, journey),
    ...lockWaits(asked, journey),
    ...journey.calls.flatMap((call) => callDelays(asked, journey, call)),
    ...journey.waits.map((wait) => backoff(asked, journey, wait)),
    ...retries(journey),
  ];
  // A client that knocks at a dead store on its way to the new leader is only retrying.
  const isKnocking = ({ kind, node }: Delay): boolean =>
    kind === 'store' &&
    gaps.length > 0 &&
    !journey.calls.some((call) => call.node === node && call.isSlow);
  return [...gaps, ...others.filter((delay) => !isKnocking(delay))];
}

function pauses(asked: Asked, { client, span }: Journey): Delay[] {
  return stopsOf(asked, client, span)
    .filter(({ event }) => event.type === 'node/paused')
    .map((stop) => {
      const after = { from: stop.at, to: span.to };
      const [resumed] = during(asked, 'node/resumed', after, ({ event }) => event.node === client);
      const causes = whyStopped(asked, stop, client);
      return { kind: 'paused', from: stop.at, to: resumed?.at ?? span.to, causes };
    });
}

/** A request waits until its client has finished an earlier step of a transaction. */
function queueing(asked: Asked, { client, op, span, routes }: Journey): Delay[] {
  const begun = routes[0]?.at ?? span.to;
  const earlier = last(
    asked,
    'client/op-ended',
    begun,
    ({ id, event }) => id.node === client && event.op < op,
  );
  if (earlier === null || earlier.at <= span.from || isRaw(earlier.event.request)) return [];
  return [
    { kind: 'queue', from: span.from, to: earlier.at, causes: operation(asked, earlier.event.op) },
  ];
}

function recoveries(asked: Asked, { causes, span }: Journey): Delay[] {
  return ofKind(causes, 'recovery-wait').map((cause) => {
    const from = cause.record.at;
    const [end] = during(asked, 'pd/recovery-stage', { from, to: span.to }, ({ event }) =>
      ['Finished', 'Failed'].includes(event.stage),
    );
    return { kind: 'recovery', from, to: end?.at ?? span.to, causes: [cause] };
  });
}

/** A gap costs time only from the first call to its Region that failed or hung. */
function vacancies(asked: Asked, { calls, span, routes }: Journey): Delay[] {
  return [...new Set(routes.map(({ event }) => event.regionId))].flatMap((region) => {
    const ours = calls.filter((call) => call.region === region);
    const hindered = ours.filter(
      (call) => call.repliedAt === null || hasFailed(call) || call.isSlow,
    );
    const [first] = hindered;
    const final = hindered.at(-1);
    if (first === undefined || final === undefined) return [];
    const from = first.from === routes[0]?.at ? span.from : first.from;
    const after = ours.slice(ours.indexOf(final) + 1).find(({ repliedAt }) => repliedAt !== null);
    const to = hasFailed(final) ? (after?.from ?? span.to) : final.to;
    return leaderGaps(asked, region, { from: first.from, to }).map((gap): Delay => ({
      kind: gap.kind === 'alone' ? 'majority' : 'leader',
      from: Math.max(from, gap.from),
      to: Math.min(to, gap.to),
      causes: gap.causes,
      gap,
    }));
  });
}

/** A wait for a lock lasts from meeting it until the last record of dealing with it. */
function lockWaits(asked: Asked, { causes, op, span, waits }: Journey): Delay[] {
  return ofKind(causes, 'locked').flatMap((cause): Delay[] => {
    const { event, at: from } = cause.record;
    const since = { from, to: span.to };
    if (event.type === 'txn/lock-wait-started') {
      const isOurs = ({ event: each }: { event: { startTs: unknown } }): boolean =>
        each.startTs === event.startTs;
      const started = during(asked, 'txn/lock-wait-started', since, isOurs);
      const ended = during(asked, 'txn/lock-wait-ended', since, isOurs);
      const to = ended.length < started.length ? span.to : (ended.at(-1)?.at ?? span.to);
      return [{ kind: 'lock', from, to, causes: [cause] }];
    }
    if (event.type !== 'client/lock-met') return [];
    const settled = during(
      asked,
      'client/lock-settled',
      since,
      (each) => each.event.op === op && each.event.lockTs === event.lockTs,
    ).at(-1);
    if (settled === undefined) return [{ kind: 'lock', ...since, causes: [cause] }];
    const rest = waits.find(({ at }) => at === settled.at);
    const isOver = rest === undefined || settled.event.status !== 'alive';
    // A client that finds the lock alive backs off before it tries again.
    const to = isOver ? settled.at : endOf(rest);
    return [{ kind: 'lock', from, to, causes: [cause] }];
  });
}

const endOf = ({ at, event }: RecordOf<'client/backed-off'>): Micros => at + microsOf(event.waitMs);

/** What kept a node from answering during this time. Null if nothing is known to have. */
function silenceOf(asked: Asked, client: NodeId, node: NodeId, span: Span): Delay | null {
  const stopped = outages(asked, node, span);
  if (stopped.length > 0) return { kind: 'store', ...span, node, causes: stopped };
  const causes = bothWays(asked, client, node, span);
  return causes.length === 0 ? null : { kind: 'link', ...span, node, causes };
}

const bothWays = (asked: Asked, client: NodeId, node: NodeId, span: Span): Cause[] => [
  ...linkTroubles(asked, { from: client, to: node }, span),
  ...linkTroubles(asked, { from: node, to: client }, span),
];

function pdDelay(asked: Asked, client: NodeId, node: NodeId, span: Span): Delay {
  const causes = [
    ...pdOutages(asked, span),
    ...bothWays(asked, client, node, span),
    ...diskTroubles(asked, node, span, SLOW_DISK),
  ];
  return { kind: 'pd', ...span, node, causes };
}

function callDelays(asked: Asked, { client }: Journey, call: Call): Delay[] {
  const { from, to, node, region, arrivedAt, repliedAt } = call;
  const span = { from, to };
  const flights = [
    { from, to: arrivedAt ?? to },
    { from: repliedAt ?? to, to },
  ];
  const atNode = { from: arrivedAt ?? to, to: repliedAt ?? to };
  const isUsual = !call.isSlow && call.givenUp === null;
  const usual = isUsual ? bySettings(asked, call, flights, atNode) : [];
  if (isUsual && repliedAt !== null) return usual;
  if (region === null) {
    const pd = pdDelay(asked, client, node, span);
    return isUsual && pd.causes.length === 0 ? usual : [pd];
  }
  const silent = silenceOf(asked, client, node, span);
  const inside = storeDelay(asked, call, atNode);
  if (silent === null && inside !== null) return [inside];
  if (silent === null)
    return call.givenUp === null ? usual : [{ kind: 'store', ...span, node, causes: [] }];
  if (silent.kind === 'store' || repliedAt === null) return [silent];
  return [...flights.map((flight) => ({ ...silent, ...flight })), ...(inside ? [inside] : [])];
}

/** An ordinary call is slow too if the settings make every message or every disk write slow. */
function bySettings(asked: Asked, call: Call, flights: readonly Span[], atNode: Span): Delay[] {
  const isFar = isRaised(asked, 'network.latency', call.from);
  const isDiskSlow = isRaised(asked, 'disk.fsync', call.from) && call.region !== null;
  const syncs = isDiskSlow
    ? during(asked, 'raft/persisted', atNode, ({ id }) => id.node === call.node).slice(-1)
    : [];
  const disk = syncs.map(({ at }): Delay => ({ kind: 'disk', ...atNode, to: at, causes: [] }));
  const network = [...flights, atNode].map((span): Delay => ({
    kind: 'network',
    ...span,
    causes: [],
  }));
  return [...disk, ...(isFar ? network : [])];
}

/** What a store waited for while it had the call. */
function storeDelay(asked: Asked, { node, region }: Call, span: Span): Delay | null {
  if (region === null || span.from >= span.to) return null;
  const others = noMajority(asked, { store: node, region }, span);
  const causes =
    others.length > 0
      ? others
      : [...regionWaits(asked, region, span), ...diskTroubles(asked, node, span, SLOW_DISK)];
  const type = disturbances(suspectsIn(causes)).map(({ cause }) => commandOf(cause)?.type)[0];
  if (type === undefined) return null;
  const delay = { ...span, causes, slowest: lastAwaited(asked, { store: node, region }, span) };
  if (type === 'disk') return { kind: 'disk', ...delay };
  return { kind: others.length > 0 ? 'majority' : 'merge', ...delay, node };
}

/** The store whose disk write let a leader commit during this time. */
function lastAwaited(asked: Asked, leader: Member, span: Span): NodeId | null {
  const committed = during(asked, 'raft/committed', span, isOf(leader)).at(-1);
  if (committed === undefined) return null;
  const instant = { from: committed.at, to: committed.at };
  const [ack] = during(asked, 'raft/progress-changed', instant, isOf(leader));
  return ack === undefined
    ? leader.store
    : storeOfPeer(regionAt(asked, leader, ack.at), ack.event.peer);
}

const BY_ERROR: Readonly<Record<string, DelayKind>> = {
  DiskFull: 'full',
  RecoveryInProgress: 'recovery',
  EpochNotMatch: 'region',
  KeyNotInRegion: 'region',
  RegionNotFound: 'region',
  MismatchPeerId: 'region',
  ProposalInMergingMode: 'merge',
  KeyIsLocked: 'lock',
  TxnNotFound: 'lock',
};

const isRefusalWith = ({ event }: JournalRecord, error: string): boolean =>
  event.type === 'raftstore/request-refused' && event.error.type === error;

/** Backing off counts for what made the call fail. */
function backoff(asked: Asked, journey: Journey, wait: RecordOf<'client/backed-off'>): Delay {
  const { client, calls, causes } = journey;
  const { error, kind } = wait.event;
  const call = calls.findLast(({ to, sent }) => sent.n < wait.n && to === wait.at);
  const span = { from: wait.at, to: endOf(wait) };
  const failed = { from: call?.from ?? wait.at, to: wait.at };
  if (error.type === 'pd-refused') {
    const gaps = ofKind(causes, 'no-route');
    if (gaps.length > 0) return { kind: 'region', ...span, from: failed.from, causes: gaps };
  }
  if (kind === 'pdRPC' || error.type === 'pd-refused')
    return { ...pdDelay(asked, client, call?.node ?? pdNode(asked.world), failed), to: span.to };
  if (error.type !== 'refused') {
    const silent = silenceOf(asked, client, error.node, failed);
    return silent === null ? { kind: 'retry', ...span, causes: [] } : { ...silent, ...span };
  }
  if (kind === 'txnRestart')
    return { kind: 'conflict', ...span, causes: ofKind(causes, 'conflict', 'rolled-back') };
  return refusedWith(journey, error.error, span);
}

const refusedWith = ({ causes }: Journey, error: string, span: Span): Delay => ({
  kind: BY_ERROR[error] ?? 'retry',
  ...span,
  causes: causes.filter(({ record }) => isRefusalWith(record, error)),
});

/** The time from a call that failed until the next one to a store gets the operation nowhere. */
function retries(journey: Journey): Delay[] {
  const calls = journey.calls.filter(({ region }) => region !== null);
  return calls.filter(hasFailed).map(({ from, to, refusal }) => {
    const span = { from, to: calls.find((next) => next.from >= to)?.from ?? journey.span.to };
    return refusedWith(journey, refusal?.event.error.type ?? '', span);
  });
}
