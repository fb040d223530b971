// Deadlocks are detected on one store, the leader of the first Region, to which every store reports its waits. A new
// leader starts with an empty graph. Waiters report again on their next attempt, so a deadlock may be found late, but
// is never missed. (TiKV: src/server/lock_manager/{mod,deadlock}.rs; kvproto: deadlock.proto)

import { storeNode, type NodeId, type RegionId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { Peer } from '../raftstore/region.ts';
import { cleanUpWaitFor, detect, newDeadlockDetector, type DeadlockDetector } from './deadlock.ts';
import type { Deadlock } from './error.ts';
import type { DetectRequest } from './scheduler.ts';

/** The maximum number of requests queued until the first Region's leader is known. Older ones are dropped. */
const WAITING_MAX = 256;

export interface DeadlockRequest {
  readonly type: 'deadlock-request';
  readonly request: DetectRequest;
}

export interface DeadlockResponse {
  readonly type: 'deadlock-response';
  readonly token: number;
  /** The deadlock that was found, or null if the responding store does not lead the first Region. */
  readonly deadlock: Deadlock | null;
}

export interface DetectionOptions {
  readonly sink: Sink<DeadlockRequest | DeadlockResponse, never>;
  /** A wait expires after this many microseconds, unless it is reported again. */
  readonly ttl: number;
  readonly nextCall: () => number;
  /** Asks PD who leads the first Region; the answer comes through `onFirstRegion`. */
  readonly askFirstRegion: (call: number) => void;
  /** Called when a wait would close a cycle. */
  readonly refuse: (token: number, deadlock: Deadlock) => void;
}

export interface SavedDetection {
  readonly detector: DeadlockDetector;
  readonly firstRegion: RegionId | null;
  readonly leader: NodeId | null;
  readonly call: number;
  readonly waiting: readonly DetectRequest[];
}

export class DeadlockDetection {
  readonly #options: DetectionOptions;
  #detector: DeadlockDetector;
  /** The Region that holds the first key, if this store leads it. */
  #firstRegion: RegionId | null;
  /** The first Region's leader, as far as this store knows. */
  #leader: NodeId | null;
  /** The id of the pending call to PD, or 0 if there is none. */
  #call: number;
  #waiting: DetectRequest[];

  constructor(options: DetectionOptions, saved?: SavedDetection) {
    this.#options = options;
    const { edges = [], ttl = options.ttl } = saved?.detector ?? {};
    this.#detector = { edges: edges.map((edge) => ({ ...edge })), ttl };
    this.#firstRegion = saved?.firstRegion ?? null;
    this.#leader = saved?.leader ?? null;
    this.#call = saved?.call ?? 0;
    this.#waiting = [...(saved?.waiting ?? [])];
  }

  /** Updates this store's role. `leadsFirst` is true if `regionId` is the first Region and this store leads it. */
  onLeadership(regionId: RegionId, leadsFirst: boolean): void {
    if (leadsFirst === (regionId === this.#firstRegion)) return;
    this.#firstRegion = leadsFirst ? regionId : null;
    this.#leader = null;
    this.#detector = newDeadlockDetector(this.#options.ttl);
  }

  get #isLeader(): boolean {
    return this.#firstRegion !== null;
  }

  /** Tells the deadlock detector that a transaction on this store has started or stopped waiting. */
  detect(request: DetectRequest): void {
    if (this.#isLeader) {
      const deadlock = this.#runDetector(request);
      if (deadlock !== null) this.#options.refuse(request.token, deadlock);
    } else if (this.#leader === null) this.#queueUntilLeaderKnown(request);
    else this.#options.sink.send(this.#leader, { type: 'deadlock-request', request });
  }

  #queueUntilLeaderKnown(request: DetectRequest): void {
    this.#waiting = [...this.#waiting, request].slice(-WAITING_MAX);
    if (this.#call !== 0 && request.type !== 'detect') return;
    this.#call = this.#options.nextCall();
    this.#options.askFirstRegion(this.#call);
  }

  #runDetector(request: DetectRequest): Deadlock | null {
    const { type, waiter, holder, key } = request;
    const wait = { waiter, holder, key };
    if (type === 'detect') return detect(this.#detector, wait, this.#options.sink.now);
    cleanUpWaitFor(this.#detector, wait);
    return null;
  }

  /** Handles PD's answer. Returns false if it belongs to another call. */
  onFirstRegion(call: number, leader: Peer | null): boolean {
    if (call !== this.#call) return false;
    this.#call = 0;
    this.#leader = leader === null ? null : storeNode(leader.storeId);
    if (this.#leader === null) return true;
    for (const request of this.#waiting.splice(0)) this.detect(request);
    return true;
  }

  onRequest(from: NodeId, { request }: DeadlockRequest): void {
    const { token } = request;
    const deadlock = this.#isLeader ? this.#runDetector(request) : null;
    if (this.#isLeader && deadlock === null) return;
    this.#options.sink.send(from, { type: 'deadlock-response', token, deadlock });
  }

  onResponse({ token, deadlock }: DeadlockResponse): void {
    if (deadlock === null) this.#leader = null;
    else this.#options.refuse(token, deadlock);
  }

  /** Forgets the presumed leader, because it is unreachable. */
  onUnreachable(): void {
    this.#leader = null;
  }

  save(): SavedDetection {
    return {
      detector: this.#detector,
      firstRegion: this.#firstRegion,
      leader: this.#leader,
      call: this.#call,
      waiting: this.#waiting,
    };
  }
}
