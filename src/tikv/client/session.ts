// Tracks a client's session, which has at most one open transaction and runs its operations in order. A request that
// arrives while a transaction is open or opening belongs to that transaction. The state is plain data.

import type { Micros } from '../ids.ts';
import type { ClientEvent } from './event.ts';
import type { Failure } from './failure.ts';
import type { ClientOutcome, ClientRequest, TxnMode } from './request.ts';
import { isBasic, isPlain, isRawOnly, withoutSpace } from './request.ts';
import { newTxn, withWrite, type OpenTxn } from './transaction.ts';
import type { TxnChange } from './wait.ts';

interface Operation {
  readonly op: number;
  readonly request: ClientRequest;
}

interface Running extends Operation {
  readonly since: Micros;
}

export interface SavedSession {
  readonly txn: OpenTxn | null;
  readonly running: Running | null;
  readonly queue: readonly Operation[];
}

export class ClientSession {
  #txn: OpenTxn | null;
  /** The session's operation in progress. */
  #running: Running | null;
  readonly #queue: Operation[];

  constructor(saved?: SavedSession) {
    this.#txn = saved?.txn ?? null;
    this.#running = saved?.running ?? null;
    this.#queue = [...(saved?.queue ?? [])];
  }

  /** Interprets a request in context: `put` inside a transaction becomes `txn-put`, and an unnamed transaction gets a name. */
  meant({ op, request }: Operation): ClientRequest {
    if (request.type === 'begin') return { ...request, name: request.name ?? `t${op}` };
    if (request.type === 'move') return { ...request, name: request.name ?? `m${op}` };
    if (!isBasic(request) || isRawOnly(request) || !this.#willBeOpen()) return request;
    return { ...withoutSpace(request), type: `txn-${request.type}` } as ClientRequest;
  }

  /** Returns whether a transaction will be open after all pending requests have succeeded. */
  #willBeOpen(): boolean {
    const pending = this.#running === null ? this.#queue : [this.#running, ...this.#queue];
    const last = pending.findLast(({ request: { type } }) => BOUNDARIES.includes(type));
    return last === undefined ? this.#txn !== null : last.request.type === 'begin';
  }

  /** Queues the request and returns true if it has to wait for its turn. */
  waits(operation: Operation): boolean {
    if (this.#running === null && this.#queue.length === 0) return false;
    this.#queue.push(operation);
    return true;
  }

  /** Dequeues the next request, unless one is still running. */
  next(): Operation | null {
    return this.#running === null ? (this.#queue.shift() ?? null) : null;
  }

  /** Begins the request and returns null, or returns the reason why it cannot run now. */
  begin({ op, request }: Operation, now: Micros): Failure | null {
    if (!this.#belongs(request) && !isRawOnly(request)) return null;
    const refusal = this.#refusal(request);
    if (refusal === null && !isRawOnly(request)) this.#running = { op, request, since: now };
    return refusal;
  }

  /** Returns whether the request belongs to the open transaction or begins one. */
  #belongs(request: ClientRequest): boolean {
    if (request.type === 'read')
      return request.at === null && request.read?.type !== 'stale' && this.#txn !== null;
    return !isPlain(request) && request.type !== 'gc';
  }

  #refusal(request: ClientRequest): Failure | null {
    const txn = this.#txn;
    if (request.type === 'begin' || isRawOnly(request) || request.type === 'move')
      return txn === null ? null : { type: 'transaction-open', name: txn.name };
    if (txn === null) return { type: 'no-transaction' };
    if (txn.mode.at !== undefined && WRITES.includes(request.type))
      return { type: 'read-only', name: txn.name };
    const named = request.type === 'commit' || request.type === 'rollback' ? request.name : null;
    return named === null || named === txn.name
      ? null
      : { type: 'other-transaction', open: txn.name };
  }

  /** The open transaction, if this operation belongs to it. */
  txnOf({ request }: Operation): OpenTxn | null {
    return this.#belongs(request) ? this.#txn : null;
  }

  /** Returns whether the transaction is still open and, unless `heartbeat` is null, still uses that heartbeat loop. */
  isKept(startTs: number, heartbeat: number | null): boolean {
    if (this.#txn?.startTs !== startTs) return false;
    return heartbeat === null || this.#txn.heartbeat === heartbeat;
  }

  note(startTs: number, change: TxnChange): void {
    if (this.#txn?.startTs === startTs) this.#txn = { ...this.#txn, ...change };
  }

  get isFree(): boolean {
    return this.#txn === null && this.#running === null;
  }

  get txn(): OpenTxn | null {
    return this.#txn;
  }

  /** Ends the session's running operation and applies its outcome to the transaction. */
  end(op: number, outcome: ClientOutcome, now: Micros): ClientEvent | null {
    if (this.#running?.op !== op) return null;
    const event = this.did(this.#running, outcome, now);
    this.#running = null;
    return event;
  }

  /** Applies the outcome of a request, or of one of its steps, to the transaction. */
  did({ op, request }: Operation, outcome: ClientOutcome, now: Micros): ClientEvent | null {
    if (request.type === 'begin') {
      if (outcome.status !== 'ok' || outcome.result.type !== 'begin') return null;
      const { startTs, name } = outcome.result;
      const mode = modeOf(request);
      // Leave `visibleAt` unset for a past timestamp, whose versions may already have been garbage collected.
      const visibleAt = mode.at === undefined ? (this.#running?.since ?? null) : null;
      this.#txn = newTxn({ name, startTs, begunAt: now, visibleAt }, mode);
      return { type: 'client/txn-begun', op, name, startTs, mode };
    }
    const txn = this.#txn;
    if (txn === null) return null;
    if (request.type === 'txn-put' || request.type === 'txn-delete' || request.type === 'insert') {
      if (outcome.status !== 'ok') return null;
      const { key } = request;
      const value = request.type === 'txn-delete' ? null : request.value;
      // Only the transaction's first write of a key can count as an insert, because after that it knows the key's state.
      const isInsert = request.type === 'insert' && !txn.writes.some((write) => write.key === key);
      this.#txn = { ...txn, writes: withWrite(txn, { key, value, isInsert }) };
      return { type: 'client/txn-buffered', op, startTs: txn.startTs, key, value };
    }
    if (request.type !== 'commit' && request.type !== 'rollback') return null;
    this.#txn = null;
    return endOf(op, txn, outcome);
  }

  save(): SavedSession {
    return { txn: this.#txn, running: this.#running, queue: [...this.#queue] };
  }
}

const BOUNDARIES: readonly ClientRequest['type'][] = ['begin', 'commit', 'rollback', 'move'];
const WRITES: readonly ClientRequest['type'][] = ['txn-put', 'txn-delete', 'insert', 'lock'];

function modeOf(request: Extract<ClientRequest, { type: 'begin' }>): TxnMode {
  const { type: _type, name: _name, ...mode } = request;
  return mode;
}

function endOf(op: number, { name, startTs }: OpenTxn, outcome: ClientOutcome): ClientEvent {
  const ended = { type: 'client/txn-ended', op, name, startTs } as const;
  if (outcome.status !== 'ok')
    return { ...ended, status: outcome.status, commitTs: null, path: null };
  if (outcome.result.type !== 'commit')
    return { ...ended, status: 'rolled-back', commitTs: null, path: null };
  const { commitTs, path } = outcome.result;
  return { ...ended, status: 'committed', commitTs, path };
}
