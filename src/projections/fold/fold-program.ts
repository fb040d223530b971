// Tracks the transactions of external programs connected to Loom. Their client library reports nothing to Loom, so the
// steps are inferred from the RPCs. A transaction is not listed until it takes a lock, because a read-only one never
// signals its end.

import type { EventOfType } from '../../sim/record.ts';
import type { ClientEvent } from '../../tikv/client/event.ts';
import type { OutsideEvent } from '../../tikv/client/outside.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { physicalOf } from '../../tikv/mvcc/timestamp.ts';
import { isReadOnly } from '../../tikv/txn/request.ts';
import type { TxnStatus } from '../../tikv/txn/response.ts';
import {
  endedBy,
  exchangeOf,
  requestStatusOf,
  keyErrorsIn,
  requestKeys,
  requestStartTs,
  txnAnswerIn,
  requestWrites,
} from '../topics/programs/wire.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import type { TrackedTxn } from '../state/mvcc.ts';
import type { ProgramRpc, ProgramState } from '../state/program.ts';
import type { ReadPair } from '../state/txn-log.ts';
import type { World } from '../state/world.ts';
import { txnOf } from '../topics/transactions/transaction.ts';
import { foldTransactions } from './fold-transactions.ts';
import { log } from './fold-txn-log.ts';

/** The maximum number of writes to keep per transaction for display. */
const BUFFER_KEPT = 64;

const ownProgram = (world: World): Writable<ProgramState> =>
  own(world, world as World & { program: ProgramState }, 'program');

/** A pessimistic transaction may release its locks and then continue, so a rollback is not final. */
const isDecided = ({ phase }: TrackedTxn): boolean => phase === 'committed' || phase === 'failed';

export function foldProgram(
  world: Writable<World>,
  at: Micros,
  node: NodeId,
  event: OutsideEvent,
): void {
  if (event.type === 'client/outside-sent') {
    const newest = exchangeOf(event, at);
    world.program ??= { client: node, open: [], newest, transactions: 0 };
    const program = Object.assign(ownProgram(world), { client: node, newest });
    own(world, program, 'open').push(newest);
    beginTxn(world, at, node, newest);
    for (const each of eventsOnSend(world, newest)) report(world, at, node, each);
    return;
  }
  const index = world.program?.open.findIndex(({ op }) => op === event.op) ?? -1;
  if (index < 0) return;
  const program = ownProgram(world);
  const [sent] = own(world, program, 'open').splice(index, 1);
  if (sent === undefined) return;
  const ended = endedBy(sent, event, at);
  if (program.newest.op === ended.op) program.newest = ended;
  for (const each of eventsOnAnswer(world, ended)) report(world, at, node, each);
  logRead(world, node, ended);
}

function report(world: World, at: Micros, node: NodeId, event: ClientEvent): void {
  log(world, node, { type: 'program', event });
  foldTransactions(world, at, node, event);
}

function logRead(world: World, node: NodeId, exchange: ProgramRpc): void {
  const startTs = requestStartTs(exchange.message);
  const answer = txnAnswerIn(exchange);
  let values: ReadPair[] = [];
  if (answer?.type === 'get')
    values = requestKeys(exchange.message).map((key) => [key, answer.value]);
  else if (answer?.type === 'batch-get' || answer?.type === 'scan')
    values = answer.pairs
      .slice(0, BUFFER_KEPT)
      .flatMap(({ key, value, error }): ReadPair[] => (error === null ? [[key, value]] : []));
  if (startTs !== null && values.length > 0)
    log(world, node, { type: 'program-read', startTs, values });
}

/** Abandons an external program's open calls when the client that relays them goes down, as no response will come. */
export function foldProgramCut(world: World, at: Micros, node: NodeId): void {
  if (world.program?.client !== node) return;
  const program = Object.assign(ownProgram(world), { open: [] });
  if (program.newest.endedAt === null)
    program.newest = { ...program.newest, endedAt: at, silence: 'abandoned' };
}

function beginTxn(world: World, at: Micros, node: NodeId, { op, message }: ProgramRpc): void {
  if (message.type !== 'txn-request') return;
  const { request } = message;
  if (request.type !== 'prewrite' && request.type !== 'acquire-pessimistic-lock') return;
  const { startTs, forUpdateTs } = request;
  if (txnOf(world, startTs) !== null) return;
  const name = `p${++ownProgram(world).transactions}`;
  const mode = forUpdateTs === 0 ? {} : ({ pessimistic: true } as const);
  const begunAt = Math.min(at, physicalOf(startTs) * 1000);
  report(world, begunAt, node, { type: 'client/txn-begun', op, name, startTs, mode });
}

