// Folds client events into the `World`: each client's Region cache, operations and RPC calls. `own` returns a writable
// copy of a part of the `World`.

import type { Bytes } from '../../base/bytes.ts';
import type { EventOfType } from '../../sim/record.ts';
import { storeNode, type Micros, type NodeId } from '../../tikv/ids.ts';
import { microsOf } from '../../tikv/config.ts';
import type { ClientEvent } from '../../tikv/client/event.ts';
import {
  isLockingScan,
  type ClientOutcome,
  type ClientRequest,
} from '../../tikv/client/request.ts';
import { isRead, type StoreRequest } from '../../tikv/client/wait.ts';
import { isRoutineCall, type PdRequest } from '../../tikv/pd/message.ts';
import { roundOf } from '../../tikv/raftstore/read-queue.ts';
import type { RaftMessage } from '../../tikv/raftstore/message.ts';
import { regionsOverlap, type Peer } from '../../tikv/raftstore/region.ts';
import {
  CALLS_KEPT,
  ENDED_KEPT,
  type ClientState,
  type Operation,
  type CallAttempt,
  type ReadCall,
} from '../state/clients.ts';
import { hiddenCauseOf } from '../topics/clients/hidden-cause.ts';
import { unseenBy } from '../topics/clients/other-key-space.ts';
import { errorsIn } from '../topics/programs/wire.ts';
import { sharePosition } from './plain-write-positions.ts';
import { endWrite, markWrite } from './fold-timeline.ts';
import { own, ownClient, ownEntry, type Writable } from '../state/copy-on-write.ts';
import type { World } from '../state/world.ts';
import { isSetupOp } from '../state/samples.ts';
import { creditFor, isFollowed, withRead } from './fold-reads.ts';
import { stateIn } from '../topics/cluster/replica-state.ts';
import type { NodeMessage } from '../../tikv/node/message.ts';
import { readDetailsOf } from '../topics/clients/read-details.ts';
import { TRANSACTIONS_KEPT, type TrackedTxn } from '../state/mvcc.ts';
import { isPlainTxnWrite, lacksTimestamp } from '../topics/transactions/plain-writes.ts';

const leaderNode = (leader: Peer | null): NodeId | null =>
  leader === null ? null : storeNode(leader.storeId);

const WRITES: readonly ClientRequest['type'][] = [
  'put',
  'delete',
  'cas',
  'batch-put',
  'batch-delete',
  'delete-range',
  'commit',
  'move',
];

/** Whether the request makes a store write. Other requests only read, or are buffered in the client. */
export const isWrite = (request: ClientRequest): boolean => WRITES.includes(request.type);

export function foldClient(world: World, at: Micros, node: NodeId, event: ClientEvent): void {
  const client = ownClient(world, node);
  if (client === undefined) return;
  switch (event.type) {
    case 'client/region-cached': {
      const { region, leader } = event;
      const cache = own(world, client, 'cache');
      // Evict every cached Region that overlaps the new one. The client does the same, but emits no event for it.
      for (const other of Object.values(cache))
        if (regionsOverlap(other.region, region)) delete cache[other.region.id];
      cache[region.id] = { region, leader: leaderNode(leader), since: at };
      return;
    }
    case 'client/region-invalidated':
      delete own(world, client, 'cache')[event.regionId];
      return;
    case 'client/load-started':
      client.load = { load: event.load, since: at };
      return;
    case 'client/load-ended':
      client.load = null;
      return;
    case 'client/trap-set':
      client.trap = event.step;
      return;
    case 'client/op-started':
      return startOperation(world, client, at, event);
    case 'client/op-ended':
      return endOperation(world, client, at, event);
    case 'client/routed':
      client.routed = { at, ops: [...routedAt(client, at), event.op] };
      return foldAttempt(world, node, at, event);
    case 'client/backed-off':
      return foldAttempt(world, node, at, event);
    case 'client/read-ts-chosen':
    case 'client/stale-ts-chosen': {
      const operation = ownOperation(world, node, (each) => each.op === event.op);
      if (operation === undefined) return;
      if (isLockingScan(operation.request) && operation.readTs !== undefined) {
        operation.rescans = (operation.rescans ?? 0) + 1;
        operation.firstScanTs ??= operation.readTs;
      }
      // Clear the earlier calls, because a read starts over when it chooses a new timestamp.
      Object.assign(operation, { readTs: event.readTs, reads: [] });
      return;
    }
    default:
      return;
  }
}

export const routedAt = ({ routed }: ClientState, at: Micros): readonly number[] =>
  routed?.at === at ? routed.ops : [];

