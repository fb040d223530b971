// Groups an external program's requests into the API calls that it made. Loom sees only network traffic, so it matches
// requests to a transaction by start timestamp, and treats a repeat of a failed request as a retry.

import type { JournalRecord } from '../../../sim/record.ts';
import type { OutsideMessage } from '../../../tikv/client/outside.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { ProgramRpc } from '../../state/program.ts';
import {
  asksEveryStore,
  hasProblem,
  isCommitted,
  callDuration,
  type ApiCall,
  type CallItem,
  type CallNote,
  type CallRequest,
} from './call.ts';
import {
  endedBy,
  exchangeOf,
  requestStatusOf,
  keyErrorsIn,
  requestKeys,
  leaderNamed,
  requestRegion,
  requestStartTs,
  requestWrites,
  type RequestEndEvent,
} from './wire.ts';

/** The log keeps the latest calls, plus older ones that had problems. */
export const CALLS_KEPT = 2000;
const PROBLEMS_KEPT = 500;
const REQUESTS_KEPT = 100;
const OTHERS_KEPT = 200;
/** A call counts as slow if it takes this long, or 20 times the link latency if that is longer. */
const SLOW: Micros = 50_000;
/** After this long without a response, a repeat of the request counts as a retry. (client-java's timeout) */
const CLIENT_TIMEOUT: Micros = 200_000;
/** The longest that any client waits before retrying. (client-go's highest backoff cap) */
const RETRY_WITHIN: Micros = 10_000_000;

const CALL_NAMES: Readonly<Partial<Record<string, string>>> = {
  'raw-cas': 'compare-and-swap',
  'acquire-pessimistic-lock': 'lock',
  prewrite: 'commit',
  'pessimistic-rollback': 'rollback',
};
const LOCK_RESOLUTION = /^(?:check-|resolve-lock|cleanup)/;
const NOT_API_CALLS = /^(?:txn-heart-beat|scan-lock|gc|mvcc-)/;

const NODE_NOTES = {
  'node/killed': 'killed',
  'node/booted': 'restarted',
  'node/paused': 'paused',
  'node/resumed': 'resumed',
} as const;

/** The events that a `CallLog` reads. */
export const CALL_EVENTS = [
  'client/outside-sent',
  'client/outside-answered',
  'client/outside-unanswered',
  'raft/became-leader',
  'node/killed',
  'node/booted',
  'node/paused',
  'node/resumed',
] as const;

/** A Map that forgets its oldest entries. */
class Recent<Key, Value> extends Map<Key, Value> {
  override set(key: Key, value: Value): this {
    this.delete(key);
    if (this.size >= CALLS_KEPT) this.delete(this.keys().next().value as Key);
    return super.set(key, value);
  }
}

type StoreMessage = Exclude<OutsideMessage, { type: 'pd-request' }>;

export class CallLog {
  /** Sorted by the time of each call's first request. */
  items: CallItem[] = [];
  /** The newest requests that have not been assigned to a call. */
  readonly others: CallRequest[] = [];
  calls = 0;
  /** Incremented on every change. */
  version = 0;
  /** The duration at which a call counts as slow. */
  slow: Micros = SLOW;
  #lastId = 0;
  /** The simulated client that forwards the program's requests. Null until it has sent one. */
  #relay: NodeId | null = null;
  readonly #open = new Map<number, { readonly request: CallRequest; call: ApiCall | null }>();
  /** Completed Tso (timestamp) requests to PD, keyed by each timestamp they returned. */
  readonly #tsoRequests = new Recent<number, CallRequest>();
  readonly #begun = new Recent<number, true>();
  /** The latest call for each signature (start timestamp, name, key, value), so that later requests can join that call. */
  readonly #callsBySignature = new Recent<string, ApiCall>();
  /** The call that last ran into a lock, by the lock's timestamp. */
  readonly #blocked = new Recent<number, ApiCall>();
  readonly #leaders = new Map<RegionId, NodeId>();
  readonly #killed = new Set<NodeId>();
  /** PD lookups that returned no live leader. Loom sees only the lookup, never the request to a dead store's closed port. */
  readonly #failedLookups = new WeakSet<CallRequest>();
  /** The store that the program last contacted for each Region. */
  readonly #contacted = new Map<RegionId, NodeId>();

  /** Scales the slow-call threshold with link latency, which is much higher in a lesson than in a playground. */
  setLatency(latency: Micros): void {
    this.slow = Math.max(SLOW, 20 * latency);
  }

