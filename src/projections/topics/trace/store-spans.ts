// Builds the spans for a store's work on a call, from arrival to answer. The records that mention the call divide this
// time into stages. In each stage, the messages and disk writes that led to its end get their own spans, and the time
// before them counts as waiting.

import { t } from '../../../language/translate.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { sameId } from '../../../sim/record-id.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Message } from '../../../tikv/node/message.ts';
import { isRawWrite } from '../../../tikv/raftstore/message.ts';
import { during, isOf, type Asked, type RecordOf, type Span, having } from '../journal/search.ts';
import { nodeName, nodeNames, shown } from '../../state/format.ts';
import { txnName } from '../transactions/txn-words.ts';
import { callId, type Sent } from '../journal/calls.ts';
import { hopsTo, type Work } from './hops.ts';
import { inputOf, recordsIn, type Input } from '../journal/inputs.ts';
import { ownCause } from '../journal/turns.ts';
import { writesAhead } from './latch-line.ts';
import { queueSpans, turnAfter } from './queue-spans.ts';
import { groupOf, waitSpan, type Moment } from './spans.ts';
import type { TraceSpan, Wait } from './trace.ts';
import { stateAt } from '../raft/past-state.ts';
import { isLeading } from '../cluster/replica-state.ts';

/** The time that a call spends at a store. */
export interface Visit {
  readonly sent: Sent;
  readonly store: NodeId;
  readonly region: RegionId;
  readonly begun: Moment;
  /** The store's reply to the call, or null if it had not replied by the time `to`. */
  readonly reply: Sent | null;
  readonly to: Micros;
}

interface Stage extends Span {
  readonly begun: Moment;
  /** The journal records of the node step that ended the stage, or null if the stage had not ended by the time `to`. */
  readonly end: Input | null;
}

export function storeSpans(asked: Asked, visit: Visit): TraceSpan[] {
  const { sent, store, begun, to } = visit;
  const isOurs = having({ client: sent.event.from, request: callId(sent) }, store);
  const [queued] = during(asked, 'cpu/queued', { from: begun.at, to: begun.at }, isOurs);
  if (queued === undefined) return workSpans(asked, visit);
  const turn = turnAfter(asked, queued);
  if (turn === null || turn.at > to) return queueSpans(asked, queued, to);
  return [...queueSpans(asked, queued, turn.at), ...workSpans(asked, { ...visit, begun: turn })];
}

function workSpans(asked: Asked, visit: Visit): TraceSpan[] {
  const { sent, store, begun, reply, to } = visit;
  const isOurs = ({ id, event }: RecordOf<'raftstore/proposed' | 'raftstore/read-served'>) =>
    id.node === store && event.client === sent.event.from && event.request === callId(sent);
  const span = { from: begun.at, to };
  const marks: JournalRecord[] = [
    ...during(asked, 'raftstore/read-served', span, isOurs),
    ...during(asked, 'raftstore/proposed', span, isOurs),
  ].toSorted((a, b) => a.n - b.n);
  return [null, ...marks].flatMap((mark, i) => {
    const next = marks[i] ?? reply;
    const stage = stageOf(asked, mark ?? begun, next, to);
    if (stage.from >= stage.to) return [];
    if (mark?.event.type === 'raftstore/proposed')
      return replicating(asked, visit, stage, mark.event.index);
    const lock = mark && lockWaitIn(inputOf(asked, mark), sent);
    return lock ? locked(asked, visit, stage, lock) : reading(asked, visit, stage);
  });
}

const stageOf = (asked: Asked, begun: Moment, end: JournalRecord | null, to: Micros): Stage => ({
  begun,
  from: begun.at,
  to: end?.at ?? to,
  end: end && inputOf(asked, end),
});

/** Splits a stage in two at a record. */
const divided = (asked: Asked, stage: Stage, record: JournalRecord): [Stage, Stage] => [
  stageOf(asked, stage.begun, record, stage.to),
  { ...stage, begun: record, from: record.at },
];

const hopsOf = (asked: Asked, { end, from }: Stage, work: Work): TraceSpan[] =>
  end === null ? [] : hopsTo(asked, end, from, work);

/** Shortens a stage so that it ends where the first of `hops`, its messages and disk writes, begins. */
const before = (hops: readonly Span[], stage: Stage): Stage => ({
  ...stage,
  to: hops[0]?.from ?? stage.to,
});