function foldAttempt(
  world: World,
  node: NodeId,
  at: Micros,
  event: EventOfType<'client/routed' | 'client/backed-off'>,
): void {
  const operation = ownOperation(world, node, (each) => each.op === event.op);
  if (operation === undefined) return;
  if (event.type === 'client/routed') {
    const { regionId: region, to, cached, attempt: attempts } = event;
    Object.assign(operation, { region, to, cached, attempts, waiting: null, calling: true });
    delete operation.pdCall;
  } else {
    const { kind, error, waitMs } = event;
    operation.waiting = { kind, error, since: at, until: at + microsOf(waitMs) };
    if (kind === 'txnRestart' && operation.writeTs !== undefined) {
      delete operation.writeTs;
      operation.restarts = (operation.restarts ?? 0) + 1;
    }
    if (error.type !== 'unreachable' && error.type !== 'timed-out') return;
    const silent = operation.tries?.findLast(({ store }) => store === error.node);
    if (silent !== undefined)
      updateAttempt(operation, silent.call, { failure: { type: error.type } });
  }
}

function updateAttempt(
  operation: Writable<Operation>,
  call: number,
  changes: Partial<CallAttempt>,
): void {
  const { tries = [] } = operation;
  operation.tries = tries.map((each) => (each.call === call ? { ...each, ...changes } : each));
}

/** Updates the record of one call, in whichever of the client's open operations made that call. */
function updateCall(world: World, node: NodeId, call: number, changes: Partial<CallAttempt>): void {
  const operation = ownOperation(world, node, ({ calls }) => calls.includes(call));
  if (operation !== undefined) updateAttempt(operation, call, changes);
}

/** Returns a mutable copy of the first open operation that matches. */
function ownOperation(
  world: World,
  node: NodeId,
  matches: (operation: Operation) => boolean,
): Writable<Operation> | undefined {
  const index = world.clients[node]?.open.findIndex(matches) ?? -1;
  const client = index < 0 ? undefined : ownClient(world, node);
  return client && ownEntry(world, own(world, client, 'open'), index);
}

/** Records that the operation is now running in this transaction. */
export function foldStatement(world: World, node: NodeId, op: number, txnTs: number): void {
  const operation = ownOperation(world, node, (each) => each.op === op);
  if (operation !== undefined) operation.txnTs = txnTs;
}

/** Follows the attempts of a plain write on a transactional key. Each attempt has a timestamp of its own. */
export function foldPlainWrite(
  world: World,
  _at: Micros,
  client: NodeId,
  event: EventOfType<'client/autocommit-begun'>,
): void {
  const { op, startTs } = event;
  sharePosition(world, ({ timestamp }) => timestamp === startTs);
  const operation = ownOperation(world, client, (each) => each.op === op);
  if (operation === undefined) return;
  const { request } = operation;
  Object.assign(operation, { writeTs: startTs, waiting: null });
  const writes = own(world, own(world, world, 'transactions'), 'plainWrites');
  const value = 'value' in request ? request.value : null;
  if (writes.push({ startTs, client, op, key: event.key, value }) > TRANSACTIONS_KEPT)
    writes.shift();
}

function startOperation(
  world: World,
  client: Writable<ClientState>,
  at: Micros,
  event: EventOfType<'client/op-started'>,
): void {
  const { op, request } = event;
  own(world, client, 'open').push({
    op,
    client: client.node,
    request,
    startedAt: at,
    region: null,
    to: null,
    cached: false,
    attempts: 0,
    calls: [],
    calling: false,
    served: null,
    waiting: null,
    endedAt: null,
    outcome: null,
    unseen: [],
    abandoned: false,
  });
  if (!isWrite(request) || isSetupOp(world, op)) return;
  const write = { op, client: client.node, startedAt: at, endedAt: null, outcome: null };
  const { type } = request;
  const txn = type === 'commit' || type === 'move' ? type : isPlainTxnWrite(request) && 'plain';
  markWrite(world, txn ? { ...write, txn } : write);
}

/** Detects a pessimistic transaction's write to a key whose lock it never took or has lost, and keys that it did not lock. */
export function missingLockOf(
  { transactions }: World,
  { client, request }: Pick<Operation, 'client' | 'request'>,
  outcome: ClientOutcome,
): Pick<Operation, 'isUnlocked' | 'isLockLost' | 'skipped'> {
  const maySkip = request.type === 'lock' && request.onlyIfExists === true;
  if (request.type !== 'txn-put' && request.type !== 'txn-delete' && !maySkip) return {};
  const txn = transactions.list.findLast((each) => each.client === client && each.endedAt === null);
  if (txn?.pessimistic !== true) return {};
  if (!('key' in request)) return { skipped: skippedKeys(txn, outcome) };
  if (txn.granted?.includes(request.key) !== true) return { isUnlocked: true };
  const isLost = txn.keys.some(({ key, endedAt }) => key === request.key && endedAt !== null);
  return isLost ? { isLockLost: true } : {};
}

