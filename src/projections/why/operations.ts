// Why an operation took as long as it did, failed, or is still waiting: each store that it tried, and each transaction in its way.

import { t } from '../../language/translate.ts';
import { pdVacancies } from './pd-leadership.ts';
import {
  isPdNode,
  PD_NODE,
  storeNode,
  type Micros,
  type NodeId,
  type RegionId,
} from '../../tikv/ids.ts';
import { operation as operationIn } from '../cluster/questions.ts';
import { counted, nodeName } from '../state/format.ts';
import { callErrorWords } from '../clients/failure-words.ts';
import { whyChanged } from './merges.ts';
import { cause, type Cause } from './cause.ts';
import { regionWaits } from './disk-waits.ts';
import { lastElection, leaderLost, vacancy, whyTransfer } from './elections.ts';
import { commitOf } from './entries.ts';
import { noMajority, regionAt } from './majority.ts';
import {
  diskTroubles,
  FULL_DISK,
  linkTroubles,
  outages,
  outagesThrough,
  silence,
  SLOW_DISK,
  whileAlive,
} from './obstacles.ts';
import { recoveryOf } from './recovery-waits.ts';
import { whyLost, whyRecovering } from './recovery.ts';
import { routeGaps, staleRoute } from './routes.ts';
import {
  during,
  isOf,
  last,
  newest,
  type Asked,
  type RecordOf,
  type Span,
} from '../journal/search.ts';
import { awaitedUntil, callOf, operationOfCall, requestOf, startOf } from './requests.ts';
import { locksMet, whyFailed } from './transactions.ts';

type Routed = RecordOf<'client/routed'>;
type BackedOff = RecordOf<'client/backed-off'>;

/** The records of an operation. Those that are too old to be kept are missing. */
export interface Course {
  readonly op: number;
  readonly started: RecordOf<'client/op-started'> | null;
  readonly ended: RecordOf<'client/op-ended'> | null;
  readonly span: Span;
  readonly routes: readonly Routed[];
  readonly waits: readonly BackedOff[];
}

export function courseOf(asked: Asked, op: number): Course {
  const isOurs = ({ event }: { event: { op: number } }): boolean => event.op === op;
  const started = startOf(asked, op);
  const ended = newest(asked, 'client/op-ended', isOurs);
  const whole = { from: started?.at ?? 0, to: ended?.at ?? asked.world.at };
  // An operation whose client has died never ends.
  const span =
    started === null || ended !== null ? whole : whileAlive(asked, started.id.node, whole);
  const routes = during(asked, 'client/routed', span, isOurs);
  const waits = during(asked, 'client/backed-off', span, isOurs);
  return { op, started, ended, span, routes, waits };
}

export const operation = (asked: Asked, op: number): Cause[] =>
  operationCauses(asked, courseOf(asked, op));

export function operationCauses(asked: Asked, course: Course): Cause[] {
  const { op, started, ended, span, routes, waits } = course;
  if (started === null) return [];
  const client = started.id.node;
  const isHeldUp = waits.length > 0 || ended?.event.outcome.status !== 'ok';
  const regions = isHeldUp ? [...new Set(routes.map(({ event }) => event.regionId))] : [];
  const lost = lossBehind(asked, op);
  const found = [
    ...lost,
    ...regions.flatMap((region) => recoveryOf(asked, region, span)),
    ...(waits.some(({ event }) => event.error.type === 'pd-refused')
      ? routeGaps(asked, client, span)
      : []),
    ...outagesThrough(asked, client, span),
    ...waitsForPd(asked, client, span, waits),
    ...visitsOf(asked, course).flatMap((visit) => whyVisit(asked, visit, waits)),
    ...locksMet(asked, op, span),
    ...(ended === null || lost.length > 0
      ? []
      : [...whyFailed(asked, ended), ...whyNoTransaction(asked, ended)]),
  ];
  return [...found.toSorted((a, b) => a.record.n - b.record.n), ...requestOf(asked, op)];
}

function lossBehind(asked: Asked, op: number): Cause[] {
  const setback = operationIn(asked.world, op)?.setback;
  if (!setback || !('loss' in setback)) return [];
  return whyLost(asked, setback.loss, {
    does: setback.type === 'lost-lock' ? 'lock' : 'write',
    key: setback.key,
  });
}