  take({ event, at, id }: JournalRecord): void {
    switch (event.type) {
      case 'client/outside-sent':
        this.#relay = id.node;
        return this.#onSent(exchangeOf(event, at));
      case 'client/outside-answered':
      case 'client/outside-unanswered':
        return this.#onEnded(event, at);
      case 'raft/became-leader':
        return this.#onElected(event.region, id.node, at);
      case 'node/killed':
      case 'node/booted':
      case 'node/paused':
      case 'node/resumed': {
        if (event.type === 'node/killed' && event.node === this.#relay) this.#abandon(at);
        if (event.type === 'node/killed') this.#killed.add(event.node);
        if (event.type === 'node/booted') this.#killed.delete(event.node);
        const isFirstBoot = event.type === 'node/booted' && event.incarnation <= 1;
        if (!isFirstBoot) this.#note({ at, node: event.node, what: NODE_NOTES[event.type] });
        return;
      }
      default:
    }
  }

  #onSent(exchange: ProgramRpc): void {
    const { message } = exchange;
    this.version += 1;
    const assigned = message.type === 'pd-request' ? null : this.#assignToCall(exchange, message);
    const request = assigned?.request ?? newRequest(exchange, 'lookup');
    this.#open.set(exchange.op, { request, call: assigned?.call ?? null });
    if (assigned !== null) return;
    if (this.others.push(request) > OTHERS_KEPT) this.others.shift();
  }

  /** Assigns an RPC (`exchange`) to an API call, and decides its `part` there. Returns null if it belongs to none. */
  #assignToCall(
    exchange: ProgramRpc,
    message: StoreMessage,
  ): { call: ApiCall; request: CallRequest } | null {
    const { type } = message.request;
    const startTs = requestStartTs(message);
    this.#contacted.set(message.context.regionId, exchange.to);
    if (NOT_API_CALLS.test(type)) return null;
    const name = CALL_NAMES[type] ?? type.replace('raw-', '');
    const commit = this.#callsBySignature.get([startTs, 'commit'].join(' '));
    let call: ApiCall | undefined;
    let part: CallRequest['part'] = 'call';
    if (LOCK_RESOLUTION.test(type)) {
      call = this.#blocked.get(startTs ?? 0);
      part = 'other-lock';
    } else if (name === 'rollback' && commit !== undefined) {
      call = commit;
      part = 'cleanup';
    } else call = this.#callFor(name, startTs, exchange);
    if (call === undefined) return null;
    const earlier = asksEveryStore(call)
      ? call.requests.filter((other) => other.exchange.to === exchange.to)
      : call.requests;
    const repeated = earlier.findLast((other) => isRepeatedBy(other, exchange));
    if (repeated !== undefined) repeated.isRetried = true;
    if (type === 'commit') {
      this.#claimTso(call, message.request.commitTs, 'commit-ts');
      // Once the transaction has committed, the program is no longer waiting, so further commit requests are cleanup.
      if (isCommitted(call)) part = 'cleanup';
    }
    this.#claimLookups(call, exchange);
    const request = { ...newRequest(exchange, part), isRetry: repeated !== undefined };
    this.#add(call, request);
    return { call, request };
  }

  /** Attaches the PD lookup that led to this request to the call, along with earlier failed lookups for the same keys. */
  #claimLookups(call: ApiCall, next: ProgramRpc): void {
    let nextLookup = this.others.findLast((other) => isLookupFor(other.exchange, next));
    if (nextLookup !== undefined) this.#claim(call, nextLookup);
    const keys = requestKeys(next.message);
    for (const other of this.others.filter((each) => this.#failedLookups.has(each)).toReversed()) {
      const [key] = requestKeys(other.exchange.message);
      const isSameTarget =
        key === undefined
          ? requestRegion(other.exchange) === requestRegion(next)
          : keys.includes(key);
      if (!isSameTarget) continue;
      if ((nextLookup?.exchange ?? next).sentAt - other.exchange.sentAt > RETRY_WITHIN) return;
      other.isRetried = true;
      if (nextLookup !== undefined) nextLookup.isRetry = true;
      this.#claim(call, other);
      nextLookup = other;
    }
  }

  #callFor(name: string, startTs: number | null, exchange: ProgramRpc): ApiCall {
    const spansKeys = name === 'commit' || name === 'rollback' || name.startsWith('batch-');
    const [key = ''] = requestKeys(exchange.message);
    const value = requestWrites(exchange.message)[0]?.[1]?.slice(0, 64) ?? '';
    const signature =
      spansKeys && startTs !== null ? `${startTs} ${name}` : `${startTs} ${name} ${key} ${value}`;
    const last = this.#callsBySignature.get(signature);
    if (last !== undefined && continuesCall(last, exchange)) return last;
    if (startTs !== null) this.#begin(startTs);
    const call = this.#newCall(name, startTs, exchange.sentAt);
    this.#callsBySignature.set(signature, call);
    return call;
  }

  #begin(startTs: number): void {
    const stamp = this.#tsoRequests.get(startTs);
    if (stamp === undefined || this.#begun.has(startTs)) return;
    this.#begun.set(startTs, true);
    this.#claimTso(this.#newCall('begin', startTs, stamp.exchange.sentAt), startTs, 'start-ts');
  }

  /** Adds the Tso request that returned `ts` to the call. Clients batch timestamps, so one Tso can serve several calls. */
  #claimTso(call: ApiCall, ts: number, part: CallRequest['part']): void {
    const stamp = this.#tsoRequests.get(ts);
    if (stamp === undefined || call.requests.some(({ exchange }) => exchange === stamp.exchange))
      return;
    this.#claim(call, stamp, { ...stamp, part });
  }

  #claim(call: ApiCall, other: CallRequest, request = other): void {
    const index = this.others.lastIndexOf(other);
    if (index >= 0) this.others.splice(index, 1);
    this.#add(call, request);
  }

  #add(call: ApiCall, request: CallRequest): void {
    const { requests } = call;
    const { op, sentAt } = request.exchange;
    requests.splice(requests.findLastIndex(({ exchange }) => exchange.op < op) + 1, 0, request);
    if (requests.length > REQUESTS_KEPT) {
      // Drop a request from the middle, because the first and last attempts are the most informative.
      requests.splice(REQUESTS_KEPT / 2, 1);
      call.dropped += 1;
    }
    const index = sentAt < call.at ? this.items.lastIndexOf(call) : -1;
    call.at = Math.min(call.at, sentAt);
    if (index < 0) return;
    this.items.splice(index, 1);
    this.#insertItem(call);
  }

  #newCall(name: string, startTs: number | null, at: Micros): ApiCall {
    const id = ++this.#lastId;
    const call: ApiCall = { type: 'call', id, name, startTs, at, requests: [], dropped: 0 };
    this.calls += 1;
    this.#insertItem(call);
    return call;
  }

  #insertItem(item: CallItem): void {
    const { items } = this;
    items.splice(items.findLastIndex(({ at }) => at <= item.at) + 1, 0, item);
    if (items.length < CALLS_KEPT + 2 * PROBLEMS_KEPT) return;
    const isWorthKeeping = (old: CallItem): boolean =>
      old.type === 'note' || hasProblem(old) || callDuration(old, item.at) >= this.slow;
    const old = items.slice(0, -CALLS_KEPT).filter(isWorthKeeping);
    this.items = [...old.slice(-PROBLEMS_KEPT), ...items.slice(-CALLS_KEPT)];
  }

  #onEnded(event: RequestEndEvent, at: Micros): void {
    const { request, call = null } = this.#open.get(event.op) ?? {};
    if (request === undefined) return;
    this.#open.delete(event.op);
    this.version += 1;
    request.exchange = endedBy(request.exchange, event, at);
    const { answer } = request.exchange;
    if (answer?.type === 'pd-response' && answer.answer.type === 'tso') {
      const { timestamp, count } = answer.answer;
      for (let i = 0; i < Math.min(count, OTHERS_KEPT); i++)
        this.#tsoRequests.set(timestamp - i, request);
    }
    const leader = leaderNamed(request.exchange);
    if (leader === null || (leader !== undefined && this.#killed.has(leader)))
      this.#failedLookups.add(request);
    for (const error of keyErrorsIn(request.exchange))
      if (call !== null && error.kind === 'KeyIsLocked')
        this.#blocked.set(Number(error.lockVersion), call);
  }

  #abandon(at: Micros): void {
    for (const { request } of this.#open.values())
      request.exchange = { ...request.exchange, endedAt: at, silence: 'abandoned' };
    this.#open.clear();
  }

  #onElected(id: RegionId, node: NodeId, at: Micros): void {
    const contacted = this.#contacted.get(id);
    const before = this.#leaders.get(id) ?? contacted;
    this.#leaders.set(id, node);
    if (contacted !== undefined && before !== node)
      this.#note({ at, node, what: 'leads', region: { id, isNews: contacted !== node } });
  }

  #note(note: Omit<CallNote, 'type' | 'id'>): void {
    if (this.#relay === null) return;
    this.version += 1;
    this.#insertItem({ type: 'note', id: ++this.#lastId, ...note });
  }
}

