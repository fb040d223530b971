// Collects the Timestamps figure's client operations, and detects reads that missed an already confirmed write.

import type { Bytes } from '../../../../base/bytes.ts';
import { spaceOfRequest, type ClientRequest } from '../../../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { operationStatus, type OperationStatus } from '../../../topics/clients/operation-status.ts';
import { isWrite } from '../../../fold/fold-clients.ts';
import { ENDED_KEPT, type ClientState, type Operation } from '../../../state/clients.ts';
import type { FigureRun } from '../kit/run.ts';
import type { KeySpace } from '../../../../tikv/raftstore/key-space.ts';

export interface OpKeyValue {
  readonly key: Bytes;
  readonly value: Bytes | null;
}

export interface LaneOperation {
  readonly client: NodeId;
  readonly op: number;
  readonly request: ClientRequest;
  /** The operation's category. `timestamp` is a `begin`, or any operation that is waiting for a timestamp. */
  readonly kind: 'read' | 'write' | 'timestamp' | 'other';
  /** The start time. Within a transaction, an operation starts when the previous one ends. */
  readonly from: Micros;
  readonly to: Micros;
  readonly state: 'open' | 'ok' | 'failed' | 'unknown';
  /** The key and value written or read, if there is exactly one key. */
  readonly pair: OpKeyValue | null;
  /** The store that served a read, or that the client is waiting for. */
  readonly store: NodeId | null;
  readonly servedAt: Micros | null;
  /** The store served the read under its lease, without contacting other stores. */
  readonly isLocal: boolean;
  /** The write that a stale read missed, although it was confirmed before the read began. */
  readonly missed: OpKeyValue | null;
}

interface Write extends OpKeyValue {
  readonly space: KeySpace;
  /** True for an unconfirmed bank transfer, which may have written any balance. */
  readonly isAnyValue: boolean;
  readonly from: Micros;
  /** The time at which the write was confirmed. Infinite for an unconfirmed write, which may still take effect. */
  readonly to: Micros;
}

const STATES: Readonly<Record<OperationStatus['kind'], LaneOperation['state']>> = {
  'asking-pd': 'open',
  waiting: 'open',
  retrying: 'open',
  abandoned: 'unknown',
  unknown: 'unknown',
  ok: 'ok',
  failed: 'failed',
};

const SEQUENTIAL = /^(?:begin|commit|rollback|txn-|insert|lock)/;
const BUFFERED = /^(?:txn-put|txn-delete|insert)$/;

interface StartedOp {
  readonly operation: Operation;
  readonly from: Micros;
  /** The point in time that the operation reads from. Inside a transaction, this is the time of `begin`. */
  readonly asOf: Micros;
  readonly pairs: readonly OpKeyValue[];
}

function pairsOf({ request, outcome }: Operation): OpKeyValue[] {
  const result = outcome?.status === 'ok' ? outcome.result : null;
  switch (request.type) {
    case 'put':
    case 'txn-put':
    case 'insert':
    case 'cas':
      if (result?.type === 'cas' && !result.succeeded) return [];
      return [{ key: request.key, value: request.value }];
    case 'delete':
    case 'txn-delete':
      return [{ key: request.key, value: null }];
    case 'batch-put':
      return request.pairs.map(([key, value]) => ({ key, value }));
    case 'move':
      return result?.type === 'move' ? result.balances.map(([key, value]) => ({ key, value })) : [];
    case 'get':
    case 'txn-get':
      return result?.type === 'get' ? [{ key: request.key, value: result.value }] : [];
    default:
      return [];
  }
}

/** Returns the operations that have started. A commit represents the writes buffered before it. */
function startedOpsOf({ ended, open }: ClientState): StartedOp[] {
  const started: StartedOp[] = [];
  let previousEnd = 0;
  let begunAt = 0;
  let buffered: OpKeyValue[] = [];
  for (const operation of [...ended, ...open].toSorted((a, b) => a.op - b.op)) {
    const { request, startedAt, endedAt } = operation;
    const isSequential = SEQUENTIAL.test(request.type);
    const from = isSequential
      ? Math.max(startedAt, Math.min(previousEnd, endedAt ?? previousEnd))
      : startedAt;
    if (isSequential) previousEnd = endedAt ?? Infinity;
    if (request.type === 'begin') {
      begunAt = request.at === undefined ? from : 0;
      buffered = [];
    }
    if (BUFFERED.test(request.type)) {
      const pairs = pairsOf(operation);
      buffered = [...buffered.filter(({ key }) => key !== pairs[0]?.key), ...pairs];
    } else if (from < Infinity) {
      const pairs = request.type === 'commit' ? buffered : pairsOf(operation);
      const readsOwnWrite = isSequential && buffered.some(({ key }) => key === pairs[0]?.key);
      const snapshotAt = isSequential ? begunAt : from;
      started.push({ operation, from, asOf: readsOwnWrite ? 0 : snapshotAt, pairs });
    }
  }
  return started;
}