function waitsForPd(
  asked: Asked,
  client: NodeId,
  span: Span,
  waits: readonly BackedOff[],
): Cause[] {
  const calls = during(
    asked,
    'network/sent',
    span,
    ({ event }) => event.from === client && isPdNode(event.to),
  );
  const [call] = calls;
  const failed = waits.find(({ event }) => event.kind === 'pdRPC');
  const first = call ?? failed;
  if (first === undefined) return [];
  const to = failed === undefined ? awaitedUntil(asked, calls.at(-1) ?? null, span.to) : span.to;
  const since = { from: first.at, to };
  const pd = call?.event.to ?? PD_NODE;
  const causes = [
    ...pdVacancies(asked, since),
    ...silence(asked, client, pd, since),
    ...(failed === undefined ? [] : diskTroubles(asked, pd, since, SLOW_DISK)),
  ];
  return causes.length === 0
    ? []
    : [
        cause(
          'waited',
          first,
          t('{client} had to wait for PD.', { client: nodeName(client) }),
          () => causes,
        ),
      ];
}

/** All calls of an operation to one store for one Region. */
interface Visit {
  readonly first: Routed;
  /** Each lasts from a call until the next one for this Region. The last one ends with its answer. */
  readonly spans: Span[];
}

function visitsOf(asked: Asked, { routes, span }: Course): Visit[] {
  const visits = new Map<string, Visit>();
  for (const [i, routed] of routes.entries()) {
    const { regionId, to } = routed.event;
    const next = routes.slice(i + 1).find(({ event }) => event.regionId === regionId);
    const visit = visits.get(`${regionId} ${to}`) ?? { first: routed, spans: [] };
    visits.set(`${regionId} ${to}`, visit);
    const until = next?.at ?? awaitedUntil(asked, callOf(asked, routed), span.to);
    visit.spans.push({ from: routed.at, to: until });
  }
  return [...visits.values()];
}

function whyVisit(asked: Asked, { first, spans }: Visit, waits: readonly BackedOff[]): Cause[] {
  const client = first.id.node;
  const member = { store: first.event.to, region: first.event.regionId };
  const span = { from: first.at, to: spans.at(-1)?.to ?? first.at };
  const unanswered = waits.filter(
    ({ event: { error } }) => 'node' in error && error.node === member.store,
  );
  const refusals = during(asked, 'raftstore/request-refused', span, isOf(member)).filter(
    ({ at, event }) =>
      event.client === client && spans.some(({ from, to }) => from <= at && at < to),
  );
  const proposed = during(asked, 'raftstore/proposed', span, isOf(member)).filter(
    (record) =>
      record.event.client === client &&
      operationOfCall(asked, client, record.event.request, record) === first.event.op,
  );
  const commits = proposed.flatMap(({ event }) => commitOf(asked, event, span.to));
  const obstacles = silence(asked, client, member.store, span);
  // A read has no entry, but without a lease it also needs a majority.
  const served = during(
    asked,
    'raft/read-index-requested',
    span,
    ({ event }) => event.region === member.region,
  );
  const won = lastElection(asked, member.region, span.from);
  const stalled = [
    ...(proposed.length === 0 &&
    (served.length > 0 || unanswered.length > 0) &&
    obstacles.length === 0
      ? [...noMajority(asked, member, span), ...(won === null ? [] : leaderLost(asked, won, span))]
      : []),
    ...(refusals.length === 0 ? diskTroubles(asked, member.store, span, SLOW_DISK) : []),
  ];
  // A change that waits for a disk stops the entries behind it, and the requests that conflict with it.
  const behindChange = obstacles.length === 0 ? regionWaits(asked, member.region, span) : [];
  const causes = [...obstacles, ...stalled];
  const [failure] = unanswered;
  const head =
    failure === undefined
      ? causes.length > 0 &&
        cause(
          'waited',
          first,
          t('{client} had to wait for {store}.', {
            client: nodeName(client),
            store: nodeName(member.store),
          }),
          () => causes,
        )
      : cause(
          ['no-answer', unanswered.length],
          failure,
          unansweredWords(failure, member.store, unanswered.length),
          () => causes,
        );
  const kinds = new Set(refusals.map(({ event }) => event.error.type));
  return [
    ...(head === false ? [] : [head]),
    ...[...kinds].map((type) =>
      refusal(
        asked,
        refusals.filter(({ event }) => event.error.type === type),
      ),
    ),
    ...commits,
    ...behindChange,
  ];
}

