// Filters the journal for a space-time diagram, down to the records of one Region, operation or transaction. Faults
// bypass the filter, because they affect everything.

import { idText } from '../../../sim/record-id.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { isPlain, type ClientRequest } from '../../../tikv/client/request.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import { isSameInput } from '../../topics/journal/queue-turns.ts';
import { isBackground, traitsOf } from '../../topics/network/message-kind.ts';

export type DiagramFocus =
  | { readonly type: 'all' }
  | { readonly type: 'region'; readonly region: RegionId }
  | { readonly type: 'operation'; readonly op: number }
  | { readonly type: 'transaction'; readonly startTs: number };

/** A filter is stateful, so it must be called with every record, in journal order. */
export type RecordFilter = (record: JournalRecord) => boolean;

export function regionOfRecord({ event }: JournalRecord): RegionId | null {
  if (event.type === 'network/sent') {
    const { message } = event;
    if ('regionId' in message) return message.regionId;
    return 'context' in message ? message.context.regionId : null;
  }
  if ('regionId' in event) return event.regionId;
  if (event.type === 'pd/operator-created') return event.operator.regionId;
  if (!('region' in event) || event.region === null) return null;
  return typeof event.region === 'number' ? event.region : event.region.id;
}

/**
 * Creates the filter for `focus`. It searches `records`, the journal so far, for a transaction's first operation, which
 * starts before the transaction has a timestamp.
 */
export function filterFor(focus: DiagramFocus, records: readonly JournalRecord[]): RecordFilter {
  if (focus.type === 'all') return () => true;
  if (focus.type === 'region') return (record) => regionOfRecord(record) === focus.region;
  if (focus.type === 'operation') return new OperationTracker([focus.op], null).has;
  const begins = records.flatMap(({ event }) =>
    event.type === 'client/txn-begun' && event.startTs === focus.startTs ? [event.op] : [],
  );
  return new OperationTracker(begins, focus.startTs).has;
}

const ELECTION = /^raft\/became-|^raftstore\/hard-state-written$/;

/** Follows operations through their calls and their log entries, and through the elections that they wait for. */
class OperationTracker {
  readonly #ops: Set<number>;
  readonly #startTs: number | null;
  /** The client that has the transaction open. */
  #txnClient: NodeId | null = null;
  /** The tracked operations that have not ended. */
  readonly #open = new Set<number>();
  readonly #regions = new Set<RegionId>();
  /** The ids of the records that have passed the filter. */
  readonly #records = new Set<string>();
  readonly #calls = new Set<string>();
  readonly #entries = new Map<RegionId, number[]>();
  /** The highest index that a node has stored, acknowledged or committed in a Region. */
  readonly #highestIndexes = new Map<string, number>();
  /** For each client, the operations that have chosen a store and not yet sent their call. */
  readonly #routed = new Map<NodeId, number[]>();
  /** Each client's open transactional operations, which it runs one at a time. */
  readonly #queues = new Map<NodeId, Set<number>>();
  /** The open plain operations, which run beside those queues. */
  readonly #plain = new Set<number>();
  /** For each client, the operation that an unrouted call sent at time `at` belongs to. */
  readonly #currentOps = new Map<NodeId, { op: number; at: number }>();
  /** The latest record of a store's CPU serving a tracked call. The rest of that simulation step is tracked too. */
  #cpuRecord: JournalRecord | null = null;

  constructor(ops: readonly number[], startTs: number | null) {
    this.#ops = new Set(ops);
    this.#startTs = startTs;
  }

  readonly has: RecordFilter = (record) => {
    const isTracked = this.#decide(record);
    if (isTracked) this.#records.add(idText(record.id));
    return isTracked;
  };

