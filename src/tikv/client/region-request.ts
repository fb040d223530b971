// Sends an operation's requests to PD or to the replicas that a selector chooses, and retries until they are answered.
// (client-go: internal/locate/region_request.go)

import type { Bytes } from '../../base/bytes.ts';
import { storeNode, type RegionId, type StoreId } from '../ids.ts';
import type { Broken } from '../rules/rule.ts';
import { tsOf } from '../mvcc/timestamp.ts';
import { isRawWrite } from '../raftstore/message.ts';
import type { Peer, Region } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import type { BackoffKind } from './backoff.ts';
import { Backoffer } from './backoffer.ts';
import type { CallError, Doubt } from './failure.ts';
import { LeaderSelector } from './leader-selector.ts';
import {
  loadLabels,
  ReplicaSelector,
  type ReplicaPath,
  type ReplicaRead,
} from './replica-selector.ts';
import type { ReadPath, StalePath } from './request.ts';
import { tryEveryReplica } from './rules.ts';
import { pdError, refused, unanswered, type Selector } from './selector.ts';
import { singleChoiceSelector } from './single-choice-selector.ts';
import {
  Ended,
  isRead,
  type WaitResult,
  type Part,
  type StoreRequest,
  type StoreResponse,
  type Wait,
} from './wait.ts';

export type GcAnswer = Extract<WaitResult, { type: 'pd-answer' }>['answer'];

export interface Answered {
  readonly response: StoreResponse;
  readonly region: Region;
}

/** A request's destination, and whether an earlier attempt may already have been executed. */
export interface Target {
  readonly region: Region;
  readonly isRetry: boolean;
}

export type Located = Extract<WaitResult, { type: 'located' }>;

/** Makes and retries the calls of one operation, or of one of its concurrent parts. */
export class Calls {
  readonly backoffer: Backoffer;
  #attempts = 0;
  /** True if a store may have executed an earlier attempt, for example one that timed out. */
  isRetry = false;
  /**
   * Called for each attempt whose outcome is unknown. `fork` copies this callback, so it also covers the batches that
   * are created after a split.
   */
  onUnanswered: (request: StoreRequest, doubt: Doubt) => void = () => undefined;
  /** The read path that the operation asked for, or null for the default. */
  path: ReadPath | StalePath | null = null;
  readonly #atLeader = new Set<RegionId>();
  #silent = new Set<StoreId>();
  /** Returns whether the call would commit a transaction. If so, it is not retried after an undetermined result. */
  decides: () => boolean = () => false;

  constructor(backoffer: Backoffer) {
    this.backoffer = backoffer;
  }

  /**
   * Sends a request to the Region that contains an encoded key, and retries until a store answers it. If the route
   * turns out to be outdated, the Region is looked up again.
   */
  *send(key: Bytes, request: StoreRequest | ((target: Target) => StoreRequest)): Part<Answered> {
    const make = typeof request === 'function' ? request : () => request;
    for (;;) {
      const located = yield* this.locate(key);
      const answered = yield* this.ask(located, make);
      if (answered !== null) return answered;
    }
  }

  /** Finds the Region that contains an encoded key. */
  *locate(key: Bytes): Part<Located> {
    for (;;) {
      const answer = yield { type: 'locate', key };
      if (answer.type === 'located') return answer;
      yield* this.backOff('pdRPC', pdError(answer));
    }
  }

  /**
   * Tries the replicas that a selector chooses until one serves the request. Returns null if the Region has to be
   * looked up again.
   */
  *ask(located: Located, make: (target: Target) => StoreRequest): Part<Answered | null> {
    const { region, cached } = located;
    const { waitedMs } = this.backoffer;
    const selector = yield* this.#selectorFor(located, make);
    let refusal: CallError | null = null;
    for (let choice = yield* selector.next(); choice !== null; choice = yield* selector.next()) {
      const { peer, how } = choice;
      this.#attempts += 1;
      const request = make({ region, isRetry: this.isRetry });
      const answer = yield {
        type: 'call',
        region,
        peer,
        request,
        how,
        attempt: this.#attempts,
        cached,
      };
      if (answer.type === 'response') {
        yield* selector.onResponse();
        return { response: answer.response, region };
      }
      if (answer.type !== 'region-error') yield { type: 'avoid-store', store: peer.storeId };
      this.#noteDoubt(request, doubtOf(answer, peer));
      if (answer.type === 'region-error') {
        refusal = refused(answer.error.type);
        if (!(yield* selector.onRegionError(answer.error))) break;
      } else yield* selector.onSendFailure(unanswered(answer, storeNode(peer.storeId)));
    }
    // Count a refusal that caused no backoff as a retry. Otherwise an outdated route could be tried forever.
    if (refusal !== null && this.backoffer.waitedMs === waitedMs)
      yield* this.backoffer.retry(`region/${region.id}`, 'regionMiss', refusal);
    return null;
  }