const times = (count: number): string =>
  t('{count, plural, =1 {once} =2 {twice} other {{number} times}}', {
    count,
    number: counted(count),
  });

function unansweredWords({ id, event }: BackedOff, to: NodeId, count: number): string {
  const client = nodeName(id.node);
  const store = nodeName(to);
  return event.error.type === 'unreachable'
    ? t('{client} tried {store} {times}, but could not reach it.', {
        client,
        store,
        times: times(count),
      })
    : t('{client} tried {store} {times}, but got no answer in time.', {
        client,
        store,
        times: times(count),
      });
}

/** Rejections of one kind by one store. */
export function refusal(
  asked: Asked,
  refusals: readonly RecordOf<'raftstore/request-refused'>[],
): Cause {
  const first = refusals[0]!;
  const final = refusals.at(-1)!;
  const { error, region } = first.event;
  const store = first.id.node;
  const reason =
    error.type === 'NotLeader'
      ? t('it was not the leader')
      : callErrorWords({ type: 'refused', error: error.type });
  const sentence =
    refusals.length === 1
      ? t('{store} rejected the request: {reason}.', { store: nodeName(store), reason })
      : t('{store} rejected the request {times}: {reason}.', {
          store: nodeName(store),
          times: times(refusals.length),
          reason,
        });
  return cause(['refused', refusals.length], first, sentence, () => {
    const instant = { from: final.at, to: final.at };
    switch (error.type) {
      case 'DiskFull':
        return error.storeIds.flatMap((id) =>
          diskTroubles(asked, storeNode(id), instant, FULL_DISK),
        );
      case 'EpochNotMatch':
      case 'KeyNotInRegion':
      case 'RegionNotFound':
      case 'MismatchPeerId':
        return [...whyChanged(asked, region, first), ...staleRoute(asked, region, final)];
      case 'ProposalInMergingMode':
        return [
          ...whyChanged(asked, region, first),
          ...regionWaits(asked, region, { from: first.at, to: final.at }),
        ];
      case 'RecoveryInProgress':
        return [...noMajority(asked, { store, region }, instant), ...whyRecovering(asked, final)];
      case 'RaftEntryTooLarge':
      case 'StoreNotMatch':
        return [];
      default:
        return [first, final].flatMap(({ at }) => whyNotLeader(asked, { store, region }, at));
    }
  });
}

function whyNotLeader(
  asked: Asked,
  member: { store: NodeId; region: RegionId },
  at: Micros,
): Cause[] {
  const leader = lastElection(asked, member.region, at)?.id.node;
  const transfer = last(asked, 'raft/transfer-started', at, isOf(member));
  const isTransferring =
    transfer !== null && transfer.n > (lastElection(asked, member.region, at)?.n ?? -1);
  const known =
    regionAt(asked, member, at) !== undefined && leader !== undefined && leader !== member.store;
  return [
    ...(isTransferring ? whyTransfer(asked, transfer) : vacancy(asked, member.region, at)),
    // A store that is cut off from the leader cannot say who leads.
    ...(known ? linkTroubles(asked, { from: leader, to: member.store }, { from: at, to: at }) : []),
  ];
}

/** A statement found no open transaction, because an earlier operation of its client failed or the client lost its memory. */
function whyNoTransaction(asked: Asked, ended: RecordOf<'client/op-ended'>): Cause[] {
  const client = ended.id.node;
  const lacked = ({ event: { outcome } }: RecordOf<'client/op-ended'>): boolean =>
    outcome.status === 'failed' && outcome.why.type === 'no-transaction';
  if (!lacked(ended)) return [];
  const failed = last(
    asked,
    'client/op-ended',
    ended,
    (each) => each.id.node === client && !lacked(each),
  );
  const restarted = outages(asked, client, { from: failed?.at ?? 0, to: ended.at });
  if (failed === null || failed.event.outcome.status === 'ok' || restarted.length > 0)
    return restarted;
  return [
    cause(
      'earlier-failure',
      failed,
      t('Operation {op} had failed before it.', { op: failed.event.op }),
      () => operation(asked, failed.event.op),
    ),
  ];
}