  #decide(record: JournalRecord): boolean {
    const { event, id } = record;
    if (event.type === 'command/given') return false;
    if (event.type === 'node/killed') this.#queues.delete(event.node);
    if ('op' in event) return this.#checkClientEvent(record, event.op);
    if (event.type === 'network/sent') return this.#checkMessage(record, event.to, event.message);
    if (event.type === 'raftstore/proposed') {
      if (!this.#calls.has(`${event.client} ${event.request}`)) return false;
      this.#entries.set(event.region, [...(this.#entries.get(event.region) ?? []), event.index]);
      return true;
    }
    if (event.type === 'raftstore/persisted' || event.type === 'raft/committed')
      return this.#advancesPastEntry(`${event.type} ${id.node}`, event.region, event.index);
    if (event.type === 'cpu/served' && this.#calls.has(`${event.client} ${event.request}`))
      this.#cpuRecord = record;
    if (ELECTION.test(event.type)) return this.#hasOpenOpIn(regionOfRecord(record));
    if (event.type === 'raftstore/read-served')
      return this.#calls.has(`${event.client} ${event.request}`);
    return event.type.startsWith('txn/') && this.#isCausedByTracked(record);
  }

  #checkClientEvent({ event, id, at }: JournalRecord, op: number): boolean {
    const queue = this.#queues.get(id.node) ?? new Set<number>();
    this.#queues.set(id.node, queue);
    if (event.type === 'client/op-started' && !isPlain(event.request)) {
      queue.add(op);
      this.#addToTransaction(id.node, op, event.request);
    }
    if (event.type === 'client/op-started' && isPlain(event.request)) this.#plain.add(op);
    if (event.type === 'client/op-ended') [queue, this.#plain].forEach((ops) => ops.delete(op));
    if (event.type === 'client/txn-ended' && event.startTs === this.#startTs)
      this.#txnClient = null;
    // No event marks the start of a queued operation, so when one operation ends, assume that the next one starts.
    const isOver = event.type === 'client/op-ended' || ('startTs' in event && !this.#plain.has(op));
    const [currentOp = op] = isOver ? queue : [];
    this.#currentOps.set(id.node, { op: currentOp, at });
    if (event.type === 'client/routed')
      this.#routed.set(id.node, [...(this.#routed.get(id.node) ?? []), op]);
    if (!this.#ops.has(op)) return false;
    if (event.type === 'client/op-started') this.#open.add(op);
    if (event.type === 'client/op-ended') this.#open.delete(op);
    if (event.type === 'client/routed') this.#regions.add(event.regionId);
    return true;
  }

  /** Adds an operation to the tracked transaction if its client issues it between `begin` and `commit` or `rollback`. */
  #addToTransaction(client: NodeId, op: number, { type }: ClientRequest): void {
    if (this.#startTs === null) return;
    if (type === 'begin' && this.#ops.has(op)) this.#txnClient = client;
    if (client !== this.#txnClient) return;
    this.#ops.add(op);
    if (type === 'commit' || type === 'rollback') this.#txnClient = null;
  }

  #checkMessage(record: JournalRecord, to: NodeId, message: NodeMessage): boolean {
    const from = record.id.node;
    if (message.type === 'raft') {
      const { regionId: region, message: raft } = message;
      if (!this.#regions.has(region)) return false;
      const tracked = this.#entries.get(region) ?? [];
      if (raft.msgType === 'MsgAppend')
        return raft.entries.some(({ index }) => tracked.includes(index));
      if (raft.msgType === 'MsgAppendResponse')
        return raft.reject === true
          ? this.#isCausedByTracked(record)
          : this.#advancesPastEntry(`acknowledged-by-${from}`, region, raft.index);
      if (raft.msgType.includes('Vote')) return this.#hasOpenOpIn(region);
      return this.#isCausedByTracked(record) && traitsOf(message).kind.startsWith('read-index');
    }
    if (!('id' in message) || isBackground(message)) return false;
    // A reply is tracked if its call was. A client's call does not name its operation, so that is inferred below.
    if (!from.startsWith('c')) return this.#calls.has(`${to} ${message.id}`);
    const current = this.#currentOps.get(from);
    const routed = message.type === 'pd-request' ? undefined : this.#routed.get(from)?.shift();
    const op = routed ?? (current?.at === record.at ? current.op : undefined);
    const isTracked = op === undefined ? this.#isCausedByTracked(record) : this.#ops.has(op);
    if (isTracked) this.#calls.add(`${from} ${message.id}`);
    return isTracked;
  }

  #isCausedByTracked(record: JournalRecord): boolean {
    if (this.#cpuRecord !== null && isSameInput(this.#cpuRecord, record)) return true;
    const { cause } = record;
    return cause !== null && this.#records.has(idText(cause));
  }

  #hasOpenOpIn(region: RegionId | null): boolean {
    return region !== null && this.#open.size > 0 && this.#regions.has(region);
  }

  /** Whether a monotonically increasing index has just passed one of the tracked entries. */
  #advancesPastEntry(what: string, region: RegionId, index: number): boolean {
    const tracked = this.#entries.get(region);
    if (tracked === undefined) return false;
    const key = `${what} ${region}`;
    const before = this.#highestIndexes.get(key) ?? 0;
    this.#highestIndexes.set(key, Math.max(before, index));
    return tracked.some((entry) => before < entry && entry <= index);
  }
}
