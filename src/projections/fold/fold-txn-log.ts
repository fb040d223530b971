// Builds the transaction log that the transaction views display, by selecting the relevant journal records. Each record
// is seen here before it is applied to the rest of the `World`.

import type { Bytes } from '../../base/bytes.ts';
import { equalPlain } from '../../base/plain.ts';
import { isUnseen, type Mark } from '../../sim/mark.ts';
import type { EventOfType, LoomEvent } from '../../sim/record.ts';
import { isPlain, type ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import type { TxnKvResponse } from '../../tikv/txn/message.ts';
import { own } from '../state/copy-on-write.ts';
import type { KeyVersions } from '../state/mvcc.ts';
import { LOGGED_KEPT, type TxnLogEntry, type LoggedEvent } from '../state/txn-log.ts';
import type { World } from '../state/world.ts';
import { issuedIn } from '../topics/commands/issued-command.ts';
import { isStaleRead } from '../topics/transactions/staleness.ts';
import { finishedAt, txnOf } from '../topics/transactions/transaction.ts';
import { appliesFirst } from './fold-transactions.ts';
import { rowByKey } from './keyed-rows.ts';
import { faultOf } from '../../sim/commands/all.ts';
import { affectsService, soleTargetOf } from '../../sim/commands/fault.ts';
import { plainWriteOf } from '../topics/transactions/plain-writes.ts';

export type Logger<Event> = (world: World, node: NodeId, event: Event) => void;

/** Old entries are dropped in batches of this size, because each removal shifts the rest of the array. */
const TRIM_BATCH = 100;
/** The maximum number of old entries that are kept for open transactions. */
const MAX_SPARED = 400;

const ownLog = (world: World) => own(world, own(world, world, 'transactions'), 'log');

export function log(world: World, node: NodeId, event: LoggedEvent): void {
  const entries = ownLog(world);
  entries.push({ n: world.records - 1, at: world.at, node, event });
  if (entries.length > LOGGED_KEPT + TRIM_BATCH) trim(world, entries);
}

/** Drops old entries, except those of open transactions, no matter how much a workload has logged since. */
function trim(world: World, entries: TxnLogEntry[]): void {
  const old = entries.slice(0, TRIM_BATCH + MAX_SPARED);
  const open = old.flatMap(({ node, event }) => {
    if (event.type !== 'client/txn-begun') return [];
    return txnOf(world, event.startTs)?.endedAt === null ? { ...event, node } : [];
  });
  const isSpared = ({ node, event }: TxnLogEntry): boolean =>
    open.some((txn) =>
      'op' in event
        ? node === txn.node && event.op >= txn.op
        : 'startTs' in event && event.startTs === txn.startTs,
    );
  const spared = old.filter(isSpared);
  const others = old.filter((entry) => !isSpared(entry));
  const gone = new Set((spared.length > MAX_SPARED ? old : others).slice(0, TRIM_BATCH));
  entries.splice(0, old.length, ...old.filter((entry) => !gone.has(entry)));
}

const POLLING: ReadonlySet<LoggedEvent['type']> = new Set([
  'client/lock-met',
  'client/lock-settled',
  'client/backed-off',
  'txn/lock-wait-started',
]);

/** Logs an event unless it is a repeat, so that a polling client does not push its earlier steps out of the log. */
function logOnce(world: World, node: NodeId, event: LoggedEvent): void {
  const last = world.transactions.log.findLast(
    (each) => !POLLING.has(each.event.type) || equalPlain(each.event, event),
  );
  if (last?.event.type !== event.type) log(world, node, event);
}

const isTransactional = (request: ClientRequest): boolean =>
  !isPlain(request) && !isStaleRead(request) && request.type !== 'gc';

function logOperation(world: World, node: NodeId, event: EventOfType<`client/op-${string}`>): void {
  if (isTransactional(event.request)) log(world, node, event);
}

const logDeath: Logger<{ readonly node: NodeId }> = (world, _by, { node }) => {
  if (node in world.clients && world.transactions.log.length > 0)
    log(world, node, { type: 'client-died' });
};

const logResolved: Logger<Pick<EventOfType<'txn/locks-resolved'>, 'keys' | 'startTs'>> = (
  world,
  node,
  { keys, startTs },
) => log(world, node, { type: 'resolved', keys, startTs: Number(startTs), by: null });

function logRegion(world: World, node: NodeId, type: 'elected' | 'split', id: RegionId): void {
  const region = world.regions[id]?.region;
  const isRunning = world.transactions.list.some((txn) => finishedAt(txn) === null);
  if (region !== undefined && isRunning) log(world, node, { type, region });
}

const cardsOn = (world: World, node: NodeId, key: Bytes): KeyVersions | undefined =>
  rowByKey(world.transactions.versions[node] ?? [], key);

/** Returns the value that a lock or write record stores. A long value has its own row, which may be reported later. */
function valueIn(
  world: World,
  node: NodeId,
  event: EventOfType<'mvcc/lock-written' | 'mvcc/write-written'>,
): { readonly value?: Bytes | null } {
  const { key, startTs, shortValue } = event;
  const type = 'lockType' in event ? event.lockType : event.writeType;
  if (type !== 'Put') return type === 'Delete' ? { value: null } : {};
  const value =
    shortValue ??
    cardsOn(world, node, key)?.values.find((each) => each.startTs === startTs)?.value ??
    txnOf(world, startTs)?.buffer.find(([each]) => each === key)?.[1];
  return { value: value ?? '' };
}

export const LOGGERS: { readonly [Type in LoomEvent['type']]?: Logger<EventOfType<Type>> } = {
  'client/op-started': logOperation,
  'client/op-ended': logOperation,
  'client/txn-begun': log,
  'client/read-ts-chosen': log,
  'client/txn-buffered': log,
  'client/txn-locking': log,
  'client/txn-prewriting': log,
  'client/commit-held': log,
  'client/commit-continued': log,
  'client/txn-fell-back': log,
  'client/txn-committing': log,
  'client/txn-cleaning': log,
  'client/txn-ended': log,
  'client/lock-met': logOnce,
  'client/lock-settled': logOnce,
  'client/backed-off': (world, node, event) => {
    const { op, kind, error } = event;
    if (kind !== 'txnRestart' && error.type !== 'timed-out' && error.type !== 'unreachable') return;
    const request = world.clients[node]?.open.find((each) => each.op === op)?.request;
    if (request && isTransactional(request)) logOnce(world, node, { ...event, waitMs: 0 });
  },
  'txn/lock-wait-started': (world, node, event) => logOnce(world, node, { ...event, token: 0 }),
  'txn/lock-wait-ended': (world, node, event) => {
    // After a timeout, the client retries immediately, so its wait continues.
    if (event.reason !== 'timeout') log(world, node, event);
  },
  'txn/deadlock-found': log,
  'txn/locks-resolved': logResolved,
  'txn/keys-unlocked': logResolved,
  'txn/secondaries-checked': logResolved,
  'txn/status-checked': (world, node, { action, primary, startTs }) => {
    if (action.startsWith('TTLExpire')) logResolved(world, node, { keys: [primary], startTs });
  },
  'mvcc/range-deleted': (world, node, event) => {
    if (appliesFirst(world, node, event.region))
      log(world, node, { type: 'erased', from: event.from, to: event.to });
  },
  'mvcc/lock-written': (world, node, event) => {
    const { key, primary, lockType, region } = event;
    if (!appliesFirst(world, node, region)) return;
    const before = cardsOn(world, node, key)?.lock;
    // Skip a rewrite of an existing lock. A heartbeat or a reader does that only to update its TTL or timestamps.
    if (before?.startTs === event.startTs && before.lockType === lockType) return;
    log(world, node, {
      type: 'key/locked',
      key,
      startTs: Number(event.startTs),
      primary,
      isPrewrite: lockType !== 'Pessimistic',
      ...valueIn(world, node, event),
    });
  },
  'mvcc/write-written': (world, node, event) => {
    const { key, writeType, region, overlappedRollback } = event;
    if (writeType === 'Rollback' || !appliesFirst(world, node, region)) return;
    const commitTs = Number(event.commitTs);
    const isRewritten =
      overlappedRollback &&
      cardsOn(world, node, key)?.writes.some((row) => row.commitTs === commitTs);
    if (isRewritten) return;
    const startTs = Number(event.startTs);
    const plain = plainWriteOf(world, startTs);
    const value = plain
      ? { value: plain.value, writer: plain.client }
      : valueIn(world, node, event);
    log(world, node, { type: 'key/committed', key, startTs, commitTs, ...value });
  },
  'mvcc/lock-removed': (world, node, { key, region }) => {
    const lock = appliesFirst(world, node, region) ? cardsOn(world, node, key)?.lock : null;
    if (lock) log(world, node, { type: 'key/unlocked', key, startTs: Number(lock.startTs) });
  },
  'node/killed': logDeath,
  'node/destroyed': logDeath,
  'node/panicked': logDeath,
  'raft/became-leader': (world, node, { region }) => logRegion(world, node, 'elected', region),
  'raftstore/region-split': (world, node, { region, from }) => {
    const isFirst = world.regions[region]?.region.epoch.version === from.epoch.version;
    if (isFirst) logRegion(world, node, 'split', region);
  },
};

/** Fills in which client resolved a lock. The store's event does not say, but the response right after it does. */
export function logAnswer(
  world: World,
  store: NodeId,
  client: NodeId,
  { result }: TxnKvResponse,
): void {
  const entries = world.transactions.log;
  if (entries.at(-1)?.at !== world.at || !result.ok || result.response.type === 'refused') return;
  const index = entries.findLastIndex(({ event }) => event.type !== 'txn/lock-wait-ended');
  const last = entries[index];
  if (last?.event.type !== 'resolved' || last.event.by !== null) return;
  if (last.node === store && last.at === world.at)
    ownLog(world)[index] = { ...last, event: { ...last.event, by: client } };
}

export function logCommand(
  world: World,
  { command, op }: EventOfType<'command/given'>,
  mark?: Mark,
): void {
  const isHidden = isUnseen({ mark });
  const fault = faultOf(command);
  if (command.type === 'request' && op !== null) {
    if ((mark?.step || isHidden) && isTransactional(command.request))
      log(world, command.client, { type: 'marked', op, step: mark?.step ?? null });
  } else if (affectsService(fault) && !isHidden && world.transactions.log.length > 0) {
    const node = fault && soleTargetOf(fault);
    log(world, node ?? '', { type: 'fault', given: issuedIn(world, command) });
  }
}