function writesOf({ operation, from, pairs }: StartedOp): Write[] {
  const { request, outcome, endedAt } = operation;
  if (!isWrite(request) || outcome?.status === 'failed') return [];
  const to = outcome?.status === 'ok' ? (endedAt ?? Infinity) : Infinity;
  const space = spaceOfRequest(request);
  const isAnyValue = request.type === 'move' && pairs.length === 0;
  const written = isAnyValue
    ? [request.from, request.to].map((key) => ({ key, value: null }))
    : pairs;
  return written.map((pair) => ({ ...pair, space, isAnyValue, from, to }));
}

/**
 * Returns the newer write that a stale read missed, or null. A read is stale only if every known write of its value was
 * overwritten before the read began.
 */
function missedBy(
  { operation, asOf, pairs }: StartedOp,
  writes: readonly Write[],
  knownFrom: Micros,
): OpKeyValue | null {
  const [read] = pairs;
  if (read === undefined || read.value === null) return null;
  const space = spaceOfRequest(operation.request);
  const ofKey = writes.filter((write) => write.key === read.key && write.space === space);
  const sources = ofKey.filter(
    ({ value, isAnyValue, from }) =>
      (isAnyValue || value === read.value) && from <= (operation.endedAt ?? Infinity),
  );
  if (sources.length === 0) return null;
  const lastSourceEnd = Math.max(knownFrom, ...sources.map(({ to }) => to));
  const [newest] = ofKey
    .filter(({ from, to }) => from >= lastSourceEnd && to <= asOf)
    .toSorted((a, b) => b.to - a.to);
  return newest === undefined ? null : { key: newest.key, value: newest.value };
}

/**
 * Returns the time from which all operations are known. `World` keeps only each client's newest operations, and none of
 * an external program's.
 */
function knownSince({ clients, program }: FigureRun['world']): Micros {
  if (program !== undefined) return Infinity;
  const full = Object.values(clients).filter(({ ended }) => ended.length >= ENDED_KEPT);
  return Math.max(0, ...full.map(({ ended }) => ended[0]?.endedAt ?? 0));
}

function kindOf(operation: Operation): LaneOperation['kind'] {
  const { request, pdCall, outcome } = operation;
  if (request.type === 'begin') return 'timestamp';
  if (outcome === null && pdCall?.wants === 'timestamp') return 'timestamp';
  if (request.type === 'get' || request.type === 'txn-get') return 'read';
  return isWrite(request) ? 'write' : 'other';
}

/** The most operations that a lane can show. */
const PER_CLIENT = 16;

/** Returns the latest operations that end at or after `since`, oldest first. */
export function laneOperationsOf(
  { world, records, now }: FigureRun,
  since: Micros,
): LaneOperation[] {
  const servedTimes = new Map<string, Micros>();
  for (const { at, event } of records)
    if (at >= since && event.type === 'raftstore/read-served')
      servedTimes.set(`${event.client}#${event.request}`, at);
  const started = Object.values(world.clients).map(startedOpsOf);
  const writes = started.flat().flatMap(writesOf);
  const knownFrom = knownSince(world);
  return started
    .flatMap((ofClient) => ofClient.slice(-PER_CLIENT))
    .filter(({ operation }) => (operation.endedAt ?? now) >= since)
    .map((each): LaneOperation => {
      const { operation, from, pairs } = each;
      const { client, op, request, endedAt, served, calls } = operation;
      const status = operationStatus(operation);
      const kind = kindOf(operation);
      return {
        client,
        op,
        request,
        kind,
        from,
        to: endedAt ?? now,
        state: STATES[status.kind],
        pair: pairs.length === 1 ? (pairs[0] ?? null) : null,
        store: status.kind === 'waiting' ? status.store : (served?.store ?? null),
        servedAt: servedTimes.get(`${client}#${calls.at(-1)}`) ?? null,
        isLocal: served?.path === 'local',
        missed: kind === 'read' ? missedBy(each, writes, knownFrom) : null,
      };
    })
    .toSorted((a, b) => a.from - b.from || a.op - b.op);
}
