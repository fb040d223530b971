// Builds the transaction attempts and key histories in one pass over the transaction log, tracking each client's session.

import type { Bytes } from '../../../base/bytes.ts';
import type { ClientEvent } from '../../../tikv/client/event.ts';
import type { MoveRequest } from '../../../tikv/client/request.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Incident, TxnLogEntry, ReadPair } from '../../state/txn-log.ts';
import type { World } from '../../state/world.ts';
import { newAttempt, type TxnAttempt, type LoggedOf } from './attempt.ts';
import { creditRemover, eraseKeys, followKey, type KeyHistory } from './key-histories.ts';
import { closeStage, followStage, followWait, openStage, startStage } from './stages.ts';
import {
  addStep,
  answerStep,
  describeStep,
  followStep,
  implyStep,
  startStep,
  valuesIn,
  type QueuedOp,
  type TxnLogPosition,
} from './steps.ts';

export interface TxnHistory {
  /** The attempts in start order, excluding those that began before the log did. */
  readonly attempts: TxnAttempt[];
  readonly keys: Map<Bytes, KeyHistory>;
  readonly incidents: TxnLogEntry<Incident>[];
  /** The number of the newest record in which keys lost all their versions. */
  erasedN?: number;
}

interface Session {
  readonly client: NodeId;
  /** The client's open operations. They run in sequence, so the first is in progress. */
  queue: QueuedOp[];
  /** Sessions for reads outside a transaction, by operation. They are separate because they do not block the queue. */
  readonly aside: Map<number, Session>;
  /** The `marked` event, which says which of the user's steps the next operation belongs to. */
  marked: LoggedOf<'marked'> | null;
  /** The number of the first operation of the client's latest step. One button press can issue several operations. */
  press: QueuedOp['press'];
  /** The client's latest attempt, which may have ended. */
  last: TxnAttempt | null;
  hasDied: boolean;
  readonly attempts: TxnAttempt[];
}

/** Caches each world's history until its transaction log grows, which is rare compared with rendering. */
const cache = new WeakMap<World, { newest: TxnLogEntry | undefined; history: TxnHistory }>();

/** Returns the transaction history. The result is cached and shared, so callers must not mutate it. */
export function txnHistoryOf(world: World): TxnHistory {
  const { log } = world.transactions;
  const newest = log.at(-1);
  const cached = cache.get(world);
  if (cached !== undefined && cached.newest === newest) return cached.history;
  const txnHistory: TxnHistory = { attempts: [], keys: new Map(), incidents: [] };
  const sessions = new Map<NodeId, Session>();
  for (const entry of log) {
    const { node: client } = entry;
    const { attempts } = txnHistory;
    const session = sessions.get(client) ?? {
      client,
      queue: [],
      aside: new Map(),
      marked: null,
      press: -1,
      last: null,
      hasDied: false,
      attempts,
    };
    sessions.set(client, session);
    applyEntry(txnHistory, session, entry);
  }
  cache.set(world, { newest, history: txnHistory });
  return txnHistory;
}

function applyEntry(txnHistory: TxnHistory, session: Session, entry: TxnLogEntry): void {
  const { attempts, keys, incidents } = txnHistory;
  const { event } = entry;
  switch (event.type) {
    case 'key/locked':
    case 'key/committed':
    case 'key/unlocked': {
      const history = keys.get(event.key) ?? { versions: [], locks: [] };
      keys.set(event.key, history);
      return followKey(history, attempts, { ...entry, event });
    }
    case 'txn/lock-wait-started':
    case 'txn/lock-wait-ended':
    case 'txn/deadlock-found': {
      const waiter = attempts.findLast(({ startTs }) => startTs === event.startTs);
      if (waiter === undefined) return;
      followWait(waiter, entry.at, event);
      return followStep(waiter, entry, event);
    }
    case 'resolved':
      return creditRemover(attempts, entry.at, event);
    case 'erased':
      txnHistory.erasedN = entry.n;
      return eraseKeys(keys, entry.n, event);
    case 'client/txn-committing':
    case 'client/txn-cleaning': {
      const sender = attempts.findLast(({ startTs }) => startTs === event.startTs);
      if (sender !== undefined) sender.finishing = [...sender.finishing, ...event.keys];
      return applyClientEvent(session, entry, event);
    }
    case 'client-died':
      for (const attempt of attempts)
        if (attempt.client === entry.node && attempt.end === null) finish(attempt, entry, 'died');
      session.queue = [];
      session.hasDied = session.last !== null || session.aside.size > 0;
      return void incidents.push({ ...entry, event });
    case 'fault':
    case 'elected':
    case 'split':
      return void incidents.push({ ...entry, event });
    case 'marked':
      session.marked = event;
      return;
    case 'program':
    case 'program-read':
      return applyProgramEvent(session, entry, event);
    default:
      return applyClientEvent(session, entry, event);
  }
}

const currentAttempt = ({ last }: Session): TxnAttempt | null => (last?.end === null ? last : null);

function finish(attempt: TxnAttempt, { n, at }: TxnLogPosition, end: TxnAttempt['end']): void {
  closeStage(attempt, at);
  Object.assign(attempt, { to: at, endN: n, end });
}

/** Starts the first operation in the queue, after moving any standalone reads at its head into their own sessions. */
function startNext(session: Session, position: TxnLogPosition): void {
  const isStandalone = ({ request }: QueuedOp): boolean =>
    request.type === 'read' && (request.at !== null || currentAttempt(session) === null);
  for (let [first] = session.queue; first && isStandalone(first); [first] = session.queue) {
    const queue = session.queue.splice(0, 1);
    const readSession: Session = { ...session, queue, aside: new Map(), last: null };
    session.aside.set(first.op, readSession);
    session.hasDied = false;
    // Use the read's own record number, because several reads may start at once and every step needs a unique number.
    start(readSession, { n: first.n, at: position.at });
  }
  start(session, position);
}