  /** Chooses how replicas are selected. Everything goes to the leader, except for stale reads and follower reads. */
  *#selectorFor(located: Located, make: (target: Target) => StoreRequest): Part<Selector> {
    const { path, backoffer } = this;
    const request = path && make({ region: located.region, isRetry: this.isRetry });
    if (path === null || request === null || !isRead(request))
      return new LeaderSelector(backoffer, located);
    if (!('store' in path))
      return new LeaderSelector(backoffer, located, { how: { read: path.type } });
    const read = this.replicaRead(path);
    const at = path.type === 'stale' && 'version' in request ? tsOf(request.version) : 0;
    if (!isOn(tryEveryReplica, this.broken))
      return yield* singleChoiceSelector(read, located, at, () => this.timestamp());
    yield* loadLabels(path);
    return new ReplicaSelector(read, located, at);
  }

  /**
   * Records that an attempt may have been executed. Most requests can safely be repeated, but a raw write cannot, so it
   * ends with an undetermined outcome.
   */
  #noteDoubt(request: StoreRequest, doubt: Doubt | null): void {
    if (doubt === null) return;
    this.isRetry = true;
    this.onUnanswered(request, doubt);
    if (isRawWrite(request) || (doubt.type === 'undetermined' && this.decides()))
      throw new Ended({ status: 'undetermined', why: doubt });
  }

  /** Gets a fresh timestamp from PD, backing off and retrying while PD is unavailable. */
  *timestamp(): Part<number> {
    for (;;) {
      const answer = yield { type: 'timestamp' };
      if (answer.type === 'timestamp') return answer.timestamp;
      yield* this.backOff('pdRPC', pdError(answer));
    }
  }

  /** Sends PD a garbage collection request, and retries until it is answered. */
  *gcState(call: Extract<Wait, { type: 'ask-pd' }>['call']): Part<GcAnswer> {
    for (;;) {
      const answer = yield { type: 'ask-pd', call };
      if (answer.type === 'pd-answer') return answer.answer;
      yield* this.backOff('pdRPC', pdError(answer));
    }
  }

  backOff(kind: BackoffKind, error: CallError, atMostMs?: number): Part<void> {
    return this.backoffer.backOff(kind, error, atMostMs);
  }

  get broken(): Broken {
    return this.backoffer.broken;
  }

  /** Returns a new instance with a full backoff budget, for the next phase of the operation. */
  anew(): Calls {
    return new Calls(new Backoffer(this.backoffer.maxMs, this.broken));
  }

  /** Returns an instance for a concurrent part, which gets its own copy of the remaining backoff budget. */
  fork(): Calls {
    const calls = new Calls(this.backoffer.copy());
    calls.#silent = this.#silent;
    calls.isRetry = this.isRetry;
    calls.path = this.path;
    calls.onUnanswered = this.onUnanswered;
    return calls;
  }

  /**
   * Returns an instance for a side task, such as resolving a lock. It shares the backoff budget, but its unanswered
   * calls do not put this operation's outcome in doubt.
   */
  aside(): Calls {
    return new Calls(this.backoffer);
  }

  replicaRead(path: ReplicaPath): ReplicaRead {
    return { path, backoffer: this.backoffer, silent: this.#silent, atLeader: this.#atLeader };
  }
}

/** Returns why a failed request may still have been executed, or null if it definitely was not. */
function doubtOf(answer: WaitResult, { storeId }: Peer): Doubt | null {
  const node = storeNode(storeId);
  if (answer.type === 'timed-out') return { type: 'timed-out', node };
  return answer.type === 'region-error' && answer.error.type === 'UndeterminedResult'
    ? { type: 'undetermined', node, why: answer.error.why }
    : null;
}
