// What each client did with its transactions, stage by stage, as the client itself lived through it.

import type { Bytes } from '../../../../base/bytes.ts';
import type { JournalRecord, LoomEvent } from '../../../../sim/record.ts';
import type { ClientOutcome, ClientRequest } from '../../../../tikv/client/request.ts';
import { isRaw } from '../../../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import type { StageKind } from '../../../topics/transactions/stages.ts';
import { isStaleRead } from '../../../topics/transactions/staleness.ts';

export type Pair = readonly [key: Bytes, value: Bytes | null];

type Of<Type extends LoomEvent['type']> = Extract<LoomEvent, { type: Type }>;

export interface Stage {
  /**
   * `meet` is a read that ran into a lock, and `ask` is its question to that lock's primary. `request` is the part of a
   * lock request before its `wait`. No client waits for the stage `finish`.
   */
  does: Exclude<StageKind, 'finish'> | 'begin' | 'meet' | 'ask' | 'request' | 'wait';
  readonly from: Micros;
  to: Micros | null;
  readonly keys: readonly Bytes[];
  /** What it read, or what it commits. */
  values: readonly Pair[];
  /** The transaction whose lock is in its way. */
  readonly lockTs: number | null;
  readonly commitTs?: number;
  /** What the primary said to an `ask`. */
  answer: Of<'client/lock-settled'>['status'] | null;
  /** `late` is a commit that needs a later timestamp, and `silence` is a request that has had no answer. */
  trouble: 'refused' | 'deadlock' | 'late' | 'silence' | null;
}

/** One transaction, or one read outside any. A transfer that starts over is a new attempt. */
export interface Attempt {
  readonly client: NodeId;
  name: string;
  startTs: number | null;
  readonly isPessimistic: boolean;
  /** It is its client's first since a restart. */
  readonly isAfterRestart: boolean;
  readonly from: Micros;
  to: Micros | null;
  end: Of<'client/txn-ended'>['status'] | 'read' | 'died' | null;
  readonly stages: Stage[];
  writes: readonly Pair[];
}

interface Session {
  readonly client: NodeId;
  /** A client runs its operations one after the other, so the first of these is under way. */
  queue: Of<'client/op-started'>[];
  attempt: Attempt | null;
  hasDied: boolean;
  readonly attempts: Attempt[];
}

/** A figure has room for far fewer attempts than this many operations make. */
const OPERATIONS_READ = 120;

/** The end of the journal that holds the newest operations. */
export function recentRecords(records: readonly JournalRecord[]): readonly JournalRecord[] {
  let left = OPERATIONS_READ;
  const first = records.findLastIndex(
    ({ event }) => event.type === 'client/op-started' && --left === 0,
  );
  return first < 0 ? records : records.slice(first);
}

/** In the order in which they began. */
export function attemptsIn(records: readonly JournalRecord[]): Attempt[] {
  const attempts: Attempt[] = [];
  const sessions = new Map<NodeId, Session>();
  for (const { at, id, event } of records) {
    if (event.type === 'client/op-started' && !sessions.has(id.node))
      sessions.set(id.node, {
        client: id.node,
        queue: [],
        attempt: null,
        hasDied: false,
        attempts,
      });
    if (
      event.type === 'txn/lock-wait-started' ||
      event.type === 'txn/lock-wait-ended' ||
      event.type === 'txn/deadlock-found'
    ) {
      const waiter = attempts.findLast(({ startTs }) => startTs === event.startTs);
      if (waiter !== undefined) followWait(waiter, at, event);
    } else {
      const session = sessions.get(event.type === 'node/killed' ? event.node : id.node);
      if (session !== undefined) follow(session, at, event);
    }
  }
  return attempts;
}

const openStage = (attempt: Attempt | null): Stage | undefined =>
  attempt?.stages.findLast(({ to }) => to === null);

function close(attempt: Attempt, at: Micros): void {
  const stage = openStage(attempt);
  if (stage !== undefined) stage.to = at;
}