/** The events that Loom's own client would have reported when sending this request. */
function eventsOnSend(world: World, { op, message }: ProgramRpc): ClientEvent[] {
  if (message.type !== 'txn-request' || isReadOnly(message.request)) return [];
  const txn = txnOf(world, requestStartTs(message) ?? -1);
  if (txn === null || isDecided(txn)) return [];
  const { request } = message;
  const base = { op, startTs: txn.startTs, keys: requestKeys(message) };
  switch (request.type) {
    case 'acquire-pessimistic-lock': {
      const { primary, forUpdateTs } = request;
      return [{ type: 'client/txn-locking', ...base, primary, forUpdateTs }];
    }
    case 'prewrite': {
      const path = request.tryOnePc ? '1pc' : request.useAsyncCommit ? 'async' : '2pc';
      const writes = requestWrites(message).slice(0, Math.max(0, BUFFER_KEPT - txn.buffer.length));
      return [
        ...writes.map(
          ([key, value]) => ({ type: 'client/txn-buffered', ...base, key, value }) as const,
        ),
        { type: 'client/txn-prewriting', ...base, primary: request.primary, path },
      ];
    }
    case 'commit': {
      const { primary } = txn;
      if (primary === null || !request.keys.includes(primary)) return [];
      return [{ type: 'client/txn-committing', ...base, primary, commitTs: request.commitTs }];
    }
    default:
      return [];
  }
}

/** The status that Loom's own client reports in `client/lock-settled` for each answer to CheckTxnStatus. */
const SETTLED = {
  Uncommitted: 'alive',
  LockNotExistDoNothing: 'alive',
  Committed: 'committed',
  RolledBack: 'rolled-back',
  TtlExpire: 'rolled-back',
  LockNotExist: 'rolled-back',
  PessimisticRollBack: 'unlocked',
} as const satisfies Record<TxnStatus, string>;

/** Returns the events that Loom's own client would have reported on receiving this response. */
function eventsOnAnswer(world: World, exchange: ProgramRpc): ClientEvent[] {
  const { op, message } = exchange;
  const startTs = requestStartTs(message);
  const answer = txnAnswerIn(exchange);
  if (startTs === null || answer === null) return [];
  const events = keyErrorsIn(exchange).flatMap((error): ClientEvent[] => {
    if (error.kind !== 'KeyIsLocked') return [];
    const { key, primary, lockVersion } = error;
    return [{ type: 'client/lock-met', op, startTs, key, primary, lockTs: Number(lockVersion) }];
  });
  // Return early for reads. A read-only transaction is never listed, so a lookup would scan the whole list in vain.
  if (message.type === 'txn-request' && isReadOnly(message.request)) return events;
  const txn = txnOf(world, startTs);
  if (txn === null) return events;
  const met = txn.met.at(-1);
  if (answer.type === 'check-txn-status' && met !== undefined) {
    const status = answer.minCommitTsPushed ? 'pushed' : SETTLED[answer.status];
    const commitTs = status === 'committed' ? Number(answer.commitTs) : null;
    const lock = { op: met.op, key: met.key, lockTs: startTs };
    events.push({ type: 'client/lock-settled', ...lock, startTs: 0, status, commitTs });
  }
  const end = isDecided(txn) ? null : endOf(exchange);
  if (end !== null && end.status !== txn.phase)
    events.push({ type: 'client/txn-ended', op, name: txn.name, startTs, path: null, ...end });
  return events;
}

type End = Pick<EventOfType<'client/txn-ended'>, 'status' | 'commitTs'>;

/** How an RPC ended its transaction, or null. If the program has died, another client's CheckTxnStatus can end it. */
function endOf(exchange: ProgramRpc): End | null {
  const answer = txnAnswerIn(exchange);
  const committed = (ts: number | 'max'): End => ({ status: 'committed', commitTs: Number(ts) });
  const rolledBack: End = { status: 'rolled-back', commitTs: null };
  switch (answer?.type) {
    case 'commit':
      return committed(answer.commitTs);
    case 'prewrite':
      return answer.onePcCommitTs === 0 ? null : committed(answer.onePcCommitTs);
    case 'rollback':
    case 'pessimistic-rollback':
      return rolledBack;
    case 'check-txn-status':
      if (answer.status === 'Committed') return committed(answer.commitTs);
      return SETTLED[answer.status] === 'rolled-back' ? rolledBack : null;
    case 'refused': {
      const decides = answer.request === 'prewrite' || answer.request === 'commit';
      return decides && requestStatusOf(exchange) === 'error'
        ? { status: 'failed', commitTs: null }
        : null;
    }
    default:
      return null;
  }
}