const newRequest = (exchange: ProgramRpc, part: CallRequest['part']): CallRequest => ({
  exchange,
  part,
  isRetried: false,
  isRetry: false,
});

/** Checks whether `next` is a retry or another part of `call`, rather than the start of an identical new call. */
function continuesCall(call: ApiCall, next: ProgramRpc): boolean {
  if (call.name === 'commit' || call.name === 'rollback') return true;
  if (asksEveryStore(call) && call.requests.every(({ exchange }) => exchange.to !== next.to))
    return next.sentAt - call.at <= RETRY_WITHIN;
  // A transaction's batch is sent to all its Regions at once.
  const isBatch = call.startTs !== null && call.name.startsWith('batch-');
  return call.requests.some(
    (request) => isRepeatedBy(request, next) || (isBatch && request.exchange.endedAt === null),
  );
}

function isRepeatedBy({ exchange, isRetried }: CallRequest, next: ProgramRpc): boolean {
  if (isRetried || exchange.rpc !== next.rpc) return false;
  const elapsed = next.sentAt - (exchange.endedAt ?? exchange.sentAt);
  const status = requestStatusOf(exchange);
  const isDue =
    status === 'retry' ? elapsed <= RETRY_WITHIN : status === 'open' && elapsed >= CLIENT_TIMEOUT;
  const [key] = requestKeys(next.message);
  return isDue && (key === undefined || requestKeys(exchange.message).includes(key));
}

const isLookupFor = (lookup: ProgramRpc, next: ProgramRpc): boolean =>
  lookup.message.type === 'pd-request' &&
  requestRegion(lookup) === requestRegion(next) &&
  next.sentAt - (lookup.endedAt ?? 0) <= CLIENT_TIMEOUT;