function skippedKeys({ granted = [], buffer, keys }: TrackedTxn, outcome: ClientOutcome): Bytes[] {
  const values =
    outcome.status === 'ok' && outcome.result.type === 'lock' ? outcome.result.values : [];
  // For a key that the transaction has written, the result has the buffered value, so only the store's lock tells.
  const isLocked = ([key, value]: (typeof values)[number]): boolean =>
    granted.includes(key) ||
    (buffer.some(([each]) => each === key)
      ? keys.some((each) => each.key === key && each.endedAt === null)
      : value !== null);
  return values.filter((pair) => !isLocked(pair)).map(([key]) => key);
}

function endOperation(
  world: World,
  client: Writable<ClientState>,
  at: Micros,
  event: EventOfType<'client/op-ended'>,
): void {
  const { op, outcome } = event;
  const index = client.open.findIndex((each) => each.op === op);
  const operation = client.open[index];
  if (operation === undefined) return;
  own(world, client, 'open').splice(index, 1);
  const ended = own(world, client, 'ended');
  const unseen = unseenBy(world, operation.request);
  const setback = hiddenCauseOf(world, operation, outcome);
  const credit = outcome.status === 'ok' && operation.reads && creditFor(world, operation);
  const reading = outcome.status === 'ok' && readDetailsOf(world, operation, outcome.result);
  ended.push({
    ...operation,
    ...(reading && { reading }),
    ...credit,
    endedAt: at,
    outcome,
    unseen,
    ...missingLockOf(world, operation, outcome),
    ...(setback !== null && { setback }),
    waiting: null,
  });
  if (ended.length > ENDED_KEPT) ended.shift();
  endWrite(world, op, { endedAt: at, outcome: outcome.status });
}

export function foldLookup(world: World, at: Micros, node: NodeId): void {
  // Check first, because `ownClient` copies the table of clients even if the node is not a client.
  if (world.clients[node] === undefined) return;
  const client = ownClient(world, node);
  if (client !== undefined) client.askedPdAt = at;
}

/**
 * Applies a sent message to the client operation that it concerns. A request belongs to the operation that was just
 * routed to that store, and other messages update an existing call.
 */
export function foldCall(
  world: World,
  at: Micros,
  { from, to, message }: EventOfType<'network/sent'>,
): void {
  if (message.type === 'raft') return foldReadIndex(world, from, to, message);
  if (message.type === 'pd-request') return foldPdCall(world, from, message);
  if (message.type === 'kv-response' || message.type === 'txn-response') {
    const { id, result } = message;
    const state = stateIn(world, { store: from, region: message.regionId });
    updateRead(world, to, id, () =>
      result.ok ? { state, hasMetLock: hasLock(result.response) } : { state, error: result.error },
    );
    const changes = result.ok ? ({ isAnswered: true } as const) : { failure: result.error, state };
    return updateCall(world, to, id, changes);
  }
  if (message.type !== 'kv-request' && message.type !== 'txn-request') return;
  const client = ownClient(world, from);
  if (client !== undefined) foldRead(world, client, { at, to }, message);
  const isCalling = (each: Operation) => each.calling && each.to === to;
  const operation = ownOperation(world, from, isCalling);
  if (operation === undefined) return;
  operation.calling = false;
  operation.calls = [...operation.calls, message.id].slice(-CALLS_KEPT);
  const { id: call, context, request } = message;
  const attempt: CallAttempt = {
    call,
    store: to,
    region: context.regionId,
    version: context.regionEpoch.version,
    type: request.type,
    key: firstKeyOf(request),
    cached: operation.cached,
    isReplicaRead: context.read === 'replica',
    ...(context.read === 'stale' && { isStaleRead: true }),
    ...(request.type === 'batch-get' && request.version !== 'max' && { readTs: request.version }),
  };
  operation.tries = [...(operation.tries ?? []), attempt].slice(-CALLS_KEPT);
}

/** Records a read's call to a store. A read may call several Regions at once, so each call uses one `routed` entry. */
function foldRead(
  world: World,
  client: Writable<ClientState>,
  { at, to: store }: { readonly at: Micros; readonly to: NodeId },
  { id: call, context, request }: Extract<NodeMessage, { type: 'kv-request' | 'txn-request' }>,
): void {
  const { regionId: region } = context;
  const [op, ...ops] = routedAt(client, at);
  client.routed = { at, ops };
  const operation =
    isRead(request) &&
    ownOperation(world, client.node, (each) => each.op === op && isFollowed(each));
  if (!operation) return;
  const keys =
    request.type === 'batch-get' || request.type === 'raw-batch-get'
      ? request.keys
      : [firstKeyOf(request)];
  const isStale = context.read === 'stale';
  operation.reads = withRead(operation.reads ?? [], {
    call,
    store,
    region,
    keys,
    isStale,
    version: context.regionEpoch.version,
  });
}