function waiting(asked: Asked, visit: Visit, stage: Stage, wait: Wait): TraceSpan[] {
  const { store, region } = visit;
  const { to } = stage;
  const about = { nodes: [store], name: nodeName(store), facts: { region } };
  const turns =
    wait === 'majority' || wait === 'snapshot'
      ? turnsOf(asked, visit, stage, wait)
      : [{ since: stage.begun, wait }];
  return turns
    .map((turn, i) =>
      waitSpan(turn.since, turns[i + 1]?.since.at ?? to, { ...about, wait: turn.wait }),
    )
    .filter((span) => span.from < span.to);
}

const LEADERSHIP_CHANGES = [
  'raft/became-follower',
  'raft/became-leader',
  'raftstore/peer-destroyed',
] as const;
const PAUSE = ['node/paused', 'node/resumed'] as const;

/**
 * Divides a leader's wait for its followers into periods, and returns the start of each. While the store is paused or
 * is no longer the leader, the time counts as `paused` or `deposed` instead.
 */
function turnsOf(
  asked: Asked,
  visit: Visit,
  stage: Stage,
  wait: Wait,
): { since: Moment; wait: Wait }[] {
  const changes = [
    ...LEADERSHIP_CHANGES.flatMap((type) => during(asked, type, stage, isOf(visit))),
    ...PAUSE.flatMap((type) => during(asked, type, stage, having({ node: visit.store }))),
  ]
    .filter(({ n }) => n > stage.begun.n)
    .toSorted((a, b) => a.n - b.n);
  const waitAfter = ({ at, event }: JournalRecord): Wait => {
    if (event.type === 'node/paused') return 'paused';
    return isLeading(stateAt(asked, visit, at).state) ? wait : 'deposed';
  };
  return [
    { since: stage.begun, wait },
    ...changes.map((since) => ({ since, wait: waitAfter(since) })),
  ].filter((turn, i, all) => turn.wait !== all[i - 1]?.wait);
}

const raftIn = (message: Message, region: RegionId) =>
  message.type === 'raft' && message.regionId === region && message.extra === undefined
    ? message.message
    : null;

function replicating(asked: Asked, visit: Visit, whole: Stage, index: number): TraceSpan[] {
  const { store, region } = visit;
  const committed = during(asked, 'raft/committed', whole, isOf(visit)).find(
    ({ event }) => event.index >= index,
  );
  const [stage, rest] = committed === undefined ? [whole] : divided(asked, whole, committed);
  const labelOf = (message: Message, receiver: string): string | null => {
    const raft = raftIn(message, region);
    if (raft?.msgType === 'MsgAppend' && (raft.entries.at(-1)?.index ?? 0) >= index)
      return t('Entry {index} travels', { index });
    const isAck = raft?.msgType === 'MsgAppendResponse' && !raft.reject && raft.index >= index;
    return isAck && committed !== undefined
      ? t('{store} hears back: a majority', { store: receiver })
      : null;
  };
  const hops = hopsOf(asked, stage, { kind: 'replicate', facts: { region, index }, labelOf });
  const awaited = hops.at(-1)?.nodes[0] ?? store;
  const isFilled =
    during(asked, 'raftstore/snapshot-installed', stage, isOf({ store: awaited, region })).length >
    0;
  return [
    ...waiting(
      asked,
      visit,
      before(hops, stage),
      isFilled && awaited !== store ? 'snapshot' : 'majority',
    ),
    ...hops,
    ...(rest === undefined ? [] : waiting(asked, visit, rest, 'apply')),
  ].map((span) => ({ ...span, facts: { ...span.facts, region, index } }));
}

const CONFIRMING: Readonly<Record<string, () => string>> = {
  MsgReadIndex: () => t('The question travels'),
  MsgHeartbeat: () => t('A heartbeat travels'),
  MsgHeartbeatResponse: () => t('Its answer travels'),
  MsgReadIndexResp: () => t('The leader’s answer travels'),
};

/**
 * Returns the spans that precede a read. The store takes the keys' latches, gets a read index, and applies its log up
 * to that index.
 */