function open(attempt: Attempt, at: Micros, next: Pick<Stage, 'does'> & Partial<Stage>): void {
  close(attempt, at);
  const last = attempt.stages.at(-1);
  // Fetching the start timestamp is too brief for a bar of its own, and so is a stage that took no time.
  const isAbsorbed =
    last?.to === at && (last.does === 'begin' || (last.from === at && last.does !== 'read'));
  if (isAbsorbed) attempt.stages.pop();
  const from = isAbsorbed ? last.from : at;
  const blank = { keys: [], values: [], lockTs: null, answer: null, trouble: null };
  attempt.stages.push({ ...blank, from, to: null, ...next });
}

function begin(session: Session, at: Micros, request: ClientRequest): Attempt {
  const attempt: Attempt = {
    client: session.client,
    name: 'name' in request ? (request.name ?? '') : '',
    startTs: null,
    isPessimistic: 'pessimistic' in request,
    isAfterRestart: session.hasDied,
    from: at,
    to: null,
    end: null,
    stages: [],
    writes: [],
  };
  session.attempts.push(attempt);
  session.attempt = attempt;
  session.hasDied = false;
  return attempt;
}

function finish(session: Session, at: Micros, end: Attempt['end']): void {
  if (session.attempt === null) return;
  close(session.attempt, at);
  Object.assign(session.attempt, { to: at, end });
  session.attempt = null;
}

/** The first operation of the queue gets its turn. */
function start(session: Session, at: Micros): void {
  const request = session.queue[0]?.request;
  const { attempt } = session;
  if (request?.type === 'begin' && attempt === null)
    open(begin(session, at, request), at, { does: 'begin' });
  else if (request?.type === 'move' && attempt === null) {
    const does = request.pessimistic === true ? 'lock' : 'read';
    open(begin(session, at, request), at, { does, keys: [request.from, request.to] });
  } else if (request?.type === 'read')
    open(attempt ?? begin(session, at, request), at, { does: 'read', keys: request.keys });
  else if (attempt === null) return;
  else if (request?.type === 'txn-get') open(attempt, at, { does: 'read', keys: [request.key] });
  else if (request?.type === 'txn-scan') open(attempt, at, { does: 'read' });
  else if (request?.type === 'lock' && attempt.isPessimistic)
    open(attempt, at, { does: 'lock', keys: request.keys });
  else if (request?.type === 'rollback') open(attempt, at, { does: 'rollback' });
}

function follow(session: Session, at: Micros, event: LoomEvent): void {
  if (event.type === 'node/killed') {
    finish(session, at, 'died');
    Object.assign(session, { queue: [], hasDied: true });
  } else if (event.type === 'client/op-started') {
    if (isRaw(event.request) || isStaleRead(event.request)) return;
    if (session.queue.push(event) === 1) start(session, at);
  } else if (event.type === 'client/op-ended') {
    const isFirst = session.queue[0]?.op === event.op;
    session.queue = session.queue.filter(({ op }) => op !== event.op);
    if (!isFirst) return;
    answer(session, at, event);
    start(session, at);
  } else if ('op' in event && event.op === session.queue[0]?.op) {
    if (event.type === 'client/backed-off' && event.kind === 'txnRestart') start(session, at);
    else if (event.type === 'client/txn-ended') end(session, at, event);
    else if (session.attempt !== null) goOn(session.attempt, at, event, session.queue[0].request);
  }
}

function end(session: Session, at: Micros, { status, commitTs }: Of<'client/txn-ended'>): void {
  const stage = openStage(session.attempt);
  if (stage !== undefined && status === 'committed') stage.trouble = null;
  if (stage !== undefined && status === 'failed') stage.trouble ??= 'refused';
  finish(session, at, status === 'committed' && commitTs === null ? 'read' : status);
}

function answer(session: Session, at: Micros, { request, outcome }: Of<'client/op-ended'>): void {
  const { attempt } = session;
  if (attempt === null) return;
  const stage = openStage(attempt);
  if (stage !== undefined && outcome.status === 'ok')
    Object.assign(stage, { values: valuesIn(request, outcome), trouble: null });
  else if (stage !== undefined) stage.trouble ??= 'refused';
  close(attempt, at);
  // No transaction is open after a lone read, or after a `begin` that failed.
  if (attempt.startTs === null) finish(session, at, outcome.status === 'ok' ? 'read' : 'failed');
}

