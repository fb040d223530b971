// Builds the spans for a store's work on a call, from arrival to reply. The records that mention the call divide this
// time into stages. The messages and disk writes that complete a stage get their own spans, and the time before them
// counts as waiting.

import { t } from '../../../language/translate.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { sameId } from '../../../sim/record-id.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import { isRawWrite } from '../../../tikv/raftstore/message.ts';
import {
  during,
  isOf,
  type Query,
  type RecordOf,
  type Interval,
  having,
} from '../journal/search.ts';
import { nodeName, nodeNames, shown } from '../../state/format.ts';
import { txnName } from '../transactions/txn-words.ts';
import { callId, type SendRecord } from '../journal/calls.ts';
import { hopsTo, type TracedWork } from './hops.ts';
import { inputOf, recordsIn, type InputRecords } from '../journal/inputs.ts';
import { actualCause } from '../journal/queue-turns.ts';
import { writesAhead } from './latch-queue.ts';
import { queueSpans, turnAfter } from './queue-spans.ts';
import { groupOf, waitSpan, type Timepoint } from './spans.ts';
import type { TraceSpan, WaitReason } from './trace.ts';
import { stateAt } from '../raft/past-state.ts';
import { isLeading } from '../cluster/replica-state.ts';
import { plainWriteIn } from '../network/message-kind.ts';

/** The part of an RPC that takes place on the store, from arrival to reply. */
export interface CallAtStore {
  readonly sent: SendRecord;
  readonly store: NodeId;
  readonly region: RegionId;
  readonly begun: Timepoint;
  /** The store's reply, or null if it had not replied by `to`. */
  readonly reply: SendRecord | null;
  readonly to: Micros;
}

interface Stage extends Interval {
  readonly begun: Timepoint;
  /** The records that the node wrote when the stage ended, or null if it had not ended by `to`. */
  readonly end: InputRecords | null;
}

export function storeSpans(query: Query, call: CallAtStore): TraceSpan[] {
  const { sent, store, begun, to } = call;
  const isOurs = having({ client: sent.event.from, request: callId(sent) }, store);
  const [queued] = during(query, 'cpu/queued', { from: begun.at, to: begun.at }, isOurs);
  if (queued === undefined) return workSpans(query, call);
  const turn = turnAfter(query, queued);
  if (turn === null || turn.at > to) return queueSpans(query, queued, to);
  return [...queueSpans(query, queued, turn.at), ...workSpans(query, { ...call, begun: turn })];
}

function workSpans(query: Query, call: CallAtStore): TraceSpan[] {
  const { sent, store, begun, reply, to } = call;
  const isOurs = having({ client: sent.event.from, request: callId(sent) }, store);
  const span = { from: begun.at, to };
  const milestones: JournalRecord[] = [
    ...during(query, 'raftstore/read-served', span, isOurs),
    ...during(query, 'raftstore/proposed', span, isOurs),
  ].toSorted((a, b) => a.n - b.n);
  return [null, ...milestones].flatMap((milestone, i) => {
    const next = milestones[i] ?? reply;
    const stage = stageOf(query, milestone ?? begun, next, to);
    if (stage.from >= stage.to) return [];
    if (milestone?.event.type === 'raftstore/proposed')
      return replicationSpans(query, call, stage, milestone.event.index);
    const lock = milestone && lockWaitIn(inputOf(query, milestone), sent);
    return lock ? lockWaitSpans(query, call, stage, lock) : readSpans(query, call, stage);
  });
}

const stageOf = (query: Query, begun: Timepoint, end: JournalRecord | null, to: Micros): Stage => ({
  begun,
  from: begun.at,
  to: end?.at ?? to,
  end: end && inputOf(query, end),
});

/** Splits a stage in two at a record. */
const splitStage = (query: Query, stage: Stage, record: JournalRecord): [Stage, Stage] => [
  stageOf(query, stage.begun, record, stage.to),
  { ...stage, begun: record, from: record.at },
];

const hopsOf = (query: Query, { end, from }: Stage, work: TracedWork): TraceSpan[] =>
  end === null ? [] : hopsTo(query, end, from, work);

/** Shortens a stage so that it ends when its first hop (a message or disk write) begins. */
const untilFirstHop = (hops: readonly Interval[], stage: Stage): Stage => ({
  ...stage,
  to: hops[0]?.from ?? stage.to,
});