function reading(asked: Asked, visit: Visit, whole: Stage): TraceSpan[] {
  const { store, region } = visit;
  const labelOf = (message: Message): string | null =>
    CONFIRMING[raftIn(message, region)?.msgType ?? '']?.() ?? null;
  const work = { kind: 'confirm', facts: { region }, labelOf } as const;
  const [served] = recordsIn(whole.end, 'raftstore/read-served');
  const confirmed =
    served === undefined || hopsOf(asked, whole, work).length > 0
      ? undefined
      : during(
          asked,
          'raft/read-index-confirmed',
          whole,
          ({ event }) => event.region === region,
        ).find(({ event }) => event.index === served.event.readIndex);
  const [stage, rest] = confirmed === undefined ? [whole] : divided(asked, whole, confirmed);
  const hops = hopsOf(asked, stage, work);
  const others = [...new Set(hops.flatMap(({ nodes }) => nodes))].filter((node) => node !== store);
  const was = stateAt(asked, visit, hops[0]?.from ?? stage.from);
  const fields = !isLeading(was.state)
    ? { label: t('{store} asks its leader how far to apply', { store: nodeName(store) }) }
    : {
        label: t('{store} confirms that it leads', { store: nodeName(store) }),
        note: t('TiKV usually saves this round trip by a lease.'),
      };
  const where = t('with {stores}', { stores: nodeNames(others) });
  return [
    ...waiting(asked, visit, before(hops, stage), heldBy(asked, visit, stage)),
    ...(hops.length === 0
      ? []
      : [groupOf(hops, { kind: 'confirm', where, nodes: [store], facts: { was }, ...fields })]),
    ...(rest === undefined ? [] : waiting(asked, visit, rest, 'apply')),
  ];
}

/** Infers what a call waited for before the store read or proposed it, from the records at the start of the stage. */
function heldBy(asked: Asked, visit: Visit, stage: Stage): Wait {
  const { sent, store, begun } = visit;
  const instant = { from: stage.from, to: stage.from };
  const isForCall = (record: JournalRecord): boolean => {
    const cause = ownCause(record, (n) => asked.records.numbered(n));
    return (
      record.id.node === store &&
      (stage.begun !== begun || (cause !== null && sameId(cause, sent.id)))
    );
  };
  const has = (type: 'txn/latch-awaited' | 'raft/read-index-requested'): boolean =>
    during(asked, type, instant, isForCall).length > 0;
  if (has('txn/latch-awaited')) return 'latch';
  if (has('raft/read-index-requested')) return 'majority';
  // A new leader reads only once it has committed an entry of its own term.
  if (during(asked, 'raft/read-index-dropped', instant, isForCall).length > 0) return 'apply';
  // A raw write leaves no record when it waits for a latch. But if the store delayed the write and then carried it out,
  // a latch is the only possible cause.
  const { message } = sent.event;
  const isWrite = message.type === 'kv-request' && isRawWrite(message.request);
  const isCarriedOut = [
    ...recordsIn(stage.end, 'raftstore/proposed'),
    ...recordsIn(stage.end, 'raftstore/read-served'),
  ].some(({ event }) => event.request === callId(sent));
  return isWrite && (isCarriedOut || writesAhead(asked, sent, stage.from).length > 0)
    ? 'latch'
    : 'store';
}

function lockWaitIn(input: Input, { event: { message } }: Sent) {
  if (message.type !== 'txn-request' || message.request.type !== 'acquire-pessimistic-lock')
    return null;
  const { startTs } = message.request;
  return recordsIn(input, 'txn/lock-wait-started').find(({ event }) => event.startTs === startTs);
}

function locked(
  asked: Asked,
  visit: Visit,
  whole: Stage,
  started: RecordOf<'txn/lock-wait-started'>,
): TraceSpan[] {
  const { key, lockTs, token } = started.event;
  const ended = during(asked, 'txn/lock-wait-ended', whole, isOf(visit)).find(
    ({ event }) => event.token === token,
  );
  const [stage, rest] = ended === undefined ? [whole] : divided(asked, whole, ended);
  const facts = { region: visit.region, lock: { key, startTs: Number(lockTs) }, record: started.n };
  const label = t('Wait for the lock on {key}', { key: shown(key) });
  const where = t('held by {txn}', { txn: txnName(asked.world, lockTs) });
  return [
    ...waiting(asked, visit, stage, 'lock').map((span) => ({ ...span, label, where, facts })),
    ...(rest === undefined || rest.from === rest.to ? [] : reading(asked, visit, rest)),
  ];
}