function valuesIn(
  request: ClientRequest,
  { result }: Extract<ClientOutcome, { status: 'ok' }>,
): readonly Pair[] {
  if (result.type === 'get' && 'key' in request) return [[request.key, result.value]];
  if (result.type === 'read' || result.type === 'scan') return result.pairs;
  return result.type === 'lock' ? result.values : [];
}

function goOn(attempt: Attempt, at: Micros, event: LoomEvent, request: ClientRequest): void {
  const stage = openStage(attempt);
  if (event.type === 'client/txn-begun')
    Object.assign(attempt, { name: event.name, startTs: event.startTs });
  else if (event.type === 'client/txn-buffered') buffer(attempt, event, request);
  else if (event.type === 'client/txn-locking' && stage === undefined)
    open(attempt, at, { does: 'lock', keys: event.keys });
  else if (event.type === 'client/txn-prewriting')
    open(attempt, at, { does: event.path === '1pc' ? 'one-phase' : 'prewrite', keys: event.keys });
  else if (event.type === 'client/txn-committing') {
    if (stage !== undefined) stage.trouble = stage.does === 'commit' ? 'late' : null;
    const { keys, commitTs } = event;
    open(attempt, at, { does: 'commit', keys, commitTs, values: attempt.writes });
  } else if (stage === undefined) return;
  else if (event.type === 'client/txn-fell-back') stage.does = 'prewrite';
  else if (event.type === 'client/backed-off') {
    if (event.error.type === 'timed-out' || event.error.type === 'unreachable')
      stage.trouble = 'silence';
  } else if (event.type === 'client/lock-met' && stage.does === 'read') {
    stage.does = 'meet';
    open(attempt, at, { does: 'ask', keys: [event.primary], lockTs: event.lockTs });
  } else if (event.type === 'client/lock-settled' && stage.does === 'ask') {
    stage.answer = event.status;
    const keys = attempt.stages.at(-2)?.keys ?? [];
    if (event.status !== 'alive') open(attempt, at, { does: 'read', keys });
  }
}

function buffer(
  attempt: Attempt,
  { key, value }: Of<'client/txn-buffered'>,
  request: ClientRequest,
): void {
  attempt.writes = [...attempt.writes.filter(([each]) => each !== key), [key, value]];
  const stage = openStage(attempt);
  if (request.type !== 'move' || stage === undefined) return;
  // A transfer does not report its reads, but each balance that it writes is the one it read, changed by the amount.
  const read = Number(value) + (key === request.from ? request.amount : -request.amount);
  Object.assign(stage, { values: [...stage.values, [key, `${read}`]], trouble: null });
}

function followWait(
  attempt: Attempt,
  at: Micros,
  event: Of<'txn/lock-wait-started' | 'txn/lock-wait-ended' | 'txn/deadlock-found'>,
): void {
  const stage = openStage(attempt);
  if (stage === undefined) return;
  if (event.type === 'txn/lock-wait-started') {
    if (stage.does !== 'lock') return;
    stage.does = 'request';
    open(attempt, at, { does: 'wait', keys: [event.key], lockTs: Number(event.lockTs) });
    return;
  }
  // After a timeout the client asks again at once, so its wait goes on.
  if (event.type === 'txn/lock-wait-ended' && event.reason === 'timeout') return;
  const request = attempt.stages.at(-2);
  if (stage.does === 'wait' && stage.from === at && request?.does === 'request') {
    attempt.stages.pop();
    Object.assign(request, { does: 'lock', to: null });
  } else if (stage.does === 'wait') open(attempt, at, { does: 'lock', keys: request?.keys ?? [] });
  const asking = openStage(attempt);
  if (event.type === 'txn/deadlock-found' && asking !== undefined) asking.trouble = 'deadlock';
}