function updateRead(
  world: World,
  node: NodeId,
  call: number,
  changes: () => Partial<ReadCall>,
): void {
  const matches = (each: ReadCall): boolean => each.call === call;
  const operation = ownOperation(world, node, ({ reads }) => reads?.some(matches) === true);
  if (operation?.reads === undefined) return;
  // Keep only the first response to a call, as the client does, because the network may deliver a request twice.
  operation.reads = operation.reads.map((each) =>
    matches(each) && each.state === undefined ? { ...each, ...changes() } : each,
  );
}

const hasLock = (response: Parameters<typeof errorsIn>[0]): boolean =>
  errorsIn(response).some(({ kind }) => kind === 'KeyIsLocked');

/** Whether all of the operation's calls have been answered, so that it is about to take its next step. */
function isAllAnswered(world: World, { client, tries = [], waiting, pdCall }: Operation): boolean {
  if (tries.length === 0 || waiting !== null || pdCall !== undefined) return false;
  if (!tries.every(({ isAnswered, failure }) => isAnswered === true || failure)) return false;
  return !world.flights.some(
    ({ to, message }) =>
      to === client &&
      (message.type === 'kv-response' || message.type === 'txn-response') &&
      tries.some(({ call }) => call === message.id),
  );
}

const isStartingOver = ({ at }: World, operation: Operation): boolean =>
  lacksTimestamp(operation) && operation.waiting?.until === at;

/** Attributes a PD call to the open operation most likely to have made it, because the call carries no operation ID. */
function foldPdCall(world: World, node: NodeId, { id, call }: PdRequest): void {
  if (isRoutineCall(id) || (call.type !== 'tso' && call.type !== 'get-region')) return;
  const wants = call.type === 'tso' ? 'timestamp' : 'region';
  const open = world.clients[node]?.open ?? [];
  const candidates = open.filter(({ to, pdCall }) => to === null || pdCall !== undefined);
  const caller =
    candidates.find(({ pdCall }) => pdCall?.id === id) ??
    open.find((each) => wants === 'timestamp' && isStartingOver(world, each)) ??
    open.find((each) => isAllAnswered(world, each)) ??
    candidates.findLast(({ pdCall }) => pdCall === undefined) ??
    candidates.find(({ pdCall, waiting }) => waiting !== null && pdCall?.wants === wants) ??
    candidates.find(({ pdCall }) => pdCall?.wants !== wants);
  if (caller === undefined) return;
  const operation = ownOperation(world, node, ({ op }) => op === caller.op);
  if (operation !== undefined) operation.pdCall = { id, wants };
}

function firstKeyOf(request: StoreRequest): Bytes {
  if ('key' in request) return request.key;
  if (request.type === 'raw-batch-put') return request.pairs[0]?.[0] ?? '';
  if ('startKey' in request) return request.startKey;
  const keys = 'mutations' in request ? request.mutations : 'keys' in request ? request.keys : null;
  const first = keys?.[0] ?? ('primary' in request ? request.primary : '');
  return typeof first === 'string' ? first : first.key;
}

/**
 * Matches a ReadIndex message to its replica read. A follower sends these requests in the order of its reads, and the
 * leader's response identifies the request.
 */
function foldReadIndex(world: World, from: NodeId, to: NodeId, sent: RaftMessage): void {
  const { msgType: type, entries, index } = sent.message;
  if (type !== 'MsgReadIndex' && type !== 'MsgReadIndexResp') return;
  const isRequest = type === 'MsgReadIndex';
  const round = roundOf(entries[0]?.data ?? '');
  const waiting = Object.values(world.clients)
    .flatMap(({ node, open }) =>
      open.flatMap(({ tries = [] }) => tries.map((each) => ({ node, ...each }))),
    )
    .filter(({ store, region }) => store === (isRequest ? from : to) && region === sent.regionId)
    .filter(
      ({ isReplicaRead, failure, readIndex }) =>
        isReplicaRead && !failure && readIndex === undefined,
    );
  const read =
    waiting.find((each) => each.round === round) ??
    waiting.find((each) => isRequest && each.round === undefined);
  if (read !== undefined)
    updateCall(world, read.node, read.call, isRequest ? { round } : { readIndex: index });
}

/** Records that a store has served a read. */
export function foldServed(
  world: World,
  store: NodeId,
  { client, request: call, path, region, readIndex }: EventOfType<'raftstore/read-served'>,
): void {
  updateRead(world, client, call, () => ({ path }));
  const operation = ownOperation(world, client, ({ calls }) => calls.includes(call));
  if (operation === undefined) return;
  operation.served = { store, path };
  updateAttempt(operation, call, { readIndex });
  const { request, scanned = [] } = operation;
  if ((request.type === 'scan' || request.type === 'txn-scan') && !scanned.includes(region))
    operation.scanned = [...scanned, region];
}