function start(session: Session, position: TxnLogPosition): void {
  const [queued] = session.queue;
  if (queued === undefined) return;
  const { request, mark } = queued;
  const begins = request.type === 'begin' || request.type === 'move';
  let attempt = currentAttempt(session);
  // Skip requests that the client rejects: a statement without an open transaction, or a `begin` inside one.
  if (attempt === null ? !begins && request.type !== 'read' : begins) return;
  if (attempt === null) {
    attempt = newAttempt({
      client: session.client,
      from: position.at,
      n: position.n,
      isAfterRestart: session.hasDied,
      ...(begins && { name: request.name ?? '', mode: request }),
      ...(mark === null && { origin: 'setup' }),
    });
    session.attempts.push(attempt);
    Object.assign(session, { last: attempt, hasDied: false });
  }
  startStage(attempt, position.at, request);
  startStep(attempt, position, queued);
  for (const next of session.queue.slice(1)) describeStep(attempt, next);
}

function applyClientEvent(session: Session, position: TxnLogPosition, event: ClientEvent): void {
  const readSession = 'op' in event ? session.aside.get(event.op) : undefined;
  if (readSession !== undefined) return applyClientEvent(readSession, position, event);
  const attempt = currentAttempt(session);
  const [running] = session.queue;
  if (event.type === 'client/op-started') {
    const { marked, queue } = session;
    const mark = marked?.op === event.op ? marked.step : undefined;
    if (!mark?.follows) session.press = event.op;
    const queued = { ...event, n: position.n, mark, press: session.press };
    if (queue.push(queued) === 1) startNext(session, position);
    else if (attempt !== null) describeStep(attempt, queued);
  } else if (event.type === 'client/op-ended') {
    session.queue = session.queue.filter(({ op }) => op !== event.op);
    if (running?.op !== event.op) return;
    if (session.last !== null) answerStep(session.last, position.n, event);
    if (attempt !== null) endOperation(attempt, position, event);
    startNext(session, position);
  } else if ('op' in event && event.op === running?.op) {
    const { request } = running;
    if (attempt === null) {
      if (event.type === 'client/backed-off' && event.kind === 'txnRestart')
        start(session, position);
      return;
    }
    if (request.type === 'move') {
      if (event.type === 'client/txn-buffered') inferTransferRead(attempt, request, event);
      implyStep(attempt, position, event);
    }
    followStage(attempt, position.at, event);
    advance(attempt, position, event);
  }
}

function endOperation(
  attempt: TxnAttempt,
  position: TxnLogPosition,
  { request, outcome }: LoggedOf<'client/op-ended'>,
): void {
  const stage = openStage(attempt);
  if (stage !== undefined && outcome.status === 'ok')
    Object.assign(stage, { values: valuesIn(request, outcome.result) ?? [], trouble: null });
  else if (stage !== undefined) stage.trouble ??= 'refused';
  closeStage(attempt, position.at);
  // End the attempt if it has no start timestamp, because it was then a standalone read or a failed `begin`.
  if (attempt.startTs === null)
    finish(attempt, position, outcome.status === 'ok' ? 'read' : 'failed');
}

function advance(attempt: TxnAttempt, position: TxnLogPosition, event: ClientEvent): void {
  followStep(attempt, position, event);
  if (event.type === 'client/txn-begun') {
    const { name, startTs, mode } = event;
    Object.assign(attempt, { name, startTs, mode, end: null, endN: null });
  } else if (event.type === 'client/txn-buffered') {
    const { key, value } = event;
    attempt.writes = [...attempt.writes.filter(([each]) => each !== key), [key, value]];
  } else if (event.type === 'client/txn-ended') {
    const { status, commitTs } = event;
    attempt.commitTs = commitTs;
    finish(attempt, position, status === 'committed' && commitTs === null ? 'read' : status);
  }
}

/** Infers the balance that a bank transfer read from the one that it writes, because transfers report no reads. */
function inferTransferRead(
  attempt: TxnAttempt,
  { from, amount }: MoveRequest,
  { key, value }: LoggedOf<'client/txn-buffered'>,
): void {
  const read: ReadPair = [key, `${Number(value) + (key === from ? amount : -amount)}`];
  const stage = openStage(attempt);
  if (stage !== undefined) Object.assign(stage, { values: [...stage.values, read], trouble: null });
  const [step] = attempt.steps;
  if (step !== undefined) step.values = [...(step.values ?? []), read];
}

/**
 * Applies an external program's event. Its attempt counts as open only after its first lock, because a read-only
 * transaction never reports its end.
 */
function applyProgramEvent(
  { client, attempts }: Session,
  position: TxnLogPosition,
  logged: LoggedOf<'program' | 'program-read'>,
): void {
  const { n, at } = position;
  const event = logged.type === 'program' ? logged.event : logged;
  if (!('startTs' in event)) return;
  const { startTs } = event;
  let attempt = attempts.findLast((each) => each.startTs === startTs);
  if (attempt === undefined) {
    if (event.type !== 'program-read' && event.type !== 'client/txn-begun') return;
    attempt = newAttempt({ client, from: at, n, startTs, origin: 'program', end: 'read', endN: n });
    attempts.push(attempt);
  }
  if (event.type === 'program-read') {
    const { values } = event;
    const keys = values.map(([key]) => key);
    return addStep(attempt, position, { does: 'read', op: -1, keys, values, endN: n });
  }
  implyStep(attempt, position, event);
  advance(attempt, position, event);
}