function waitSpans(query: Query, call: CallAtStore, stage: Stage, wait: WaitReason): TraceSpan[] {
  const { store, region } = call;
  const { to } = stage;
  const common = { nodes: [store], name: nodeName(store), facts: { region } };
  const periods =
    wait === 'majority' || wait === 'snapshot'
      ? periodsOf(query, call, stage, wait)
      : [{ since: stage.begun, wait }];
  return periods
    .map(({ since, wait: reason }, i) =>
      waitSpan(since, periods[i + 1]?.since.at ?? to, { ...common, wait: reason }),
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
 * Splits a leader's wait for its followers into periods, and returns when each begins. Periods in which the store is
 * paused or has lost leadership count as `paused` or `deposed`.
 */
function periodsOf(
  query: Query,
  call: CallAtStore,
  stage: Stage,
  wait: WaitReason,
): { since: Timepoint; wait: WaitReason }[] {
  const changes = [
    ...LEADERSHIP_CHANGES.flatMap((type) => during(query, type, stage, isOf(call))),
    ...PAUSE.flatMap((type) => during(query, type, stage, having({ node: call.store }))),
  ]
    .filter(({ n }) => n > stage.begun.n)
    .toSorted((a, b) => a.n - b.n);
  const waitAfter = ({ at, event }: JournalRecord): WaitReason => {
    if (event.type === 'node/paused') return 'paused';
    return isLeading(stateAt(query, call, at).state) ? wait : 'deposed';
  };
  return [
    { since: stage.begun, wait },
    ...changes.map((since) => ({ since, wait: waitAfter(since) })),
  ].filter((period, i, all) => period.wait !== all[i - 1]?.wait);
}

const raftIn = (message: NodeMessage, region: RegionId) =>
  message.type === 'raft' && message.regionId === region && message.extra === undefined
    ? message.message
    : null;

/** Returns a proposal's spans: the wait for a majority, the hops that complete it, and the wait to apply it. */
function replicationSpans(
  query: Query,
  call: CallAtStore,
  fullStage: Stage,
  index: number,
): TraceSpan[] {
  const { store, region } = call;
  const committed = during(query, 'raft/committed', fullStage, isOf(call)).find(
    ({ event }) => event.index >= index,
  );
  const [stage, afterCommit] =
    committed === undefined ? [fullStage] : splitStage(query, fullStage, committed);
  const labelOf = (message: NodeMessage, receiver: string): string | null => {
    const raft = raftIn(message, region);
    if (raft?.msgType === 'MsgAppend' && (raft.entries.at(-1)?.index ?? 0) >= index)
      return t('Entry {index} travels', { index });
    const isAck = raft?.msgType === 'MsgAppendResponse' && !raft.reject && raft.index >= index;
    return isAck && committed !== undefined
      ? t('{store} hears back: a majority', { store: receiver })
      : null;
  };
  const hops = hopsOf(query, stage, { kind: 'replicate', facts: { region, index }, labelOf });
  const decidingStore = hops.at(-1)?.nodes[0] ?? store;
  const isAwaited = isOf({ store: decidingStore, region });
  const installs = during(query, 'raftstore/snapshot-installed', stage, isAwaited);
  const wait = installs.length > 0 && decidingStore !== store ? 'snapshot' : 'majority';
  return [
    ...waitSpans(query, call, untilFirstHop(hops, stage), wait),
    ...hops,
    ...(afterCommit === undefined ? [] : waitSpans(query, call, afterCommit, 'apply')),
  ].map((span) => ({ ...span, facts: { ...span.facts, region, index } }));
}

const CONFIRMING: Readonly<Record<string, () => string>> = {
  MsgReadIndex: () => t('The question travels'),
  MsgHeartbeat: () => t('A heartbeat travels'),
  MsgHeartbeatResponse: () => t('Its answer travels'),
  MsgReadIndexResp: () => t('The leader’s answer travels'),
};

/** Returns the spans before a read, in which the store takes the latches, gets a read index and applies up to it. */
function readSpans(query: Query, call: CallAtStore, fullStage: Stage): TraceSpan[] {
  const { store, region } = call;
  const labelOf = (message: NodeMessage): string | null =>
    CONFIRMING[raftIn(message, region)?.msgType ?? '']?.() ?? null;
  const work = { kind: 'confirm', facts: { region }, labelOf } as const;
  const [served] = recordsIn(fullStage.end, 'raftstore/read-served');
  const confirmed =
    served === undefined || hopsOf(query, fullStage, work).length > 0
      ? undefined
      : during(query, 'raft/read-index-confirmed', fullStage, having({ region })).find(
          ({ event }) => event.index === served.event.readIndex,
        );
  const [stage, rest] =
    confirmed === undefined ? [fullStage] : splitStage(query, fullStage, confirmed);
  const hops = hopsOf(query, stage, work);
  const others = [...new Set(hops.flatMap(({ nodes }) => nodes))].filter((node) => node !== store);
  const was = stateAt(query, call, hops[0]?.from ?? stage.from);
  const fields = !isLeading(was.state)
    ? { label: t('{store} asks its leader how far to apply', { store: nodeName(store) }) }
    : {
        label:
          plainWriteIn(call.sent.event.message) === null
            ? t('{store} confirms that it leads', { store: nodeName(store) })
            : t('{store} confirms that it leads, to check the key', { store: nodeName(store) }),
        note: t('TiKV usually saves this round trip by a lease.'),
      };
  const where = t('with {stores}', { stores: nodeNames(others) });
  return [
    ...waitSpans(query, call, untilFirstHop(hops, stage), waitReasonOf(query, call, stage)),
    ...(hops.length === 0
      ? []
      : [groupOf(hops, { kind: 'confirm', where, nodes: [store], facts: { was }, ...fields })]),
    ...(rest === undefined ? [] : waitSpans(query, call, rest, 'apply')),
  ];
}

/** Infers what a call waited for before the store read or proposed it, from the records at the start of the stage. */
function waitReasonOf(query: Query, call: CallAtStore, stage: Stage): WaitReason {
  const { sent, store, begun } = call;
  const instant = { from: stage.from, to: stage.from };
  const isForCall = (record: JournalRecord): boolean => {
    const cause = actualCause(record, (n) => query.records.numbered(n));
    return (
      record.id.node === store &&
      (stage.begun !== begun || (cause !== null && sameId(cause, sent.id)))
    );
  };
  const has = (type: 'txn/latch-awaited' | 'raft/read-index-requested'): boolean =>
    during(query, type, instant, isForCall).length > 0;
  if (has('txn/latch-awaited')) return 'latch';
  if (has('raft/read-index-requested')) return 'majority';
  // If Raft dropped the read index request, a new leader was waiting to commit an entry of its own term.
  if (during(query, 'raft/read-index-dropped', instant, isForCall).length > 0) return 'apply';
  // A raw write leaves no record when it waits for a latch. But if the store delayed the write and then carried it out,
  // a latch is the only possible cause.
  const { message } = sent.event;
  const isWrite = message.type === 'kv-request' && isRawWrite(message.request);
  const isCarriedOut = [
    ...recordsIn(stage.end, 'raftstore/proposed'),
    ...recordsIn(stage.end, 'raftstore/read-served'),
  ].some(({ event }) => event.request === callId(sent));
  return isWrite && (isCarriedOut || writesAhead(query, sent, stage.from).length > 0)
    ? 'latch'
    : 'store';
}

function lockWaitIn(input: InputRecords, { event: { message } }: SendRecord) {
  if (message.type !== 'txn-request' || message.request.type !== 'acquire-pessimistic-lock')
    return null;
  const { startTs } = message.request;
  return recordsIn(input, 'txn/lock-wait-started').find(having({ startTs }));
}

function lockWaitSpans(
  query: Query,
  call: CallAtStore,
  fullStage: Stage,
  started: RecordOf<'txn/lock-wait-started'>,
): TraceSpan[] {
  const { key, lockTs, token } = started.event;
  const ended = during(query, 'txn/lock-wait-ended', fullStage, isOf(call)).find(having({ token }));
  const [stage, rest] = ended === undefined ? [fullStage] : splitStage(query, fullStage, ended);
  const facts = { region: call.region, lock: { key, startTs: Number(lockTs) }, record: started.n };
  const label = t('Wait for the lock on {key}', { key: shown(key) });
  const where = t('held by {txn}', { txn: txnName(query.world, lockTs) });
  return [
    ...waitSpans(query, call, stage, 'lock').map((span) => ({ ...span, label, where, facts })),
    ...(rest === undefined || rest.from === rest.to ? [] : readSpans(query, call, rest)),
  ];
}
